//go:build e2e

package stories

import (
	"context"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// holding has a load balancer, an external volume, a volume on a node, and a workload with the
// labels of Flux.
const holding = `
apiVersion: v1
kind: Namespace
metadata: {name: outside}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: outside}
spec: {type: LoadBalancer, ports: [{port: 80}], selector: {app: web}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kustomize-controller, namespace: outside, labels: {app.kubernetes.io/part-of: flux}}
spec:
  replicas: 2
  selector: {matchLabels: {app: flux}}
  template:
    metadata: {labels: {app: flux}}
    spec: {containers: [{name: c, image: example.com/flux}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: outside}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Delete
  storageClassName: ""
  csi: {driver: csi.example.com, volumeHandle: vol-1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: outside, namespace: outside}
spec: {storageClassName: "", volumeName: outside, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: node, namespace: outside}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: outside}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: c, image: example.com/db, volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]}]
      volumes:
        - {name: a, persistentVolumeClaim: {claimName: outside}}
        - {name: b, persistentVolumeClaim: {claimName: node}}
`

// TestTeardown deletes two clusters that have load balancers, volumes, machines and a database outside.
func TestTeardown(t *testing.T) {
	parallel(t)
	prod := newStory(t, "holding", map[string]string{"state/a.yaml": holding}, "  teardown: {drain: {timeout: 10m}, disposable: ObjectsAndVolumes}\n")
	dev := newStory(t, "costly", map[string]string{"state/a.yaml": costly}, "")
	dev.stepWithoutDeletion(t, "the kubeconfig of another cluster", func(t *testing.T, _ *story) {
		kubeconfigOfAnotherCluster(t, dev.name, prod.name)
	})
	prod.step(t, "a drain that is cancelled", drainIsCancelled)
	dev.step(t, "a machine and a database", machineAndDatabase)
}

// drainIsCancelled starts the teardown of a cluster with a claim that cannot be deleted, and cancels it.
// Then it removes the finalizers and tries again, after a manual change of a volume.
func drainIsCancelled(t *testing.T, s *story) {
	name := s.name
	kube := kubernetes.NewForConfigOrDie(workload(t, name))
	claims := kube.CoreV1().PersistentVolumeClaims("outside")
	finalizer := []byte(`{"metadata":{"finalizers":["example.com/backup"]}}`)
	if _, err := claims.Patch(t.Context(), "outside", types.StrategicMergePatchType, finalizer, metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}

	id := start(t, "teardown", name, "-n", "default", "--confirm", name)
	await(t, id, "the claim", func(r *v1beta1.RecoveryRun) bool {
		return r.Status.Waiting != nil && strings.Contains(r.Status.Waiting.For, "PersistentVolumeClaim outside/outside to be released")
	})
	// The status says the same before and after the drain stops the database, so the run may not change again.
	eventually(t, "the database to stop", func(context.Context) (bool, error) { return stopped(t, kube), nil })
	guards := kube.AdmissionregistrationV1().ValidatingAdmissionPolicyBindings()
	if _, err := guards.Get(t.Context(), "refloat-drain", metav1.GetOptions{}); err != nil {
		t.Errorf("the drain has no guard: %v", err)
	}
	if _, err := kube.CoreV1().Services("outside").Get(t.Context(), "web", metav1.GetOptions{}); err == nil {
		t.Error("the load balancer is there after the drain went on to claims")
	}
	box.run(t, "why", id, "-n", "default").says(t, 0, "PersistentVolumeClaim outside/outside", "drain")
	box.must(t, "run", "cancel", id, "-n", "default", "--reason", "wrong cluster")
	run := await(t, id, "the end", func(r *v1beta1.RecoveryRun) bool { return r.Status.FinishedAt != nil })
	if _, err := guards.Get(t.Context(), "refloat-drain", metav1.GetOptions{}); run.Status.Deletion.Drain.ResumedAt == nil || err == nil {
		t.Errorf("the guard stays: %+v", run.Status.Deletion.Drain)
	}
	flux, err := kube.AppsV1().Deployments("outside").Get(t.Context(), "kustomize-controller", metav1.GetOptions{})
	if err != nil || *flux.Spec.Replicas != 2 {
		t.Errorf("Flux: %v, %v", flux, err)
	}

	letGo(t, kube)
	s.teardown(t)
}

// stopped reports whether no pod of the database has a node.
func stopped(t *testing.T, kube kubernetes.Interface) bool {
	t.Helper()
	pods, err := kube.CoreV1().Pods("outside").List(t.Context(), metav1.ListOptions{LabelSelector: "app=db", FieldSelector: "spec.nodeName!="})
	if err != nil {
		t.Fatal(err)
	}
	return len(pods.Items) == 0
}

// letGo removes the finalizers, as the driver does when a volume is deleted.
func letGo(t *testing.T, kube kubernetes.Interface) {
	t.Helper()
	done := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	_, err := kube.CoreV1().PersistentVolumes().Patch(t.Context(), "outside", types.MergePatchType, []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`), metav1.PatchOptions{})
	done(err)
	_, err = kube.CoreV1().PersistentVolumeClaims("outside").Patch(t.Context(), "outside", types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
	done(err)
}
