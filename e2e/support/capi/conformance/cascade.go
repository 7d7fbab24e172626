package conformance

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
)

// Cascade deletes a Cluster without Refloat's proof, and checks what goes with it: what it refers to,
// even if another Cluster has that, and what only it owns. A label alone deletes no Secret. The fake and
// Cluster API must both pass, because the search for mistakes relies on the fake. admin may do anything.
func Cascade(t *testing.T, target Target, admin client.Client) {
	const victim, deleted = "cascade-victim", "cascade-deleted"
	owners, controlPlanes := map[string]metav1.OwnerReference{}, map[string]client.Object{}
	for _, name := range []string{victim, deleted} {
		inc := target.create(t, target.parse(t, name), capi.Stamp{Run: "run-1", Epoch: 1})
		target.usable(t, inc)
		owners[name] = metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: clusterv1.ClusterKind, Name: name, UID: inc.UID}
		controlPlanes[name] = target.controlPlane(t, name)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	secret := func(name string, refs ...metav1.OwnerReference) client.Object {
		s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
			Namespace:       target.Namespace,
			Name:            "cascade-" + name,
			OwnerReferences: refs,
			Labels:          map[string]string{clusterv1.ClusterNameLabel: deleted},
		}}
		must(admin.Create(t.Context(), s))
		return s
	}
	cluster := func(name string) client.Object {
		return &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: target.Namespace, Name: name}}
	}
	owned, shared, labeled := secret("owned", owners[deleted]), secret("shared", owners[deleted], owners[victim]), secret("labeled")

	typo := fmt.Appendf(nil, `{"spec":{"controlPlaneRef":{"name":%q}}}`, controlPlanes[victim].GetName())
	must(admin.Patch(t.Context(), cluster(deleted), client.RawPatch(types.MergePatchType, typo)))
	must(admin.Delete(t.Context(), cluster(deleted)))
	target.awaitGone(t, admin, cluster(deleted), owned, controlPlanes[victim])
	for _, stays := range []client.Object{shared, labeled, cluster(victim)} {
		if err := admin.Get(t.Context(), client.ObjectKeyFromObject(stays), stays); err != nil {
			t.Errorf("%s went with the Cluster: %v", stays.GetName(), err)
		}
	}

	must(admin.Delete(t.Context(), labeled))
	must(admin.Delete(t.Context(), cluster(victim)))
	target.awaitGone(t, admin, cluster(victim), shared, controlPlanes[deleted])
}

// controlPlane returns the control plane in the manifests of a cluster.
func (target Target) controlPlane(t *testing.T, name string) client.Object {
	for _, source := range target.Sources(name) {
		if kind := source.Object.GroupVersionKind(); kind.Group == "controlplane."+clusterv1.GroupVersion.Group {
			u := &unstructured.Unstructured{}
			u.SetGroupVersionKind(kind)
			u.SetNamespace(target.Namespace)
			u.SetName(source.Object.GetName())
			return u
		}
	}
	t.Fatalf("the manifests of %s have no control plane", name)
	return nil
}

func (target Target) awaitGone(t *testing.T, admin client.Client, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		target.await(t, fmt.Sprintf("%T %s to be deleted", o, o.GetName()), func(ctx context.Context) (bool, error) {
			err := admin.Get(ctx, client.ObjectKeyFromObject(o), o)
			return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
		})
	}
}
