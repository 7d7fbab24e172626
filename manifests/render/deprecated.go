package render

import (
	"io"
	"regexp"
)

var deprecationLine = regexp.MustCompile(`# Warning: '\w+' is deprecated\. Please use .*\n`)

// WithoutDeprecations returns a writer that drops the warnings which kustomize writes to os.Stderr.
// They name no file, come with every build and cannot be turned off. It passes on everything else at
// once, also a prompt without a newline.
func WithoutDeprecations(w io.Writer) io.Writer { return withoutDeprecations{w} }

type withoutDeprecations struct{ next io.Writer }

func (w withoutDeprecations) Write(p []byte) (int, error) {
	if _, err := w.next.Write(deprecationLine.ReplaceAll(p, nil)); err != nil {
		return 0, err
	}
	return len(p), nil
}
