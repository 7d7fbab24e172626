//go:build e2e

package deploy_test

import (
	"context"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestInstall follows docs/start/installing.md with a real API server: first for one namespace, then for
// all.
func TestInstall(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	client := kubernetes.NewForConfigOrDie(plane.Config)
	install := func(t *testing.T, dir string) {
		for range 2 { // an upgrade uses the same command
			if err := testenv.Apply(t.Context(), plane.Config, built(t, dir)); err != nil {
				t.Fatal(err)
			}
		}
	}
	// Refloat built this cluster, and later drains it.
	assume := func(t *testing.T, role capi.Role) {
		if _, err := (&capi.Clusters{Clock: clock.RealClock{}}).Workloads().AssumeRole(t.Context(), plane.Config, role); err != nil {
			t.Fatal(err)
		}
	}
	assume(t, capi.RoleApplier)
	t.Run("one namespace", func(t *testing.T) {
		fleet := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "fleet"}}
		if _, err := client.CoreV1().Namespaces().Create(t.Context(), fleet, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		install(t, "one-namespace")
		check(t, client, append(always(), inNamespace("fleet", true)...))
		check(t, client, inNamespace("other", false))
		check(t, client, inNamespace("", false))
	})
	t.Run("every namespace", func(t *testing.T) {
		install(t, ".")
		assume(t, capi.RoleDestroyer)
		check(t, client, append(always(), inNamespace("other", true)...))
	})
	t.Run("another management cluster", func(t *testing.T) {
		install(t, "elsewhere")
		check(t, client, elsewhere())
		workElsewhere(t, plane.Config)
	})
	t.Run("the pods are allowed", func(t *testing.T) { available(t, client) })
	t.Run("the example of a backup", func(t *testing.T) { backsUp(t, plane.Config, client) })
}

// elsewhere returns the expected rights of the account for another management cluster, which has
// neither plans nor runs.
func elsewhere() []question {
	const account = "fleet/refloat-elsewhere"
	all := []question{
		{account, "get", "namespaces", "", "kube-system", true},
		{account, "get", "namespaces", "", "other", false},
		{account, "list", "nodes", "", "", true},
		{account, "list", "customresourcedefinitions.apiextensions.k8s.io", "", "", true},
		{account, "patch", "clusters/status.cluster.x-k8s.io", "fleet", "", true},
		{account, "create", "serviceaccounts/token", "fleet", "", false},
		{account, "create", "rolebindings.rbac.authorization.k8s.io", "fleet", "", false},
		{account, "create", "pods", "fleet", "", false},
		{account, "get", "recoveryplans.refloat.dev", "fleet", "", false},
	}
	for verb, allowed := range map[string]bool{"get": true, "list": true, "create": true, "patch": true, "delete": true, "deletecollection": false} {
		for _, resource := range []string{"clusters.cluster.x-k8s.io", "secrets", "fakeclusters.infrastructure.cluster.x-k8s.io"} {
			all = append(all, question{account, verb, resource, "fleet", "", allowed}, question{account, verb, resource, "other", "", false})
		}
	}
	return all
}

// question is one access check. The account is in deploy.Namespace unless it is NAMESPACE/NAME.
type question struct {
	account, verb, resource, namespace, name string
	allowed                                  bool
}

// always returns the rights that every installation has.
func always() []question {
	const system = deploy.Namespace
	return []question{
		{deploy.Controller, "impersonate", "serviceaccounts", system, deploy.Planner, true},
		{deploy.Controller, "impersonate", "serviceaccounts", system, deploy.Applier, true},
		{deploy.Controller, "impersonate", "serviceaccounts", system, deploy.Destroyer, true},
		{deploy.Controller, "impersonate", "serviceaccounts", system, "default", false},
		{deploy.Controller, "impersonate", "serviceaccounts", "kube-system", deploy.Destroyer, false},
		{deploy.Controller, "impersonate", "users", "", "refloat-admin", false},
		{deploy.Controller, "impersonate", "groups", "", "system:masters", false},
		{deploy.Controller, "create", "leases.coordination.k8s.io", system, "", true},
		{deploy.Controller, "update", "leases.coordination.k8s.io", system, "controller.refloat.dev", true},
		{deploy.Controller, "update", "leases.coordination.k8s.io", system, "another", false},
		{deploy.Controller, "get", "secrets", "fleet", "git", false},
		{deploy.Controller, "delete", "clusters.cluster.x-k8s.io", "fleet", "dev", false},
		{deploy.Controller, "get", "recoveryruns.refloat.dev", "fleet", "run", false},
		{deploy.Planner, "get", "namespaces", "", "kube-system", true},
		{deploy.Planner, "get", "namespaces", "", "other", false},
		{deploy.Planner, "list", "nodes", "", "", true},
		{deploy.Planner, "impersonate", "serviceaccounts", system, deploy.Destroyer, false},
		{deploy.Planner, "create", "serviceaccounts/token", system, deploy.Destroyer, false},
		{deploy.Destroyer, "list", "customresourcedefinitions.apiextensions.k8s.io", "", "", true},
	}
}

// inNamespace returns the rights of the accounts in a namespace. If served is false, none of them
// is allowed.
func inNamespace(namespace string, served bool) []question {
	var all []question
	ask := func(account, verbs, resources string, allowed bool) {
		for verb := range strings.FieldsSeq(verbs) {
			for resource := range strings.FieldsSeq(resources) {
				all = append(all, question{account, verb, resource, namespace, "", allowed && served})
			}
		}
	}
	const providers = "fakeclusters.infrastructure.cluster.x-k8s.io fakes.controlplane.cluster.x-k8s.io fakes.bootstrap.cluster.x-k8s.io"
	ask(deploy.Planner, "get", "recoveryplans.refloat.dev secrets configmaps clusters.cluster.x-k8s.io "+providers, true)
	ask(deploy.Planner, "list watch", "recoveryruns.refloat.dev runapprovals.refloat.dev teardownbudgets.refloat.dev clusters.cluster.x-k8s.io", true)
	ask(deploy.Planner, "update", "recoveryruns/status.refloat.dev recoveryplans/status.refloat.dev teardownbudgets/status.refloat.dev", true)
	ask(deploy.Planner, "list watch create update patch delete", "secrets", false)
	ask(deploy.Planner, "create update patch delete deletecollection", "clusters.cluster.x-k8s.io "+providers, false)
	ask(deploy.Planner, "create update delete", "recoveryplans.refloat.dev runapprovals.refloat.dev holds.refloat.dev notifiers.refloat.dev teardownbudgets.refloat.dev", false)
	ask(deploy.Planner, "create update deletecollection", "recoveryruns.refloat.dev", false)
	ask(deploy.Planner, "delete", "recoveryruns.refloat.dev", true) // to enforce the history limit of their plan

	ask(deploy.Applier, "create", "clusters.cluster.x-k8s.io secrets configmaps "+providers, true)
	ask(deploy.Applier, "patch", "clusters/status.cluster.x-k8s.io "+providers, true)
	ask(deploy.Applier, "delete deletecollection update", "clusters.cluster.x-k8s.io machinedeployments.cluster.x-k8s.io secrets configmaps "+providers, false)
	ask(deploy.Applier, "patch", "clusters.cluster.x-k8s.io recoveryruns/status.refloat.dev", false)
	ask(deploy.Applier, "list watch", "secrets", false)

	ask(deploy.Destroyer, "list watch delete", "clusters.cluster.x-k8s.io secrets configmaps "+providers, true)
	ask(deploy.Destroyer, "create update deletecollection", "clusters.cluster.x-k8s.io secrets "+providers, false)
	ask(deploy.Destroyer, "get", "secrets", false)
	ask(deploy.Destroyer, "patch update delete", "recoveryruns.refloat.dev recoveryruns/status.refloat.dev", false)

	for _, account := range []string{deploy.Planner, deploy.Applier, deploy.Destroyer} {
		ask(account, "create update patch delete bind escalate", "roles.rbac.authorization.k8s.io rolebindings.rbac.authorization.k8s.io", false)
		ask(account, "create get delete", "pods deployments.apps", false)
		ask(account, "list", "pods deployments.apps", account == deploy.Destroyer) // a Cluster can own any kind
	}
	return all
}

// check repeats the checks until all answers are as expected, because the API server applies new
// rights with a delay.
func check(t *testing.T, client kubernetes.Interface, questions []question) {
	t.Helper()
	for _, q := range questions {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		err := wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			answer, err := client.AuthorizationV1().SubjectAccessReviews().Create(ctx, q.review(), metav1.CreateOptions{})
			return err == nil && answer.Status.Allowed == q.allowed, err
		})
		cancel()
		if err != nil {
			t.Errorf("%s may %s %s %q in namespace %q: want %v (%v)", q.account, q.verb, q.resource, q.name, q.namespace, q.allowed, err)
		}
	}
}

func (q question) review() *authorizationv1.SubjectAccessReview {
	resource, group, _ := strings.Cut(q.resource, ".")
	resource, sub, _ := strings.Cut(resource, "/")
	in, account, ok := strings.Cut(q.account, "/")
	if !ok {
		in, account = deploy.Namespace, q.account
	}
	return &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:   "system:serviceaccount:" + in + ":" + account,
		Groups: []string{"system:serviceaccounts", "system:serviceaccounts:" + in, "system:authenticated"},
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Verb: q.verb, Group: group, Resource: resource, Subresource: sub, Namespace: q.namespace, Name: q.name,
		},
	}}
}

// available waits until the Deployment has its pods. The API server accepts them only if they
// comply with the restricted standard.
func available(t *testing.T, client kubernetes.Interface) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	// This cluster has no provisioner, and the pod waits for the volume of its store.
	volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "store"}, Spec: corev1.PersistentVolumeSpec{
		Capacity: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Ti")}, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/store"}},
	}}
	if _, err := client.CoreV1().PersistentVolumes().Create(ctx, volume, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	api := client.AppsV1().Deployments(deploy.Namespace)
	selector := fields.OneTermEqualSelector("metadata.name", deploy.Controller).String()
	source := &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			o.FieldSelector = selector
			return api.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			o.FieldSelector = selector
			return api.Watch(ctx, o)
		},
	}
	var last *appsv1.Deployment
	_, err := watchtools.UntilWithSync(ctx, source, &appsv1.Deployment{}, nil, func(e watch.Event) (bool, error) {
		d, ok := e.Object.(*appsv1.Deployment)
		if ok {
			last = d
		}
		return ok && d.Status.AvailableReplicas == *d.Spec.Replicas, nil
	})
	if err != nil {
		t.Fatalf("the controller's pods: %v; status: %+v", err, last)
	}
	pods, err := client.CoreV1().Pods(deploy.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range pods.Items {
		if p.Spec.ServiceAccountName != deploy.Controller || p.Status.Phase != corev1.PodRunning {
			t.Errorf("pod %s runs as %s: %s", p.Name, p.Spec.ServiceAccountName, p.Status.Phase)
		}
	}
}
