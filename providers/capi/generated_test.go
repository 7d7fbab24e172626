package capi_test

import (
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// changeInfrastructure sets fields of the live infrastructure of the cluster dev, as its provider would.
func (w *world) changeInfrastructure(t *testing.T, fields string) *template.Manifests {
	t.Helper()
	m, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
	live, more := &unstructured.Unstructured{}, map[string]any{}
	for _, src := range m.Sources() {
		if src.Object.GetKind() == nested.String(m.Cluster.Object.Object, "spec", "infrastructureRef", "kind") {
			live.SetGroupVersionKind(src.Object.GroupVersionKind())
			err = errors.Join(err, w.Store.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: src.Object.GetName()}, live))
		}
	}
	err = errors.Join(err, yaml.Unmarshal([]byte(fields), &more))
	maps.Copy(live.Object, more)
	if err = errors.Join(err, w.Store.Update(t.Context(), live)); err != nil {
		t.Fatal(err)
	}
	return m
}

// The fields are those that the AWS provider v2.13.0 wrote.
func TestGeneratedHasTheOwnNetwork(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	inc := w.made(t)
	m := w.changeInfrastructure(t, `spec: {network: {
		vpc: {id: vpc-0123abcd, tags: {sigs.k8s.io/cluster-api-provider-aws/cluster/dev: owned}},
		subnets: [{id: subnet-0123abcd, tags: {kubernetes.io/cluster/dev: shared}}, {id: subnet-4567abcd, tags: {sigs.k8s.io/cluster-api-provider-aws/cluster/other: owned}}]}}`)
	values, err := w.Checks().Generated(t.Context(), m)
	if err != nil || values["vpc-0123abcd"] == "" || values[string(inc.UID)] == "" || values["subnet-0123abcd"]+values["subnet-4567abcd"] != "" {
		t.Errorf("%v, %v", values, err)
	}
}

func TestTroubleIsTheErrorOfTheCloud(t *testing.T) {
	for conditions, want := range map[string]string{
		`{type: VpcReady, status: "False", severity: Info, reason: VpcCreationStarted}`: "",
		`{type: Ready, status: "False", severity: Error, reason: VpcReconciliationFailed, message: 0 of 8 completed},
		 {type: VpcReady, status: "False", severity: Error, reason: VpcReconciliationFailed, message: InvalidVpcID.NotFound}`: "reports VpcReady: VpcReconciliationFailed: InvalidVpcID.NotFound",
	} {
		w := newWorld(t, interceptor.Funcs{})
		inc := w.made(t)
		w.changeInfrastructure(t, "status: {conditions: ["+conditions+"]}")
		if got, err := w.Catalog().Trouble(t.Context(), inc); err != nil || !strings.HasSuffix(got, want) || (got == "") != (want == "") {
			t.Errorf("%q, %v; want %q", got, err, want)
		}
	}
}

func TestProviderAtWorkBlocksNothing(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		finalizer, reason string
		since             time.Duration
		want              bool
	}{
		"its own finalizer": {"awscluster.infrastructure.cluster.x-k8s.io", "", time.Minute, true},
		"for too long":      {"awscluster.infrastructure.cluster.x-k8s.io", "", time.Hour, false},
		"another finalizer": {"example.com/held", "", time.Minute, false},
		"Cluster API":       {"cluster.x-k8s.io/machineset", "DeletionCompleted", time.Minute, true},
		"a drain":           {"machine.cluster.x-k8s.io", "DrainingNode", time.Minute, false},
		"a hook":            {"machine.cluster.x-k8s.io", "WaitingForPreDrainHook", time.Minute, false},
	} {
		live := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"conditions": []any{map[string]any{"type": "Deleting", "reason": test.reason}}}}}
		live.SetFinalizers([]string{test.finalizer})
		live.SetDeletionTimestamp(&metav1.Time{Time: now.Add(-test.since)})
		if capi.AtWork(live, now) != test.want {
			t.Errorf("%s: want %t", name, test.want)
		}
	}
}

func TestGeneratedHasAnExportedAddress(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	w.made(t)
	exported := fake.Decode(t, `{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: HetznerCluster, metadata: {name: dev, namespace: fleet},
		spec: {controlPlaneEndpoint: {host: 192.0.2.1}}}`)[0]
	live := exported.Object.DeepCopy()
	live.Object["status"] = map[string]any{"controlPlaneLoadBalancer": map[string]any{"ipv4": "192.0.2.1"}}
	m, err := template.Parse(append(fake.Sources("dev"), exported), "dev", "fleet")
	if err = errors.Join(err, w.Store.Create(t.Context(), live)); err != nil {
		t.Fatal(err)
	}
	if values, err := w.Checks().Generated(t.Context(), m); err != nil || values["192.0.2.1"] == "" {
		t.Errorf("%v, %v", values, err)
	}
}
