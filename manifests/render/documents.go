package render

import (
	"bytes"

	"go.yaml.in/yaml/v3"
)

// document is one YAML document or JSON value of a file.
type document struct {
	text []byte
	// line is the line of the file on which text starts, from 1.
	line int
	// root is the parsed document; nil if it is empty.
	root *yaml.Node
	json bool
	// forFlux is true if Flux reads the document, not kubectl.
	forFlux bool
}

// at returns the line of a node in the file.
func (d document) at(n *yaml.Node) int {
	if n == nil || n.Line == 0 {
		return d.line
	}
	return d.line + n.Line - 1
}

// kind returns the kind field; "" if it is missing.
func (d document) kind() string {
	return scalar(d.root, "kind")
}

// documents splits a file and parses each document. It skips empty ones.
func (r *renderer) documents(file string, data []byte) ([]document, error) {
	data, err := textOf(file, data)
	if err != nil {
		return nil, err
	}
	var docs []document
	if looksLikeJSON(data) {
		docs, err = splitJSON(file, data)
	}
	mayBeYAML := r.lastKeyWins || bytes.Contains(data, []byte("\n---")) // JSON has no key twice, and no markers
	if !looksLikeJSON(data) || err != nil && mayBeYAML {
		docs, err = split(file, data)
	}
	if err != nil {
		return nil, err
	}
	kept := docs[:0]
	for _, d := range docs {
		if r.options.Variables != nil {
			if d.text, err = substitute(file, d.line, d.text, r.options, maxFileBytes); err != nil {
				return nil, err
			}
		}
		if d.root, err = r.parse(file, d); err != nil {
			return nil, err
		}
		if d.root != nil {
			kept = append(kept, d)
		}
	}
	return kept, nil
}

// split cuts a YAML stream at its document markers. A line that starts with --- or ... and a space
// or nothing after it is always a marker, because scalars cannot contain it.
func split(file string, data []byte) ([]document, error) {
	var docs []document
	start, startLine := 0, 1
	flush := func(end int) {
		if text := data[start:end]; !blank(text) {
			docs = append(docs, document{text: text, line: startLine})
		}
	}
	line, at := 0, 0
	for text := range bytes.Lines(data) {
		line++
		if isMarker(text, "---") || isMarker(text, "...") {
			flush(at)
			if len(docs) >= maxDocuments {
				return nil, inputErrorf(file, line, "more than %d documents in one file", maxDocuments)
			}
			// The rest of the marker's line belongs to the next document.
			start, startLine = at+3, line
		}
		at += len(text)
	}
	flush(len(data))
	return docs, nil
}

func isMarker(line []byte, marker string) bool {
	if !bytes.HasPrefix(line, []byte(marker)) {
		return false
	}
	return len(line) == len(marker) || bytes.IndexByte([]byte(" \t\r\n"), line[len(marker)]) >= 0
}

// blank reports whether the text contains only comments, directives and white space.
func blank(text []byte) bool {
	for line := range bytes.Lines(text) {
		// A directive starts in the first column.
		if line[0] == '%' {
			continue
		}
		if line = bytes.TrimSpace(line); len(line) > 0 && line[0] != '#' {
			return false
		}
	}
	return true
}
