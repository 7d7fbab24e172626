package history

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/report"
)

// chainOf returns the plan whose chain the run's report belongs to; nil if the plan is gone.
func (s *Store) chainOf(ctx context.Context, run *v1alpha1.RecoveryRun) (*v1alpha1.RecoveryPlan, error) {
	plan, err := s.Plan(ctx, run)
	if err != nil || plan == nil || run.Status.Pinned != nil && plan.UID != run.Status.Pinned.PlanUID {
		return nil, err
	}
	return plan, nil
}

// StoredReport returns the state of the report and its place in the chain. The plan is read last:
// if another report takes the place, the API server refuses the update of the plan.
func (s *Store) StoredReport(ctx context.Context, run *v1alpha1.RecoveryRun) (recovery.StoredReport, error) {
	held, err := s.Report(ctx, run)
	if err != nil || held == nil {
		return recovery.StoredReport{}, err
	}
	at, err := time.Parse(time.RFC3339Nano, finalSince(held))
	if err != nil {
		return recovery.StoredReport{}, nil // an interim report
	}
	stored := recovery.StoredReport{Final: true, FinishedAt: at, Bytes: int64(len(held.BinaryData[report.ConfigMapKey])), Link: recovery.LinkStale}
	plan, err := s.chainOf(ctx, run)
	if err != nil {
		return stored, err
	}
	switch {
	case plan == nil:
		stored.Link = recovery.LinkNeedless
	case report.LinkOf(plan, run.UID) != nil:
		stored.Link = recovery.LinkMade
	default:
		content, err := report.FromConfigMap(held)
		if err != nil {
			return recovery.StoredReport{}, err
		}
		if content.Chain.Follows(plan) {
			stored.Link = recovery.LinkFits
		}
	}
	return stored, nil
}

// LinkReport writes the report's digest into the plan's status if the report still follows the last
// one there. If not, the next observation shows it.
func (s *Store) LinkReport(ctx context.Context, o recovery.Observation) error {
	held, err := s.Report(ctx, o.Run)
	if err != nil || held == nil || finalSince(held) == "" {
		return err
	}
	raw, err := report.RawFromConfigMap(held)
	if err != nil {
		return err
	}
	content, err := report.FromJSON(raw)
	if err != nil {
		return err
	}
	digest, err := report.Digest(raw)
	if err != nil {
		return err
	}
	plan, err := s.chainOf(ctx, o.Run)
	if err != nil || plan == nil || report.LinkOf(plan, o.Run.UID) != nil || !content.Chain.Follows(plan) {
		return err
	}
	report.RecordLink(plan, o.Run, content.Chain, digest)
	err = s.Client.Status().Update(ctx, plan)
	if err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
		return fmt.Errorf("link the report of run %s in plan %s: %w", o.Run.Name, plan.Name, err)
	}
	return nil
}

// earlierRuns returns the earlier runs of the plan, from the cache. If they cannot be read, the report
// has no history.
func (s *Store) earlierRuns(ctx context.Context, run *v1alpha1.RecoveryRun) []report.Past {
	all := &v1alpha1.RecoveryRunList{}
	if err := s.Client.List(ctx, all, client.InNamespace(run.Namespace), queue.OfPlan(run.Spec.PlanRef.Name), client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot list earlier runs; the report has no comparison with them")
		return nil
	}
	return report.HistoryOf(all.Items, run.Spec.PlanRef.Name, run.Status.FinishedAt.Time, report.MaxHistory)
}
