package point

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

var (
	shopID = ID("fleet/shop/1")
	shop   = types.NamespacedName{Namespace: "fleet", Name: "shop"}
	start  = time.Date(2026, 3, 1, 6, 0, 0, 0, time.UTC)
)

const day = 24 * time.Hour

// memory is a store whose operations can fail. Package internal/store tests the real ones.
type memory struct {
	mu    sync.Mutex
	files map[string][]byte
	// before is called with the lock before each operation; it may be nil.
	before func(operation, name string) error
}

func (m *memory) do(operation, name string, f func() error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.before != nil {
		if err := m.before(operation, name); err != nil {
			return err
		}
	}
	return f()
}

func (m *memory) Put(_ context.Context, name string, file []byte) error {
	return m.do("put", name, func() error { m.files[name] = file; return nil })
}

func (m *memory) Get(_ context.Context, name string, _ int64) (file []byte, err error) {
	err = m.do("get", name, func() error {
		if file = m.files[name]; file == nil {
			return fs.ErrNotExist
		}
		return nil
	})
	return file, err
}

func (m *memory) List(_ context.Context, prefix string) (names []string, err error) {
	err = m.do("list", prefix, func() error { names = m.named(prefix); return nil })
	return names, err
}

func (m *memory) Delete(_ context.Context, name string) error {
	return m.do("delete", name, func() error { delete(m.files, name); return nil })
}

func (*memory) Address(name string) string { return "store/" + name }

func (m *memory) named(prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m.files)), func(name string) bool { return !strings.HasPrefix(name, prefix) })
}

func (m *memory) size() (n int) {
	for _, file := range m.files {
		n += len(file)
	}
	return n
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newKey(t *testing.T) *Key {
	file, err := NewKeyFile()
	must(t, err)
	key, err := ParseKey(file)
	must(t, err)
	return key
}

func newLibrary(t *testing.T) (*Library, *memory) {
	files := &memory{files: map[string][]byte{}}
	return New(files, newKey(t)), files
}

func objectsOf(contents ...string) map[string][]byte {
	objects := map[string][]byte{}
	for _, content := range contents {
		objects[fmt.Sprintf("%.20x", sha256.Sum256([]byte(content)))] = []byte(content)
	}
	return objects
}

// pointOn returns the verified point of a day. All days have one object and one chart in common.
func pointOn(n int) Point {
	return Point{
		ID: shopID, Plan: shop, Run: fmt.Sprint("run-", n), Time: start.Add(time.Duration(n) * day), Verified: true, Operation: v1beta1.OperationRebuild,
		Commit: strings.Repeat(fmt.Sprint(n%10), 40),
		Inputs: &inputs.Content{Objects: objectsOf("password: canary, in every commit", fmt.Sprint("commit ", n)), Files: map[string][]byte{"chart web": []byte("canary chart")}},
	}
}

func add(t *testing.T, l *Library, points ...Point) (name string) {
	t.Helper()
	for _, p := range points {
		var err error
		name, err = l.Add(t.Context(), p)
		must(t, err)
	}
	return name
}

// wantWhole checks with a new process that the best point is the wanted one.
func wantWhole(t *testing.T, l *Library, want Point) {
	t.Helper()
	got, _, err := New(l.files, l.key).Choose(t.Context(), Query{ID: want.ID})
	must(t, err)
	for hash, object := range want.Inputs.Objects {
		if string(got.Inputs.Objects[hash]) != string(object) {
			t.Errorf("point %s lacks object %s", got.Name, hash)
		}
	}
	if got.Run != want.Run || !reflect.DeepEqual(got.Inputs.Files, want.Inputs.Files) {
		t.Errorf("got the point of %s with %q, want that of %s", got.Run, got.Inputs.Files, want.Run)
	}
}

func TestAddAndChoose(t *testing.T) {
	l, files := newLibrary(t)
	unverified := pointOn(3)
	unverified.Verified = false
	first := add(t, l, pointOn(0))
	add(t, l, pointOn(1), pointOn(2), unverified)
	wantWhole(t, l, pointOn(2))
	if again := add(t, l, pointOn(0)); again != first || len(files.named(pointPrefix)) != 4 {
		t.Errorf("the repetition of %s gave %s, and the points are %v", first, again, files.named(pointPrefix))
	}
	for _, test := range []struct {
		selector v1beta1.PointSelector
		want     string
	}{
		{v1beta1.PointSelector{Name: first}, "run-0"},
		{v1beta1.PointSelector{Commit: "1111111"}, "run-1"},
		{v1beta1.PointSelector{Commit: "3333333"}, "run-3"},
		{v1beta1.PointSelector{Before: new(metav1.NewTime(start.Add(2 * day)))}, "run-1"},
		{v1beta1.PointSelector{Before: new(metav1.NewTime(start))}, "has no recovery point from before 2026-03-01T06:00:00Z"},
		{v1beta1.PointSelector{Name: first, Commit: "1111111"}, "refloat get points shop -n fleet"},
	} {
		p, _, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop, PointSelector: test.selector})
		if err == nil && p.Run != test.want || err != nil && (!errors.Is(err, ErrUnusable) || !strings.Contains(err.Error(), test.want)) {
			t.Errorf("%+v gave %+v, %v; want %s", test.selector, p, err, test.want)
		}
	}
	if p, _, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop, Newest: true}); err != nil || p.Run != "run-3" {
		t.Errorf("the newest point is %+v: %v", p, err)
	}
	for _, q := range []Query{{ID: "fleet/other/1", Plan: shop}, {ID: "fleet/shop/2", Plan: shop}} {
		if p, _, err := l.Choose(t.Context(), q); !errors.Is(err, ErrUnusable) {
			t.Errorf("%+v gave %+v, %v", q, p, err)
		}
	}
	for name, file := range files.files {
		if all := name + string(file); strings.Contains(all, "canary") || strings.Contains(all, "shop") {
			t.Errorf("%s is not encrypted", name)
		}
	}
}

func TestUnusablePointIsPassedOverAndNamed(t *testing.T) {
	replace := func(l *Library, files *memory, last string, signedBy *Key, change func(*manifest)) {
		name, _ := parseFileName(pointPrefix, last)
		m, err := l.manifest(t.Context(), name)
		must(t, err)
		change(m)
		content, err := json.Marshal(m)
		must(t, err)
		delete(files.files, last)
		name.signature = signedBy.sign(forPoint, content)
		files.files[name.String()], err = l.key.seal(forPoint, content)
		must(t, err)
	}
	for name, test := range map[string]struct {
		spoil func(l *Library, files *memory, last, ownPack string)
		want  string
	}{
		"missing blob": {func(_ *Library, files *memory, _, pack string) { delete(files.files, pack) }, "it is missing"},
		"cut blob": {func(_ *Library, files *memory, _, pack string) {
			files.files[pack] = files.files[pack][:len(files.files[pack])-1]
		}, "it is damaged"},
		"swapped blob": {func(l *Library, files *memory, _, pack string) { files.files[pack], _ = l.key.seal(forBlob, nil) }, "it is damaged"},
		"forged with the public key": {func(l *Library, files *memory, last, _ string) {
			replace(l, files, last, newKey(t), func(*manifest) {})
		}, "was not written by Refloat"},
		"of another plan": {func(l *Library, files *memory, last, _ string) {
			replace(l, files, last, l.key, func(m *manifest) { m.ID = "other/shop/1" })
		}, "renamed copy"},
		"of another time": {func(l *Library, files *memory, last, _ string) {
			replace(l, files, last, l.key, func(m *manifest) { m.Time = start.Add(-day) })
		}, "renamed copy"},
		"of a newer version": {func(l *Library, files *memory, last, _ string) {
			replace(l, files, last, l.key, func(m *manifest) { m.Format++ })
		}, "upgrade the controller"},
	} {
		t.Run(name, func(t *testing.T) {
			l, files := newLibrary(t)
			add(t, l, pointOn(0), pointOn(1))
			last := files.named(pointPrefix)[1]
			file, _ := parseFileName(pointPrefix, last)
			m, err := l.manifest(t.Context(), file)
			must(t, err)
			test.spoil(l, files, last, l.key.blobPrefix()+m.Packs[len(m.Packs)-1])

			l = New(files, l.key)
			for range 2 {
				_ = l.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)) // it may report the point
			}
			p, skipped, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop})
			if err != nil || p.Run != "run-0" || skipped == nil || !strings.Contains(skipped.Error(), test.want) {
				t.Fatalf("got %+v, %v; passed over %v, want %q", p, err, skipped, test.want)
			}
			add(t, l, pointOn(2))
			wantWhole(t, l, pointOn(2))
		})
	}
}

func TestOtherKey(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0))
	other := New(files, newKey(t))
	if _, _, err := other.Choose(t.Context(), Query{ID: shopID, Plan: shop}); !errors.Is(err, ErrUnusable) || !strings.Contains(err.Error(), "another key") {
		t.Errorf("got %v", err)
	}
	add(t, other, pointOn(1))
	for range 2 {
		must(t, other.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)))
	}
	wantWhole(t, l, pointOn(0))
	if _, err := ParseKey([]byte("AGE-SECRET-KEY-1canary")); err == nil || strings.Contains(err.Error(), "canary") {
		t.Errorf("an invalid key gave %v", err)
	}
}

func TestStoreThatDoesNotAnswerGivesNoOlderPoint(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0), pointOn(1))
	last, silent := files.named(pointPrefix)[1], errors.New("no answer")
	files.before = func(_, name string) error {
		if name == last {
			return silent
		}
		return nil
	}
	if p, _, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop}); !errors.Is(err, silent) {
		t.Errorf("got %+v, %v", p, err)
	}
}

func TestWriteThatIsLostIsAnError(t *testing.T) {
	l, files := newLibrary(t)
	files.before = func(_, name string) error { delete(files.files, name); return nil }
	if _, err := l.Add(t.Context(), pointOn(0)); err == nil || !strings.Contains(err.Error(), "read back") {
		t.Errorf("got %v", err)
	}
}

// TestKillAtEveryOperation stops a process that adds a point and prunes, and lets the next one finish.
func TestKillAtEveryOperation(t *testing.T) {
	work := func(l *Library) error {
		_, err := l.Add(t.Context(), pointOn(2))
		for range 2 {
			err = errors.Join(err, l.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)))
		}
		return err
	}
	for operations, killed := 0, true; killed; operations++ {
		l, files := newLibrary(t)
		add(t, l, pointOn(0), pointOn(1))
		left := operations
		files.before = func(string, string) error {
			if left--; left < 0 {
				return errors.New("killed")
			}
			return nil
		}
		killed = work(l) != nil
		files.before = nil
		l = New(files, l.key)
		if p, skipped, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop}); err != nil || skipped != nil || p.Run == "run-0" {
			t.Fatalf("after %d operations: %+v, %v, %v", operations, p, skipped, err)
		}
		must(t, work(l))
		wantWhole(t, l, pointOn(2))
		entries, err := l.List(t.Context(), shopID)
		if err != nil || len(entries) != 1 || len(files.files) != 1+len(entries[0].blobs) {
			t.Fatalf("after %d operations, %v are left: %v", operations, files.named(""), err)
		}
	}
}

func TestBlobIsDeletedOnlyByTheSecondPrune(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0))
	unfinished := files.named(pointPrefix)[0] // as if another process had yet to write it
	file := files.files[unfinished]
	delete(files.files, unfinished)
	must(t, l.Prune(t.Context(), Retention{Count: 1}, start))
	files.files[unfinished] = file
	must(t, l.Prune(t.Context(), Retention{Count: 1}, start))
	wantWhole(t, l, pointOn(0))
}

func TestExpired(t *testing.T) {
	for _, test := range []struct {
		// points has the newest first, one for each day: v is rebuilt, r ran, d is drilled, u is rendered, x cannot be read.
		points, want string
		retention    Retention
	}{
		{"vvvv", "vv--", Retention{Count: 2}},
		{"vvvv", "vvv-", Retention{Count: 1, Age: 2 * day}},
		{"uuvv", "u-v-", Retention{Count: 1}},
		{"xxvvv", "xxvv-", Retention{Count: 2}},
		{"uu", "u-", Retention{}},
		{"rrddvv", "r-d-v-", Retention{Count: 1}},
	} {
		var entries []Entry
		for i, kind := range test.points {
			e := Entry{Time: start.Add(-time.Duration(i) * day), Rank: ranks[max(strings.IndexRune("vdru", kind), 0)]}
			if kind == 'x' {
				e.Err = errDamaged
			}
			entries = append(entries, e)
		}
		got := []byte(test.points)
		for _, e := range test.retention.expired(entries, start) {
			got[start.Sub(e.Time)/day] = '-'
		}
		if string(got) != test.want {
			t.Errorf("%+v leaves %s of %s, want %s", test.retention, got, test.points, test.want)
		}
	}
}

// repositoryOf returns the contents of files that do not compress.
func repositoryOf(files, size int) (contents []string) {
	for range files {
		content := make([]byte, size)
		rand.Read(content)
		contents = append(contents, string(content))
	}
	return contents
}

func TestPointsShareBlobs(t *testing.T) {
	for name, planOf := range map[string]func(int) types.NamespacedName{
		"days of a plan":      func(int) types.NamespacedName { return shop },
		"plans with one base": func(n int) types.NamespacedName { return types.NamespacedName{Namespace: "fleet", Name: fmt.Sprint(n)} },
	} {
		t.Run(name, func(t *testing.T) {
			l, files := newLibrary(t)
			contents, one := repositoryOf(200, 1000), 0
			var p Point
			for n := range 3 * maxSmallPacks {
				p = pointOn(n)
				contents[n] = repositoryOf(1, 1000)[0]
				p.ID, p.Inputs.Objects = ID(planOf(n).String()+"/1"), objectsOf(contents...)
				add(t, l, p)
				entries, err := New(files, l.key).List(t.Context(), p.ID)
				if must(t, err); len(entries[0].blobs) > maxSmallPacks+5 {
					t.Fatalf("point %d needs %d blobs", n, len(entries[0].blobs))
				}
				if n == 0 {
					one = files.size()
				}
			}
			wantWhole(t, l, p)
			if all := files.size(); all > 2*one {
				t.Errorf("one point has %d bytes, and all have %d", one, all)
			}
		})
	}
}
