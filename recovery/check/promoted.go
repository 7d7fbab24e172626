package check

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// samePromotion notes a failover that leaves the promoted commit. It does not fail the run, because a
// cluster at another commit is better than none.
func (*Checker) samePromotion(_ context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	from, to := recovery.OutgoingPlan(run).Source, f.Manifests.Rendered
	if from.PromotedFrom != nil && from.Ref.Commit != "" && from.Ref.Commit != to.Commit {
		note := fmt.Sprintf("plan %s was promoted to commit %.12s, but plan %s takes over at commit %.12s",
			recovery.OutgoingSide(run).Plan, from.Ref.Commit, recovery.IncomingSide(run).Plan, to.Commit)
		to.Warn(note) // unlike f.Notes, these reach the report
	}
	return nil
}

// promotionTimeout is short, because the answer is only a warning, and a recovery must not wait for it.
const promotionTimeout = 10 * time.Second

// provePromotion finds out whether the other plan has verified a promoted commit.
func (c *Checker) provePromotion(ctx context.Context, run *v1beta1.RecoveryRun, _ *Findings) error {
	pinned := run.Status.Pinned
	if src := pinned.Plan.Source; src.PromotedFrom == nil || src.AwaitsPromotion() {
		return nil
	}
	q, err := c.Renderer.Query(ctx, run)
	if err != nil {
		return err
	}
	var originID point.ID
	origin, err := c.PlanNamed(ctx, run.Namespace, pinned.Plan.Source.PromotedFrom.Plan)
	if origin != nil {
		originID, err = c.Renderer.StoreID(ctx, client.ObjectKeyFromObject(origin), origin.Spec)
	}
	if err != nil {
		return err
	}
	bounded, cancel := context.WithTimeout(ctx, promotionTimeout)
	defer cancel()
	pinned.Unpromoted = ""
	if err := promotion.Prove(bounded, c.Renderer.Points, originID, q.ID, pinned.Plan.Source); err != nil {
		pinned.Unpromoted = text.Shorten(err.Error(), recovery.MaxWaiting)
	}
	return ctx.Err()
}

// promoted warns about a commit that was set by hand.
func (e *evaluation) promoted(ctx context.Context) error {
	if err := e.provePromotion(ctx, e.run, e.found); err != nil {
		return err
	}
	if warning := recovery.UnpromotedWarning(e.run); warning != "" {
		e.warn(verdict.CheckGit, warning)
	}
	return nil
}
