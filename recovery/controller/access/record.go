package access

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// ClusterRecord reads the record of a cluster without a cache. It is empty if there is none yet.
func (a *Access) ClusterRecord(ctx context.Context, namespace, cluster string) (v1beta1.ClusterRecordSpec, error) {
	record, err := a.readRecord(ctx, namespace, cluster)
	return record.Spec, err
}

func (a *Access) readRecord(ctx context.Context, namespace, cluster string) (*v1beta1.ClusterRecord, error) {
	record := &v1beta1.ClusterRecord{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: cluster}}
	if err := a.Reader.Get(ctx, client.ObjectKeyFromObject(record), record); client.IgnoreNotFound(err) != nil {
		return record, fmt.Errorf("read ClusterRecord %s/%s: %w", namespace, cluster, err)
	}
	return record, nil
}

// ChangeClusterRecord reads the record of a cluster, and writes it if change has changed it without an error. The
// API server refuses the write if another process wrote the record meanwhile.
func (a *Access) ChangeClusterRecord(ctx context.Context, namespace, cluster string, change func(*v1beta1.ClusterRecordSpec) error) error {
	record, err := a.readRecord(ctx, namespace, cluster)
	if err != nil {
		return err
	}
	before := record.DeepCopy()
	if err := change(&record.Spec); err != nil || equality.Semantic.DeepEqual(record.Spec, before.Spec) {
		return err
	}
	return a.save(ctx, "ClusterRecord", record)
}

// save updates an object that was read, and creates one that was not found. kind names it in errors.
func (a *Access) save(ctx context.Context, kind string, o client.Object) (err error) {
	if o.GetResourceVersion() == "" {
		err = a.Client.Create(ctx, o)
	} else {
		err = a.Client.Update(ctx, o)
	}
	if err != nil {
		return fmt.Errorf("write %s %s: %w", kind, client.ObjectKeyFromObject(o), err)
	}
	return nil
}
