//go:build e2e

package stories

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/capi/conformance"
	"github.com/refloat-dev/refloat/providers/capi"
)

// conformanceLook is the polling interval. There are no events for the answers of a workload
// cluster.
const conformanceLook = 100 * time.Millisecond

// TestExtendedLocalProviderConforms runs the conformance suite with the local provider and the real Cluster
// API core controller, and with only the rights of the three accounts.
func TestExtendedLocalProviderConforms(t *testing.T) {
	parallel(t)
	conforms(t, example(t, "cluster"), "default")
}

func TestExtendedKubeadmProvidersConform(t *testing.T) {
	onUpstream(t)
	applyByHand(t, "test", "{apiVersion: v1, kind: Namespace, metadata: {name: kubeadm}}", "")
	conforms(t, example(t, "kubeadm"), "kubeadm")
}

// example returns the manifests of a cluster in examples.
func example(t *testing.T, dir string) string {
	t.Helper()
	manifests, err := os.ReadFile("../../examples/" + dir + "/cluster.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(manifests)
}

// TestExtendedCascade checks that Cluster API deletes what the fake does in its TestCascade.
func TestExtendedCascade(t *testing.T) {
	parallel(t)
	target := conformanceTarget(t, example(t, "cluster"), "default")
	admin, err := client.New(box.management(t), client.Options{Scheme: target.Clusters.Client.Scheme()})
	check(t, err)
	conformance.Cascade(t, target, admin)
}

func conforms(t *testing.T, manifests, namespace string) {
	conformance.Conformance(t, func(t *testing.T) conformance.Target { return conformanceTarget(t, manifests, namespace) })
}

func conformanceTarget(t *testing.T, manifests, namespace string) conformance.Target {
	return conformance.Target{
		Clusters:  actingClusters(t),
		Namespace: namespace,
		Sources:   func(name string) []capi.Source { return sourcesOf(t, manifests, name) },
		Timeout:   5 * time.Minute,
		MinNodes:  3,
		Await: func(ctx context.Context, what string, done func(context.Context) (bool, error)) error {
			if err := wait.PollUntilContextCancel(ctx, conformanceLook, true, done); err != nil {
				return fmt.Errorf("waited in vain for %s: %w", what, err)
			}
			return nil
		},
	}
}

// sourcesOf returns the example's objects with another name.
func sourcesOf(t *testing.T, manifests, name string) []capi.Source {
	t.Helper()
	text := strings.NewReplacer("${CLUSTER_NAME}", name, "${NAMESPACE}", "default").Replace(manifests)
	var sources []capi.Source
	for i, document := range strings.Split(text, "\n---\n") {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &u.Object); err != nil {
			t.Fatal(err)
		}
		sources = append(sources, capi.Source{Object: u, From: fmt.Sprintf("cluster.yaml, document %d", i+1)})
	}
	return sources
}
