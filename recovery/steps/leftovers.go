package steps

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/drain"
)

// Left lists the external resources that one deleted cluster may have left behind.
type Left struct {
	// Run that deleted the cluster, and when.
	Run string
	At  time.Time
	// Cluster is the name of the deleted cluster.
	Cluster   string
	Leftovers []v1beta1.Leftover
}

// LeftSince returns what earlier incarnations of the run's clusters left behind, the oldest first. It
// omits what was left before one of these clusters was last verified, because it blocked nothing, and
// leftovers of plans that skip the drain.
func LeftSince(run *v1beta1.RecoveryRun, others []v1beta1.RecoveryRun) []Left {
	made, outgoing := recovery.IncomingSide(run).Cluster, recovery.OutgoingSide(run).Cluster
	verified := map[string]time.Time{}
	leftBy := map[string][]Left{}
	for i := range others {
		other := &others[i]
		if other.UID == run.UID || other.Status.Pinned == nil {
			continue
		}
		if by := recovery.IncomingSide(other).Cluster; Settles(other) && other.Status.RecoveredAt.After(verified[by]) {
			verified[by] = other.Status.RecoveredAt.Time
		}
		if inc := LeftOutside(other); inc != nil && len(inc.Drain.Left) > 0 {
			by := recovery.OutgoingSide(other).Cluster
			leftBy[by] = append(leftBy[by], Left{Run: other.Name, At: goneAt(inc).Time, Cluster: inc.Name, Leftovers: inc.Drain.Left})
		}
	}
	var left []Left
	for _, cluster := range slices.Compact([]string{made, outgoing}) {
		for _, l := range leftBy[cluster] {
			if !l.At.Before(verified[cluster]) && !l.At.Before(verified[made]) {
				left = append(left, l)
			}
		}
	}
	slices.SortFunc(left, func(a, b Left) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Run, b.Run)) })
	return left
}

// NotHeld removes the leftovers that are in the ledger of the running cluster which the run
// deletes. That cluster uses them and will release them.
func NotHeld(left []Left, ledger *v1beta1.OutsideLedger, cluster types.UID) []Left {
	if ledger == nil || ledger.ClusterUID != cluster {
		return left
	}
	out := slices.Clone(left)
	for i := range out {
		out[i].Leftovers = slices.DeleteFunc(slices.Clone(out[i].Leftovers), func(l v1beta1.Leftover) bool {
			return slices.ContainsFunc(ledger.Resources, func(t v1beta1.Leftover) bool {
				return t.Kind == l.Kind && drain.Same(l.Kind, t.ID, l.ID)
			})
		})
	}
	return out
}

// Settles reports whether a run proves that no leftover blocks its manifests. A drill does not,
// because it gets no external resources.
func Settles(run *v1beta1.RecoveryRun) bool {
	return run.Status.RecoveredAt != nil && run.Spec.Operation != v1beta1.OperationDrill
}

// LeftOutside returns the cluster that a run deleted or found dead, and that may have left external
// resources; nil if there is none.
func LeftOutside(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	inc := run.Status.Previous
	if run.Spec.Operation == v1beta1.OperationDrill {
		inc = run.Status.Target
	}
	if goneAt(inc) == nil || inc.Drain == nil || inc.Drain.Outcome == v1beta1.DrainSkipped {
		return nil
	}
	return inc
}

// goneAt returns when the run deleted a cluster, or found that it was already gone; nil if the
// cluster exists.
func goneAt(inc *v1beta1.Incarnation) *metav1.MicroTime {
	switch {
	case inc == nil:
		return nil
	case inc.DeleteRequestedAt == nil && inc.Drain != nil && inc.Drain.Outcome == v1beta1.DrainUnreachable:
		return inc.Drain.FinishedAt
	}
	return inc.DeleteRequestedAt
}

// Collide returns a sentence for each external resource that the manifests request by ID although
// an earlier cluster may still use it, unless the plan has a waiver for it.
func Collide(left []Left, state []manifests.Object, waivers []v1beta1.LossWaiver, now time.Time) []string {
	var asking []int
	wants := make([][]drain.Wanted, len(state))
	for i, o := range state {
		if wants[i] = drain.Wants(o.Unstructured); len(wants[i]) > 0 {
			asking = append(asking, i)
		}
	}
	var out []string
	for _, l := range left {
		for _, resource := range l.Leftovers {
			if !collides(resource) || waived(resource, waivers, now) {
				continue
			}
			for _, i := range asking {
				if w := drain.Asks(wants[i], resource.Kind, resource.ID); w != nil {
					out = append(out, fmt.Sprintf("%s %s may still be in use by %s of the deleted Cluster %s (run %s, %s), but %s (%s) requests it in %s",
						resource.Kind, resource.ID, resource.Object, l.Cluster, l.Run, l.At.UTC().Format(time.RFC3339),
						state[i].ID(), state[i].Origin, w.Field))
				}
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

func waived(l v1beta1.Leftover, waivers []v1beta1.LossWaiver, now time.Time) bool {
	return slices.ContainsFunc(waivers, func(w v1beta1.LossWaiver) bool {
		return drain.Same(l.Kind, w.Leftover, l.ID) && now.Before(w.Until.Time)
	})
}

// JudgeLeftovers refuses a run whose new cluster would request resources that may still be in use;
// nil without collisions.
func JudgeLeftovers(run *v1beta1.RecoveryRun, collisions []string) *recovery.Fault {
	if len(collisions) == 0 {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonLeftoverCollides,
		"%s; nothing was deleted. Release it by hand, then add its ID as leftover to spec.teardown.loss.waivers of plan %s",
		recovery.SomeOf(collisions, "; "), recovery.IncomingSide(run).Plan)
}
