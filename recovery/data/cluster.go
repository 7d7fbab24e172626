package data

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	manager = "refloat-data"
	// lookAgain is how often a wait reads the cluster without an event, because a kind may not be served yet or
	// a write may be accepted later. settle is the least time between two reads.
	lookAgain = 2 * time.Second
	settle    = 100 * time.Millisecond
	// stepLimit is the time for what does not depend on the amount of data, such as to stop a pod.
	stepLimit = 5 * time.Minute
	// maxListed limits the objects of one kind that are read.
	maxListed = 100_000
)

// Cluster is the cluster to work on.
type Cluster struct {
	objects dynamic.Interface
	core    kubernetes.Interface
	clock   clock.PassiveClock
	// Guard checks before each write that this is the right cluster and that the caller is still in charge.
	Guard func(context.Context) error
	// Progress reports what is waited for. Several goroutines call it.
	Progress func(waiting string)
}

// Connect returns a Cluster without sending a request.
func Connect(config *rest.Config, c clock.PassiveClock) (*Cluster, error) {
	config = rest.CopyConfig(config)
	config.Timeout, config.QPS, config.WarningHandler = 0, -1, rest.NoWarnings{}
	objects, err := dynamic.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for the backups: %w", err)
	}
	core, err := kubernetes.NewForConfig(config)
	return &Cluster{objects: objects, core: core, clock: c, Guard: func(context.Context) error { return nil }, Progress: func(string) {}}, err
}

func (c *Cluster) resource(kind schema.GroupVersionKind, namespace string) dynamic.ResourceInterface {
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return c.objects.Resource(plural).Namespace(namespace)
}

// query selects live objects. An empty namespace stands for all.
type query struct {
	kind                      schema.GroupVersionKind
	namespace, labels, fields string
}

func named(u *unstructured.Unstructured) query {
	return query{kind: u.GroupVersionKind(), namespace: u.GetNamespace(), fields: "metadata.name=" + u.GetName()}
}

// view reads a cluster without a cache, and remembers what it has read, so that a wait can watch just that.
type view struct {
	*Cluster
	ctx      context.Context //nolint:containedctx // expressions read through functions without arguments
	versions map[query]string
	// unserved is true if a kind was missing, which no watch reports.
	unserved bool
	// err is the first error of a read. What was decided without its result must be discarded.
	err error
}

func (c *Cluster) view(ctx context.Context) *view {
	return &view{Cluster: c, ctx: ctx, versions: map[query]string{}}
}

// list returns no objects of a kind that the cluster does not serve yet.
func (v *view) list(q query) (all []*unstructured.Unstructured) {
	for o := (metav1.ListOptions{LabelSelector: q.labels, FieldSelector: q.fields, Limit: 1000}); v.err == nil; {
		page, err := v.resource(q.kind, q.namespace).List(v.ctx, o)
		if apierrors.IsNotFound(err) {
			v.unserved = true
			return nil
		}
		if err == nil && len(all) > maxListed {
			err = fmt.Errorf("there are more than %d", maxListed)
		}
		if err != nil {
			v.err = fmt.Errorf("list the objects of kind %s: %w", q.kind.Kind, err)
			return nil
		}
		for i := range page.Items {
			page.Items[i].SetManagedFields(nil)
			all = append(all, &page.Items[i])
		}
		o.Continue, v.versions[q] = page.GetContinue(), page.GetResourceVersion()
		if o.Continue == "" {
			break
		}
	}
	return all
}

// changed returns when something that was read has changed, or after lookAgain if that cannot be watched.
func (v *view) changed(watchable bool) {
	ctx, cancel := context.WithCancel(v.ctx)
	defer cancel()
	again := 5 * lookAgain // a connection can be lost unnoticed
	for q, version := range v.versions {
		options := metav1.ListOptions{LabelSelector: q.labels, FieldSelector: q.fields, ResourceVersion: version}
		w, err := v.resource(q.kind, q.namespace).Watch(ctx, options)
		watchable = watchable && err == nil
		if err == nil {
			go cancelOnEvent(w, cancel)
		}
	}
	if !watchable || v.unserved {
		again = lookAgain
	}
	// The watches end the wait. One timer limits the rate of reads in a busy cluster, and the other covers what no
	// watch reports.
	least := time.After(settle)
	select {
	case <-ctx.Done():
	case <-time.After(again):
	}
	select {
	case <-v.ctx.Done():
	case <-least:
	}
}

func cancelOnEvent(w watch.Interface, cancel func()) {
	defer w.Stop()
	<-w.ResultChan()
	cancel()
}

// await calls look until it waits for nothing. An Error ends the wait. Other errors may pass, so they are reported
// as what is waited for. A limit of 0 leaves only the deadline of ctx.
func (c *Cluster) await(ctx context.Context, limit time.Duration, look func(*view) (waiting string, err error)) error {
	if limit > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	for last := "the cluster to answer"; ; {
		v := c.view(ctx)
		waiting, err := look(v)
		if v.err != nil {
			err = v.err
		}
		_, final := errors.AsType[*Error](err)
		switch {
		case final || apierrors.IsUnauthorized(err) || errors.Is(err, errDeposed):
			return err
		case err == nil && waiting == "":
			return nil
		case errors.Is(ctx.Err(), context.DeadlineExceeded):
			return failf("timed out while waiting for %s", last)
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			waiting = "the cluster to accept a request: " + err.Error()
		}
		last = text.Line(waiting, 600)
		c.Progress(last)
		v.changed(err == nil || apierrors.IsConflict(err))
	}
}

// errDeposed wraps an error of the Guard, which no wait may outlast.
var errDeposed = errors.New("nothing was written")

func (c *Cluster) guard(ctx context.Context) error {
	if err := c.Guard(ctx); err != nil {
		return fmt.Errorf("%w: %w", errDeposed, err)
	}
	return nil
}

// refused makes the error of a write final if the object itself is wrong.
func refused(u *unstructured.Unstructured, err error) error {
	switch {
	case err == nil:
		return nil
	case apierrors.IsInvalid(err) || apierrors.IsBadRequest(err):
		return failf("the cluster refuses %s %s: %v", u.GetKind(), key(u), err)
	}
	return fmt.Errorf("%s %s: %w", u.GetKind(), key(u), err)
}

// create creates an object unless it exists.
func (c *Cluster) create(ctx context.Context, u *unstructured.Unstructured) error {
	_, err := c.resource(u.GroupVersionKind(), u.GetNamespace()).Create(ctx, u, metav1.CreateOptions{FieldManager: manager})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return refused(u, err)
}

// delete deletes a live object with its dependents, unless another one has taken its name.
func (c *Cluster) delete(ctx context.Context, u *unstructured.Unstructured) error {
	err := c.resource(u.GroupVersionKind(), u.GetNamespace()).Delete(ctx, u.GetName(), metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: new(u.GetUID())}, PropagationPolicy: new(metav1.DeletePropagationBackground),
	})
	if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
		return nil
	}
	return refused(u, err)
}

func (c *Cluster) patch(ctx context.Context, u *unstructured.Unstructured, patch map[string]any) error {
	raw, err := json.Marshal(patch)
	if err == nil {
		objects := c.resource(u.GroupVersionKind(), u.GetNamespace())
		_, err = objects.Patch(ctx, u.GetName(), types.MergePatchType, raw, metav1.PatchOptions{FieldManager: manager})
	}
	return refused(u, err)
}

func object(kind schema.GroupVersionKind, namespace, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

// cleanUp deletes the pods, Jobs and ConfigMaps of backups and restores. Before workloads start, it has to wait
// until the pods are gone, because they have the names and the volumes of real ones.
func (c *Cluster) cleanUp(ctx context.Context, untilGone bool) error {
	return c.await(ctx, stepLimit, func(v *view) (waiting string, err error) {
		for _, kind := range []schema.GroupVersionKind{jobKind, configMapKind, podKind} {
			for _, u := range v.list(query{kind: kind, labels: keys.LabelData + "," + keys.LabelData + "!=" + recordLabel}) {
				waiting = fmt.Sprintf("%s %s to be deleted", u.GetKind(), key(u))
				if u.GetDeletionTimestamp() == nil {
					if err := c.guard(ctx); err != nil {
						return "", err
					}
					err = errors.Join(err, c.delete(ctx, u))
				}
			}
		}
		if !untilGone {
			waiting = ""
		}
		return waiting, err
	})
}
