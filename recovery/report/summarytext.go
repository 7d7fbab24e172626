package report

import (
	"bytes"
	"fmt"
	"io"

	"github.com/refloat-dev/refloat/internal/text"
)

// nameColumns is the width of the names of rows.
const nameColumns = 17

// WriteText writes the summary as text for the terminal.
func (s *Summary) WriteText(w io.Writer) error {
	var b bytes.Buffer
	wrap(&b, "", s.Title+": "+s.Result.Text())
	b.WriteString("\n")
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

// wrap writes a paragraph after a prefix, and indents its further lines as far.
func wrap(b *bytes.Buffer, prefix, paragraph string) {
	b.WriteString(text.Wrap(prefix, paragraph, len(prefix)) + "\n")
}
