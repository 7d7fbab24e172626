package apply

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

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

// attempt calls write. A panic only fails this object.
func (e *engine) attempt(ctx context.Context, j job) (a *answer) {
	object := e.graph.Nodes[j.item].Object
	a = &answer{item: j.item, resource: j.resource, watched: j.watched}
	defer func() {
		if p := recover(); p != nil {
			a.err = e.fault(p)
			e.classifyError(a, object)
		}
	}()
	a.err = e.write(ctx, j, a)
	if a.err != nil {
		e.classifyError(a, object)
	}
	return a
}

// write fills in the answer. It runs in its own goroutine and does not access the mutable state of the engine.
func (e *engine) write(ctx context.Context, j job, a *answer) (err error) {
	object := e.graph.Nodes[j.item].Object
	if !j.mapped {
		a.resource, err = e.lookup(ctx, object.GroupVersionKind())
		if err != nil {
			return err
		}
		a.watched = e.needsWatch(object, a.resource)
		if a.watched {
			e.watcher.open(ctx, a.resource)
		}
	}
	body, err := cluster.Body(object.Unstructured, a.resource)
	if err != nil {
		return &finalError{err}
	}
	w := cluster.Write{Resource: a.resource, Namespace: object.GetNamespace(), Name: object.GetName(),
		Body: body, Manager: object.Manager(), Answer: a.watched}
	if err := e.awaitBackup(ctx, object); err != nil {
		return err
	}
	if e.Before != nil {
		if err := e.Before(ctx, e.client, object, a.resource); err != nil {
			return err
		}
	}
	started := e.Clock.Now()
	live, note, err := e.put(ctx, object, w, j.create)
	a.note = note
	a.latency = e.Clock.Since(started)
	switch {
	case err != nil:
		return err
	case live != nil:
		a.terminating = live.GetDeletionTimestamp() != nil
		a.seen = observation{version: live.GetResourceVersion(), uid: live.GetUID(), Assessment: health.Assess(live, e.environment())}
		if unminded(object) { // it existed already, and no watch would see it become healthy
			a.seen.Assessment = e.assessUnwatched(object, a.resource)
		}
	default:
		a.seen = observation{Assessment: e.assessUnwatched(object, a.resource)}
	}
	return nil
}

// assessUnwatched returns the health of an object that is not watched.
func (e *engine) assessUnwatched(object manifests.Object, r cluster.Resource) health.Assessment {
	if unminded(object) {
		return health.Assessment{Status: health.Healthy, Message: "applied; a rule ignores its health"}
	}
	return e.assessDesired(object, r)
}

// put sends one request: apply by default, or create if server-side apply rejected the object
// or an existing object must not be changed.
func (e *engine) put(
	ctx context.Context,
	object manifests.Object,
	w cluster.Write,
	create bool,
) (live *unstructured.Unstructured, note string, err error) {
	lenient := rulesOf(object).Write == manifests.WriteCreate
	if !create && !lenient {
		live, err = e.client.Apply(ctx, w)
		return live, "", err
	}
	live, err = e.client.Create(ctx, w)
	if !apierrors.IsAlreadyExists(err) {
		return live, "", err
	}
	// It can be our object, if the response to an earlier attempt was lost.
	found, getErr := e.client.Get(ctx, w.Resource, w.Namespace, w.Name)
	switch {
	case getErr != nil:
		return nil, "", getErr
	case managed(found.GetManagedFields(), w.Manager):
		if !lenient && e.Inherited && !verify.Holds(object, w.Resource, found) {
			return nil, "", &finalError{errors.New("server-side apply refuses the object, and an earlier run created it with other content. " +
				"Delete it from the cluster, or fix the manifest")}
		}
		return found, "", nil
	case len(found.GetManagedFields()) == 0 && verify.Holds(object, w.Resource, found):
		return found, "", nil // too large for managedFields
	case lenient:
		return found, "already exists; a rule says not to change it", nil
	}
	return nil, "", &finalError{fmt.Errorf("server-side apply refuses the object, and another client created it: %w", err)}
}

// lookup maps a kind that was unknown before. It runs discovery again, once for all waiting
// writes.
func (e *engine) lookup(ctx context.Context, gvk schema.GroupVersionKind) (cluster.Resource, error) {
	if r, ok := e.kinds.Lookup(gvk); ok {
		return r, nil
	}
	_, err, _ := e.refresh.Do("", func() (any, error) { return nil, e.client.Discover(ctx, e.kinds) })
	if r, ok := e.kinds.Lookup(gvk); ok {
		return r, nil
	}
	var partial *cluster.PartialError
	if err != nil && !errors.As(err, &partial) {
		return cluster.Resource{}, err
	}
	return cluster.Resource{}, &noMatchError{kind: gvk.String()}
}

// Foreign text: the API server has no cause of its own for an immutable field.
func (e *engine) classifyError(a *answer, object manifests.Object) {
	a.verdict = judge(a.err)
	a.message = cluster.Explain(a.err, object.GroupVersionKind().GroupKind(), e.Confidential)
	if apierrors.IsInvalid(a.err) && strings.Contains(a.err.Error(), "immutable") {
		a.message += "; Refloat does not delete objects to change them. Delete it, or set the value that it has"
	}
}

func (e *engine) environment() health.Environment {
	return health.Environment{
		Simulated:         e.Simulated,
		StatusSubresource: e.kinds.HasStatus,
		WaitsForConsumer:  e.classes.WaitsForConsumer,
		Check:             e.check,
		Now:               e.Clock.Now(),
		Settle:            e.Settle,
	}
}

// check returns the health rule of the repository for an object.
func (e *engine) check(id manifests.ID) *manifests.HealthCheck {
	if i, ok := e.index[id]; ok {
		return e.rules(i).Health
	}
	return nil
}

// assessDesired returns the health of an object whose status no controller writes. It uses the
// sent content instead of decoding the response.
func (e *engine) assessDesired(object manifests.Object, r cluster.Resource) health.Assessment {
	return health.Assess(&unstructured.Unstructured{Object: cluster.Desired(object.Unstructured, r)}, e.environment())
}
