package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/manifests"
)

const (
	pageSize = 250
	// maxReads limits how often Take reads all objects.
	maxReads = 6
)

var definitionKind = apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition")

// Take reads a backup. It changes nothing, and does not pause clusters.
func (m *Management) Take(ctx context.Context) (*Backup, error) {
	uid, err := m.UID(ctx)
	if err != nil {
		return nil, err
	}
	progress, err := m.progress(ctx)
	if err != nil {
		return nil, err
	}
	if progress != nil && progress.Data[keyPhase] != phaseWritten {
		return nil, errors.New("a restore into this cluster is not finished; run 'refloat management restore' again")
	}
	k, err := m.kinds(ctx)
	if err != nil {
		return nil, err
	}
	b := &Backup{Format: format, TakenAt: m.Clock.Now().UTC().Truncate(time.Millisecond), Source: Source{UID: uid, Server: m.Server, CA: m.CA}}
	b.Objects, b.Unsettled, err = settle(func() ([]*object, error) { return m.read(ctx, k) })
	return b, err
}

// settle reads until two reads in a row have found the same objects in each namespace. Lists of several
// kinds are not atomic: one could have a Machine and another lack its infrastructure. A namespace that
// keeps changing is taken from the last read, so that it does not cost the others their backup.
func settle(read func() ([]*object, error)) (objects []*object, unsettled []string, err error) {
	var last map[string][]*object
	settled := map[string]bool{}
	for i := range maxReads {
		all, err := read()
		if err != nil {
			return nil, nil, err
		}
		now := byNamespace(all)
		unsettled = nil
		for namespace, found := range now {
			switch {
			case settled[namespace]:
			case slices.EqualFunc(last[namespace], found, func(a, b *object) bool { return a.GetUID() == b.GetUID() }):
				settled[namespace], objects = true, append(objects, found...)
			default:
				unsettled = append(unsettled, namespace)
			}
		}
		if last = now; i > 0 && len(unsettled) == 0 {
			break
		}
	}
	for _, namespace := range unsettled {
		objects = append(objects, last[namespace]...)
	}
	slices.Sort(unsettled)
	slices.SortFunc(objects, byName)
	return objects, unsettled, nil
}

func byNamespace(objects []*object) map[string][]*object {
	groups := map[string][]*object{}
	for _, o := range objects {
		groups[namespaceOf(o)] = append(groups[namespaceOf(o)], o)
	}
	return groups
}

// namespaceOf returns the namespace of an object. A Namespace belongs to itself.
func namespaceOf(o *object) string {
	if kindOf(o) == namespaceKind {
		return o.GetName()
	}
	return o.GetNamespace()
}

func byName(a, b *object) int {
	return cmp.Or(cmp.Compare(nameOf(a), nameOf(b)), cmp.Compare(a.GetUID(), b.GetUID()))
}

// UID returns the UID of the kube-system namespace, which identifies the cluster.
func (m *Management) UID(ctx context.Context) (types.UID, error) {
	system := &corev1.Namespace{}
	if err := m.Client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, system); err != nil {
		return "", fmt.Errorf("read namespace kube-system: %w", err)
	}
	return system.UID, nil
}

// kinds returns the kinds that can be in a backup, in their storage versions.
func (m *Management) kinds(ctx context.Context) (kinds, error) {
	definitions, err := m.list(ctx, definitionKind)
	if err != nil {
		return nil, err
	}
	k := kinds{}
	for _, builtIn := range []schema.GroupKind{namespaceKind, secretKind, configMapKind} {
		k[builtIn.WithVersion("v1")] = false
	}
	for _, d := range definitions {
		crd := manifests.ReadCRD(d.Object)
		if read, all := wanted(crd.Kind, d.GetLabels()); read && crd.Storage != "" {
			k[crd.Kind.WithVersion(crd.Storage)] = all
		}
	}
	return k, nil
}

// read returns the objects of a backup, sorted.
func (m *Management) read(ctx context.Context, k kinds) ([]*object, error) {
	var all []*object
	for kind := range k {
		objects, err := m.list(ctx, kind)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	chosen := choose(all, k)
	for _, o := range chosen {
		o.SetResourceVersion("")
		o.SetManagedFields(slices.DeleteFunc(o.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Subresource == "status" }))
		if !ours(o) {
			delete(o.Object, "status") // providers must be able to rebuild it, as after clusterctl move
		}
	}
	slices.SortFunc(chosen, byName)
	return chosen, nil
}

func (m *Management) list(ctx context.Context, kind schema.GroupVersionKind) ([]*object, error) {
	var all []*object
	for next := ""; ; {
		page := &unstructured.UnstructuredList{}
		page.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := m.Client.List(ctx, page, client.Limit(pageSize), client.Continue(next)); err != nil {
			return nil, fmt.Errorf("list %s: %w", kind.GroupKind(), err)
		}
		for i := range page.Items {
			all = append(all, &page.Items[i])
		}
		if next = page.GetContinue(); next == "" {
			return all, nil
		}
	}
}

// Changed returns a channel that receives when an object of a backup may have changed, or when a
// watch ended. Call it before Take, so that no change is missed. The watches end with ctx.
func (m *Management) Changed(ctx context.Context) (<-chan struct{}, error) {
	k, err := m.kinds(ctx)
	if err != nil {
		return nil, err
	}
	k[definitionKind] = false
	changed := make(chan struct{}, len(k))
	for kind := range k {
		list, listKind := &metav1.PartialObjectMetadataList{}, kind.GroupVersion().WithKind(kind.Kind+"List")
		list.SetGroupVersionKind(listKind)
		if err := m.Client.List(ctx, list, client.Limit(1)); err != nil {
			return nil, fmt.Errorf("list %s: %w", kind.GroupKind(), err)
		}
		list.SetGroupVersionKind(listKind)
		w, err := m.Client.Watch(ctx, list, &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.ResourceVersion}})
		if err != nil {
			return nil, fmt.Errorf("watch %s: %w", kind.GroupKind(), err)
		}
		go func() {
			defer w.Stop()
			select {
			case <-w.ResultChan():
				changed <- struct{}{}
			case <-ctx.Done():
			}
		}()
	}
	return changed, nil
}
