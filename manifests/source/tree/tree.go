// Package tree combines file trees without copying, for example a repository with a generated file,
// or files from several places under new names.
//
// A tree records the origin of each file, so that messages can name a location that users know.
package tree

import (
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// Tree is a read-only file tree. After it is built, it is safe for concurrent use.
type Tree struct {
	base  fs.FS // contains everything that is not in files, and refuses invalid paths
	files map[string]file
	dirs  map[string]map[string]bool // directory -> names that files add to it
}

// file contains data or refers to a file of another tree.
type file struct {
	content []byte
	from    fs.FS
	name    string
}

// New returns an empty tree.
func New() *Tree {
	return &Tree{base: empty{}, files: map[string]file{}, dirs: map[string]map[string]bool{".": {}}}
}

// Over adds files to a tree or replaces them. The keys are slash-separated paths. Invalid paths are
// ignored. base may be nil.
func Over(base fs.FS, files map[string][]byte) *Tree {
	t := New()
	if base != nil {
		t.base = base
	}
	for name, content := range files {
		t.put(name, file{content: content})
	}
	return t
}

// Link adds a file of another tree under a name and replaces an existing one. It reports whether
// the name is valid in this tree.
func (t *Tree) Link(name string, from fs.FS, original string) bool {
	return t.put(name, file{from: from, name: original})
}

func (t *Tree) put(name string, f file) bool {
	if !fs.ValidPath(name) || name == "." || t.dirs[name] != nil {
		return false
	}
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		if _, isFile := t.files[dir]; isFile {
			return false
		}
	}
	t.files[name] = f
	for at := name; at != "."; at = path.Dir(at) {
		dir := path.Dir(at)
		if t.dirs[dir] == nil {
			t.dirs[dir] = map[string]bool{}
		}
		t.dirs[dir][path.Base(at)] = true
	}
	return true
}

// Len returns the number of the tree's own files.
func (t *Tree) Len() int { return len(t.files) }

// Names returns the names of the tree's own files, sorted.
func (t *Tree) Names() []string { return slices.Sorted(maps.Keys(t.files)) }

// OriginIn returns the original name of a file, also through nested trees. It is the same name if the file is not linked.
func OriginIn(files fs.FS, name string) string {
	if t, ok := files.(*Tree); ok {
		if f := t.files[name]; f.from != nil {
			return OriginIn(f.from, f.name)
		}
	}
	return name
}

// Open implements fs.FS.
func (t *Tree) Open(name string) (fs.File, error) {
	if f, ok := t.files[name]; ok {
		return f.open(path.Base(name))
	}
	if t.dirs[name] != nil {
		entries, err := t.ReadDir(name)
		dir := directoryInfo(name)
		return OpenDirectory(dir, entries, &fs.PathError{Op: "read", Path: dir.Name(), Err: fs.ErrInvalid}), err
	}
	return t.base.Open(name)
}

// ReadDir implements fs.ReadDirFS.
func (t *Tree) ReadDir(name string) ([]fs.DirEntry, error) {
	own, isOwn := t.dirs[name]
	below, err := fs.ReadDir(t.base, name)
	if err != nil && !isOwn {
		return nil, err
	}
	entries := map[string]fs.DirEntry{}
	for _, e := range below {
		entries[e.Name()] = e
	}
	for child := range own {
		i, err := t.Lstat(path.Join(name, child))
		if err != nil {
			return nil, err
		}
		entries[child] = fs.FileInfoToDirEntry(i)
	}
	sorted := make([]fs.DirEntry, 0, len(entries))
	for _, entry := range sortedmap.All(entries) {
		sorted = append(sorted, entry)
	}
	return sorted, nil
}

// ReadFile implements fs.ReadFileFS.
func (t *Tree) ReadFile(name string) ([]byte, error) {
	if f, ok := t.files[name]; ok {
		if f.from != nil {
			return fs.ReadFile(f.from, f.name)
		}
		return slices.Clone(f.content), nil
	}
	if t.dirs[name] != nil {
		return fs.ReadFile(empty{}, name)
	}
	return fs.ReadFile(t.base, name)
}

// Stat implements fs.StatFS.
func (t *Tree) Stat(name string) (fs.FileInfo, error) { return t.stat(name, fs.Stat) }

// Lstat implements fs.ReadLinkFS.
func (t *Tree) Lstat(name string) (fs.FileInfo, error) { return t.stat(name, fs.Lstat) }

func (t *Tree) stat(name string, below func(fs.FS, string) (fs.FileInfo, error)) (fs.FileInfo, error) {
	if f, ok := t.files[name]; ok {
		return f.stat(path.Base(name))
	}
	if t.dirs[name] != nil {
		return directoryInfo(name), nil
	}
	return below(t.base, name)
}

// ReadLink implements fs.ReadLinkFS.
func (t *Tree) ReadLink(name string) (string, error) {
	if _, own := t.files[name]; !own && t.dirs[name] == nil {
		return fs.ReadLink(t.base, name)
	}
	return "", &fs.PathError{Op: "readlink", Path: name, Err: fs.ErrInvalid}
}

// empty is the base of a tree that has only its own files.
type empty struct{}

// Open implements fs.FS.
func (empty) Open(name string) (fs.File, error) {
	cause := fs.ErrNotExist
	if !fs.ValidPath(name) {
		cause = fs.ErrInvalid
	}
	return nil, &fs.PathError{Op: "open", Path: name, Err: cause}
}
