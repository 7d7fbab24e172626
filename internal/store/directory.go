package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

// directory is a target on this machine.
type directory string

func (d directory) address(name string) string { return filepath.Join(string(d), name) }

// abandonable returns when ctx ends, even if do still waits for a network file system.
func abandonable[T any](ctx context.Context, d directory, do func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	done := make(chan result, 1)
	if ctx.Err() == nil {
		go func() {
			value, err := do()
			if errors.Is(err, fs.ErrNotExist) && d.gone() {
				err = fmt.Errorf("%s does not exist. Check the address, and that its volume is mounted", d)
			}
			done <- result{value, err}
		}()
	}
	select {
	case r := <-done:
		return r.value, d.explain(r.err)
	case <-ctx.Done():
		return *new(T), fmt.Errorf("%s: %w", d, ctx.Err())
	}
}

func (d directory) gone() bool {
	_, err := os.Stat(string(d))
	return errors.Is(err, fs.ErrNotExist)
}

// explain says what to do about an error of the file system. It leaves out the name of a temporary file.
func (d directory) explain(err error) error {
	switch {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("%s is full. Enlarge its volume, or keep fewer files", d)
	case errors.Is(err, syscall.EROFS):
		return fmt.Errorf("%s is read-only. Mount it for writing", d)
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%s: %w. Let user %d read and write it", d, fs.ErrPermission, os.Getuid())
	case errors.Is(err, syscall.ENOTDIR):
		return fmt.Errorf("%s is not a directory. Check the address and the volume", d)
	}
	return err
}

func (d directory) create(ctx context.Context) error {
	_, err := abandonable(ctx, d, func() (any, error) { return nil, os.MkdirAll(string(d), 0o700) })
	return err
}

func (d directory) put(ctx context.Context, name string, file []byte) error {
	_, err := abandonable(ctx, d, func() (any, error) { return nil, d.write(name, file) })
	return err
}

func (d directory) write(name string, file []byte) error {
	next, err := os.CreateTemp(string(d), ".next-")
	if err != nil {
		return err
	}
	defer os.Remove(next.Name())
	_, err = next.Write(file)
	if err = cmp.Or(err, next.Sync(), next.Close()); err != nil {
		return err
	}
	folder := filepath.Dir(d.address(name))
	if err := os.Mkdir(folder, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := os.Rename(next.Name(), d.address(name)); err != nil {
		return err
	}
	// The new names have to survive a power failure, too. Not all systems can sync a directory.
	for _, changed := range []string{folder, string(d)} {
		_ = atomicfile.Sync(changed)
	}
	return nil
}

// list reads only the folder that the prefix names, so that its cost does not grow with the other files.
func (d directory) list(ctx context.Context, prefix string) ([]string, error) {
	return abandonable(ctx, d, func() ([]string, error) {
		folder, _ := filepath.Split(prefix)
		return d.filesIn(folder, prefix)
	})
}

// filesIn returns the names in a folder, which ends with a slash. Without a folder, it returns those at the top and in all
// folders with the prefix.
func (d directory) filesIn(folder, prefix string) (names []string, err error) {
	entries, err := os.ReadDir(d.address(folder))
	if errors.Is(err, fs.ErrNotExist) && !d.gone() {
		return nil, nil
	}
	for _, entry := range entries {
		name := folder + entry.Name()
		d.removeIfAbandoned(name)
		selected := folder == "" && prefix != "" && strings.HasPrefix(name, prefix)
		if !selected || !d.isFolder(entry) {
			names = append(names, name)
			continue
		}
		inFolder, err := d.filesIn(name+"/", prefix)
		if err != nil {
			return nil, err
		}
		names = append(names, inFolder...)
	}
	return names, err
}

// isFolder follows links, as reading a file in the folder does.
func (d directory) isFolder(entry fs.DirEntry) bool {
	if entry.Type() != fs.ModeSymlink {
		return entry.IsDir()
	}
	info, err := os.Stat(d.address(entry.Name()))
	return err == nil && info.IsDir()
}

// temporaryName matches the files that write renames, and abandonedAfter is much longer than that takes.
var temporaryName = regexp.MustCompile(`^\.next-\d+$`)

const abandonedAfter = time.Hour

// removeIfAbandoned removes the temporary file of a process that was killed, if this one may.
func (d directory) removeIfAbandoned(name string) {
	if !temporaryName.MatchString(name) {
		return
	}
	if info, err := os.Lstat(d.address(name)); err == nil && time.Since(info.ModTime()) > abandonedAfter {
		_ = os.Remove(d.address(name))
	}
}

func (d directory) get(ctx context.Context, name string, limit int64) ([]byte, error) {
	path := d.address(name)
	return abandonable(ctx, d, func() ([]byte, error) {
		if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() { // opening a pipe would wait for ever
			return nil, invalid(path + ": it is not a regular file")
		}
		file, err := readFile(path, limit)
		if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EIO) || errors.Is(err, syscall.ELOOP) || errors.Is(err, syscall.ENOTDIR) {
			return nil, refusal(directory(path).explain(err).Error())
		}
		return file, err
	})
}

func (d directory) delete(ctx context.Context, name string) error {
	if _, err := abandonable(ctx, d, func() (any, error) { return nil, os.Remove(d.address(name)) }); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// ReadFile reads a file of this machine, with the limit of a store.
func ReadFile(path string) ([]byte, error) { return readFile(path, MaxBytes) }

func readFile(path string, limit int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	file, err := readAll(f, info.Size(), limit)
	if errors.Is(err, fs.ErrInvalid) {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return file, err
}
