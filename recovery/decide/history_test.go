package decide

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// TestExpired keeps two runs of each operation. The runs ended on the days in which they are
// listed, the last one today.
func TestExpired(t *testing.T) {
	type run = func(*v1beta1.RecoveryRun)
	of := func(name string, operation v1beta1.Operation, changes ...run) run {
		return func(r *v1beta1.RecoveryRun) {
			r.Name, r.Spec.Operation = name, operation
			for _, change := range changes {
				change(r)
			}
		}
	}
	proven := func(r *v1beta1.RecoveryRun) { r.Status.RecoveredAt = r.Status.FinishedAt }
	makes := func(r *v1beta1.RecoveryRun) { r.Status.Target = &v1beta1.Incarnation{Name: "dev", UID: "new"} }
	left := func(r *v1beta1.RecoveryRun) {
		r.Status.Previous = &v1beta1.Incarnation{Name: "dev"}
		r.Status.Deletion = v1beta1.DeletionRecord{RequestedAt: r.Status.FinishedAt, Drain: &v1beta1.DrainRecord{LeftCount: 1}}
	}
	running := func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = nil }
	another := func(r *v1beta1.RecoveryRun) { r.Spec.PlanRef.Name = "another" }
	large := func(r *v1beta1.RecoveryRun) {
		r.Status.ReportBytes = queue.MostStored / 2
	}
	reporting := func(r *v1beta1.RecoveryRun) { r.Finalizers = []string{keys.FinalizerRun} }
	for name, test := range map[string]struct {
		runs []run
		want string
	}{
		"none":                             {nil, ""},
		"within the limit":                 {[]run{of("a", drilling), of("b", drilling)}, ""},
		"the oldest go first":              {[]run{of("a", drilling), of("b", drilling), of("c", drilling), of("d", drilling)}, "a b"},
		"each operation counts":            {[]run{of("a", tearingDown), of("b", rebuilding), of("c", tearingDown), of("d", rebuilding), of("e", drilling)}, ""},
		"one under way":                    {[]run{of("a", drilling, running), of("b", drilling), of("c", drilling)}, ""},
		"one that has to report":           {[]run{of("a", drilling, reporting), of("b", drilling), of("c", drilling)}, ""},
		"of another plan":                  {[]run{of("a", drilling, another), of("b", drilling), of("c", drilling)}, ""},
		"large reports":                    {[]run{of("a", tearingDown), of("b", drilling, large), of("c", rebuilding, large), of("d", drilling)}, "a b"},
		"the last proof":                   {[]run{of("a", drilling, proven), of("b", drilling, proven), of("c", drilling), of("d", drilling)}, "a"},
		"the run that created the cluster": {[]run{of("a", rebuilding, makes), of("b", rebuilding, makes), of("c", rebuilding), of("d", rebuilding)}, "a"},
		"the cluster of a drill":           {[]run{of("a", drilling, makes), of("b", drilling), of("c", drilling)}, "a"},
		"a leftover, which the record has": {[]run{of("a", tearingDown, left), of("b", tearingDown), of("c", tearingDown)}, "a"},
		"many on the last day":             {[]run{of("a", drilling, today), of("b", drilling, today), of("c", drilling, today)}, ""},
		"the same day, yesterday":          {[]run{of("b", drilling, yesterday), of("a", drilling, yesterday), of("c", drilling, yesterday)}, "c"},
	} {
		t.Run(name, func(t *testing.T) {
			limit := int32(2)
			plan := &v1beta1.RecoveryPlan{Name: "plan", Spec: v1beta1.RecoveryPlanSpec{RunHistoryLimit: &limit}}
			runs := make([]v1beta1.RecoveryRun, len(test.runs))
			for i, change := range test.runs {
				runs[i].Spec.PlanRef.Name = "plan"
				runs[i].Status.FinishedAt = recovery.Micro(t0.Add(time.Duration(i+1-len(runs)) * 25 * time.Hour))
				change(&runs[i])
				runs[i].UID = types.UID(runs[i].Name)
			}
			var got []string
			for _, r := range queue.Expired(plan, runs, t0) {
				got = append(got, r.Name)
			}
			if s := strings.Join(got, " "); s != test.want {
				t.Errorf("%q go, want %q", s, test.want)
			}
		})
	}
}

func today(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = recovery.Micro(t0) }
func yesterday(r *v1beta1.RecoveryRun) {
	r.Status.FinishedAt = recovery.Micro(t0.Add(-25 * time.Hour))
}

// TestPast checks that controllers still see the latest runs of each operation, and those that
// others need.
func TestPast(t *testing.T) {
	var runs []v1beta1.RecoveryRun
	for i := range 3 * queue.InSight {
		run := v1beta1.RecoveryRun{}
		run.Name, run.Spec.PlanRef.Name, run.Spec.Operation = fmt.Sprintf("run-%02d", i), "plan", drilling
		if i%3 == 0 {
			run.Spec.Operation = tearingDown
		}
		run.UID, run.Status.FinishedAt = types.UID(run.Name), recovery.Micro(t0.Add(time.Duration(i)*time.Minute))
		runs = append(runs, run)
	}
	runs[1].Status.RecoveredAt = runs[1].Status.FinishedAt // the only proof
	past := queue.Past("plan", runs)
	if len(past) != queue.InSight-1 || past[0].Name != "run-02" {
		t.Errorf("%d are past, the first is %s", len(past), past[0].Name)
	}
}

// TestYearFitsEtcd deletes and rebuilds a cluster every night for a year. A measured run has 5.7
// KB, and the report of a rebuild 60 bytes for each object. However large the reports are, the
// history of 1,000 such plans fits into the 2 GiB that etcd has by default.
func TestYearFitsEtcd(t *testing.T) {
	for name, test := range map[string]struct{ objects, nights int }{
		"135 objects":    {135, 40}, // at least this many nights are kept
		"1,200 objects":  {1200, 10},
		"10,000 objects": {10_000, 1},
	} {
		t.Run(name, func(t *testing.T) {
			plan := &v1beta1.RecoveryPlan{Name: "plan"}
			var kept []v1beta1.RecoveryRun
			for night := range 365 {
				now := t0.Add(time.Duration(night) * 24 * time.Hour)
				for operation, reported := range map[v1beta1.Operation]int{tearingDown: 1500, rebuilding: 60 * test.objects} {
					run := v1beta1.RecoveryRun{
						Name: fmt.Sprintf("%s-%03d", operation, night)}
					run.UID, run.Annotations = types.UID(run.Name), map[string]string{"stands for": strings.Repeat("x", 5200)}
					run.Spec.PlanRef.Name, run.Spec.Operation = plan.Name, operation
					run.Status.FinishedAt, run.Status.ReportBytes = recovery.Micro(now), int64(reported)
					if operation == rebuilding {
						run.Status.RecoveredAt, run.Status.Target = recovery.Micro(now), &v1beta1.Incarnation{Name: "dev", UID: run.UID}
					}
					kept = append(kept, run)
				}
				for _, old := range queue.Expired(plan, kept, now) {
					uid := old.UID
					kept = slices.DeleteFunc(kept, func(run v1beta1.RecoveryRun) bool { return run.UID == uid })
				}
			}
			total := 0
			for i := range kept {
				total += queue.StoredBytes(&kept[i])
			}
			if total > 2<<20 {
				t.Errorf("%d runs of a plan take %d bytes", len(kept), total)
			}
			if len(kept) < 2*test.nights {
				t.Errorf("%d runs are kept, want those of %d nights", len(kept), test.nights)
			}
		})
	}
}
