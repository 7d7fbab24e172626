package apply

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/singleflight"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// job is one write. It contains copies of the engine's state.
type job struct {
	item     int
	resource cluster.Resource
	mapped   bool
	watched  bool
	create   bool
}

type answer struct {
	item     int
	resource cluster.Resource
	watched  bool
	latency  time.Duration
	// terminating is true if the object was being deleted.
	terminating bool
	// seen is the health of the object in the response.
	seen observation
	err  error
	// note explains why an existing object was not changed.
	note string
	// message describes err without secret values.
	message string
	verdict verdict
}

// writer sends objects to the API server. Each write runs in its own goroutine.
type writer struct {
	*target
	watcher *watcher
	// refresh lets writes share a discovery.
	refresh singleflight.Group
}

// attempt calls write. A panic only fails this object.
func (w *writer) attempt(ctx context.Context, j job) (a *answer) {
	object := w.objects[j.item]
	a = &answer{item: j.item, resource: j.resource, watched: j.watched}
	defer func() {
		if p := recover(); p != nil {
			a.err = w.fault(p)
			w.classifyError(a, object)
		}
	}()
	a.err = w.write(ctx, j, a)
	if a.err != nil {
		w.classifyError(a, object)
	}
	return a
}

// write fills in the answer.
func (w *writer) write(ctx context.Context, j job, a *answer) (err error) {
	object := w.objects[j.item]
	if !j.mapped {
		a.resource, err = w.lookup(ctx, object.GroupVersionKind())
		if err != nil {
			return err
		}
		a.watched = w.needsWatch(object, a.resource)
		if a.watched {
			w.watcher.open(ctx, a.resource)
		}
	}
	request, err := cluster.NewWrite(object.Unstructured, a.resource, object.Manager())
	if err != nil {
		return &finalError{err}
	}
	request.Answer = a.watched
	if err := w.awaitBackup(ctx, object); err != nil {
		return err
	}
	if w.Before != nil {
		if err := w.Before(ctx, w.client, object, a.resource); err != nil {
			return err
		}
	}
	started := w.Clock.Now()
	live, note, err := w.put(ctx, object, request, j.create)
	a.note = note
	a.latency = w.Clock.Since(started)
	switch {
	case err != nil:
		return err
	case live != nil:
		a.terminating = live.GetDeletionTimestamp() != nil
		a.seen = observation{version: live.GetResourceVersion(), uid: live.GetUID(), Assessment: health.Assess(live, w.environment())}
		if healthIgnored(object) { // it existed already, and no watch would see it become healthy
			a.seen.Assessment = w.assessUnwatched(object, a.resource)
		}
	default:
		a.seen = observation{Assessment: w.assessUnwatched(object, a.resource)}
	}
	return nil
}

// put sends one request: apply by default, or create if server-side apply rejected the object
// or an existing object must not be changed.
func (w *writer) put(
	ctx context.Context,
	object manifests.Object,
	request cluster.Write,
	create bool,
) (live *unstructured.Unstructured, note string, err error) {
	lenient := rulesOf(object).Write == manifests.WriteCreate
	if !create && !lenient {
		live, err = w.client.Apply(ctx, request)
		return live, "", err
	}
	live, err = w.client.Create(ctx, request)
	if !apierrors.IsAlreadyExists(err) {
		return live, "", err
	}
	// It can be our object, if the response to an earlier attempt was lost.
	found, getErr := w.client.Get(ctx, request.Resource, request.Namespace, request.Name)
	switch {
	case getErr != nil:
		return nil, "", getErr
	case managed(found.GetManagedFields(), request.Manager):
		if !lenient && w.Inherited && !verify.Holds(object, request.Resource, found) {
			return nil, "", &finalError{errors.New("server-side apply refuses the object, and an earlier run created it with other content. " +
				"Delete it from the cluster, or fix the manifest")}
		}
		return found, "", nil
	case len(found.GetManagedFields()) == 0 && verify.Holds(object, request.Resource, found):
		return found, "", nil // too large for managedFields
	case lenient:
		return found, "already exists; a rule says not to change it", nil
	}
	return nil, "", &finalError{fmt.Errorf("server-side apply refuses the object, and another client created it: %w", err)}
}

// lookup maps a kind that was unknown before. It runs discovery again, once for all waiting
// writes.
func (w *writer) lookup(ctx context.Context, gvk schema.GroupVersionKind) (cluster.Resource, error) {
	if r, ok := w.kinds.Lookup(gvk); ok {
		return r, nil
	}
	_, err, _ := w.refresh.Do("", func() (any, error) { return nil, w.client.Discover(ctx, w.kinds) })
	if r, ok := w.kinds.Lookup(gvk); ok {
		return r, nil
	}
	var partial *cluster.PartialError
	if err != nil && !errors.As(err, &partial) {
		return cluster.Resource{}, err
	}
	return cluster.Resource{}, &noMatchError{kind: gvk.String()}
}

// Foreign text: the API server has no cause of its own for an immutable field.
func (w *writer) classifyError(a *answer, object manifests.Object) {
	a.verdict = judge(a.err)
	a.message = cluster.Explain(a.err, object.GroupKind(), w.Confidential)
	if apierrors.IsInvalid(a.err) && strings.Contains(a.err.Error(), "immutable") {
		a.message += "; Refloat does not delete objects to change them. Delete it, or set the value that it has"
	}
}
