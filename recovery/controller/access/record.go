package access

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// RecordError is a failed request for what Refloat remembers of a cluster. It says nothing about the store or the manifests.
type RecordError struct{ error }

func (e RecordError) Unwrap() error { return e.error }

// ClusterRecord reads the record of a cluster without a cache. It is empty if there is none yet.
func (a *Access) ClusterRecord(ctx context.Context, namespace, cluster string) (v1beta1.ClusterRecordSpec, error) {
	record, err := a.ReadClusterRecord(ctx, namespace, cluster)
	return record.Spec, err
}

// Records returns what runs recorded about the Clusters that they created. The reader must not be a cache.
func Records(reader client.Reader) capi.Records {
	return func(ctx context.Context, inc capi.Incarnation, by types.UID) (capi.Recorded, error) {
		// The runs come first, because a run writes the record before it finishes. The copy of a drill has no record.
		runs := &v1beta1.RecoveryRunList{}
		if err := reader.List(ctx, runs, client.InNamespace(inc.Namespace), queue.Unfinished()); err != nil {
			return capi.Recorded{}, fmt.Errorf("list the runs that may have created Cluster %s: %w", inc, err)
		}
		for i := range runs.Items {
			target := runs.Items[i].Status.Target
			if target == nil || target.Name != inc.Name {
				continue
			}
			unpinned := target.UID == "" && runs.Items[i].UID == by
			if target.UID == inc.UID || unpinned {
				return capi.Recorded{Made: true, KubeSystemUID: target.KubeSystemUID}, nil
			}
		}
		record, err := (&Access{Reader: reader}).ClusterRecord(ctx, inc.Namespace, inc.Name)
		if known := record.IncarnationOf(inc.UID); known.Run != "" {
			return capi.Recorded{Made: true, KubeSystemUID: known.KubeSystemUID}, nil
		}
		return capi.Recorded{}, err
	}
}

// CreatorOf returns the run that created a cluster with this kube-system UID, other than the target of run; empty if
// none is known.
func (a *Access) CreatorOf(ctx context.Context, run *v1beta1.RecoveryRun, system types.UID) (string, error) {
	working := func(other *v1beta1.RecoveryRun) bool { return other.UID != run.UID && !other.Finished() }
	others, err := a.RunsThat(ctx, run.Namespace, working, queue.ThatFound(system))
	if err != nil {
		return "", err
	}
	if len(others) > 0 {
		return others[0].Name, nil
	}
	records := &v1beta1.ClusterRecordList{}
	if err := a.Reader.List(ctx, records, client.InNamespace(run.Namespace), queue.RecordsOf(system)); err != nil {
		return "", fmt.Errorf("list the ClusterRecords with kube-system UID %s: %w", system, err)
	}
	for i := range records.Items {
		if known := records.Items[i].Spec.Incarnation; known.Run != "" && known.UID != run.Status.Target.UID {
			return known.Run, nil
		}
	}
	return "", nil
}

// ReadClusterRecord is like ClusterRecord, but returns the whole object.
func (a *Access) ReadClusterRecord(ctx context.Context, namespace, cluster string) (*v1beta1.ClusterRecord, error) {
	record := &v1beta1.ClusterRecord{Namespace: namespace, Name: cluster}
	if err := a.Reader.Get(ctx, client.ObjectKeyFromObject(record), record); client.IgnoreNotFound(err) != nil {
		return record, RecordError{fmt.Errorf("read ClusterRecord %s/%s: %w", namespace, cluster, err)}
	}
	return record, nil
}

// ChangeClusterRecord reads the record of a cluster, and writes it if change has changed it without an error. The
// API server refuses the write if another process wrote the spec meanwhile.
func (a *Access) ChangeClusterRecord(ctx context.Context, namespace, cluster string, change func(*v1beta1.ClusterRecordSpec) error) error {
	record, err := a.ReadClusterRecord(ctx, namespace, cluster)
	if err != nil {
		return err
	}
	before := record.DeepCopy()
	if err := change(&record.Spec); err != nil || equality.Semantic.DeepEqual(record.Spec, before.Spec) {
		return err
	}
	err = a.save(ctx, "ClusterRecord", record)
	if !apierrors.IsConflict(err) {
		return err
	}
	// A schedule that wrote the status has changed nothing that change has read.
	live, readErr := a.ReadClusterRecord(ctx, namespace, cluster)
	sameSpec := live.UID == before.UID && equality.Semantic.DeepEqual(live.Spec, before.Spec)
	if readErr != nil || !sameSpec || equality.Semantic.DeepEqual(live.Status, before.Status) {
		return err
	}
	live.Spec = record.Spec
	return a.save(ctx, "ClusterRecord", live)
}

// save updates an object that was read, and creates one that was not found. kind names it in errors.
func (a *Access) save(ctx context.Context, kind string, o client.Object) (err error) {
	if o.GetResourceVersion() == "" {
		err = a.Client.Create(ctx, o)
	} else {
		err = a.Client.Update(ctx, o)
	}
	if err != nil {
		return RecordError{fmt.Errorf("write %s %s: %w", kind, client.ObjectKeyFromObject(o), err)}
	}
	return nil
}

// ReadMarks replaces status.compromise of plans in memory by what their records say, because that copy may be missing,
// for example in a plan that was created again. If the records have lost a mark, the copy stays. It skips nil.
func (a *Access) ReadMarks(ctx context.Context, plans ...*v1beta1.RecoveryPlan) error {
	for _, plan := range plans {
		if plan == nil {
			continue
		}
		record, err := a.ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name)
		if err != nil {
			return err
		}
		mark, err := MarkOf(ctx, a, plan.Namespace, plan.Spec.Cluster, record)
		if err != nil {
			return err
		}
		plan.Status.AddMark(mark)
	}
	return nil
}

// MarkOf returns the mark of an attack for a cluster that has this record; nil if there is none. If the record of a
// replacement was deleted, that of the compromised cluster still names it.
func MarkOf(
	ctx context.Context, a *Access, namespace string, cluster v1beta1.ClusterTemplate, record v1beta1.ClusterRecordSpec,
) (mark *v1beta1.Compromise, err error) {
	if record.Compromise != nil || record.StoreID != "" || cluster.NameInGit == "" {
		return record.Compromise, nil
	}
	page := &v1beta1.ClusterRecordList{}
	err = a.Pages(ctx, namespace, page, func() {
		for _, other := range page.Items {
			if c := other.Spec.Compromise; c != nil && c.Replacement == cluster.Name {
				mark = c
			}
		}
	})
	return mark, err
}

// FormerRecord returns the record that a plan's cluster had under an earlier name: the plan's newest one. It is empty for
// a plan that was renamed or never rebuilt.
func FormerRecord(ctx context.Context, a *Access, plan types.NamespacedName) (v1beta1.ClusterRecordSpec, error) {
	var newest v1beta1.ClusterRecord
	page := &v1beta1.ClusterRecordList{}
	err := a.Pages(ctx, plan.Namespace, page, func() {
		for _, record := range page.Items {
			if record.Spec.Plan() == plan.Name && !record.CreationTimestamp.Before(&newest.CreationTimestamp) {
				newest = record
			}
		}
	})
	return newest.Spec, err
}
