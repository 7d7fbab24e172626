package order_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/order"
)

func TestAdmissionPolicyComesFirst(t *testing.T) {
	for _, kind := range []string{"MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"} {
		g := build(t, docs(
			`{apiVersion: admissionregistration.k8s.io/v1, kind: `+kind+`, metadata: {name: policy}, spec: {paramKind: {apiVersion: v1, kind: ConfigMap},
				matchConstraints: {resourceRules: [{apiGroups: [""], operations: [CREATE], resources: [pods, configmaps]}]}}}`,
			`{apiVersion: admissionregistration.k8s.io/v1, kind: `+kind+`Binding, metadata: {name: binding}, spec: {policyName: policy,
				paramRef: {name: limits}, matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}}}`,
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: limits, namespace: default}}`,
			`{apiVersion: v1, kind: ConfigMap, metadata: {name: elsewhere, namespace: kube-system}}`,
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}, spec: {template: {spec: {containers: [{name: a}]}}}}`,
		), order.Options{})
		got := slices.DeleteFunc(edges(g), func(e string) bool { return !strings.Contains(e, "admission policy") })
		if len(got) != 3 || len(g.Warnings) > 0 || !slices.ContainsFunc(got, func(e string) bool { return strings.Contains(e, "web after") && strings.Contains(e, "binding") }) {
			t.Errorf("%s: the edges are %q and the warnings %q", kind, got, g.Warnings)
		}
	}
}

func TestPolicyEngineComesFirst(t *testing.T) {
	deployment := func(namespace, name, image string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ` + name + `, namespace: ` + namespace + `},
			spec: {template: {spec: {containers: [{name: a, image: ` + image + `}]}}}}`
	}
	text := docs(
		cluster("v1", "Namespace", "kyverno"), cluster("v1", "Namespace", "tenant"),
		deployment("kyverno", "engine", "example.com/kyverno/kyverno"), deployment("kyverno", "reports", "reports"),
		deployment("tenant", "web", "web"), deployment("kube-system", "dns", "dns"),
		cluster("v1", "Namespace", "tls"), deployment("tls", "certificates", "example.com/jetstack/cert-manager-controller"),
		`{apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: defaults}, spec: {rules: [
			{match: {any: [{resources: {kinds: [v1/Namespace]}}]}}, {match: {resources: {kinds: [Pod]}}}]}}`,
	)
	known := order.Kinds(map[schema.GroupKind]bool{{Group: "kyverno.io", Kind: "ClusterPolicy"}: false})
	g := build(t, text, order.Options{KnownKind: known})
	got := slices.DeleteFunc(edges(g), func(e string) bool { return !strings.Contains(e, "policy") })
	want := []string{
		"ClusterPolicy.kyverno.io defaults after Deployment.apps kyverno/engine: its policy engine (Inferred Ready)",
		"Deployment.apps tenant/web after ClusterPolicy.kyverno.io defaults: policy (Inferred Ready)",
		"Namespace tenant after ClusterPolicy.kyverno.io defaults: policy (Inferred Ready)",
	}
	if !slices.Equal(got, want) || len(g.Warnings) > 0 {
		t.Errorf("the edges are %q and the warnings %q", got, g.Warnings)
	}
}

func TestSecretStoreBehindALaterRoute(t *testing.T) {
	g := build(t, docs(
		`{apiVersion: external-secrets.io/v1, kind: ClusterSecretStore, metadata: {name: store},
			spec: {provider: {vault: {server: "https://vault.example.com"}}}}`,
		`{apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{host: vault.example.com}]},
			metadata: {name: vault, namespace: default, annotations: {argocd.argoproj.io/sync-wave: "1"}}}`,
	), order.Options{KnownKind: order.Kinds(map[schema.GroupKind]bool{{Group: "external-secrets.io", Kind: "ClusterSecretStore"}: false})})
	if len(g.Deadlocks) != 1 || g.Stuck(nil) != nil {
		t.Errorf("the deadlocks are %v; want one that is only a warning", g.Deadlocks)
	}
}
