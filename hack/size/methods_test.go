package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// maxMethods is the number of methods from which a type no longer stands for one idea.
const maxMethods = 40

var receiver = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*?(\w+)`)

func TestTypesHaveFewMethods(t *testing.T) {
	root, methods := os.DirFS("../.."), map[string]int{}
	count := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(root, name)
		for _, found := range receiver.FindAllSubmatch(source, -1) {
			methods[path.Dir(name)+"."+string(found[1])]++
		}
		return err
	}
	for _, dir := range strings.Fields("api cmd deploy fleet internal manifests notifications providers recovery schedules try") {
		if err := fs.WalkDir(root, dir, count); err != nil {
			t.Fatal(err)
		}
	}
	if methods["providers/capi.Clusters"] == 0 {
		t.Fatal("the pattern finds no methods")
	}
	for name, n := range methods {
		if n > maxMethods {
			t.Errorf("%s has %d methods (limit %d); split it into types that each stand for one idea", name, n, maxMethods)
		}
	}
}
