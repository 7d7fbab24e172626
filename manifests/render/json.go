package render

import (
	"bytes"
	"encoding/json/jsontext"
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
	decoder := jsontext.NewDecoder(bytes.NewReader(data), jsontext.AllowInvalidUTF8(true))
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

// skipValue reads one value. io.EOF means that there are no more values.
func skipValue(file string, data []byte, decoder *jsontext.Decoder) error {
	fault := func(offset int64, format string, args ...any) error {
		return inputErrorf(file, lineAt(data, int(offset)), format, args...)
	}
	for nodes := 0; ; nodes++ {
		_, err := decoder.ReadToken()
		syntax, _ := errors.AsType[*jsontext.SyntacticError](err)
		switch {
		case errors.Is(err, jsontext.ErrDuplicateName):
			return fault(syntax.ByteOffset, "has the key %q twice: remove one", syntax.JSONPointer.LastToken())
		case syntax != nil:
			return syntax.Err // without the keys that lead to it
		case err != nil:
			return err
		case nodes > maxNodes:
			return fault(decoder.InputOffset(), "has more than %d values", maxNodes)
		case decoder.StackDepth() > maxDepth:
			return fault(decoder.InputOffset(), "is nested deeper than %d levels", maxDepth)
		case decoder.StackDepth() == 0:
			return nil
		}
	}
}
