package text

import (
	"fmt"
	"regexp"
	"strings"
	"text/tabwriter"
	"unicode/utf8"
)

// Columns is the width of a terminal, in which the answer of a command has to fit.
const Columns = 80

// program matches the start of a command. Names that are also usual words, or namespaces, need their first argument.
const program = `(?:refloat|kubectl|clusterctl|flux|oc|openssl|argocd app|git (?:remote|submodule)) |export [A-Z_]+=`

// unbroken matches a command in quotes, a command up to the end of its clause, or a word. No clause ends in a quoted argument.
var unbroken = regexp.MustCompile(`'refloat [^']*'\S*|` + "`[^`]*`\\S*|" +
	`(?:` + program + `)(?: '[^']*| "[^"]*|.)*?(?:\S[;,.] |$)|\S+`)

// leadingColumns matches the indentation of a line, or its aligned columns, such as the name and the duration of a phase.
var leadingColumns = regexp.MustCompile(`^.{0,48}  `)

// Fits reports whether a line has at most Columns characters.
func Fits(line string) bool { return utf8.RuneCountInString(line) <= Columns }

// Wrap returns a paragraph after a prefix, in lines of at most Columns characters and without a final line break. It
// indents the further lines by some spaces. It breaks no word and no command, so that users can copy them.
func Wrap(prefix, paragraph string, indent int) string {
	var lines []string
	line, separator := prefix, ""
	for _, word := range unbroken.FindAllString(strings.Join(strings.Fields(paragraph), " "), -1) {
		word = strings.TrimSpace(word)
		if separator != "" && !Fits(line+separator+word) {
			lines = append(lines, line)
			line, separator = strings.Repeat(" ", indent), ""
		}
		line, separator = line+separator+word, " "
	}
	return strings.Join(append(lines, line), "\n")
}

// Fill returns each line of some texts as a paragraph that keeps its indentation, and ends with a line break. The further
// lines of a paragraph have two more spaces.
func Fill(texts ...string) string {
	var out strings.Builder
	for line := range strings.Lines(strings.Join(texts, "\n")) {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		out.WriteString(Wrap(line[:indent], line, indent+2) + "\n")
	}
	return out.String()
}

// Fold wraps only the lines of a text that do not fit. A line keeps its leading columns, and continues below its last one.
func Fold(s string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		if Fits(line) {
			continue
		}
		prefix := leadingColumns.FindString(line)
		indent := utf8.RuneCountInString(prefix)
		if strings.TrimSpace(prefix) == "" {
			indent += 2
		}
		lines[i] = Wrap(prefix, line[len(prefix):], indent)
	}
	return strings.Join(lines, "\n")
}

// Table returns rows in aligned columns, with a gap of some spaces between them.
func Table(gap int, rows [][]string) string {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, gap, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(table, strings.Join(row, "\t"))
	}
	_ = table.Flush() // a strings.Builder never fails
	return out.String()
}
