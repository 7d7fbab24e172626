package point

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Mark records that nothing of a plan is trusted since a time. replacement is the name of the next
// cluster, unless the plan is marked already. The record of the compromised cluster comes first, so the call can be
// repeated after a crash, and no run uses that cluster meanwhile.
func (k Keeper) Mark(ctx context.Context, plan *v1beta1.RecoveryPlan, since metav1.Time, replacement string) error {
	if since.IsZero() {
		return errors.New("the request does not say since when the plan is compromised")
	}
	old, err := k.RecordOf(ctx, client.ObjectKeyFromObject(plan), plan.Spec)
	if err != nil {
		return err
	}
	old.Compromise = cmp.Or(old.Compromise, plan.Status.Compromise)
	mark := earliest(old.Compromise, v1beta1.Compromise{Since: since, Replacement: replacement})
	if old.Compromise == nil || mark.Since.Before(&old.Compromise.Since) {
		if err := k.hasPointBefore(ctx, plan.Name, ID(old.StoreID), since.Time); err != nil {
			return err
		}
	}
	if old.Compromise == nil { // the attacker may have the saved keys
		if err := k.noteForOriginalName(ctx, plan.Namespace, plan.Spec.Cluster, ID(old.StoreID), nil); err != nil {
			return err
		}
	}
	old.KeptSecrets = nil // the replacement gets no copy that was saved during the attack, so it must not miss one
	for _, cluster := range slices.Compact([]string{plan.Spec.Cluster.Name, mark.Replacement}) {
		err := k.changeRecord(ctx, plan.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
			inherit(record, old)
			if record.Compromise == nil {
				record.CAKeysSavedAt = nil // the attacker may have these keys
			}
			record.Compromise = earliest(record.Compromise, *mark)
			return nil
		})
		if err != nil {
			return err
		}
	}
	return k.showMark(ctx, plan, mark)
}

// hasPointBefore returns an error if no run could use a plan with a mark of that time. A store that fails stops no mark.
func (k Keeper) hasPointBefore(ctx context.Context, plan string, id ID, since time.Time) error {
	if k.Points == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	entries, _ := k.Points.List(ctx, id)
	entries = slices.DeleteFunc(entries, func(e Entry) bool { return e.Time.IsZero() })
	if len(entries) == 0 || slices.ContainsFunc(entries, func(e Entry) bool { return e.Predates(since) }) {
		return nil
	}
	return fmt.Errorf("plan %s has no recovery point from before %s, so nothing was changed; its oldest is from %s. "+
		"Until you know what to trust, put a Hold on the plan, so that no run deletes the cluster",
		plan, text.Timestamp(since), text.Timestamp(entries[len(entries)-1].Time))
}

// Unmark removes the mark of a plan from the records of both clusters. That of the plan's own cluster comes last, so the
// call can be repeated after a crash.
func (k Keeper) Unmark(ctx context.Context, plan *v1beta1.RecoveryPlan) error {
	own := plan.Spec.Cluster.Name
	plan = plan.DeepCopy()
	if err := k.ReadMarks(ctx, plan); err != nil {
		return err
	}
	var marked []string
	if mark := plan.Status.Compromise; mark != nil {
		page := &v1beta1.ClusterRecordList{}
		err := k.Pages(ctx, plan.Namespace, page, func() {
			for _, other := range page.Items {
				if c := other.Spec.Compromise; c != nil && c.Replacement == mark.Replacement && other.Name != own {
					marked = append(marked, other.Name)
				}
			}
		})
		if err != nil {
			return err
		}
		marked = append(marked, own)
	}
	for _, cluster := range marked {
		err := k.changeRecord(ctx, plan.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
			record.Compromise = nil
			return nil
		})
		if err != nil {
			return err
		}
	}
	return k.showMark(ctx, plan, nil)
}

// changeRecord is ChangeClusterRecord for a request, which does not have the lock of the cluster.
func (k Keeper) changeRecord(ctx context.Context, namespace, cluster string, change func(*v1beta1.ClusterRecordSpec) error) error {
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error { return k.ChangeClusterRecord(ctx, namespace, cluster, change) })
}

// showMark copies a mark into the status of a plan.
func (k Keeper) showMark(ctx context.Context, of *v1beta1.RecoveryPlan, mark *v1beta1.Compromise) error {
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		plan, err := k.PlanNamed(ctx, of.Namespace, of.Name)
		if err != nil || plan == nil || equality.Semantic.DeepEqual(plan.Status.Compromise, mark) {
			return err
		}
		plan.Status.Compromise = mark
		return k.Client.Status().Update(ctx, plan)
	})
	if err != nil {
		return fmt.Errorf("update the status of plan %s: %w", of.Name, err)
	}
	return nil
}
