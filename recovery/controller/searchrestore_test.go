package controller

import (
	"cmp"
	"context"
	"path"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/fleet/backup"
)

// managementBackup is a backup of the management cluster, with what users knew then.
type managementBackup struct {
	*backup.Backup
	memory
	// workloads has the cluster that ran under each name, and paused the Clusters that an earlier restore left paused.
	workloads map[string]*fake.Workload
	paused    map[string]bool
}

func (t *team) management() *backup.Management {
	return &backup.Management{
		Client: interceptor.NewClient(t.store.Store, interceptor.Funcs{List: listDefinitions, Create: answerUser}), Clock: t.clock,
	}
}

func (t *team) takeBackup() *managementBackup {
	b, err := t.management().Take(t.t.Context())
	t.must(err)
	taken := &managementBackup{Backup: b, memory: t.clone(), workloads: map[string]*fake.Workload{}, paused: map[string]bool{}}
	for _, name := range t.clusters() {
		c := t.live(name)
		taken.workloads[name], taken.paused[name] = t.store.Workload(c.UID), paused(c)
	}
	return taken
}

// restore loses the objects of the management cluster, and restores the last backup with new UIDs. Without one, it takes
// one first. The user then deletes the Holds of the restore, and may unpause the clusters that have died.
func (t *team) restore(unpausesDead bool) {
	ctx, m, present := t.t.Context(), t.management(), t.takeBackup()
	b := cmp.Or(t.backup, present)
	t.backup, t.careless = nil, t.careless || b != present
	healthy, uids := t.healthy(), map[string]types.UID{}
	for name := range present.workloads {
		uids[name] = t.live(name).UID
	}
	t.changeIdentities(func() {
		t.loseObjects(present)
		_, err := m.Restore(ctx, b.Backup)
		t.must(err)
	})
	// The plans are as old as the records, so nothing tells what has happened since.
	t.memory = b.memory
	checkedAs := map[string]types.UID{}
	for _, saved := range b.Objects {
		name := saved.GetName()
		if saved.GetKind() != clusterv1.ClusterKind {
			continue
		}
		uid := t.live(name).UID
		t.owners[uid], t.leftBy[uid], t.lost[uid] = t.owners[saved.GetUID()], t.leftBy[saved.GetUID()], true
		if old := uids[name]; old != "" && present.workloads[name] == b.workloads[name] {
			t.store.MoveWorkload(old, uid)
			t.lost[uid], checkedAs[name] = t.lost[old], old
		}
	}
	checked, err := m.Check(ctx, b.Backup)
	t.must(err)
	for i, c := range checked {
		name := path.Base(c.Name)
		old, same := checkedAs[name]
		if _, works := healthy[old]; works && c.Problem != "" && !b.paused[name] {
			t.t.Fatalf("cluster %s works, but stays paused after a restore, because %s", name, c.Problem)
		}
		if !same && c.Problem == "" {
			t.t.Fatalf("cluster %s was deleted after the backup, and the restore lets Cluster API create it again", name)
		}
		if same && unpausesDead {
			checked[i].Problem = ""
		}
	}
	t.must(m.Unpause(ctx, b.Backup, checked))
	t.must(t.store.Store.DeleteAllOf(ctx, &v1beta1.Hold{}, client.InNamespace(namespace), client.HasLabels{"refloat.dev/held-by-restore"}))
	t.must(t.store.Store.Delete(ctx, &corev1.ConfigMap{Namespace: "kube-system", Name: "refloat-restore"}))
	t.replace()
}

func (t *team) loseObjects(present *managementBackup) {
	ctx := t.t.Context()
	for _, saved := range present.Objects {
		live := saved.DeepCopy()
		t.must(t.store.Store.Get(ctx, client.ObjectKeyFromObject(live), live))
		live.SetFinalizers(nil)
		t.must(t.store.Store.Update(ctx, live))
		t.must(client.IgnoreNotFound(t.store.Store.Delete(ctx, live)))
	}
}

func paused(c *clusterv1.Cluster) bool { return c.Spec.Paused != nil && *c.Spec.Paused }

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
