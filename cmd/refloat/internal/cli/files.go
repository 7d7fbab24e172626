package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// ParseFile reads and parses the file that a flag names.
func ParseFile[T any](flag, file string, limit int, parse func([]byte) (T, error)) (value T, err error) {
	content, err := ReadAtMost(file, limit)
	if err != nil {
		return value, UsageError("%s: %w", flag, err)
	}
	if value, err = parse(content); err != nil {
		return value, UsageError("%s %s: %w", flag, file, err)
	}
	return value, nil
}

// MaxSmallFile limits keys and files of settings, in bytes.
const MaxSmallFile = 4 << 20

// ReadSmall reads a key or a file of settings.
func ReadSmall(file string) ([]byte, error) { return ReadAtMost(file, MaxSmallFile) }

// ReadAtMost reads a file, and fails if it has more than limit bytes.
func ReadAtMost(file string, limit int) ([]byte, error) {
	if strings.Contains(file, "AGE-SECRET-KEY-1") { // the error of Open would print it
		return nil, errors.New("got a private key instead of the name of a file")
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, int64(limit)+1))
	if err != nil {
		return nil, err
	}
	if len(data) > limit {
		return nil, fmt.Errorf("%s has more than %d bytes", file, limit)
	}
	return data, nil
}

// WriteWhole writes a file completely or not at all.
func WriteWhole(file string, content []byte) error {
	if err := os.WriteFile(file+".next", content, 0o600); err != nil {
		return tree.PathCause(err) // the user does not know the name of the temporary file
	}
	return os.Rename(file+".next", file)
}

// UserCache returns the directory that keeps fetched commits between commands.
func UserCache() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache directory: %w", err)
	}
	return filepath.Join(dir, "refloat", "git"), nil
}
