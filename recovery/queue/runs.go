// Package queue orders waiting runs, decides how long finished ones are kept, and selects runs by
// fields. The fields are selectable in the API server, and the indexes of the cache have the same
// names, so a list works with both.
package queue

import (
	"context"
	"fmt"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Fields by which runs can be selected.
const (
	fieldFinished  = "status.finishedAt"
	fieldPlan      = "spec.planRef.name"
	fieldOperation = "spec.operation"
	fieldSystem    = "status.target.kubeSystemUID"
)

// Unfinished selects unfinished runs.
func Unfinished() client.ListOption { return client.MatchingFields{fieldFinished: ""} }

// OfPlan selects the runs whose spec.planRef names the plan. A failover can also affect other
// plans.
func OfPlan(name string) client.ListOption { return client.MatchingFields{fieldPlan: name} }

// Of selects the runs of an operation.
func Of(operation v1beta1.Operation) client.ListOption {
	return client.MatchingFields{fieldOperation: string(operation)}
}

// ThatFound selects the runs whose cluster has a kube-system namespace with this UID.
func ThatFound[T ~string](system T) client.ListOption {
	return client.MatchingFields{fieldSystem: string(system)}
}

// FieldRecordSystem is the field by which the API server selects ClusterRecords.
const FieldRecordSystem = "spec.incarnation.kubeSystemUID"

// RecordsOf selects the ClusterRecords whose last cluster has a kube-system namespace with this UID.
func RecordsOf[T ~string](system T) client.ListOption {
	return client.MatchingFields{FieldRecordSystem: string(system)}
}

// Fields returns the indexed fields of runs with the functions that read their values.
func Fields() map[string]client.IndexerFunc {
	of := func(value func(*v1beta1.RecoveryRun) string) client.IndexerFunc {
		return func(o client.Object) []string {
			run, ok := o.(*v1beta1.RecoveryRun)
			if !ok {
				return nil
			}
			return []string{value(run)}
		}
	}
	target := func(run *v1beta1.RecoveryRun) v1beta1.Incarnation {
		return ptr.Deref(run.Status.Target, v1beta1.Incarnation{})
	}
	return map[string]client.IndexerFunc{
		fieldFinished: of(func(run *v1beta1.RecoveryRun) string {
			if !run.Finished() {
				return ""
			}
			return "finished"
		}),
		fieldPlan:      of(func(run *v1beta1.RecoveryRun) string { return run.Spec.PlanRef.Name }),
		fieldOperation: of(func(run *v1beta1.RecoveryRun) string { return string(run.Spec.Operation) }),
		fieldSystem:    of(func(run *v1beta1.RecoveryRun) string { return string(target(run).KubeSystemUID) }),
		fieldStage:     of(stage),
	}
}

// Index adds the fields of runs and plans to a cache. Call it once for each manager, before you add
// controllers.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	for field, value := range Fields() {
		if err := indexer.IndexField(ctx, &v1beta1.RecoveryRun{}, field, value); err != nil {
			return fmt.Errorf("index runs by %s: %w", field, err)
		}
	}
	for field, value := range PlanFields() {
		if err := indexer.IndexField(ctx, &v1beta1.RecoveryPlan{}, field, value); err != nil {
			return fmt.Errorf("index plans by %s: %w", field, err)
		}
	}
	return nil
}

// fieldStage is only in caches.
const fieldStage = "stage"

// UnderWay selects the runs of a cache that have started and not finished. They are few, however long the queue is.
func UnderWay() client.ListOption { return client.MatchingFields{fieldStage: "underWay"} }

// Finalizing selects the runs of a cache that are finished and still have a finalizer.
func Finalizing() client.ListOption { return client.MatchingFields{fieldStage: "finalizing"} }

func stage(run *v1beta1.RecoveryRun) string {
	switch finished := run.Finished(); {
	case !finished && run.Status.StartedAt != nil:
		return "underWay"
	case finished && HasWork(run):
		return "finalizing"
	}
	return ""
}

// HasWork selects runs that still have something to do.
func HasWork(o client.Object) bool {
	run, ok := o.(*v1beta1.RecoveryRun)
	return ok && (!run.Finished() || len(run.Finalizers) > 0)
}
