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
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/record"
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
	known, err := r.ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil || known.Incarnation.Suspended == nil || plan.Temporary() {
		return err
	}
	if second, err := record.IsSecondPlan(ctx, r.Access, &known, plan); err != nil || second {
		return err // its branch says nothing about the cluster
	}
	plan = plan.DeepCopy()
	if err := r.ReadMarks(ctx, plan); err != nil {
		return err
	}
	cluster := &known.Incarnation
	bounded, cancel := context.WithTimeout(ctx, releaseLimit)
	defer cancel()
	why := r.release(bounded, plan, cluster, passed)
	if why == nil {
		return r.record(ctx, plan, cluster, nil)
	}
	stays := cluster.Suspended.DeepCopy()
	stays.Message = text.Line(why.Error(), recovery.MaxWaiting)
	return r.record(ctx, plan, cluster, stays)
}

// release returns why the cluster is still suspended; nil if it is released or gone. The decision is recorded before
// the first object is resumed, so the next process finishes what this one began.
func (r releaser) release(ctx context.Context, plan *v1beta1.RecoveryPlan, cluster *v1beta1.KnownIncarnation, passed string) error {
	config, live, err := r.Live(ctx, plan)
	if err != nil || config == nil || live.UID != cluster.UID || recovery.Suspended(plan, *cluster) == nil {
		return err
	}
	if why := recovery.StaysSuspended(plan, cluster.Suspended, passed); why != "" {
		return errors.New(why)
	}
	if cluster.Suspended.ReleasedAt == nil {
		if err := r.decide(ctx, plan, cluster, passed); err != nil {
			return err
		}
	}
	log := ctrl.LoggerFrom(ctx)
	if err := r.resume(ctx, plan, config, func(id manifests.ID) { log.Info("resumed", "object", id.String()) }); err != nil {
		return err
	}
	return r.register(ctx, plan, cluster.Suspended.ReleasedAt.Time)
}

// decide records that a commit releases the cluster, or returns why it does not.
func (r releaser) decide(ctx context.Context, plan *v1beta1.RecoveryPlan, cluster *v1beta1.KnownIncarnation, passed string) error {
	newest, err := r.deletesNothing(ctx, plan)
	if err != nil {
		return err
	}
	if newest.Commit != passed {
		return fmt.Errorf("commit %.12s was not checked yet", newest.Commit)
	}
	if err := r.replacesAvoided(ctx, plan, cluster.Suspended, newest); err != nil {
		return err
	}
	released := cluster.Suspended.DeepCopy()
	released.ReleasedAt, released.Message = new(metav1.NewTime(r.Clock.Now()).Rfc3339Copy()), ""
	return r.record(ctx, plan, cluster, released)
}

// replacesAvoided returns an error if a commit has the manifests of the one that the run passed over.
func (r releaser) replacesAvoided(
	ctx context.Context, plan *v1beta1.RecoveryPlan, s *v1beta1.SuspendedCluster, newest *engine.Rendered,
) error {
	if s.Avoid == "" || newest.Commit == s.Commit {
		return nil
	}
	renderer := &rendering.Renderer{Access: r.Access, Engine: r.engine}
	avoided, err := renderer.RenderFrozen(ctx, recovery.PlanScope(plan), s.Avoid, nil)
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
func (r releaser) register(ctx context.Context, plan *v1beta1.RecoveryPlan, releasedAt time.Time) (failed error) {
	if len(plan.Spec.Hubs) == 0 {
		return nil
	}
	registrar, err := NewRegistrar(ctx, r.Access, nil, plan)
	if err != nil {
		return err
	}
	registrar.post = r.post
	registrar.again = text.Timestamp(releasedAt) // all attempts are one registration
	for _, h := range plan.Spec.Hubs {
		h.Timeout.Duration = min(cmp.Or(h.Timeout.Duration, releaseHubLimit), releaseHubLimit)
		if _, err := registrar.Register(ctx, h, func(string) {}); err != nil && failed == nil {
			failed = fmt.Errorf("register the cluster with hub %s: %w", h.Name, err)
		}
	}
	return failed
}

// record replaces the suspension of a cluster in its ClusterRecord. It fails if that, the plan or the mark of an attack
// has changed since the check.
func (r releaser) record(
	ctx context.Context, checked *v1beta1.RecoveryPlan, cluster *v1beta1.KnownIncarnation, next *v1beta1.SuspendedCluster,
) error {
	if equality.Semantic.DeepEqual(cluster.Suspended, next) {
		return nil
	}
	err := r.ChangeClusterRecord(ctx, checked.Namespace, checked.Spec.Cluster.Name, func(known *v1beta1.ClusterRecordSpec) error {
		plan, err := r.PlanNamed(ctx, checked.Namespace, checked.Name)
		if err := cmp.Or(err, r.ReadMarks(ctx, plan)); err != nil {
			return err
		}
		same := plan != nil && plan.Generation == checked.Generation && plan.CompromisedSince().Equal(checked.CompromisedSince())
		if !same || !equality.Semantic.DeepEqual(known.IncarnationOf(cluster.UID).Suspended, cluster.Suspended) {
			return fmt.Errorf("plan %s or its cluster has changed during the check", checked.Name)
		}
		known.Incarnation.Suspended = next
		return nil
	})
	if err == nil {
		cluster.Suspended = next
	}
	return err
}
