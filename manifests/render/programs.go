package render

import (
	"cmp"
	"io/fs"
	"strings"

	"github.com/refloat-dev/refloat/manifests/kinds/tools"
)

// programmed returns an error if a directory without manifests contains files for a program, else
// nil.
func (r *renderer) programmed(dir string) error {
	var fault error
	left := maxFiles
	_ = fs.WalkDir(r.files, dir, func(name string, d fs.DirEntry, err error) error {
		if left--; err != nil || left < 0 {
			return fs.SkipAll
		}
		if d.IsDir() && name != dir && strings.HasPrefix(d.Name(), ".") {
			return fs.SkipDir
		}
		tool := tools.Of(name, func() []byte { data, _ := r.read(name); return data })
		if tool == nil {
			return nil
		}
		fault = inputErrorf(name, 0, "is for %s, which Refloat does not run, and %s contains no manifests: "+
			"commit its output, and use that directory", tool.Name, cmp.Or(strings.TrimPrefix(dir, "."), "the repository"))
		return fs.SkipAll
	})
	return fault
}

// empty returns the error for a path without objects.
func (r *renderer) empty(unit string) error {
	return cmp.Or(r.programmed(unit), error(inputErrorf(unit, 0, "contains no Kubernetes objects: check the path")))
}
