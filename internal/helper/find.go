package helper

import (
	"os"
	"os/exec"
	"path/filepath"
)

// Find returns the path of another program of Refloat, in the folder of this one or in PATH.
func Find(name string) (string, error) {
	if self, err := os.Executable(); err == nil {
		if path := beside(self, name); usable(path) {
			return path, nil
		}
	}
	path, err := exec.LookPath(name)
	if err != nil {
		return "", unavailable("%s is missing: install it in the folder of refloat", name)
	}
	return path, nil
}

// beside returns the path of a file in the folder of a program. It follows links, because krew starts
// refloat through one, and on macOS os.Executable returns the link.
func beside(program, name string) string {
	if target, err := filepath.EvalSymlinks(program); err == nil {
		program = target
	}
	return filepath.Join(filepath.Dir(program), name)
}

func usable(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0
}
