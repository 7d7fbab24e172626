package teardown

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// LeftSince returns what earlier incarnations of a run's clusters left behind. made is the record of the cluster that
// the run creates. replaced is that of the old cluster of a failover, and otherwise empty. What that one left before
// the other was last verified does not count, because it blocked nothing.
func LeftSince(made, replaced v1beta1.ClusterRecordSpec) []v1beta1.RecordedLeftover {
	return slices.DeleteFunc(slices.Concat(made.Leftovers, replaced.Leftovers), func(l v1beta1.RecordedLeftover) bool {
		return l.LeftAt.Before(&made.RecoveredAt)
	})
}

// NotHeld removes the leftovers that are in the ledger of the running cluster which the run
// deletes. That cluster uses them and will release them.
func NotHeld(left []v1beta1.RecordedLeftover, ledger *v1beta1.OutsideLedger) []v1beta1.RecordedLeftover {
	if ledger == nil {
		return left
	}
	return slices.DeleteFunc(slices.Clone(left), func(l v1beta1.RecordedLeftover) bool {
		return slices.ContainsFunc(ledger.Resources, func(held v1beta1.Leftover) bool {
			return held.Kind == l.Kind && drain.Same(l.Kind, held.ID, l.ID)
		})
	})
}

// LeftBy returns the resources that the cluster which a run deleted, or found dead, may still use. A plan that skips
// the drain has none.
func LeftBy(run *v1beta1.RecoveryRun) (left []v1beta1.RecordedLeftover) {
	deletion := run.Status.Deletion
	at := goneAt(deletion)
	if at == nil || deletion.Drain == nil || deletion.Drain.Outcome == v1beta1.DrainSkipped {
		return nil
	}
	for _, l := range deletion.Drain.Left {
		if collides(l) && (l.Object == "" || !strings.HasSuffix(l.ID, l.Object)) { // nothing can request what has no ID yet
			left = append(left, v1beta1.RecordedLeftover{Kind: l.Kind, ID: l.ID, Run: run.Name, LeftAt: *at})
		}
	}
	return left
}

// goneAt returns when the run deleted a cluster, or found that it was already gone; nil if the
// cluster exists.
func goneAt(deletion v1beta1.DeletionRecord) *metav1.MicroTime {
	if deletion.RequestedAt == nil && deletion.Drain != nil && deletion.Drain.Outcome == v1beta1.DrainUnreachable {
		return deletion.Drain.FinishedAt
	}
	return deletion.RequestedAt
}

// Collide returns a sentence for each external resource that the manifests request by ID although
// an earlier cluster may still use it, unless the plan has a waiver for it.
func Collide(left []v1beta1.RecordedLeftover, state []manifests.Object, waivers []v1beta1.LossWaiver, now time.Time) []string {
	var asking []int
	wants := make([][]drain.Wanted, len(state))
	for i, o := range state {
		if wants[i] = drain.Wants(o.Unstructured); len(wants[i]) > 0 {
			asking = append(asking, i)
		}
	}
	var out []string
	for _, l := range left {
		if waived(l, waivers, now) {
			continue
		}
		for _, i := range asking {
			if w := drain.Asks(wants[i], l.Kind, l.ID); w != nil {
				out = append(out, fmt.Sprintf("%s %s may still be in use by a deleted Cluster (run %s, %s), but %s (%s) requests it in %s",
					l.Kind, l.ID, l.Run, text.Timestamp(l.LeftAt), state[i].ID(), state[i].Origin, w.Field))
			}
		}
	}
	return out
}

// collides reports whether a leftover blocks objects that request it by ID. Volumes that were kept
// on purpose can be used again. Others may still be attached, or may be deleted while the new
// cluster uses them. DNS names are taken over.
func collides(l v1beta1.Leftover) bool {
	switch l.Kind {
	case drain.LoadBalancer:
		return true
	case drain.Volume:
		return !l.Kept
	}
	return false
}

func waived(l v1beta1.RecordedLeftover, waivers []v1beta1.LossWaiver, now time.Time) bool {
	return slices.ContainsFunc(waivers, func(w v1beta1.LossWaiver) bool {
		return drain.Same(l.Kind, w.Leftover, l.ID) && now.Before(w.Until.Time)
	})
}

// JudgeLeftovers refuses a run whose new cluster would request resources that may still be in use;
// nil without collisions.
func JudgeLeftovers(plan string, collisions []string) *recovery.Fault {
	if len(collisions) == 0 {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonLeftoverCollides,
		"%s; nothing was deleted. Release it by hand, then add its ID as leftover to spec.teardown.loss.waivers of plan %s",
		recovery.SomeOf(collisions, "; "), plan)
}
