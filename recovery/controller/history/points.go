package history

import (
	"context"
	"slices"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

const (
	// listedProblems limits the unreadable points in the status, so that forged files cannot push out the good ones.
	listedProblems = 8
	// listLimit is short, because a reconciler waits for the list.
	listLimit = 5 * time.Second
)

// ListPoints copies the mark of an attack and the newest recovery points into the status of a plan, because users have no
// access to the store. If the store does not answer, the list stays as it is.
func (s *Store) ListPoints(ctx context.Context, plan *v1beta1.RecoveryPlan) {
	if s.Points == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, listLimit)
	defer cancel()
	var entries []point.Entry
	record, err := point.Keeper{Access: s.Access}.RecordOf(ctx, client.ObjectKeyFromObject(plan), plan.Spec)
	if err == nil {
		plan.Status.AddMark(record.Compromise)
		entries, err = s.Points.List(ctx, point.ID(record.StoreID))
	}
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot list the recovery points", "plan", plan.Name)
		return
	}
	before := plan.Status.Points
	plan.Status.Points = nil
	problems, copied, ran := 0, false, false
	for _, e := range entries {
		if len(plan.Status.Points) == v1beta1.ListedPoints {
			break
		}
		// One for each night or each commit would push out the points that promotions need.
		if e.IsCopy() && copied || e.Rank == v1beta1.RankRan && ran {
			continue
		}
		copied = copied || e.IsCopy()
		ran = ran || e.Rank == v1beta1.RankRan
		p := e.Listed()
		if since := plan.CompromisedSince(); since != nil && !e.Predates(since.Time) {
			p.Suspect = true
		}
		if e.Err != nil {
			if problems++; problems > listedProblems {
				continue
			}
			p.Problem = text.Shorten(e.Err.Error(), recovery.MaxWaiting)
		}
		// The store does not know what became of a point.
		if i := slices.IndexFunc(before, func(known v1beta1.RecoveryPoint) bool { return known.Name == p.Name }); i >= 0 {
			p.DeletedAt, p.FailedIn = before[i].DeletedAt, before[i].FailedIn
		}
		plan.Status.Points = append(plan.Status.Points, p)
	}
}
