package cron

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// hoursAtChristmas returns the offset of a time zone from UTC on 2026-12-24.
func hoursAtChristmas(t *testing.T, name string) int {
	t.Helper()
	zone, err := LoadZone(name)
	if err != nil {
		t.Fatal(err)
	}
	_, offset := time.Date(2026, 12, 24, 8, 0, 0, 0, zone).Zone()
	return offset / 3600
}

// TestBuiltInZones checks changes of the releases 2026a to 2026f, which the data of Go 1.26 lacks.
func TestBuiltInZones(t *testing.T) {
	t.Setenv("ZONEINFO", "")
	for name, want := range map[string]int{
		"America/Vancouver": -7, "Canada/Pacific": -7, "America/Edmonton": -6, "America/Winnipeg": -5, "Cuba": -4, "Africa/Casablanca": 0,
	} {
		if got := hoursAtChristmas(t, name); got != want {
			t.Errorf("%s is at UTC%+d, want UTC%+d", name, got, want)
		}
	}
}

func TestZoneinfoVariableWins(t *testing.T) {
	// A zone file (RFC 9636, version 1) with the fixed offset of 18,000 seconds.
	const five = "\x00\x00\x00\x01\x00\x00\x00\x04\x00\x00\x46\x50\x00\x00FIX\x00"
	own := fstest.MapFS{
		"Europe/Rome":  {Data: []byte("TZif" + strings.Repeat("\x00", 32) + five)},
		"Europe/Paris": {Data: []byte("broken")},
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, own); err != nil {
		t.Fatal(err)
	}
	var zipped bytes.Buffer
	w := zip.NewWriter(&zipped)
	if err := w.AddFS(own); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "zoneinfo.zip")
	if err := os.WriteFile(file, zipped.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{dir, file} {
		t.Setenv("ZONEINFO", path)
		if got := hoursAtChristmas(t, "Europe/Rome"); got != 5 {
			t.Errorf("%s: its zone is at UTC%+d", path, got)
		}
		if got := hoursAtChristmas(t, "America/Vancouver"); got != -7 {
			t.Errorf("%s: a zone that it lacks is at UTC%+d", path, got)
		}
		if _, err := LoadZone("Europe/Paris"); err == nil || !strings.Contains(err.Error(), "$ZONEINFO") {
			t.Errorf("%s: a broken zone gives %v", path, err)
		}
	}
}
