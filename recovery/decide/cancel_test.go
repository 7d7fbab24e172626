package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func cancelled(o *recovery.Observation) {
	o.Run.Spec.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"}
}

func TestCancelled(t *testing.T) {
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"queued":              {in(rebuilding, "", unstarted, cancelled), recovery.Fail, "wrong cluster"},
		"behind another run":  {in(rebuilding, "", unstarted, cancelled, lock(recovery.LockTaken)), recovery.Fail, "wrong cluster"},
		"in preflight":        {in(rebuilding, v1beta1.PhasePreflight, cancelled), recovery.Fail, "wrong cluster"},
		"before the deletion": {in(tearingDown, v1beta1.PhaseTeardown, cancelled), recovery.Fail, "was cancelled: wrong cluster"},
		"after it was sent":   {in(tearingDown, v1beta1.PhaseTeardown, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 }), cancelled), recovery.Fail, "the deletion of Cluster dev has begun and continues"},
		"after it was done":   {in(rebuilding, v1beta1.PhaseProvision, requested, cancelled), recovery.Fail, "; the old Cluster dev was deleted"},
		"in the waves":        {in(rebuilding, v1beta1.PhaseWaves, cancelled), recovery.Fail, "wrong cluster"},
		"a drill":             {in(drilling, v1beta1.PhaseWaves, cancelled), recovery.Fail, "wrong cluster"},
		"a drill, after":      {in(drilling, v1beta1.PhaseWaves, cancelled, failedIn(v1beta1.PhaseWaves)), recovery.CleanUp, ""},
		"a drill cleans up":   {in(drilling, v1beta1.PhaseCleanup, cancelled), recovery.RecordDelete, ""},
		"verified":            {in(rebuilding, v1beta1.PhaseVerify, recovered, cancelled, func(o *recovery.Observation) { o.Now = t0 }), recovery.MarkApplied, ""},
		"finished":            {in(rebuilding, "", finished, cancelled, finalReport), recovery.InformPlan, ""},
	} {
		d := Next(test.o)
		if step(d) != test.want {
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
	meant := func(cluster string) change {
		return func(o *recovery.Observation) { o.Run.Spec.Expect.Cluster = cluster }
	}
	for name, test := range map[string]struct {
		o    recovery.Observation
		want string
	}{
		"in time":                      {in(tearingDown, "", unstarted, requested(23*time.Hour), lock(recovery.LockTaken)), ""},
		"too old":                      {in(tearingDown, "", unstarted, requested(24*time.Hour), lock(recovery.LockTaken)), "NotStarted"},
		"too old, lock free":           {in(tearingDown, "", unstarted, requested(48*time.Hour), lock(recovery.LockFree)), "NotStarted"},
		"took the lock, then was idle": {in(tearingDown, "", unstarted, requested(48*time.Hour), lock(recovery.LockMine)), "NotStarted"},
		"as confirmed":                 {in(tearingDown, "", unstarted, requested(time.Hour), meant("dev")), ""},
		"another cluster":              {in(tearingDown, "", unstarted, requested(time.Hour), meant("dev-eu")), "RequestRefused"},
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
