package access

import (
	"cmp"
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

// StoreID returns the identity in the store of a plan's cluster: that of its record, or the one that the record will get.
func (a *Access) StoreID(ctx context.Context, plan client.ObjectKey, spec v1beta1.RecoveryPlanSpec) (point.ID, error) {
	record, err := a.readRecord(ctx, plan.Namespace, spec.Cluster.Name)
	id := record.Spec.StoreID
	if err == nil && id == "" && spec.Cluster.NameInGit != "" {
		id, err = a.formerStoreID(ctx, plan, spec)
	}
	switch {
	case err != nil:
		return "", err
	case id == "": // without a record, the ID has to match nothing
		return point.NewID(plan.Namespace, record.Name, cmp.Or(record.UID, uuid.NewUUID())), nil
	case !strings.HasPrefix(id, plan.Namespace+"/"):
		return "", recovery.Faultf(v1beta1.ReasonPointUnusable,
			"spec.storeID of ClusterRecord %s/%s is not that of a cluster in its namespace; remove the field", plan.Namespace, record.Name)
	}
	return point.ID(id), nil
}

// formerStoreID returns the ID that a plan's cluster had under an earlier name: that of the plan's newest record. A plan
// that was renamed or never rebuilt has none. After an attack, the name in Git decides then. The result can be empty.
func (a *Access) formerStoreID(ctx context.Context, plan client.ObjectKey, spec v1beta1.RecoveryPlanSpec) (string, error) {
	nameInGit := spec.Cluster.NameInGit
	var newest, original v1beta1.ClusterRecord
	page := &v1beta1.ClusterRecordList{}
	err := a.Pages(ctx, plan.Namespace, page, func() {
		for _, record := range page.Items {
			if record.Name == nameInGit {
				original = record
			}
			if record.Spec.Plan() == plan.Name && !record.CreationTimestamp.Before(&newest.CreationTimestamp) {
				newest = record
			}
		}
	})
	if err != nil || newest.Name != "" || spec.CompromisedSince == nil {
		return newest.Spec.StoreID, err
	}
	others, err := a.SharingPlans(ctx, plan.Namespace, plan.Name, nameInGit)
	if len(others) > 0 { // the plan only has the manifests in common with that cluster
		return "", err
	}
	return original.Spec.StoreID, err
}
