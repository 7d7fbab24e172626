package compat

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Cases returns the directories of the tool's cases below the roots.
func (t Tool) Cases(roots ...string) (dirs []string) {
	for _, root := range roots {
		entries, _ := os.ReadDir(filepath.Join(root, t.Name)) // a root may have no cases
		for _, entry := range entries {
			if dir, err := filepath.Abs(filepath.Join(root, t.Name, entry.Name())); err == nil && entry.IsDir() {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

// Write replaces a directory by the files.
func (f Files) Write(dir string) error {
	err := os.RemoveAll(dir)
	for name, content := range f {
		file := filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, []byte(content), 0o600))
	}
	return err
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
