package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

const bot = "system:serviceaccount:ci:bot"

// scheduledBy gives the run a schedule that this user last changed.
func scheduledBy(user string) change {
	return func(o *recovery.Observation) {
		o.Run.Spec.RequestedBy = "system:serviceaccount:refloat-system:refloat-scheduler"
		o.Run.Spec.Schedule = &v1beta1.ScheduledTime{Name: "nightly", Authors: []string{user}}
	}
}

func requestedAs(user string) change {
	return func(o *recovery.Observation) { o.Run.Spec.RequestedBy = user }
}

// promotedFromQA gives the plan promotedFrom and a commit that was set by hand.
func promotedFromQA(o *recovery.Observation) {
	o.Run.Status.Pinned.Plan.Source.PromotedFrom, o.Run.Status.Pinned.Unpromoted = &v1beta1.PromotedFrom{Plan: "qa"}, "it names no point"
}

func planChangedBy(user string) change {
	return func(o *recovery.Observation) { o.Run.Status.Pinned.PlanAuthors = []string{user} }
}

func promotedBy(user string) change {
	return func(o *recovery.Observation) { o.Run.Status.Pinned.PromotedBy = user }
}

// restoredBy makes a user the last author of the plan and the schedule, as a restore does.
func restoredBy(user string) change {
	return func(o *recovery.Observation) {
		if p := o.Run.Status.Pinned; p.PlanAuthors != nil {
			p.PlanAuthors = slices.Insert(p.PlanAuthors, 0, user)
		}
		if s := o.Run.Spec.Schedule; s != nil {
			s.Authors = slices.Insert(s.Authors, 0, user)
		}
	}
}

func naming(accounts ...string) change {
	return func(o *recovery.Observation) { o.Run.Status.Pinned.Plan.Teardown.ServiceAccounts = accounts }
}

// TestOneAccountAlone tries the ways in which one account could both request and approve a run.
func TestOneAccountAlone(t *testing.T) {
	for name, test := range map[string]struct {
		changes []change
		want    recovery.Action
		says    string
	}{
		"own schedule":               {[]change{scheduledBy("ada"), approvedBy("ada")}, recovery.Wait, "ada last changed RecoverySchedule nightly"},
		"another's schedule":         {[]change{scheduledBy("ada"), approvedBy("grace")}, recovery.TakeApproval, ""},
		"schedule of unknown author": {[]change{scheduledBy(""), approvedBy("grace")}, recovery.Fail, "has no annotation refloat.dev/changed-by"},
		"schedule of an account":     {[]change{scheduledBy(bot), approvedBy("grace")}, recovery.Fail, "service account ci/bot last changed RecoverySchedule nightly"},
		"schedule of a named one":    {[]change{scheduledBy(bot), naming("ci/bot"), approvedBy("grace")}, recovery.TakeApproval, ""},
		"through a service account":  {[]change{approvedBy(bot)}, recovery.Wait, "service account ci/bot cannot approve"},
		"in other letters":           {[]change{approvedBy(strings.ToUpper(bot))}, recovery.Wait, "cannot approve"},
		"named by another user":      {[]change{naming("ci/bot"), planChangedBy("grace"), approvedBy(bot)}, recovery.TakeApproval, ""},
		"named by the requester":     {[]change{naming("ci/bot"), planChangedBy("ada"), approvedBy(bot)}, recovery.Wait, "ada requested the run and last changed"},
		"requested by an account":    {[]change{requestedAs(bot), approvedBy("grace")}, recovery.Fail, "several users can act as it"},
		"requested by a named one":   {[]change{requestedAs(bot), naming("ci/bot"), approvedBy("grace")}, recovery.TakeApproval, ""},
		"named, and used for both":   {[]change{requestedAs(bot), naming("ci/bot"), approvedBy(bot)}, recovery.Wait, "requested the run"},
		"changed the plan's rules":   {[]change{planChangedBy("grace"), approvedBy("grace")}, recovery.Wait, "grace last changed spec.teardown"},
		"promoted the commit":        {[]change{planChangedBy("lin"), promotedBy("grace"), approvedBy("Grace")}, recovery.Wait, "Grace last changed the promoted commit"},
		"own rules, then promoted":   {[]change{planChangedBy("lin"), promotedBy("grace"), approvedBy("lin")}, recovery.Wait, "other than ada and lin and grace"},
		"own account, promoted":      {[]change{naming("ci/bot"), planChangedBy("ada"), promotedBy("grace"), approvedBy(bot)}, recovery.Wait, "ada requested the run and last changed"},
		"promoted by the requester":  {[]change{naming("ci/bot"), planChangedBy("lin"), promotedBy("ada"), approvedBy(bot)}, recovery.TakeApproval, ""},
		"commit set by hand":         {[]change{promotedFromQA}, recovery.Wait, "was set by hand"},
		"a third user":               {[]change{planChangedBy("grace"), approvedBy("lin")}, recovery.TakeApproval, ""},
		"own plan, restored":         {[]change{planChangedBy("grace"), restoredBy("root"), approvedBy("Grace")}, recovery.Wait, "other than ada and root and grace"},
		"own schedule, restored":     {[]change{scheduledBy("ada"), restoredBy("root"), approvedBy("ada")}, recovery.Wait, "before the management cluster was restored"},
		"own account, restored":      {[]change{naming("ci/bot"), planChangedBy("ada"), restoredBy("root"), approvedBy(bot)}, recovery.Wait, "ada requested the run and last changed"},
		"by an account, restored":    {[]change{scheduledBy(bot), restoredBy("root"), approvedBy("grace")}, recovery.Fail, "service account ci/bot is in the annotation"},
		"a third user, restored":     {[]change{scheduledBy("ada"), planChangedBy("grace"), restoredBy("root"), approvedBy("lin")}, recovery.TakeApproval, ""},
		"names prove nothing":        {[]change{approvedBy("grace"), func(o *recovery.Observation) { o.Unproven = "a policy is missing" }}, recovery.Wait, "approvals do not count now: a policy is missing"},
		"a proposal, by any user":    {[]change{proposal, planChangedBy("grace"), approvedBy("grace")}, recovery.TakeApproval, ""},
		"a proposal, by an account":  {[]change{proposal, approvedBy(bot)}, recovery.Wait, "cannot approve"},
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

// TestTakenApprovalNeedsThePolicies checks that an approval no longer counts once user names are
// not verified.
func TestTakenApprovalNeedsThePolicies(t *testing.T) {
	taken := func(o *recovery.Observation) {
		recovery.Current(o.Run).Name = v1beta1.PhaseTeardown
		o.Run.Status.Approval.Name, o.Run.Status.Approval.ApprovedBy, o.Run.Status.Approval.ApprovedAt = "yes-grace", "grace", recovery.Micro(t0)
	}
	if d := Next(in(rebuilding, v1beta1.PhaseTeardown, asking, approvedBy("grace"), taken)); d.Action != recovery.RecordDelete {
		t.Fatalf("decided %+v", d)
	}
	if d := Next(in(rebuilding, v1beta1.PhaseTeardown, asking, approvedBy("grace"), taken, rejectedBy("lin"))); d.Action != recovery.Fail {
		t.Errorf("after a late rejection: decided %+v", d)
	}
	d := Next(in(rebuilding, v1beta1.PhaseTeardown, asking, approvedBy("grace"), taken, func(o *recovery.Observation) { o.Unproven = "a policy is missing" }))
	if d.Action != recovery.Fail || d.Failure.Reason != "ApprovalRequired" || !strings.Contains(d.Failure.Message, "a policy is missing") {
		t.Errorf("decided %+v, %+v", d, d.Failure)
	}
}

// TestOverrideNeedsThePolicies checks that overrides do not count while user names are not
// verified. Otherwise every user who may start a run could ignore holds.
func TestOverrideNeedsThePolicies(t *testing.T) {
	overriding := func(o *recovery.Observation) { o.Run.Spec.Overrides = []v1beta1.Override{v1beta1.OverrideHolds} }
	held := hold(t0.Add(2 * time.Minute))
	if d := Next(in(tearingDown, v1beta1.PhaseTeardown, held, overriding)); d.Action != recovery.RecordDelete {
		t.Errorf("with the policies: %+v", d)
	}
	d := Next(in(tearingDown, v1beta1.PhaseTeardown, held, overriding, func(o *recovery.Observation) { o.Unproven = "a policy is missing" }))
	if d.Action != recovery.Fail || d.Failure.Reason != "ApprovalRequired" || !strings.Contains(d.Failure.Message, "spec.overrides does not count") {
		t.Errorf("without: %+v", d)
	}
}

// TestDemandOfTheController checks that the demand counts whatever the plan sets, even if it is newer
// than the run. If the plan names service accounts, too, only those in both lists count.
func TestDemandOfTheController(t *testing.T) {
	d := &recovery.Demand{ServiceAccounts: []string{"ci/bot"}}
	o := in(rebuilding, v1beta1.PhaseTeardown)
	o.Run.Status.Pinned.Plan.Teardown = v1beta1.TeardownPolicy{Policy: v1beta1.TeardownAllowed, ServiceAccounts: []string{"fleet/default"}}
	o.Demand = d
	if late := Next(o); late.Action != recovery.Fail || late.Failure.Reason != "ApprovalRequired" || !strings.Contains(late.Failure.Message, "--require-approval") {
		t.Errorf("a run without approval: %+v", late)
	}
	if drilled := Next(in(drilling, v1beta1.PhaseCleanup, func(o *recovery.Observation) { o.Demand = d })); drilled.Action != recovery.RecordDelete {
		t.Errorf("a drill deletes what it made: %+v", drilled)
	}
	consent.RecordDemand(o.Run, d)
	if rules := o.Run.Status.Pinned.Plan.Teardown; !recovery.NeedsApproval(o.Run) || !slices.Equal(rules.ServiceAccounts, d.ServiceAccounts) {
		t.Errorf("pinned %+v", rules)
	}
	o.Run.Status.Pinned.Plan.Teardown.ServiceAccounts = []string{"ci/bot", "fleet/default"}
	if consent.RecordDemand(o.Run, d); !slices.Equal(o.Run.Status.Pinned.Plan.Teardown.ServiceAccounts, d.ServiceAccounts) {
		t.Errorf("pinned %+v", o.Run.Status.Pinned.Plan.Teardown)
	}
	o.Run.Status.Pinned.Plan.Teardown.Policy = v1beta1.TeardownForbidden
	if consent.RecordDemand(o.Run, d); o.Run.Status.Pinned.Plan.Teardown.Policy != v1beta1.TeardownForbidden {
		t.Error("the demand allows what the plan forbids")
	}
}
