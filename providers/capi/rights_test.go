package capi_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// TestEntitled uses an API server that allows everything except the rights of a case, with and
// without a list of rules.
func TestEntitled(t *testing.T) {
	all := authorizationv1.ResourceRule{Verbs: []string{"*"}, APIGroups: []string{"*"}, Resources: []string{"*"}}
	for name, test := range map[string]struct {
		rules  []authorizationv1.ResourceRule
		denied []string // as "verb resource"
		bare   bool     // without manifests
		want   string
	}{
		"everything":                          {rules: []authorizationv1.ResourceRule{all}},
		"everything, without a list of rules": {},
		"one name is not all of them":         {rules: []authorizationv1.ResourceRule{{Verbs: all.Verbs, APIGroups: all.APIGroups, Resources: all.Resources, ResourceNames: []string{"dev"}}}, denied: []string{"list fakeclusters"}, want: "may not list fakeclusters.infrastructure.cluster.x-k8s.io in namespace fleet"},
		"a kind that may not be listed":       {denied: []string{"list fakeclusters"}, bare: true, want: "system:serviceaccount:refloat-system:refloat-destroyer may not list fakeclusters.infrastructure.cluster.x-k8s.io in namespace fleet, which a run needs. Nothing was deleted. Allow it in a ClusterRole with the label refloat.dev/aggregate-to-destroyer=true"},
		"a kind that may not be created":      {denied: []string{"create fakecontrolplanes", "patch fakecontrolplanes"}, want: "may not create fakecontrolplanes.controlplane.cluster.x-k8s.io, patch fakecontrolplanes.controlplane.cluster.x-k8s.io in"},
		"creation, when nothing is created":   {denied: []string{"create fakecontrolplanes"}, bare: true},
		"the parts of a hosted control plane": {denied: []string{"list services"}, bare: true, want: "may not list services in namespace fleet"},
		"the condition":                       {denied: []string{"patch clusters/status"}, want: "may not patch clusters/status.cluster.x-k8s.io"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
				switch review := o.(type) {
				case *authorizationv1.SelfSubjectRulesReview:
					review.Status.ResourceRules = test.rules
				case *authorizationv1.SelfSubjectAccessReview:
					a := review.Spec.ResourceAttributes
					review.Status.Allowed = !slices.Contains(test.denied, strings.TrimSuffix(a.Verb+" "+a.Resource+"/"+a.Subresource, "/"))
				case *unstructured.Unstructured:
					return unstructured.SetNestedField(review.Object, "system:serviceaccount:refloat-system:refloat-destroyer", "status", "userInfo", "username")
				}
				return nil
			}})
			m, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
			if err != nil {
				t.Fatal(err)
			}
			if test.bare {
				m = nil
			}
			if err = w.Checks().Entitled(t.Context(), "fleet", m); test.want == "" && err != nil || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
				t.Errorf("got %v, want %q", err, test.want)
			}
		})
	}
}
