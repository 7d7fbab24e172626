package point

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

func reportOn(n int) Report {
	return Report{Plan: shop, Run: types.UID(fmt.Sprint(n)), FinishedAt: start.Add(time.Duration(n) * day), Content: []byte(`"canary"`)}
}

// audit returns the runs of the reports that match, and the problems.
func audit(t *testing.T, l *Library, q ReportQuery) (runs string, problems []error) {
	t.Helper()
	problems, err := l.Reports(t.Context(), q, func(r Report) error { runs += string(r.Run); return nil })
	must(t, err)
	return runs, problems
}

func TestChangedReportsAreFound(t *testing.T) {
	type change func(files map[string][]byte, names []string)
	remove := func(i int) change { return func(files map[string][]byte, names []string) { delete(files, names[i]) } }
	swap := func(files map[string][]byte, names []string) { files[names[1]] = files[names[0]] }
	for name, test := range map[string]struct {
		change        change
		since         int
		runs, problem string
	}{
		"the first is removed":           {remove(0), 0, "12", "is missing"},
		"one in the middle is removed":   {remove(1), 1, "2", "plan fleet/shop before the one of 2026-03-03"},
		"one before the date is removed": {remove(0), 1, "12", ""},
		"the newest is removed":          {remove(2), 0, "01", ""},
		"one is replaced":                {swap, 0, "02", "damaged"},
		"one is copied to a later time": {func(files map[string][]byte, names []string) {
			files[strings.Replace(names[0], "-20260301T", "-20270301T", 1)] = files[names[0]]
		}, 0, "012", "renamed copy"},
	} {
		l, files := newLibrary(t)
		for n := range 3 {
			must(t, l.AddReport(t.Context(), reportOn(n)))
		}
		test.change(files.files, files.named(reportPrefix))
		runs, problems := audit(t, l, ReportQuery{Plan: shop, Since: reportOn(test.since).FinishedAt})
		if runs != test.runs || (len(problems) == 0) != (test.problem == "") || !strings.Contains(fmt.Sprint(problems), test.problem) {
			t.Errorf("%s: runs %q, problems %v", name, runs, problems)
		}
	}
}

// TestEachReportIsLinked stores reports at once, out of order, twice, and after a forged file.
func TestEachReportIsLinked(t *testing.T) {
	l, files := newLibrary(t)
	must(t, New(files, newKey(t)).AddReport(t.Context(), reportOn(99)))
	forged := files.named(reportPrefix)[0]
	must(t, l.AddReport(t.Context(), reportOn(9)))
	var group sync.WaitGroup
	for n := range 10 {
		group.Go(func() {
			if err := l.AddReport(t.Context(), reportOn(n%5)); err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	delete(files.files, forged)
	names := files.named(reportPrefix)
	if runs, problems := audit(t, l, ReportQuery{Since: reportOn(3).FinishedAt}); len(names) != 6 || len(runs) != 3 || len(problems) > 0 {
		t.Fatalf("%d files, runs %q, problems %v", len(names), runs, problems)
	}
	for _, name := range names[:5] {
		file := files.files[name]
		delete(files.files, name)
		if _, problems := audit(t, l, ReportQuery{}); len(problems) != 1 || !errors.Is(problems[0], errMissing) {
			t.Errorf("without %s, the problems are %v", name, problems)
		}
		files.files[name] = file
	}
}

func TestReportsOfANamespaceOutliveItsPoints(t *testing.T) {
	l, files := newLibrary(t)
	for n, plan := range []types.NamespacedName{shop, {Namespace: "fleet", Name: "blog"}, {Namespace: "other", Name: "shop"}} {
		r := reportOn(n)
		r.Plan = plan
		must(t, l.AddReport(t.Context(), r))
		add(t, l, pointOn(n))
	}
	for range 2 {
		must(t, l.Prune(t.Context(), Retention{}, start.Add(1000*day)))
	}
	for plan, want := range map[types.NamespacedName]int{shop: 1, {Namespace: "fleet"}: 2, {}: 3} {
		if runs, problems := audit(t, l, ReportQuery{Plan: plan}); len(runs) != want || len(problems) > 0 {
			t.Errorf("%q: runs %q, problems %v", plan, runs, problems)
		}
	}
	if runs, problems := audit(t, New(files, newKey(t)), ReportQuery{Plan: types.NamespacedName{Namespace: "fleet"}}); runs != "" || len(problems) != 3 {
		t.Errorf("with another key: runs %q, problems %v", runs, problems)
	}
}
