package adopt

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// Write writes the files to a directory and creates it if needed. If a file exists, it writes
// nothing. Symbolic links cannot lead out of the directory.
func Write(dir string, files []File) (err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("create the output directory: %w", err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return fmt.Errorf("open the output directory: %w", err)
	}
	defer func() { err = errors.Join(err, root.Close()) }()
	for _, f := range files {
		if _, err := root.Lstat(f.Name); !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%s already exists in %s. Nothing was written. Remove it, or use another directory", f.Name, dir)
		}
	}
	for _, f := range files {
		if err := write(root, f); err != nil {
			return fmt.Errorf("write %s: %w", f.Name, err)
		}
	}
	return nil
}

func write(root *os.Root, f File) (err error) {
	flags, mode := os.O_WRONLY|os.O_CREATE|os.O_EXCL, fs.FileMode(0o644)
	if f.Secret {
		mode = 0o600
	}
	file, err := root.OpenFile(f.Name, flags, mode)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	_, err = file.Write(f.Content)
	return err
}

// Kustomization returns the name of the kustomization file in a directory, or an empty string.
func Kustomization(names []string) string {
	for _, want := range kustomizations {
		for _, have := range names {
			if have == want {
				return want
			}
		}
	}
	return ""
}

// kustomizations are the file names that kustomize accepts.
var kustomizations = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
