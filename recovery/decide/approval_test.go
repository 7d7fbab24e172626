package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// asking turns a run that is about to delete a cluster into one that waits for approval.
func asking(o *recovery.Observation) {
	recovery.Current(o.Run).Name = v1beta1.PhaseApproval
	o.Run.Status.Pinned.Plan.Teardown.Policy = v1beta1.TeardownNeedsApproval
	o.Run.Spec.RequestedBy = "ada"
	o.Run.Status.Approval = &v1beta1.ApprovalRecord{Digest: recovery.ApprovalDigest(o.Run)}
	o.Cluster = alive(string(o.Run.Status.Previous.UID))
}

// approvedBy adds an approval that counts, with changes.
func approvedBy(user string, changes ...func(*v1beta1.RunApproval)) change {
	return func(o *recovery.Observation) {
		a := v1beta1.RunApproval{Name: "yes-" + user}
		a.Spec = v1beta1.RunApprovalSpec{
			RunRef: v1beta1.RunReference{Name: o.Run.Name}, Digest: o.Run.Status.Approval.Digest, ApprovedBy: user,
		}
		for _, change := range changes {
			change(&a)
		}
		o.Approvals = append(o.Approvals, a)
	}
}

func ofAnEarlierRun(o *recovery.Observation) { o.Approvals[0].Spec.Digest = "sha256:0" }

func rejectedBy(user string) change {
	return approvedBy(user, func(a *v1beta1.RunApproval) { a.Spec.Rejected, a.Spec.Reason = true, "it is alive" })
}

func hold(until time.Time, changes ...func(*v1beta1.Hold)) change {
	return func(o *recovery.Observation) {
		h := v1beta1.Hold{Namespace: "fleet", Name: "load-test", Spec: v1beta1.HoldSpec{Reason: "a load test runs", Until: new(metav1.NewTime(until))}}
		for _, change := range changes {
			change(&h)
		}
		o.Holds = append(o.Holds, h)
	}
}

func TestApproval(t *testing.T) {
	expired := metav1.NewTime(t0.Add(time.Minute)) // now
	later := metav1.NewTime(t0.Add(time.Minute + time.Second))
	for name, test := range map[string]struct {
		changes []change
		want    recovery.Action
		says    string
	}{
		"no approval":                 {nil, recovery.Wait, "a user other than ada to approve the deletion of Cluster dev: refloat run approve"},
		"another user":                {[]change{approvedBy("grace")}, recovery.TakeApproval, ""},
		"the requester":               {[]change{approvedBy("ada")}, recovery.Wait, "yes-ada does not count: ada requested the run"},
		"the same in capitals":        {[]change{approvedBy("ADA")}, recovery.Wait, "ADA requested the run"},
		"another digest":              {[]change{approvedBy("grace", func(a *v1beta1.RunApproval) { a.Spec.Digest = "sha256:0" })}, recovery.Wait, "it does not match what the run is about to do"},
		"another cluster":             {[]change{approvedBy("grace"), otherPrevious, asking}, recovery.Wait, "it does not match"},
		"expired":                     {[]change{approvedBy("grace", func(a *v1beta1.RunApproval) { a.Spec.ExpiresAt = &expired })}, recovery.Wait, "expired at"},
		"not yet expired":             {[]change{approvedBy("grace", func(a *v1beta1.RunApproval) { a.Spec.ExpiresAt = &later })}, recovery.TakeApproval, ""},
		"being deleted":               {[]change{approvedBy("grace", func(a *v1beta1.RunApproval) { a.DeletionTimestamp = &later })}, recovery.Wait, "being deleted"},
		"one of two counts":           {[]change{approvedBy("ada"), approvedBy("grace")}, recovery.TakeApproval, ""},
		"requester not known":         {[]change{approvedBy("grace"), func(o *recovery.Observation) { o.Run.Spec.RequestedBy = "" }}, recovery.Fail, "spec.requestedBy of the run is not set"},
		"the plan is changed since":   {[]change{approvedBy("grace"), func(o *recovery.Observation) { o.Run.Status.Approval.Digest = "sha256:edited" }}, recovery.Wait, "it does not match"},
		"cluster replaced":            {[]change{approvedBy("grace"), cluster(func(c *recovery.Cluster) { c.UID = "third" })}, recovery.Fail, "is not the one that the run recorded"},
		"rejected":                    {[]change{approvedBy("grace"), rejectedBy("lin")}, recovery.Fail, "rejected by lin: it is alive; nothing was deleted"},
		"rejected by the requester":   {[]change{rejectedBy("ada")}, recovery.Fail, "rejected by ada"},
		"rejected, name not checked":  {[]change{rejectedBy("lin"), func(o *recovery.Observation) { o.Unproven = "no policy" }}, recovery.Fail, "did not verify this name"},
		"an earlier run was rejected": {[]change{rejectedBy("lin"), ofAnEarlierRun}, recovery.Wait, "it is a rejection"},
		"cluster gone":                {[]change{approvedBy("grace"), gone()}, recovery.TakeApproval, ""},
		"held":                        {[]change{approvedBy("grace"), hold(t0.Add(time.Hour))}, recovery.Fail, "Hold fleet/load-test protects cluster dev"},
		"status was edited":           {[]change{approvedBy("grace"), func(o *recovery.Observation) { o.Run.Status.Approval = nil }}, recovery.Fail, "its status was edited"},
		"long after the limit":        {[]change{func(o *recovery.Observation) { o.Now = t0.Add(25 * time.Hour) }}, recovery.Fail, "Approval did not end within 24h"},
	} {
		t.Run(name, func(t *testing.T) {
			d := Next(in(rebuilding, v1beta1.PhaseTeardown, append([]change{asking}, test.changes...)...))
			text := d.Waiting
			if d.Failure != nil {
				text = d.Failure.Message
			}
			if step(d) != test.want || !strings.Contains(text, test.says) {
				t.Errorf("decided %s, it says %q", d.Action, text)
			}
		})
	}
}

// TestDigestOfAnApproval changes everything that a user approves, one after the other.
func TestDigestOfAnApproval(t *testing.T) {
	digest := func(change func(*v1beta1.RecoveryRun)) string {
		o := in(rebuilding, v1beta1.PhaseTeardown)
		change(o.Run)
		return recovery.ApprovalDigest(o.Run)
	}
	first := digest(func(*v1beta1.RecoveryRun) {})
	if again := digest(func(*v1beta1.RecoveryRun) {}); again != first {
		t.Error("it is another digest each time")
	}
	for name, change := range map[string]func(*v1beta1.RecoveryRun){
		"run":       func(r *v1beta1.RecoveryRun) { r.UID = "another" },
		"operation": func(r *v1beta1.RecoveryRun) { r.Spec.Operation = tearingDown },
		"plan":      func(r *v1beta1.RecoveryRun) { r.Status.Pinned.PlanUID = "another" },
		"its edit":  func(r *v1beta1.RecoveryRun) { r.Status.Pinned.PlanGeneration++ },
		"commit":    func(r *v1beta1.RecoveryRun) { r.Status.Pinned.Commit = "another" },
		"rendering": func(r *v1beta1.RecoveryRun) { r.Status.Pinned.RenderDigest = "another" },
		"manifests": func(r *v1beta1.RecoveryRun) { r.Status.Pinned.ClusterDigest = "another" },
		"cluster":   func(r *v1beta1.RecoveryRun) { r.Status.Previous.UID = "another" },
	} {
		if digest(change) == first {
			t.Errorf("another %s has the same digest", name)
		}
	}
}

func TestHeldBack(t *testing.T) {
	soon := t0.Add(2 * time.Minute)
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"held":                     {in(tearingDown, v1beta1.PhaseTeardown, hold(soon)), recovery.Fail},
		"rebuild held":             {in(rebuilding, v1beta1.PhaseTeardown, hold(soon)), recovery.Fail},
		"over":                     {in(tearingDown, v1beta1.PhaseTeardown, hold(t0.Add(time.Minute))), recovery.RecordDelete},
		"in the past":              {in(tearingDown, v1beta1.PhaseTeardown, hold(t0)), recovery.RecordDelete},
		"being lifted":             {in(tearingDown, v1beta1.PhaseTeardown, hold(soon, func(h *v1beta1.Hold) { h.DeletionTimestamp = &metav1.Time{Time: t0} })), recovery.RecordDelete},
		"overridden":               {in(tearingDown, v1beta1.PhaseTeardown, hold(soon), func(o *recovery.Observation) { o.Run.Spec.Overrides = []v1beta1.Override{v1beta1.OverrideHolds} }), recovery.RecordDelete},
		"deletion recorded before": {in(tearingDown, v1beta1.PhaseTeardown, requested, hold(soon)), recovery.Fail},
		"deletion sent before":     {in(tearingDown, v1beta1.PhaseTeardown, requested, hold(soon), cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.Wait},
		"cleanup of a drill":       {in(drilling, v1beta1.PhaseCleanup, hold(soon)), recovery.RecordDelete},
	} {
		d := Next(test.o)
		if want := map[bool]int{true: 1}[name == "overridden"]; len(consent.Overridden(test.o)) != want {
			t.Errorf("%s: overridden %+v", name, consent.Overridden(test.o))
		}
		if step(d) != test.want || d.Action == recovery.Fail && d.Failure.Reason != "Held" {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

// TestHoldInAFailover checks that a hold protects a cluster that answers, but not a dead one.
func TestHoldInAFailover(t *testing.T) {
	for _, answered := range []bool{false, true} {
		o := in(tearingDown, v1beta1.PhaseApproval, hold(t0.Add(time.Hour)))
		o.Run.Spec.Operation, o.Run.Spec.Failover = v1beta1.OperationFailover, &v1beta1.FailoverRequest{}
		o.Run.Spec.Expect.State = v1beta1.ExpectDead
		o.Run.Status.Failover = &v1beta1.FailoverRecord{FromAlive: answered}
		if d := consent.HeldBack(o); (d != nil) != answered || d != nil && d.Failure.Reason != v1beta1.ReasonHeld {
			t.Errorf("answered %t: %+v", answered, d)
		}
	}
}

func otherPrevious(o *recovery.Observation) {
	o.Run.Spec.Expect.ClusterUID, o.Run.Status.Previous.UID = "x", "x"
}
