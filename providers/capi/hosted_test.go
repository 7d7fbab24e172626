//go:build e2e

package capi_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/util/cert"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// TestWhatOutlivesACluster installs the kinds of providers after the client has made its discovery. The objects are as
// k0smotron 2.1, Kamaji (commit ddbabd8) and the Helm add-on provider 0.6.4 leave them.
func TestWhatOutlivesACluster(t *testing.T) {
	ctx := t.Context()
	plane, err := testenv.Start(ctx, testenv.Options{Bare: true})
	succeed(t, err)
	t.Cleanup(func() { succeed(t, plane.Stop(context.Background())) })
	definitions, err := clusterapi.Core.Definitions(clusterapi.Webhook{})
	for _, d := range definitions {
		d.Spec.Conversion = nil
	}
	succeed(t, err, testenv.InstallCRDs(ctx, plane.Config, definitions))
	scheme := runtime.NewScheme()
	succeed(t, clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme))
	newClient := func() client.WithWatch {
		c, err := client.NewWithWatch(plane.Config, client.Options{Scheme: scheme})
		succeed(t, err)
		return c
	}
	c := capi.AnyVersion(newClient())
	clusters := &capi.Clusters{Client: c, Reader: c, Clock: clock.RealClock{}}
	create := func(format string, args ...any) (u *unstructured.Unstructured) {
		u = fake.Decode(t, fmt.Sprintf(format, args...))[0].Object
		u.SetNamespace("default")
		testenv.Eventually(t, "the kind "+u.GetKind(), func() error { return newClient().Create(ctx, u) })
		return u
	}
	define := func(kind, plural, group, version, scope string) {
		create(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %[2]s.%[3]s}, spec: {group: %[3]s, scope: %[5]s,
names: {kind: %[1]s, plural: %[2]s}, versions: [{name: %[4]s, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
			kind, plural, group, version, scope)
	}
	owner := func(u *unstructured.Unstructured) string {
		return fmt.Sprintf("ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]", u.GetAPIVersion(), u.GetKind(), u.GetName(), u.GetUID())
	}
	says := func(err error, want string) {
		t.Helper()
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	const cluster = "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: %s}, spec: {clusterNetwork: {serviceDomain: a}}}"
	obstacles := func(name string, others ...string) error {
		m, err := template.Parse(fake.Decode(t, append(others, fmt.Sprintf(cluster, name))...), name, "default")
		succeed(t, err)
		return clusters.Checks().Obstacles(ctx, m)
	}
	dev := create(cluster, "dev")
	prove := func() error {
		_, err := clusters.Catalog().Prove(ctx, capi.Observation{Incarnation: capi.Incarnation{Namespace: "default", Name: "dev"}}, nil)
		return err
	}
	says(prove(), "")

	define("Example", "examples", "ipam.cluster.x-k8s.io", "v1alpha7", "Namespaced")
	create("{apiVersion: ipam.cluster.x-k8s.io/v1alpha7, kind: Example, metadata: {name: foreign, labels: {cluster.x-k8s.io/cluster-name: other}, %s}}", owner(dev))
	says(prove(), "foreign")

	define("HelmReleaseProxy", "helmreleaseproxies", "addons.cluster.x-k8s.io", "v1alpha1", "Namespaced")
	const proxy = "{apiVersion: addons.cluster.x-k8s.io/v1alpha1, kind: HelmReleaseProxy, metadata: {name: %s, labels: {cluster.x-k8s.io/cluster-name: dev}, %s}, spec: {reconcileStrategy: %s}}"
	create(proxy, "always", "", "Continuous")
	create(proxy, "own", owner(dev), "InstallOnce")
	says(obstacles("dev"), "")
	create(proxy, "once", "", "InstallOnce")
	says(obstacles("dev"), "once outlives Cluster default/dev")

	const release = `{apiVersion: addons.cluster.x-k8s.io/v1alpha1, kind: HelmReleaseProxy, metadata: {generateName: cni-, labels: {
cluster.x-k8s.io/cluster-name: shop, helmreleaseproxy.addons.cluster.x-k8s.io/helmchartproxy-name: cni}}, status: {conditions: [%s]}}`
	shop := capi.Incarnation{Namespace: "default", Name: "shop"}
	create(release, "")
	says(clusters.Catalog().AddOnsInstalled(ctx, shop), "is not installed yet")
	create(release, `{type: Ready, status: "True"}`)
	says(clusters.Catalog().AddOnsInstalled(ctx, shop), "")

	claim := create(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: etcd-data-kmc-shop-etcd-0,
labels: {cluster.x-k8s.io/cluster-name: shop}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	says(obstacles("shop"), "etcd-data-kmc-shop-etcd-0 outlives Cluster default/shop")
	succeed(t, newClient().Delete(ctx, claim))
	says(obstacles("shop"), "")

	define("Plane", "planes", "hosted.example.com", "v1", "Namespaced")
	const held = "finalizers: [example.com/a]"
	const service = "{apiVersion: v1, kind: Service, metadata: {name: %s, " + held + ", %s}, spec: {ports: [{port: 443}]}}"
	owned := create(cluster, "owned")
	inc := capi.Incarnation{Namespace: "default", Name: "owned", UID: owned.GetUID()}
	between := create("{apiVersion: hosted.example.com/v1, kind: Plane, metadata: {name: between, %s}}", owner(owned))
	unknown := create("{apiVersion: hosted.example.com/v1, kind: Plane, metadata: {name: unknown, "+held+", %s}}", owner(between))
	create(service, "api", owner(unknown))
	released := create("{apiVersion: hosted.example.com/v1, kind: Plane, metadata: {name: released, %s}}", owner(unknown))
	create(service, "below-released", owner(released))
	adopted := create(service, "adopted", owner(unknown))
	create(service, "shared", strings.Replace(owner(unknown), "}]", "}, ", 1)+strings.TrimPrefix(owner(dev), "ownerReferences: ["))
	foreign := create(service, "foreign", owner(dev))
	dependents := clusters.Catalog().Dependents(ctx, inc)
	released.SetOwnerReferences(nil)
	adopted.SetOwnerReferences(foreign.GetOwnerReferences())
	succeed(t, newClient().Update(ctx, released), newClient().Update(ctx, adopted))
	parts, err := clusters.Catalog().Leftovers(ctx, inc, dependents)
	if want := "[Service api (finalizer example.com/a) Plane between Plane unknown (finalizer example.com/a)]"; fmt.Sprint(parts) != want {
		t.Errorf("the deletion waits for %v: %v", parts, err)
	}

	define("K0smotronControlPlane", "k0smotroncontrolplanes", "controlplane.cluster.x-k8s.io", "v1beta2", "Namespaced")
	const hosted = "{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: K0smotronControlPlane, metadata: {name: %s, %s}, spec: %s}"
	for name, test := range map[string][2]string{
		"default": {"{version: v1.36.3}", "set autoDeletePVCs to true"}, "deletes": {"{storage: {etcd: {autoDeletePVCs: true}}}", ""},
	} {
		create(hosted, name, owner(create(cluster, name)), test[0])
		says(obstacles(name, fmt.Sprintf(hosted, name, "", test[0])), test[1])
	}

	define("DataStore", "datastores", "kamaji.clastix.io", "v1alpha1", "Cluster")
	define("TenantControlPlane", "tenantcontrolplanes", "kamaji.clastix.io", "v1alpha1", "Namespaced")
	define("KamajiControlPlane", "kamajicontrolplanes", "controlplane.cluster.x-k8s.io", "v1beta2", "Namespaced")
	create("{apiVersion: kamaji.clastix.io/v1alpha1, kind: DataStore, metadata: {name: default}}")
	const kamaji = "{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KamajiControlPlane, metadata: {name: prod}, spec: {dataStoreName: %s}}"
	tenant := create("{apiVersion: kamaji.clastix.io/v1alpha1, kind: TenantControlPlane, metadata: {name: gone, finalizers: [example.com/a]}}")
	create(kamaji, "default")
	says(obstacles("new", strings.Replace(fmt.Sprintf(kamaji, "default"), "prod", "new", 1)), "")
	says(obstacles("new", strings.Replace(fmt.Sprintf(kamaji, "missing"), "prod", "new", 1)), "DataStore missing, which does not exist")
	create("{apiVersion: v1, kind: Secret, metadata: {name: gone-ca, %s}}", owner(tenant))
	succeed(t, newClient().Delete(ctx, tenant))
	left, err := clusters.Catalog().Leftovers(ctx, capi.Incarnation{Namespace: "default", Name: "gone"}, capi.Dependents{})
	if len(left) != 1 || !left[0].Goes() || !strings.Contains(left[0].String(), "TenantControlPlane gone (finalizer example.com/a) still exists") {
		t.Errorf("left: %v, %v", left, err)
	}

	proxyOnly := httptest.NewTLSServer(http.NotFoundHandler())
	defer proxyOnly.Close()
	otherCA, err := cert.EncodeCertificates(proxyOnly.Certificate())
	succeed(t, err)
	for server, want := range map[*capi.APIServer]bool{
		{URL: plane.Config.Host, CA: plane.Config.CAData}: true,
		{URL: plane.Config.Host, CA: otherCA}:             false, // another cluster has the address now
		{URL: proxyOnly.URL, CA: otherCA}:                 false,
	} {
		if server.Answers(ctx) != want {
			t.Errorf("%s answers: %t", server.URL, !want)
		}
	}
}
