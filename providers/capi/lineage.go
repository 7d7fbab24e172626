package capi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// maxLineage is the maximum number of levels of owners to follow. Cluster API has six.
const maxLineage = 12

// lineage finds the objects that the garbage collector deletes when the Cluster of one incarnation
// is gone: those whose owners all go. An owner goes if it is that Cluster, if it does not exist any
// more, if it is being deleted, or if all of its own owners go. An object with another living owner
// stays, such as a Secret of an ExternalSecret.
type lineage struct {
	reader client.Reader
	mapper meta.RESTMapper
	inc    Incarnation
	// known has objects by UID, so that most owners need no request.
	known map[types.UID]*metav1.PartialObjectMetadata
	// verdicts has the results by the UID of the owner.
	verdicts map[types.UID]bool
	// held describes the owners that are being deleted, by UID.
	held map[types.UID]string
}

func (c *Catalog) lineage(inc Incarnation) *lineage {
	return &lineage{
		reader: c.reader, mapper: c.client.RESTMapper(), inc: inc,
		known: map[types.UID]*metav1.PartialObjectMetadata{}, verdicts: map[types.UID]bool{}, held: map[types.UID]string{},
	}
}

// goes reports whether the garbage collector deletes an object.
func (l *lineage) goes(ctx context.Context, o *metav1.PartialObjectMetadata) (bool, error) {
	// Only the proof reads specs. It refuses the deletion if a borrower would not release the object.
	owners := slices.DeleteFunc(slices.Clone(o.OwnerReferences), func(ref metav1.OwnerReference) bool { return proof.Borrows(ref, o.Kind) })
	return l.allGo(ctx, owners, 0)
}

func (l *lineage) allGo(ctx context.Context, owners []metav1.OwnerReference, depth int) (bool, error) {
	if len(owners) == 0 || depth > maxLineage {
		return false, nil
	}
	for _, ref := range owners {
		goes, err := l.ownerGoes(ctx, ref, depth)
		if err != nil || !goes {
			return false, err
		}
	}
	return true, nil
}

func (l *lineage) ownerGoes(ctx context.Context, ref metav1.OwnerReference, depth int) (bool, error) {
	if l.inc.UID != "" && ref.UID == l.inc.UID {
		return true, nil
	}
	if verdict, ok := l.verdicts[ref.UID]; ok {
		return verdict, nil
	}
	owner := l.known[ref.UID]
	if owner == nil {
		var verdict bool
		var err error
		if owner, verdict, err = l.read(ctx, ref); err != nil {
			return false, err
		}
		if owner == nil {
			l.verdicts[ref.UID] = verdict
			return verdict, nil
		}
	}
	if owner.DeletionTimestamp != nil {
		l.verdicts[ref.UID] = true
		l.held[ref.UID] = "its owner " + Item{Kind: ref.Kind, Name: ref.Name, Finalizers: owner.Finalizers}.String() + " still exists"
		return true, nil
	}
	verdict, err := l.allGo(ctx, owner.OwnerReferences, depth+1)
	if err == nil {
		l.verdicts[ref.UID] = verdict
	}
	return verdict, err
}

// read returns an owner. If there is none, goes reports whether it no longer exists. An owner of a
// kind that cannot be read counts as alive, as for the garbage collector.
func (l *lineage) read(ctx context.Context, ref metav1.OwnerReference) (owner *metav1.PartialObjectMetadata, goes bool, err error) {
	gvk := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind)
	mapping, err := l.mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
	if meta.IsNoMatchError(err) {
		mapping, err = l.mapper.RESTMapping(gvk.GroupKind()) // a version that is no longer served
	}
	if meta.IsNoMatchError(err) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("look up %s: %w", gvk, err)
	}
	key := types.NamespacedName{Name: ref.Name}
	if mapping.Scope.Name() == meta.RESTScopeNameNamespace {
		key.Namespace = l.inc.Namespace
	}
	owner = &metav1.PartialObjectMetadata{}
	owner.SetGroupVersionKind(mapping.GroupVersionKind)
	err = l.reader.Get(ctx, key, owner)
	switch {
	case apierrors.IsNotFound(err):
		return nil, true, nil
	case apierrors.IsForbidden(err):
		return nil, false, nil
	case err != nil:
		return nil, false, fmt.Errorf("read owner %s %s: %w", ref.Kind, key, err)
	case owner.UID != ref.UID:
		return nil, true, nil // another object has its name now
	}
	return owner, false, nil
}
