package drill_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/drill"
)

// TestIngressesOfClouds checks that no cloud provider serves the Ingresses. A managed control
// plane creates load balancers for them without a Service.
func TestIngressesOfClouds(t *testing.T) {
	const nginx = `{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: web, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}, spec: {controller: k8s.io/ingress-nginx}}`
	const auto = `{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: web, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}, spec: {controller: eks.amazonaws.com/alb}}`
	for name, test := range map[string]struct {
		annotations, spec, class string
		unserved                 bool
	}{
		"ALB":                                   {"{alb.ingress.kubernetes.io/group.name: prod}", "{ingressClassName: alb}", "", true},
		"GCE by annotation":                     {"{kubernetes.io/ingress.class: gce, kubernetes.io/ingress.global-static-ip-name: prod}", "{}", "", true},
		"GKE serves Ingresses without a class":  {"{}", "{}", "", true},
		"a class of a cloud with another name":  {"{}", "{ingressClassName: web}", auto, true},
		"the default class of a cloud":          {"{}", "{}", auto, true},
		"another default class":                 {"{}", "{}", nginx, false},
		"another class":                         {"{}", "{ingressClassName: web}", nginx, false},
		"another class, with cloud annotations": {"{networking.gke.io/managed-certificates: prod}", "{ingressClassName: web}", nginx, false},
		"an unknown class":                      {"{}", "{ingressClassName: nginx}", "", false},
	} {
		t.Run(name, func(t *testing.T) {
			in := `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: o, namespace: a, annotations: ` + test.annotations + `}, spec: ` + test.spec + `}`
			if test.class != "" {
				in += "\n---\n" + test.class
			}
			r := drilled(t, in, drill.Options{})
			o := find(r, "Ingress", "o")
			raw := jsonOf(t, o.Object)
			unserved := strings.Contains(raw, `"kubernetes.io/ingress.class":"refloat-drill-none"`) && !strings.Contains(raw, "ingressClassName") && o.Rules != nil && o.Rules.HealthIgnored
			if unserved != test.unserved || strings.Contains(raw, "prod") {
				t.Errorf("%s; changes %v", raw, r.Changes)
			}
			if unserved && !changed(r, "LoadBalancer") {
				t.Errorf("no change is recorded: %v", r.Changes)
			}
			kept := drilled(t, in, drill.Options{Overrides: []drill.Override{{Kind: "Ingress", Action: drill.Keep, Reason: "r"}}})
			if raw := jsonOf(t, find(kept, "Ingress", "o").Object); strings.Contains(raw, "refloat-drill") {
				t.Errorf("the plan allows it: %s", raw)
			}
		})
	}
}

func TestGatewaysOfClouds(t *testing.T) {
	for class, unserved := range map[string]bool{"gke-l7-global-external-managed": true, "amazon-vpc-lattice": true, "mine": true, "istio": false} {
		t.Run(class, func(t *testing.T) {
			r := drilled(t, `{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: g, namespace: a, annotations: {networking.gke.io/certmap: prod}}, spec: {gatewayClassName: `+class+`, addresses: [{type: NamedAddress, value: prod}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: r, namespace: a}, spec: {parentRefs: [{name: g}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: mine}, spec: {controllerName: networking.gke.io/gateway}}`, drill.Options{})
			raw := jsonOf(t, find(r, "Gateway", "g").Object)
			if strings.Contains(raw, `"gatewayClassName":"refloat-drill-none"`) != unserved || strings.Contains(raw, "prod") {
				t.Errorf("%s; changes %v", raw, r.Changes)
			}
			if route := find(r, "HTTPRoute", "r"); (route.Rules != nil && route.Rules.HealthIgnored) != unserved {
				t.Errorf("the health of its route is ignored: %v", !unserved)
			}
		})
	}
}

func TestObjectsBehindLoadBalancers(t *testing.T) {
	r := drilled(t, `{apiVersion: elbv2.k8s.aws/v1beta1, kind: TargetGroupBinding, metadata: {name: o, namespace: a}, spec: {targetGroupARN: prod}}
---
{apiVersion: networking.gke.io/v1, kind: MultiClusterIngress, metadata: {name: o, namespace: a}, spec: {}}
---
{apiVersion: v1, kind: Service, metadata: {name: s, namespace: a, annotations: {cloud.google.com/neg: "{}"}}, spec: {}}`, drill.Options{})
	if find(r, "TargetGroupBinding", "o") != nil || find(r, "MultiClusterIngress", "o") != nil || len(find(r, "Service", "s").GetAnnotations()) != 0 {
		t.Errorf("the drill is behind a load balancer: %v", r.Changes)
	}
}
