// Package atomicfile writes a file completely or not at all.
package atomicfile

import (
	"cmp"
	"os"
	"path/filepath"
)

// Prefix starts the name of a temporary file. Such a file stays if the process is killed.
const Prefix = ".incoming-"

// Write writes a temporary file with mode 0600 next to file, and calls place to give it its name.
// With os.Rename, it replaces an existing file. With os.Link, it fails if there is one.
func Write(file string, content []byte, place func(from, to string) error) error {
	temporary, err := os.CreateTemp(filepath.Dir(file), Prefix)
	if err != nil {
		return err
	}
	defer os.Remove(temporary.Name())
	_, err = temporary.Write(content)
	if err = cmp.Or(err, temporary.Sync(), temporary.Close()); err != nil {
		return err
	}
	return place(temporary.Name(), file)
}

// Sync makes a file durable, or the names in a directory.
func Sync(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return cmp.Or(f.Sync(), f.Close())
}
