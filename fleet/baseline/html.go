package baseline

import (
	"bytes"
	_ "embed" // the template
	"fmt"
	"html/template"
	"io"
	"time"

	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/report/html"
)

//go:embed compare.tmpl
var compareText string

// mostRows is the initial limit for the objects in each table. It is halved until the page is
// small enough.
const mostRows = 1024

// WritePairHTML writes the comparison of two clusters as a page. at is when they were read.
func WritePairHTML(w io.Writer, p *verify.Pair, at time.Time) error {
	return writeComparison(w, "pair", p.A.Name+" and "+p.B.Name, p, at)
}

// WriteHTML writes how clusters deviate from a baseline as a page. at is when they were read.
func WriteHTML(w io.Writer, r *Report, at time.Time) error {
	return writeComparison(w, "baseline", "Baseline", r, at)
}

func writeComparison(w io.Writer, name, title string, result any, at time.Time) error {
	for rows := mostRows; rows > 0; rows /= 2 {
		t, err := html.Extend(compareText, template.FuncMap{
			"shown":  func(n int) int { return min(n, rows) },
			"hidden": func(n int) int { return max(n-rows, 0) },
			"class":  func(r Result) string { return resultClasses[r] },
		})
		if err != nil {
			return fmt.Errorf("read the template of the page: %w", err)
		}
		var b bytes.Buffer
		view := map[string]any{"Title": title, "Style": html.Sheet(), "R": result, "At": at.UTC().Format(time.RFC3339)}
		if err := t.ExecuteTemplate(&b, name, view); err != nil {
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
