package history

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/report"
)

// annotationFinishedAt marks a final report. Its value is when the run finished.
const annotationFinishedAt = "refloat.dev/finished-at"

// StoreFinal stores the final report with its place in the plan's chain. If it is already stored,
// only its place can change, because another report may have taken it.
func (s *Store) StoreFinal(ctx context.Context, o recovery.Observation) error {
	held, err := s.Report(ctx, o.Run)
	if err != nil {
		return err
	}
	// The plan is read after the report, so that a run that changed the plan before had seen that
	// report.
	plan, err := s.chainOf(ctx, o.Run)
	if err != nil {
		return err
	}
	var place *report.Chain
	if plan != nil {
		if report.LinkOf(plan, o.Run.UID) != nil {
			if held != nil && finalSince(held) != "" {
				return nil // a linked report is not changed any more
			}
			return fmt.Errorf("the report of run %s is linked in plan %s, but its ConfigMap %s no longer exists", o.Run.Name, plan.Name, recovery.ReportName(o.Run))
		}
		place = report.NextIn(plan)
	}
	if held != nil && finalSince(held) != "" {
		final, err := report.FromConfigMap(held)
		if err != nil {
			return err
		}
		if plan == nil && final.Chain == nil || plan != nil && final.Chain.Follows(plan) {
			return nil
		}
		final.Chain = place
		return s.write(ctx, o.Run, held, final, finalSince(held))
	}
	run := o.Run.DeepCopy()
	recovery.RecordFinish(run, o.Now)
	earlier := earlierIn(held)
	earlier.History, earlier.Chain = s.earlierRuns(ctx, run), place
	return s.write(ctx, run, held, report.Build(run, earlier), run.Status.FinishedAt.Format(time.RFC3339Nano))
}

// StoreInterim adds details to the report of a run that has not finished.
func (s *Store) StoreInterim(ctx context.Context, run *v1alpha1.RecoveryRun, add func(*report.Report)) error {
	held, err := s.Report(ctx, run)
	if err != nil {
		return err
	}
	if held != nil && finalSince(held) != "" {
		return fmt.Errorf("the report of run %s is final; another process ended the run", run.Name)
	}
	earlier := earlierIn(held)
	add(earlier)
	return s.write(ctx, run, held, report.Build(run, earlier), "")
}

// finalSince returns when the run of a final report finished; empty for an interim report.
func finalSince(held *corev1.ConfigMap) string { return held.Annotations[annotationFinishedAt] }

// earlierIn returns the report in a ConfigMap; an empty one if it cannot be read.
func earlierIn(held *corev1.ConfigMap) *report.Report {
	if held != nil {
		if old, err := report.FromConfigMap(held); err == nil {
			return old
		}
	}
	return &report.Report{}
}

// write creates the report, or replaces the held one. The API server refuses it if that one
// changed.
func (s *Store) write(ctx context.Context, run *v1alpha1.RecoveryRun, held *corev1.ConfigMap, content *report.Report, finishedAt string) error {
	raw, err := content.Compress()
	if err != nil {
		return err
	}
	write := s.Client.Create
	cm := &corev1.ConfigMap{}
	if held != nil {
		cm, write = held.DeepCopy(), func(ctx context.Context, o client.Object, _ ...client.CreateOption) error {
			return s.Client.Update(ctx, o)
		}
	}
	cm.Namespace, cm.Name = run.Namespace, recovery.ReportName(run)
	cm.OwnerReferences = []metav1.OwnerReference{access.OwnedByRun(run)}
	cm.BinaryData = map[string][]byte{report.ConfigMapKey: raw}
	cm.Annotations = map[string]string{}
	if finishedAt != "" {
		cm.Annotations[annotationFinishedAt] = finishedAt
	}
	if err := write(ctx, cm); err != nil {
		return fmt.Errorf("store the report in ConfigMap %s/%s: %w", cm.Namespace, cm.Name, err)
	}
	return nil
}
