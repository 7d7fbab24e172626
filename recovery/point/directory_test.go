package point

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/internal/store"
)

func libraryOnDisk(t *testing.T) (l *Library, dir string) {
	dir = t.TempDir()
	files, err := store.Open(dir)
	must(t, err)
	return New(files, newKey(t)), dir
}

func lastFile(t *testing.T, l *Library, prefix string) string {
	names, err := l.files.List(t.Context(), prefix)
	must(t, err)
	return l.files.Address(names[len(names)-1])
}

func TestUnreadableFileAffectsOnlyItsPoint(t *testing.T) {
	for name, replace := range map[string]func(string) error{
		"directory": func(file string) error { return os.Mkdir(file, 0o700) },
		"link":      func(file string) error { return os.Symlink(file, file) }, // root could read a file without permissions
	} {
		t.Run(name, func(t *testing.T) {
			l, dir := libraryOnDisk(t)
			add(t, l, pointOn(0), pointOn(1))
			last, aside := lastFile(t, l, pointPrefix), filepath.Join(dir, "aside")
			must(t, errors.Join(os.Rename(last, aside), replace(last)))
			l = New(l.files, l.key)
			p, skipped, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop})
			if err != nil || p.Run != "run-0" || skipped == nil || !strings.Contains(skipped.Error(), last) {
				t.Fatalf("got %+v, %v; passed over %v", p, err, skipped)
			}
			earlier := pointOn(2)
			earlier.Time = start.Add(day / 2)
			add(t, l, earlier)
			for range 2 {
				if err := l.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)); err == nil || !strings.Contains(err.Error(), "no blobs are deleted") {
					t.Errorf("Prune gave %v", err)
				}
			}
			must(t, errors.Join(os.Remove(last), os.Rename(aside, last)))
			wantWhole(t, l, pointOn(1))
		})
	}
}

func TestLargeFilesAreNotRead(t *testing.T) {
	l, _ := libraryOnDisk(t)
	add(t, l, pointOn(0))
	must(t, l.AddReport(t.Context(), reportOn(0)))
	const size = 64 << 20
	must(t, errors.Join(os.Truncate(lastFile(t, l, pointPrefix), size), os.Truncate(lastFile(t, l, reportPrefix), size)))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	entries, err := New(l.files, l.key).List(t.Context(), shopID)
	_, problems := audit(t, l, ReportQuery{})
	runtime.ReadMemStats(&after)
	if err != nil || entries[0].Err == nil || len(problems) != 1 {
		t.Errorf("the points are %+v, %v; the problems of the reports are %v", entries, err, problems)
	}
	if used := after.TotalAlloc - before.TotalAlloc; used > size/2 {
		t.Errorf("reading took %d bytes", used)
	}
}

func TestPointThatIsTooLargeIsNeitherWrittenNorRead(t *testing.T) {
	l, files := newLibrary(t)
	p := pointOn(0)
	p.Ref = strings.Repeat("x", 17<<20)
	if _, err := l.Add(t.Context(), p); err == nil || len(files.named(pointPrefix)) > 0 {
		t.Errorf("Add gave %v, and the points are %v", err, files.named(pointPrefix))
	}
	content := []byte(p.Ref)
	file, err := l.key.seal(forPoint, content)
	must(t, err)
	if _, err := l.key.open(file, forPoint, l.key.sign(forPoint, content)); !errors.Is(err, ErrUnusable) {
		t.Errorf("open gave %v", err)
	}
}

func TestDirectoryThatIsGoneIsNotEmpty(t *testing.T) {
	l, dir := libraryOnDisk(t)
	add(t, l, pointOn(0))
	entries, err := l.List(t.Context(), shopID)
	must(t, errors.Join(err, os.RemoveAll(dir)))
	_, load := l.Load(t.Context(), entries[0])
	_, _, choose := l.Choose(t.Context(), Query{ID: shopID, Plan: shop})
	_, added := l.Add(t.Context(), pointOn(1))
	for i, err := range []error{load, choose, added, l.AddReport(t.Context(), reportOn(0)), l.files.Put(t.Context(), "a", nil)} {
		if err == nil || errors.Is(err, ErrUnusable) || !strings.Contains(err.Error(), dir+" does not exist") {
			t.Errorf("operation %d gave %v", i, err)
		}
	}
}

func TestBlobThatIsDeletedDuringAddIsAnError(t *testing.T) {
	l, files := newLibrary(t)
	files.before = func(operation, name string) error {
		if operation == "put" && strings.HasPrefix(name, pointPrefix) { // as if another process pruned now
			delete(files.files, files.named(l.key.blobPrefix())[0])
		}
		return nil
	}
	if name, err := l.Add(t.Context(), pointOn(0)); !errors.Is(err, errMissing) {
		t.Errorf("got %q, %v", name, err)
	}
}

// TestOldestPointIsDeletedFirst matters because only a later point shows that an earlier one is suspect.
func TestOldestPointIsDeletedFirst(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0), pointOn(1), pointOn(2))
	oldest := files.named(pointPrefix)[0]
	files.before = func(operation, name string) error {
		if operation == "delete" && name != oldest && files.files[oldest] != nil {
			t.Errorf("%s is deleted before %s", name, oldest)
		}
		return nil
	}
	must(t, l.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)))
}
