//go:build e2e

package assets

import (
	"path/filepath"
	"testing"
)

// TestPrograms gets the pinned programs, which may compile Kubernetes.
func TestPrograms(t *testing.T) {
	b, err := Get(t.Context(), Options{Progress: func(line string) { t.Log(line) }})
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{b.Kubernetes, b.ClusterAPICore, b.Kwok} {
		if !filepath.IsAbs(path) {
			t.Errorf("%q is not absolute", path)
		}
	}
}
