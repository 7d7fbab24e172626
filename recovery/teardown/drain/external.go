package drain

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/loss"
)

// served is a kind with external resources that the API server serves.
type served struct {
	schema.GroupVersionResource
	*kinds.ExternalKind
}

// name returns the kind as used in Ref.Kind.
func (s served) name() string { return s.GroupKind.Kind + "." + s.Group }

// externalObject is a custom object that represents an external resource, or that creates such objects. Only
// these fields are kept, because there may be thousands of objects.
type externalObject struct {
	Ref
	kind     *kinds.ExternalKind
	created  time.Time
	deleting bool
	// charged is true when a finalizer lets a controller delete the external resource first.
	charged bool
	// id is the external ID; empty when the object does not show it.
	id string
	// stays is the policy by which the resource remains after its object was deleted; empty for
	// none.
	stays string
	// disposable is true when an annotation marks the data as disposable.
	disposable bool
	// hurried is true when the machine no longer waits for its pods, or cannot be told so.
	hurried bool
	// owners has the UIDs of the objects that created it, among other values.
	owners []types.UID
	// claims is the kind and name of the object that it created, if that has no owner reference.
	claims string
}

// sideBySide limits how many kinds are read at the same time.
const sideBySide = 8

// externalKinds returns the served kinds that represent external resources.
func externalKinds(lists []*metav1.APIResourceList) []served {
	var out []served
	for _, list := range lists {
		gv, err := schema.ParseGroupVersion(list.GroupVersion)
		if err != nil {
			continue
		}
		for _, r := range list.APIResources {
			if strings.Contains(r.Name, "/") {
				continue
			}
			if kind := kinds.ExternalOf(schema.GroupKind{Group: gv.Group, Kind: r.Kind}, r.Categories); kind != nil {
				out = append(out, served{gv.WithResource(r.Name), kind})
			}
		}
	}
	return out
}

// readExternals lists the objects of the kinds. Kinds that cannot be listed are only recorded, so that
// a broken conversion webhook does not prevent the rest of the drain.
func (c Client) readExternals(ctx context.Context, out *Contents, all []served) error {
	if len(all) == 0 {
		return nil
	}
	namespaces, err := c.annotationsOfNamespaces(ctx)
	if err != nil {
		return err
	}
	var mu sync.Mutex
	group := errgroup.Group{}
	group.SetLimit(sideBySide)
	for _, kind := range all {
		group.Go(func() error {
			found, version, err := c.listExternals(ctx, kind, namespaces)
			mu.Lock()
			defer mu.Unlock()
			switch {
			case err == nil:
				out.externals = append(out.externals, found...)
				out.versions[kind.name()] = version
			case apierrors.IsForbidden(err), apierrors.IsMethodNotSupported(err), apierrors.IsInternalError(err):
				out.unread = append(out.unread, Entry{
					Kind:   string(kind.Type),
					ID:     "every " + kind.name(),
					Object: "CustomResourceDefinition " + kind.Resource + "." + kind.Group,
					Why:    "its objects could not be listed: " + reasonOf(err),
				})
			default:
				return fmt.Errorf("list %s: %w", kind.GroupResource(), err)
			}
			return nil
		})
	}
	return group.Wait()
}

func (c Client) listExternals(ctx context.Context, kind served, namespaces map[string]map[string]string) ([]externalObject, string, error) {
	var out []externalObject
	for next := ""; ; {
		part, err := c.Dynamic.Resource(kind.GroupVersionResource).List(ctx, metav1.ListOptions{Limit: page, Continue: next})
		if apierrors.IsNotFound(err) {
			return nil, "", nil
		}
		if err != nil {
			return nil, "", err
		}
		for i := range part.Items {
			out = append(out, externalObjectOf(&part.Items[i], kind, namespaces[part.Items[i].GetNamespace()]))
		}
		next = part.GetContinue()
		if next == "" || len(out) >= most {
			return out, part.GetResourceVersion(), nil
		}
	}
}

func externalObjectOf(o *unstructured.Unstructured, kind served, namespace map[string]string) externalObject {
	t := externalObject{
		Ref: refTo(kind.name(), o), kind: kind.ExternalKind, created: o.GetCreationTimestamp().Time,
		deleting: o.GetDeletionTimestamp() != nil, charged: len(o.GetFinalizers()) > 0,
		id: kind.ID.Text(o.Object), stays: kind.Stays(o, namespace),
		disposable: strings.TrimSpace(o.GetAnnotations()[loss.AnnotationDisposable]+namespace[loss.AnnotationDisposable]) != "",
	}
	t.Resource, t.DeadlineAnnotation = kind.GroupVersionResource, kind.DeadlineAnnotation
	until, err := time.Parse(time.RFC3339, o.GetAnnotations()[t.DeadlineAnnotation])
	t.hurried = t.DeadlineAnnotation == "" || err == nil && time.Until(until) <= hurryWithin
	for _, owner := range o.GetOwnerReferences() {
		t.owners = append(t.owners, owner.UID)
	}
	for _, value := range sortedmap.All(o.GetLabels()) { // kro has the UID of the owner in a label
		t.owners = append(t.owners, types.UID(value))
	}
	if made, _, _ := unstructured.NestedStringMap(o.Object, kind.Child.Fields()...); made["name"] != "" {
		t.claims = schema.FromAPIVersionAndKind(made["apiVersion"], made["kind"]).GroupKind().String() + " " + made["name"]
	}
	return t
}

// annotationsOfNamespaces may set policies for the objects in the namespaces.
func (c Client) annotationsOfNamespaces(ctx context.Context) (map[string]map[string]string, error) {
	var all []corev1.Namespace
	namespaceItems := func(l *corev1.NamespaceList) []corev1.Namespace { return l.Items }
	if _, err := into(&all, c.Kubernetes.CoreV1().Namespaces().List, namespaceItems)(ctx); err != nil {
		return nil, fmt.Errorf("list %ss: %w", kindNamespace, err)
	}
	out := make(map[string]map[string]string, len(all))
	for i := range all {
		out[all[i].Name] = all[i].Annotations
	}
	return out, nil
}

// Rights returns the permissions that a drain needs for the custom objects that it may delete, and for routes.
func Rights(lists []*metav1.APIResourceList) []rbacv1.PolicyRule {
	byGroup, hurried := map[string][]string{}, map[string]bool{}
	for _, kind := range externalKinds(lists) {
		byGroup[kind.Group] = append(byGroup[kind.Group], kind.Resource)
		hurried[kind.Group] = hurried[kind.Group] || kind.DeadlineAnnotation != ""
	}
	var out []rbacv1.PolicyRule
	for _, group := range slices.Sorted(maps.Keys(byGroup)) {
		resources := byGroup[group]
		slices.Sort(resources)
		verbs := []string{"list", "watch", "delete"}
		if hurried[group] {
			verbs = append(verbs, "patch")
		}
		out = append(out, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: slices.Compact(resources), Verbs: verbs})
	}
	for _, r := range routeKinds(lists) {
		out = append(out, rbacv1.PolicyRule{APIGroups: []string{r.Group}, Resources: []string{r.Resource}, Verbs: []string{"list"}})
	}
	return out
}
