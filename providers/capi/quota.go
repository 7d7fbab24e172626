package capi

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// HasRoom returns a RefusedError if the objects of the manifests would exceed a ResourceQuota, even
// after a deletion. It checks the counts of objects; nothing else of a quota applies to them.
func (c *Clusters) HasRoom(ctx context.Context, m *Manifests, deletion Deletion) error {
	quotas := &corev1.ResourceQuotaList{}
	if err := c.Reader.List(ctx, quotas, client.InNamespace(m.Namespace)); err != nil {
		return fmt.Errorf("list the ResourceQuotas of namespace %s: %w", m.Namespace, err)
	}
	for _, src := range m.Sources() {
		kind := src.Object.GetKind()
		resource, _ := c.resourceOf(src.Object.GroupVersionKind())
		more := count(m.Sources(), func(s Source) bool { return s.Object.GetKind() == kind }) -
			count(deletion, func(o DeletedObject) bool { return o.Kind == kind && o.Ownership != Derived }) // the next cluster has those again
		for i := range quotas.Items {
			quota := &quotas.Items[i]
			for _, name := range []corev1.ResourceName{corev1.ResourceName("count/" + resource.String()), corev1.ResourceName(resource.String())} {
				hard, limited := quota.Status.Hard[name]
				if used := quota.Status.Used[name]; limited && used.Value()+more > hard.Value() {
					return refusedf(v1beta1.ReasonQuotaExceeded,
						"ResourceQuota %s/%s allows %d of %s, and with the new cluster there would be %d; raise the quota",
						m.Namespace, quota.Name, hard.Value(), name, used.Value()+more)
				}
			}
		}
	}
	return nil
}

func count[T any](all []T, counts func(T) bool) int64 {
	return int64(len(all) - len(slices.DeleteFunc(slices.Clone(all), counts)))
}
