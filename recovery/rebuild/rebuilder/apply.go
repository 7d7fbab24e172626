package rebuilder

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/rebuild"
	"github.com/refloat-dev/refloat/recovery/rebuild/smoketest"
	"github.com/refloat-dev/refloat/recovery/report"
)

// applied is the result of the waves.
type applied []report.Object

// Details implements action.Detailed.
func (objects applied) Details() func(*report.Report) {
	return func(earlier *report.Report) { earlier.Waves = report.WavesOf(objects) }
}

// apply applies the waves. After a restart it starts them again, without writing anything
// twice. On the cluster of a failed run, it also updates what that run applied.
func (r *Rebuilder) apply(ctx context.Context, a action.Attempt) (any, error) {
	run := a.Run
	m, err := rendering.Unpacked(r.Work, run.UID)
	if err != nil {
		return nil, err
	}
	plan := run.Status.Pinned.Plan
	limits := engine.ApplyLimits{
		Timeout:   recovery.WaveTimeout(plan),
		Inherited: recovery.Continues(run) || meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionRenderChanged),
	}
	target, err := r.OwnedTarget(ctx, a.Observation)
	if err != nil {
		return nil, err
	}
	if err := r.alignInherited(ctx, run, target); err != nil {
		return nil, err
	}
	if m.Rendered.Data != nil && !target.Simulated {
		return r.applyAndRestore(ctx, a.Observation, m, target, limits, a.Tell)
	}
	objects, err := r.Engine.Apply(ctx, m.Rendered, target, limits, a.Tell)
	return applied(objects), err
}

func (r *Rebuilder) recordWaves(ctx context.Context, o recovery.Observation) error {
	objects, err := action.ResultOf[applied](r.Env, o.Run, rebuild.JobApply)
	if err != nil {
		return err
	}
	restored := r.restored(o.Run)
	if err := r.StoreDetails(ctx, o, restored); err != nil {
		return err
	}
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		run.Status.Data = dataStatus(run, restored)
		recovery.RecordAdvance(run, fmt.Sprintf("%d objects applied and settled", len(objects)), now)
	})
}

// verify compares the cluster with the manifests, and repeats that while differences may still
// disappear.
func (r *Rebuilder) verify(ctx context.Context, a action.Attempt) (any, error) {
	run := a.Run
	m, err := rendering.Unpacked(r.Work, run.UID)
	if err != nil {
		return nil, err
	}
	before, _ := a.Previous.(*comparison)
	isNew := !recovery.Continues(run) && !recovery.FailsOver(run)
	settings, err := m.VerifySettings(ctx, r.Access, recovery.ScopeOf(run), run.Status.Target.Name, isNew)
	if err != nil {
		return nil, err
	}
	settings.StableFor = recovery.StableFor(run.Status.Pinned.Plan)
	target, err := r.OwnedTarget(ctx, a.Observation, capi.RoleVerifier)
	if err != nil {
		return nil, err
	}
	if err := r.promoteStandby(ctx, a.Observation, m, target, a.Tell); err != nil {
		return nil, err
	}
	if err := r.addOnsInstalled(ctx, a.Observation); err != nil {
		return a.Previous, err
	}
	v, err := r.Engine.Verify(ctx, m.Rendered, target, settings, a.Tell)
	if err != nil {
		return nil, err
	}
	c, err := compared(before, v, int(run.Status.Pinned.Objects), r.Clock.Now())
	if err == nil && c.verification.Matches() {
		r.Work.Resize(a.Key, r.MemoryFor(run, action.CopiesHeld)) // the checks can take minutes, and compare nothing
		c.checks, err = r.ownChecks(run, m, target, a.Tell).All(ctx, run.Status.Pinned.Plan.Verify.Checks)
	}
	return c, err
}

// addOnsInstalled returns an error while a chart of the cluster's add-ons is missing. A failover must not wait for a chart server.
func (r *Rebuilder) addOnsInstalled(ctx context.Context, o recovery.Observation) error {
	if recovery.FailsOver(o.Run) {
		return nil
	}
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	return clusters.Catalog().AddOnsInstalled(ctx, capi.Incarnation{Namespace: o.Run.Namespace, Name: o.Run.Status.Target.Name})
}

func (r *Rebuilder) ownChecks(
	run *v1beta1.RecoveryRun, m *rendering.Result, target engine.Target, tell func(work.Progress),
) smoketest.Runner {
	return smoketest.Runner{
		Config:       target.Config,
		Cluster:      run.Status.Target.Name,
		Simulated:    target.Simulated,
		Run:          run.UID,
		Confidential: m.Rendered.Confidential,
		Clock:        r.Clock,
		Progress: func(name string, until time.Time) {
			tell(work.Progress{Waiting: "check " + name + " to pass", Since: r.Clock.Now(), Until: until})
		},
	}
}

func (r *Rebuilder) recordVerification(ctx context.Context, o recovery.Observation) error {
	c, err := action.ResultOf[*comparison](r.Env, o.Run, rebuild.JobVerify)
	if err != nil {
		return err
	}
	if c.inventory != nil && c.verification.Matches() && !o.Run.IsDrill() {
		if err := r.FactsOf(o.Run.Namespace, o.Run.Status.Target.Name).RecordInventory(ctx, c.inventory); err != nil {
			return err
		}
	}
	v := c.verification
	if err := r.rememberStores(ctx, o.Run, v.Matches()); err != nil {
		return err
	}
	if v.Matches() {
		if err := r.recordSuspended(ctx, o.Run); err != nil {
			return err
		}
	}
	restored := r.restored(o.Run)
	if err := r.StoreDetails(ctx, o, restored); err != nil {
		return err
	}
	var failure *v1beta1.Failure
	err = r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		run.Status.Data = dataStatus(run, restored)
		run.Status.Verification = &v1beta1.VerificationSummary{Matched: int32(v.Matched), Skipped: int32(v.Skipped)}
		switch objects := int(run.Status.Pinned.Objects); {
		case v.Rendered != objects || !v.Matches():
			failure = &v1beta1.Failure{Phase: v1beta1.PhaseVerify, Reason: v1beta1.ReasonNotMatching, Message: report.Mismatch(v, objects)}
		case smoketest.Failed(c.checks) != "":
			failure = &v1beta1.Failure{Phase: v1beta1.PhaseVerify, Reason: v1beta1.ReasonCheckFailed, Message: smoketest.Failed(c.checks)}
		default:
			recovery.RecordVerified(run, v.Verdict()+smoketest.Passed(c.checks), now)
			return
		}
		recovery.RecordFailure(run, *failure, now)
	})
	if err == nil && failure != nil {
		r.Event(o.Run, v1beta1.ReasonFailed, "%s: %s", failure.Phase, failure.Message)
	}
	return err
}

func (r *Rebuilder) writeBootstrapSecrets(ctx context.Context, o recovery.Observation) error {
	secrets, err := r.BootstrapSecrets(ctx, o.Scope())
	if err != nil {
		return err
	}
	saved, note, err := r.Points.SecretsForNewCluster(ctx, o.Run)
	if err != nil {
		return err
	}
	if len(saved) > 0 {
		m, err := rendering.Unpacked(r.Work, o.Run.UID)
		if err != nil {
			return err
		}
		secrets = append(secrets, engine.KeptToWrite(saved, secrets, m.Rendered.State, recovery.Continues(o.Run))...)
	}
	target, err := r.OwnedTarget(ctx, o)
	if err != nil {
		return err
	}
	if err := r.Engine.WriteBootstrapSecrets(ctx, target, secrets); err != nil {
		return err
	}
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		recovery.RecordAdvance(run, text.Count(len(secrets), "Secret")+" written"+note, now)
	})
}
