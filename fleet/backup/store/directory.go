package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// directory is a target on this machine.
type directory string

func (d directory) address(name string) string { return filepath.Join(string(d), name) }

func (d directory) put(_ context.Context, e Entry, file []byte) error {
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return err
	}
	next, err := os.CreateTemp(string(d), ".next-")
	if err != nil {
		return err
	}
	defer os.Remove(next.Name())
	_, err = next.Write(file)
	if err = errors.Join(err, next.Sync(), next.Close()); err != nil {
		return err
	}
	return os.Rename(next.Name(), d.address(e.Name))
}

func (d directory) list(context.Context) ([]string, error) {
	entries, err := os.ReadDir(string(d))
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names, err
}

func (d directory) get(_ context.Context, name string) ([]byte, error) {
	return readFile(d.address(name))
}

func (d directory) delete(_ context.Context, name string) error {
	if err := os.Remove(d.address(name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func readFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	file, err := readAll(f)
	if errors.Is(err, errTooLarge) {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return file, err
}
