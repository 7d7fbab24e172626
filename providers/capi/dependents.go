package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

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

// dependentsTimeout bounds the search, because the list of any kind can hang on its conversion webhook.
const dependentsTimeout = 20 * time.Second

// Dependents describes the objects of any kind that the garbage collector deletes with a Cluster, apart from its Contents.
type Dependents struct {
	Kinds []schema.GroupVersionKind
	// UIDs are those of the objects and of their owners.
	UIDs []types.UID
	// Incomplete says why there may be more objects; empty if the search had no error. Forbidden kinds are none.
	Incomplete string
}

// Dependents follows the owner references in the namespace of a Cluster. Call it before the deletion: afterwards, the owners are
// gone, and nothing shows whose the objects were.
func (c *Catalog) Dependents(ctx context.Context, inc Incarnation) (d Dependents) {
	ctx, cancel := context.WithTimeout(ctx, dependentsTimeout)
	defer cancel()
	defined, errKinds := c.definedKinds(ctx, func(_, group string) bool { return group != v1beta1.GroupVersion.Group })
	kinds := slices.Concat(builtinKinds, defined)
	lists, errLists := c.listAllowed(ctx, kinds, inc.Namespace)
	if err := cmp.Or(errKinds, errLists); err != nil {
		d.Incomplete = oneLine(err.Error())
	}
	going, uids := sets.New(inc.UID), sets.New[types.UID]()
	addOwned(going, slices.Concat(lists...))
	for i, gvk := range kinds {
		for _, o := range lists[i] {
			inContents := template.InClusterAPI(gvk.Group) && belongs(&o.ObjectMeta, gvk, inc, nil)
			if !going.Has(o.UID) || inContents || o.UID == inc.UID {
				continue
			}
			d.Kinds = slices.Compact(append(d.Kinds, gvk))
			uids.Insert(o.UID)
			for _, owner := range o.OwnerReferences {
				uids.Insert(owner.UID)
			}
		}
	}
	d.UIDs = sets.List(uids)
	return d
}

// listAllowed is like listAll, but one kind that fails does not stop the others, and missing rights are no error.
func (c *Catalog) listAllowed(ctx context.Context, kinds []schema.GroupVersionKind, namespace string) ([][]*proof.Object, error) {
	lists := make([][]*proof.Object, len(kinds))
	var group errgroup.Group
	group.SetLimit(listsAtOnce)
	for i, gvk := range kinds {
		group.Go(func() (err error) {
			lists[i], err = c.metadataOfKind(ctx, gvk, namespace)
			if apierrors.IsForbidden(err) || errors.Is(err, errNotServed) {
				return nil
			}
			return err
		})
	}
	return lists, group.Wait()
}

// addOwned adds the objects whose owners all go.
func addOwned(going sets.Set[types.UID], objects []*proof.Object) {
	stays := func(ref metav1.OwnerReference) bool { return !going.Has(ref.UID) }
	for range maxLineage {
		for _, o := range objects {
			if len(o.OwnerReferences) > 0 && !slices.ContainsFunc(o.OwnerReferences, stays) && !template.IsReleased(o.Kind) {
				going.Insert(o.UID)
			}
		}
	}
}

// remaining returns the dependents that have yet to go. An object that was released or has a new owner stays, with all below it.
func (c *Catalog) remaining(ctx context.Context, namespace string, d Dependents) (items []Item, _ error) {
	lists, err := c.listAllowed(ctx, d.Kinds, namespace)
	if err != nil {
		return nil, fmt.Errorf("look for what the Cluster owned: %w", err)
	}
	recorded, going := sets.New(d.UIDs...), sets.New(d.UIDs...)
	objects := slices.Concat(lists...)
	for _, o := range objects {
		if o.DeletionTimestamp == nil {
			going.Delete(o.UID)
		}
	}
	addOwned(going, objects)
	for i, gvk := range d.Kinds {
		for _, o := range lists[i] {
			if recorded.Has(o.UID) && going.Has(o.UID) {
				item := itemOf(&metav1.PartialObjectMetadata{ObjectMeta: o.ObjectMeta}, gvk)
				item.Owned = true
				items = append(items, item)
			}
		}
	}
	return items, nil
}
