package apply

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/order"
)

// waitingFor returns an engine that has applied a Pod with one container.
func waitingFor(t *testing.T, container map[string]any, partial bool) (*engine, *clocktesting.FakeClock) {
	t.Helper()
	pod := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod", "spec": map[string]any{"containers": []any{container}}}}
	clock := clocktesting.NewFakeClock(time.Now())
	g := &order.Graph{Nodes: []order.Node{{Object: manifests.Object{Unstructured: pod}}}, Waves: [][]int{{0}}}
	e, err := newEngine(g, Options{Clock: clock, Partial: partial}.withDefaults(), nil)
	if err != nil {
		t.Fatal(err)
	}
	e.tracker.accepted(&answer{watched: true, seen: observation{Assessment: health.Assessment{Status: health.Progressing}}})
	return e, clock
}

func TestImagesThatFailBeforeTheTimeout(t *testing.T) {
	for _, tt := range []struct {
		cause                pods.Cause
		after                time.Duration
		own, partial, failed bool
	}{
		{cause: pods.ImageInvalid, after: firstSuspicion, own: true},
		{cause: pods.ImageInvalid, after: suspicion, own: true, failed: true},
		{cause: pods.ImageInvalid, after: suspicion},
		{cause: pods.ImageNotOnNode, after: suspicion, own: true, failed: true},
		{cause: pods.ImageNotFound, after: suspicion, own: true},
		{cause: pods.ImageNotFound, after: firstSuspicion, own: true, partial: true, failed: true},
		{cause: pods.ImageNotFound, after: firstSuspicion, partial: true},
	} {
		e, clock := waitingFor(t, nil, tt.partial)
		clock.Step(tt.after)
		e.tracker.explainedNow(&explained{pods: pods.Finding{Cause: tt.cause, OwnImage: tt.own}})
		if e.tracker.items[0].failed != tt.failed {
			t.Errorf("%+v", tt)
		}
	}
}

// TestFailedJobCrashed checks the cause of a Job whose pods are gone when Refloat looks at them.
func TestFailedJobCrashed(t *testing.T) {
	for found, want := range map[pods.Cause]pods.Cause{"": pods.Crash, pods.Starting: pods.Crash, pods.Evicted: pods.Evicted} {
		e, _ := waitingFor(t, nil, true)
		e.tracker.items[0].seen.Assessment = health.Assessment{Status: health.Failed, Crashed: true}
		e.tracker.assessed(0)
		e.tracker.explainedNow(&explained{verdict: "the Job failed", pods: pods.Finding{Cause: found}})
		if got := e.reporter.resultOf(0); got.Cause != want || !got.Failed {
			t.Errorf("with pods that show %q: %+v", found, got)
		}
	}
}

func TestCheckOfReadyWorkloadDoesNotDelayTheEnd(t *testing.T) {
	e, _ := waitingFor(t, nil, false)
	e.tracker.look(0, "")
	e.tracker.observed(&observed{Status: health.Healthy})
	for underway, want := range map[int]bool{1: true, 2: false} { // the second task is not a check
		if e.underway = underway; e.over() != want {
			t.Errorf("with %d tasks, over is not %t", underway, want)
		}
	}
}

// In the steps, + and - are reports that the pod is ready or not, and a dot lets steadiness pass.
// > skips to a second before the deadline, and a comma lets two seconds pass.
func TestReadinessBetweenCrashesDoesNotCount(t *testing.T) {
	for _, tt := range []struct {
		steps           string
		partial, probed bool
		done, late      bool
	}{
		{steps: "-+", done: true},
		{steps: "+-+"},
		{steps: "+-+.", done: true},
		{steps: "+-+-."},
		{steps: "+->+,.", done: true},
		{steps: "+->+,-.", late: true},
		{steps: "+->+,-+,,", late: true},
		{steps: "+-+", probed: true, done: true},
		{steps: "-++", partial: true},
		{steps: "-++.", partial: true, done: true},
	} {
		container := map[string]any{}
		if tt.probed {
			container["readinessProbe"] = map[string]any{}
		}
		e, clock := waitingFor(t, container, tt.partial)
		for _, step := range tt.steps {
			if status, ok := map[rune]health.Status{'+': health.Healthy, '-': health.Progressing}[step]; ok {
				e.tracker.observed(&observed{Status: status})
				continue
			}
			clock.Step(map[rune]time.Duration{'.': steadiness, ',': 2 * time.Second, '>': e.tracker.timeout(0) - time.Second}[step])
			e.tracker.expire(clock.Now())
		}
		// No check of the pods ends here, so a timeout stays in pendingFailure.
		if e.tracker.tally.complete() != tt.done || (e.tracker.items[0].pendingFailure != "") != tt.late {
			t.Errorf("%+v: %+v", tt, e.tracker.items[0].seen)
		}
	}
}
