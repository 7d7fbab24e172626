package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/consent"
)

const (
	// clusterName is the name of the plan's cluster. The others are names of further objects.
	clusterName         = "dev"
	planName            = "plan"
	runName             = "run"
	bootstrapSecretName = "age"
	budgetName          = "nightly"
	// The canaries are values of Secrets. They must not be anywhere else.
	bootstrapSecretCanary = "canary-of-the-bootstrap-secret-7f3a"
	stateCanary           = "canary-of-the-state-91c2"
)

// files is the repository: a cluster, and workloads in three declared waves with a custom resource.
var files = map[string]string{
	"capi/cluster.yaml": `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "${CLUSTER_NAME}"}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: LocalCluster, name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: LocalControlPlane, name: "${CLUSTER_NAME}"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: LocalCluster
metadata: {name: "${CLUSTER_NAME}"}
spec: {nodes: {count: 1}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: LocalControlPlane
metadata: {name: "${CLUSTER_NAME}"}
spec: {version: v1.36.3}
---
apiVersion: v1
kind: Secret
metadata: {name: "${CLUSTER_NAME}-cloud"}
stringData: {token: ` + stateCanary + `}
`,
	"state/kinds.yaml": `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.chaos.example.com}
spec:
  group: chaos.example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets, singular: widget}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}}}}}}
---
apiVersion: v1
kind: Namespace
# With a label: of an object with nothing but a name the server keeps no record, and notes that at the second apply.
metadata: {name: shop, labels: {part-of: chaos}}
`,
	"state/shop.yaml": `apiVersion: v1
kind: ServiceAccount
metadata: {name: clerk, namespace: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: till, namespace: shop}
stringData: {password: ` + stateCanary + `}
---
apiVersion: chaos.example.com/v1
kind: Widget
metadata: {name: one, namespace: shop}
spec: {size: 1}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: second, namespace: shop, annotations: {argocd.argoproj.io/sync-wave: "1"}}
data: {wave: "1"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: third, namespace: shop, annotations: {argocd.argoproj.io/sync-wave: "2"}}
data: {wave: "2"}
`,
	// The switch of a failover applies this file.
	"names/users.yaml": `apiVersion: v1
kind: ConfigMap
metadata: {name: ` + usersName + `}
data: {cluster: "${CLUSTER_NAME}"}
`,
}

// before has pairs of objects that must be applied one after the other.
var before = [][2]string{
	{"namespaces/shop", "serviceaccounts/shop/clerk"}, {"namespaces/shop", "secrets/shop/till"}, {"namespaces/shop", "widgets/shop/one"},
	{"customresourcedefinitions/widgets.chaos.example.com", "widgets/shop/one"},
	{"widgets/shop/one", "configmaps/shop/second"},
	{"secrets/shop/till", "configmaps/shop/second"},
	{"serviceaccounts/shop/clerk", "configmaps/shop/second"},
	{"configmaps/shop/second", "configmaps/shop/third"}, {"namespaces/flux-system", "secrets/flux-system/" + bootstrapSecretName},
}

var state = []string{
	"customresourcedefinitions/widgets.chaos.example.com", "namespaces/shop", "serviceaccounts/shop/clerk", "secrets/shop/till",
	"widgets/shop/one", "configmaps/shop/second", "configmaps/shop/third",
}

// makeRepository commits the files to a new directory.
func makeRepository(ctx context.Context, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for name, content := range files {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(content), 0o644)); err != nil {
			return err
		}
	}
	return errors.Join(git(ctx, dir, "init", "-q", "-b", "main"), git(ctx, dir, "add", "-A"), git(ctx, dir, "commit", "-q", "-m", "state"))
}

// git runs git with a fixed time, so that every repository has the same commits.
func git(ctx context.Context, dir string, args ...string) error {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_SYSTEM=/dev/null",
		"GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@example.com", "GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@example.com",
		"GIT_AUTHOR_DATE=2026-01-01T00:00:00Z", "GIT_COMMITTER_DATE=2026-01-01T00:00:00Z")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("git %s: %w: %s", args[0], err, out)
	}
	return nil
}

// planOf returns the plan of the cluster. The plans of other clusters in a failover are copies of
// it.
func planOf(namespace, repository string) *v1beta1.RecoveryPlan {
	return &v1beta1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: planName},
		Spec: v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "file://" + repository, Ref: v1beta1.GitRef{Branch: "main"}},
			Cluster: v1beta1.ClusterTemplate{Name: clusterName, Path: "capi",
				Ready: v1beta1.ClusterReadiness{Timeout: v1beta1.Duration{Duration: 5 * time.Minute}, MinReadyNodes: ptr.To[int32](0)}},
			State: []v1beta1.StatePath{{Path: "state"}},
			BootstrapSecrets: []v1beta1.BootstrapSecret{{
				SecretRef: v1beta1.LocalSecretReference{Name: bootstrapSecretName},
				Namespace: "flux-system",
			}},
			Objective: v1beta1.Objective{RecoveryTime: &v1beta1.Duration{Duration: time.Hour}},
			Check:     v1beta1.CheckPolicy{Every: &v1beta1.Duration{}}, // its writes would be counted
		},
	}
}

func newRequest(namespace, name string, operation v1beta1.Operation) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: planName}, Operation: operation, Reason: "chaos"},
	}
	if takesOver(operation) {
		run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: sidesOf(operation).toPlan}}
		run.Spec.Expect.State = v1beta1.ExpectDead
	}
	return run
}

// requestRun creates the plans, the bootstrap Secret and the run.
func (t *trial) requestRun(ctx context.Context, clusters *capi.Clusters) (*v1beta1.RecoveryRun, error) {
	c, namespace := t.client, t.namespace
	plan := planOf(namespace, t.source)
	if err := t.prepareSides(ctx, clusters, plan); err != nil {
		return nil, err
	}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: bootstrapSecretName},
		StringData: map[string]string{"age.key": bootstrapSecretCanary},
	}
	run := newRequest(namespace, runName, t.point.Operation)
	for _, o := range []client.Object{plan, secret} {
		if err := c.Create(ctx, o); err != nil {
			return nil, fmt.Errorf("create %T: %w", o, err)
		}
	}
	if err := t.prepareBudget(ctx); err != nil {
		return nil, err
	}
	return run, t.create(ctx, run)
}

// create creates a run for the Cluster that it would delete now, as the commands do.
func (t *trial) create(ctx context.Context, run *v1beta1.RecoveryRun) error {
	name := clusterName
	if takesOver(run.Spec.Operation) {
		name = sidesOf(run.Spec.Operation).from
	}
	obs, err := (&capi.Clusters{Client: t.client, Reader: t.client, Clock: t.clock}).Observe(ctx, t.namespace, name)
	if err != nil {
		return err
	}
	run.Spec.Expect.ClusterUID = obs.UID
	return t.client.Create(ctx, run)
}

// prepareBudget creates a budget with free slots. Its status is written in advance, so that the
// controllers do not write it at an unpredictable time.
func (t *trial) prepareBudget(ctx context.Context) error {
	b := &v1beta1.TeardownBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: budgetName},
		Spec:       v1beta1.TeardownBudgetSpec{MaxPerHour: ptr.To[int32](9)},
	}
	if err := t.client.Create(ctx, b); err != nil {
		return fmt.Errorf("create the budget: %w", err)
	}
	plans := &v1beta1.RecoveryPlanList{}
	if err := t.client.List(ctx, plans, client.InNamespace(t.namespace)); err != nil {
		return err
	}
	facts := consent.BudgetFacts{Clusters: map[string]bool{}}
	for _, p := range plans.Items {
		facts.Clusters[p.Spec.Cluster.Name] = true // they are not verified yet
	}
	b.Status = consent.CountBudget(b, facts, time.Now())
	return t.client.Status().Update(ctx, b)
}

// clusterSources returns the manifests of the cluster that an earlier run created.
func clusterSources(name string) ([]template.Source, error) {
	var out []template.Source
	for i, document := range strings.Split(files["capi/cluster.yaml"], "\n---\n") {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(strings.ReplaceAll(document, "${CLUSTER_NAME}", name)), &u.Object); err != nil {
			return nil, err
		}
		out = append(out, template.Source{Object: u, From: fmt.Sprintf("cluster.yaml, document %d", i+1)})
	}
	return out, nil
}
