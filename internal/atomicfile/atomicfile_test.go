package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestWrite(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	for _, step := range []struct {
		content string
		place   func(from, to string) error
		want    string
		err     error
	}{
		{"first", os.Link, "first", nil},
		{"second", os.Link, "first", fs.ErrExist},
		{"third", os.Rename, "third", nil},
	} {
		err := Write(file, []byte(step.content), step.place)
		got, _ := os.ReadFile(file)
		entries, _ := os.ReadDir(dir)
		if !errors.Is(err, step.err) || string(got) != step.want || len(entries) != 1 {
			t.Errorf("%s write: error %v, content %q, files %v", step.content, err, got, entries)
		}
	}
}
