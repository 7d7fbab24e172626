// Package controller watches clusters for failover policies. It starts probes, lets package
// detect decide, and creates RecoveryRuns. It changes no cluster: package recovery carries out
// the runs.
package controller

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Reconciler reconciles failover policies.
type Reconciler struct {
	Options
	// Client reads policies, plans, holds and runs from a cache, and creates runs.
	Client   client.Client
	Reader   client.Reader
	Recorder events.EventRecorder

	board  *board
	prober *probe.Prober
	// life ends all probes.
	life context.Context //nolint:containedctx // probes outlive the reconcile that starts them, and end with the process
	call func(key client.ObjectKey)

	me username.Once
}

// maxRounds limits the decisions in one reconcile.
const maxRounds = 5

// Reconcile decides and acts until nothing is left to do now.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	for range maxRounds {
		policy := &v1beta1.FailoverPolicy{}
		err := r.Reader.Get(ctx, request.NamespacedName, policy)
		if apierrors.IsNotFound(err) || err == nil && policy.DeletionTimestamp != nil {
			r.board.forget(request.NamespacedName)
			unobserve(request.Namespace, request.Name)
			return ctrl.Result{}, nil
		}
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("read the policy: %w", err)
		}
		o, plan, err := r.observe(ctx, policy.DeepCopy())
		if err != nil {
			return ctrl.Result{}, err
		}
		d := detect.Decide(o)
		after, pending, err := r.act(ctx, o, plan, d)
		if err != nil {
			return ctrl.Result{}, err
		}
		if !equality.Semantic.DeepEqual(policy.Status, after.Status) {
			if err := r.Client.Status().Update(ctx, after); err != nil {
				return ctrl.Result{}, fmt.Errorf("update the status of FailoverPolicy %s: %w", after.Name, err)
			}
		}
		r.emitEvent(policy, plan, pending)
		observe(after, d)
		if d.Action == detect.Rest {
			return again(d.Again, plan, o.Now), nil
		}
	}
	return ctrl.Result{RequeueAfter: time.Second}, nil
}

// lookElsewhere is how often a cluster on another management cluster is polled, because it cannot
// be watched.
const lookElsewhere = 10 * time.Second

// again returns when to reconcile again. Local clusters, runs and holds are watched. Clusters
// elsewhere are polled.
func again(at time.Time, plan *v1beta1.RecoveryPlan, now time.Time) ctrl.Result {
	if plan != nil && plan.Spec.Cluster.ManagementClusterSecretRef != nil {
		at = deadline.Earlier(at, now.Add(lookElsewhere))
	}
	if at.IsZero() {
		return ctrl.Result{}
	}
	return ctrl.Result{RequeueAfter: max(at.Sub(now), time.Millisecond)}
}

// policyEvent is an event that is sent after the status was written.
type policyEvent struct {
	kind, reason, note string
}

// act carries out a decision. It has at most one effect besides the returned status.
func (r *Reconciler) act(
	ctx context.Context, o detect.Observation, plan *v1beta1.RecoveryPlan, d detect.Decision,
) (*v1beta1.FailoverPolicy, *policyEvent, error) {
	policy := o.Policy.DeepCopy()
	s := &policy.Status
	s.ObservedGeneration = policy.Generation
	setConditions(o, policy, d)
	s.Signals = signalsOf(o, s.Signals)
	s.Cluster = o.Watched
	outage, now := s.LastOutage(), metav1.NewMicroTime(o.Now)
	detect.RecordResult(outage, o.Run)
	switch d.Action {
	case detect.Confirm:
		dead := cmp.Or(o.Cluster, o.Vanished)
		detect.AddOutage(s, v1beta1.Outage{Plan: plan.Name, ClusterUID: dead, Since: *recovery.Micro(d.Since), ConfirmedAt: now})
		return policy, &policyEvent{corev1.EventTypeWarning, v1beta1.ReasonOutage, d.Message}, nil
	case detect.Request, detect.Repeat:
		name, err := r.requestRun(ctx, policy, plan, o, d)
		if err != nil {
			return nil, nil, err
		}
		outage.Attempts++
		outage.Result, outage.Untouched = "", false
		outage.Run, s.LastRequestedAt = name, &now
		verb := "proposed"
		if o.Automatic() {
			verb = "started"
		}
		note := fmt.Sprintf("%s run %s: %s", verb, name, d.Message)
		return policy, &policyEvent{corev1.EventTypeWarning, v1beta1.ReasonRunRequested, note}, nil
	case detect.Withdraw:
		if err := r.withdraw(ctx, policy.Namespace, o.Run.Name, d.Message); err != nil {
			return nil, nil, err
		}
		return policy, &policyEvent{corev1.EventTypeNormal, v1beta1.ReasonCancelled, fmt.Sprintf("run %s: %s", o.Run.Name, d.Message)}, nil
	case detect.End:
		outage.OverAt, outage.Untouched = &now, o.Run.Harmless()
		return policy, &policyEvent{corev1.EventTypeNormal, v1beta1.ReasonOutageOver, d.Message}, nil
	case detect.Resolve:
		outage.ResolvedAt, outage.Resolution = nil, detect.Clip(d.Message)
		if d.Message != "" {
			outage.ResolvedAt = &now
		}
	case detect.Rest:
	}
	return policy, breakerOpenedEvent(o, policy), nil
}

func breakerOpenedEvent(o detect.Observation, policy *v1beta1.FailoverPolicy) *policyEvent {
	was := meta.FindStatusCondition(o.Policy.Status.Conditions, v1beta1.ConditionArmed)
	is := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed)
	if is.Reason != v1beta1.ReasonBreakerOpen || was != nil && was.Reason == is.Reason {
		return nil
	}
	return &policyEvent{corev1.EventTypeWarning, is.Reason, is.Message}
}

func setConditions(o detect.Observation, policy *v1beta1.FailoverPolicy, d detect.Decision) {
	ready := metav1.Condition{
		Type:    v1beta1.ConditionReady,
		Status:  metav1.ConditionTrue,
		Reason:  v1beta1.ReasonWatching,
		Message: "the policy is valid",
	}
	switch {
	case o.Problem != "":
		ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, o.ProblemReason, o.Problem
	case o.CannotAct != "":
		ready.Status, ready.Reason = metav1.ConditionFalse, o.CannotActReason
		ready.Message = "it watches the cluster, but can start no run: " + o.CannotAct
	case o.ProposesOnly != "":
		ready.Status, ready.Reason = metav1.ConditionFalse, v1beta1.ReasonProposesOnly
		ready.Message = "its runs wait for approval: " + o.ProposesOnly
	case o.WouldFail != "":
		ready.Status, ready.Reason = metav1.ConditionFalse, v1beta1.ReasonWouldFail
		ready.Message = detect.Clip("a run of this policy would fail now: " + o.WouldFail)
	}
	for _, c := range []metav1.Condition{ready, d.Healthy, d.Armed} {
		if c.Type == "" {
			continue // decisions that end an outage leave Armed unset
		}
		c.ObservedGeneration, c.LastTransitionTime = policy.Generation, metav1.NewTime(o.Now)
		meta.SetStatusCondition(&policy.Status.Conditions, c)
	}
}

// signalsOf returns the status of the signals. Unchanged ones keep their time, to avoid a write.
func signalsOf(o detect.Observation, before []v1beta1.SignalStatus) []v1beta1.SignalStatus {
	known := map[string]v1beta1.SignalStatus{}
	for _, s := range before {
		known[s.Name] = s
	}
	out := detect.Evidence(o)
	for i, next := range out {
		if was, ok := known[next.Name]; ok && was.State == next.State && was.Message == next.Message {
			out[i].Since = was.Since
		}
	}
	return out
}

// requestRun creates the run for an attempt. Its name ensures that there is only one.
func (r *Reconciler) requestRun(
	ctx context.Context,
	policy *v1beta1.FailoverPolicy,
	plan *v1beta1.RecoveryPlan,
	o detect.Observation,
	d detect.Decision,
) (string, error) {
	me, err := r.me.Ask(ctx, r.Client)
	if err != nil {
		return "", err
	}
	run := detect.RunFor(o, plan, d.Message)
	if d.Action == detect.Repeat {
		run = detect.RepetitionOf(o, d.Message)
	}
	run.Spec.RequestedBy = me
	err = r.Client.Create(ctx, run)
	if apierrors.IsAlreadyExists(err) {
		err = r.ours(ctx, policy, run.Name)
	}
	if err != nil {
		return "", fmt.Errorf("create run %s: %w", run.Name, err)
	}
	return run.Name, nil
}

// ours returns an error when the existing run of that name was not created for the policy.
func (r *Reconciler) ours(ctx context.Context, policy *v1beta1.FailoverPolicy, name string) error {
	run := &v1beta1.RecoveryRun{}
	if err := r.Reader.Get(ctx, client.ObjectKey{Namespace: policy.Namespace, Name: name}, run); err != nil {
		return err
	}
	if run.Spec.Proposal == nil || run.Spec.Proposal.UID != policy.UID {
		return fmt.Errorf("a run with this name exists, but the policy did not create it")
	}
	return nil
}

// withdraw cancels a run that has changed nothing yet. If the run starts meanwhile, the update
// fails with a conflict.
func (r *Reconciler) withdraw(ctx context.Context, namespace, name, reason string) error {
	run, err := access.Optional[v1beta1.RecoveryRun](ctx, r.Reader, "run", namespace, name)
	if run == nil {
		return err
	}
	if !teardown.Untouched(run) || run.Spec.Cancel != nil {
		return nil // it has started and must finish
	}
	run.Spec.Cancel = &v1beta1.Cancellation{Reason: detect.Clip(reason)}
	if err := r.Client.Update(ctx, run); err != nil {
		return fmt.Errorf("cancel run %s: %w", name, err)
	}
	return nil
}

func (r *Reconciler) emitEvent(policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan, n *policyEvent) {
	if n == nil {
		return
	}
	var about runtime.Object
	if plan != nil {
		about = plan
	}
	r.Recorder.Eventf(policy, about, n.kind, n.reason, "Failover", "%s", detect.Clip(n.note))
}
