package builtin_test

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

func TestLookup(t *testing.T) {
	tests := map[string]struct {
		kind       schema.GroupKind
		resource   string
		namespaced bool
		version    string
	}{
		"core":               {schema.GroupKind{Kind: "ConfigMap"}, "configmaps", true, "v1"},
		"irregular plural":   {schema.GroupKind{Kind: "Endpoints"}, "endpoints", true, "v1"},
		"of the cluster":     {schema.GroupKind{Group: "networking.k8s.io", Kind: "IngressClass"}, "ingressclasses", false, "v1"},
		"several versions":   {schema.GroupKind{Group: "autoscaling", Kind: "HorizontalPodAutoscaler"}, "horizontalpodautoscalers", true, "v2"},
		"custom definitions": {schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}, "customresourcedefinitions", false, "v1"},
		"aggregated APIs":    {schema.GroupKind{Group: "apiregistration.k8s.io", Kind: "APIService"}, "apiservices", false, "v1"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			k := builtin.Lookup(tt.kind)
			if k == nil || k.Resource != tt.resource || k.Namespaced != tt.namespaced || !slices.Contains(k.Versions(builtin.Release), tt.version) {
				t.Errorf("got %+v", k)
			}
		})
	}
}

func TestLookupOfOthers(t *testing.T) {
	for _, gk := range []schema.GroupKind{{Kind: "Widget"}, {Group: "policy", Kind: "PodSecurityPolicy"},
		{Group: "gateway.networking.k8s.io", Kind: "Gateway"}, {Group: "authorization.k8s.io", Kind: "SubjectAccessReview"}} {
		if builtin.Lookup(gk) != nil {
			t.Errorf("%s is not built in", gk)
		}
	}
}

// TestTableAgreesWithTheClient fails if the table contains kinds or versions that client-go
// does not know, because the table is then from another release.
func TestTableAgreesWithTheClient(t *testing.T) {
	known := 0
	for gvk := range scheme.Scheme.AllKnownTypes() {
		if k := builtin.Lookup(gvk.GroupKind()); k != nil && slices.Contains(k.Versions(builtin.Release), gvk.Version) {
			known++
		}
	}
	// client-go does not contain CustomResourceDefinition and APIService.
	total := 0
	for _, k := range builtin.Kinds() {
		total += len(builtin.Lookup(k).Versions(builtin.Release))
	}
	if known != total-2 {
		t.Errorf("the client knows %d of %d kinds and versions, want all but 2", known, total)
	}
}
