package rendering

import (
	"cmp"
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/exposure"
	"github.com/refloat-dev/refloat/recovery/point"
)

// PlanOf names the plan whose recovery points a run uses and stores.
func PlanOf(run *v1beta1.RecoveryRun) types.NamespacedName {
	return types.NamespacedName{Namespace: run.Namespace, Name: recovery.IncomingSide(run).Plan}
}

// Query returns the query for the last verified recovery point that a run can use.
func (r *Renderer) Query(ctx context.Context, run *v1beta1.RecoveryRun) (point.Query, error) {
	return r.query(ctx, PlanOf(run), run.Status.Pinned.Plan)
}

// OutgoingQuery is like Query, for the cluster whose data and Secrets a run saves or restores.
func (r *Renderer) OutgoingQuery(ctx context.Context, run *v1beta1.RecoveryRun) (point.Query, error) {
	plan := types.NamespacedName{Namespace: run.Namespace, Name: recovery.OutgoingSide(run).Plan}
	return r.query(ctx, plan, recovery.OutgoingPlan(run))
}

func (r *Renderer) query(ctx context.Context, plan types.NamespacedName, spec v1beta1.RecoveryPlanSpec) (point.Query, error) {
	id, err := r.StoreID(ctx, plan, spec)
	return point.Query{ID: id, Plan: plan, CompromisedSince: ptr.Deref(spec.CompromisedSince, metav1.Time{}).Time}, err
}

// ChoosePoint is point.Library.Choose. If no point can be used, the error is a Fault.
func (r *Renderer) ChoosePoint(ctx context.Context, q point.Query) (p *point.Point, skipped, err error) {
	if r.Points == nil {
		return nil, nil, recovery.Faultf(v1beta1.ReasonPointUnusable, "the controller has no store for recovery points")
	}
	p, skipped, err = r.Points.Choose(ctx, q)
	if errors.Is(err, point.ErrUnusable) {
		return nil, nil, recovery.Faultf(v1beta1.ReasonPointUnusable, "%v", err)
	}
	return p, skipped, err
}

// PinPoint returns a copy of a run that uses a recovery point.
func PinPoint(run *v1beta1.RecoveryRun, p *point.Point) *v1beta1.RecoveryRun {
	run = run.DeepCopy()
	pinned := run.Status.Pinned
	pinned.Plan, pinned.Unpromoted = recovery.UsePoint(pinned.Plan, p.Spec), ""
	pinned.Point = &v1beta1.RecoveryPoint{Name: p.Name, Time: new(metav1.NewTime(p.Time)), Commit: p.Commit, Verified: p.Verified, Run: p.Run}
	return run
}

// With returns a Renderer that does not load the pinned recovery point again.
func (r Renderer) With(loaded *point.Point) *Renderer {
	r.loaded = loaded
	return &r
}

// pinnedPoint returns the recovery point of a run; nil if the run reads Git. Commands have no store, so they
// read the same commit from Git.
func (r *Renderer) pinnedPoint(ctx context.Context, run *v1beta1.RecoveryRun) (*point.Point, error) {
	used := run.Status.Pinned.Point
	if used == nil || r.Points == nil || r.loaded != nil {
		return r.loaded, nil
	}
	q, err := r.Query(ctx, run)
	if err != nil {
		return nil, err
	}
	q.Name = used.Name
	p, _, err := r.ChoosePoint(ctx, q)
	return p, err
}

// Point returns the manifests of a run as a recovery point that is not verified.
func (r *Renderer) Point(ctx context.Context, run *v1beta1.RecoveryRun, m *Result, at time.Time) (point.Point, error) {
	if recovery.AfterAttack(run) && run.Status.Pinned.Point == nil { // the point would count as older than the attack
		return point.Point{}, errors.New("the plan is marked as compromised, so no recovery point is made from Git")
	}
	setting, err := r.setting(ctx, run, m)
	if err != nil {
		return point.Point{}, err
	}
	q, err := r.Query(ctx, run)
	if err != nil {
		return point.Point{}, err
	}
	spec := run.Status.Pinned.Plan
	spec.Source.URL = m.Repository
	pins := &v1beta1.PinnedInputs{}
	m.PinSources(pins)
	content, err := m.Rendered.Inputs(ctx, point.MaxInputs)
	return point.Point{
		ID: q.ID, Plan: q.Plan, Spec: spec, Run: run.Name, Time: at.UTC(), Inputs: content, Setting: setting,
		Ref: refOf(m.Rendered.Origin), Commit: m.Rendered.Commit, Charts: pins.Charts, Sources: pins.Sources,
	}, err
}

func (r *Renderer) setting(ctx context.Context, run *v1beta1.RecoveryRun, m *Result) (s point.Setting, err error) {
	s.Inventory = exposure.Inventory(m.Rendered.State)
	plan, err := r.PlanNamed(ctx, run.Namespace, PlanOf(run).Name)
	if err != nil {
		return s, err
	}
	if plan != nil {
		s.Labels = plan.Labels
		if run.Status.Pinned.Point != nil {
			s.Spec = &plan.Spec
		}
	}
	s.Secrets, err = r.SecretsOfPlan(ctx, run)
	return s, err
}

// AddPoint stores a point, and returns its name. The record gets the ID first, or the point would be lost when a
// restore gives the record another UID.
func (r *Renderer) AddPoint(ctx context.Context, p point.Point) (string, error) {
	err := r.ChangeClusterRecord(ctx, p.Plan.Namespace, p.Spec.Cluster.Name, func(record *v1beta1.ClusterRecordSpec) error {
		record.StoreID = cmp.Or(record.StoreID, string(p.ID))
		p.ID = point.ID(record.StoreID)
		return nil
	})
	if err != nil {
		return "", err
	}
	return r.Points.Add(ctx, p)
}
