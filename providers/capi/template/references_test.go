package template_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// TestOnlyV1beta1IsServed follows a Cluster on a real API server that serves the same as with Cluster API 1.10.

func TestReferencesOfV1beta1AreConverted(t *testing.T) {
	for version, want := range map[string]string{"v1beta1": "map[apiVersion:infrastructure.cluster.x-k8s.io/v1 kind", "v1beta2": "map[apiGroup:infrastructure.cluster.x-k8s.io kind"} {
		m, err := template.Parse(fake.Decode(t, "{apiVersion: cluster.x-k8s.io/"+version+", kind: Cluster, metadata: {name: a}, spec: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1, kind: A, name: a}}}",
			"{apiVersion: infrastructure.cluster.x-k8s.io/v1, kind: A, metadata: {name: a}}"), "a", "fleet")
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(m.Sources()[1].Object); !strings.Contains(got, want) {
			t.Errorf("%s: %s", version, got)
		}
	}
}
