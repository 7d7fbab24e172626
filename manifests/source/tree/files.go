package tree

import (
	"errors"
	"io/fs"
)

// IsFile reports whether a name is that of a regular file.
func IsFile(files fs.FS, name string) bool {
	info, err := fs.Stat(files, name)
	return err == nil && info.Mode().IsRegular()
}

// PathCause removes the operation and the path from a file system error, for callers that add a better file name.
func PathCause(err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err
	}
	return err
}
