package drain

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
)

const manager = "refloat-drain"

// Survey is what a drain would do.
type Survey struct {
	Needed bool
	// Newest is the latest creation time of the objects to delete.
	Newest time.Time
	Ledger []Entry
}

// Survey reads the cluster and changes nothing.
func (c Client) Survey(ctx context.Context, m Mandate) (Survey, error) {
	contents, err := c.Look(ctx)
	if err != nil {
		return Survey{}, err
	}
	newest := Newest(contents)
	return Survey{Needed: needed(contents, newest, m), Newest: newest, Ledger: Ledger(contents, newest, m)}, nil
}

// needed reports whether there is anything to release. Stopping Flux or Argo CD alone releases
// nothing.
func needed(c Contents, newest time.Time, m Mandate) bool {
	return !release(c, newest).Done() || !empty(c, newest).Done() || !resources(c, newest, m).Done() || !machines(c, newest).Done()
}

// Options configures a drain.
type Options struct {
	// Newest is the value from the survey.
	Newest time.Time
	Mandate
	// OnlyGitOps stops after the first step, so that nothing is released.
	OnlyGitOps bool
	// Kept are entries of the survey that remain by their own policy, and its DNS names. After their object is
	// deleted, the cluster no longer shows them.
	Kept []Entry
	// After is optional; the default is time.After.
	After func(time.Duration) <-chan time.Time
	// Limit is the time for the whole drain, which may have begun in another process. It ends with
	// the context. Each step has a share of it.
	Limit time.Duration
	// Guard checks before each step that this is the right cluster and that the caller is still in
	// charge.
	Guard func(context.Context) error
	// Progress reports what the drain waits for, with the reason for v1beta1.Waiting.
	Progress func(reason, waiting string)

	namesAwaited bool
}

// Outcome is the result of a drain.
type Outcome struct {
	// Complete is false when the drain ran out of time.
	Complete bool
	// Waiting is what an incomplete drain was waiting for.
	Waiting string
	// Unreadable is true when the cluster could not be read in time. Only the survey is known then.
	Unreadable bool
	// Left are the external resources that remain, as far as the cluster shows.
	Left []Entry
	// Refused names the objects that the cluster refused to change or delete, with the reason.
	Refused []string
}

// lookAgain is how often the cluster is read without a reported change, because a connection may be
// lost.
const lookAgain = 10 * time.Second

// Drain releases external resources until nothing is left to do or the context's deadline has
// passed, which is not an error. A failed guard is one, and so is a context that ends for another
// reason.
func (c Client) Drain(ctx context.Context, o Options) (Outcome, error) {
	out := Outcome{Unreadable: true, Waiting: "the cluster to answer"}
	if o.After == nil {
		o.After = time.After
	}
	var guarded bool
	var unguarded []string
	for {
		contents, err := c.Look(ctx)
		if err != nil {
			return out, unlessLate(ctx, err)
		}
		out.Unreadable, out.Left = false, o.left(contents)
		if waited, err := o.awaitNames(ctx, contents); err != nil {
			return out, unlessLate(ctx, err)
		} else if waited {
			continue
		}
		step := Next(contents, o.Newest, o.Mandate, o.late(ctx))
		if o.OnlyGitOps {
			step = quiesce(contents)
		}
		if step.Done() {
			// A refused deletion can have worked all the same, for example if only its answer was lost.
			out.Complete, out.Waiting, out.Refused = true, "", unguarded
			return out, nil
		}
		reason, waiting := step.waiting()
		out.Waiting = waiting
		o.Progress(reason, waiting)
		if len(step.Stop)+len(step.Hurry)+len(step.Delete) > 0 {
			if err := o.Guard(ctx); err != nil {
				return out, unlessLate(ctx, err)
			}
			if len(step.Delete) > 0 && !guarded {
				err := c.addGuard(ctx)
				guarded, unguarded = err == nil, nil
				if err != nil { // the next round tries again
					unguarded = []string{"ValidatingAdmissionPolicy " + manifests.DrainGuard + ": " + reasonOf(err)}
				}
			}
			if refused := c.carryOut(ctx, step); ctx.Err() == nil {
				out.Refused = append(refused, unguarded...)
			}
		}
		if err := c.wait(ctx, contents, step); err != nil {
			return out, unlessLate(ctx, err)
		}
	}
}

// left returns the remaining external resources, including kept ones whose object was deleted.
func (o *Options) left(c Contents) []Entry {
	out := Ledger(c, o.Newest, o.Mandate)
	known := map[string]bool{}
	for _, e := range out {
		known[e.Kind+" "+e.ID] = true
	}
	for _, e := range o.Kept {
		if isUnconfirmed(e) {
			e.Why = unconfirmed
		}
		if !known[e.Kind+" "+e.ID] && (e.Kept || !o.Drill) { // a drill publishes no names
			out = append(out, e)
		}
	}
	o.Kept = slices.DeleteFunc(slices.Clone(out), func(e Entry) bool { return !e.Kept && (e.Kind != DNSName || o.namesAwaited || o.Drill) })
	return out
}

func (o Options) late(ctx context.Context) int {
	deadline, ok := ctx.Deadline()
	if !ok {
		return 0
	}
	return late(o.Limit, time.Until(deadline))
}

// unlessLate returns the error, or nil when the deadline has passed.
func unlessLate(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return nil
	}
	return err
}

// carryOut carries out a step and returns what the cluster refused. A refusal does not stop the
// rest. Objects that changed meanwhile are left to the next round.
func (c Client) carryOut(ctx context.Context, step Step) []string {
	var refused []string
	try := func(ref Ref, err error) {
		if err == nil || apierrors.IsNotFound(err) || apierrors.IsConflict(err) || ctx.Err() != nil {
			return
		}
		refused = append(refused, fmt.Sprintf("%s: %s", ref, reasonOf(err)))
	}
	for _, ref := range step.Stop {
		replicas := strconv.Itoa(int(ref.Replicas))
		try(ref, c.scale(ctx, ref, 0, &replicas))
	}
	for _, ref := range step.Hurry {
		try(ref, c.setTerminationDeadline(ctx, ref))
	}
	for _, ref := range step.Delete {
		try(ref, c.delete(ctx, ref))
	}
	return refused
}

// reasonOf leaves out the message, which may quote the request.
func reasonOf(err error) string {
	if reason := apierrors.ReasonForError(err); reason != metav1.StatusReasonUnknown {
		return string(reason)
	}
	return "no answer"
}

func (c Client) delete(ctx context.Context, ref Ref) error {
	o := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &ref.UID, ResourceVersion: &ref.Version}}
	if ref.Resource.Resource != "" {
		return c.Dynamic.Resource(ref.Resource).Namespace(ref.Namespace).Delete(ctx, ref.Name, o)
	}
	core := c.Kubernetes.CoreV1()
	switch ref.Kind {
	case kindService:
		return core.Services(ref.Namespace).Delete(ctx, ref.Name, o)
	case kindIngress:
		return c.Kubernetes.NetworkingV1().Ingresses(ref.Namespace).Delete(ctx, ref.Name, o)
	case kindGateway:
		return c.Dynamic.Resource(gateways).Namespace(ref.Namespace).Delete(ctx, ref.Name, o)
	case kindClaim:
		return core.PersistentVolumeClaims(ref.Namespace).Delete(ctx, ref.Name, o)
	case kindPod:
		return core.Pods(ref.Namespace).Delete(ctx, ref.Name, o)
	}
	return fmt.Errorf("a drain does not delete objects of kind %s", ref.Kind)
}

// hurryWithin is how long the pods of a machine have to terminate.
const hurryWithin = 30 * time.Second

// setTerminationDeadline sets a termination deadline on a machine. Its controller then ignores disruption budgets
// and pods that must not be disrupted. They are deleted with the cluster anyway.
func (c Client) setTerminationDeadline(ctx context.Context, ref Ref) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"uid":             ref.UID,
		"resourceVersion": ref.Version,
		"annotations":     map[string]any{ref.DeadlineAnnotation: time.Now().Add(hurryWithin).UTC().Format(time.RFC3339)},
	}})
	if err != nil {
		return fmt.Errorf("write the patch of %s: %w", ref, err)
	}
	objects := c.Dynamic.Resource(ref.Resource).Namespace(ref.Namespace)
	_, err = objects.Patch(ctx, ref.Name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: manager})
	return err
}

// scale changes the replicas of a workload and stores the earlier number in an annotation. If
// before is nil, it removes the annotation.
func (c Client) scale(ctx context.Context, ref Ref, replicas int32, before *string) error {
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{
			"uid": ref.UID, "resourceVersion": ref.Version, "annotations": map[string]any{keys.AnnotationReplicasBeforeTeardown: before},
		},
		"spec": map[string]any{"replicas": replicas},
	})
	if err != nil {
		return fmt.Errorf("write the patch of %s: %w", ref, err)
	}
	o := metav1.PatchOptions{FieldManager: manager}
	if ref.Kind == kindStatefulSet {
		_, err = c.Kubernetes.AppsV1().StatefulSets(ref.Namespace).Patch(ctx, ref.Name, types.MergePatchType, patch, o)
	} else {
		_, err = c.Kubernetes.AppsV1().Deployments(ref.Namespace).Patch(ctx, ref.Name, types.MergePatchType, patch, o)
	}
	return err
}

// Resume removes the guard and restarts the workloads that a drain stopped, for a cluster that is not deleted after all.
func (c Client) Resume(ctx context.Context) error {
	var failed []error
	if err := c.removeGuard(ctx); err != nil {
		failed = append(failed, fmt.Errorf("delete ValidatingAdmissionPolicy %s and its binding: %w", manifests.DrainGuard, err))
	}
	c.Served = nil // only workloads are needed
	contents, err := c.Look(ctx)
	if err != nil {
		return errors.Join(append(failed, err)...)
	}
	for _, w := range workloads(contents) {
		if w.before == "" {
			continue
		}
		replicas := w.Replicas
		if replicas == 0 {
			n, err := strconv.ParseInt(w.before, 10, 32)
			if err != nil || n <= 0 {
				failed = append(failed, fmt.Errorf("restart %s: its annotation %s is not a number of replicas",
					w.Ref, keys.AnnotationReplicasBeforeTeardown))
				continue
			}
			replicas = int32(n)
		}
		if err := c.scale(ctx, w.Ref, replicas, nil); err != nil && !apierrors.IsNotFound(err) {
			failed = append(failed, fmt.Errorf("restart %s: %w", w.Ref, err))
		}
	}
	return errors.Join(failed...)
}
