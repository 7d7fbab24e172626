package text

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// Columns is the width of a terminal, in which the answer of a command has to fit.
const Columns = 80

// unbroken matches a word, or a command at the end of a paragraph that fits into a line.
var unbroken = regexp.MustCompile(`refloat [^,;.]{1,70}$|\S+`)

// Wrap returns a paragraph after a prefix, in lines of at most Columns characters and without a final line break. It
// indents the further lines by some spaces. It breaks no word, and no command of refloat that ends the paragraph.
func Wrap(prefix, paragraph string, indent int) string {
	var lines []string
	line, separator := prefix, ""
	for _, word := range unbroken.FindAllString(strings.Join(strings.Fields(paragraph), " "), -1) {
		if separator != "" && utf8.RuneCountInString(line+separator+word) > Columns {
			lines = append(lines, line)
			line, separator = strings.Repeat(" ", indent), ""
		}
		line, separator = line+separator+word, " "
	}
	return strings.Join(append(lines, line), "\n")
}
