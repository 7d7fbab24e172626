package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

const (
	// releaseLimit limits one attempt of the controller to release a cluster, and releaseHubLimit its part for one
	// hub. The checks of other plans wait for it, and the next check of this one continues.
	releaseLimit    = 5 * time.Minute
	releaseHubLimit = time.Minute
)

// afterCheck releases the suspended cluster of a plan if a check allows that, and otherwise records why it stays.
// passed is the commit that passed the check, or empty.
func (r releaser) afterCheck(ctx context.Context, plan *v1beta1.RecoveryPlan, passed string) error {
	if plan.Status.Suspended == nil {
		return nil
	}
	plan = plan.DeepCopy()
	bounded, cancel := context.WithTimeout(ctx, releaseLimit)
	defer cancel()
	why := r.release(bounded, plan, passed)
	if why == nil {
		return r.record(ctx, plan, nil)
	}
	stays := plan.Status.Suspended.DeepCopy()
	stays.Message = text.Line(why.Error(), recovery.MaxWaiting)
	return r.record(ctx, plan, stays)
}

// release returns why the cluster is still suspended; nil if it is released or gone. The decision is recorded before
// the first object is resumed, so the next process finishes what this one began.
func (r releaser) release(ctx context.Context, plan *v1beta1.RecoveryPlan, passed string) error {
	config, cluster, err := r.Live(ctx, plan)
	if err != nil || config == nil || recovery.Suspended(plan, cluster.UID) == nil {
		return err
	}
	if why := recovery.StaysSuspended(plan, passed); why != "" {
		return errors.New(why)
	}
	if plan.Status.Suspended.ReleasedAt == nil {
		if err := r.decide(ctx, plan, passed); err != nil {
			return err
		}
	}
	log := ctrl.LoggerFrom(ctx)
	if err := r.resume(ctx, plan, config, func(id manifests.ID) { log.Info("resumed", "object", id.String()) }); err != nil {
		return err
	}
	return r.register(ctx, plan)
}

// decide records that a commit releases the cluster, or returns why it does not.
func (r releaser) decide(ctx context.Context, plan *v1beta1.RecoveryPlan, passed string) error {
	newest, err := r.deletesNothing(ctx, plan)
	if err != nil {
		return err
	}
	if newest.Commit != passed {
		return fmt.Errorf("commit %.12s was not checked yet", newest.Commit)
	}
	if err := r.replacesAvoided(ctx, plan, newest); err != nil {
		return err
	}
	released := plan.Status.Suspended.DeepCopy()
	released.ReleasedAt, released.Message = new(metav1.NewTime(r.Clock.Now()).Rfc3339Copy()), ""
	return r.record(ctx, plan, released)
}

// replacesAvoided returns an error if a commit has the manifests of the one that the run passed over.
func (r releaser) replacesAvoided(ctx context.Context, plan *v1beta1.RecoveryPlan, newest *engine.Rendered) error {
	s := plan.Status.Suspended
	if s.Avoid == "" || newest.Commit == s.Commit {
		return nil
	}
	renderer := &rendering.Renderer{Keeper: point.Keeper{Access: r.Access}, Engine: r.engine}
	avoided, err := renderer.RenderFrozen(ctx, access.AsRun(plan), s.Avoid, nil)
	switch {
	case recovery.AsFault(err) != nil: // it is gone or does not render, unlike the newest one
		return nil
	case err != nil:
		return fmt.Errorf("compare commit %.12s with commit %.12s: %w", newest.Commit, s.Avoid, err)
	case avoided.Rendered.RebuildDigest == newest.RebuildDigest:
		return fmt.Errorf("commit %.12s has the same manifests as commit %.12s", newest.Commit, s.Avoid)
	}
	return nil
}

// register gives the cluster to its hubs. One that does not answer delays the others, but does not stop them.
func (r releaser) register(ctx context.Context, plan *v1beta1.RecoveryPlan) (failed error) {
	if len(plan.Spec.Hubs) == 0 {
		return nil
	}
	registrar, err := newRegistrar(ctx, r.Access, nil, plan)
	if err != nil {
		return err
	}
	registrar.post = r.post
	registrar.again = plan.Status.Suspended.ReleasedAt.UTC().Format(time.RFC3339) // all attempts are one registration
	for _, h := range plan.Spec.Hubs {
		h.Timeout.Duration = min(cmp.Or(h.Timeout.Duration, releaseHubLimit), releaseHubLimit)
		if _, err := registrar.Register(ctx, h, func(string) {}); err != nil && failed == nil {
			failed = fmt.Errorf("register the cluster with hub %s: %w", h.Name, err)
		}
	}
	return failed
}

// record replaces status.suspended of a plan. It fails if that, the spec or the mark of an attack has changed since
// the check.
func (r releaser) record(ctx context.Context, checked *v1beta1.RecoveryPlan, next *v1beta1.SuspendedCluster) error {
	if equality.Semantic.DeepEqual(checked.Status.Suspended, next) {
		return nil
	}
	plan, err := r.PlanNamed(ctx, checked.Namespace, checked.Name)
	if err != nil {
		return err
	}
	same := plan != nil && plan.Generation == checked.Generation && plan.CompromisedSince().Equal(checked.CompromisedSince())
	if !same || !equality.Semantic.DeepEqual(plan.Status.Suspended, checked.Status.Suspended) {
		return fmt.Errorf("plan %s has changed during its check", checked.Name)
	}
	plan.Status.Suspended = next
	if err := r.Client.Status().Update(ctx, plan); err != nil {
		return fmt.Errorf("update the status of plan %s: %w", plan.Name, err)
	}
	checked.Status.Suspended = next
	return nil
}
