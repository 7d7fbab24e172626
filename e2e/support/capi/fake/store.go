package fake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	jsonpatch "github.com/evanphx/json-patch/v5"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crfake "sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// store keeps the objects of the API server. Each write passes through JSON once, so that an object
// loses what it would lose on the wire, and reads only copy. The fake client of controller-runtime
// converts at each read and four times at each write, which more than doubles the time of the tests.
type store struct {
	// hasStatus has the Go types with a status subresource.
	hasStatus map[reflect.Type]bool
	indexes   map[reflect.Type]map[string]client.IndexerFunc

	mu      sync.Mutex
	entries map[schema.GroupVersionKind]map[client.ObjectKey]*entry
}

// entry is one version of an object.
type entry struct {
	kind schema.GroupVersionKind
	// object has the Go type of its kind, or is unstructured if there is none. It never changes.
	object client.Object
	// views are its conversions to the Go types that were read so far.
	views map[reflect.Type]client.Object
}

var errUnsupported = errors.New("the fake API server does not support this request")

func newStore(o Options) client.WithWatch {
	s := &store{
		hasStatus: map[reflect.Type]bool{},
		indexes:   map[reflect.Type]map[string]client.IndexerFunc{},
		entries:   map[schema.GroupVersionKind]map[client.ObjectKey]*entry{},
	}
	for _, kind := range o.StatusOf {
		s.hasStatus[reflect.TypeOf(kind)] = true
	}
	for kind, indexes := range o.Indexes {
		s.indexes[reflect.TypeOf(kind)] = indexes
	}
	return interceptor.NewClient(withoutObjects(), interceptor.Funcs{
		Get:         s.get,
		List:        s.list,
		Create:      s.create,
		Delete:      s.delete,
		DeleteAllOf: s.deleteAllOf,
		Update: func(_ context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
			return s.update(c, o, change{dryRun: (&client.UpdateOptions{}).ApplyOptions(opts).DryRun})
		},
		Patch: func(_ context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return s.update(c, o, change{patch: p, dryRun: (&client.PatchOptions{}).ApplyOptions(opts).DryRun})
		},
		SubResourceUpdate: func(_ context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return s.update(c, o, change{subresource: sub, dryRun: (&client.SubResourceUpdateOptions{}).ApplyOptions(opts).DryRun})
		},
		SubResourcePatch: func(
			_ context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption,
		) error {
			return s.update(c, o, change{subresource: sub, patch: p, dryRun: (&client.SubResourcePatchOptions{}).ApplyOptions(opts).DryRun})
		},
		SubResourceGet: func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceGetOption) error {
			return errUnsupported
		},
		SubResourceCreate: func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceCreateOption) error {
			return errUnsupported
		},
		SubResourceApply: func(context.Context, client.Client, string, runtime.ApplyConfiguration, ...client.SubResourceApplyOption) error {
			return errUnsupported
		},
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return errUnsupported
		},
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return nil, errUnsupported
		},
	})
}

// withoutObjects returns the client that answers questions about kinds. All stores share it, because
// its scheme and mapper are expensive to build.
var withoutObjects = sync.OnceValue(func() client.WithWatch {
	scheme, mapper := servedKinds()
	return crfake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).Build()
})

func resourceOf(kind schema.GroupVersionKind) schema.GroupResource {
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return plural.GroupResource()
}

// newEntry decodes an object. Nothing keeps managed fields up to date, so it drops them.
func newEntry(c client.Client, kind schema.GroupVersionKind, encoded []byte) (*entry, error) {
	e := &entry{kind: kind, object: &unstructured.Unstructured{}, views: map[reflect.Type]client.Object{}}
	if typed, err := c.Scheme().New(kind); err == nil {
		e.object = typed.(client.Object)
	}
	if err := json.Unmarshal(encoded, e.object); err != nil {
		return nil, err
	}
	e.object.GetObjectKind().SetGroupVersionKind(kind)
	e.object.SetManagedFields(nil)
	e.views[reflect.TypeOf(e.object)] = e.object
	return e, nil
}

// copyTo overwrites an object of any Go type with the entry.
func (e *entry) copyTo(o client.Object) error {
	form := reflect.TypeOf(o)
	if e.views[form] == nil {
		encoded, err := json.Marshal(e.object)
		if err != nil {
			return err
		}
		view := reflect.New(form.Elem()).Interface().(client.Object)
		if err := json.Unmarshal(encoded, view); err != nil {
			return err
		}
		e.views[form] = view
	}
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(e.views[form].DeepCopyObject()).Elem())
	switch o.(type) {
	case *unstructured.Unstructured, *metav1.PartialObjectMetadata:
	default: // a real client also returns typed objects without their kind
		o.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	}
	return nil
}

// find returns the entry for a key and the kind of o. The caller holds the lock.
func (s *store) find(c client.Client, key client.ObjectKey, o client.Object) (*entry, error) {
	kind, err := c.GroupVersionKindFor(o)
	if err != nil {
		return nil, err
	}
	if e := s.entries[kind][key]; e != nil {
		return e, nil
	}
	return nil, apierrors.NewNotFound(resourceOf(kind), key.Name)
}

func (s *store) get(_ context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	e, err := s.find(c, key, o)
	if err != nil {
		return err
	}
	return e.copyTo(o)
}

func (s *store) list(_ context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	kind, err := c.GroupVersionKindFor(list)
	if err != nil {
		return err
	}
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	options := (&client.ListOptions{}).ApplyOptions(opts)
	itemType := reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem()
	if err := s.checkFields(itemType, options); err != nil {
		return err
	}
	var items []runtime.Object
	for _, key := range slices.SortedFunc(maps.Keys(s.entries[kind]), byName) {
		e := s.entries[kind][key]
		if !s.selects(options, e.object) {
			continue
		}
		item := reflect.New(itemType).Interface().(client.Object)
		if err := e.copyTo(item); err != nil {
			return err
		}
		items = append(items, item)
	}
	return meta.SetList(list, items)
}

func byName(a, b client.ObjectKey) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// checkFields refuses a field selector that a cache would refuse, even if there is nothing to list.
func (s *store) checkFields(itemType reflect.Type, options *client.ListOptions) error {
	if options.FieldSelector == nil {
		return nil
	}
	indexes := s.indexes[reflect.PointerTo(itemType)]
	for _, required := range options.FieldSelector.Requirements() {
		if indexes[required.Field] == nil || required.Operator == selection.NotEquals {
			return fmt.Errorf("%s has no index for the selector %s", itemType, options.FieldSelector)
		}
	}
	return nil
}

func (s *store) selects(options *client.ListOptions, o client.Object) bool {
	if options.Namespace != "" && options.Namespace != o.GetNamespace() {
		return false
	}
	if options.FieldSelector != nil {
		for _, required := range options.FieldSelector.Requirements() {
			values := s.indexes[reflect.TypeOf(o)][required.Field](o)
			if !slices.Contains(values, required.Value) {
				return false
			}
		}
	}
	return options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(o.GetLabels()))
}

// create also stores the status, so that a test can begin in any state.
func (s *store) create(_ context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	kind, err := c.GroupVersionKindFor(o)
	if err != nil || len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0 {
		return err
	}
	key := client.ObjectKeyFromObject(o)
	if key.Name == "" || o.GetResourceVersion() != "" {
		return apierrors.NewBadRequest("a new object needs a name and must have no resource version")
	}
	if s.entries[kind][key] != nil {
		return apierrors.NewAlreadyExists(resourceOf(kind), key.Name)
	}
	encoded, err := json.Marshal(o)
	if err != nil {
		return err
	}
	e, err := newEntry(c, kind, encoded)
	if err != nil {
		return err
	}
	e.object.SetResourceVersion("0")
	e.object.SetDeletionTimestamp(nil)
	s.put(e)
	return e.copyTo(o)
}

// put stores an entry with the next resource version, or removes an object whose deletion is complete.
func (s *store) put(e *entry) {
	version, _ := strconv.Atoi(e.object.GetResourceVersion()) // the store has set it
	e.object.SetResourceVersion(strconv.Itoa(version + 1))
	if s.entries[e.kind] == nil {
		s.entries[e.kind] = map[client.ObjectKey]*entry{}
	}
	key := client.ObjectKeyFromObject(e.object)
	s.entries[e.kind][key] = e
	if e.object.GetDeletionTimestamp() != nil && len(e.object.GetFinalizers()) == 0 {
		delete(s.entries[e.kind], key)
	}
}

// change describes an update or a patch.
type change struct {
	subresource string
	patch       client.Patch // nil for an update
	dryRun      []string
}

// result returns the JSON that the request for o makes of the old object.
func (ch change) result(old, o client.Object) ([]byte, error) {
	if ch.patch == nil {
		return json.Marshal(o)
	}
	if ch.patch.Type() != types.MergePatchType {
		return nil, errUnsupported
	}
	patch, err := ch.patch.Data(o)
	if err != nil {
		return nil, err
	}
	encoded, err := json.Marshal(old)
	if err != nil {
		return nil, err
	}
	return jsonpatch.MergePatch(encoded, patch)
}

func (s *store) update(c client.Client, o client.Object, ch change) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, err := s.find(c, client.ObjectKeyFromObject(o), o)
	if err != nil || len(ch.dryRun) > 0 {
		return err
	}
	encoded, err := ch.result(old.object, o)
	if err != nil {
		return err
	}
	e, err := newEntry(c, old.kind, encoded)
	if err != nil {
		return err
	}
	// Custom resources and Leases cannot be updated without a resource version.
	unconditional := ch.patch != nil || old.kind.Group == ""
	if unconditional && e.object.GetResourceVersion() == "" {
		e.object.SetResourceVersion(old.object.GetResourceVersion())
	}
	if e.object.GetResourceVersion() != old.object.GetResourceVersion() {
		return apierrors.NewConflict(resourceOf(old.kind), o.GetName(), errors.New("object was modified"))
	}
	switch hasStatus := s.hasStatus[reflect.TypeOf(old.object)]; {
	case hasStatus && ch.subresource == "status":
		status := statusOf(e.object)
		e = old.clone()
		statusOf(e.object).Set(status)
	case ch.subresource != "":
		return errUnsupported
	case hasStatus:
		statusOf(e.object).Set(statusOf(old.object))
	}
	if !e.object.GetDeletionTimestamp().Equal(old.object.GetDeletionTimestamp()) {
		return apierrors.NewBadRequest("metadata.deletionTimestamp is immutable")
	}
	s.put(e)
	return e.copyTo(o)
}

func statusOf(o client.Object) reflect.Value {
	return reflect.ValueOf(o).Elem().FieldByName("Status")
}

func (e *entry) clone() *entry {
	o := e.object.DeepCopyObject().(client.Object)
	return &entry{kind: e.kind, object: o, views: map[reflect.Type]client.Object{reflect.TypeOf(o): o}}
}

func (s *store) delete(_ context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, err := s.find(c, client.ObjectKeyFromObject(o), o)
	if err != nil {
		return err
	}
	options := (&client.DeleteOptions{}).ApplyOptions(opts)
	required := cmp.Or(options.Preconditions, &metav1.Preconditions{})
	if required.UID != nil && *required.UID != old.object.GetUID() {
		return apierrors.NewConflict(resourceOf(old.kind), o.GetName(), errors.New("the UID in the precondition does not match"))
	}
	if required.ResourceVersion != nil && *required.ResourceVersion != old.object.GetResourceVersion() {
		return apierrors.NewConflict(resourceOf(old.kind), o.GetName(), errors.New("object was modified"))
	}
	if len(options.DryRun) == 0 {
		e := old.clone()
		e.object.SetDeletionTimestamp(new(metav1.Now().Rfc3339Copy()))
		s.put(e)
	}
	return nil
}

func (s *store) deleteAllOf(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteAllOfOption) error {
	kind, err := c.GroupVersionKindFor(o)
	if err != nil {
		return err
	}
	options := (&client.DeleteAllOfOptions{}).ApplyOptions(opts)
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind)
	if err := s.list(ctx, c, list, &options.ListOptions); err != nil {
		return err
	}
	for i := range list.Items {
		if err := s.delete(ctx, c, &list.Items[i], &options.DeleteOptions); err != nil {
			return err
		}
	}
	return nil
}
