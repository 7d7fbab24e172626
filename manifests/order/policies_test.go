package order_test

import (
	"slices"
	"strings"
	"testing"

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
