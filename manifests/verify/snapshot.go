package verify

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// mostLive limits the objects that are read from one cluster of a comparison.
const mostLive = 500_000

// snapshot contains the live objects of one cluster of a comparison.
type snapshot struct {
	*verifier
	name, version string
	resources     map[schema.GroupKind]cluster.Resource
	// records are the managedFields of the objects that have rules about ignored fields.
	records map[manifests.ID][]metav1.ManagedFieldsEntry
	count   atomic.Int64
}

func newSnapshot(side Side, client *cluster.Client) *snapshot {
	s := &snapshot{name: side.Name, resources: map[schema.GroupKind]cluster.Resource{}, records: map[manifests.ID][]metav1.ManagedFieldsEntry{}}
	listing := &Listing{Whole: func(schema.GroupKind, []string) bool { return true }, Keep: s.keeps}
	o := Options{Simulated: side.Simulated, Expected: side.Expected, Inventory: side.Inventory, Confidential: side.Confidential, Listing: listing}
	o.Makers = side.Makers
	s.verifier = newVerifier(side.Objects, o.withDefaults(), client)
	return s
}

// keeps reports whether the fields of an object stay in memory. Most objects have an owner and are
// not compared. Secrets are needed to hide their values elsewhere, except Helm's large records.
func (s *snapshot) keeps(u *unstructured.Unstructured) bool {
	id := manifests.IDOf(u)
	if _, rendered := s.index[id]; rendered {
		return true
	}
	if id.GroupKind() == cluster.Secret {
		return !strings.HasPrefix(id.Name, helmRecord)
	}
	return len(u.GetOwnerReferences()) == 0 || id.Kind == "ConfigMap" // for a Fingerprint
}

// open finds the version and the kinds of the cluster.
func (s *snapshot) open(ctx context.Context) error {
	if err := s.openInventory(ctx); err != nil {
		return err
	}
	s.version = s.report.Inventory.Version
	if err := s.discover(ctx); err != nil {
		return err
	}
	for _, r := range s.kinds.Preferred() {
		if gk := r.GroupVersionKind().GroupKind(); r.Listable && !skipped(gk) {
			s.resources[gk] = r
		}
	}
	return s.indexAll()
}

// alignVersions makes both clusters read a kind in the same version, if one serves the preferred
// version of the other.
func alignVersions(a, b *snapshot) {
	for gk, inA := range a.resources {
		inB, ok := b.resources[gk]
		if !ok {
			continue
		}
		if r, ok := b.kinds.Lookup(inA.GroupVersionKind()); ok {
			b.resources[gk] = r
		} else if r, ok := a.kinds.Lookup(inB.GroupVersionKind()); ok {
			a.resources[gk] = r
		}
	}
}

// list reads and classifies all objects.
func (s *snapshot) list(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for _, r := range s.resources {
		s.spawn(group, func() error {
			_, err := s.client.List(ctx, r, func(u *unstructured.Unstructured) error {
				if s.count.Add(1) > mostLive {
					return fmt.Errorf("the cluster has more than %d objects", mostLive)
				}
				s.add(r, *u)
				return nil
			})
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	s.sortOut()
	return nil
}

// add takes the object by value, because a pointer would keep its whole page in memory.
func (s *snapshot) add(r cluster.Resource, u unstructured.Unstructured) {
	id, head := manifests.IDOf(&u), headOf(&u)
	i, rendered := s.rendered(id)
	switch {
	case !rendered:
		head = metadataOf(&u)
	case len(ignoreRules(s.objects[i])) > 0:
		s.mu.Lock()
		s.records[id] = u.GetManagedFields()
		s.mu.Unlock()
	}
	normalize(&u)
	s.stray(r, head, &u)
}

// normalize removes what the API server records about each object, and sorts its finalizers.
func normalize(u *unstructured.Unstructured) {
	for _, field := range always {
		unstructured.RemoveNestedField(u.Object, field.path...)
	}
	if finalizers := u.GetFinalizers(); len(finalizers) > 1 {
		u.SetFinalizers(slices.Sorted(slices.Values(finalizers)))
	}
}

// load reads the fields of an object that were not kept, because only the other cluster selects it.
func (s *snapshot) load(ctx context.Context, id manifests.ID) error {
	l := s.live[id]
	if l == nil || l.Object != nil {
		return nil
	}
	u, err := s.client.Get(ctx, s.resources[id.GroupKind()], id.Namespace, id.Name)
	if err != nil {
		return fmt.Errorf("cluster %s: read %s: %w", s.name, id, err)
	}
	normalize(u)
	l.Object = u
	return nil
}

// inGit returns the rendered object with this ID. Its Unstructured is nil if there is none.
func (s *snapshot) inGit(id manifests.ID) manifests.Object {
	if i, ok := s.index[id]; ok {
		return s.objects[i]
	}
	return manifests.Object{}
}

// describesOperator reports whether an object is a CRD or the ClusterServiceVersion of an operator
// from OLM. The same Subscription can lead to different versions.
func describesOperator(l *Live) bool {
	_, definition := definedGroup(l.ID)
	return l.Reason == byOLM && (definition || l.ID.GroupKind() == openshift.ClusterServiceVersion && l.Labels[copiedFrom] == "")
}

// declared reports whether an object is configuration, and so must be the same in both clusters.
// Other objects follow from these, or from the nodes.
func declared(l *Live) bool {
	switch l.Class {
	case Expected:
		return (l.Reason != ownAccess || len(l.manualManagers) > 0) && l.Reason != ofNameless && l.ID != manifests.HookRecord()
	case Derived:
		return l.byTool || l.Reason == operatorCRD || l.Reason == projectNamespace || describesOperator(l)
	case System:
		return len(l.manualManagers) > 0 && !systemKinds[l.ID.GroupKind().String()] || editedAccount(l)
	}
	return l.ID != manifests.HookRecord()
}

// editedAccount reports whether an object is a default ServiceAccount with settings. Kubernetes creates
// it with only a name, and the API server then records no writers. OpenShift adds generated Secrets.
func editedAccount(l *Live) bool {
	if l.Reason != BornWithNamespace || l.ID.Kind != "ServiceAccount" || l.Object == nil || len(l.Writers) > 0 {
		return false
	}
	o := l.Object.Object
	return len(l.Labels)+len(l.Annotations) > 0 || o["automountServiceAccountToken"] != nil || o["imagePullSecrets"] != nil && o["secrets"] == nil
}

// installedKinds are kinds whose built-in objects have the same names in all clusters of one version
// and one distribution.
var installedKinds = map[string]bool{
	"ClusterRole.rbac.authorization.k8s.io": true, "ClusterRoleBinding.rbac.authorization.k8s.io": true,
	"StorageClass.storage.k8s.io": true, "Deployment.apps": true, "DaemonSet.apps": true,
}

// removedFrom reports whether another cluster of the same version lacks a built-in object, such as the
// default StorageClass or kube-proxy. A deletion leaves no record of its user.
func (s *snapshot) removedFrom(other *snapshot, l *Live) bool {
	return l.Class == System && installedKinds[l.ID.GroupKind().String()] && s.version == other.version && other.live[l.ID] == nil
}
