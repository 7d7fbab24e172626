package apply

import (
	"context"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Only the pods of a workload and their events show why it is not ready. They are read when it
// fails or times out, and periodically before, because waiting does not solve some problems.

const (
	// The time between two checks of the pods grows from firstSuspicion to suspicion.
	firstSuspicion = 3 * time.Second
	suspicion      = 30 * time.Second
	// checksAtOnce limits the checks in flight.
	checksAtOnce = 8
	// steadiness is how long a workload must stay ready if its readiness is in doubt.
	steadiness = 5 * time.Second
)

// explained is the result of checking the pods of a workload.
type explained struct {
	item int
	// verdict is set if the object fails regardless of its pods.
	verdict string
	pods    pods.Finding
}

// grace is the longest time between two checks, and the time for which an invalid image is tolerated.
func (t *tracker) grace(i int) time.Duration { return min(suspicion, t.timeout(i)/4) }

// watchPods schedules the next check of the pods of a workload.
func (t *tracker) watchPods(i int, now time.Time) {
	it := &t.items[i]
	if !it.watched || !t.hasPods(i) {
		return
	}
	delay := t.grace(i)
	if !t.Simulated {
		delay = min(delay, max(firstSuspicion, now.Sub(it.appliedAt)))
	}
	it.suspectAt = now.Add(delay)
	t.timers.add(it.suspectAt, i)
}

// explain marks an object as failed. If it has pods, they are checked first.
func (t *tracker) explain(i int, verdict string) {
	if !t.hasPods(i) || t.items[i].phase != applied {
		t.fail(i, verdict)
		return
	}
	t.look(i, verdict)
}

// look queues a check of the pods. There is only one check at a time for each workload.
func (t *tracker) look(i int, verdict string) {
	it := &t.items[i]
	if it.explaining {
		if verdict != "" {
			it.pendingFailure = verdict
		}
		return
	}
	it.explaining = true
	object := t.objects[i]
	logs := pods.NoLog
	switch {
	case t.Simulated:
	case verdict != "":
		logs = pods.AnyLog
	case object.GetKind() == "Job": // it may delete its pods when it fails
		logs = pods.LogOfProblem
	}
	t.queued = append(t.queued, task{item: i, do: func(ctx context.Context) event {
		t.checks <- struct{}{}
		defer func() { <-t.checks }()
		found, err := pods.Inspector{Client: t.client, Confidential: t.Confidential}.Inspect(ctx, object, logs)
		if err != nil {
			t.Log.V(1).Info("cannot read the pods of a workload", "object", t.name(i), "error", err.Error())
		}
		return event{explained: &explained{item: i, verdict: verdict, pods: found}}
	}})
}

// explainedNow handles the result of a check, unless the object became ready in the meantime.
func (t *tracker) explainedNow(x *explained) {
	it := &t.items[x.item]
	pendingFailure := it.pendingFailure
	it.explaining, it.pendingFailure = false, ""
	if it.phase != applied || it.done() {
		return
	}
	// The pods of a failed Job may be gone, and a crashing container may be ready for a moment.
	if x.pods.Cause != "" || x.verdict+pendingFailure == "" && it.pods.Cause != pods.Crash {
		it.pods, t.tally.changed = x.pods, true
	}
	for _, i := range t.unpulled.Add(x.item, x.pods) {
		if t.items[i].phase == applied {
			t.assessed(i)
		}
	}
	switch {
	case it.done():
	case x.verdict != "":
		t.fail(x.item, it.pods.After(x.verdict))
	case pendingFailure != "":
		t.look(x.item, pendingFailure) // with the log
	case t.hopeless(x.item, x.pods):
		t.fail(x.item, "waiting does not help: "+x.pods.Why)
	}
}

// hopeless reports whether a workload fails before its timeout. Waiting solves most problems: an image
// may be pushed later, a container may wait for another one, and a missing Secret may come from an
// operator that is still starting.
func (t *tracker) hopeless(i int, f pods.Finding) bool {
	neverPulled := f.Cause == pods.ImageInvalid || f.Cause == pods.ImageNotOnNode
	switch {
	case !f.OwnImage:
		return false
	case t.Partial:
		return neverPulled || f.Cause == pods.ImageNotFound
	}
	// A DaemonSet may still be loading the image onto the node.
	waitingSince := t.items[i].deadline.Add(-t.timeout(i))
	return neverPulled && t.Clock.Since(waitingSince) >= t.grace(i)
}

// needless returns the number of checks in flight whose workload is done.
func (t *tracker) needless() (n int) {
	for i := range t.items {
		if it := &t.items[i]; it.explaining && it.done() {
			n++
		}
	}
	return n
}

// steady keeps a workload progressing until it has stayed ready for a while, because a container
// without a readiness probe is ready between its crashes. This applies after the workload was ready
// and failed, and with Partial from the start.
func (t *tracker) steady(i int) {
	it, object, now := &t.items[i], t.objects[i], t.Clock.Now()
	switch {
	case t.Simulated || object.GetKind() == "Job" || !it.watched || !t.hasPods(i) || !unprobed(object):
	case it.seen.Settles != nil:
	case it.seen.Status != health.Healthy:
		it.fell, it.readySince = it.fell || !it.readySince.IsZero(), time.Time{}
	default:
		if it.readySince.IsZero() {
			it.readySince = now
		}
		if until := it.readySince.Add(steadiness); (it.fell || t.Partial) && until.After(now) {
			it.seen.Assessment = health.Assessment{Status: health.Progressing, Message: "ready; checking that its containers keep running",
				Settles: &health.Settled{At: until, Status: health.Healthy, Message: it.seen.Message}}
			if !it.fell {
				t.release(i) // so that the check does not add to the recovery time in each wave
			}
		}
	}
}

// steadying reports whether a workload became ready before its deadline and has yet to stay ready.
func (it *item) steadying() bool {
	return it.seen.Settles != nil && !it.readySince.IsZero() && it.readySince.Before(it.deadline)
}

// unprobed reports whether a workload has a container that is ready as soon as it runs.
func unprobed(object manifests.Object) bool {
	return slices.ContainsFunc(workload.Templates(object.Unstructured), func(t map[string]any) bool {
		spec := nested.Map(t, "spec")
		containers, _ := spec["containers"].([]any)
		return slices.ContainsFunc(containers, func(c any) bool {
			fields, _ := c.(map[string]any)
			return fields["readinessProbe"] == nil && fields["startupProbe"] == nil
		})
	})
}

// cause classifies the problem of an object's pods. A failed Job may have deleted the pods that crashed.
func (it *item) cause() pods.Cause {
	if it.crashed && (it.pods.Cause == "" || it.pods.Cause == pods.Starting) {
		return pods.Crash
	}
	return it.pods.Cause
}
