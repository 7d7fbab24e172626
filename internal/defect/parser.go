package defect

import (
	"regexp"
	"strings"
)

var (
	quoted = regexp.MustCompile("`[^`]*`|'[^']*'|\"[^\"]*\"")
	// mistyped matches a value that has the wrong type for its field.
	mistyped = regexp.MustCompile("(cannot unmarshal|cannot decode) (\\S+) `[^`]*`")
)

// YAML returns the message of a YAML parser without the text that it quotes, which can be the
// value of a Secret. The line number in the message is enough to find the error.
//
// Foreign text: the errors of go-yaml have no types.
func YAML(message string) string {
	message = strings.TrimPrefix(strings.TrimPrefix(message, "error converting YAML to JSON: "), "yaml: ")
	switch {
	case strings.Contains(message, "unknown anchor"):
		return "refers to an unknown anchor: quote values that begin with *"
	case strings.Contains(message, "map key"), strings.Contains(message, "unsupported key"):
		return "has a key that is neither a string nor a number: quote it"
	}
	return quoted.ReplaceAllStringFunc(Mistyped(message), func(text string) string {
		if len(text) <= len("'- '") {
			return text // YAML syntax, not a value
		}
		return "…"
	})
}

// Mistyped removes values of the wrong type from a message.
func Mistyped(message string) string { return mistyped.ReplaceAllString(message, "$1 $2") }
