package jsonnet

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/google/go-jsonnet"
	"github.com/google/go-jsonnet/ast"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

var child subprocess.Function[task, answer]

func init() { child.Register("jsonnet", task.run) }

// task is what the child process gets.
type task struct {
	Options
	Names   []string
	Imports map[request]found
	Files   map[string][]byte
}

// request is an import by a file in a directory.
type request struct{ Dir, Path string }

// found is the file of an import, or the reason why it has none.
type found struct{ File, Fault string }

// answer has the output, an import that the task lacks, or a fault.
type answer struct {
	Output map[string][]byte
	Needs  *request
	Fault  *manifests.Problem
}

// importer serves the files of a task.
type importer struct {
	task
	// contents has one value for each file, which the library requires.
	contents map[string]jsonnet.Contents
	needs    *request
}

// Import implements jsonnet.Importer.
func (i *importer) Import(from, name string) (jsonnet.Contents, string, error) {
	r := request{path.Dir(from), name}
	switch f, known := i.Imports[r]; {
	case !known:
		i.needs = &r
		return jsonnet.Contents{}, "", errors.New("the file is not read yet")
	case f.Fault != "":
		return jsonnet.Contents{}, "", errors.New(f.Fault)
	default:
		return i.contents[f.File], f.File, nil
	}
}

// run is the side of the child process.
func (t task) run() answer {
	files := &importer{task: t, contents: map[string]jsonnet.Contents{}}
	for name, content := range t.Files {
		files.contents[name] = jsonnet.MakeContentsRaw(content)
	}
	vm := jsonnet.MakeVM()
	vm.Importer(files)
	vm.SetTraceOut(io.Discard)
	set(t.External, vm.ExtVar, vm.ExtCode)
	set(t.Parameters, vm.TLAVar, vm.TLACode)
	a := answer{Output: map[string][]byte{}}
	for _, name := range t.Names {
		var result string
		node, _, err := vm.ImportAST("", name)
		if err == nil {
			result, err = vm.Evaluate(node)
		}
		if err == nil {
			a.Output[name], err = stream(result)
		}
		if files.needs != nil {
			return answer{Needs: files.needs}
		}
		if err != nil {
			return answer{Fault: t.located(name, err)}
		}
	}
	return a
}

func set(all []Variable, asString, asCode func(name, value string)) {
	for _, v := range all {
		if v.Code {
			asCode(v.Name, v.Value)
		} else {
			asString(v.Name, v.Value)
		}
	}
}

// stream writes the objects of a result one after another. As in Argo CD, null is no object.
func stream(result string) ([]byte, error) {
	var values []json.RawMessage
	if json.Unmarshal([]byte(result), &values) != nil {
		values = []json.RawMessage{json.RawMessage(result)}
	}
	var out bytes.Buffer
	for _, v := range values {
		if string(v) == "null" {
			continue
		}
		var object struct{ Kind string }
		if json.Unmarshal(v, &object) != nil || object.Kind == "" {
			return nil, errors.New("its result must be a Kubernetes object or a list of them; rename a library to .libsonnet, or exclude it")
		}
		if err := json.Compact(&out, v); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), nil
}

// located returns an error with its innermost location in the repository.
func (t task) located(name string, err error) *manifests.Problem {
	const longest = 500
	message, places := err.Error(), []ast.LocationRange{}
	var static interface{ Loc() ast.LocationRange }
	if failed, ok := errors.AsType[jsonnet.RuntimeError](err); ok {
		message = failed.Msg
		for _, frame := range slices.Backward(failed.StackTrace) {
			places = append(places, frame.Loc)
		}
	} else if errors.As(err, &static) {
		at := static.Loc()
		message, places = strings.TrimSpace(strings.TrimPrefix(message, at.String())), append(places, at)
	}
	f := &manifests.Problem{File: name, Message: "cannot be evaluated: " + text.Line(message, longest)}
	for _, at := range places {
		if _, ours := t.Files[at.FileName]; ours && at.Begin.Line > 0 {
			f.File, f.Line = at.FileName, at.Begin.Line
			break
		}
	}
	if f.File != name {
		f.Message += " (from " + name + ")"
	}
	return f
}
