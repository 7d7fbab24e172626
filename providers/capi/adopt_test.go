package capi_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

func TestAdoption(t *testing.T) {
	const (
		secret = "{apiVersion: v1, kind: Secret, metadata: {name: cloud, namespace: fleet%s}}"
		user   = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: prod, namespace: fleet}, spec: {identityRef: {name: cloud}}}"
		shared = `, annotations: {refloat.dev/shared: "true"}`
	)
	for name, test := range map[string]struct {
		adopted          bool
		inGit, live, and string
		want             string
	}{
		"with the Cluster":            {adopted: true, want: "owners: 1"},
		"not without permission":      {want: "was not created by Refloat"},
		"not of another cluster":      {adopted: true, live: ", labels: {cluster.x-k8s.io/cluster-name: prod}", want: "was not created by Refloat"},
		"not with another owner":      {adopted: true, live: ", ownerReferences: [{apiVersion: example.com/v1, kind: ExternalSecret, name: a, uid: a}]", want: "was not created by Refloat"},
		"not if others use it":        {adopted: true, and: user, want: "FakeCluster fleet/prod uses it"},
		"not of another GitOps owner": {adopted: true, live: ", labels: {kustomize.toolkit.fluxcd.io/name: platform}", want: "Kustomization platform applies it"},
		"not if it is protected":      {adopted: true, live: ", annotations: {helm.sh/resource-policy: keep}", want: "protected from pruning"},
		"protected, but not shared":   {adopted: true, inGit: `, annotations: {refloat.dev/shared: "false"}`, live: ", annotations: {helm.sh/resource-policy: keep}", want: "owners: 1"},
		"shared after its creation":   {inGit: shared, live: ", labels: {refloat.dev/cluster: dev}", want: "Release it: kubectl patch secret cloud -n fleet"},
		"not if it is shared":         {adopted: true, inGit: shared, and: user, want: "owners: 0"},
	} {
		w := newWorld(t, interceptor.Funcs{})
		inc := w.made(t)
		live := fake.Decode(t, fmt.Sprintf(secret, test.live))[0].Object
		m, err := template.Parse(append(fake.Sources("dev"), fake.Decode(t, fmt.Sprintf(secret, test.inGit))...), "dev", "fleet")
		err = errors.Join(err, w.Store.Create(t.Context(), live))
		if test.and != "" {
			err = errors.Join(err, w.Store.Create(t.Context(), fake.Decode(t, test.and)[0].Object))
		}
		if test.adopted {
			err = errors.Join(err, w.AllowDeletion(t.Context(), inc))
		}
		obs, observeErr := w.Observe(t.Context(), "fleet", "dev")
		if err != nil || observeErr != nil {
			t.Fatal(err, observeErr)
		}
		err = errors.Join(w.refusal(t, m), w.Adopt(t.Context(), m, obs), w.Store.Get(t.Context(), client.ObjectKeyFromObject(live), live))
		got := fmt.Sprint("owners: ", len(live.GetOwnerReferences()))
		if err != nil && !strings.Contains(fmt.Sprint(live.GetOwnerReferences()), "Cluster") {
			got = err.Error()
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: %s, want %q", name, got, test.want)
		}
	}
}

// TestLiveAddresses gives a drill addresses that only live objects have, not Git.
func TestLiveAddresses(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	const cluster = "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: %s, namespace: fleet}, spec: {controlPlaneEndpoint: {host: %s}}}"
	const pool = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: dev, namespace: fleet}, spec: {addresses: [%s]}}"
	for _, src := range fake.Decode(t, fmt.Sprintf(cluster, "other", "10.0.0.7"), fmt.Sprintf(pool, "10.0.1.0/24")) {
		if err := w.Store.Create(t.Context(), src.Object); err != nil {
			t.Fatal(err)
		}
	}
	for address, want := range map[string]string{"10.0.0.6": "<nil>", "10.0.0.7": "of Cluster fleet/other", "10.0.1.9": "overlaps 10.0.1.0/24 of the live cluster"} {
		m, err := template.Parse(fake.Decode(t, fmt.Sprintf(cluster, "dev", address)), "dev", "fleet")
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(w.Checks().Unclaimed(t.Context(), m.Rename("dev-drill", fake.Decode(t, fmt.Sprintf(pool, ""))...))); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", address, got, want)
		}
	}
}

func TestSharedObjects(t *testing.T) {
	const shared = `{apiVersion: %scluster.x-k8s.io/v1beta2, kind: %s, metadata: {name: a, annotations: {refloat.dev/shared: "true"}}, spec: %s}`
	parse := func(objects ...string) (*template.Manifests, error) {
		return template.Parse(append(fake.Sources("dev"), fake.Decode(t, objects...)...), "dev", "fleet")
	}
	if _, err := parse(fmt.Sprintf(shared, "", "MachineDeployment", "{clusterName: prod}")); !strings.Contains(fmt.Sprint(err), "cannot be shared") {
		t.Errorf("workers for another cluster: %v", err)
	}
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: c}}"
	m, err := parse(secret, fmt.Sprintf(shared, "", "ClusterClass", "{ref: {kind: FakeTemplate, name: b}}"),
		"{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeTemplate, metadata: {name: b}, spec: {secretName: c}}")
	if err != nil || len(m.Sources()) != len(fake.Sources("dev")) {
		t.Errorf("the Secret of the template of a shared class must be shared: %v", err)
	}
}

func TestDrillCreatesSharedObjectsWithLiveValues(t *testing.T) {
	const settings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: fleet, annotations: {refloat.dev/shared: "true"}}, data: {for: %s}}`
	const addOn = `{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: b, namespace: fleet, annotations: {refloat.dev/shared: "true"}}, spec: {clusterSelector: {}}}`
	w := newWorld(t, interceptor.Funcs{})
	objects := fake.Decode(t, fmt.Sprintf(settings, "drill"), addOn)
	m, err := template.Parse(append(fake.Sources("dev"), objects...), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	_, err = w.Create(t.Context(), m.Rename("dev-drill", fake.Decode(t, fmt.Sprintf(settings, "live"))...), capi.Stamp{Run: "a", Epoch: 1})
	read := func(i int) error {
		return w.Store.Get(t.Context(), client.ObjectKeyFromObject(objects[i].Object), objects[i].Object)
	}
	if err = errors.Join(err, read(0)); err != nil || fmt.Sprint(objects[0].Object.Object["data"]) != "map[for:live]" {
		t.Errorf("%v: %v", objects[0].Object, err)
	}
	if read(1) == nil {
		t.Error("the drill created an add-on for all clusters")
	}
}

func TestSecretThatLeftGitStaysWhileItIsUsed(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	plan := fake.Decode(t, "{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: b, namespace: fleet}, spec: {source: {secretRef: {name: cloud}}}}")[0].Object
	before, _ := template.Parse(append(fake.Sources("dev"), fake.Decode(t, "{apiVersion: v1, kind: Secret, metadata: {name: cloud}}")...), "dev", "fleet")
	now, _ := template.Parse(fake.Sources("dev"), "dev", "fleet")
	_, err := w.Create(t.Context(), before, capi.Stamp{Run: "a", Epoch: 1})
	user := fake.Decode(t, "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: prod, namespace: fleet}, spec: {identityRef: {name: cloud}}}")[0].Object
	_, unproven := w.prove(t, now)
	if err := errors.Join(err, unproven, w.Checks().Obstacles(t.Context(), now), w.Store.Create(t.Context(), plan)); err != nil {
		t.Fatal(err)
	}
	says := func(err error, want string) {
		t.Helper()
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	says(w.Checks().SecretsStay(t.Context(), before), "plan b uses it; mark it as shared")
	says(w.refusal(t, before), "plan b uses it; mark it as shared")
	says(w.refusal(t, now), "plan b uses it; release it")
	if err := w.Store.Create(t.Context(), user); err != nil {
		t.Fatal(err)
	}
	says(w.refusal(t, before), "prod uses it; mark it as shared")
	says(w.refusal(t, now), "prod uses it; release it")
}

func TestClusterTakesNoObjectOutsideOfThePath(t *testing.T) {
	const cluster = "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: dev}, spec: {infrastructureRef: {kind: FakeCluster, name: dev}}}"
	if _, err := template.Parse(fake.Decode(t, cluster), "dev", "fleet"); !strings.Contains(fmt.Sprint(err), "FakeCluster dev, which is not in the cluster path") {
		t.Errorf("infrastructure outside of the path: %v", err)
	}
	_, err := template.Parse(fake.Decode(t, cluster, `{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: dev, annotations: {refloat.dev/shared: "true"}}}`), "dev", "fleet")
	if !strings.Contains(fmt.Sprint(err), "cannot be shared") {
		t.Errorf("shared infrastructure: %v", err)
	}

	w := newWorld(t, interceptor.Funcs{})
	m, _ := template.Parse(append(fake.Sources("dev"), fake.Decode(t, "{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: a}, spec: {resources: [{kind: ConfigMap, name: cni}]}}")...), "dev", "fleet")
	if err := w.Store.Create(t.Context(), fake.Decode(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: cni, namespace: fleet, uid: a}}")[0].Object); err != nil {
		t.Fatal(err)
	}
	if err := w.Checks().Obstacles(t.Context(), m.Rename("dev-drill")); !strings.Contains(fmt.Sprint(err), "ConfigMap cni, which would be deleted") {
		t.Errorf("an add-on outside of the path: %v", err)
	}
}

// TestNotFoundIsNoProof checks that a 404 does not count as an empty list before a deletion.
func TestNotFoundIsNoProof(t *testing.T) {
	for _, kind := range []string{"RecoveryPlan", "Secret", "ConfigMap", "Cluster", "FakeCluster"} {
		t.Run(kind, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				if list.GetObjectKind().GroupVersionKind().Kind != kind+"List" {
					return c.List(ctx, list, opts...)
				}
				return apierrors.NewNotFound(schema.GroupResource{Resource: kind}, "")
			}})
			m, _ := template.Parse(append(fake.Sources("dev"), fake.Decode(t, "{apiVersion: v1, kind: Secret, metadata: {name: cloud}}")...), "dev", "fleet")
			_, err := w.prove(t, m)
			if err = cmp.Or(err, w.Checks().SecretsStay(t.Context(), m)); !strings.Contains(fmt.Sprint(err), "list "+kind+" in") || apierrors.IsNotFound(err) {
				t.Errorf("the error is %v", err)
			}
			if _, err := w.Catalog().Contents(t.Context(), capi.Incarnation{Namespace: "fleet", Name: "dev"}); err != nil {
				t.Errorf("the search for leftovers fails, too: %v", err)
			}
		})
	}
}
