// Package casetest reads test cases from txtar archives.
//
// An archive is one case: a description, and then its files. Two forms of a file's header keep what
// txtar cannot:
//
//	-- NAME -> TARGET --    a symbolic link
//	-- NAME (quoted) --     a Go string literal, for carriage returns or a missing final newline
package casetest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// Case is the content of an archive.
type Case struct {
	// Name is the name of the archive without its extension.
	Name string
	// Files has the content of each file and Links the target of each symbolic link, by their paths.
	Files, Links map[string]string
}

// Read reads an archive. It fails if the archive has no files, or if a path repeats or leaves the case.
func Read(file string) (Case, error) {
	archive, err := txtar.ParseFile(file)
	if err != nil {
		return Case{}, err
	}
	if len(archive.Files) == 0 {
		return Case{}, fmt.Errorf("%s has no files", file)
	}
	c := Case{Name: strings.TrimSuffix(filepath.Base(file), ".txtar"), Files: map[string]string{}, Links: map[string]string{}}
	seen := map[string]bool{}
	for _, f := range archive.Files {
		name, target, link := strings.Cut(f.Name, " -> ")
		name, quoted := strings.CutSuffix(name, " (quoted)")
		if seen[name] || !fs.ValidPath(name) {
			return Case{}, fmt.Errorf("%s: the path %q repeats or is outside of the case", file, name)
		}
		switch seen[name] = true; {
		case link:
			c.Links[name] = target
		case quoted:
			if c.Files[name], err = strconv.Unquote(strings.TrimSpace(string(f.Data))); err != nil {
				return Case{}, fmt.Errorf("%s: %s is not a Go string literal: %w", file, name, err)
			}
		default:
			c.Files[name] = string(f.Data)
		}
	}
	return c, nil
}

// ReadDir reads the archives of a directory in the order of their names. It fails if there are none,
// or if the directory has anything else, which no test would read.
func ReadDir(dir string) ([]Case, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	if len(entries) == 0 {
		return nil, fmt.Errorf("%s has no cases", dir)
	}
	cases := make([]Case, len(entries))
	for i, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		if filepath.Ext(file) != ".txtar" {
			return nil, fmt.Errorf("%s is not a txtar archive", file)
		}
		if cases[i], err = Read(file); err != nil {
			return nil, err
		}
	}
	return cases, nil
}

// Write creates the files and links below a directory.
func (c Case) Write(dir string) (err error) {
	for name, content := range c.Files {
		file := filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, []byte(content), 0o600))
	}
	for name, target := range c.Links {
		link := filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(link), 0o750), os.Symlink(target, link))
	}
	return err
}

// Dir writes an archive to a temporary directory of the test, and returns the directory.
func Dir(t testing.TB, file string) string {
	t.Helper()
	c, err := Read(file)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := c.Write(dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

// HasTest reports whether the package in a directory has a test with this name.
func HasTest(t testing.TB, dir, name string) bool {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		code, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(code), "\nfunc "+name+"(t *testing.T)") {
			return true
		}
	}
	return false
}
