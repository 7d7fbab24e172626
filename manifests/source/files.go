package source

import (
	"io/fs"
	"path"
	"time"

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
		return filetree.OpenDirectory(t.info(n, name), t.dirEntries(name, nodes), readErr), nil
	}
	content, err := t.content(name, n)
	if err != nil {
		return nil, err
	}
	info := t.info(n, name)
	info.size = int64(len(content))
	return filetree.OpenFile(info, content), nil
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
	info := t.info(n, name)
	if err := info.measure(); err != nil {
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

func (t *tree) info(n node, name string) *fileInfo {
	return &fileInfo{tree: t, node: n, name: path.Base(name)}
}

func (t *tree) dirEntries(dir string, nodes []node) []fs.DirEntry {
	entries := make([]fs.DirEntry, len(nodes))
	for i, n := range nodes {
		entries[i] = dirEntry{&fileInfo{tree: t, node: n, name: n.name}, dir}
	}
	return entries
}

// fileInfo describes a node. The size is read only when it is needed.
type fileInfo struct {
	tree *tree
	node node
	name string
	size int64
}

func (i *fileInfo) measure() (err error) {
	if !i.node.isDir() && !i.node.isSubmodule() {
		i.size, err = i.tree.store.sizeOf(i.node.hash)
	}
	return err
}

func (i *fileInfo) Name() string       { return i.name }
func (i *fileInfo) Size() int64        { return i.size }
func (i *fileInfo) ModTime() time.Time { return i.tree.time }
func (i *fileInfo) IsDir() bool        { return i.node.isDir() }
func (i *fileInfo) Sys() any           { return nil }

// Mode returns ModeIrregular for submodules, because they exist but cannot be read.
func (i *fileInfo) Mode() fs.FileMode {
	switch i.node.mode {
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

type dirEntry struct {
	*fileInfo
	dir string
}

func (d dirEntry) Type() fs.FileMode { return d.Mode().Type() }
func (d dirEntry) String() string    { return fs.FormatDirEntry(d) }

func (d dirEntry) Info() (fs.FileInfo, error) {
	info := *d.fileInfo
	info.tree.reads.note(path.Join(d.dir, info.name), "stat", false)
	return &info, info.measure()
}
