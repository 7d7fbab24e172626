// Package jsonnet evaluates Jsonnet files as Argo CD does.
//
// The input is untrusted, and an evaluation cannot be interrupted. So it runs in a child process,
// which reads no files: the parent sends those of the repository that may be imported.
package jsonnet

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// Variable is an external variable or a top-level argument.
type Variable struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	// Code is true if the value is an expression, and not a string.
	Code bool `json:"code,omitempty"`
}

// Options configure an evaluation.
type Options struct {
	// Libraries are directories of the repository. An import that is not found beside the importing
	// file is searched in them, the last one first.
	Libraries            []string
	External, Parameters []Variable
	// Limits are for all files together. Zero means 60 seconds of CPU time, 1 GiB of memory and 64 MiB
	// of output, as for a chart.
	Limits subprocess.Limits
}

// These limit the files that are imported.
const (
	mostFiles = 10_000
	mostBytes = 100 << 20
	// mostRounds limits the imports that are found only during the evaluation, which then starts again.
	mostRounds = 100
	// mostLibraries limits the directories in which each import is looked for.
	mostLibraries = 16
)

// Evaluate returns the objects of each file as a stream of JSON on one line. A file must result in an
// object or a list of them. Errors about content are *manifests.Problem.
func Evaluate(ctx context.Context, files fs.FS, names []string, o Options) (map[string][]byte, error) {
	if o.Limits == (subprocess.Limits{}) {
		o.Limits = subprocess.Limits{CPU: time.Minute, Memory: 1 << 30, Answer: 64 << 20}
	}
	first := manifests.Origin{File: names[0]}
	if len(o.Libraries) > mostLibraries {
		return nil, render.ErrorAt(first, nil, "directory.jsonnet.libs has more than %d entries", mostLibraries)
	}
	c := &collector{
		canceled: ctx.Err,
		files:    files,
		Options:  o, Names: names, Imports: map[request]found{}, Files: map[string][]byte{},
	}
	for _, name := range names {
		c.add(request{".", name})
	}
	for _, v := range slices.Concat(o.External, o.Parameters) {
		if v.Code {
			c.scan(".", []byte(v.Value))
		}
	}
	limits := o.Limits
	for range mostRounds {
		a, used, err := child.Call(ctx, limits, c.task)
		switch {
		case err != nil:
			return nil, stopped(names, o.Limits, err)
		case a.Fault != nil:
			return nil, a.Fault
		case a.Needs == nil:
			return a.Output, nil
		}
		limits.CPU -= used
		c.add(*a.Needs)
	}
	return nil, render.ErrorAt(first, nil,
		"has more than %d imports with comments or escapes in them: write them as import 'FILE'", mostRounds)
}

// stopped returns the error for an evaluation that did not finish.
func stopped(names []string, limits subprocess.Limits, cause error) error {
	fault := &manifests.Problem{File: names[0], Err: cause}
	if len(names) > 1 {
		fault.Message = "together with the other Jsonnet files of its directory, it "
	}
	switch {
	case errors.Is(cause, subprocess.ErrCPU):
		fault.Message += fmt.Sprintf("was not evaluated within %s of CPU time: it may have an endless loop", text.Duration(limits.CPU))
	case errors.Is(cause, subprocess.ErrMemory):
		fault.Message += fmt.Sprintf("needs more than %d MiB of memory: it may build a huge text or list", limits.Memory>>20)
	case errors.Is(cause, subprocess.ErrStack):
		fault.Message += "is nested too deeply"
	case errors.Is(cause, subprocess.ErrAnswer):
		fault.Message += fmt.Sprintf("renders more than %d bytes", limits.Answer)
	default:
		return fmt.Errorf("%s cannot be evaluated: %w", names[0], cause)
	}
	return fault
}

// collector reads the files that an evaluation may import.
type collector struct {
	task
	files fs.FS
	bytes int64
	// canceled returns an error when the caller no longer waits.
	canceled func() error
}

// usualImport matches almost all imports. The child asks for those that it misses.
var usualImport = regexp.MustCompile(`\bimport(?:str|bin)?\s*["']([^"'\n]{1,500})["']`)

func (c *collector) scan(dir string, code []byte) {
	for _, m := range usualImport.FindAllSubmatch(code, 10*mostFiles) {
		if len(c.Imports) < 10*mostFiles && c.canceled() == nil {
			c.add(request{dir, string(m[1])})
		}
	}
}

// add resolves an import, and those in its file. A fault counts only if the import is evaluated.
func (c *collector) add(r request) {
	if _, done := c.Imports[r]; done {
		return
	}
	name, size, err := c.locate(r)
	if _, known := c.Files[name]; err != nil || known {
		c.Imports[r] = foundOr(name, err)
		return
	}
	var content []byte
	if len(c.Files) >= mostFiles || c.bytes+size > mostBytes {
		err = fmt.Errorf("more than %d files or %d MiB are imported", mostFiles, mostBytes>>20)
	} else if content, err = fs.ReadFile(c.files, name); err != nil {
		err = fmt.Errorf("%s cannot be read", name)
	}
	if c.Imports[r] = foundOr(name, err); err == nil {
		c.Files[name], c.bytes = content, c.bytes+size
		c.scan(path.Dir(name), content)
	}
}

func foundOr(name string, err error) found {
	if err != nil {
		return found{Fault: err.Error()}
	}
	return found{File: name}
}

// locate finds the file of an import in the repository.
func (c *collector) locate(r request) (name string, size int64, err error) {
	dirs := append(slices.Clone(c.Libraries), r.Dir)
	err = fmt.Errorf("import %q is not found beside the file or in directory.jsonnet.libs", r.Path)
	for i, dir := range slices.Backward(dirs) {
		name = path.Join(dir, r.Path)
		if path.IsAbs(r.Path) || !fs.ValidPath(name) {
			if i == len(dirs)-1 {
				err = fmt.Errorf("import %q leaves the repository", r.Path)
			}
			continue
		}
		if _, absent := fs.Lstat(c.files, name); absent != nil {
			continue
		}
		if name, err := render.Delink(c.files, name); err == nil {
			if info, err := fs.Stat(c.files, name); err == nil && info.Mode().IsRegular() {
				return path.Join(dir, r.Path), info.Size(), nil
			}
		}
		return "", 0, fmt.Errorf("import %q is not a file in the repository", r.Path)
	}
	return "", 0, err
}
