package git

import (
	"io/fs"
	"path"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"

	filetree "github.com/refloat-dev/refloat/manifests/source/tree"
)

var (
	_ fs.ReadDirFS  = (*tree)(nil)
	_ fs.ReadFileFS = (*tree)(nil)
	_ fs.StatFS     = (*tree)(nil)
	_ fs.ReadLinkFS = (*tree)(nil)
)

// find resolves a path and converts errors to those of io/fs.
func (t *tree) find(op, name string, follow bool) (node, error) {
	if !fs.ValidPath(name) {
		return node{}, pathError(op, name, fs.ErrInvalid)
	}
	t.reads.note(name, op, follow)
	n, err := t.resolve(name, follow)
	if err != nil {
		return node{}, pathError(op, name, err)
	}
	return n, nil
}

func pathError(op, name string, err error) error {
	return &fs.PathError{Op: op, Path: name, Err: err}
}

// Open implements fs.FS. It reads the content of a file immediately, and the entries of a directory
// on request.
func (t *tree) Open(name string) (fs.File, error) {
	n, err := t.find("open", name, true)
	if err != nil {
		return nil, err
	}
	if n.isDir() {
		nodes, err := t.entries(n.hash)
		if err != nil {
			return nil, pathError("open", name, err)
		}
		readErr := pathError("read", name, errIsDir)
		return filetree.OpenDirectory(t.info(n, name, 0), t.dirEntries(name, nodes), readErr), nil
	}
	content, err := t.content(name, n)
	if err != nil {
		return nil, err
	}
	return filetree.OpenFile(t.info(n, name, int64(len(content))), content), nil
}

// ReadFile implements fs.ReadFileFS.
func (t *tree) ReadFile(name string) ([]byte, error) {
	n, err := t.find("open", name, true)
	if err != nil {
		return nil, err
	}
	if n.isDir() {
		return nil, pathError("read", name, errIsDir)
	}
	return t.content(name, n)
}

func (t *tree) content(name string, n node) ([]byte, error) {
	if n.isSubmodule() {
		return nil, pathError("open", name, errSubmodule)
	}
	content, err := t.store.read(plumbing.BlobObject, n.hash, t.limits.FileBytes)
	if err != nil {
		return nil, pathError("open", name, err)
	}
	return content, nil
}

// ReadDir implements fs.ReadDirFS. The entries are sorted by name.
func (t *tree) ReadDir(name string) ([]fs.DirEntry, error) {
	n, err := t.find("readdir", name, true)
	if err != nil {
		return nil, err
	}
	if !n.isDir() {
		return nil, pathError("readdir", name, errNotDir)
	}
	nodes, err := t.entries(n.hash)
	if err != nil {
		return nil, pathError("readdir", name, err)
	}
	return t.dirEntries(name, nodes), nil
}

// Stat implements fs.StatFS. It does not decompress the file.
func (t *tree) Stat(name string) (fs.FileInfo, error) { return t.stat(name, true) }

// Lstat implements fs.ReadLinkFS.
func (t *tree) Lstat(name string) (fs.FileInfo, error) { return t.stat(name, false) }

func (t *tree) stat(name string, follow bool) (fs.FileInfo, error) {
	n, err := t.find("stat", name, follow)
	if err != nil {
		return nil, err
	}
	info, err := t.measured(n, name)
	if err != nil {
		return nil, pathError("stat", name, err)
	}
	return info, nil
}

// ReadLink implements fs.ReadLinkFS.
func (t *tree) ReadLink(name string) (string, error) {
	n, err := t.find("readlink", name, false)
	if err != nil {
		return "", err
	}
	if !n.isLink() {
		return "", pathError("readlink", name, fs.ErrInvalid)
	}
	target, err := t.target(n)
	if err != nil {
		return "", pathError("readlink", name, err)
	}
	return target, nil
}

func (t *tree) info(n node, name string, size int64) fs.FileInfo {
	return filetree.Info(path.Base(name), size, n.fileMode(), t.time)
}

// measured describes a node with its size, which has to be read.
func (t *tree) measured(n node, name string) (_ fs.FileInfo, err error) {
	var size int64
	if !n.isDir() && !n.isSubmodule() {
		size, err = t.store.sizeOf(n.hash)
	}
	return t.info(n, name, size), err
}

func (t *tree) dirEntries(dir string, nodes []node) []fs.DirEntry {
	entries := make([]fs.DirEntry, len(nodes))
	for i, n := range nodes {
		entries[i] = dirEntry{fs.FileInfoToDirEntry(t.info(n, n.name, 0)), t, n, dir}
	}
	return entries
}

// fileMode returns ModeIrregular for submodules, because they exist but cannot be read.
func (n node) fileMode() fs.FileMode {
	switch n.mode {
	case filemode.Dir:
		return fs.ModeDir | 0o555
	case filemode.Symlink:
		return fs.ModeSymlink | 0o777
	case filemode.Submodule:
		return fs.ModeIrregular
	case filemode.Executable:
		return 0o555
	}
	return 0o444
}

// dirEntry reads the size only when it is needed.
type dirEntry struct {
	fs.DirEntry
	tree *tree
	node node
	dir  string
}

func (d dirEntry) Info() (fs.FileInfo, error) {
	d.tree.reads.note(path.Join(d.dir, d.node.name), "stat", false)
	return d.tree.measured(d.node, d.node.name)
}
