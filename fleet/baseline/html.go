package baseline

import (
	"bytes"
	_ "embed" // the template
	"fmt"
	"html/template"
	"io"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report/html"
)

//go:embed page.tmpl
var pageTemplate string

// mostRows is the initial limit for the objects in each table. It is halved until the page is
// small enough.
const mostRows = 1024

// WriteHTML writes how clusters deviate from a baseline as a page. at is when they were read.
func WriteHTML(w io.Writer, r *Report, at time.Time) error {
	for rows := mostRows; rows > 0; rows /= 2 {
		t, err := html.Extend(pageTemplate, template.FuncMap{
			"shown":  func(n int) int { return min(n, rows) },
			"hidden": func(n int) int { return max(n-rows, 0) },
			"class":  func(result Result) string { return resultClasses[result] },
		})
		if err != nil {
			return fmt.Errorf("read the template of the page: %w", err)
		}
		var b bytes.Buffer
		view := map[string]any{"Title": "Baseline", "Style": html.Sheet(), "R": r, "At": text.Timestamp(at)}
		if err := t.ExecuteTemplate(&b, "baseline", view); err != nil {
			return fmt.Errorf("render the comparison as HTML: %w", err)
		}
		if b.Len() <= html.MaxBytes {
			_, err := w.Write(b.Bytes())
			return err
		}
	}
	return fmt.Errorf("the comparison is larger than %d bytes as HTML; use -o json", html.MaxBytes)
}

var resultClasses = map[Result]string{Matches: "good", Differs: "bad", Unknown: "warn"}
