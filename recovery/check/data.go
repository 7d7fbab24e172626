package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// successorOf returns the cluster that gets the data of the one that a run replaces.
func successorOf(s *Subject) *data.Successor {
	failover := s.run.Status.Failover
	return &data.Successor{
		Plan:     s.Manifests.Rendered.Data,
		Promotes: failover != nil,
		Exists:   failover != nil && (s.Standby || failover.Standby),
	}
}

// surveyData returns the claims that the last backup of a run would have; nil if the run takes none.
func (c *Checker) surveyData(
	ctx context.Context, scope recovery.Scope, target engine.Target, m *rendering.Result, next data.Successor,
) (map[manifests.ID]loss.Backup, error) {
	if m.Rendered.Data == nil {
		return nil, nil
	}
	if target.Simulated { // no backup tool runs there
		return m.Rendered.Data.Backups(), nil
	}
	memory, err := c.FactsOf(scope.Namespace, scope.Old.Cluster).DataMemory(ctx)
	if err != nil {
		return nil, err
	}
	cluster, err := data.Connect(cmp.Or(target.Reads, target.Config), c.Clock)
	if err != nil {
		return nil, err
	}
	next.Unfilled = memory != nil && memory.Unfilled
	backups, err := cluster.Survey(ctx, m.Rendered.Data, next)
	for id, b := range backups {
		if !recovery.BacksUp(scope) && !next.Unfilled {
			b.WhyNot = "the run takes no last backup, so the writes since the newest one are lost"
			backups[id] = b
		}
	}
	return backups, err
}

// dataRestorable refuses a run that would restore a database from the wrong archive, or lose more
// writes than it has to.
func dataRestorable(ctx context.Context, s *Subject) []Finding {
	run := s.run
	plan := s.Manifests.Rendered.Data
	if plan == nil {
		return nil
	}
	memory, err := s.FactsOf(run.Namespace, recovery.OutgoingSide(run).Cluster).DataMemory(ctx)
	if err != nil {
		return failure(err)
	}
	// A last backup checks the archive on the live cluster, which may have followed Git to another one.
	if memory != nil && (memory.Exact || memory.Unfilled || !recovery.BacksUp(s.scope()) || recovery.FailsOver(run)) {
		if err := plan.CheckStores(*memory); err != nil {
			return refusal(v1beta1.ReasonNotRestored, "%v; nothing was deleted", err)
		}
	}
	if err := cmp.Or(keptOldCluster(s), promotionLasts(run, plan)); err != nil {
		return failure(err)
	}
	return failure(objectiveKept(ctx, s))
}

// objectiveKept is for an ungraceful failover, which is the only run that deletes a cluster that answers without a
// last backup. It lets a policy go on, because that cannot ask a user.
func objectiveKept(ctx context.Context, s *Subject) error {
	run := s.run
	intent := recovery.IntentOf(run)
	if intent.Graceful() || !recovery.FailsOver(run) || !intent.Deletes() || run.Spec.Proposal != nil {
		return nil
	}
	if run.Spec.Ignores(v1beta1.OverrideUnrecoverable) || run.Status.Pinned.Plan.Objective.LostWrites == nil {
		return nil
	}
	if s.Previous == nil || s.Previous.KubeSystemUID == "" {
		return nil
	}
	ctx, cancel := withTimeoutIfDead(ctx, run, ungracefulLook)
	defer cancel()
	if why := missedObjective(ctx, s); why != "" {
		return recovery.Faultf(v1beta1.ReasonWouldLose,
			"%s. Cluster %s answers and was not deleted; add --graceful to take a last backup, or --override unrecoverable",
			why, s.Previous.Name)
	}
	return nil
}

// keptOldCluster refuses what is unsafe if the fence of a failover does not delete the old cluster. It then takes no
// last backup, and a failback can start the old database again.
func keptOldCluster(s *Subject) error {
	intent := recovery.IntentOf(s.run)
	const instead = "set spec.failover.fence.method to DeleteAfterHook"
	switch shared := s.Manifests.Rendered.Data.SharedArchives(); {
	case intent.Deletes() || s.run.Status.Failover.FromIdle:
		return nil
	case len(shared) > 0 && !s.Standby:
		return recovery.Faultf(v1beta1.ReasonNotRestored,
			"%s would continue the archive of a cluster that is kept; make it a standby database, or %s",
			recovery.Some(shared), instead)
	case intent.Graceful():
		return recovery.Faultf(v1beta1.ReasonWouldLose,
			"the last writes would be lost, because a fence that keeps the cluster takes no last backup; %s, or add --ungraceful",
			instead)
	}
	return nil
}

// promotionLasts refuses a failover that would end with a read-only database. An automatic failover is not
// refused: the old cluster has failed, and one commit makes the database writable.
func promotionLasts(run *v1beta1.RecoveryRun, plan *data.Plan) error {
	undone := plan.UndonePromotions()
	if len(undone) == 0 || !recovery.FailsOver(run) || run.Spec.Proposal != nil || run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonNotRestored,
		"%s. Nothing was fenced; to go on and commit the promotion at once, add --override unrecoverable",
		undone[0])
}

// missedObjective returns why a failure of the cluster would lose too much now. It is empty if it would not, or
// if the cluster does not answer.
func missedObjective(ctx context.Context, s *Subject) string {
	scope := s.scope()
	clusters, obs, err := s.Observe(ctx, scope, scope.Old.Cluster)
	if err != nil || !obs.Exists {
		return ""
	}
	config, health, _, err := reached(ctx, scope, clusters, obs)
	if err != nil || config == nil || health.Simulated {
		return ""
	}
	cluster, err := data.Connect(config, s.Clock)
	if err != nil {
		return ""
	}
	age, volume, err := cluster.AtRisk(ctx, s.Manifests.Rendered.Data)
	if _, known := errors.AsType[*data.Error](err); known {
		return err.Error()
	}
	if limit := scope.Spec.Objective.LostWrites; limit != nil && age > limit.Duration {
		return fmt.Sprintf("the newest backup of %s lacks the writes of %s, and spec.objective.lostWrites allows %s",
			volume, text.Duration(age), text.Duration(limit.Duration))
	}
	return ""
}

// dataProtected warns about what a failure would lose. It blocks nothing, because a planned deletion takes a
// last backup.
func dataProtected(ctx context.Context, s *Subject) []Finding {
	if s.Manifests.Rendered.Data == nil {
		return nil
	}
	if why := missedObjective(ctx, s); why != "" {
		return warning("if the cluster failed now, data would be lost: "+why, "")
	}
	return nil
}

// volumesOf returns what a rebuild from the manifests does with their claims and databases.
func volumesOf(m *rendering.Result) *v1beta1.Volumes {
	const maxName = 400
	listed := func(names []string) (first []string) {
		for _, name := range names[:min(len(names), v1beta1.ListedVolumes)] {
			first = append(first, text.Line(m.Rendered.Scrub(name), maxName))
		}
		return first
	}
	restored, empty := data.Restores(m.Rendered.Data, m.Rendered.State)
	v := &v1beta1.Volumes{Restored: listed(restored), Empty: listed(empty)}
	v.Unlisted = int32(len(restored) + len(empty) - len(v.Restored) - len(v.Empty))
	return v
}

// findConsequences finds what users have to know before they approve the run.
func findConsequences(ctx context.Context, s *Subject) []Finding {
	run := s.run
	from, fromErr := s.PlanNamed(ctx, run.Namespace, recovery.OutgoingSide(run).Plan)
	to, toErr := s.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if from != nil && to != nil {
		s.Statement = consent.OfPlans(from, to, run.Spec.Operation, recovery.IntentOf(run).Drains)
	}
	s.Statement.Volumes = volumesOf(s.Manifests)
	return failure(cmp.Or(fromErr, toErr))
}
