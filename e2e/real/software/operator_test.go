//go:build real

package software

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestOperator has a custom resource whose CRD exists only after its operator has started.
func TestOperator(t *testing.T) {
	w := start(t, "greeter")
	rendered := w.render("operator")
	w.apply(rendered)

	created, err := w.objects.Resource(deployments).Namespace("greeter").Get(t.Context(), "hello", metav1.GetOptions{})
	must(t, err)
	if !available(created) {
		t.Error("the run ended before the Deployment of the Greeter was available")
	}
	w.assertMatch(rendered)
}
