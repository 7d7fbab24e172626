// Package envsubst replaces ${VAR} in rendered objects, as Flux does after a build. It supports the
// parameter expansion of bash and works on the YAML text of each object, so that a value can become
// a number or a list.
//
// Values may be secret, so errors never contain them.
package envsubst

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
)

// DisabledKey is the label or annotation that excludes an object if its value is "disabled".
const DisabledKey = "kustomize.toolkit.fluxcd.io/substitute"

const (
	// maxText limits the text of an object before and after the replacement.
	maxText = 16 << 20
	// maxDepth limits variables inside variables.
	maxDepth = 50
	// maxCutValue limits values from which a pattern is removed, because the time grows with the
	// square of the size.
	maxCutValue = 16 << 10
)

// ErrUnset means that a variable has neither a value nor a default.
var ErrUnset = errors.New("has no value")

var errSyntax = errors.New("has a variable that cannot be parsed: write $${ for a literal ${")

var validName = regexp.MustCompile(`^[_[:alpha:]][_[:alpha:][:digit:]]*$`)

// Values are the values of variables by name.
type Values map[string]string

// Set sets a variable. It removes newlines from the value, as Flux does.
func (v Values) Set(name, value string) error {
	if !validName.MatchString(name) {
		return fmt.Errorf("the variable name %q is not valid: use letters, digits and _, and do not start with a digit", text.Shorten(name, 40))
	}
	v[name] = strings.ReplaceAll(value, "\n", "")
	return nil
}

// Options configure Object.
type Options struct {
	// Always replaces variables even if there are no values.
	Always bool
	// Lenient treats a variable without a value and a default as empty, not as an error.
	Lenient bool
	// Incomplete is true if some values are unknown. A variable without a value and a default then gets a placeholder.
	Incomplete bool
	// Halved is called if a $$ that does not escape a variable becomes $; it may be nil.
	Halved func()
}

// loneDollars matches $$ that is not followed by something that looks like a variable.
var loneDollars = regexp.MustCompile(`[^$]\$\$[^${(\w]`)

// Object replaces the variables in an object.
func Object(u *unstructured.Unstructured, values Values, o Options) error {
	if len(values) == 0 && !o.Always && !o.Incomplete || Disabled(u) || !affected(u.Object) {
		return nil
	}
	text, err := yaml.Marshal(u.Object)
	if err != nil {
		return fmt.Errorf("cannot be written as YAML: %w", err)
	}
	if o.Halved != nil && bytes.Contains(text, []byte("$$")) && loneDollars.Match(text) {
		o.Halved()
	}
	if o.Incomplete {
		values = withPlaceholders(string(text), values)
	}
	replaced, err := replace(string(text), values, o.Lenient)
	if err != nil {
		return err
	}
	var rounded, content map[string]any // in Flux, all numbers pass through float64
	var asJSON []byte
	if err = yaml.Unmarshal([]byte(replaced), &rounded); err == nil {
		asJSON, err = json.Marshal(rounded)
	}
	if err != nil || utiljson.Unmarshal(asJSON, &content) != nil {
		// The message of the parser could contain a value.
		return fmt.Errorf("is not valid YAML after its variables are replaced: quote ${%s} if it is a string", firstUsed(string(text), values))
	}
	u.Object = content
	return nil
}

// placeholder begins the value of an unknown variable. Like most values, it is valid in names, hosts and images.
const placeholder = "unknown-variable-"

// Placeholder returns the value that stands for an unknown variable.
func Placeholder(name string) string {
	return placeholder + strings.ToLower(strings.ReplaceAll(name, "_", ""))
}

var withoutDefault = regexp.MustCompile(`\$\{#?([_[:alpha:]]\w*)(?:[^\w:=-]|:[^=-])`)

// withPlaceholders returns the values, and a placeholder for each other variable that a text needs.
func withPlaceholders(text string, values Values) Values {
	all := Values{}
	for _, m := range withoutDefault.FindAllStringSubmatch(text, -1) {
		all[m[1]] = Placeholder(m[1])
	}
	maps.Copy(all, values)
	return all
}

// HasPlaceholder reports whether a string, or any string below a map or list, has the placeholder of an unknown variable.
func HasPlaceholder(value any) bool {
	return nested.Any(value, func(leaf any) bool {
		s, _ := leaf.(string)
		return strings.Contains(s, placeholder)
	})
}

// affected reports whether Object could change a value.
func affected(value any) bool {
	switch v := value.(type) {
	case string:
		return strings.Contains(v, "$")
	case int64:
		return v > 1<<53 || v < -1<<53
	case []any:
		return slices.ContainsFunc(v, affected)
	case map[string]any:
		for key, child := range v {
			if strings.Contains(key, "$") || affected(child) {
				return true
			}
		}
	}
	return false
}

// Disabled reports whether the object is excluded.
func Disabled(u *unstructured.Unstructured) bool {
	label := nested.String(u.Object, "metadata", "labels", DisabledKey)
	return label == "disabled" || u.GetAnnotations()[DisabledKey] == "disabled"
}

// Expression returns the value of one expression, such as ${NAME:0:20}, or the expression itself if
// it is not valid.
func Expression(text string, values Values) string {
	if value, err := replace(text, values, false); err == nil {
		return value
	}
	return text
}

// replace limits the input of the library, because the library cannot be interrupted.
func replace(text string, values Values, lenient bool) (replaced string, err error) {
	if !strings.Contains(text, "${") && !strings.Contains(text, "$$") { // the library also replaces $$ by $
		return text, nil
	}
	if err := checkText(text, values); err != nil {
		return "", err
	}
	defer func() {
		if recover() != nil {
			err = errSyntax
		}
	}()
	size, missing := len(text), ""
	replaced, err = envsubst.Eval(text, func(name string) (string, bool) {
		value, ok := values[name]
		if size += len(value); size > maxText {
			return "", false
		}
		if ok = ok || lenient; !ok {
			missing = name
		}
		return value, ok
	})
	switch {
	case size > maxText || len(replaced) > maxText:
		return "", fmt.Errorf("is larger than %d bytes after its variables are replaced", maxText)
	case err != nil && missing != "":
		return "", fmt.Errorf("uses the variable %s, which %w: set it, write ${%s:=default}, or $${%s} for the literal text (known: %s)",
			missing, ErrUnset, missing, missing, known(values))
	case err != nil:
		return "", errSyntax
	}
	return replaced, nil
}

// replacing and cutting match the forms whose cost can exceed the size of the text.
var (
	replacing = regexp.MustCompile(`\$\{([_[:alpha:]]\w*)//?[#%]?([^}]*)(}})?`)
	// lastVariable matches a pattern and a replacement whose only variable is at the end.
	lastVariable = regexp.MustCompile(`^[^$]*\$\{(\w+)$`)
	cutting      = regexp.MustCompile(`\$\{([_[:alpha:]]\w*)[#%]`)
)

func checkText(text string, values Values) error {
	if len(text) > maxText {
		return fmt.Errorf("is larger than %d bytes", maxText)
	}
	text = strings.ReplaceAll(text, "$$", "  ") // an escaped $ starts no variable
	depth := 0
	for i := 0; i < len(text); i++ {
		switch {
		case strings.HasPrefix(text[i:], "${"):
			if depth++; depth > maxDepth {
				return fmt.Errorf("has variables nested deeper than %d, or a ${ that is never closed", maxDepth)
			}
		case text[i] == '}' && depth > 0:
			depth--
		}
	}
	for _, m := range replacing.FindAllStringSubmatch(text, -1) {
		if last := lastVariable.FindStringSubmatch(m[2]); last != nil && m[3] != "" {
			m[2] += values[last[1]]
		} else if strings.Contains(m[2], "${") {
			return fmt.Errorf("replaces text in the variable %s with a nested expression, which is not supported", m[1])
		}
		if len(values[m[1]])*len(m[2]) > maxText {
			return fmt.Errorf("is larger than %d bytes after text in the variable %s is replaced", maxText, m[1])
		}
	}
	for _, m := range cutting.FindAllStringSubmatch(text, -1) {
		if len(values[m[1]]) > maxCutValue {
			return fmt.Errorf("removes a pattern from the variable %s, whose value is longer than %d bytes", m[1], maxCutValue)
		}
	}
	return nil
}

var anyVariable = regexp.MustCompile(`\$\{([_[:alpha:]]\w*)`)

func firstUsed(text string, values Values) string {
	text = strings.ReplaceAll(text, "$$", "  ")
	for _, m := range anyVariable.FindAllStringSubmatch(text, -1) {
		if _, ok := values[m[1]]; ok {
			return m[1]
		}
	}
	return "VAR"
}

func known(values Values) string {
	const shown = 12
	names := slices.Sorted(maps.Keys(values))
	if len(names) == 0 {
		return "none"
	}
	return text.Some(names, shown)
}
