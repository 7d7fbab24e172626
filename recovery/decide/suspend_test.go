package decide

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/steps"
)

func cancelled(o *recovery.Observation) {
	o.Run.Spec.Cancel = &v1alpha1.Cancellation{Reason: "wrong cluster"}
}
func halted(o *recovery.Observation)   { o.Run.Spec.Suspend = true }
func standing(o *recovery.Observation) { RecordSuspend(o.Run, t0) }

func TestCancelled(t *testing.T) {
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"queued":              {in(rebuild, "", unstarted, cancelled), recovery.Fail, "wrong cluster"},
		"behind another run":  {in(rebuild, "", unstarted, cancelled, lock(recovery.LockTaken)), recovery.Fail, "wrong cluster"},
		"in preflight":        {in(rebuild, v1alpha1.PhasePreflight, cancelled), recovery.Fail, "wrong cluster"},
		"before the deletion": {in(teardown, v1alpha1.PhaseTeardown, cancelled), recovery.Fail, "was cancelled: wrong cluster"},
		"after it was sent":   {in(teardown, v1alpha1.PhaseTeardown, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 }), cancelled), recovery.Fail, "the deletion of Cluster dev has begun and continues"},
		"after it was done":   {in(rebuild, v1alpha1.PhaseProvision, requested, cancelled), recovery.Fail, "; the old Cluster dev was deleted"},
		"in the waves":        {in(rebuild, v1alpha1.PhaseWaves, cancelled), recovery.Fail, "wrong cluster"},
		"suspended":           {in(rebuild, v1alpha1.PhaseWaves, halted, standing, cancelled), recovery.Fail, "wrong cluster"},
		"a drill":             {in(drilling, v1alpha1.PhaseWaves, cancelled), recovery.Fail, "wrong cluster"},
		"a drill, after":      {in(drilling, v1alpha1.PhaseWaves, cancelled, failedIn(v1alpha1.PhaseWaves)), recovery.CleanUp, ""},
		"a drill cleans up":   {in(drilling, v1alpha1.PhaseCleanup, cancelled), recovery.RecordDelete, ""},
		"verified":            {in(rebuild, v1alpha1.PhaseVerify, recovered, cancelled, func(o *recovery.Observation) { o.Now = t0 }), recovery.MarkApplied, ""},
		"finished":            {in(rebuild, "", finished, cancelled, finalReport), recovery.InformPlan, ""},
	} {
		d := Next(test.o)
		if d.Action != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
		if d.Action == recovery.Fail && (d.Failure.Reason != "Cancelled" || !strings.Contains(d.Failure.Message, test.says)) {
			t.Errorf("%s: failure %+v", name, d.Failure)
		}
	}
}

// TestRequestsExpire makes a run wait for its turn for a day, and changes its plan in that time.
func TestRequestsExpire(t *testing.T) {
	requested := func(ago time.Duration) change {
		return func(o *recovery.Observation) { o.Run.CreationTimestamp = metav1.NewTime(o.Now.Add(-ago)) }
	}
	meant := func(cluster string) change { return func(o *recovery.Observation) { o.Run.Spec.Cluster = cluster } }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want string
	}{
		"in time":                      {in(teardown, "", unstarted, requested(23*time.Hour), lock(recovery.LockTaken)), ""},
		"too old":                      {in(teardown, "", unstarted, requested(24*time.Hour), lock(recovery.LockTaken)), "NotStarted"},
		"too old, lock free":           {in(teardown, "", unstarted, requested(48*time.Hour), lock(recovery.LockFree)), "NotStarted"},
		"took the lock, then was idle": {in(teardown, "", unstarted, requested(48*time.Hour), lock(recovery.LockMine)), "NotStarted"},
		"as confirmed":                 {in(teardown, "", unstarted, requested(time.Hour), meant("dev")), ""},
		"another cluster":              {in(teardown, "", unstarted, requested(time.Hour), meant("dev-eu")), "PlanChanged"},
	} {
		got := ""
		if d := Next(test.o); d.Failure != nil {
			got = d.Failure.Reason
		}
		if got != test.want {
			t.Errorf("%s: failure %q, want %q", name, got, test.want)
		}
	}
}

func TestSuspended(t *testing.T) {
	inVain := func(o *recovery.Observation) { steps.RecordResumed(o.Run, errors.New("refused"), t0) }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"queued":                   {in(rebuild, "", unstarted, halted, lock(recovery.LockFree)), recovery.Wait},
		"about to be":              {in(rebuild, v1alpha1.PhaseWaves, halted), recovery.Suspend},
		"before the deletion":      {in(teardown, v1alpha1.PhaseTeardown, halted), recovery.Suspend},
		"stands":                   {in(rebuild, v1alpha1.PhaseWaves, halted, standing), recovery.Wait},
		"stands beyond all limits": {in(rebuild, v1alpha1.PhaseWaves, halted, standing, func(o *recovery.Observation) { o.Now = t0.Add(1000 * time.Hour) }), recovery.Wait},
		"to go on":                 {in(rebuild, v1alpha1.PhaseWaves, standing), recovery.Resume},
		"failed":                   {in(rebuild, v1alpha1.PhaseWaves, halted, failedIn(v1alpha1.PhaseWaves), finalReport), recovery.Finish},
		"failed while it stood":    {in(rebuild, v1alpha1.PhaseWaves, halted, standing, failedIn(v1alpha1.PhaseWaves)), recovery.Resume},
		"cleanup of a drill":       {in(drilling, v1alpha1.PhaseCleanup, halted), recovery.Suspend},
		"between drain and end":    {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), halted), recovery.Suspend},
		"drained, and works again": {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), halted, standing), recovery.ResumeDrained},
		"to go on, but drained":    {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), standing), recovery.ResumeDrained},
		"it could not be started":  {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), inVain, standing), recovery.Fail},
		"nor is it there any more": {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), inVain, standing, gone()), recovery.Resume},
		"nothing was stopped":      {in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainNothing), halted, standing), recovery.Wait},
		"another process has it":   {in(rebuild, v1alpha1.PhaseWaves, halted, func(o *recovery.Observation) { o.Claimed = 0 }), recovery.Claim},
	} {
		if d := Next(test.o); d.Action != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

// TestSuspendedInAFence checks that users may keep working in a living old cluster until a hook
// stops it.
func TestSuspendedInAFence(t *testing.T) {
	graceful := func(o *recovery.Observation) { o.Run.Spec.Failover.Mode = v1alpha1.FailoverGraceful }
	deletes := record(func(f *v1alpha1.FailoverRecord) {
		f.Policy.Fence.Method, f.Policy.Fence.Hook = v1alpha1.FenceDelete, nil
	})
	waived := record(func(f *v1alpha1.FailoverRecord) { f.Fence = &v1alpha1.FenceRecord{Outcome: v1alpha1.FenceWaived} })
	drain := ended(v1alpha1.DrainComplete)
	for name, test := range map[string]struct {
		changes []change
		want    recovery.Action
	}{
		"drained":           {[]change{deletes, drain}, recovery.ResumeDrained},
		"stopped by a hook": {[]change{answered("fence"), drain}, recovery.Wait},
		"given up for dead": {[]change{deletes, drain, waived}, recovery.Wait},
	} {
		if d := Next(takingOver(v1alpha1.PhaseFence, append([]change{epoch, graceful, halted, standing}, test.changes...)...)); d.Action != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
	o := takingOver(v1alpha1.PhaseFence, epoch, graceful, deletes, standing)
	RecordResume(o.Run, t0.Add(72*time.Hour))
	if o.Now = t0.Add(72 * time.Hour); Next(o).Action != recovery.PreviewLoss {
		t.Errorf("after three days it decides %+v", Next(o))
	}
}

// TestSuspendedTeardownChecksAgain suspends a teardown whose cluster was drained. Before it continues, it
// checks what users created in that time, and whether the approval has expired.
func TestSuspendedTeardownChecksAgain(t *testing.T) {
	later := t0.Add(72 * time.Hour)
	restarted := func(o *recovery.Observation) { steps.RecordResumed(o.Run, nil, t0) }
	for name, drain := range map[string][]change{
		"drained": {ended(v1alpha1.DrainComplete), restarted}, "in the middle": {drained(func(*v1alpha1.DrainRecord) {}), restarted}, "nothing to drain": {ended(v1alpha1.DrainNothing)},
	} {
		o := in(teardown, v1alpha1.PhaseTeardown, append(drain, standing)...)
		if d := Next(o); d.Action != recovery.Resume {
			t.Errorf("%s: decided %+v, want to go on", name, d)
		}
		RecordResume(o.Run, later)
		o.Now = later
		if d := Next(o); d.Action != recovery.PreviewLoss {
			t.Errorf("%s: decided %+v, want to look again", name, d)
		}
	}
	o := in(teardown, v1alpha1.PhaseTeardown, ended(v1alpha1.DrainComplete), requested, standing)
	if RecordResume(o.Run, later); o.Run.Status.Previous.Drain == nil {
		t.Error("the record of a drain went, although the cluster is being deleted")
	}
}

// TestSuspendedTimeDoesNotCount checks that a suspension extends the limits.
func TestSuspendedTimeDoesNotCount(t *testing.T) {
	o := in(rebuild, v1alpha1.PhaseBootstrap)
	before := recovery.Deadline(o.Run)
	for range 2 {
		RecordSuspend(o.Run, t0.Add(time.Minute))
		RecordResume(o.Run, t0.Add(time.Hour+time.Minute))
	}
	if got := recovery.Deadline(o.Run).Sub(before); got != 2*time.Hour {
		t.Errorf("the limit moved by %s", got)
	}
	if o.Run.Status.SuspendedAt != nil {
		t.Error("it still stands")
	}
	// A clock that was set back does not shorten them.
	RecordSuspend(o.Run, t0.Add(time.Hour))
	RecordResume(o.Run, t0.Add(-10*time.Hour))
	if got := recovery.Deadline(o.Run); got.Before(before) {
		t.Errorf("the limit went back to %s", got)
	}
}
