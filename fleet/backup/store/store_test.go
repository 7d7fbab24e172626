package store

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func storeWith(t *testing.T, files map[string]string) (*Store, string) {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s, dir
}

func TestAddPruneAndRead(t *testing.T) {
	ctx := t.Context()
	s, dir := storeWith(t, map[string]string{"of-a-user": "stays"})
	all := []Entry{entry(0, "a"), entry(time.Second, "a"), entry(2*time.Second, "a"), entry(3*time.Second, "b")}
	for _, e := range all {
		if _, err := s.Add(ctx, e.TakenAt, e.Source, []byte(e.Name)); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Prune(ctx, all[2], 2); err != nil {
		t.Fatal(err)
	}
	if got, err := s.List(ctx); err != nil || !slices.Equal(got, all[1:]) {
		t.Fatalf("the backups are %v, want %v: %v", got, all[1:], err)
	}
	if _, err := os.Stat(filepath.Join(dir, "of-a-user")); err != nil {
		t.Errorf("the file of a user is gone: %v", err)
	}
	for given, want := range map[string]Entry{dir: all[2], dir + "/": all[2], s.Address(all[1].Name): all[1], s.Address(all[3].Name): all[3]} {
		if file, from, err := Read(ctx, given, "b", start); err != nil || string(file) != want.Name || from != s.Address(want.Name) {
			t.Errorf("%s gave %q of %s, want %s: %v", given, file, from, want.Name, err)
		}
	}
	if _, _, err := Read(ctx, s.Address(all[0].Name), "b", start); err == nil || !strings.Contains(err.Error(), "refloat management list") {
		t.Errorf("a deleted backup gave %v", err)
	}
}

func TestProtectedBackupDoesNotKeepTheNext(t *testing.T) {
	protected, old, added := entry(0, "a"), entry(time.Second, "a"), entry(2*time.Second, "a")
	s, _ := storeWith(t, map[string]string{protected.Name + "/cannot-be-deleted": "", old.Name: "", added.Name: ""})
	if err := s.Prune(t.Context(), added, 1); err == nil {
		t.Error("the refused deletion was not reported")
	}
	if got, err := s.List(t.Context()); !slices.Equal(got, []Entry{protected, added}) {
		t.Errorf("%v are left: %v", got, err)
	}
}

func TestAddressOfABackup(t *testing.T) {
	name := entry(0, "a").Name
	for _, address := range []string{"s3://bucket/eu", "/mnt/backups"} {
		s, err := Open(address)
		if err != nil {
			t.Fatal(err)
		}
		if gotStore, gotName := splitName(s.Address(name)); gotStore != address || gotName != name {
			t.Errorf("%s is split into %s and %s", s.Address(name), gotStore, gotName)
		}
	}
}

func TestReadRenamedFileAndEmptyStore(t *testing.T) {
	_, dir := storeWith(t, map[string]string{"renamed": "file", entry(0, "a").Name: "own", entry(24*time.Hour, "b").Name: "from the future"})
	if file, _, err := Read(t.Context(), dir+"/renamed", "a", start); string(file) != "file" {
		t.Errorf("got %q: %v", file, err)
	}
	if _, _, err := Read(t.Context(), dir, "a", start); err == nil || !strings.Contains(err.Error(), "has no backup of another management cluster") {
		t.Errorf("got %v", err)
	}
}
