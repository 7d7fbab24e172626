// Package check checks that a run can be carried out, before it deletes anything. Evaluate makes
// the same checks for refloat check.
package check

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Checker checks runs and plans. It deletes nothing.
type Checker struct {
	*access.Access
	Engine   engine.Engine
	Renderer *rendering.Renderer
	Active   *record.Records
	Hooks    *failover.Caller
	// Work remembers how long a cluster has not answered. Only Check and CheckAgain need it.
	Work *work.Pool
	// Demand is the approval that every deletion needs; nil if the plans decide.
	Demand *recovery.Demand
	Images ImageOptions
}

// Findings are the results of a preflight, which the run records.
type Findings struct {
	Manifests *rendering.Result
	// Located is the run with the identities of its management clusters.
	Located *v1beta1.RecoveryRun
	// Previous is the cluster that the run deletes or replaces; nil if there is none.
	Previous *v1beta1.Incarnation
	// Compromised is the cluster that the run isolates, and exposure what an attacker could reach.
	Compromised *v1beta1.CompromisedCluster
	exposure    *report.Exposure
	// Target and Retried are set if the run continues with the cluster of a failed one.
	Target  *v1beta1.Incarnation
	Retried *v1beta1.RetriedRun
	// Standby is true if Target only has to be verified again.
	Standby bool
	// Loss lists what would be lost with the previous cluster. CheckAgain sets LookedAt.
	Loss     gates.LossFound
	LookedAt time.Time
	// Owners are the Flux and Argo CD objects that the run suspends or resumes.
	Owners []v1beta1.GitOpsOwner
	// Statement has the consequences of the run that its status does not show.
	Statement consent.Statement
	// HasFallback is as in PinnedInputs.
	HasFallback bool
	// Notes become events. Warnings are those that users must act on during the run, so its phase shows them, too.
	Notes, Warnings []string
	// Blockers are those that refloat check would report.
	Blockers []v1beta1.Finding

	// deletion is what the proof of ownership found, and unproven is true if it failed.
	deletion proof.Deletion
	unproven bool
	// point replaces Git; nil if it does not. badCommit is true if the error of the preflight is that of the commit.
	point     *point.Point
	badCommit bool
	// silent is true if Git or a chart server did not answer.
	silent bool
	// successor is set if another plan gets the data of the previous cluster.
	successor *data.Successor
	// neverUp is true if the previous cluster never came up.
	neverUp bool
	// again is set if a webhook would not accept an existing object again, or a quota has no room for it.
	again error
	// caDates are the dates of the CA keys that the new cluster gets.
	caDates []verdict.Expiry
}

// previousExists reports whether the run found a Cluster, and not only the remains of one.
func (f *Findings) previousExists() bool { return f.Previous != nil && f.Previous.UID != "" }

// check is one step of a preflight. It adds to the findings. A Fault ends the run; after any other
// error, the preflight starts again.
type check func(*Checker, context.Context, *v1beta1.RecoveryRun, *Findings) error

// Check runs the checks of the run's operation, and stops at the first error. With an error, the
// findings are nil, unless they list losses for the report.
func (c *Checker) Check(ctx context.Context, run *v1beta1.RecoveryRun) (*Findings, error) {
	run, err := c.Located(ctx, run)
	if err == nil {
		err = c.pinOtherServers(ctx, run)
	}
	if err != nil {
		return nil, err
	}
	f, err := c.checkSource(ctx, run)
	if err != nil && f.Loss == (gates.LossFound{}) {
		return nil, err
	}
	return f, err
}

func (c *Checker) all(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings, checks ...check) error {
	for _, check := range checks {
		if err := check(c, ctx, run, f); err != nil {
			return err
		}
	}
	return nil
}

func (c *Checker) findPrevious(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) (err error) {
	plan := recovery.OutgoingPlan(run)
	f.Previous, err = c.Previous(ctx, run, plan)
	if capi.Silent(err) && recovery.FailsOver(run) && !recovery.IntentOf(run).Graceful() && ctx.Err() == nil {
		f.lost(run, err)
	} else if err != nil {
		return err
	}
	return nil
}

func (c *Checker) secretsExist(ctx context.Context, run *v1beta1.RecoveryRun, _ *Findings) error {
	if _, err := c.BootstrapSecrets(ctx, run); err != nil {
		return err
	}
	_, err := c.SigningKey(ctx, run)
	return err
}

func (c *Checker) render(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) (err error) {
	bounded, cancel := c.leaveTimeForPoint(ctx, run)
	defer cancel()
	var queued atomic.Bool
	f.Manifests, err = c.Renderer.With(f.point).Render(render.OnQueue(bounded, func(int) { queued.Store(true) }), run, "")
	if late := err != nil && ctx.Err() == nil && bounded.Err() != nil; late && queued.Load() {
		f.Manifests, err = c.Renderer.With(f.point).Render(ctx, run, "") // our own queue is no reason to skip a commit
	} else if late {
		err = fmt.Errorf("fetching and rendering took half of the time for the preflight: %w", bounded.Err())
	}
	// Errors of the management cluster say nothing about the commit, and a server gets time to come back.
	f.silent = errors.Is(err, manifests.ErrTemporary) || helm.Temporary(err) || errors.Is(err, context.DeadlineExceeded)
	f.badCommit = recovery.AsFault(err) != nil
	if !f.badCommit && f.silent && run.Status.StartedAt != nil {
		waited := c.Clock.Since(run.Status.StartedAt.Time) - recovery.Paused(run, v1beta1.PhasePreflight)
		f.badCommit = waited >= fetchTimeout
	}
	return err
}

// applyOrderFinishes refuses to create a cluster that can never become ready. If there is a cluster to
// delete, noBlockers decides.
func (*Checker) applyOrderFinishes(_ context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	stuck, replaces := f.Manifests.Rendered.Stuck, f.previousExists()
	if stuck == nil || replaces || run.Spec.Operation == v1beta1.OperationTeardown || run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonStateInvalid, "%v", stuck)
}

func (c *Checker) notJustRebuilt(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	plan, err := c.Plan(ctx, run)
	if err != nil {
		return err
	}
	m := f.Manifests.Rendered
	if fault := gates.JustRebuilt(run, plan, f.Previous, m.Commit, m.RebuildDigest, c.Clock.Now()); fault != nil {
		return fault
	}
	return nil
}
