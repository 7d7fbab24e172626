package decide

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// known sets the identity of the cluster that is to be deleted, as if it had answered.
func known(o *recovery.Observation) { recovery.Outgoing(o.Run).KubeSystemUID = "system" }

// drained adds a record of a drain.
func drained(change func(*v1beta1.DrainRecord)) func(*recovery.Observation) {
	return func(o *recovery.Observation) {
		known(o)
		d := &v1beta1.DrainRecord{StartedAt: *recovery.Micro(t0)}
		change(d)
		o.Run.Status.Deletion.Drain = d
	}
}

func ended(outcome v1beta1.DrainOutcome) func(*recovery.Observation) {
	return drained(func(d *v1beta1.DrainRecord) { d.FinishedAt, d.Outcome = recovery.Micro(t0), outcome })
}

func TestDrainFirst(t *testing.T) {
	begun := drained(func(*v1beta1.DrainRecord) {})
	ready, running := work(recovery.Work{State: recovery.WorkReady}), work(recovery.Work{State: recovery.WorkRunning, Waiting: "Service shop/web to be released"})
	skip := func(o *recovery.Observation) { o.Run.Status.Pinned.Plan.Teardown.Drain.Policy = v1beta1.DrainSkip }
	deleting := cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })
	held := hold(t0.Add(time.Hour))
	undrained := func(o *recovery.Observation) { o.Run.Status.Deletion.Drain = nil }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"asked first":               {in(tearingDown, v1beta1.PhaseTeardown, known), starts(teardown.JobSurvey)},
		"before a rebuild":          {in(rebuilding, v1beta1.PhaseTeardown, known), starts(teardown.JobSurvey)},
		"after a drill":             {in(drilling, v1beta1.PhaseCleanup, undrained), starts(teardown.JobSurvey)},
		"it never answered":         {in(tearingDown, v1beta1.PhaseTeardown), recovery.RecordDelete},
		"not wanted":                {in(tearingDown, v1beta1.PhaseTeardown, known, skip), recovery.RecordDelete},
		"deleted by a user":         {in(tearingDown, v1beta1.PhaseTeardown, known, deleting), recovery.RecordDelete},
		"held":                      {in(tearingDown, v1beta1.PhaseTeardown, known, held), recovery.Fail},
		"held meanwhile":            {in(tearingDown, v1beta1.PhaseTeardown, begun, held), recovery.Fail},
		"another process":           {in(tearingDown, v1beta1.PhaseTeardown, known, materials(recovery.Work{})), starts(recovery.JobRender)},
		"asked":                     {in(tearingDown, v1beta1.PhaseTeardown, known, ready), records(teardown.JobSurvey)},
		"begun":                     {in(tearingDown, v1beta1.PhaseTeardown, begun), starts(teardown.JobDrain)},
		"under way":                 {in(tearingDown, v1beta1.PhaseTeardown, begun, running), recovery.Wait},
		"over":                      {in(tearingDown, v1beta1.PhaseTeardown, begun, ready), records(teardown.JobDrain)},
		"nothing to do":             {in(tearingDown, v1beta1.PhaseTeardown, ended(v1beta1.DrainNothing)), recovery.RecordDelete},
		"drained":                   {in(tearingDown, v1beta1.PhaseTeardown, ended(v1beta1.DrainComplete)), recovery.RecordDelete},
		"out of time":               {in(tearingDown, v1beta1.PhaseTeardown, ended(v1beta1.DrainTimedOut)), recovery.RecordDelete},
		"deletion recorded already": {in(tearingDown, v1beta1.PhaseTeardown, ended(v1beta1.DrainComplete), requested), recovery.Delete},
		"late":                      {in(tearingDown, v1beta1.PhaseTeardown, begun, running, func(o *recovery.Observation) { o.Now = t0.Add(time.Hour) }), recovery.Fail},
		"a drill is never late":     {in(drilling, v1beta1.PhaseCleanup, undrained, func(o *recovery.Observation) { o.Now = t0.Add(time.Hour) }), starts(teardown.JobSurvey)},
	} {
		if d := Next(test.o); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

// TestInterruptedDrain ends runs between the drain and the deletion. The GitOps controllers have to
// work again in a cluster that is kept.
func TestInterruptedDrain(t *testing.T) {
	failing := func(o *recovery.Observation) {
		recovery.RecordFailure(o.Run, v1beta1.Failure{Phase: v1beta1.PhaseTeardown, Reason: "Held"}, t0)
	}
	deleting := cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })
	gone := cluster(func(c *recovery.Cluster) { *c = recovery.Cluster{} })
	silent := cluster(func(c *recovery.Cluster) { *c = recovery.Cluster{Silent: "connection refused"} })
	for name, test := range map[string]struct {
		changes []change
		want    recovery.Action
	}{
		"in the middle":       {[]change{drained(func(*v1beta1.DrainRecord) {}), failing}, recovery.ResumeDrained},
		"after it":            {[]change{ended(v1beta1.DrainComplete), failing}, recovery.ResumeDrained},
		"after its time":      {[]change{ended(v1beta1.DrainTimedOut), failing}, recovery.ResumeDrained},
		"nothing was touched": {[]change{ended(v1beta1.DrainNothing), failing}, recovery.StoreReport},
		"not drained":         {[]change{known, failing}, recovery.StoreReport},
		"being deleted":       {[]change{ended(v1beta1.DrainComplete), requested, deleting, failing}, recovery.StoreReport},
		"deleted":             {[]change{ended(v1beta1.DrainComplete), requested, gone, failing}, recovery.StoreReport},
		"never sent":          {[]change{ended(v1beta1.DrainComplete), requested, failing}, recovery.ResumeDrained},
		"unknown":             {[]change{ended(v1beta1.DrainComplete), requested, silent, failing}, recovery.ResumeDrained},
		"done":                {[]change{ended(v1beta1.DrainComplete), failing, func(o *recovery.Observation) { teardown.RecordResumed(o.Run, nil, t0) }}, recovery.StoreReport},
		"in vain":             {[]change{ended(v1beta1.DrainComplete), failing, func(o *recovery.Observation) { teardown.RecordResumed(o.Run, errors.New("dead"), t0) }}, recovery.StoreReport},
	} {
		if d := Next(in(tearingDown, v1beta1.PhaseTeardown, test.changes...)); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

func TestRecordDrain(t *testing.T) {
	o := in(tearingDown, v1beta1.PhaseTeardown, known)
	entries := []drain.Entry{{Kind: drain.LoadBalancer, ID: "192.0.2.1", Object: "Service shop/web"}, {Kind: drain.Volume, ID: "csi vol-1", Object: "PersistentVolume v", Kept: true}}
	teardown.RecordSurvey(o.Run, teardown.Surveyed{Needed: true, Newest: t0, Ledger: entries}, t0)
	record := o.Run.Status.Deletion.Drain
	if record.Found != 2 || record.FinishedAt != nil || !record.Newest.Equal(&metav1.Time{Time: t0}) {
		t.Errorf("surveyed: %+v", record)
	}
	teardown.RecordDrain(o.Run, drain.Outcome{Complete: true, Left: entries[1:]}, t0)
	if record.Outcome != v1beta1.DrainComplete || record.LeftCount != 1 || record.Left[0].ID != "csi vol-1" || !strings.HasPrefix(record.Message, "1 of 2 ") {
		t.Errorf("drained: %+v", record)
	}
	o.Cluster = recovery.Cluster{}
	if d := teardown.DeleteCluster(o, o.Run.Status.Previous); d.Action != recovery.Advance || !strings.Contains(d.Message, "released; kept on purpose (1): Volume csi vol-1") {
		t.Errorf("%+v", d)
	}

	teardown.RecordSurvey(o.Run, teardown.Surveyed{Needed: true, Ledger: entries}, t0)
	record = o.Run.Status.Deletion.Drain
	teardown.RecordDrain(o.Run, drain.Outcome{Unreadable: true, Waiting: "the cluster to answer"}, t0)
	if record.Outcome != v1beta1.DrainTimedOut || record.LeftCount != 2 || !strings.HasPrefix(record.Message, "0 of 2 ") {
		t.Errorf("never seen again: %+v", record)
	}

	many := make([]drain.Entry, 100)
	teardown.RecordDrain(o.Run, drain.Outcome{Waiting: "Service shop/web to be released", Left: many, Refused: []string{"Service shop/web: Forbidden"}}, t0)
	if record.Outcome != v1beta1.DrainTimedOut || record.LeftCount != 100 || len(record.Left) != teardown.MaxLeft ||
		!strings.Contains(record.Message, "Service shop/web to be released") || !strings.Contains(record.Message, "Forbidden") {
		t.Errorf("out of time: %+v", record)
	}
}

// TestDataOutside checks for each loss policy whether data outside of a cluster may be deleted.
func TestDataOutside(t *testing.T) {
	orders, pictures := manifests.ID{Group: "rds.aws.upbound.io", Kind: "Instance", Name: "orders"}, manifests.ID{Group: "s3.services.k8s.aws", Kind: "Bucket", Namespace: "shop", Name: "pictures"}
	for _, policy := range []v1beta1.Disposable{"", v1beta1.DisposableObjectsAndVolumes} {
		o := in(tearingDown, v1beta1.PhaseTeardown, known)
		l := &o.Run.Status.Pinned.Plan.Teardown.Loss
		o.Run.Status.Pinned.Plan.Teardown.Disposable = policy
		l.Waivers = []v1beta1.LossWaiver{
			{Object: v1beta1.ObjectPattern{Kind: "Instance"}, Reason: "empty every morning", Until: metav1.NewTime(t0.Add(time.Hour))},
			{Object: v1beta1.ObjectPattern{Name: "*"}, Reason: "names no kind", Until: metav1.NewTime(t0.Add(time.Hour))},
		}
		m := teardown.DrainMandate(o.Run, t0)
		if !m.MayLose(orders) || m.MayLose(pictures) {
			t.Errorf("%s: orders may go %t, pictures %t", policy, m.MayLose(orders), m.MayLose(pictures))
		}
		if teardown.DrainMandate(o.Run, t0.Add(2*time.Hour)).MayLose(orders) {
			t.Errorf("%s: orders may go when the waiver is over", policy)
		}
	}
	if o := in(drilling, v1beta1.PhaseCleanup, known); !teardown.DrainMandate(o.Run, t0).Drill {
		t.Error("a drill may delete what the live cluster uses")
	}
}

// TestNothingIsLeft checks that the message says "nothing is left" only if that is known.
func TestNothingIsLeft(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryRun)
		want   bool
	}{
		"all was released": {func(r *v1beta1.RecoveryRun) {
			r.Status.Deletion.Drain = &v1beta1.DrainRecord{Outcome: v1beta1.DrainComplete}
		}, true},
		"a machine runs on": {func(r *v1beta1.RecoveryRun) {
			r.Status.Deletion.Drain = &v1beta1.DrainRecord{Outcome: v1beta1.DrainTimedOut, LeftCount: 1}
		}, false},
		"it did not answer": {func(r *v1beta1.RecoveryRun) {
			r.Status.Deletion.Drain = &v1beta1.DrainRecord{Outcome: v1beta1.DrainUnreachable}
		}, false},
		"not drained":        {func(r *v1beta1.RecoveryRun) { r.Status.Pinned.Plan.Teardown.Drain.Policy = v1beta1.DrainSkip }, false},
		"a borrowed network": {func(r *v1beta1.RecoveryRun) { r.Status.Pinned.Borrowed = "vpc-0123abcd" }, false},
	} {
		o := in(tearingDown, v1beta1.PhaseTeardown, known)
		test.change(o.Run)
		o.Cluster = recovery.Cluster{}
		if d := teardown.DeleteCluster(o, o.Run.Status.Previous); d.Action != recovery.Advance || strings.Contains(d.Message, "nothing is left") != test.want {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
