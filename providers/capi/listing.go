package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// query selects all objects of a kind in a namespace, or in all namespaces if that is empty.
type query struct {
	kind      schema.GroupVersionKind
	namespace string
	// specs is false if only the metadata is read.
	specs bool
}

// listing is the answer to a query at one resource version. Its objects are sorted by name, and must not be changed.
type listing struct {
	objects []*proof.Object
	version string
}

func byName(a, b *proof.Object) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

func (q query) emptyList() client.ObjectList {
	var list client.ObjectList = &metav1.PartialObjectMetadataList{}
	if q.specs {
		list = &unstructured.UnstructuredList{}
	}
	list.GetObjectKind().SetGroupVersionKind(q.kind.GroupVersion().WithKind(q.kind.Kind + "List"))
	return list
}

// ObjectOf converts an item of a list or a watch. It returns nil for anything else, such as the error of a watch.
func (q query) objectOf(item runtime.Object) *proof.Object {
	switch item := item.(type) {
	case *unstructured.Unstructured:
		return proof.ObjectOf(item)
	case *metav1.PartialObjectMetadata:
		o := &proof.Object{Kind: q.kind.GroupKind(), ObjectMeta: item.ObjectMeta}
		o.ManagedFields = nil
		return o
	}
	return nil
}

// listPage is the number of objects per page. It is small, because many kinds are decoded at once, with status and
// managedFields. The limit also avoids a delay: after its start, an API server answers a list without a limit with 429
// until its cache is filled (KEP-4568).
const listPage = 100

// errNotServed replaces a 404 for a list. The objects may exist in another version, so it is no proof of their absence.
var errNotServed = errors.New("the API server does not serve this version; if a provider was upgraded, restart Refloat")

// list reads all objects. The listing is empty if the kind is not installed.
func (q query) list(ctx context.Context, lister client.Reader) (listing, error) {
	var objects []*proof.Object
	add := func(item runtime.Object) error {
		objects = append(objects, q.objectOf(item))
		return nil
	}
	for next := ""; ; {
		page := q.emptyList()
		err := lister.List(ctx, page, client.InNamespace(q.namespace), client.Limit(listPage), client.Continue(next))
		if meta.IsNoMatchError(err) {
			return listing{}, nil
		}
		if apierrors.IsNotFound(err) {
			return listing{}, fmt.Errorf("list %s in %s: %w", q.kind.Kind, q.kind.GroupVersion(), errNotServed)
		}
		if err == nil {
			err = meta.EachListItem(page, add)
		}
		if err != nil {
			return listing{}, fmt.Errorf("list %s: %w", q.kind.Kind, err)
		}
		if next = page.GetContinue(); next == "" {
			slices.SortFunc(objects, byName)
			return listing{objects, page.GetResourceVersion()}, nil
		}
	}
}

// watchTimeout makes the API server send a bookmark after about a second, because it tries to send one two seconds
// before a watch ends. Source: nextBookmarkTime in the cacher of Kubernetes 1.36. Only the speed depends on that.
const watchTimeout = 3 * time.Second

// catchUp replaces list, and reads only the changes since an earlier listing. It asks for the current resource version,
// and watches until an event or a bookmark shows that no change up to that version is missing. After any error, the
// caller has to list the objects.
func (q query) catchUp(ctx context.Context, lister client.Reader, earlier listing) (listing, error) {
	watcher, watches := lister.(client.WithWatch)
	if !watches {
		return listing{}, errNoWatch
	}
	first := &metav1.PartialObjectMetadataList{}
	first.SetGroupVersionKind(q.kind)
	if err := lister.List(ctx, first, client.InNamespace(q.namespace), client.Limit(1)); err != nil {
		return listing{}, err
	}
	now := listing{objects: earlier.objects, version: first.GetResourceVersion()}
	order, err := resourceversion.CompareResourceVersion(earlier.version, now.version)
	if order > 0 {
		err = fmt.Errorf("the resource version went back from %s to %s", earlier.version, now.version)
	} else if order < 0 {
		now.objects, err = q.replay(ctx, watcher, earlier, now.version)
	}
	if err == nil && !now.agreesWith(first) {
		err = errors.New("the changes do not lead to the objects that the API server has")
	}
	if err != nil {
		return listing{}, err
	}
	return now, nil
}

var errNoWatch = errors.New("the client cannot watch")

// agreesWith reports whether a listing has the objects of the first page of a list, and as many as all its pages.
func (l listing) agreesWith(first *metav1.PartialObjectMetadataList) bool {
	for i := range first.Items {
		item := &proof.Object{ObjectMeta: first.Items[i].ObjectMeta}
		if at, found := slices.BinarySearchFunc(l.objects, item, byName); !found || l.objects[at].ResourceVersion != item.ResourceVersion {
			return false
		}
	}
	if remaining := first.RemainingItemCount; remaining != nil {
		return len(l.objects) == len(first.Items)+int(*remaining)
	}
	return first.Continue != "" || len(l.objects) == len(first.Items) // an API server need not count
}

// replay returns the objects of an earlier listing with all changes up to a resource version.
func (q query) replay(ctx context.Context, watcher client.WithWatch, earlier listing, until string) ([]*proof.Object, error) {
	l := listing{slices.Clone(earlier.objects), earlier.version}
	for l.version != until { // a watch may end before it has sent all changes
		before := l.version
		if err := q.advance(ctx, watcher, &l, until); err != nil {
			return nil, err
		}
		if l.version == before {
			return nil, fmt.Errorf("the watch ended at resource version %s, before %s", before, until)
		}
	}
	return l.objects, nil
}

// advance applies the events of one watch to a listing, up to a resource version.
func (q query) advance(ctx context.Context, watcher client.WithWatch, l *listing, until string) error {
	events, err := watcher.Watch(ctx, q.emptyList(), &client.ListOptions{Namespace: q.namespace, Raw: &metav1.ListOptions{
		ResourceVersion: l.version, AllowWatchBookmarks: true, TimeoutSeconds: new(int64(watchTimeout.Seconds())),
	}})
	if err != nil {
		return err
	}
	defer events.Stop()
	for event := range events.ResultChan() { // ctx closes it
		o := q.objectOf(event.Object)
		if o == nil || event.Type == watch.Error {
			return apierrors.FromObject(event.Object)
		}
		order, err := resourceversion.CompareResourceVersion(o.ResourceVersion, until)
		if err != nil {
			return err
		}
		if order <= 0 && event.Type != watch.Bookmark {
			l.objects = applyChange(l.objects, o, event.Type == watch.Deleted)
		}
		if order >= 0 {
			l.version = until
			return nil
		}
		l.version = o.ResourceVersion
	}
	return ctx.Err()
}

// applyChange adds, replaces or deletes one of the sorted objects, in place.
func applyChange(objects []*proof.Object, o *proof.Object, deleted bool) []*proof.Object {
	at, found := slices.BinarySearchFunc(objects, o, byName)
	end := at
	if found {
		end++
	}
	if deleted {
		return slices.Delete(objects, at, end)
	}
	return slices.Replace(objects, at, end, o)
}
