package check

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// samePromotion notes a failover that leaves the promoted commit. It does not fail the run, because a
// cluster at another commit is better than none.
func samePromotion(_ context.Context, s *Subject) []Finding {
	from, to := recovery.OutgoingPlan(s.run).Source, s.Manifests.Rendered
	if from.PromotedFrom != nil && from.Ref.Commit != "" && from.Ref.Commit != to.Commit {
		note := fmt.Sprintf("plan %s was promoted to commit %.12s, but plan %s takes over at commit %.12s",
			recovery.OutgoingSide(s.run).Plan, from.Ref.Commit, recovery.IncomingSide(s.run).Plan, to.Commit)
		to.Warn(note) // unlike s.Notes, these reach the report
	}
	return nil
}

// promotionTimeout is short, because the answer is only a warning, and a recovery must not wait for it.
const promotionTimeout = 10 * time.Second

// provePromotion finds out whether the other plan has verified a promoted commit. If not, a run continues with a warning.
func provePromotion(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if src := scope.Spec.Source; src.PromotedFrom == nil || src.AwaitsPromotion() {
		return nil
	}
	q, err := s.Renderer.Query(ctx, scope.Side)
	if err != nil {
		return failure(err)
	}
	var ofOrigin point.Query
	origin, err := s.PlanNamed(ctx, scope.Namespace, scope.Spec.Source.PromotedFrom.Plan)
	if origin != nil {
		ofOrigin, err = s.Renderer.Query(ctx, recovery.PlanScope(origin).Side)
	}
	if err != nil {
		return failure(err)
	}
	bounded, cancel := context.WithTimeout(ctx, promotionTimeout)
	defer cancel()
	scope.Unpromoted = ""
	if err := promotion.Prove(bounded, s.Renderer.Points, ofOrigin.ID, q.ID, scope.Spec.Source); err != nil {
		scope.Unpromoted = text.Shorten(err.Error(), recovery.MaxWaiting)
	}
	if s.run != nil {
		s.run.Status.Pinned.Unpromoted = scope.Unpromoted
	}
	if unpromoted := recovery.UnpromotedWarning(scope); unpromoted != "" && ctx.Err() == nil {
		return warning(unpromoted, "")
	}
	return failure(ctx.Err())
}
