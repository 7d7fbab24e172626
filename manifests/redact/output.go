package redact

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"unicode"
)

const (
	// window is the length from which a part of a value is hidden too, in bytes. Programs wrap and
	// shorten long values.
	window = 16
	// largestEncoded limits the values whose encodings are searched, in bytes.
	largestEncoded = 64 << 10
)

// CredentialName matches the names of variables and fields that usually have a credential.
var CredentialName = regexp.MustCompile(`(?i)` + credentialWords)

//nolint:gosec // a pattern
const credentialWords = `(?:pass(?:word|wd|phrase)|pwd|secret|token|credential|(?:api|access|private|account)[_-]?key)`

// credentials match credentials by their form. The first group is hidden.
var credentials = []*regexp.Regexp{
	regexp.MustCompile(`://[^\s:/@]*:(\S+)@`),
	regexp.MustCompile(`://([^\s:/@]{16,})@`),
	regexp.MustCompile(`[^\s:/@]:(\S+)@(?:tcp|unix)\(`), // MySQL
	regexp.MustCompile(`(?i)\b(?:bearer|basic) +([\w.~+/=-]{8,})`),
	regexp.MustCompile(`(?i)\b(?:authorization|cookie)["']? *[:=] *(.+)`),
	regexp.MustCompile(`(?i)` + credentialWords + `[\w-]*\\?["']? *[:=] *(\\?"[^"\n]*"?|'[^'\n]*'?|\S+)`),
	regexp.MustCompile(`(?i)--[\w-]*` + credentialWords + ` +(\S+)`),
	regexp.MustCompile(`(eyJ[\w-]{8,}\.[\w.-]+)`), // JWT, such as the token of a ServiceAccount
	regexp.MustCompile(`\b((?:AKIA|ASIA)[A-Z0-9]{16}|(?:gh[pousr]_|github_pat_|glpat-|xox[a-z]-|hvs\.|AGE-SECRET-KEY-)[\w-]{10,})`),
	regexp.MustCompile(`(?s)(-----BEGIN [A-Z ]*PRIVATE KEY.*?(?:-----END [A-Z ]*-----|\z))`),
	regexp.MustCompile(`(?m)((?:^[A-Za-z0-9+/=]+\n)+)-----END `), // a key that began before the output
	regexp.MustCompile(`(?m)^([A-Za-z0-9+/=]{60,})$`),
}

// setting matches what follows a name such as "token" in a configuration and is not a credential.
var setting = regexp.MustCompile(`(?i)^(.{0,3}|true|false|null)$`)

// parameter matches one part of a connection string or a query.
var parameter = regexp.MustCompile(`(?:"[^"]*"|'[^']*'|[^;&,])+`)

// AddCredentials adds the credentials within a value, such as the password in a URL or a connection
// string, because a program can print them alone. Only Output hides them.
func (t *Texts) AddCredentials(value string) {
	if len(value) > largestEncoded || strings.HasPrefix(value, "-----BEGIN ") { // slow to search
		return
	}
	// A separator may end the credential or be part of it.
	parts := []string{value}
	if strings.ContainsAny(value, ";&,") {
		parts = append(parts, parameter.FindAllString(value, -1)...)
	}
	for _, part := range parts {
		for _, pattern := range credentials {
			for _, match := range pattern.FindAllStringSubmatch(part, -1) {
				found := strings.Trim(match[1], `\"'`)
				decoded, _ := url.PathUnescape(found) // empty if it is not encoded
				for _, form := range []string{found, decoded} {
					if !setting.MatchString(form) {
						t.addWhole(form)
					}
				}
			}
		}
	}
}

var escapeSequence = regexp.MustCompile(`\x1b\[[0-?]*[ -/]*[@-~]`)

// Output returns what a program wrote, without control characters, obvious credentials and the texts
// of the sets. It is stricter than Scrub: it also hides common words, short values, parts of long
// values and their usual encodings. Shorten the output only afterwards.
func Output(output string, sets ...*Texts) string {
	c := newCover(Printable(output))
	for _, t := range sets {
		t.coverIn(c)
	}
	for _, pattern := range credentials {
		for _, at := range pattern.FindAllStringSubmatchIndex(c.text, -1) {
			c.hide(at[2], at[3])
		}
	}
	c.completeWords()
	return c.String()
}

func (t *Texts) coverIn(c *cover) {
	if t == nil {
		return
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	for _, set := range []map[string]bool{t.distinctive, t.plain, t.whole} {
		for value := range set {
			for form := range forms(value) {
				c.find(form)
			}
		}
	}
}

// forms returns the ways in which programs usually print a value.
func forms(value string) map[string]bool {
	all := map[string]bool{Printable(value): true}
	if len(value) > largestEncoded {
		return all
	}
	quoted, _ := json.Marshal(value) // a string is always valid
	for _, form := range []string{
		string(quoted[1 : len(quoted)-1]), url.QueryEscape(value), url.PathEscape(value), hex.EncodeToString([]byte(value)),
		base64.StdEncoding.EncodeToString([]byte(value)),
	} {
		all[form] = true
	}
	// Within a longer text, base64 depends on the position of the value.
	for skip := 0; skip < 3 && len(value) >= shortest; skip++ {
		part := []byte(value[skip:])
		part = part[:len(part)/3*3]
		all[base64.StdEncoding.EncodeToString(part)], all[base64.URLEncoding.EncodeToString(part)] = true, true
	}
	return all
}

// Printable drops colors and invisible characters, which could split a value. It keeps line breaks.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case r == '\n' || unicode.IsPrint(r):
			return r
		}
		return -1
	}, escapeSequence.ReplaceAllString(s, ""))
}

// cover marks the bytes of a text to hide. Replacing one value at a time would leave parts of values
// that overlap.
type cover struct {
	text    string
	hidden  []bool
	windows map[string][]int
}

func newCover(text string) *cover {
	c := &cover{text: text, hidden: make([]bool, len(text)), windows: map[string][]int{}}
	for i := 0; i+window <= len(text); i++ {
		c.windows[text[i:i+window]] = append(c.windows[text[i:i+window]], i)
	}
	return c
}

// find hides a value. A very short one is hidden only if it is not part of a word.
func (c *cover) find(value string) {
	for i := 0; i+window <= len(value); i++ {
		for _, at := range c.windows[value[i:i+window]] {
			c.hide(at, at+window)
		}
		delete(c.windows, value[i:i+window])
	}
	for from := 0; value != "" && len(value) < window; from++ {
		at := strings.Index(c.text[from:], value)
		if at < 0 {
			return
		}
		from += at
		if end := from + len(value); len(value) >= 4 || !c.inWord(from-1) && !c.inWord(end) {
			c.hide(from, end)
		}
	}
}

func (c *cover) inWord(i int) bool {
	return i >= 0 && i < len(c.text) && (unicode.IsLetter(rune(c.text[i])) || unicode.IsDigit(rune(c.text[i])))
}

func (c *cover) hide(from, to int) {
	for i := from; i < to; i++ {
		c.hidden[i] = c.text[i] != '\n'
	}
}

// completeWords hides the rest of each word that is partly hidden. In base64, it has the first and last
// bytes of a value.
func (c *cover) completeWords() {
	n := len(c.text)
	for i := 1; i < n; i++ {
		c.hidden[i] = c.hidden[i] || c.hidden[i-1] && c.inWord(i)
		c.hidden[n-1-i] = c.hidden[n-1-i] || c.hidden[n-i] && c.inWord(n-1-i)
	}
}

func (c *cover) String() string {
	var b strings.Builder
	for i, hidden := range c.hidden {
		if !hidden {
			b.WriteByte(c.text[i])
		} else if i == 0 || !c.hidden[i-1] {
			b.WriteString(masked)
		}
	}
	return strings.ToValidUTF8(b.String(), "")
}
