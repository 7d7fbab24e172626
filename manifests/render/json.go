package render

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"

	"github.com/refloat-dev/refloat/manifests"
)

// looksLikeJSON reports whether the text starts with a JSON object or list. A YAML flow mapping
// that is not JSON stays YAML.
func looksLikeJSON(data []byte) bool {
	data = bytes.TrimLeft(data, " \t\r\n")
	if len(data) < 2 || (data[0] != '{' && data[0] != '[') {
		return false
	}
	rest := bytes.TrimLeft(data[1:], " \t\r\n")
	return len(rest) > 0 && bytes.IndexByte([]byte(`"]}{[`), rest[0]) >= 0
}

// splitJSON cuts a stream of JSON values. It also checks depth and keys, token by token, so that
// nothing recurses. Text that turns out not to be JSON is returned as YAML.
func splitJSON(file string, data []byte) ([]document, error) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	var docs []document
	line, counted := 1, 0 // of the last value's start; counting from the beginning each time would take quadratic time
	for {
		start := int(decoder.InputOffset())
		err := skipValue(file, data, decoder)
		if errors.Is(err, io.EOF) {
			return docs, nil
		}
		if fault, ok := errors.AsType[*manifests.Problem](err); ok {
			return nil, fault
		}
		if err != nil {
			if len(docs) == 0 {
				return split(file, data)
			}
			return nil, inputErrorf(file, lineAt(data, int(decoder.InputOffset())), "is not valid JSON: %v", err)
		}
		end := int(decoder.InputOffset())
		for start < end && bytes.IndexByte([]byte(" \t\r\n"), data[start]) >= 0 {
			start++
		}
		line += bytes.Count(data[counted:start], []byte("\n"))
		counted = start
		if len(docs) >= maxDocuments {
			return nil, inputErrorf(file, line, "more than %d documents in one file", maxDocuments)
		}
		docs = append(docs, document{text: data[start:end], line: line, json: true})
	}
}

// level is an open object or list.
type level struct {
	keys map[string]bool // nil for a list
	key  bool            // the next string is a key
}

// skipValue reads one value. io.EOF means that there are no more values.
func skipValue(file string, data []byte, decoder *json.Decoder) error {
	var open []level
	for nodes := 0; ; nodes++ {
		token, err := decoder.Token()
		if err != nil {
			if errors.Is(err, io.EOF) && len(open) > 0 {
				return io.ErrUnexpectedEOF
			}
			return err
		}
		at := func() int { return lineAt(data, int(decoder.InputOffset())) }
		if nodes > maxNodes {
			return inputErrorf(file, at(), "has more than %d values", maxNodes)
		}
		top := len(open) - 1
		switch t := token.(type) {
		case json.Delim:
			switch t {
			case '{', '[':
				if len(open) >= maxDepth {
					return inputErrorf(file, at(), "is nested deeper than %d levels", maxDepth)
				}
				l := level{}
				if t == '{' {
					l = level{keys: map[string]bool{}, key: true}
				}
				open = append(open, l)
				continue
			default:
				open = open[:top]
			}
		case string:
			if top >= 0 && open[top].key {
				if open[top].keys[t] {
					return inputErrorf(file, at(), "has the key %q twice: remove one", t)
				}
				open[top].keys[t] = true
				open[top].key = false
				continue
			}
		}
		if len(open) == 0 {
			return nil
		}
		// A value ended. In an object, the next string is a key again.
		open[len(open)-1].key = open[len(open)-1].keys != nil
	}
}
