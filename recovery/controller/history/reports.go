package history

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/report"
)

// StoredReport returns the state of the report in its ConfigMap.
func (s *Store) StoredReport(ctx context.Context, run *v1beta1.RecoveryRun) (recovery.StoredReport, error) {
	held, err := s.Report(ctx, run)
	if err != nil || held == nil {
		return recovery.StoredReport{}, err
	}
	at, err := time.Parse(time.RFC3339Nano, finalSince(held))
	if err != nil {
		return recovery.StoredReport{}, nil // an interim report
	}
	return recovery.StoredReport{Final: true, FinishedAt: at, Bytes: int64(len(held.BinaryData[report.ConfigMapKey]))}, nil
}

// StoreFinal writes the final report to its ConfigMap, unless that has one.
func (s *Store) StoreFinal(ctx context.Context, o recovery.Observation) error {
	held, err := s.Report(ctx, o.Run)
	if err != nil || held != nil && finalSince(held) != "" {
		return err
	}
	final := s.final(ctx, o.Run, held, o.Now)
	var key *attestation.SigningKey
	if o.Run.Status.Pinned != nil {
		key, err = s.SigningKey(ctx, o.Scope())
	}
	if err != nil { // a lost key must not keep the run from ending
		final.Notes = append(final.Notes, "the report is not signed: "+err.Error())
	}
	return s.write(ctx, o.Run, held, final, key, final.FinishedAt.Format(time.RFC3339Nano))
}

// final returns the report of a run that finishes at a time.
func (s *Store) final(ctx context.Context, run *v1beta1.RecoveryRun, held *corev1.ConfigMap, at time.Time) *report.Report {
	run = run.DeepCopy()
	recovery.RecordFinish(run, at)
	earlier := earlierIn(held)
	earlier.History = s.earlierRuns(ctx, run)
	return report.Build(run, earlier)
}

// earlierRuns returns the earlier runs of the plan, from the cache. If they cannot be read, the report
// has no history.
func (s *Store) earlierRuns(ctx context.Context, run *v1beta1.RecoveryRun) []report.Past {
	all := &v1beta1.RecoveryRunList{}
	err := s.Client.List(ctx, all, client.InNamespace(run.Namespace), queue.OfPlan(run.Spec.PlanRef.Name), client.UnsafeDisableDeepCopy)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot list earlier runs; the report has no comparison with them")
		return nil
	}
	return report.HistoryOf(all.Items, run.Spec.PlanRef.Name, run.Status.FinishedAt.Time, report.MaxHistory)
}

// Archive writes the final report of a run to the store, where it outlives the run.
func (s *Store) Archive(ctx context.Context, run *v1beta1.RecoveryRun) error {
	held, err := s.Report(ctx, run)
	if err != nil {
		return err
	}
	final := earlierIn(held)
	if final.FinishedAt == nil {
		if run.DeletionTimestamp == nil {
			return fmt.Errorf("ConfigMap %s no longer has the final report", recovery.ReportName(run))
		}
		final = s.final(ctx, run, held, run.DeletionTimestamp.Time) // this time is the same after a crash
	}
	content, err := json.Marshal(final)
	if err != nil {
		return fmt.Errorf("encode the report: %w", err)
	}
	plan := client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.PlanRef.Name}
	return s.Points.AddReport(ctx, point.Report{Plan: plan, Run: run.UID, FinishedAt: *final.FinishedAt, Content: content})
}

// StoreInterim adds details to the report of a run that has not finished.
func (s *Store) StoreInterim(ctx context.Context, run *v1beta1.RecoveryRun, add func(*report.Report)) error {
	held, err := s.Report(ctx, run)
	if err != nil {
		return err
	}
	if held != nil && finalSince(held) != "" {
		return fmt.Errorf("the report of run %s is final; another process ended the run", run.Name)
	}
	content := report.Build(run, earlierIn(held))
	add(content)
	return s.write(ctx, run, held, content, nil, "")
}

// finalSince returns when the run of a final report finished; empty for an interim report.
func finalSince(held *corev1.ConfigMap) string { return held.Annotations[keys.AnnotationFinishedAt] }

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
// changed. Without a key, the report is not signed.
func (s *Store) write(
	ctx context.Context, run *v1beta1.RecoveryRun, held *corev1.ConfigMap,
	content *report.Report, key *attestation.SigningKey, finishedAt string,
) error {
	data, err := content.BinaryData(ctx, key)
	if err != nil {
		return err
	}
	cm := &corev1.ConfigMap{}
	if held != nil {
		cm = held.DeepCopy()
	}
	cm.Namespace, cm.Name = run.Namespace, recovery.ReportName(run)
	cm.OwnerReferences = []metav1.OwnerReference{access.OwnedByRun(run)}
	cm.BinaryData = data
	cm.Annotations = map[string]string{}
	if finishedAt != "" {
		cm.Annotations[keys.AnnotationFinishedAt] = finishedAt
	}
	if held == nil {
		err = s.Client.Create(ctx, cm)
	} else {
		err = s.Client.Update(ctx, cm)
	}
	if err != nil {
		return fmt.Errorf("store the report in ConfigMap %s/%s: %w", cm.Namespace, cm.Name, err)
	}
	return nil
}
