//go:build real

package stories

import (
	"context"
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/capi/conformance"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// TestLocalProviderConforms runs the conformance suite with the local provider and the real Cluster
// API core controller, and with only the rights of the three accounts.
func TestLocalProviderConforms(t *testing.T) {
	parallel(t)
	conforms(t, example(t, "cluster"), "default")
}

func TestKubeadmProvidersConform(t *testing.T) {
	onUpstream(t)
	applyByHand(t, "test", "{apiVersion: v1, kind: Namespace, metadata: {name: kubeadm}}", "")
	conforms(t, example(t, "kubeadm"), "kubeadm")
}

// TestCascade checks that Cluster API deletes what the fake does in its TestCascade.
func TestCascade(t *testing.T) {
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
		Sources:   func(name string) []template.Source { return sourcesOf(t, manifests, name) },
		Timeout:   5 * time.Minute,
		MinNodes:  3,
		Await: func(ctx context.Context, what string, done func(context.Context) (bool, error)) error {
			if err := wait.PollUntilContextCancel(ctx, pollInterval, true, done); err != nil {
				return fmt.Errorf("waited in vain for %s: %w", what, err)
			}
			return nil
		},
	}
}
