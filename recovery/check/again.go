package check

import (
	"context"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
)

// CheckAgain repeats the checks with the pinned manifests after a wait, for example for an approval.
// It returns the findings also with an error.
func (c *Checker) CheckAgain(ctx context.Context, run *v1beta1.RecoveryRun, m *rendering.Result) (*Findings, error) {
	f := &Findings{
		Manifests: m,
		Previous:  run.Status.Previous.DeepCopy(),
		Blockers:  run.Status.Blockers,
		Owners:    slices.Clone(run.Status.GitOpsOwners),
	}
	if err := c.all(ctx, run, f, (*Checker).stillCreatable, (*Checker).findOwners); err != nil {
		return f, err
	}
	look := c.checkLoss
	if recovery.FailsOver(run) {
		look = c.lossOfOld
	}
	err := look(ctx, run, f)
	f.LookedAt = c.Clock.Now() // the end counts, otherwise a large cluster would be checked forever
	// Blockers did not matter to a failover while the cluster did not answer.
	answers := run.Status.Previous.KubeSystemUID == "" && f.Previous.KubeSystemUID != ""
	if err == nil {
		err = c.all(ctx, run, f, (*Checker).saveCAKeys, (*Checker).pointStored)
	}
	if err == nil && (answers || !recovery.FailsOver(run) || slices.ContainsFunc(f.Blockers, aboutPoint)) {
		err = c.noBlockers(ctx, run, f)
	}
	return f, err
}

// stillCreatable finds a Secret, a right or a provider that is gone, and a plan that now forbids the
// deletion.
func (c *Checker) stillCreatable(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	run = run.DeepCopy()
	plan, err := c.PlanNamed(ctx, run.Namespace, recovery.OutgoingSide(run).Plan)
	if err != nil {
		return err
	}
	if plan != nil && recovery.IntentOf(run).Deletes() && plan.Spec.Teardown.Policy == v1beta1.TeardownForbidden {
		return recovery.Faultf(v1beta1.ReasonTeardownForbidden,
			"plan %s now forbids deleting Cluster %s (spec.teardown.policy); nothing was deleted",
			plan.Name, f.Previous.Name)
	}
	if err := c.all(ctx, run, &Findings{}, (*Checker).findPrevious, (*Checker).secretsExist); err != nil {
		return err
	}
	if err := c.proveOwnership(ctx, run, f); err != nil {
		return err
	}
	if target := run.Status.Target; target != nil && target.UID != "" { // the standby exists
		return nil
	}
	if err := c.clusterAccepted(ctx, run, f); err != nil {
		return err
	}
	if plan == nil || recovery.FailsOver(run) { // a run continues without its plan
		return nil
	}
	return c.findBlockers(ctx, run, f)
}
