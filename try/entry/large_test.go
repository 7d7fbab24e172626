package entry

import (
	"fmt"
	"io/fs"
	"testing"
)

// countingFS counts how often each name is opened. It hides the shortcuts of its files, so that every access is counted.
type countingFS struct {
	files  fs.FS
	opened map[string]int
}

func (c countingFS) Open(name string) (fs.File, error) {
	c.opened[name]++
	return c.files.Open(name)
}

// TestLargeRepositoryIsReadOnce bounds the work for 50,000 files by what is opened, because time depends on the machine.
func TestLargeRepositoryIsReadOnce(t *testing.T) {
	files := map[string]string{}
	for i := range 50_000 {
		switch {
		case i < 1_000:
			files[fmt.Sprintf("apps/%d.yaml", i)] = object(fmt.Sprint("a", i))
		case i < 10_000:
			files[fmt.Sprintf("src/%d/%d.yaml", i%50, i)] = "level: debug\n"
		default:
			files[fmt.Sprintf("src/%d/%d.c", i%50, i)] = ""
		}
	}
	tree := countingFS{files: treeOf(files), opened: map[string]int{}}
	if got := pathsOf(Find(tree, ".", nil)); got != "[[.]]" {
		t.Errorf("found %.200s", got)
	}
	for name, count := range tree.opened {
		if content, isFile := files[name]; isFile && (count > 1 || content == "") {
			t.Fatalf("%s was opened %d times; YAML must be read once, and source code not at all", name, count)
		}
	}
	total := 0
	for _, count := range tree.opened {
		total += count
	}
	if total < 10_000 || total > 10_500 {
		t.Errorf("%d accesses for 10,000 YAML files in 53 directories", total)
	}
}
