package report

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Build creates the report of a run from its current status. Objects, findings, checks and backups are not in the
// status; they are copied from an earlier report of the run, if any.
func Build(run *v1beta1.RecoveryRun, earlier *Report) *Report {
	s := run.Status
	r := &Report{
		Operation: run.Spec.Operation, Plan: run.Spec.PlanRef.Name, Namespace: run.Namespace, Run: run.Name, Reason: run.Spec.Reason,
		StartedAt: timeOf(s.StartedAt), FinishedAt: timeOf(s.FinishedAt), Phases: []Phase{}, Waves: []Wave{},
	}
	if earlier != nil {
		r.Waves, r.Verification, r.Notes, r.Truncated = earlier.Waves, earlier.Verification, earlier.Notes, earlier.Truncated
		r.Loss, r.Drilled, r.Exposure = earlier.Loss, earlier.Drilled, earlier.Exposure
		r.History, r.Unread = earlier.History, earlier.Unread
		r.Checks, r.Data, r.HoldsOverridden = earlier.Checks, earlier.Data, earlier.HoldsOverridden
		r.Origin, r.CommitTime = earlier.Origin, earlier.CommitTime
		r.Volumes, r.GitOpsSuspended = earlier.Volumes, earlier.GitOpsSuspended
	}
	if s.Loss != nil {
		r.LossUnknown = s.Loss.Unreadable
	}
	if r.Waves == nil {
		r.Waves = []Wave{}
	}
	unsure := s.Failure != nil && recovery.Deletes(s.Failure.Phase)
	if recovery.DeletionRequested(run) && !unsure {
		r.Deleted = s.Deletion.Objects
	}
	r.Calls, r.Retried, r.Traffic = s.Calls, s.Retried.DeepCopy(), TrafficNote(run)
	r.outcome(run)
	r.asked(run)
	r.pinned(run)
	r.data(run)
	for _, p := range s.Phases {
		phase := Phase{Name: p.Name, StartedAt: p.StartedAt.UTC(), FinishedAt: timeOf(p.FinishedAt), Message: p.Message}
		if p.FinishedAt != nil {
			phase.Seconds = p.FinishedAt.Sub(p.StartedAt.Time).Seconds()
		}
		if p.Paused != nil {
			phase.StoodStillSeconds = p.Paused.Seconds()
		}
		r.Phases = append(r.Phases, phase)
	}
	if r.FinishedAt != nil {
		// Compute this before objects are removed to reduce the size of the report.
		r.CriticalPath, r.Deviations = PathOf(r), DeviationsOf(r)
	}
	return r
}

// Current returns the stored report of a run if it is final, and otherwise adds the progress of the run. stored may be nil.
func Current(run *v1beta1.RecoveryRun, stored *Report) *Report {
	if stored == nil || stored.FinishedAt == nil {
		return Build(run, stored)
	}
	return stored
}

// TrafficNote says that a failover has made a cluster active without sending users there; empty for other runs.
func TrafficNote(run *v1beta1.RecoveryRun) string {
	tookOver := run.Status.Failover != nil && recovery.FailsOver(run) && recovery.RecoveredAt(run) != nil
	if !tookOver || len(recovery.SwitchCalls(run)) > 0 {
		return ""
	}
	return "the plan has no switch hook, so point DNS at the new cluster yourself"
}

func (r *Report) asked(run *v1beta1.RecoveryRun) {
	r.RequestedBy, r.Overrides = run.Spec.RequestedBy, run.Spec.Overrides
	if !run.CreationTimestamp.IsZero() {
		r.RequestedAt = new(run.CreationTimestamp.UTC())
	}
	r.Schedule, r.Proposal = run.Spec.Schedule.DeepCopy(), run.Spec.Proposal.DeepCopy()
	if a := run.Status.Approval; a != nil {
		r.Approval = &Approval{By: a.ApprovedBy, At: timeOf(a.ApprovedAt), Reason: a.Reason}
		r.Approval.Consequences = run.Status.Consequences
		if phase := recovery.Entered(run, v1beta1.PhaseApproval); phase != nil {
			r.Approval.RequestedAt = phase.StartedAt.UTC()
		}
	}
	r.HoldsOverridden, r.Blockers = holdsNamed(run.Status.OverriddenHolds, r.HoldsOverridden), run.Status.Blockers
}

// holdsNamed returns a hold for each name, with its details if they were stored.
func holdsNamed(names []string, stored []Hold) (holds []Hold) {
	for _, name := range names {
		hold := Hold{Name: name}
		if i := slices.IndexFunc(stored, func(h Hold) bool { return h.Name == name }); i >= 0 {
			hold = stored[i]
		}
		holds = append(holds, hold)
	}
	return holds
}

func (r *Report) outcome(run *v1beta1.RecoveryRun) {
	s := run.Status
	r.Outcome, r.DownSince = recovery.OutcomeOf(run), timeOf(s.DownSince)
	r.Result, r.Failure = recovery.ResultOf(run), s.Failure.DeepCopy()
	if s.StartedAt != nil && recovery.RecoveredAt(run) != nil {
		took := recovery.RecoveryTime(run).Seconds()
		r.RecoveryTimeSeconds = &took
		if s.DownSince != nil {
			r.DowntimeSeconds = new(recovery.RecoveredAt(run).Sub(s.DownSince.Time).Seconds())
		}
	}
	r.AsBefore = meta.FindStatusCondition(s.Conditions, v1beta1.ConditionRunsAsBefore).DeepCopy()
	if of := run.Spec.Drill.Rehearses; of != nil {
		r.Rehearsed = of.Name
	}
	if cleaned := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionCleanedUp); cleaned != nil {
		r.CleanedUp = new(cleaned.Status == metav1.ConditionTrue)
	}
}

func (r *Report) pinned(run *v1beta1.RecoveryRun) {
	s := run.Status
	switch {
	case s.Target != nil:
		r.Cluster, r.Simulated = s.Target.Name, s.Target.Simulated
	case s.Pinned != nil:
		r.Cluster = s.Pinned.Plan.Cluster.Name
	}
	if s.Pinned == nil {
		return
	}
	r.Commit, r.RenderDigest = s.Pinned.Commit, s.Pinned.RenderDigest
	r.Sources = s.Pinned.Sources
	if r.CommitTime != nil && s.StartedAt != nil {
		r.CommitAgeSeconds = new(max(s.StartedAt.Sub(*r.CommitTime).Seconds(), 0))
	}
	if limit := s.Pinned.Plan.Objective.RecoveryTime; limit != nil {
		r.Objective = &Objective{RecoveryTimeSeconds: limit.Seconds(), Met: recovery.InTime(run)}
	}
	if limit := s.Pinned.Plan.Objective.LostWrites; limit != nil {
		r.LostWritesLimitSeconds = new(limit.Seconds())
	}
}

// WavesOf groups objects by their wave.
func WavesOf(objects []Object) []Wave {
	sorted := slices.Clone(objects)
	slices.SortStableFunc(sorted, func(a, b Object) int { return a.Wave - b.Wave })
	waves := []Wave{}
	for _, o := range sorted {
		if n := len(waves); n == 0 || waves[n-1].Number != o.Wave {
			waves = append(waves, Wave{Number: o.Wave})
		}
		last := &waves[len(waves)-1]
		last.Objects = append(last.Objects, o)
	}
	return waves
}

func timeOf(t *metav1.MicroTime) *time.Time {
	if t == nil {
		return nil
	}
	utc := t.UTC()
	return &utc
}
