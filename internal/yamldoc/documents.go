package yamldoc

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"

	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

// Each calls visit for the documents of a file that have more than comments, until it returns an error. n is the number of the
// document that caused the error, from 1.
func Each(content []byte, visit func(document []byte) error) (n int, err error) {
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(content)))
	for n = 1; ; n++ {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return n, nil
		}
		if err == nil && !OnlyComments(document) {
			err = visit(document)
		}
		if err != nil {
			return n, err
		}
	}
}

// ReadAll decodes the documents of the embedded files that match the patterns, in that order. Each pattern must match a file.
func ReadAll[T any](files fs.FS, patterns ...string) (all []*T, err error) {
	for _, pattern := range patterns {
		names, _ := fs.Glob(files, pattern) // an invalid pattern matches nothing
		if len(names) == 0 {
			return nil, fmt.Errorf("no embedded file matches %s", pattern)
		}
		for _, name := range names {
			content, err := fs.ReadFile(files, name)
			if err == nil {
				_, err = Each(content, func(document []byte) error {
					all = append(all, new(T))
					return yaml.UnmarshalStrict(document, all[len(all)-1])
				})
			}
			if err != nil {
				return nil, fmt.Errorf("read embedded %s: %w", name, err)
			}
		}
	}
	return all, nil
}
