package keys_test

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// key matches a key of Refloat. It does not match a URL, or a key of the sandbox's provider at local.refloat.dev.
var key = regexp.MustCompile(`(?:^|[^\w./])(refloat\.dev/[\w./-]*)`)

// notKeys use the domain to name something else.
var notKeys = []string{
	"refloat.dev/v1beta1",
	"refloat.dev/management-backup/v1", // the format of a file
	"refloat.dev/recovery-points",      // the purpose of a derived key
}

// keysIn returns the keys in the string literals of Go source, or anywhere in another file.
func keysIn(name string, source []byte) (found []string) {
	add := func(text string) {
		for _, match := range key.FindAllStringSubmatch(text, -1) {
			if !slices.Contains(notKeys, match[1]) {
				found = append(found, match[1])
			}
		}
	}
	if path.Ext(name) != ".go" {
		add(string(source))
		return found
	}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile(name, -1, len(source)), source, nil, 0)
	for {
		switch _, kind, text := s.Scan(); kind {
		case token.EOF:
			return found
		case token.STRING:
			add(text)
		}
	}
}

func TestKeysIn(t *testing.T) {
	const source = `f("refloat.dev/a", "set refloat.dev/b", "local.refloat.dev/c", "https://refloat.dev/d") // refloat.dev/e`
	if got := keysIn("f.go", []byte(source)); !slices.Equal(got, []string{"refloat.dev/a", "refloat.dev/b"}) {
		t.Errorf("found %q", got)
	}
}

// TestKeysAreDeclaredHere keeps keys.go complete, so that users can look up each key, and no key gets two meanings.
func TestKeysAreDeclaredHere(t *testing.T) {
	root := os.DirFS("../..")
	read := func(name string) []string {
		source, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		return keysIn(name, source)
	}
	declared := read("api/keys/keys.go")
	check := func(name string, _ fs.DirEntry, err error) error {
		switch {
		case path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go"):
			for _, found := range read(name) {
				t.Errorf("%s has the literal %s; use a constant of api/keys", name, found)
			}
		case path.Ext(name) == ".yaml" && path.Dir(name) == "manifests/kinds/products":
			for _, found := range read(name) {
				if !slices.Contains(declared, found) {
					t.Errorf("%s has the key %s; declare it in api/keys", name, found)
				}
			}
		}
		return err
	}
	for _, dir := range []string{"cmd", "deploy", "fleet", "internal", "manifests", "notifications", "providers", "recovery", "schedules", "try"} {
		if err := fs.WalkDir(root, dir, check); err != nil {
			t.Fatal(err)
		}
	}
}
