package apply

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply/order"
	"github.com/refloat-dev/refloat/manifests/health"
)

// In the steps, + and - are reports that the pod is ready or not, and a dot lets steadiness pass.
func TestReadinessBetweenCrashesDoesNotCount(t *testing.T) {
	for _, tt := range []struct {
		steps           string
		partial, probed bool
		done            bool
	}{
		{steps: "-+", done: true},
		{steps: "+-+"},
		{steps: "+-+.", done: true},
		{steps: "+-+-."},
		{steps: "+-+", probed: true, done: true},
		{steps: "-++", partial: true},
		{steps: "-++.", partial: true, done: true},
	} {
		container := map[string]any{}
		if tt.probed {
			container["readinessProbe"] = map[string]any{}
		}
		pod := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod", "spec": map[string]any{"containers": []any{container}}}}
		clock := clocktesting.NewFakeClock(time.Now())
		g := &order.Graph{Nodes: []order.Node{{Object: manifests.Object{Unstructured: pod}}}, Waves: [][]int{{0}}}
		e, err := newEngine(g, Options{Clock: clock, Partial: tt.partial}.withDefaults(), nil)
		if err != nil {
			t.Fatal(err)
		}
		e.accepted(&answer{watched: true, seen: observation{Assessment: health.Assessment{Status: health.Progressing}}})
		for _, step := range tt.steps {
			if status, ok := map[rune]health.Status{'+': health.Healthy, '-': health.Progressing}[step]; ok {
				e.observed(&observed{observation: observation{Assessment: health.Assessment{Status: status}}})
				continue
			}
			clock.Step(steadiness)
			e.expire(clock.Now())
		}
		if e.tally.complete() != tt.done {
			t.Errorf("%+v: %+v", tt, e.items[0].seen)
		}
	}
}
