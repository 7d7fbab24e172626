package tzdb

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// old has the zones of release 2025c that changed in 2026, from Go 1.26.8.
const old = "testdata/2025c.tar.gz"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func day(t *testing.T, text string) time.Time {
	t.Helper()
	at, err := time.Parse(time.DateOnly, text)
	must(t, err)
	return at
}

// fixed returns a zone file (RFC 9636, version 1) with one offset.
func fixed(hours int32) string {
	b := []byte("TZif" + strings.Repeat("\x00", 16))
	for _, n := range []int32{0, 0, 0, 0, 1, 4, hours * 3600} {
		b = binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return string(b) + "\x00\x00FIX\x00"
}

// directory writes pairs of names and contents.
func directory(t *testing.T, files ...string) string {
	t.Helper()
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		name := filepath.Join(dir, files[i])
		must(t, os.MkdirAll(filepath.Dir(name), 0o755))
		must(t, os.WriteFile(name, []byte(files[i+1]), 0o600))
	}
	return dir
}

// tarOf is like directory. A content of "-> NAME" is a symbolic link.
func tarOf(t *testing.T, files ...string) string {
	t.Helper()
	var b bytes.Buffer
	zipped := gzip.NewWriter(&b)
	w := tar.NewWriter(zipped)
	for i := 0; i < len(files); i += 2 {
		if target, ok := strings.CutPrefix(files[i+1], "-> "); ok {
			must(t, w.WriteHeader(&tar.Header{Name: "./" + files[i], Typeflag: tar.TypeSymlink, Linkname: target}))
			continue
		}
		must(t, w.WriteHeader(&tar.Header{Name: "./" + files[i], Size: int64(len(files[i+1]))}))
		w.Write([]byte(files[i+1]))
	}
	w.Close()
	zipped.Close()
	return b.String()
}

func zipOf(t *testing.T, dir string) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	must(t, w.AddFS(os.DirFS(dir)))
	w.Close()
	return filepath.Join(directory(t, "zoneinfo.zip", b.String()), "zoneinfo.zip")
}

func messagesOf(all []Warning) string {
	var text string
	for _, w := range all {
		text += w.Reason + ": " + w.Message + "\n"
	}
	return text
}

func TestTheNewestWins(t *testing.T) {
	const name = "Asia/Tokyo"
	zones := func(version string, hours int32) string {
		return directory(t, "tzdata.zi", "# version "+version+"\n# more\n", name, fixed(hours))
	}
	archive := func(content string) []string { return []string{directory(t, "a.tar.gz", content) + "/a.tar.gz"} }
	good := tarOf(t, "+VERSION", "9000a", "Japan", fixed(1), name, "-> ../Japan")
	for title, test := range map[string]struct {
		own, system []string
		hours       int
		warns       string
	}{
		"nothing":             {[]string{"/no/such"}, []string{"/no/such"}, 9, ""},
		"an old system":       {nil, []string{zones("2025b", 1)}, 9, ""},
		"a new system":        {nil, []string{zones("2025b", 2), zones("9000a-rearguard", 1)}, 1, "ZoneChanged"},
		"za follows z":        {nil, []string{zones("9000z", 2), zones("9000za", 1)}, 1, "ZoneChanged"},
		"without a version":   {nil, []string{zones("unknown", 1), directory(t, name, fixed(1))}, 9, ""},
		"without the zone":    {nil, []string{directory(t, "+VERSION", "9000a\n")}, 9, ""},
		"an archive":          {archive(good), []string{zones("9000a", 2)}, 1, "ZoneChanged"},
		"a zip file":          {[]string{zipOf(t, zones("9000a", 1))}, nil, 1, "ZoneChanged"},
		"an old archive":      {archive(tarOf(t, "+VERSION", "2025b", name, fixed(1))), nil, 9, "is newer. Update or remove it"},
		"no version in it":    {archive(tarOf(t, name, fixed(1))), nil, 9, "its version is unknown"},
		"not an archive":      {archive("hello"), nil, 9, "not a valid archive"},
		"cut off":             {archive(good[:len(good)-4]), nil, 9, "not a valid archive"},
		"too large":           {archive(strings.Repeat("x", maxFile+1)), nil, 9, "larger than 1 MiB"},
		"too much in it":      {archive(tarOf(t, "x", strings.Repeat("x", maxUnpacked))), nil, 9, "larger than 16 MiB"},
		"links in a circle":   {archive(tarOf(t, "+VERSION", "9000a", "Japan", "-> "+name, name, "-> ../Japan")), nil, 9, ""},
		"a broken zone":       {archive(tarOf(t, "+VERSION", "9000a", name, "TZif2")), nil, 9, "ignores Asia/Tokyo in time zone data 9000a"},
		"an impossible clock": {archive(tarOf(t, "+VERSION", "9000a", name, fixed(99))), nil, 9, "invalid offset"},
	} {
		s := Read(Places{Own: test.own, BuiltIn: true, System: test.system})
		zone, err := s.Load(name)
		must(t, err)
		now := day(t, "2026-12-24")
		_, offset := now.In(zone).Zone()
		if got := messagesOf(s.WarningsOf(name, now)); offset != test.hours*3600 || !strings.Contains(got, test.warns) || (got == "") != (test.warns == "") {
			t.Errorf("%s: offset %d from %s, want %dh; warnings %q, want %q", title, offset, s.OriginOf(name), test.hours, got, test.warns)
		}
	}
}

func TestOtherNames(t *testing.T) {
	s := Read(Places{System: []string{directory(t, "+VERSION", "9000a", "localtime", fixed(1), "right/UTC", fixed(1), "Europe/Oslo", fixed(1))}})
	if _, err := s.Load("Europe/Rome"); err != nil || s.OriginOf("Europe/Rome") != unknown {
		t.Errorf("a zone that only Go has: %v, %s", err, s.OriginOf("Europe/Rome"))
	}
	for _, name := range []string{"Local", "localtime", "right/UTC", "+VERSION", "Europe", "Europe/../localtime", "/etc/localtime", "Mars/Olympus"} {
		if _, err := s.Load(name); err == nil {
			t.Errorf("%s was loaded", name)
		}
	}
}

func TestWarnings(t *testing.T) {
	// The rules of 2026f, which a later release may change.
	s := Read(Places{System: []string{old, "testdata/2026f.tar.gz"}})
	for _, test := range []struct{ zone, now, want string }{
		{"America/Vancouver", "2026-12-24", "ZoneChanged: the rules of America/Vancouver changed. Refloat uses time zone data 2026f (UTC-07:00 now); machines with 2025c have UTC-08:00. Update tzdata"},
		{"America/Vancouver", "2026-06-01", "(UTC-07:00 on 2026-11-01)"},
		{"America/Vancouver", "2025-06-01", ""},
		{"Europe/Chisinau", "2026-12-24", "(UTC+02:00 on 2027-03-28)"},
		{"America/Havana", "2027-03-01", "(UTC-04:00 now)"},
		{"America/Havana", "2027-04-01", ""}, // the difference is in the past
		{"America/Havana", "2027-10-27", ""},
		{"America/Havana", "2027-10-31", "DataOutdated: time zone data 2026f is more than a year old"},
		{"America/Havana", "2028-12-31", "DataOutdated"},
		{"UTC", "2030-01-01", ""},
	} {
		if got := messagesOf(s.WarningsOf(test.zone, day(t, test.now))); !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s on %s: %q, want %q", test.zone, test.now, got, test.want)
		}
	}
}

// TestAge checks that the times of files only count in the year of the release.
func TestAge(t *testing.T) {
	for changed, want := range map[string]string{"2026-03-05": "2027-03-05", "1970-01-02": "2028-01-01", "2029-01-01": "2028-01-01"} {
		dir := directory(t, "+VERSION", "2026a\n")
		must(t, os.Chtimes(filepath.Join(dir, "+VERSION"), time.Time{}, day(t, changed)))
		s, limit := Read(Places{System: []string{dir}}), day(t, want)
		if len(s.Warnings(limit)) != 0 || len(s.Warnings(limit.Add(time.Hour))) != 1 {
			t.Errorf("files of %s are not outdated from %s on", changed, want)
		}
	}
}

// TestBuiltIn also checks that the data of Go is not newer. A program cannot read its version, so
// Refloat could not prefer it.
func TestBuiltIn(t *testing.T) {
	all := builtIn()
	if len(all) != 2 || all[0].Version <= all[1].Version {
		t.Fatalf("releases: %v", all)
	}
	root, err := exec.CommandContext(t.Context(), "go", "env", "GOROOT").Output()
	must(t, err)
	dir := filepath.Join(strings.TrimSpace(string(root)), "lib", "time")
	zones, err := zip.OpenReader(filepath.Join(dir, "zoneinfo.zip"))
	must(t, err)
	defer zones.Close()
	for _, f := range zones.File {
		if _, err := all[0].zone(f.Name); err != nil {
			t.Errorf("%s: %v", f.Name, err)
		}
	}
	script, err := os.ReadFile(filepath.Join(dir, "update.bash"))
	if err != nil {
		t.Skip("this toolchain does not name the version of its data: ", err)
	}
	if found := regexp.MustCompile(`(?m)^DATA=(\w+)$`).FindSubmatch(script); found == nil || string(found[1]) > all[0].Version {
		t.Errorf("Go has time zone data %q, and Refloat has %s; run make tzdata", found, all[0].Version)
	}
}

func TestPack(t *testing.T) {
	before := directory(t, "+VERSION", "2030a", "A/Same", fixed(1), "A/Moved", fixed(2))
	after := directory(t, "+VERSION", "2030b", "A/Same", fixed(1), "A/Moved", fixed(3), "A/New", fixed(3), "zone.tab", "#", "right/UTC", fixed(0))
	next, previous, err := Pack(after, before)
	must(t, err)
	zones, err := untar(next)
	must(t, err)
	changed, err := untar(previous)
	must(t, err)
	if len(zones) != 4 || string(zones["A/New"].data) != fixed(3) || len(changed) != 2 || string(changed["A/Moved"].data) != fixed(2) {
		t.Errorf("packed %v and %v", zones, changed)
	}
	if again, previous, err := Pack(after, directory(t, "tzdata.tar.gz", string(next))+"/tzdata.tar.gz"); err != nil || !bytes.Equal(again, next) || previous != nil {
		t.Errorf("packing the same version again changed a file: %v", err)
	}
	if _, _, err := Pack(before, after); err == nil {
		t.Error("older data replaced newer data")
	}
}
