package queue

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// AfterOthers applies spec.after to a run that has not started. It returns what the run waits for, or why it must not
// start; both are zero if it may. A user gets an answer at once unless another run is under way. Schedules and policies
// create their runs in any order and repeat failed ones, so theirs wait for as long as they may.
func AfterOthers(o recovery.Observation) (recovery.Decision, *recovery.Fault) {
	if o.Cycle != nil {
		return recovery.Decision{}, recovery.Faultf(v1beta1.ReasonAfterNotMet, "%v; nothing was done", o.Cycle)
	}
	var first recovery.Decision
	for _, other := range o.Others {
		wanted := "plan " + other.Name + " to be up (spec.after)"
		judge := mustBeUp
		if o.Run.IsTeardown() {
			wanted, judge = "plan "+other.Name+" to be down (its spec.after names this plan)", mustBeDown
		} else if o.Run.IsDrill() {
			wanted, judge = "the drill of plan "+other.Name+" (spec.after)", mustBeDrilled
		}
		awaited, obstacle := judge(o.Run, other)
		d := recovery.Decision{Reason: v1beta1.ReasonAfterNotMet, Waiting: wanted + ": " + obstacle}
		switch {
		case awaited != nil:
			d.Holder, d.Waiting = awaited.Name, wanted+": run "+awaited.Name+" is in progress"
		case obstacle == "":
			continue
		case !recovery.IntentOf(o.Run).Automated():
			return recovery.Decision{}, recovery.Faultf(v1beta1.ReasonAfterNotMet, "nothing was done, because the run needs %s", d.Waiting)
		}
		if first.Waiting == "" {
			first = d
		}
	}
	return first, nil
}

// mustBeUp returns the run that brings a plan up, or else why it is not up.
func mustBeUp(run *v1beta1.RecoveryRun, other recovery.OtherPlan) (awaited *v1beta1.RecoveryRun, obstacle string) {
	up := other.Cluster.Exists && !other.Outage
	runs := slices.DeleteFunc(slices.Clone(other.Runs), func(r *v1beta1.RecoveryRun) bool {
		// A queued teardown may itself wait for the plan of this run.
		return r.IsDrill() || r.IsTeardown() && r.Status.StartedAt == nil || up && idleForLong(r, run)
	})
	if awaited = firstUnfinished(runs); awaited != nil {
		return awaited, ""
	}
	return nil, whyNotUp(run, other, runs)
}

// idleForLong reports whether a run has not touched its cluster and may not do so for hours. It must not hold up a recovery.
// Scheduled runs keep their order among themselves.
func idleForLong(run, waiting *v1beta1.RecoveryRun) bool {
	if run.Status.StartedAt == nil {
		return run.Spec.Schedule != nil && waiting.Spec.Schedule == nil
	}
	return recovery.PhaseOf(run) == v1beta1.PhaseApproval && run.IsTeardown()
}

func whyNotUp(run *v1beta1.RecoveryRun, other recovery.OtherPlan, runs []*v1beta1.RecoveryRun) string {
	cluster, wake := other.Cluster, fmt.Sprintf("refloat wake %s -n %s", other.Name, run.Namespace)
	failed := failedSince(run, runs)
	switch {
	case other.Missing:
		return "that plan does not exist. Create it, or remove it from spec.after"
	case failed != nil && (!recovery.IntentOf(run).Automated() || !cluster.Exists):
		return didFail(failed)
	case cluster.Silent != "":
		return "its cluster cannot be read: " + cluster.Silent
	case !cluster.Exists || !cluster.DeletingSince.IsZero():
		return "its cluster is down. To start it: " + wake
	case other.Outage:
		return fmt.Sprintf("its cluster has an outage. See refloat status %s -n %s", other.Name, run.Namespace)
	case other.Known.Run != "" && !other.Known.Recovered:
		return fmt.Sprintf("its rebuild failed. See refloat why %s -n %s", other.Known.Run, run.Namespace)
	}
	return ""
}

// mustBeDown returns the run that deletes the cluster of a plan, or else why it is not down.
func mustBeDown(run *v1beta1.RecoveryRun, other recovery.OtherPlan) (awaited *v1beta1.RecoveryRun, obstacle string) {
	runs := slices.DeleteFunc(slices.Clone(other.Runs), func(r *v1beta1.RecoveryRun) bool {
		// A queued rebuild may itself wait for the plan of this run.
		return r.IsDrill() || !r.IsTeardown() && r.Status.StartedAt == nil
	})
	switch awaited, failed := firstUnfinished(runs), failedSince(run, runs); {
	case awaited != nil:
		return awaited, ""
	case other.Cluster.Silent != "":
		return nil, "its cluster cannot be read: " + other.Cluster.Silent
	case !other.Cluster.Exists:
		return nil, ""
	case failed != nil:
		return nil, didFail(failed)
	}
	return nil, fmt.Sprintf("its cluster is up. Delete that first: refloat teardown %s -n %s", other.Name, run.Namespace)
}

// mustBeDrilled orders the drills that users start together. A copy needs no other cluster.
func mustBeDrilled(run *v1beta1.RecoveryRun, other recovery.OtherPlan) (awaited *v1beta1.RecoveryRun, obstacle string) {
	runs := slices.DeleteFunc(slices.Clone(other.Runs), func(r *v1beta1.RecoveryRun) bool {
		return !r.IsDrill() || recovery.IntentOf(r).Automated() || recovery.IntentOf(run).Automated()
	})
	if failed := failedSince(run, runs); failed != nil {
		return nil, didFail(failed)
	}
	return firstUnfinished(runs), ""
}

// firstUnfinished returns a run that has no result yet; nil if there is none.
func firstUnfinished(runs []*v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	for _, r := range runs {
		if !r.Finished() && recovery.RecoveredAt(r) == nil && !recovery.Keeping(r) {
			return r
		}
	}
	return nil
}

// failedSince returns the newest of some runs, if it failed after another run was requested. A rebuild that was not
// needed does not count.
func failedSince(run *v1beta1.RecoveryRun, runs []*v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	if len(runs) == 0 {
		return nil
	}
	last := slices.MaxFunc(runs, func(a, b *v1beta1.RecoveryRun) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	f, ended := last.Status.Failure, last.Status.FinishedAt
	if ended == nil && (recovery.Keeping(last) || recovery.CleaningUp(last)) {
		ended = &recovery.Current(last).StartedAt
	}
	if f == nil || recovery.RecoveredAt(last) != nil || ended != nil && ended.Time.Before(run.CreationTimestamp.Time) ||
		slices.Contains([]string{v1beta1.ReasonJustRebuilt, v1beta1.ReasonOvertaken, v1beta1.ReasonClusterExists}, f.Reason) {
		return nil
	}
	return last
}

func didFail(run *v1beta1.RecoveryRun) string {
	return fmt.Sprintf("its %s failed. See refloat why %s -n %s", strings.ToLower(string(run.Spec.Operation)), run.Name, run.Namespace)
}
