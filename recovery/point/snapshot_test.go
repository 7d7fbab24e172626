package point

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
)

func saved(kind, name, value string) loss.Saved {
	content, _ := json.Marshal(map[string]any{"kind": kind, "data": map[string]string{"value": value}})
	return loss.Saved{ID: manifests.ID{Kind: kind, Namespace: "shop", Name: name}, Content: content}
}

func snapshotOn(t *testing.T, n int, objects ...loss.Saved) Point {
	t.Helper()
	p := Point{ID: shopID, Plan: shop, Run: fmt.Sprint("night-", n), Time: night(n)}
	must(t, p.hold(objects))
	return p
}

// newestSnapshot reads it with a new process.
func newestSnapshot(t *testing.T, l *Library) (objects []loss.Saved, count int) {
	t.Helper()
	l = New(l.files, l.key)
	entries, err := l.list(t.Context(), snapshotPrefix, "")
	must(t, err)
	p, err := l.Load(t.Context(), entries[0])
	must(t, err)
	objects, err = p.held()
	must(t, err)
	return objects, len(entries)
}

func TestSnapshotIsEncryptedAndIsNoPoint(t *testing.T) {
	l, files := newLibrary(t)
	want := []loss.Saved{saved("Secret", "key", "canary"), saved("ConfigMap", "large", strings.Repeat("canary", 1<<20/6))}
	add(t, l, pointOn(0), snapshotOn(t, 0, want...))
	if got, _ := newestSnapshot(t, l); !reflect.DeepEqual(got, want) {
		t.Errorf("the snapshot has other objects: %d of them", len(got))
	}
	for name, file := range files.files {
		if strings.Contains(name+string(file), "canary") {
			t.Errorf("file %s is not encrypted", name)
		}
	}
	wantWhole(t, l, pointOn(0))
}

func TestSnapshotsShareBlobs(t *testing.T) {
	l, files := newLibrary(t)
	var objects []loss.Saved
	for i, content := range repositoryOf(200, 1000) {
		objects = append(objects, saved("ConfigMap", fmt.Sprint(i), fmt.Sprintf("%x", content)))
	}
	add(t, l, snapshotOn(t, 0, objects...))
	one := files.size()
	for n := 1; n < 30; n++ {
		add(t, l, snapshotOn(t, n, append(objects, saved("ConfigMap", "scratch", fmt.Sprint(n)))...))
	}
	if all := files.size(); all > 2*one {
		t.Errorf("one snapshot has %d bytes, and 30 have %d", one, all)
	}
}

// TestExpiredSnapshotTakesItsSecretsAlong also checks that points and snapshots do not count against each other.
func TestExpiredSnapshotTakesItsSecretsAlong(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0))
	first := snapshotOn(t, 0, saved("Secret", "key", "first"))
	add(t, l, first)
	entries, err := l.list(t.Context(), snapshotPrefix, "")
	must(t, err)
	m, err := l.manifest(t.Context(), entries[0].file)
	must(t, err)
	last := saved("Secret", "key", "last")
	add(t, l, snapshotOn(t, 1, last))
	for range 2 { // the second call deletes blobs
		must(t, l.Prune(t.Context(), Retention{Count: 1}, start.Add(400*24*time.Hour)))
	}
	if got, count := newestSnapshot(t, l); count != 1 || !reflect.DeepEqual(got, []loss.Saved{last}) {
		t.Errorf("%d snapshots are left, and the newest has %v", count, got)
	}
	for name := range files.files {
		if strings.HasSuffix(name, m.Files[secretsOfSnapshot]) {
			t.Errorf("the Secrets of the expired snapshot are still in %s", name)
		}
	}
	wantWhole(t, l, pointOn(0))
}

// TestForgetAfterEveryFailure also checks that another cluster of the same name keeps its files.
func TestForgetAfterEveryFailure(t *testing.T) {
	const namesake = ID("fleet/shop/2")
	for failAt := 0; ; failAt++ {
		l, files := newLibrary(t)
		for _, id := range []ID{shopID, namesake} {
			p, snapshot := pointOn(0), snapshotOn(t, 0)
			p.ID, snapshot.ID = id, id
			add(t, l, p, snapshot)
			keep(t, l, Query{ID: id}, start, "key=1")
			keep(t, l, caQuery(id), start, "ca=1")
		}
		operations := 0
		files.before = func(string, string) error {
			if operations++; operations > failAt {
				return errors.New("killed")
			}
			return nil
		}
		failed := Forget(t.Context(), l, shopID)
		files.before = nil
		left := func() int {
			return len(slices.Concat(files.named(secretsPrefix), files.named(snapshotPrefix), files.named(pointPrefix)))
		}
		if found, _ := l.List(t.Context(), shopID); len(found) == 0 && left() != 4 {
			t.Fatalf("after a failure at %d, the cluster cannot be found, but it has files", failAt)
		}
		must(t, Forget(t.Context(), l, shopID))
		if found, _ := l.List(t.Context(), namesake); len(found) != 1 || left() != 4 {
			t.Fatalf("%d files are left, want the 4 of the other cluster", left())
		}
		if failed == nil {
			return
		}
	}
}

func TestForgetStopsAtTheFirstError(t *testing.T) {
	l, files := newLibrary(t)
	add(t, l, pointOn(0), pointOn(1))
	oldest := files.named(pointPrefix)[0]
	files.before = func(operation, name string) error {
		if operation == "delete" && name == oldest {
			return errors.New("denied")
		}
		return nil
	}
	if err := Forget(t.Context(), l, shopID); err == nil || len(files.named(pointPrefix)) != 2 {
		t.Errorf("after the error %v, these points are left: %v", err, files.named(pointPrefix))
	}
}
