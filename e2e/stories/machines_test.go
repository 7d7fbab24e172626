//go:build e2e

package stories

import (
	"context"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// costly has the definitions of Karpenter and of a database, a NodePool and a database.
const costly = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nodepools.karpenter.sh}
spec:
  group: karpenter.sh
  names: {kind: NodePool, plural: nodepools, singular: nodepool}
  scope: Cluster
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nodeclaims.karpenter.sh}
spec:
  group: karpenter.sh
  names: {kind: NodeClaim, plural: nodeclaims, singular: nodeclaim}
  scope: Cluster
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: instances.rds.aws.upbound.io}
spec:
  group: rds.aws.upbound.io
  names: {kind: Instance, plural: instances, singular: instance}
  scope: Cluster
  versions: [{name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: general}
---
apiVersion: rds.aws.upbound.io/v1beta1
kind: Instance
metadata: {name: orders}
spec: {deletionPolicy: Delete}
`

// machineAndDatabase deletes a cluster with a machine and a database. The data counts as lost
// until a waiver names it. The machine must be deleted while its controller runs. Resources without
// a controller must be reported.
func machineAndDatabase(t *testing.T, s *story) {
	name := s.name
	karpenter := schema.GroupVersion{Group: "karpenter.sh", Version: "v1"}
	objects := dynamic.NewForConfigOrDie(workload(t, name))
	claims := objects.Resource(karpenter.WithResource("nodeclaims"))
	pool, err := objects.Resource(karpenter.WithResource("nodepools")).Get(t.Context(), "general", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	machine := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"providerID": "aws:///a/i-1"}}}
	machine.SetGroupVersionKind(karpenter.WithKind("NodeClaim"))
	machine.SetName("general-x7k2p")
	machine.SetFinalizers([]string{"karpenter.sh/termination"})
	machine.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: karpenter.String(), Kind: "NodePool", Name: "general", UID: pool.GetUID()}})
	if _, err := claims.Create(t.Context(), machine, metav1.CreateOptions{FieldManager: "karpenter"}); err != nil {
		t.Fatal(err)
	}

	if lost := box.run(t, "loss", name, "-n", "default"); lost.code != 1 || !strings.Contains(lost.stdout, "data      Instance.rds.aws.upbound.io orders") {
		t.Fatalf("loss ended with %d:\n%s%s", lost.code, lost.stdout, lost.stderr)
	} else {
		t.Logf("loss:\n%s", lost.stdout)
	}
	if refused := box.run(t, "teardown", name, "-n", "default", "--confirm", name); refused.code == 0 || !strings.Contains(refused.stdout+refused.stderr, "Instance.rds.aws.upbound.io orders") {
		t.Fatalf("teardown ended with %d:\n%s%s", refused.code, refused.stdout, refused.stderr)
	} else {
		t.Logf("teardown:\n%s%s", refused.stdout, refused.stderr)
	}

	plan, management := &v1beta1.RecoveryPlan{}, managementClient(t)
	if err := management.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, plan); err != nil {
		t.Fatal(err)
	}
	before := plan.DeepCopy()
	plan.Spec.Teardown.Loss.Waivers = []v1beta1.LossWaiver{{Object: v1beta1.ObjectPattern{Kind: "Instance"}, Reason: "empty every morning", Until: metav1.NewTime(time.Now().Add(time.Hour))}}
	if err := management.Patch(t.Context(), plan, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
	id := start(t, "teardown", name, "-n", "default", "--confirm", name)
	await(t, id, "the machine", func(r *v1beta1.RecoveryRun) bool {
		return r.Status.Waiting != nil && strings.Contains(r.Status.Waiting.For, "NodeClaim.karpenter.sh general-x7k2p to be released")
	})
	// The status can name the machine before the drain deletes it, and Karpenter removes its finalizer only after that.
	eventually(t, "the deletion of the NodeClaim", func(ctx context.Context) (bool, error) {
		claim, err := claims.Get(ctx, "general-x7k2p", metav1.GetOptions{})
		return err == nil && claim.GetDeletionTimestamp() != nil, err
	})
	if _, err := claims.Patch(t.Context(), "general-x7k2p", types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}
	run := await(t, id, "the end", func(r *v1beta1.RecoveryRun) bool { return r.Status.FinishedAt != nil })
	left := run.Status.Deletion.Drain.Left
	t.Logf("the run ended with %q", run.Status.Phases[len(run.Status.Phases)-1].Message)
	if run.Status.Failure != nil || len(left) != 1 || left[0].Object != "Instance.rds.aws.upbound.io orders" || !strings.Contains(left[0].Why, "finalizer") {
		t.Errorf("failure %+v, left %+v", run.Status.Failure, left)
	}
	for _, phase := range run.Status.Phases {
		if strings.Contains(phase.Message, "nothing is left") {
			t.Errorf("%s says %q", phase.Name, phase.Message)
		}
	}
}
