package rendering

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/exposure"
	"github.com/refloat-dev/refloat/recovery/point"
)

// With returns a Renderer that does not load the pinned recovery point again.
func (r Renderer) With(loaded *point.Point) *Renderer {
	r.loaded = loaded
	return &r
}

// pinnedPoint returns the recovery point of a run; nil if the run reads Git. Commands have no store, so they
// read the same commit from Git.
func (r *Renderer) pinnedPoint(ctx context.Context, scope recovery.Scope) (*point.Point, error) {
	used := scope.Point
	if used == "" || r.Points == nil || r.loaded != nil {
		return r.loaded, nil
	}
	q, err := r.Query(ctx, scope.Side)
	if err != nil {
		return nil, err
	}
	q.Name = used
	p, _, err := r.ChoosePoint(ctx, q)
	return p, err
}

// SavedSecrets returns the Secrets in the recovery point of a run; none if the run reads Git.
func (r *Renderer) SavedSecrets(ctx context.Context, scope recovery.Scope) ([]corev1.Secret, error) {
	p, err := r.pinnedPoint(ctx, scope)
	if p == nil {
		return nil, err
	}
	return p.Setting.Secrets, nil
}

// Point returns the manifests of a run as a recovery point that is not verified.
func (r *Renderer) Point(ctx context.Context, scope recovery.Scope, m *Result, at time.Time) (point.Point, error) {
	if scope.AfterAttack() && scope.Point == "" { // the point would count as older than the attack
		return point.Point{}, errors.New("the plan is marked as compromised, so no recovery point is made from Git")
	}
	setting, err := r.setting(ctx, scope, m)
	if err != nil {
		return point.Point{}, err
	}
	q, err := r.Query(ctx, scope.Side)
	if err != nil {
		return point.Point{}, err
	}
	spec := scope.Spec
	spec.Source.URL = m.Repository
	content, err := m.Rendered.Inputs(ctx, point.MaxInputs)
	return point.Point{
		ID: q.ID, Plan: q.Plan, Spec: spec, Run: scope.Run, Time: at.UTC(), Inputs: content, Setting: setting,
		Ref: m.Rendered.Origin.Ref, Commit: m.Rendered.Commit, Sources: m.sources(),
		Digest: m.Rendered.RebuildDigest, ClusterDigest: m.Rendered.ClusterPathDigest,
		CompromisedSince: scope.CompromisedSince.UTC(),
	}, err
}

// Store stores manifests as a recovery point, and returns its name. ran says that the living cluster matches them.
func (r *Renderer) Store(ctx context.Context, scope recovery.Scope, m *Result, at time.Time, ran bool) (string, error) {
	p, err := r.Point(ctx, scope, m, at)
	if err != nil {
		return "", err
	}
	p.Verified = ran
	return r.AddPoint(ctx, p)
}

func (r *Renderer) setting(ctx context.Context, scope recovery.Scope, m *Result) (s point.Setting, err error) {
	s.Inventory = exposure.Inventory(m.Rendered.State)
	plan, err := r.PlanNamed(ctx, scope.Namespace, scope.Plan)
	if err != nil {
		return s, err
	}
	if plan != nil {
		s.Labels = plan.Labels
		if scope.Point != "" {
			s.Spec = &plan.Spec
		}
	}
	s.Secrets, err = r.SecretsOfPlan(ctx, scope)
	return s, err
}

// StoreVerified stores the manifests that a run has verified as a recovery point, and returns its name.
func (r *Renderer) StoreVerified(ctx context.Context, pool *work.Pool, run *v1beta1.RecoveryRun) (string, error) {
	m, err := r.Verified(ctx, pool, run)
	if err != nil {
		return "", err
	}
	p, err := r.Point(ctx, recovery.ScopeOf(run), m, run.Status.RecoveredAt.Time)
	if err != nil {
		return "", err
	}
	p.Disproved = r.disproved(run, m)
	return r.AddVerified(ctx, run, p)
}

// disproved returns the errors of lint that a verified run has shown to be false. A retry shows nothing, because a user may
// have repaired its cluster by hand, and a drill or a failover need not apply the manifests as they are.
func (r *Renderer) disproved(run *v1beta1.RecoveryRun, m *Result) []string {
	if run.Spec.Operation != v1beta1.OperationRebuild || run.Spec.Rebuild.RetryOf != "" {
		return nil
	}
	report, err := r.Engine.Lint(m.Rendered, run.Status.Pinned.Plan, r.Clock.Now())
	if err != nil {
		return nil // the next check reports this error
	}
	return report.Disproved(run.Status.Target.Simulated)
}

// Verified returns the manifests that a run has verified.
func (r *Renderer) Verified(ctx context.Context, pool *work.Pool, run *v1beta1.RecoveryRun) (*Result, error) {
	m, err := Unpacked(pool, run.UID)
	if err != nil { // another process verified the cluster
		if m, err = r.Render(ctx, recovery.ScopeOf(run), run.Status.Pinned.Commit); err != nil {
			return nil, fmt.Errorf("render commit %.12s again: %w", run.Status.Pinned.Commit, err)
		}
	}
	if m.Differs(run) {
		return nil, errors.New("since Refloat restarted, the commit no longer renders to what was verified; run a drill")
	}
	return m, nil
}
