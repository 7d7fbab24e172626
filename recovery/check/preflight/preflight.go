// Package preflight makes the checks of a run in the background, and pins what they found and rendered in its status.
package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Jobs checks and renders for runs.
type Jobs struct {
	*action.Env
	Checker *check.Checker
}

// Table returns the preflight, and the jobs that repeat a part of it after a restart or a wait.
func (j *Jobs) Table() action.Table {
	return action.Table{Jobs: map[recovery.Job]action.Job{
		recovery.JobPreflight: {Run: j.preflight, Record: action.Plain(j.recordPreflight), Copies: action.CopiesCompared},
		recovery.JobRender:    {Run: j.renderAgain, Record: action.Plain(j.recordRender), Copies: action.CopiesCompared},
		teardown.JobRecheck:   {Run: j.recheck, Record: action.Plain(j.recordRecheck), Copies: action.CopiesCompared},
	}}
}

func (j *Jobs) preflight(ctx context.Context, a action.Attempt) (any, error) {
	return packed(j.Checker.CheckRun(j.ForRendering(ctx, a), a.Run))
}

// packed packs the manifests of findings, which stay in memory for the whole run.
func packed(f *check.Result, err error) (*check.Result, error) {
	if f != nil && f.Manifests != nil {
		f.Manifests = f.Manifests.Pack()
	}
	return f, err
}

func (j *Jobs) recordPreflight(ctx context.Context, o recovery.Observation) error {
	f, err := action.ResultOf[*check.Result](j.Env, o.Run, recovery.JobPreflight)
	if err != nil {
		return err
	}
	if f.Target != nil {
		// The epoch is set before the cluster is touched. No other run works on it, because this
		// one has the lock.
		if err := j.Stamp(ctx, f.Located, f.Target, access.StampOf(o)); err != nil {
			return err
		}
	}
	if err := j.pinFound(ctx, f); err != nil {
		return err
	}
	if err := j.recordPlan(ctx, f.Located); err != nil {
		return err
	}
	frozen, err := j.Renderer.Freeze(ctx, o, f.Manifests.Rendered.Frozen)
	if err != nil {
		return err
	}
	j.Work.Put(work.KeyOf(o.Run, recovery.JobRender), f.Manifests)
	if err := j.StoreInterim(ctx, o); err != nil && f.MustBeReported() {
		return err
	}
	err = j.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		// The checks have added to their copy of the run. Nothing else changes these parts during the preflight.
		found := f.Located.Status.DeepCopy()
		run.Status.Pinned, run.Status.Failover = found.Pinned, found.Failover

		p := run.Status.Pinned
		pinRendering(p, f, run.IsDrill())
		p.FrozenSecret = frozen
		p.OldCAFingerprint = f.OldCAFingerprint
		if p.Point != "" {
			recovery.RecordPointUsed(run, f.PointUse, now)
		}
		run.Status.Previous, run.Status.Compromised = f.Previous, f.Compromised
		run.Status.Deletion.Objects = f.Deletes
		run.Status.Blockers, run.Status.GitOpsOwners = f.Blockers, f.Owners
		teardown.RecordLoss(run, f.Loss)
		run.Status.Target, run.Status.Retried = f.Target, f.Retried
		if run.Status.Failover != nil {
			run.Status.Failover.Standby = f.Standby
		}
		if f.Target == nil && !run.IsTeardown() {
			run.Status.Target = &v1beta1.Incarnation{Name: f.Manifests.Cluster.Name}
		}
		consent.RecordDemand(run, o.Demand)
		if recovery.NeedsApproval(run) {
			run.Status.Consequences = append(f.Statement.ForRun(run).Lines(), f.Loss.Consequences()...)
		}
		summary := fmt.Sprintf("%s at commit %.12s", recovery.Extent(p), p.Commit)
		for _, signature := range f.Manifests.Rendered.Origin.SignedBy {
			summary += "; " + signature
		}
		recovery.RecordAdvance(run, strings.Join(append([]string{summary}, f.Warnings...), "; warning: "), now)
	})
	if err != nil {
		return err
	}
	j.Work.Silence(o.Run.UID, false, o.Now) // an approval may take a day, and a dead cluster may come back in that time
	for _, note := range append(f.Manifests.Notes(), f.Notes...) {
		j.Event(o.Run, v1beta1.ReasonWarning, "%s", note)
	}
	return nil
}

// pinRendering records what the Preflight rendered, so that later phases apply the same objects.
func pinRendering(p *v1beta1.PinnedInputs, f *check.Result, drill bool) {
	rendered := f.Manifests.Rendered
	p.Commit, p.RenderDigest, p.ClusterDigest = rendered.Commit, rendered.Digest, rendered.ClusterDigest
	p.RebuildDigest, p.Author = rendered.RebuildDigest, rendered.Author
	for _, src := range f.Manifests.Cluster.Sources() {
		if _, resource := template.Borrowed(src); drill && resource != "" {
			p.Borrowed = resource
		}
	}
	p.FallbackFrom = f.FallbackFrom
	f.Manifests.PinSources(p)
	p.Objects, p.Waves = int32(f.Manifests.Packed.Objects()), int32(rendered.Waves)
}

// recordPlan stores the identity of the cluster in the store, and whose cluster it is, for the time in which no
// Cluster says so. A failover stores which cluster its standby takes over from.
func (j *Jobs) recordPlan(ctx context.Context, run *v1beta1.RecoveryRun) error {
	side, f := recovery.IncomingSide(run), run.Status.Failover
	_, err := j.Points.PinID(ctx, side.Key(), side.Spec, func(record *v1beta1.ClusterRecordSpec) {
		switch {
		case run.IsDrill():
		case f == nil:
			record.SetPlan(side.Plan)
		case f.PrimaryCluster != side.Cluster && !slices.Contains(record.Primaries, f.PrimaryCluster):
			record.Primaries = append(record.Primaries, f.PrimaryCluster)
		}
	})
	return err
}

// pinFound stores the identity of the cluster that the run deletes, so that later runs know it.
func (j *Jobs) pinFound(ctx context.Context, f *check.Result) error {
	if f.Previous == nil || f.Previous.KubeSystemUID == "" {
		return nil
	}
	clusters, err := j.ClustersOf(ctx, recovery.ScopeOf(f.Located), f.Previous.Name)
	if err != nil {
		return err
	}
	err = clusters.Pin(ctx, access.Incarnation(f.Located.Namespace, f.Previous), f.Previous.KubeSystemUID)
	if _, gone := errors.AsType[*capi.NotFoundError](err); gone {
		return nil // the next phase finds that out
	}
	return err
}

// recheck repeats the last checks of the preflight with the pinned rendering.
func (j *Jobs) recheck(ctx context.Context, a action.Attempt) (any, error) {
	m, err := rendering.Unpacked(j.Work, a.Run.UID)
	if err != nil {
		return nil, err
	}
	return packed(j.Checker.CheckAgain(ctx, a.Run, m))
}

// recordRecheck stores what the repeated checks found.
func (j *Jobs) recordRecheck(ctx context.Context, o recovery.Observation) error {
	key := work.KeyOf(o.Run, teardown.JobRecheck)
	f, err := work.Result[*check.Result](j.Work, key)
	if err != nil {
		return err
	}
	if err := j.StoreInterim(ctx, o); err != nil {
		return err
	}
	err = j.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) {
		if p := run.Status.Previous; p != nil {
			p.KubeSystemUID = cmp.Or(p.KubeSystemUID, f.Previous.KubeSystemUID)
		}
		run.Status.Deletion.Objects = f.Deletes
		run.Status.Blockers, run.Status.GitOpsOwners = f.Blockers, f.Owners
		teardown.RecordLossAgain(run, f.Loss, f.LookedAt)
	})
	if err != nil {
		return err
	}
	j.Work.Forget(key)
	for _, note := range f.Notes {
		j.Event(o.Run, v1beta1.ReasonWarning, "%s", note)
	}
	return nil
}

// renderAgain renders the pinned commit again, after a restart. The next observation shows whether
// the result differs.
func (j *Jobs) renderAgain(ctx context.Context, a action.Attempt) (any, error) {
	run := a.Run
	m, err := j.Renderer.Render(j.ForRendering(ctx, a), recovery.ScopeOf(run), run.Status.Pinned.Commit)
	if errors.Is(err, chart.ErrLimit) || err != nil && recovery.DeletionRequested(run) {
		// The same commit was rendered before, so the error may pass, and the cluster must come
		// back: try again until the phase times out.
		return nil, fmt.Errorf("render commit %.12s again: %s", run.Status.Pinned.Commit, err.Error())
	}
	if err != nil {
		return nil, err
	}
	return m.Pack(), nil
}

// recordRender pins manifests that differ from those of the preflight.
func (j *Jobs) recordRender(ctx context.Context, o recovery.Observation) error {
	m, err := rendering.Unpacked(j.Work, o.Run.UID)
	if err != nil {
		return err
	}
	rendered := m.Rendered
	frozen, err := j.Renderer.Freeze(ctx, o, rendered.Frozen)
	if err != nil {
		return err
	}
	message := fmt.Sprintf("commit %.12s renders differently since Refloat restarted; the run continues with the new manifests",
		rendered.Commit)
	err = j.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		recovery.SetCondition(run, now, v1beta1.ConditionRenderChanged, metav1.ConditionTrue, v1beta1.ReasonRenderChanged, message)
		p := run.Status.Pinned
		if !run.Status.Target.HasCluster() {
			p.ClusterDigest = rendered.ClusterDigest
		}
		p.RenderDigest, p.RebuildDigest, p.FrozenSecret = rendered.Digest, rendered.RebuildDigest, frozen
		m.PinSources(p)
		p.Objects, p.Waves = int32(len(rendered.State)), int32(rendered.Waves)
	})
	if err != nil {
		return err
	}
	j.Event(o.Run, v1beta1.ReasonWarning, "%s", message)
	return nil
}
