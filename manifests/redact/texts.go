// Package redact collects confidential texts that must not appear in messages, status or
// reports. These are values of Secrets and encrypted files, also where a repository writes them
// into an environment variable or a ConfigMap.
package redact

import (
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
)

const (
	// shortest is the minimum length of a text that is hidden, in bytes.
	shortest = 6
	// largest is the maximum size of a value that is parsed as YAML, in bytes.
	largest = 4 << 20
)

// Texts is a set of confidential texts. A nil *Texts is empty. It is safe for concurrent use.
type Texts struct {
	mu sync.RWMutex
	// distinctive texts do not occur by chance, so they are hidden anywhere in a message.
	distinctive map[string]bool
	// plain texts are common words. They are hidden only if they are the whole value.
	// Otherwise, messages would become unreadable.
	plain map[string]bool
	// whole has the values of Secrets, however short, and the credentials in them. Only Output hides
	// them.
	whole map[string]bool
}

// Add adds texts to the set.
func (t *Texts) Add(texts ...string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.distinctive == nil {
		t.distinctive, t.plain = map[string]bool{}, map[string]bool{}
	}
	for _, text := range texts {
		switch {
		case len(text) < shortest:
		case ordinary.MatchString(text):
			t.plain[text] = true
		default:
			t.distinctive[text] = true
			if escaped := strconv.Quote(text); len(escaped) != len(text)+2 {
				t.distinctive[escaped[1:len(escaped)-1]] = true
			}
		}
	}
}

// Size returns the bytes of the texts.
func (t *Texts) Size() (size int) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	for _, texts := range []map[string]bool{t.distinctive, t.plain, t.whole} {
		for text := range texts {
			size += len(text)
		}
	}
	return size
}

// Union returns a new set with the texts of all sets.
func Union(sets ...*Texts) *Texts {
	out := &Texts{distinctive: map[string]bool{}, plain: map[string]bool{}, whole: map[string]bool{}}
	for _, t := range sets {
		if t == nil {
			continue
		}
		t.mu.RLock()
		maps.Copy(out.distinctive, t.distinctive)
		maps.Copy(out.plain, t.plain)
		maps.Copy(out.whole, t.whole)
		t.mu.RUnlock()
	}
	return out
}

// ordinary matches one or two words, host names, and URLs without credentials.
var ordinary = regexp.MustCompile(`^([a-z]{1,12}(-[a-z]{1,8})?|([a-z-]+\.)+[a-z]+|[a-z]+://[a-z0-9.:-]+(/[a-z0-9._-]{0,20})*)$`)

// AddSecret adds the values in data and stringData of a Secret.
func (t *Texts) AddSecret(secret *unstructured.Unstructured) {
	for _, field := range []string{"data", "stringData"} {
		for _, v := range nested.Map(secret.Object, field) {
			text, _ := v.(string)
			if plain, err := base64.StdEncoding.DecodeString(text); field == "data" && err == nil {
				t.Add(text)
				text = string(plain)
			}
			t.Add(In([]byte(text))...)
			t.addWhole(text)
			t.AddCredentials(text)
		}
	}
}

func (t *Texts) addWhole(value string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.whole == nil {
		t.whole = map[string]bool{}
	}
	t.whole[value], t.whole[strings.TrimSpace(value)] = true, true
}

// Quoted reports whether a message contains one of the texts.
func (t *Texts) Quoted(message string) bool {
	if t == nil {
		return false
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	for text := range t.distinctive {
		if strings.Contains(message, text) {
			return true
		}
	}
	return false
}

// Within reports whether a value of an object contains one of the texts.
func (t *Texts) Within(value any) bool {
	if t == nil {
		return false
	}
	for _, text := range Leaves(value) {
		if t.is(text) || t.Quoted(text) {
			return true
		}
	}
	return false
}

func (t *Texts) is(text string) bool {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.plain[text]
}

// In returns the forms in which a message can quote a value: its lines, the strings in it if it
// is YAML, and the values if it is a list of variables.
func In(value []byte) []string {
	var all []string
	for line := range strings.Lines(string(value)) {
		line = strings.TrimSpace(line)
		all = append(all, line)
		if _, value, isVariable := strings.Cut(line, "="); isVariable {
			all = append(all, strings.Trim(strings.TrimSpace(value), `"'`))
		}
	}
	var parsed any
	if len(value) <= largest && yaml.Unmarshal(value, &parsed) == nil {
		all = append(all, Leaves(parsed)...)
	}
	return all
}

// Leaves returns the strings and numbers in a value of an object, without the keys.
func Leaves(tree any) (all []string) {
	nested.Any(tree, func(value any) bool {
		switch v := value.(type) {
		case map[string]any, []any:
		case nil, bool: // not confidential, and hiding them would garble messages
		case string:
			all = append(all, v)
		case float64: // the form that users write
			all = append(all, strconv.FormatFloat(v, 'f', -1, 64))
		default:
			all = append(all, fmt.Sprint(v))
		}
		return false
	})
	return all
}
