package helper

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestBesideFollowsLinks(t *testing.T) {
	store, link := t.TempDir(), filepath.Join(t.TempDir(), "kubectl-refloat")
	program := filepath.Join(store, "refloat")
	if err := errors.Join(os.WriteFile(program, nil, 0o700), os.WriteFile(filepath.Join(store, Name), nil, 0o700), os.Symlink(program, link)); err != nil {
		t.Fatal(err)
	}
	if path := beside(link, Name); !usable(path) {
		t.Errorf("%s is not the helper in %s", path, store)
	}
}
