package install

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	fieldManager      = "refloat-install"
	managedByLabel    = "app.kubernetes.io/managed-by"
	versionAnnotation = "refloat.dev/version"

	kindClaim      = "PersistentVolumeClaim"
	kindDefinition = "CustomResourceDefinition"
	kindDeployment = "Deployment"
	kindNamespace  = "Namespace"
)

// Installer changes the installation on one cluster. All its methods can be repeated after a failure.
type Installer struct {
	Client client.WithWatch
	// DryRun reports the changes and makes none.
	DryRun bool
	// Timeout limits each wait.
	Timeout time.Duration
	// Changed is called for each object that is created, configured or deleted.
	Changed func(object, change string)
	// Say is called with progress and warnings.
	Say func(message string)
}

func nameOf(u *unstructured.Unstructured) string {
	return u.GetKind() + " " + path.Join(u.GetNamespace(), u.GetName())
}

// absent reports whether an error means that an object or its kind does not exist.
func absent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }

func reference(kind schema.GroupVersionKind, namespace, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

func listOf(kind schema.GroupVersionKind) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	return list
}

// get returns the live object; nil if it does not exist.
func (i *Installer) get(ctx context.Context, u *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	live := reference(u.GroupVersionKind(), "", "")
	switch err := i.Client.Get(ctx, client.ObjectKeyFromObject(u), live); {
	case absent(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", nameOf(u), err)
	}
	return live, nil
}

// existing returns the live objects of those that exist.
func (i *Installer) existing(ctx context.Context, objects []*unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	var found []*unstructured.Unstructured
	for _, u := range objects {
		live, err := i.get(ctx, u)
		if err != nil {
			return nil, err
		}
		if live != nil {
			found = append(found, live)
		}
	}
	return found, nil
}

// each visits the objects of a kind in all namespaces, page by page. A kind that is not served has none.
func (i *Installer) each(ctx context.Context, kind schema.GroupKind, visit func(*unstructured.Unstructured) error, options ...client.ListOption) error {
	mapping, err := i.Client.RESTMapper().RESTMapping(kind)
	for next := ""; err == nil; {
		page := listOf(mapping.GroupVersionKind)
		if err = i.Client.List(ctx, page, append(options, client.Limit(200), client.Continue(next))...); err != nil {
			break
		}
		for n := range page.Items {
			if err := visit(&page.Items[n]); err != nil {
				return err
			}
		}
		if next = page.GetContinue(); next == "" {
			return nil
		}
	}
	if absent(err) {
		return nil
	}
	return fmt.Errorf("list the objects of kind %s: %w", kind.Kind, err)
}

// owned returns the live objects that belong to Refloat, in the order in which to delete them: those
// that this version can install, and those that any version installed. It returns no namespaces,
// because they can contain Clusters, and not the claim with the recovery points.
func (i *Installer) owned(ctx context.Context, current *Installation) ([]*unstructured.Unstructured, error) {
	shipped, err := everything(current)
	if err != nil {
		return nil, err
	}
	found, err := i.existing(ctx, shipped)
	if err != nil {
		return nil, err
	}
	listed := map[schema.GroupKind]bool{}
	for _, u := range shipped {
		kind := u.GroupVersionKind().GroupKind()
		if listed[kind] {
			continue
		}
		listed[kind] = true
		err := i.each(ctx, kind, func(live *unstructured.Unstructured) error {
			// A user's copy of an object has the label too, but not the field manager.
			if slices.ContainsFunc(live.GetManagedFields(), func(f metav1.ManagedFieldsEntry) bool { return f.Manager == fieldManager }) {
				found = append(found, without([]*unstructured.Unstructured{live}, found)...)
			}
			return nil
		}, client.MatchingLabels{managedByLabel: "refloat"})
		if err != nil {
			return nil, err
		}
	}
	deploy.Sort(found)
	slices.Reverse(found)
	return found, nil
}

// everything returns the objects of all parts, without namespaces and claims.
func everything(current *Installation) ([]*unstructured.Unstructured, error) {
	options := deploy.Options{AnyProvider: true, GitOps: true, ChangedBy: true, NetworkPolicy: true}
	if current != nil {
		options.Namespace = current.Namespace
	}
	objects, err := deploy.Objects(options)
	if err == nil && current != nil && current.WatchNamespace != "" {
		var more []*unstructured.Unstructured
		options.WatchNamespace = current.WatchNamespace
		more, err = deploy.Objects(options)
		objects = append(objects, without(more, objects)...)
	}
	return slices.DeleteFunc(slices.DeleteFunc(objects, is(kindNamespace)), is(kindClaim)), err
}

func is(kind string) func(*unstructured.Unstructured) bool {
	return func(u *unstructured.Unstructured) bool { return u.GetKind() == kind }
}

// remove deletes live objects, but not others that have replaced them.
func (i *Installer) remove(ctx context.Context, objects ...*unstructured.Unstructured) error {
	for _, u := range objects {
		if !i.DryRun {
			if err := i.Client.Delete(ctx, u, client.Preconditions{UID: new(u.GetUID())}); err != nil && !absent(err) {
				return fmt.Errorf("delete %s: %w", nameOf(u), err)
			}
		}
		i.Changed(nameOf(u), "deleted")
	}
	return nil
}

// awaitObject waits until done accepts an object, which is nil if it does not exist.
func (i *Installer) awaitObject(ctx context.Context, u *unstructured.Unstructured, what string, done func(*unstructured.Unstructured) bool) error {
	return i.await(ctx, u.GroupVersionKind(), what, func(items []unstructured.Unstructured) bool {
		if len(items) == 0 {
			return done(nil)
		}
		return done(&items[0])
	}, client.InNamespace(u.GetNamespace()), client.MatchingFields{"metadata.name": u.GetName()})
}

// await lists objects after each change until done accepts them.
func (i *Installer) await(ctx context.Context, kind schema.GroupVersionKind, what string, done func([]unstructured.Unstructured) bool, options ...client.ListOption) error {
	ctx, cancel := context.WithTimeout(ctx, i.Timeout)
	defer cancel()
	var err error
	for err == nil {
		list := listOf(kind)
		if err = i.Client.List(ctx, list, options...); err != nil {
			break
		}
		if done(list.Items) {
			return nil
		}
		err = i.nextChange(ctx, list, options)
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("timed out after %s waiting for %s", text.Duration(i.Timeout), what)
	}
	return fmt.Errorf("wait for %s: %w", what, err)
}

func (i *Installer) nextChange(ctx context.Context, list *unstructured.UnstructuredList, options []client.ListOption) error {
	since := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.GetResourceVersion()}}
	w, err := i.Client.Watch(ctx, list, append(options, since)...)
	if err != nil {
		return err
	}
	defer w.Stop()
	if event := <-w.ResultChan(); event.Type == watch.Error {
		if err := apierrors.FromObject(event.Object); !apierrors.IsResourceExpired(err) {
			return err
		}
	}
	return ctx.Err()
}
