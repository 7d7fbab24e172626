// Package html renders a report, or the report of a period, as one HTML file without
// scripts, images or fonts. Names and messages may come from untrusted repositories and clusters,
// so the template escapes them.
package html

import (
	"bytes"
	_ "embed" // the template and the style sheet
	"fmt"
	"html/template"
	"io"
	"regexp"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

//go:embed page.tmpl
var pageText string

//go:embed page.css
var style string

var pageFuncs = template.FuncMap{
	"times": times, "stamp": text.Timestamp, "seconds": report.Seconds, "clip": clip, "px": px,
	"trend": trendOf, "partClass": partClass, "changes": changes, "listed": listed, "unlisted": unlisted,
}

var page = template.Must(template.New("page").Funcs(pageFuncs).Parse(pageText))

// timestamp matches a local time or one in RFC 3339.
var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?Z?`)

// times escapes a text and marks its timestamps, which browsers would otherwise break at a hyphen.
func times(s string) template.HTML {
	return template.HTML(timestamp.ReplaceAllString(template.HTMLEscapeString(s), "<time>$0</time>"))
}

const (
	// MaxBytes limits the size of a page.
	MaxBytes = 5_000_000
	// firstBudget is the initial limit in bytes for the rows of objects. It is halved until the
	// page is small enough.
	firstBudget = 3_200_000
	leastBudget = 10_000
)

// Write writes a report as a page.
func Write(w io.Writer, r *report.Report) error {
	for budget := firstBudget; budget >= leastBudget; budget /= 2 {
		var b bytes.Buffer
		if err := page.ExecuteTemplate(&b, "run", viewOf(r, budget)); err != nil {
			return fmt.Errorf("render the report of run %s as HTML: %w", r.Run, err)
		}
		if b.Len() <= MaxBytes {
			return write(w, b.Bytes())
		}
	}
	return fmt.Errorf("the report of run %s is larger than %d bytes as HTML; use -o json", r.Run, MaxBytes)
}

// WritePeriod writes the report of a period as a page.
func WritePeriod(w io.Writer, p *report.Period) error {
	var b bytes.Buffer
	if err := page.ExecuteTemplate(&b, "period", map[string]any{"Title": p.Title, "Style": Sheet(), "P": p}); err != nil {
		return fmt.Errorf("render the report of the period as HTML: %w", err)
	}
	return write(w, b.Bytes())
}

// Sheet returns the embedded style sheet, which needs no escaping.
func Sheet() template.CSS { return template.CSS(style) }

func write(w io.Writer, content []byte) error {
	if _, err := w.Write(content); err != nil {
		return fmt.Errorf("write the page: %w", err)
	}
	return nil
}

// Extend parses the templates of another page. They can use the template "head", which takes Title and Style.
func Extend(text string, funcs template.FuncMap) (*template.Template, error) {
	return template.New("page").Funcs(pageFuncs).Funcs(funcs).Parse(pageText + text)
}
