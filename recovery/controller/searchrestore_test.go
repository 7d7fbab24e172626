package controller

import (
	"context"

	authenticationv1 "k8s.io/api/authentication/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/fleet/backup"
)

// restore backs up the management cluster, loses its objects, and restores them with new UIDs. The user
// then unpauses all clusters, and deletes the Holds of the restore.
func (t *team) restore() {
	ctx := t.t.Context()
	m := &backup.Management{Client: interceptor.NewClient(t.store.Store, interceptor.Funcs{List: listDefinitions, Create: answerUser}), Clock: t.clock}
	b, err := m.Take(ctx)
	t.must(err)
	for _, saved := range b.Objects {
		live := saved.DeepCopy()
		t.must(t.store.Store.Get(ctx, client.ObjectKeyFromObject(live), live))
		live.SetFinalizers(nil)
		t.must(t.store.Store.Update(ctx, live))
		t.must(client.IgnoreNotFound(t.store.Store.Delete(ctx, live)))
	}
	_, err = m.Restore(ctx, b)
	t.must(err)
	for _, saved := range b.Objects {
		if old := saved.GetUID(); saved.GetKind() == clusterv1.ClusterKind {
			uid := t.live(saved.GetName()).UID
			t.store.MoveWorkload(old, uid)
			t.owners[uid], t.lost[uid], t.leftBy[uid] = t.owners[old], t.lost[old], t.leftBy[old]
		}
	}
	checked, err := m.Check(ctx, b)
	t.must(err)
	for i := range checked {
		checked[i].Problem = ""
	}
	t.must(m.Unpause(ctx, b, checked))
	t.must(t.store.Store.DeleteAllOf(ctx, &v1beta1.Hold{}, client.InNamespace(namespace), client.HasLabels{"refloat.dev/held-by-restore"}))
	progress := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"namespace": "kube-system", "name": "refloat-restore"}}}
	t.must(t.store.Store.Delete(ctx, progress))
	t.replace()
}

// listDefinitions answers for the kinds that the fake serves without a complete definition.
func listDefinitions(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	all, ok := list.(*unstructured.UnstructuredList)
	if !ok || all.GroupVersionKind().Group != apiextensionsv1.GroupName {
		return c.List(ctx, list, opts...)
	}
	own := v1beta1.GroupVersion.WithKind
	for _, kind := range []schema.GroupVersionKind{
		own("RecoveryPlan"), own("RecoveryRun"), own("RecoverySchedule"), own("Hold"), own("ClusterRecord"), clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind),
		fake.InfraClusterKind, fake.ControlPlaneKind, fake.MachineTemplateKind,
	} {
		all.Items = append(all.Items, unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
			"group": kind.Group, "names": map[string]any{"kind": kind.Kind}, "versions": []any{map[string]any{"name": kind.Version, "storage": true}},
		}}})
	}
	return nil
}

func answerUser(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	if review, ok := o.(*authenticationv1.SelfSubjectReview); ok {
		review.Status.UserInfo.Username = "root"
		return nil
	}
	if review, ok := o.(*unstructured.Unstructured); ok && review.GetKind() == "SelfSubjectReview" {
		return unstructured.SetNestedField(review.Object, "root", "status", "userInfo", "username")
	}
	return c.Create(ctx, o, opts...)
}
