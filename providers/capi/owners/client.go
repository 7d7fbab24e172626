package owners

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
)

const (
	listPage     = 500
	fieldManager = "refloat"
)

// Client reads and changes the owners on one management cluster, without a cache.
type Client struct {
	Reader client.Reader
	Writer client.Writer
}

// Get reads an owner; nil if it does not exist.
func (c Client) Get(ctx context.Context, ref Ref) (*Owner, error) {
	return c.get(ctx, versions[ref.Kind], ref)
}

func (c Client) get(ctx context.Context, version schema.GroupVersion, ref Ref) (*Owner, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(version.WithKind(ref.Kind))
	err := c.Reader.Get(ctx, client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}, u)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", ref, err)
	}
	return &Owner{u}, nil
}

// Find returns the owner that an object names, if that lists the object, too. Otherwise it returns nil.
func (c Client) Find(ctx context.Context, object *metav1.PartialObjectMetadata) (*Owner, error) {
	named := Of(object)
	candidates := []Ref{named}
	if named.Namespace == "" {
		var err error
		if candidates, err = c.list(ctx, named.Kind, func(o metav1.Object) bool { return o.GetName() == named.Name }); err != nil {
			return nil, err
		}
	}
	for _, ref := range candidates {
		if owner, err := c.Get(ctx, ref); err != nil || owner != nil && owner.Applies(object) {
			return owner, err
		}
	}
	return nil, nil
}

// SuspendedFor returns the owners that Refloat suspended for a cluster, given as namespace/name. Any
// tenant can write the annotation, so an owner counts only if it applies objects to that namespace.
func (c Client) SuspendedFor(ctx context.Context, cluster string) ([]Ref, error) {
	var all []Ref
	namespace, _, _ := strings.Cut(cluster, "/")
	for _, kind := range slices.Sorted(maps.Keys(versions)) {
		found, err := c.list(ctx, kind, func(o metav1.Object) bool { return slices.Contains(clustersOf(o), cluster) })
		if err != nil && !apierrors.IsForbidden(err) { // see MaySuspend
			return nil, err
		}
		for _, ref := range found {
			owner, err := c.Get(ctx, ref)
			if err != nil {
				return nil, err
			}
			if owner != nil && owner.lists(namespace, func(entry) bool { return true }) {
				all = append(all, ref)
			}
		}
	}
	return all, nil
}

func (c Client) list(ctx context.Context, kind string, matches func(metav1.Object) bool) (found []Ref, err error) {
	for next := ""; ; {
		page := &metav1.PartialObjectMetadataList{}
		page.SetGroupVersionKind(versions[kind].WithKind(kind + "List"))
		err := c.Reader.List(ctx, page, client.Limit(listPage), client.Continue(next))
		if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
			return nil, nil
		}
		if err != nil {
			return nil, fmt.Errorf("list %ss: %w", kind, err)
		}
		for i := range page.Items {
			if o := &page.Items[i]; matches(o) {
				found = append(found, Ref{kind, o.Namespace, o.Name})
			}
		}
		if next = page.Continue; next == "" {
			return found, nil
		}
	}
}

// Change writes the result of SuspendFor or ResumeFor, unless the owner changed since it was read.
func (c Client) Change(ctx context.Context, from, to Owner, options ...client.PatchOption) error {
	if from.Unstructured == to.Unstructured {
		return nil
	}
	patch := client.MergeFromWithOptions(from.Unstructured, client.MergeFromWithOptimisticLock{})
	if err := c.Writer.Patch(ctx, to.Unstructured, patch, append(options, client.FieldOwner(fieldManager))...); err != nil {
		return fmt.Errorf("change %s: %w", from.Ref(), err)
	}
	return nil
}

// MaySuspend returns a Forbidden error if Refloat could not suspend the owner, or could not find it
// again after the cluster is gone.
func (c Client) MaySuspend(ctx context.Context, owner Owner, cluster string) error {
	suspended := owner.SuspendFor(cluster)
	if len(suspended.Clusters()) == 0 {
		return nil // a user suspended it
	}
	if err := c.Change(ctx, owner, suspended, client.DryRunAll); err != nil && !apierrors.IsConflict(err) {
		return err
	}
	_, err := c.list(ctx, owner.GetKind(), func(metav1.Object) bool { return false })
	return err
}

// Reverted returns why a suspension would not last, and what to do; "" if it would.
func (c Client) Reverted(ctx context.Context, owner Owner) (string, error) {
	if slices.ContainsFunc(owner.suspendedBy(), isTool) && !owner.Suspended() {
		return "its manifest sets spec.suspend, which would undo a suspension. Remove that field from Git", nil
	}
	parent := metav1.GetControllerOf(owner)
	if parent == nil || parent.Kind != "ApplicationSet" {
		return "", nil
	}
	set, err := c.get(ctx, versions[Application], Ref{parent.Kind, owner.GetNamespace(), parent.Name})
	if err != nil || set == nil {
		return "", err
	}
	kept, _, _ := unstructured.NestedStringSlice(set.Object, "spec", "preservedFields", "annotations")
	if slices.Contains(kept, argoSkip) && slices.Contains(kept, keys.AnnotationSuspendedFor) {
		return "", nil
	}
	return fmt.Sprintf("%s would undo a suspension. Add %s and %s to its spec.preservedFields.annotations",
		set.Ref(), argoSkip, keys.AnnotationSuspendedFor), nil
}
