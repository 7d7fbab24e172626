// Package controller reconciles Notifiers. Package notifications decides what to send. This package
// observes, sends and records. It writes only the status of Notifiers.
package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/notifications"
	"github.com/refloat-dev/refloat/notifications/receivers"
)

const (
	// maxRequests limits the requests of one attempt, and so the repeats after a crash.
	maxRequests = 20
	// sendFor is how long an attempt starts new requests.
	sendFor = 10 * time.Second
	// attemptLasts is when another process repeats an attempt that has no recorded result.
	attemptLasts = 30 * time.Second
	// recordTimeout limits the update of the status after an attempt.
	recordTimeout = 10 * time.Second
	// maxDetails is how many runs one attempt reads for their messages.
	maxDetails = 100
)

// Reconciler reconciles Notifiers.
type Reconciler struct {
	// Client reads from a cache.
	Client client.Client
	// Reader reads from the API server. A cached Notifier could lack the last events that were sent.
	Reader client.Reader
	Clock  clock.PassiveClock
	// Page is the address of the web page, for links; empty for none.
	Page string

	busy shares
}

// Reconcile sends what is due, and returns when to look again.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	if !r.busy.enter(request.Namespace) {
		return ctrl.Result{RequeueAfter: gather}, nil
	}
	defer r.busy.leave(request.Namespace)
	return r.reconcile(ctx, request)
}

func (r *Reconciler) reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	n := &v1beta1.Notifier{}
	if err := r.Reader.Get(ctx, request.NamespacedName, n); apierrors.IsNotFound(err) {
		unobserve(request.NamespacedName)
		return ctrl.Result{}, nil
	} else if err != nil {
		return ctrl.Result{}, fmt.Errorf("read the notifier: %w", err)
	}
	defer observe(n)
	objects, err := r.objects(ctx, n)
	if err != nil {
		return ctrl.Result{}, err
	}
	now, before := r.Clock.Now(), n.DeepCopy()
	if at := notifications.RetryAt(n, now); !at.IsZero() {
		return r.at(at), nil
	}
	notifications.RepeatOpen(n)
	current, late, err := notifications.Find(n, objects, now)
	if err != nil {
		notifications.RecordFailure(n, v1beta1.ReasonInvalid, err, now)
		return r.at(n.Status.RetryAt.Time), r.record(ctx, n, before)
	}
	if d := notifications.Decide(n, current, now); len(d.Send) > 0 {
		r.complete(ctx, n.Namespace, objects, d.Send)
		if err := r.attempt(ctx, n, current, d.Send); err != nil {
			return ctrl.Result{}, err
		}
	} else {
		notifications.Record(&n.Status, current, nil, now)
		r.check(ctx, n)
	}
	if err := r.record(ctx, n, before); err != nil {
		return ctrl.Result{}, err
	}
	next := notifications.Decide(n, current, r.Clock.Now())
	if len(next.Send) > 0 {
		next.Again = now
	}
	return r.at(late, next.Again, notifications.RetryAt(n, now)), nil
}

// at returns a result that reconciles again at the earliest of the times that are not zero.
func (r *Reconciler) at(times ...time.Time) (result ctrl.Result) {
	for _, t := range times {
		if wait := max(t.Sub(r.Clock.Now()), time.Millisecond); !t.IsZero() && (result.IsZero() || wait < result.RequeueAfter) {
			result.RequeueAfter = wait
		}
	}
	return result
}

func (r *Reconciler) objects(ctx context.Context, n *v1beta1.Notifier) (notifications.Objects, error) {
	list := func(into client.ObjectList) error {
		return r.Client.List(ctx, into, client.InNamespace(n.Namespace), client.UnsafeDisableDeepCopy)
	}
	plans := &v1beta1.RecoveryPlanList{}
	runs := &v1beta1.RecoveryRunList{}
	schedules := &v1beta1.RecoveryScheduleList{}
	records := &v1beta1.ClusterRecordList{}
	policies := &v1beta1.FailoverPolicyList{}
	if err := errors.Join(list(plans), list(runs), list(schedules), list(records), list(policies)); err != nil {
		return notifications.Objects{}, fmt.Errorf("list the objects of the namespace: %w", err)
	}
	return notifications.Objects{
		Plans: plans.Items, Runs: runs.Items, Schedules: schedules.Items, Records: records.Items, Policies: policies.Items,
	}, nil
}

// check reports mistakes in a new or invalid Notifier before it has anything to send.
func (r *Reconciler) check(ctx context.Context, n *v1beta1.Notifier) {
	ready := meta.FindStatusCondition(n.Status.Conditions, v1beta1.ConditionReady)
	if ready != nil && ready.ObservedGeneration == n.Generation && ready.Reason != v1beta1.ReasonInvalid {
		return
	}
	if _, err := r.receiver(ctx, n); err != nil {
		notifications.RecordFailure(n, v1beta1.ReasonInvalid, err, r.Clock.Now())
		return
	}
	notifications.RecordReady(n, v1beta1.ReasonAsExpected, "the notifier is valid", r.Clock.Now())
}

func (r *Reconciler) receiver(ctx context.Context, n *v1beta1.Notifier) (*receivers.Receiver, error) {
	secret := &corev1.Secret{}
	if err := r.Reader.Get(ctx, client.ObjectKey{Namespace: n.Namespace, Name: n.Spec.SecretRef.Name}, secret); err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", n.Spec.SecretRef.Name, err)
	}
	return receivers.New(&n.Spec, secret.Data)
}

// attempt sends events and puts the result into the status of n. It first stores when to retry.
// So a process that cannot write the status sends nothing, and one that keeps crashing sends seldom.
func (r *Reconciler) attempt(ctx context.Context, n *v1beta1.Notifier, current, events []notifications.Event) error {
	to, err := r.receiver(ctx, n)
	if err != nil {
		notifications.RecordFailure(n, v1beta1.ReasonInvalid, err, r.Clock.Now())
		return nil
	}
	began := r.Clock.Now()
	n.Status.ObservedGeneration, n.Status.RetryAt = n.Generation, new(metav1.NewTime(began.Add(attemptLasts)))
	if err := r.Client.Status().Update(ctx, n); err != nil {
		return fmt.Errorf("update the status of the notifier: %w", err)
	}
	sent := 0
	for requests := 0; err == nil && sent < len(events) && requests < maxRequests && r.Clock.Since(began) < sendFor; requests++ {
		var count int
		count, err = to.Send(ctx, events[sent:], r.Clock.Now())
		sent += count
		countRequest(n, err)
	}
	notifications.Record(&n.Status, current, events[:sent], r.Clock.Now())
	switch {
	case err == nil && to.Rejected() != nil:
		message := "the last email did not reach all recipients: " + to.Rejected().Error()
		notifications.RecordReady(n, v1beta1.ReasonWarning, message, r.Clock.Now())
	case err == nil:
		notifications.RecordReady(n, v1beta1.ReasonSucceeded, "the receiver accepted the last notification", r.Clock.Now())
	case ctx.Err() != nil: // this process is stopping, and the next one continues at once
		n.Status.RetryAt = nil
	default:
		ctrl.LoggerFrom(ctx).Error(err, "cannot send a notification", "waiting", len(events)-sent)
		notifications.RecordFailure(n, v1beta1.ReasonFailed, err, r.Clock.Now())
	}
	return nil
}

// complete adds the details and the links to events.
func (r *Reconciler) complete(ctx context.Context, namespace string, objects notifications.Objects, events []notifications.Event) {
	reads := 0
	read := func(name string) *v1beta1.RecoveryRun {
		if name == "" || reads == maxDetails {
			return nil
		}
		reads++
		run := &v1beta1.RecoveryRun{}
		if r.Reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, run) != nil {
			return nil // the event is sent without its details
		}
		return run
	}
	for i, e := range events {
		events[i] = notifications.Complete(e, objects, read, r.Clock.Now())
		events[i].URL = events[i].Link(r.Page)
	}
}

// record stores the status, also if the process is stopping or a user has changed the Notifier.
// Otherwise, the events would be sent again.
func (r *Reconciler) record(ctx context.Context, n, before *v1beta1.Notifier) error {
	if equality.Semantic.DeepEqual(before, n) {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordTimeout)
	defer cancel()
	err := retry.OnError(retry.DefaultBackoff, func(err error) bool { return !apierrors.IsNotFound(err) }, func() error {
		latest := &v1beta1.Notifier{}
		if err := r.Reader.Get(ctx, client.ObjectKeyFromObject(n), latest); err != nil || latest.UID != n.UID {
			return err
		}
		latest.Status = n.Status
		return r.Client.Status().Update(ctx, latest)
	})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("update the status of the notifier: %w", err)
	}
	return nil
}
