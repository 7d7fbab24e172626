package drain

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"
)

func externalDNS(args ...string) *appsv1.Deployment {
	d := deployment(about("dns", "external-dns"), 1, 1)
	d.Spec.Template.Spec.Containers, d.Status.ReadyReplicas = []corev1.Container{{Image: "external-dns:v0.22.0", Args: args}}, 1
	return &d
}

func TestNamesAreReleasedOnlyIfAControllerHadTheTime(t *testing.T) {
	unready := externalDNS()
	unready.Status.ReadyReplicas = 0
	for name, test := range map[string]struct {
		controller *appsv1.Deployment
		waits      time.Duration
	}{
		"the default interval":   {externalDNS("--policy=sync"), time.Minute + dnsMargin},
		"another interval":       {externalDNS("--interval", "5s"), 5*time.Second + dnsMargin},
		"longer than the drain":  {controller: externalDNS("--interval=1h")},
		"it never deletes":       {controller: externalDNS("--policy=upsert-only")},
		"it does not run":        {controller: unready},
		"it runs somewhere else": {},
	} {
		synctest.Test(t, func(t *testing.T) {
			web := service(about("a", "web"), corev1.ServiceTypeClusterIP)
			web.Annotations = map[string]string{"external-dns.kubernetes.io/hostname": "shop.example.com"}
			objects := []runtime.Object{&web}
			if test.controller != nil {
				objects = append(objects, test.controller)
			}
			c, _ := cluster(objects...)
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
			defer cancel()
			var waited time.Duration
			o := quietly(t0)
			o.After = func(d time.Duration) <-chan time.Time { waited += d; return time.After(d) }
			out, err := c.Drain(ctx, o)
			if listed := len(out.Left) == 1 && out.Left[0].Why == unconfirmed; err != nil || !out.Complete || waited != test.waits || listed != (waited == 0) {
				t.Errorf("%s: after %s: %+v, %v", name, waited, out, err)
			}
		})
	}
}

func TestLedgerHasNamesOfRoutesAndProxies(t *testing.T) {
	proxy, plain := service(about("a", "db"), corev1.ServiceTypeExternalName), service(about("a", "plain"), corev1.ServiceTypeClusterIP)
	proxy.Annotations, plain.Annotations = map[string]string{"tailscale.com/tailnet-ip": "192.0.2.1"}, map[string]string{"tailscale.com/expose": "false"}
	c, _ := cluster(externalDNS(), &proxy, &plain)
	routes := gateways.GroupVersion().WithResource("grpcroutes")
	c.Dynamic = dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{gateways: "GatewayList", routes: "GRPCRouteList"})
	lists := []*metav1.APIResourceList{{GroupVersion: routes.GroupVersion().String(), APIResources: []metav1.APIResource{{Name: routes.Resource, Kind: "GRPCRoute"}}}}
	c.Served = func(context.Context) ([]*metav1.APIResourceList, error) { return lists, nil }
	create := func(r schema.GroupVersionResource, kind, namespace string, spec map[string]any) {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": r.GroupVersion().String(), "kind": kind, "metadata": map[string]any{"name": "web"}, "spec": spec}}
		if _, err := c.Dynamic.Resource(r).Namespace(namespace).Create(t.Context(), u, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	create(gateways, "Gateway", "a", nil)
	create(routes, "GRPCRoute", "b", map[string]any{"hostnames": []any{"api.example.com"}, "parentRefs": []any{map[string]any{"namespace": "a", "name": "web"}}})
	create(routes, "GRPCRoute", "c", map[string]any{"hostnames": []any{"unserved.example.com"}, "parentRefs": []any{map[string]any{"name": "web"}}})
	contents, err := c.Look(t.Context())
	want := []Entry{{DNSName, "api.example.com", "Gateway a/web", false, ""}, {LoadBalancer, "Service a/db", "Service a/db", false, ""}}
	if got := Ledger(contents, t0, Mandate{}); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	if rights := Rights(lists); len(rights) != 1 || rights[0].Resources[0] != routes.Resource {
		t.Errorf("the rights are %+v", rights)
	}
}
