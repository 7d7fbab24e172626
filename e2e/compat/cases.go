package compat

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// Cases returns the tool's recorded cases below a directory. It fails if there are none.
func (t Tool) Cases(root string) ([]casetest.Case, error) {
	return casetest.ReadDir(filepath.Join(root, t.Name))
}

// Write replaces a directory by the files.
func (f Files) Write(dir string) error {
	return errors.Join(os.RemoveAll(dir), casetest.Case{Files: f}.Write(dir))
}

// Shrink removes files and lines as long as the case still differs.
func (f Files) Shrink(differs func(Files) bool) Files {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		smaller := maps.Clone(f)
		if delete(smaller, name); differs(smaller) {
			f = smaller
			continue
		}
		lines := slices.Collect(strings.Lines(f[name]))
		for i := len(lines) - 1; i >= 0; i-- {
			fewer := slices.Concat(lines[:i], lines[i+1:])
			if smaller[name] = strings.Join(fewer, ""); differs(smaller) {
				f, lines = maps.Clone(smaller), fewer
			}
		}
	}
	return f
}
