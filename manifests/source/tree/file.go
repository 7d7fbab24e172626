package tree

import (
	"bytes"
	"io"
	"io/fs"
	"path"
	"time"
)

func (f file) stat(as string) (fs.FileInfo, error) {
	if f.from == nil {
		return Info(as, int64(len(f.content)), 0o444, time.Time{}), nil
	}
	i, err := fs.Stat(f.from, f.name)
	if err != nil {
		return nil, err
	}
	return Info(as, i.Size(), i.Mode(), i.ModTime()), nil
}

func (f file) open(as string) (fs.File, error) {
	if f.from != nil {
		return f.from.Open(f.name)
	}
	i, err := f.stat(as)
	return OpenFile(i, f.content), err
}

// Info describes a file or a directory that is not on a disk.
func Info(name string, size int64, mode fs.FileMode, changed time.Time) fs.FileInfo {
	return info{name, size, mode, changed}
}

func directoryInfo(name string) fs.FileInfo {
	return info{name: path.Base(name), mode: fs.ModeDir | 0o555}
}

type info struct {
	name    string
	size    int64
	mode    fs.FileMode
	changed time.Time
}

func (i info) Name() string       { return i.name }
func (i info) Size() int64        { return i.size }
func (i info) Mode() fs.FileMode  { return i.mode }
func (i info) ModTime() time.Time { return i.changed }
func (i info) IsDir() bool        { return i.mode.IsDir() }
func (info) Sys() any             { return nil }

// OpenFile returns an open file with the given content.
func OpenFile(info fs.FileInfo, content []byte) fs.File {
	return &memory{bytes.NewReader(content), info}
}

type memory struct {
	*bytes.Reader
	info fs.FileInfo
}

func (m *memory) Stat() (fs.FileInfo, error) { return m.info, nil }
func (*memory) Close() error                 { return nil }

// OpenDirectory returns an open directory with the given entries. Reading it as a file returns readErr.
func OpenDirectory(info fs.FileInfo, entries []fs.DirEntry, readErr error) fs.File {
	return &directory{info, entries, readErr}
}

type directory struct {
	info    fs.FileInfo
	entries []fs.DirEntry
	readErr error
}

func (d *directory) Stat() (fs.FileInfo, error) { return d.info, nil }
func (*directory) Close() error                 { return nil }

func (d *directory) Read([]byte) (int, error) {
	return 0, d.readErr
}

// ReadDir implements fs.ReadDirFile.
func (d *directory) ReadDir(n int) ([]fs.DirEntry, error) {
	if n <= 0 {
		all := d.entries
		d.entries = nil
		return all, nil
	}
	if len(d.entries) == 0 {
		return nil, io.EOF
	}
	n = min(n, len(d.entries))
	part := d.entries[:n]
	d.entries = d.entries[n:]
	return part, nil
}
