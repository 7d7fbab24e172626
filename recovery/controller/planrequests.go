package controller

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/useraccess"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// answerKept is how long a request stays after its answer.
const answerKept = time.Minute

// revealing are the requests whose answer is what a cluster has.
var revealing = []v1beta1.RequestType{v1beta1.RequestLoss, v1beta1.RequestVerify, v1beta1.RequestVerifyLatest}

// queueOf returns the controller for a type of request. Neither kubectl nor an administrator in an incident
// waits behind viewers who compare whole clusters.
func queueOf(t v1beta1.RequestType) string {
	switch t {
	case v1beta1.RequestCredentials:
		return "credentials"
	case v1beta1.RequestCheck, v1beta1.RequestLoss, v1beta1.RequestVerify, v1beta1.RequestVerifyLatest,
		v1beta1.RequestSnapshot, v1beta1.RequestSnapshotWithSecrets:
		return "planrequest"
	}
	return "planchange"
}

// requests answers the PlanRequests of users, with the code that the commands run for a user who may read Secrets.
type requests struct {
	*access.Access
	engine engine.Engine
	points *point.Library
	check  func(ctx context.Context, plan *v1beta1.RecoveryPlan, request string) error
}

func (r *requests) keeper() point.Keeper { return point.Keeper{Access: r.Access, Points: r.points} }

func (r *requests) setUp(mgr ctrl.Manager) error {
	add := func(name string, workers int) error {
		mine := predicate.NewPredicateFuncs(func(o client.Object) bool {
			request, ok := o.(*v1beta1.PlanRequest)
			return ok && queueOf(request.Spec.Type) == name
		})
		return ctrl.NewControllerManagedBy(mgr).Named(name).For(&v1beta1.PlanRequest{}, builder.WithPredicates(mine)).
			WithOptions(ctrlopts.New(workers, firstBackoff, lastBackoff)).Complete(r)
	}
	err := errors.Join(
		add("credentials", 32),
		add("planrequest", 2),
		add("planchange", 2),
		useraccess.Issuer{Access: r.Access}.SetupWithManager(mgr),
	)
	if err != nil {
		return fmt.Errorf("set up the controllers for requests of users: %w", err)
	}
	return nil
}

// Reconcile answers a request, and deletes it when its user no longer waits.
func (r *requests) Reconcile(ctx context.Context, key ctrl.Request) (ctrl.Result, error) {
	request := &v1beta1.PlanRequest{}
	if err := r.Reader.Get(ctx, key.NamespacedName, request); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	left := planrequest.Limit(request.Spec.Type) - r.Clock.Since(request.CreationTimestamp.Time)
	if at := request.Status.AnsweredAt; at != nil {
		if left = answerKept - r.Clock.Since(at.Time); left > 0 {
			return ctrl.Result{RequeueAfter: left}, nil
		}
	}
	if left <= 0 {
		return ctrl.Result{}, client.IgnoreNotFound(r.Client.Delete(ctx, request, client.Preconditions{UID: &request.UID}))
	}
	bounded, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	answer, err := r.answer(bounded, request)
	if err != nil {
		answer = planrequest.Answer{Error: err.Error(), Denied: answer.Denied}
	}
	if request.Status.Answer, err = planrequest.Seal(answer, request.Spec.Recipient); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot encrypt the answer; the request gets none")
	}
	request.Status.AnsweredAt = new(metav1.NewTime(r.Clock.Now()))
	return ctrl.Result{}, client.IgnoreNotFound(r.Client.Status().Update(ctx, request))
}

func (r *requests) answer(ctx context.Context, request *v1beta1.PlanRequest) (none planrequest.Answer, err error) {
	why, err := admission.UnprovenRequest(ctx, r.Reader, request.CreationTimestamp.Time)
	if err != nil || why != "" {
		return none, cmp.Or(err, fmt.Errorf("the controller cannot tell who asks: %s", why))
	}
	var o planrequest.Options
	if err := json.Unmarshal([]byte(cmp.Or(request.Spec.Options, "{}")), &o); err != nil {
		return none, fmt.Errorf("spec.options of the request: %w", err)
	}
	if request.Spec.Type == v1beta1.RequestRestore { // its user creates the plan afterward
		lines, err := r.keeper().Restore(ctx, o.Ticket, request.Namespace, request.Spec.User)
		return planrequest.Answer{Lines: lines}, err
	}
	plan, err := access.RequirePlan(ctx, r.Reader, request.Namespace, request.Spec.PlanRef.Name)
	if err != nil {
		return none, err
	}
	if slices.Contains(revealing, request.Spec.Type) {
		if _, _, err := r.Live(ctx, plan); err != nil { // it refuses the management cluster, which has other tenants
			return none, err
		}
	}
	return r.do(ctx, plan, request.Spec, o)
}

func (r *requests) do(
	ctx context.Context, plan *v1beta1.RecoveryPlan, request v1beta1.PlanRequestSpec, o planrequest.Options,
) (planrequest.Answer, error) {
	switch request.Type {
	case v1beta1.RequestCredentials:
		return useraccess.Issuer{Access: r.Access}.Issue(ctx, plan, request, o.Run)
	case v1beta1.RequestCheck:
		return planrequest.Answer{}, r.check(ctx, plan, request.Recipient)
	case v1beta1.RequestLoss:
		return r.loss(ctx, plan)
	case v1beta1.RequestSnapshot, v1beta1.RequestSnapshotWithSecrets:
		o.Snapshot.OnlyPublic = request.Type == v1beta1.RequestSnapshot
		found, err := r.keeper().Snapshots(ctx, plan, o.Snapshot)
		return planrequest.Answer{Snapshots: found}, err
	case v1beta1.RequestVerify:
		return r.verify(ctx, plan, o)
	case v1beta1.RequestVerifyLatest:
		return r.verifyLatest(ctx, plan)
	case v1beta1.RequestRegister:
		return r.register(ctx, plan, o.Hub)
	case v1beta1.RequestRelease:
		return r.release(ctx, plan)
	case v1beta1.RequestMarkCompromised:
		return planrequest.Answer{}, r.keeper().Mark(ctx, plan, o.Since, point.ReplacementName(plan.Spec.Cluster, r.Clock.Now()))
	case v1beta1.RequestPreviewPromotion:
		_, _, refused := r.Live(ctx, plan) // as for the revealing requests
		return PreviewPromotion(ctx, r.Access, r.engine, plan, o.Commit, refused)
	}
	return planrequest.Answer{}, fmt.Errorf("the controller does not know requests of type %s. Upgrade it", request.Type)
}

func (r *requests) loss(ctx context.Context, plan *v1beta1.RecoveryPlan) (planrequest.Answer, error) {
	p, err := check.PreviewLoss(ctx, r.Access, r.engine, plan)
	if errors.Is(err, check.ErrNothingToLose) {
		return planrequest.Answer{}, nil
	}
	if err != nil {
		return planrequest.Answer{}, err
	}
	return planrequest.Answer{Cluster: plan.Spec.Cluster.Name, Commit: p.Rendered.Commit, Warnings: p.Rendered.Warnings, Loss: p.Preview}, nil
}

func (r *requests) verify(ctx context.Context, plan *v1beta1.RecoveryPlan, o planrequest.Options) (a planrequest.Answer, err error) {
	v, err := VerifyPlan(ctx, r.Access, VerifyOptions{
		Engine: r.engine, Namespace: plan.Namespace, Plan: plan.Name, Thorough: o.Thorough, Points: r.points, storesNoPoint: true,
		Note: func(note string) { a.Warnings = append(a.Warnings, note) },
	})
	if err == nil {
		a.Verification = v.Verification
	}
	return a, err
}

func (r *requests) verifyLatest(ctx context.Context, plan *v1beta1.RecoveryPlan) (planrequest.Answer, error) {
	rendered, v, err := DiffPlan(ctx, r.Access, r.engine, plan)
	if err != nil {
		return planrequest.Answer{}, err
	}
	return planrequest.Answer{Commit: rendered.Commit, Warnings: rendered.Warnings, Verification: v.Verification}, nil
}

func (r *requests) register(ctx context.Context, plan *v1beta1.RecoveryPlan, name string) (a planrequest.Answer, err error) {
	i := slices.IndexFunc(plan.Spec.Hubs, func(h v1beta1.Hub) bool { return h.Name == name })
	if i < 0 {
		return a, fmt.Errorf("plan %s has no hub %s in spec.hubs", plan.Name, name)
	}
	registrar, err := NewRegistrar(ctx, r.Access, nil, plan)
	if err != nil {
		return a, err
	}
	waiting := "the hub did not answer"
	result, err := registrar.Register(ctx, plan.Spec.Hubs[i], func(reason string) { waiting = reason })
	if err != nil && ctx.Err() != nil {
		return a, fmt.Errorf("timed out: %s", waiting)
	}
	a.Lines = []string{result.Message}
	if result.Warning != "" {
		a.Warnings = []string{result.Warning}
	}
	return a, err
}

// release does not annotate the plan. Its user does that afterward.
func (r *requests) release(ctx context.Context, plan *v1beta1.RecoveryPlan) (a planrequest.Answer, err error) {
	resumed := func(id manifests.ID) { a.Lines = append(a.Lines, id.String()) }
	running, err := releaser{Access: r.Access, engine: r.engine}.forUser(ctx, plan, resumed)
	if running {
		a.Cluster = plan.Spec.Cluster.Name
	}
	return a, err
}

// PreviewPromotion returns the commits that a promotion adds, and compares the plan's cluster with the new one. The
// commit must render, but the cluster may be down: the promotion may be the fix. Then the answer has no verification.
// It does not read the cluster if there is a reason to refuse that.
func PreviewPromotion(
	ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan, commit string, refused error,
) (p planrequest.Answer, err error) {
	if p.Added, p.Forward, err = promotion.Log(ctx, a, plan, commit); err != nil {
		return p, err
	}
	plan = promotion.At(plan, commit)
	m, err := RenderPlan(ctx, a, e, plan)
	if err != nil {
		return p, err
	}
	p.Commit, p.Warnings = m.Rendered.Commit, m.Rendered.Warnings
	var v *engine.Verified
	if err = refused; err == nil {
		_, v, err = DiffPlan(ctx, a, e, plan)
	}
	if err != nil {
		p.Warnings = append(slices.Clone(p.Warnings), fmt.Sprintf("the objects were not compared: %v", err))
		return p, ctx.Err()
	}
	p.Verification = v.Verification
	return p, nil
}
