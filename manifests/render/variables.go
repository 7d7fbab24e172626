package render

import (
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

const (
	// maxNestedDefaults limits the nesting of ${A:=${B:=…}}.
	maxNestedDefaults = 10
	// maxVariable is the maximum length of a variable with its default, and of the line before it
	// that is searched for a field name.
	maxVariable = 4 << 10
)

var (
	// variable matches the text between the braces: the name, an operator for a default, and the rest.
	variable = regexp.MustCompile(`^ *([A-Za-z_]\w*) *(:=|:-|=)?(.*)$`)
	// fieldValue matches a line up to the first word of a YAML value.
	fieldValue = regexp.MustCompile(`^\s*- ["']?$|(^\s*(- )?|[{,] *)[\w./-]+: +\S*$`)
	// blockStart matches a line that starts a block of text, with the indentation of its key.
	blockStart = regexp.MustCompile(`^(?:([ -]*)[^#]*:|( *)-) +[|>][-+0-9]*\s*(#.*\s*)?$`)
)

// substitute replaces ${NAME}, also with operators as in ${NAME:=default}, for the names in o.Variables,
// and $${NAME} by ${NAME}. Other variables stay, because scripts for nodes use the same syntax. The
// exception is a variable with a default as the value of a field, which gets its default, as with
// clusterctl.
func substitute(file string, line int, text []byte, o Options, most int) ([]byte, error) {
	var out []byte
	block := -1 // the indentation of the line that started a block of text
	for each := range strings.Lines(string(text)) {
		if content := strings.TrimLeft(each, " "); strings.TrimSpace(content) != "" && len(each)-len(content) <= block {
			block = -1
		}
		out = append(out, substitution{values: o.Variables, unescape: o.Unescape, most: most, inText: block >= 0}.expand(each, 0)...)
		if len(out) > most {
			return nil, inputErrorf(file, line, "is larger than %d bytes after its variables are replaced", most)
		}
		if start := blockStart.FindStringSubmatch(each); start != nil && block < 0 {
			block = len(start[1]) + len(start[2])
		}
	}
	return out, nil
}

// Substitute replaces variables in all strings below a value, as Options.Variables does in files.
func Substitute(in any, values map[string]string) any {
	switch v := in.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, child := range v {
			out[Substitute(key, values).(string)] = Substitute(child, values)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = Substitute(v[i], values)
		}
		return out
	case string:
		return substitution{values: values, most: maxFileBytes, inText: true}.expand(v, 0)
	}
	return in
}

type substitution struct {
	values   map[string]string
	unescape bool
	// most is the length of a result at which replacing stops.
	most int
	// inText is true within a string that can be a script. There, ${NAME:-default} is for the shell.
	inText bool
}

func (s substitution) expand(text string, depth int) string {
	var out strings.Builder
	done := 0
	for from := 0; out.Len() <= s.most && depth <= maxNestedDefaults; {
		at := strings.Index(text[from:], "${")
		if at < 0 {
			break
		}
		at += from
		from = at + 2
		end := at + closing(text[at:min(len(text), at+maxVariable)])
		parts := variable.FindStringSubmatch(text[from:max(from, end)])
		if parts == nil {
			parts = make([]string, 4) // no name, but it may be escaped
		}
		_, known := s.values[parts[1]]
		known = known && parts[1] != ""
		escaped, defaults := at > 0 && text[at-1] == '$', s.setsDefault(parts[2])
		switch {
		case escaped && (known || s.unescape):
			out.WriteString(text[done : at-1])
			done = at
		case !escaped && (known || defaults && (depth > 0 || inField(text[:at]))):
			out.WriteString(text[done:at] + s.value(parts[1], parts[2], parts[3], depth))
			done, from = end+1, end+1
		}
	}
	return out.String() + text[done:]
}

func (s substitution) setsDefault(operator string) bool {
	return operator != "" && (operator != ":-" || !s.inText)
}

// value returns the value of a variable. An expression that is not supported stays as it is.
func (s substitution) value(name, operator, rest string, depth int) string {
	switch {
	case operator == "" && rest != "":
		return envsubst.Expression("${"+name+rest+"}", s.values)
	case s.values[name] == "":
		return s.expand(rest, depth+1)
	}
	return s.values[name]
}

// inField reports whether a text ends within the first word of a YAML value.
func inField(before string) bool {
	before = before[max(0, len(before)-maxVariable):]
	return fieldValue.MatchString(before[strings.LastIndexByte(before, '\n')+1:])
}

// closing returns the offset of the brace that closes the ${ at the start of text, or -1.
func closing(text string) int {
	depth := 0
	for i := 0; i < len(text) && text[i] != '\n' && depth <= maxNestedDefaults; i++ {
		switch {
		case strings.HasPrefix(text[i:], "${"):
			depth++
			i++
		case text[i] == '}':
			if depth--; depth == 0 {
				return i
			}
		}
	}
	return -1
}

func short(s string) string { return text.Shorten(s, 40) }
