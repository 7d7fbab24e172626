package access

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

// StoreID returns the identity in the store of a plan's cluster: that of its record, or the one that the record will get.
func (a *Access) StoreID(ctx context.Context, plan client.ObjectKey, spec v1alpha1.RecoveryPlanSpec) (point.ID, error) {
	record, err := a.ClusterRecord(ctx, plan.Namespace, spec.Cluster.Name)
	if err == nil && record.StoreID == "" && spec.CompromisedSince != nil {
		record, err = a.compromisedRecord(ctx, plan, spec.Cluster.OriginalName())
	}
	switch {
	case err != nil:
		return "", err
	case strings.HasPrefix(record.StoreID, plan.Namespace+"/"):
		return point.ID(record.StoreID), nil
	case record.StoreID != "":
		return "", recovery.Faultf(v1alpha1.ReasonPointUnusable,
			"spec.storeID of ClusterRecord %s/%s is not that of a cluster in its namespace; remove the field", plan.Namespace, spec.Cluster.Name)
	}
	namespace := &corev1.Namespace{}
	if err := a.Reader.Get(ctx, client.ObjectKey{Name: plan.Namespace}, namespace); err != nil {
		return "", fmt.Errorf("read the UID of namespace %s: %w", plan.Namespace, err)
	}
	return point.NewID(plan.Namespace, spec.Cluster.Name, namespace.UID), nil
}

// compromisedRecord returns the record of the cluster that a plan had before an attack gave it another name. That is the
// newest record of the plan. A plan that was renamed or never rebuilt has none, so then the name in Git decides.
func (a *Access) compromisedRecord(ctx context.Context, plan client.ObjectKey, nameInGit string) (v1alpha1.ClusterRecordSpec, error) {
	var newest, original v1alpha1.ClusterRecord
	page := &v1alpha1.ClusterRecordList{}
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
	if err != nil || newest.Name != "" {
		return newest.Spec, err
	}
	others, err := a.SharingPlans(ctx, plan.Namespace, plan.Name, nameInGit)
	if len(others) > 0 { // the plan only has the manifests in common with that cluster
		return v1alpha1.ClusterRecordSpec{}, err
	}
	return original.Spec, err
}
