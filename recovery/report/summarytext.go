package report

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

// columns is the width of a summary as text, and nameColumns that of the names of its rows.
const columns, nameColumns = 80, 17

// WriteText writes the summary as text for the terminal.
func (s *Summary) WriteText(w io.Writer) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s: %s\n\n", s.Title, s.Result.Value)
	wrap(&b, "", s.Scope)
	if len(s.Objectives) > 0 {
		b.WriteString("\n")
	}
	for _, row := range s.Objectives {
		fmt.Fprintf(&b, "%-21s%s\n", row.Name, row.Text())
	}
	for _, section := range s.Sections {
		b.WriteString("\n" + section.Title + "\n")
		for _, row := range section.Rows {
			wrap(&b, fmt.Sprintf("%-*s", nameColumns, "  "+row.Name), row.Text())
		}
	}
	if len(s.Notes) > 0 {
		b.WriteString("\nNotes\n")
	}
	for _, note := range s.Notes {
		wrap(&b, "  - ", note)
	}
	_, err := w.Write(Printable(b.Bytes()))
	return err
}

// wrap writes a paragraph after a prefix, and indents its further lines as far. It breaks no word.
func wrap(b *bytes.Buffer, prefix, paragraph string) {
	line, separator := prefix, ""
	for word := range strings.FieldsSeq(paragraph) {
		if separator != "" && utf8.RuneCountInString(line+separator+word) > columns {
			b.WriteString(line + "\n")
			line, separator = strings.Repeat(" ", len(prefix)), ""
		}
		line, separator = line+separator+word, " "
	}
	b.WriteString(line + "\n")
}
