//go:build real

package stories

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const followsGit = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gitrepositories.source.toolkit.fluxcd.io}
spec:
  group: source.toolkit.fluxcd.io
  scope: Namespaced
  names: {kind: GitRepository, plural: gitrepositories}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: default}
spec: {url: "https://git.example.com/fleet.git", interval: 1m, ref: {branch: main}}
`

func secretInGit(name string) string {
	return "apiVersion: v1\nkind: Secret\nmetadata: {name: " + name + ", namespace: default}\nstringData: {password: not-a-real-" + name + "}\n"
}

// TestAfterAnAttack plays an attack through with harmless objects: a commit, and a binding in the cluster.
func TestAfterAnAttack(t *testing.T) {
	mostlyWaits(t)
	const name = "attacked"
	ctx, c := t.Context(), managementClient(t)
	repo := newRepository(t, map[string]string{"state/flux.yaml": followsGit, "state/database.yaml": secretInGit("database")})
	plan := repo.plan(t, name, "", "state")
	text, err := os.ReadFile(plan)
	check(t, err)
	check(t, os.WriteFile(plan, []byte(strings.Replace(string(text), "path: cluster,", "path: cluster, ca: Keep,", 1)), 0o600))
	box.must(t, "rebuild", "-f", plan, "--confirm", name)
	old := workload(t, name)

	since := time.Now().Truncate(time.Second).Add(time.Second) // the flag has whole seconds
	time.Sleep(time.Until(since))                              //nolint:forbidigo // the clock is what it waits for
	before := since.UTC().Format(time.RFC3339)
	bad := repo.commit(t, map[string]string{"state/planted.yaml": secretInGit("planted")})
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "planted"}, Subjects: []rbacv1.Subject{{Kind: "User", Name: "visitor"}},
		RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: "view"},
	}
	_, err = kubernetes.NewForConfigOrDie(old).RbacV1().ClusterRoleBindings().Create(ctx, binding, metav1.CreateOptions{})
	check(t, err)
	box.must(t, "drill", name) // the last verified point is now that of the attacker

	box.run(t, "rebuild", name, "--compromised", "--confirm", name).says(t, 2, "requires --before")
	box.run(t, "rebuild", name, "--compromised", "--before", "2020-01-01T00:00:00Z", "--confirm", name).says(t, 1, "nothing was changed")
	listed := []string{"exposed: Secret default/database", "exposed: Secret default/planted", "later commit: " + bad[:12] + " by test", "not signed"}
	box.run(t, "drill", name, "--compromised", "--before", before).says(t, 0, listed...)
	done := box.run(t, "rebuild", name, "--compromised", "--before", before, "--confirm", name)
	done.says(t, 0, append(listed, "is paused and kept", "refloat cluster release")...)
	if strings.Contains(done.stdout+done.stderr, "not-a-real") {
		t.Error("the output has the value of a Secret")
	}

	// A job that applies the file of the plan again must not end the isolation.
	box.run(t, "rebuild", "-f", plan, "--confirm", name).says(t, 2, "refloat cluster release")
	stored := &v1beta1.RecoveryPlan{}
	check(t, c.Get(ctx, client.ObjectKey{Namespace: "default", Name: name}, stored))
	clean := stored.Spec.Cluster.Name
	if clean == name || stored.CompromisedSince() == nil {
		t.Fatalf("the plan names cluster %s, and is compromised since %v", clean, stored.CompromisedSince())
	}
	config := workload(t, clean)
	kube := kubernetes.NewForConfigOrDie(config)
	if _, err := kube.CoreV1().Secrets("default").Get(ctx, "planted", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		t.Errorf("the Secret of the attacker's commit: %v", err)
	}
	if _, err := kube.RbacV1().ClusterRoleBindings().Get(ctx, "planted", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		t.Errorf("the attacker's binding: %v", err)
	}
	stolen := rest.CopyConfig(config)
	stolen.CertData, stolen.KeyData = old.CertData, old.KeyData
	if _, err := kubernetes.NewForConfigOrDie(stolen).CoreV1().Namespaces().List(ctx, metav1.ListOptions{}); !apierrors.IsUnauthorized(err) && !apierrors.IsForbidden(err) {
		t.Errorf("the old certificate: %v", err)
	}
	_, err = kubernetes.NewForConfigOrDie(old).RbacV1().ClusterRoleBindings().Get(ctx, "planted", metav1.GetOptions{})
	check(t, err)
	if !suspended(t, config) {
		t.Error("Flux follows the branch")
	}

	repo.git(t, "revert", "--no-edit", bad)
	box.run(t, "cluster", "release", name).says(t, 0, "resumed GitRepository.source.toolkit.fluxcd.io default/fleet")
	if suspended(t, config) {
		t.Error("Flux is still suspended")
	}
	box.must(t, "verify", name)
	box.must(t, "teardown", name, "--confirm", clean)
	assertGone(t, clean)
	box.run(t, "wake", name, "--commit", bad).says(t, 1, "has no recovery point")

	// The evidence has outlived all that. This is the guide's way to delete it.
	clusters := dynamic.NewForConfigOrDie(box.management(t)).Resource(schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}).Namespace("default")
	kept, err := clusters.Get(ctx, name, metav1.GetOptions{})
	check(t, err)
	if paused, _, _ := unstructured.NestedBool(kept.Object, "spec", "paused"); !paused {
		t.Error("the old Cluster is not paused")
	}
	check(t, clusters.Delete(ctx, name, metav1.DeleteOptions{}))
	_, err = clusters.Patch(ctx, name, types.MergePatchType, []byte(`{"spec": {"paused": false}}`), metav1.PatchOptions{})
	check(t, client.IgnoreNotFound(err))
}

func suspended(t *testing.T, config *rest.Config) bool {
	t.Helper()
	sources := schema.GroupVersionResource{Group: "source.toolkit.fluxcd.io", Version: "v1", Resource: "gitrepositories"}
	source, err := dynamic.NewForConfigOrDie(config).Resource(sources).Namespace("default").Get(t.Context(), "fleet", metav1.GetOptions{})
	check(t, err)
	is, _, _ := unstructured.NestedBool(source.Object, "spec", "suspend")
	return is
}

// TestOnlyTheStoreIsLeft gives a cluster without a run its first point, and then rebuilds it on an empty
// management cluster, without Git.
func TestOnlyTheStoreIsLeft(t *testing.T) {
	mostlyWaits(t)
	const name = "castaway"
	ctx, c := t.Context(), managementClient(t)
	settings := func(color string) map[string]string {
		return map[string]string{"state/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: default}\ndata: {color: " + color + "}\n"}
	}
	repo := newRepository(t, settings("blue"))
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, StringData: map[string]string{"key": "not-a-real-key"}}
	_, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().Secrets("default").Create(ctx, secret, metav1.CreateOptions{})
	check(t, err)
	box.must(t, "rebuild", "-f", repo.plan(t, name, "  bootstrapSecrets: [{secretRef: {name: "+name+"}, namespace: default}]\n", "state"), "--confirm", name)
	namespace, ofPlan := client.InNamespace("default"), client.MatchingFields{"spec.planRef.name": name}
	check(t, c.DeleteAllOf(ctx, &v1beta1.RecoveryRun{}, namespace, ofPlan))
	eventually(t, "the controller to remove the finalizer of the run", func(ctx context.Context) (bool, error) {
		runs := &v1beta1.RecoveryRunList{}
		err := c.List(ctx, runs, namespace, ofPlan)
		return len(runs.Items) == 0, err
	})

	repo.commit(t, settings("green"))
	box.run(t, "verify", name).says(t, 1, "No recovery point was stored")
	_, err = kubernetes.NewForConfigOrDie(workload(t, name)).CoreV1().ConfigMaps("default").Patch(ctx, "settings", types.MergePatchType, []byte(`{"data": {"color": "green"}}`), metav1.PatchOptions{})
	check(t, err)
	box.run(t, "verify", name).says(t, 0, "It is now recovery point")
	box.must(t, "teardown", name, "--confirm", name)
	check(t, os.RemoveAll(repo.dir))

	var points []v1beta1.RecoveryPoint
	if err := json.Unmarshal([]byte(box.must(t, "get", "points", name, "-o", "json").stdout), &points); err != nil || len(points) != 2 || !points[0].Verified() {
		t.Fatalf("the points are %+v: %v", points, err)
	}

	empty := anotherBox(t)
	key, err := os.ReadFile(filepath.Join(box.dir, "store.key"))
	check(t, err)
	check(t, os.WriteFile(filepath.Join(empty.dir, "store.key"), key, 0o600))
	check(t, os.RemoveAll(filepath.Join(empty.dir, "store")))
	check(t, os.Symlink(filepath.Join(box.dir, "store"), filepath.Join(empty.dir, "store")))
	check(t, syscall.Kill(empty.pid(t, "controller"), syscall.SIGKILL)) // the next one reads this key
	store := []string{"--store", filepath.Join(empty.dir, "store"), "--store-key", filepath.Join(empty.dir, "store.key")}
	empty.run(t, append([]string{"cluster", "restore"}, store...)...).says(t, 0, name+" -n default")
	empty.run(t, append([]string{"cluster", "restore", name}, store...)...).says(t, 0, "secret/"+name+" created", "recoveryplan/"+name+" created")
	empty.run(t, "rebuild", name, "--last-verified").says(t, 0, points[0].Name)
}

// TestRestoreAPlanThatNeedsApproval checks that Refloat's admission policy accepts the plan that cluster restore creates.
func TestRestoreAPlanThatNeedsApproval(t *testing.T) {
	mostlyWaits(t)
	const name = "restored-guarded"
	ctx, c := t.Context(), managementClient(t)
	repo := newRepository(t, map[string]string{"state/database.yaml": secretInGit("database")})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "  teardown: {policy: NeedsApproval}\n", "state"), "--confirm", name)
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	check(t, c.Delete(ctx, plan))

	box.run(t, "cluster", "restore", name).says(t, 0, "recoveryplan/"+name+" created")
	check(t, c.Get(ctx, client.ObjectKeyFromObject(plan), plan))
	if policy := plan.Spec.Teardown.Policy; policy != v1beta1.TeardownNeedsApproval {
		t.Errorf("the restored plan has the policy %q", policy)
	}

	cluster := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	cluster.APIVersion, cluster.Kind = "cluster.x-k8s.io/v1beta2", "Cluster"
	check(t, c.Delete(ctx, cluster)) // a teardown would need a second user
}
