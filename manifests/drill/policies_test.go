package drill_test

import (
	"testing"

	"github.com/refloat-dev/refloat/manifests/drill"
)

// TestPoliciesOfNetworks checks that policies of network plugins no longer allow outgoing
// connections. The expected value is the JSON of the whole spec, or "" if the policy is
// omitted.
func TestPoliciesOfNetworks(t *testing.T) {
	const cilium, calico, admin = "apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy", "apiVersion: projectcalico.org/v3, kind: GlobalNetworkPolicy",
		"apiVersion: policy.networking.k8s.io/v1alpha1, kind: AdminNetworkPolicy"
	for name, test := range map[string]struct{ kind, spec, want string }{
		"names":                         {cilium, `{egress: [{toFQDNs: [{matchName: example.com}]}]}`, ""},
		"the world":                     {cilium, `{egress: [{toEntities: [cluster, world]}]}`, ""},
		"all":                           {cilium, `{egress: [{toEntities: [all]}]}`, ""},
		"addresses":                     {cilium, `{egress: [{toCIDR: [0.0.0.0/0]}]}`, ""},
		"sets of addresses":             {cilium, `{egress: [{toCIDRSet: [{cidr: 10.0.0.0/8}]}]}`, ""},
		"ports of all destinations":     {cilium, `{egress: [{toPorts: [{ports: [{port: "443"}]}]}]}`, ""},
		"unknown fields":                {cilium, `{egress: [{toEndpoints: [{}], toNews: [x]}]}`, ""},
		"of all namespaces":             {"apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy", `{egress: [{toEntities: [world]}]}`, ""},
		"ingress rules stay":            {cilium, `{egress: [{toFQDNs: [{}]}], ingress: [{}]}`, `{"ingress":[{}]}`},
		"rules inside the cluster stay": {cilium, `{egress: [{toEndpoints: [{}], toPorts: [{}]}, {toEntities: [kube-apiserver]}, {toCIDR: [x]}]}`, `{"egress":[{"toEndpoints":[{}],"toPorts":[{}]},{"toEntities":["kube-apiserver"]}]}`},
		"denials stay":                  {cilium, `{egressDeny: [{toCIDR: [x]}]}`, `{"egressDeny":[{"toCIDR":["x"]}]}`},
		"Calico: everything":            {calico, `{egress: [{action: Allow}]}`, `{"types":["Egress"]}`},
		"Calico: addresses":             {calico, `{types: [Egress], egress: [{action: Allow, destination: {nets: [0.0.0.0/0]}}, {action: Deny}]}`, `{"egress":[{"action":"Deny"}],"types":["Egress"]}`},
		"Calico: names":                 {calico, `{ingress: [{action: Allow}], egress: [{action: Allow, destination: {domains: [example.com]}}]}`, `{"ingress":[{"action":"Allow"}],"types":["Egress","Ingress"]}`},
		"Calico: all other addresses":   {calico, `{types: [Egress], egress: [{action: Allow, destination: {notNets: [10.0.0.0/8]}}]}`, `{"types":["Egress"]}`},
		"Calico: action Pass":           {calico, `{types: [Egress], egress: [{action: Pass}]}`, `{"types":["Egress"]}`},
		"Calico: pods":                  {calico, `{egress: [{action: Allow, destination: {selector: "x == 'z'", ports: [80]}}]}`, `{"egress":[{"action":"Allow","destination":{"ports":[80],"selector":"x == 'z'"}}]}`},
		"Calico in namespaces":          {"apiVersion: crd.projectcalico.org/v1, kind: NetworkPolicy", `{types: [Egress], egress: [{action: allow}]}`, `{"types":["Egress"]}`},
		"Calico: sets":                  {"apiVersion: projectcalico.org/v3, kind: GlobalNetworkSet", `{nets: [0.0.0.0/0]}`, ""},
		"admin: addresses":              {admin, `{egress: [{action: Allow, to: [{networks: [0.0.0.0/0]}]}]}`, ""},
		"admin: pods, and action Pass":  {admin, `{egress: [{action: Allow, to: [{namespaces: {}}]}, {action: Pass, to: [{networks: [x]}]}]}`, `{"egress":[{"action":"Allow","to":[{"namespaces":{}}]},{"action":"Pass","to":[{"networks":["x"]}]}]}`},
		"Antrea: all destinations":      {"apiVersion: crd.antrea.io/v1beta1, kind: ClusterNetworkPolicy", `{egress: [{action: Allow}]}`, ""},
		"GKE: names":                    {"apiVersion: networking.gke.io/v1alpha1, kind: FQDNNetworkPolicy", `{egress: []}`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			in := "{" + test.kind + ", metadata: {name: o, namespace: a}, spec: " + test.spec + "}"
			given := parse(t, in)[0]
			r := drilled(t, in, drill.Options{})
			got, before := "", jsonOf(t, given.Object["spec"])
			if o := find(r, given.GetKind(), "o"); o != nil {
				got = jsonOf(t, o.Object["spec"])
			}
			if got != test.want || changed(r, "Egress") != (test.want != before) {
				t.Errorf("%s, want %s; changes %v", got, test.want, r.Changes)
			}
			for _, o := range []drill.Options{{OpenEgress: true}, {Overrides: []drill.Override{{Name: "o", Action: drill.Keep, Reason: "r"}}}} {
				if kept := find(drilled(t, in, o), given.GetKind(), "o"); kept == nil || jsonOf(t, kept.Object["spec"]) != before {
					t.Errorf("the plan allows it: %v", kept)
				}
			}
		})
	}
}

// TestSpecsOfCilium checks that each spec is handled separately.
func TestSpecsOfCilium(t *testing.T) {
	r := drilled(t, `{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: o, namespace: a}, specs: [{egress: [{toEntities: [world]}]}, {ingress: [{}]}]}`, drill.Options{})
	if specs := jsonOf(t, find(r, "CiliumNetworkPolicy", "o").Object["specs"]); specs != `[{"ingress":[{}]}]` {
		t.Errorf("specs %s", specs)
	}
	r = drilled(t, `{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: o, namespace: a}, specs: [{egress: [{}]}]}`, drill.Options{})
	if find(r, "CiliumNetworkPolicy", "o") != nil {
		t.Errorf("it is kept: %v", r.Changes)
	}
}
