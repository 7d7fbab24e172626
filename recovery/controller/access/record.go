package access

import (
	"context"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/recovery"
)

// keyPlans is the key in the ConfigMap of a record that lists its plan, and then the former ones. All
// other keys are lists of orders.
const keyPlans = "plans"

// ClusterRecord reads the record of a cluster without a cache. It is empty if there is none yet.
func (a *Access) ClusterRecord(ctx context.Context, namespace, cluster string) (recovery.ClusterRecord, error) {
	_, record, err := a.readRecord(ctx, namespace, cluster)
	return record, err
}

func (a *Access) readRecord(ctx context.Context, namespace, cluster string) (*corev1.ConfigMap, recovery.ClusterRecord, error) {
	held := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: recovery.ClusterRecordName(cluster)}}
	if err := a.Reader.Get(ctx, client.ObjectKeyFromObject(held), held); client.IgnoreNotFound(err) != nil {
		return nil, recovery.ClusterRecord{}, fmt.Errorf("read ConfigMap %s/%s: %w", namespace, held.Name, err)
	}
	record := recovery.ClusterRecord{Orders: map[string]string{}}
	if plans := strings.Fields(held.Data[keyPlans]); len(plans) > 0 {
		record.Plan, record.FormerPlans = plans[0], plans[1:]
	}
	maps.Copy(record.Orders, held.Data)
	delete(record.Orders, keyPlans)
	return held, record, nil
}

// ChangeClusterRecord reads the record of a cluster, and writes it if change changed it. It fails if
// another run wrote it meanwhile. The record has no owner, so it stays until a user deletes it.
func (a *Access) ChangeClusterRecord(ctx context.Context, namespace, cluster string, change func(*recovery.ClusterRecord)) error {
	held, record, err := a.readRecord(ctx, namespace, cluster)
	if err != nil {
		return err
	}
	change(&record)
	data := record.Orders
	if record.Plan != "" {
		data[keyPlans] = strings.Join(record.Plans(), " ")
	}
	if maps.Equal(data, held.Data) {
		return nil
	}
	if held.Data = data; held.ResourceVersion == "" {
		err = a.Client.Create(ctx, held)
	} else {
		err = a.Client.Update(ctx, held)
	}
	if err != nil {
		return fmt.Errorf("write the record of cluster %s in ConfigMap %s: %w", cluster, held.Name, err)
	}
	return nil
}
