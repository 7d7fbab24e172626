package flux

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/fluxcd/pkg/sourceignore/gitignore"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

const (
	// maxFiles limits the number of files in one tree.
	maxFiles = 200_000
	// maxIgnoreFile limits the size of a .sourceignore file.
	maxIgnoreFile = 256 << 10
)

// filtered returns the files that source-controller would archive: regular files that neither a
// .sourceignore nor spec.ignore excludes. The default list of source-controller applies only if
// both are missing.
func filtered(files fs.FS, ignore *string, sparse []string) (*tree.Tree, error) {
	var names []string
	var patterns []gitignore.Pattern
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !d.Type().IsRegular() || !within(name, sparse) {
			return err
		}
		if names = append(names, name); len(names) > maxFiles {
			return fmt.Errorf("more than %d files", maxFiles)
		}
		if d.Name() != sourceignore.IgnoreFile {
			return nil
		}
		text, err := render.ReadFile(files, name, maxIgnoreFile)
		if err == nil {
			patterns = append(patterns, sourceignore.ReadPatterns(bytes.NewReader(text), domain(path.Dir(name)))...)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if ignore != nil {
		patterns = append(patterns, sourceignore.ReadPatterns(strings.NewReader(*ignore), nil)...)
	}
	matcher := sourceignore.NewDefaultMatcher(nil, nil)
	if len(patterns) > 0 {
		matcher = sourceignore.NewMatcher(append(sourceignore.VCSPatterns(nil), patterns...))
	}
	t := tree.New()
	for _, name := range names {
		if !matcher.Match(strings.Split(name, "/"), false) {
			t.Link(name, files, name)
		}
	}
	return t, nil
}

// Ignored returns a test for the names that .sourceignore files exclude. It reads them on demand and
// is not safe for concurrent use.
func Ignored(files fs.FS) func(name string, isDir bool) bool {
	known := map[string][]gitignore.Pattern{}
	var patterns func(dir string) []gitignore.Pattern
	patterns = func(dir string) []gitignore.Pattern {
		all, ok := known[dir]
		if ok {
			return all
		}
		if dir != "." {
			all = patterns(path.Dir(dir))
		}
		if text, err := render.ReadFile(files, path.Join(dir, sourceignore.IgnoreFile), maxIgnoreFile); err == nil {
			all = slices.Concat(all, sourceignore.ReadPatterns(bytes.NewReader(text), domain(dir)))
		}
		known[dir] = all
		return all
	}
	return func(name string, isDir bool) bool {
		return sourceignore.NewMatcher(patterns(path.Dir(name))).Match(strings.Split(name, "/"), isDir)
	}
}

// exposed adds the cause to the warnings about files that Flux would ignore by default.
func (r *reader) exposed(warnings []manifests.Problem) {
	for _, w := range warnings {
		if w.Rule == manifests.FluxWillFail && sourceignore.NewDefaultMatcher(nil, nil).Match(strings.Split(w.Origin.File, "/"), false) {
			r.pitfallf(manifests.IgnoreListReplaced, w.Origin,
				"Flux reads this file, because any pattern in a .sourceignore or in spec.ignore replaces its default list")
		}
	}
}

func domain(dir string) []string {
	if dir == "." {
		return nil
	}
	return strings.Split(dir, "/")
}

// within reports whether a file belongs to the sparse checkout. Without a sparse checkout all files
// do.
func within(name string, dirs []string) bool {
	for _, dir := range dirs {
		if dir = clean(dir); dir == "." || name == dir || strings.HasPrefix(name, dir+"/") {
			return true
		}
	}
	return len(dirs) == 0
}

// graft links a file, or all files of a directory, into another tree. If skip is set, it excludes
// files.
func graft(into *tree.Tree, files fs.FS, from, to string, skip func(name string) bool) error {
	info, err := fs.Stat(files, from)
	if err != nil {
		return fmt.Errorf("%s does not exist", from)
	}
	if !info.IsDir() {
		if skip == nil || !skip(from) {
			into.Link(to, files, from)
		}
		return nil
	}
	return fs.WalkDir(files, from, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || skip != nil && skip(name) {
			return err
		}
		rel := name
		if from != "." {
			rel = strings.TrimPrefix(name, from+"/")
		}
		target := path.Join(to, rel)
		if !into.Link(target, files, name) {
			return fmt.Errorf("%s cannot be placed at %s", name, target)
		}
		if into.Len() > maxFiles {
			return fmt.Errorf("more than %d files", maxFiles)
		}
		return nil
	})
}

// clean returns a path relative to the root of a tree. Paths that leave the tree become names that
// do not exist.
func clean(p string) string { return path.Clean("./" + strings.TrimLeft(p, "/")) }
