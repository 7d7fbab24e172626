package capi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// specKey identifies one spec for all time, because the API server raises the generation with each change of it.
type specKey struct {
	kind       schema.GroupVersionKind
	uid        types.UID
	generation int64
}

type keptSpec struct {
	spec       map[string]any
	references []reference
}

func (s *SharedReads) keepSpecs(gvk schema.GroupVersionKind, objects ...*object) {
	for _, o := range objects {
		if s != nil && o.Generation > 0 {
			s.specs.Add(specKey{gvk, o.UID, o.Generation}, keptSpec{o.spec, o.references})
		}
	}
}

// mostGets is the number of changed objects above which one list is cheaper than a request for each.
const mostGets = 32

// withKeptSpecs returns the objects of a long list. It lists their metadata, and reads only the specs that it has not
// seen, because decoding them is most of the cost. If complete is false, the caller has to list the objects.
func (c *Clusters) withKeptSpecs(ctx context.Context, gvk schema.GroupVersionKind, namespace string) (objects []*object, complete bool, err error) {
	if c.Shared == nil || !c.Shared.wasLong(readKey{gvk, namespace, true}) && !c.Shared.wasLong(readKey{gvk, namespace, false}) {
		return nil, false, nil
	}
	list, err := c.sharedKind(ctx, gvk, namespace)
	if err != nil {
		return nil, false, err
	}
	objects = withoutSpecs(gvk, list)
	var changed []int
	for i, o := range objects {
		if !c.Shared.giveSpec(gvk, o) {
			changed = append(changed, i)
		}
	}
	if len(changed) > mostGets {
		return nil, false, nil
	}
	for _, i := range changed {
		if objects[i], err = c.withSpec(ctx, gvk, objects[i]); apierrors.IsForbidden(err) {
			return nil, false, nil // the right to list is enough for a proof
		} else if err != nil {
			return nil, false, err
		}
	}
	return slices.DeleteFunc(objects, func(o *object) bool { return o == nil }), true, nil
}

func (s *SharedReads) wasLong(key readKey) bool {
	last, _ := s.last.Get(key)
	return last.count >= longList
}

// giveSpec reports whether it has the spec of an object, and sets it.
func (s *SharedReads) giveSpec(gvk schema.GroupVersionKind, o *object) bool {
	kept, found := s.specs.Get(specKey{gvk, o.UID, o.Generation})
	o.spec, o.references = kept.spec, kept.references
	return found
}

// withSpec returns a listed object with its spec, or the newer object of its name; nil if there is none.
func (c *Clusters) withSpec(ctx context.Context, gvk schema.GroupVersionKind, listed *object) (*object, error) {
	if c.Shared.giveSpec(gvk, listed) { // another caller of the same list was faster
		return listed, nil
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(gvk)
	err := c.Reader.Get(ctx, types.NamespacedName{Namespace: listed.Namespace, Name: listed.Name}, live)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", listed, err)
	}
	o := objectOf(live)
	c.Shared.keepSpecs(gvk, o)
	return o, nil
}
