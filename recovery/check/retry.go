package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// checkRetry checks that a run can continue with the cluster that a failed one created.
func checkRetry(ctx context.Context, s *Subject) []Finding {
	run := s.run
	if recovery.AfterAttack(run) {
		return refusal(v1beta1.ReasonRequestRefused,
			"plan %s is marked as compromised, so no run continues with an earlier cluster. Start another one: refloat rebuild %[1]s",
			run.Spec.PlanRef.Name)
	}
	failed, err := access.Optional[v1beta1.RecoveryRun](ctx, s.Reader, "the failed run", run.Namespace, run.Spec.Rebuild.RetryOf)
	if err != nil {
		return failure(err)
	}
	var fault *recovery.Fault
	if s.Target, s.Retried, fault = queue.Retry(run, failed); fault != nil {
		return failure(fault)
	}
	if used := failed.Status.Pinned.Point; used != "" { // a retry would apply the commit that the point replaced
		return refusal(v1beta1.ReasonRequestRefused,
			"run %s cannot be retried, because it used a recovery point. Start another one: refloat rebuild %s --point %s",
			failed.Name, run.Spec.PlanRef.Name, used)
	}
	if err := s.stillThere(ctx, run, s.Target); err != nil {
		return failure(err)
	}
	if err := s.notYetUp(ctx, run, s.Target); err != nil {
		return failure(err)
	}
	if found := s.inTurn(ctx, bootstrapSecretsExist, signingKeyExists, commitRenders); found != nil {
		return found
	}
	if s.Manifests.Rendered.Commit == failed.Status.Pinned.Commit && failed.Status.Pinned.FrozenSecret != "" {
		// The cluster already has the generated chart output, so that its passwords stay the same.
		if s.Manifests, err = s.Renderer.RenderAs(ctx, s.scope(), failed); err != nil {
			return failure(err)
		}
	}
	if s.Manifests.Rendered.ClusterDigest != failed.Status.Pinned.ClusterDigest {
		return refusal(v1beta1.ReasonRequestRefused,
			"run %s cannot be retried: the Cluster API manifests in %s changed since it created Cluster %s; start a rebuild instead",
			failed.Name, run.Status.Pinned.Plan.Cluster.Path, s.Target.Name)
	}
	return noLeftovers(ctx, s)
}

// notYetUp refuses a cluster that another run has brought up since. Users work in it, and applying
// everything again would undo their changes.
func (c *Checker) notYetUp(ctx context.Context, run *v1beta1.RecoveryRun, target *v1beta1.Incarnation) error {
	record, err := c.ClusterRecord(ctx, run.Namespace, target.Name)
	known := record.IncarnationOf(target.UID)
	if err != nil || !known.Recovered {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonRequestRefused,
		"run %s cannot be retried: run %s has since recovered Cluster %s. To check the cluster: refloat verify %s",
		run.Spec.Rebuild.RetryOf, known.Run, target.Name, run.Spec.PlanRef.Name)
}

// stillThere refuses a cluster that is no longer the one that the failed run created.
func (c *Checker) stillThere(ctx context.Context, run *v1beta1.RecoveryRun, target *v1beta1.Incarnation) error {
	_, obs, err := c.Observe(ctx, recovery.ScopeOf(run), target.Name)
	if err != nil {
		return err
	}
	inc := access.Incarnation(run.Namespace, target)
	switch {
	case !obs.Exists || !obs.DeletingSince.IsZero():
		return recovery.Faultf(v1beta1.ReasonRequestRefused,
			"run %s cannot be retried: its Cluster %s was deleted or is being deleted; start a rebuild instead",
			run.Spec.Rebuild.RetryOf, inc)
	case obs.UID != target.UID:
		return &capi.IdentityChangedError{Object: "Cluster " + inc.String(), Want: target.UID, Got: obs.UID}
	case obs.Paused:
		return recovery.Faultf(v1beta1.ReasonClusterPaused, "Cluster %s is paused; unpause it first", inc)
	}
	return nil
}
