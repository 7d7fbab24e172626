package capi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

var claimKind = schema.GroupVersionKind{Version: "v1", Kind: "PersistentVolumeClaim"}

// builtinKinds are the kinds of Kubernetes that have data or a load balancer, or own objects that do.
var builtinKinds = []schema.GroupVersionKind{
	claimKind,
	{Version: "v1", Kind: "Service"},
	{Group: "networking.k8s.io", Version: "v1", Kind: "Ingress"},
	{Group: "apps", Version: "v1", Kind: "StatefulSet"},
}

const (
	// dependentsTimeout bounds the search, because the list of any kind can hang on its conversion webhook.
	dependentsTimeout = 10 * time.Second
	maxDependents     = 1000
)

// Dependents returns the objects of any kind that go with a Cluster and can outlive it, because they have a finalizer. It leaves
// out the Contents. Call it before the deletion: afterwards, their owners are gone, and nothing shows whose they were.
//
// The result is valid also with an error, which names the kinds that could not be listed. Forbidden kinds are no error.
func (c *Catalog) Dependents(ctx context.Context, inc Incarnation) (dependents []corev1.ObjectReference, _ error) {
	ctx, cancel := context.WithTimeout(ctx, dependentsTimeout)
	defer cancel()
	kinds, errKinds := c.definedKinds(ctx, func(_, group string) bool { return group != v1beta1.GroupVersion.Group })
	kinds = append(kinds, builtinKinds...)
	lists, errLists := c.listAllowed(ctx, kinds, inc.Namespace)
	going := ownedBy(inc.UID, slices.Concat(lists...))
	for i, gvk := range kinds {
		for _, o := range lists[i] {
			inContents := template.InClusterAPI(gvk.Group) && belongs(&o.ObjectMeta, gvk, inc, nil)
			if going[o.UID] && len(o.Finalizers) > 0 && !inContents && o.UID != inc.UID {
				ref := corev1.ObjectReference{Name: o.Name, UID: o.UID}
				ref.SetGroupVersionKind(gvk)
				dependents = append(dependents, ref)
			}
		}
	}
	return dependents[:min(len(dependents), maxDependents)], errors.Join(errKinds, errLists)
}

// listAllowed is like listAll, but one kind that fails does not stop the others, and missing rights are no error.
func (c *Catalog) listAllowed(ctx context.Context, kinds []schema.GroupVersionKind, namespace string) ([][]*proof.Object, error) {
	lists, errs := make([][]*proof.Object, len(kinds)), make([]error, len(kinds))
	var group errgroup.Group
	group.SetLimit(listsAtOnce)
	for i, gvk := range kinds {
		group.Go(func() error {
			lists[i], errs[i] = c.metadataOfKind(ctx, gvk, namespace)
			return nil
		})
	}
	_ = group.Wait() // errs has the errors
	return lists, errors.Join(slices.DeleteFunc(errs, apierrors.IsForbidden)...)
}

// ownedBy returns the UIDs of an owner and of the objects that the garbage collector deletes with it: those whose owners all go.
func ownedBy(owner types.UID, objects []*proof.Object) map[types.UID]bool {
	going := map[types.UID]bool{owner: true}
	stays := func(ref metav1.OwnerReference) bool { return !going[ref.UID] }
	for range maxLineage {
		for _, o := range objects {
			if len(o.OwnerReferences) > 0 && !slices.ContainsFunc(o.OwnerReferences, stays) && !template.IsReleased(o.Kind) {
				going[o.UID] = true
			}
		}
	}
	return going
}

// remaining returns the dependents that still exist. It leaves out those that their owners have released.
func (c *Catalog) remaining(ctx context.Context, namespace string, dependents []corev1.ObjectReference) (items []Item, _ error) {
	var kinds []schema.GroupVersionKind
	recorded := map[types.UID]bool{}
	for _, d := range dependents {
		recorded[d.UID] = true
		if gvk := d.GroupVersionKind(); !slices.Contains(kinds, gvk) {
			kinds = append(kinds, gvk)
		}
	}
	lists, err := c.listAll(ctx, kinds, namespace)
	if err != nil {
		return nil, fmt.Errorf("look for what the Cluster owned: %w", err)
	}
	for i, gvk := range kinds {
		for _, o := range lists[i] {
			item := itemOf(&metav1.PartialObjectMetadata{ObjectMeta: o.ObjectMeta}, gvk)
			item.Owned = len(o.OwnerReferences) > 0
			if recorded[o.UID] && item.Goes() {
				items = append(items, item)
			}
		}
	}
	return items, nil
}
