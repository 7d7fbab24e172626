package apply

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// listsAtOnce limits the parallel lists before the first write.
const listsAtOnce = 8

// adopter marks the items that need no write, before the first one.
type adopter struct {
	*target
	items   []item
	watcher *watcher
}

// adopt finds the objects that an earlier process of this run, or an earlier run, has applied.
// It sends one list request for each served kind. The lists also return the versions from which
// watches can start.
func (a *adopter) adopt(ctx context.Context) error {
	kinds := map[schema.GroupVersionKind]bool{}
	for i := range a.items {
		kinds[a.objects[i].GroupVersionKind()] = true
	}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for gvk := range kinds {
		if !a.kinds.Served(gvk) {
			continue
		}
		group.Go(func() error {
			r, _ := a.kinds.Lookup(gvk)
			return a.adoptKind(ctx, r)
		})
	}
	group.Go(func() error { return a.recall(ctx) })
	if a.needsClasses() {
		group.Go(func() error { return a.client.LearnStorageClasses(ctx, a.kinds, a.classes) })
	}
	return group.Wait()
}

func (a *adopter) needsClasses() bool {
	for id := range a.index {
		if id.GroupKind() == index.Claim {
			return true
		}
	}
	return false
}

// adoptKind writes only to items of its kind, so kinds can be read in parallel.
func (a *adopter) adoptKind(ctx context.Context, r cluster.Resource) error {
	if !r.Listable {
		return nil
	}
	found := false
	adopt := func(m metav1.Object, live *unstructured.Unstructured) {
		i, ok := a.index[manifests.ID{Group: r.Group, Kind: r.Kind, Namespace: m.GetNamespace(), Name: m.GetName()}]
		if !ok || a.objects[i].GroupVersionKind() != r.GroupVersionKind() {
			return
		}
		found = true
		if a.mayAdopt(a.objects[i], r, m, live) {
			it := &a.items[i]
			it.seen.uid = m.GetUID()
			it.adopted, it.appliedAt, it.resource, it.mapped = true, appliedAt(m, a.objects[i].Manager()), r, true
		}
	}
	version, err := a.listForAdoption(ctx, r, adopt)
	if err != nil {
		return fmt.Errorf("find already applied objects: %w", err)
	}
	if !found {
		a.watcher.from(r, version)
	}
	return nil
}

// listForAdoption reads only what mayAdopt needs.
func (a *adopter) listForAdoption(
	ctx context.Context,
	r cluster.Resource,
	each func(metav1.Object, *unstructured.Unstructured),
) (version string, err error) {
	if a.Inherited {
		return a.client.List(ctx, r, func(u *unstructured.Unstructured) error {
			each(u, u)
			return nil
		})
	}
	return a.client.ListMetadata(ctx, r, func(m *metav1.PartialObjectMetadata) error {
		each(m, nil)
		return nil
	})
}

// mayAdopt reports whether a live object needs no write. If this run wrote it, nothing has
// changed, because a run applies one commit. If an earlier run wrote it, applying it again must
// also change nothing.
func (a *adopter) mayAdopt(object manifests.Object, r cluster.Resource, m metav1.Object, live *unstructured.Unstructured) bool {
	switch {
	case m.GetDeletionTimestamp() != nil, m.GetAnnotations()[keys.AnnotationUnfinished] != "":
		return false
	case !managed(m.GetManagedFields(), object.Manager()) && !bare(object):
		return false
	case !a.Inherited || rulesOf(object).Write == manifests.WriteCreate:
		return true
	}
	return verify.Unchanged(object, r, live)
}

// managed reports whether a run has written the object, with server-side apply or with create.
func managed(entries []metav1.ManagedFieldsEntry, manager string) bool {
	for _, m := range entries {
		if m.Manager == manager && m.Subresource == "" {
			return true
		}
	}
	return false
}

// bare reports whether an object has only a name. The API server does not record who applied
// such an object, and there is nothing left to apply.
func bare(object manifests.Object) bool {
	for field := range object.Object {
		switch field {
		case "apiVersion", "kind", "metadata", "status":
		default:
			return false
		}
	}
	return len(object.GetLabels()) == 0 && len(object.GetAnnotations()) == 0 &&
		len(object.GetFinalizers()) == 0 && len(object.GetOwnerReferences()) == 0
}

func appliedAt(m metav1.Object, manager string) time.Time {
	for _, entry := range m.GetManagedFields() {
		if entry.Manager == manager && entry.Subresource == "" && entry.Time != nil {
			return entry.Time.Time
		}
	}
	return m.GetCreationTimestamp().Time
}

// recall reads which objects finished their work in an earlier process.
func (a *adopter) recall(ctx context.Context) error {
	if !slices.ContainsFunc(a.objects, once) {
		return nil
	}
	record, err := a.client.Get(ctx, configMaps, recordNamespace, recordName)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read which hooks have already run: %w", err)
	}
	data, _, _ := unstructured.NestedStringMap(record.Object, "data")
	for i := range a.items {
		object := a.objects[i]
		if !once(object) {
			continue
		}
		if key, err := recordKey(object); err == nil && data[key] != "" {
			a.items[i].recorded = true
		}
	}
	return nil
}
