//go:build real

package stories

import (
	"context"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestKubeadmCluster rebuilds, drills and deletes a cluster in v1beta1 on upstream's providers.
func TestKubeadmCluster(t *testing.T) {
	onUpstream(t)
	const name, controlPlanes = "upstream", "controlplane." + clusterAPI
	withAddress := strings.Replace(example(t, "kubeadm"), "preKubeadmCommands:", "preKubeadmCommands:\n      - kube-vip manifest pod --address 192.0.2.50", 1)
	repo := newRepository(t, map[string]string{"cluster/cluster.yaml": withAddress, "state/a.yaml": oneConfigMap})
	plan := repo.plan(t, name, "", "state")
	box.run(t, "drill", "-f", plan).says(t, 1, "has 192.0.2.50, an address of the live cluster") // although it is down

	assertVerified(t, parseReport(t, box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout))
	if got := fieldOf(managed(t, controlPlanes, "KubeadmControlPlane", name), "spec.kubeadmConfigSpec"); !strings.Contains(got, "${HOSTNAME}") {
		t.Errorf("the script lost its variable: %s", got)
	}
	workers := managed(t, clusterAPI, "MachineDeployment", name+"-workers")
	if got := fieldOf(workers, "spec.replicas"); got != "2" {
		t.Errorf("%s workers, want the autoscaler's minimum", got)
	}

	live := clusterUID(t, name)
	id := start(t, "drill", "-f", repo.plan(t, name, "  drill: {patches: [{from: 192.0.2.50, to: 192.0.2.51}]}\n", "state"))
	run := await(t, id, "its Cluster", func(r *v1beta1.RecoveryRun) bool {
		return finished(r) || r.Status.Target != nil && r.Status.Target.UID != ""
	})
	if finished(run) || !strings.Contains(fieldOf(managed(t, controlPlanes, "KubeadmControlPlane", run.Status.Target.Name), "spec"), "--address 192.0.2.51") {
		t.Errorf("the drill does not have its own address: %+v", run.Status.Failure)
	}
	box.must(t, "run", "watch", id)
	assertGone(t, run.Status.Target.Name)
	if clusterUID(t, name) != live {
		t.Fatal("the drill replaced the live cluster")
	}

	cluster := managed(t, clusterAPI, "Cluster", name)
	patchByHand(t, cluster, `{"spec":{"paused":true}}`)
	box.run(t, "teardown", name, "--confirm", name).says(t, 1, "is paused")
	patchByHand(t, cluster, `{"spec":{"paused":false}}`)

	// The autoscaler adds a worker, and a rollout begins that does not end by itself.
	applyByHand(t, "test", `{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, metadata: {name: slow},
  spec: {template: {spec: {backend: {inMemory: {vm: {provisioning: {startupDuration: 1h}}}}}}}}`, "")
	patchByHand(t, workers, `{"spec":{"replicas":3,"template":{"spec":{"infrastructureRef":{"name":"slow"}}}}}`)
	eventually(t, "the rollout", func(context.Context) (bool, error) {
		return strings.Contains(fieldOf(managed(t, clusterAPI, "Cluster", name), "status.conditions"), "status:True type:RollingOut"), nil
	})
	box.must(t, "teardown", name, "--confirm", name)
	assertGone(t, name)
}

const kubeadmClass = `{apiVersion: v1, kind: Namespace, metadata: {name: classes}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevClusterTemplate, metadata: {name: small, namespace: classes}, spec: {template: {spec: {backend: {inMemory: {}}}}}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, metadata: {name: small, namespace: classes}, spec: {template: {spec: {backend: {inMemory: {}}}}}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, metadata: {name: small, namespace: classes}, spec: {template: {spec: {kubeadmConfigSpec: {format: cloud-config}}}}}
---
{apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, metadata: {name: small, namespace: classes}, spec: {template: {spec: {format: cloud-config}}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: small, namespace: classes}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevClusterTemplate, name: small}}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: small}
    machineInfrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, name: small}}
  workers:
    machineDeployments:
      - class: worker
        bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: small}}
        infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachineTemplate, name: small}}
`

// TestKubeadmClusterClass drills a cluster from a chart, with a class in another namespace.
func TestKubeadmClusterClass(t *testing.T) {
	onUpstream(t)
	applyByHand(t, "test", kubeadmClass, "")
	repo := newRepository(t, map[string]string{
		"cluster/cluster.yaml": "", "state/a.yaml": oneConfigMap,
		"cluster/Chart.yaml": "{apiVersion: v2, name: cluster, version: 1.0.0}", "cluster/values.yaml": "workers: 1",
		"cluster/templates/cluster.yaml": `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "{{ .Release.Name }}"}
spec:
  topology:
    classRef: {name: small, namespace: classes}
    version: v1.36.3
    controlPlane: {replicas: 1}
    workers: {machineDeployments: [{class: worker, name: a, replicas: {{ .Values.workers }} }]}
`})
	assertVerified(t, parseReport(t, box.must(t, "drill", "-f", repo.plan(t, "classy", "", "state"), "-o", "json").stdout))
	assertNoClusters(t, "classy")
}

const addons = `
---
apiVersion: v1
kind: ConfigMap
metadata: {name: "${CLUSTER_NAME}-network"}
data:
  network.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: network, namespace: kube-system}
    data: {mtu: "1500"}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: "${CLUSTER_NAME}-network"}
spec:
  clusterSelector: {matchLabels: {addons: "${CLUSTER_NAME}"}}
  resources: [{kind: ConfigMap, name: "${CLUSTER_NAME}-network"}]
`

// TestImportOfAnExistingCluster rebuilds a cluster that a user applied, with an add-on beside it.
func TestImportOfAnExistingCluster(t *testing.T) {
	onUpstream(t)
	const name = "imported"
	whole := example(t, "kubeadm") + addons
	applyByHand(t, "kubectl", whole, name)
	awaitAvailable(t, name)
	box.run(t, "cluster", "import", name).says(t, 0, "--git URL --cluster-path DIR", "--path DIR", "kubectl annotate cluster "+name)

	documents := strings.Split(whole, "\n---\n")
	repo := newRepository(t, map[string]string{"cluster/cluster.yaml": strings.Join(documents[:2], "\n---\n"), "state/a.yaml": oneConfigMap})
	command := []string{"cluster", "import", name, "--git", "file://" + repo.dir, "--cluster-path", "cluster", "--path", "state", "--adopt"}
	box.run(t, command...).says(t, 1, "refers to KubeadmControlPlane imported, which is not in the cluster path", "kubectl annotate")

	withoutWorkers := slices.DeleteFunc(slices.Clone(documents), func(d string) bool { return strings.Contains(d, "\nkind: MachineDeployment\n") })
	repo.commit(t, map[string]string{"cluster/cluster.yaml": strings.Join(withoutWorkers, "\n---\n")})
	box.run(t, command...).says(t, 1, "Add MachineDeployment imported-workers", "kubectl annotate")

	repo.commit(t, map[string]string{"cluster/cluster.yaml": example(t, "kubeadm") + "\n---\n" + documents[len(documents)-1]})
	box.run(t, command...).says(t, 1, "refers to ConfigMap imported-network, which would be deleted")

	repo.commit(t, map[string]string{"cluster/cluster.yaml": whole})
	imported := box.must(t, command...)
	imported.says(t, 0, "✔ "+name)
	applyByHand(t, "kubectl", strings.TrimPrefix(imported.stdout, "---\n"), name)
	box.run(t, "rebuild", name, "--confirm", name).says(t, 1, "no drill has compared a copy with it")
	box.must(t, "drill", name)
	before := managed(t, "v1", "ConfigMap", name+"-network").GetUID()
	assertVerified(t, parseReport(t, box.must(t, "rebuild", name, "--confirm", name, "-o", "json").stdout))
	if after := managed(t, "v1", "ConfigMap", name+"-network").GetUID(); after == before || after == "" {
		t.Errorf("the ConfigMap was not recreated with the cluster: UID %q", after)
	}
	eventually(t, "the add-on", func(ctx context.Context) (bool, error) {
		_, err := kubernetes.NewForConfigOrDie(workload(t, name)).CoreV1().ConfigMaps("kube-system").Get(ctx, "network", metav1.GetOptions{})
		return err == nil, client.IgnoreNotFound(err)
	})
	box.must(t, "teardown", name, "--confirm", name)
	assertGone(t, name)
}
