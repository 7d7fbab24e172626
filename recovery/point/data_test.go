package point

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/data"
)

func night(n int) time.Time { return start.Add(time.Duration(n)*day + time.Hour) }

func backupOf(n int, exact bool) *data.Memory {
	return &data.Memory{Exact: exact, At: night(n), Last: &data.Record{}}
}

func backUp(t *testing.T, l *Library, n int) {
	must(t, l.AddData(t.Context(), Query{ID: shopID, Plan: shop}, "night", *backupOf(n, true), time.Time{}))
}

func verifiedWith(n int, operation v1beta1.Operation, m *data.Memory) Point {
	p := pointOn(n)
	p.Operation, p.Data = operation, m
	return p
}

func TestRecall(t *testing.T) {
	then := func(p Point) func(*Library) { return func(l *Library) { add(t, l, p) } }
	morning := then(verifiedWith(3, v1beta1.OperationRebuild, backupOf(2, false)))
	resume := func(l *Library) {
		must(t, l.AddData(t.Context(), Query{ID: shopID, Plan: shop}, "night", *backupOf(2, false), night(3)))
	}
	for name, test := range map[string]struct {
		after       func(*Library)
		q           Query
		known, want *data.Memory
	}{
		"nothing is known":         {want: backupOf(2, true)},
		"an older one is known":    {known: backupOf(1, true), want: backupOf(2, true)},
		"a newer one is known":     {known: backupOf(4, true), after: morning},
		"later writes are known":   {known: backupOf(2, false)},
		"a cluster was verified":   {after: morning, want: backupOf(2, false)},
		"that is not known":        {after: morning, known: backupOf(2, true), want: backupOf(2, false)},
		"the cluster stayed":       {after: resume, want: backupOf(2, false)},
		"a drill was verified":     {after: then(verifiedWith(3, v1beta1.OperationDrill, nil)), want: backupOf(2, true)},
		"the plan gave up on data": {after: then(verifiedWith(3, v1beta1.OperationRebuild, nil))},
		"an attack":                {q: Query{CompromisedSince: night(2)}, want: backupOf(1, false)},
		"another cluster":          {q: Query{ID: "other"}},
	} {
		l, _ := newLibrary(t)
		add(t, l, pointOn(1))
		backUp(t, l, 1)
		backUp(t, l, 2)
		if test.after != nil {
			test.after(l)
		}
		test.q.ID = cmp.Or(test.q.ID, shopID)
		got, err := l.Recall(t.Context(), test.q, test.known)
		if want := test.want; err != nil || (got == nil) != (want == nil) || got != nil && (got.Exact != want.Exact || !got.At.Equal(want.At)) {
			t.Errorf("%s: got %+v, %v, want %+v", name, got, err, want)
		}
	}
}

func TestBackupsChangeNoChoice(t *testing.T) {
	l, _ := newLibrary(t)
	proven := pointOn(2)
	proven.Verified = false
	add(t, l, pointOn(1), proven)
	for _, n := range []int{2, 2, 3} {
		backUp(t, l, n)
	}
	must(t, l.Prune(t.Context(), Retention{Count: 1}, night(9)))
	entries, err := l.List(t.Context(), shopID)
	must(t, err)
	if len(entries) != 4 || entries[0].Listed().Data != v1beta1.PointBackedUp || entries[0].Commit != proven.Commit {
		t.Fatalf("the points are %+v", entries)
	}
	for newest, want := range map[bool]string{false: "run-1", true: "run-2"} {
		if p, _, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop, Newest: newest}); err != nil || p.Run != want {
			t.Errorf("got %+v, %v, want %s", p, err, want)
		}
	}
	add(t, l, verifiedWith(5, v1beta1.OperationDrill, nil))
	must(t, l.Prune(t.Context(), Retention{Count: 1}, night(9)))
	if entries, err = l.List(t.Context(), shopID); err != nil || len(entries) != 3 || !entries[1].Time.Equal(night(3)) {
		t.Errorf("want the drill, the last backup and the rebuild, got %+v, %v", entries, err)
	}
}

func TestBackupAfterAnAttackCopiesACleanPoint(t *testing.T) {
	l, _ := newLibrary(t)
	add(t, l, pointOn(1), pointOn(2))
	must(t, l.AddData(t.Context(), Query{ID: shopID, Plan: shop, CompromisedSince: night(1)}, "night", *backupOf(3, true), time.Time{}))
	entries, err := l.List(t.Context(), shopID)
	must(t, err)
	if suspect := slices.IndexFunc(entries, func(e Entry) bool { return e.Suspect }); entries[0].Commit != pointOn(1).Commit || suspect != 1 {
		t.Errorf("the points are %+v", entries)
	}
}
