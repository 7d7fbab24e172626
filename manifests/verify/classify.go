package verify

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Class describes why a live object exists. Findings and groups only contain objects that were
// not rendered.
type Class string

const (
	// Rendered objects are in the repository.
	Rendered Class = "Rendered"
	// Expected objects are listed by the caller, for example bootstrap Secrets.
	Expected Class = "Expected"
	// Derived objects were created for another object.
	Derived Class = "Derived"
	// System objects were created by Kubernetes or by the installer of the cluster.
	System Class = "System"
	// Extra objects are all others.
	Extra Class = "Extra"
)

// stray is a live object that was not rendered, with the fields that its class depends on.
type stray struct {
	id                  manifests.ID
	uid                 types.UID
	labels, annotations map[string]string
	generateName        string
	generation          int64
	managers            []string
	provisioner         string
	// role is the kind and the name of the role of a binding.
	role string
	// owned is true if it has owners, which do not explain it.
	owned bool
	// digests are those of its guarded fields, and subjects are those of a binding.
	digests  []string
	subjects []map[string]any
	live     *Live
}

// classifier collects the live objects, and finds out why each exists.
type classifier struct {
	*target
	inventory *inventoryCheck

	mu     sync.Mutex
	groups map[Group]Group
	strays []stray
	live   map[manifests.ID]*Live
	// owned are the objects that their owners create again.
	owned []manifests.ID
	// custom has a reference to each custom resource, by its UID.
	custom map[string]metav1.OwnerReference
}

func newClassifier(t *target) *classifier {
	return &classifier{
		target: t, inventory: newInventoryCheck(t.Expected),
		groups: map[Group]Group{}, live: map[manifests.ID]*Live{}, custom: map[string]metav1.OwnerReference{},
	}
}

// stray adds a live object of a list. whole is nil if only its metadata was read.
func (c *classifier) stray(r cluster.Resource, m *metav1.PartialObjectMetadata, whole *unstructured.Unstructured) {
	s := stray{
		id:     manifests.ID{Group: r.Group, Kind: r.Kind, Namespace: m.Namespace, Name: m.Name},
		labels: m.Labels, annotations: m.Annotations, generateName: m.GenerateName, generation: m.Generation,
		uid: m.UID, owned: len(m.OwnerReferences) > 0,
	}
	if whole != nil && controllers[r.Kind] == nil {
		s.provisioner, s.subjects = nested.String(whole.Object, "provisioner"), nested.Maps(whole.Object, "subjects")
		s.role = nested.String(whole.Object, "roleRef", "kind") + "/" + nested.String(whole.Object, "roleRef", "name")
		s.digests = digests(leavesOf(s.id.GroupKind(), whole.Object))
	}
	if c.Listing != nil && c.Listing.Read != nil {
		c.Listing.Read(r, m, whole)
	}
	for _, entry := range m.ManagedFields {
		if !slices.Contains(s.managers, entry.Manager) {
			s.managers = append(s.managers, entry.Manager)
		}
	}
	c.addInput(r, m)
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, rendered := c.rendered(s.id); rendered {
		c.listed(r, m, whole, Rendered, "it is in the repository")
		return
	}
	if c.ownersExplain(s, m.OwnerReferences) {
		// These are most objects, and they can be classified without the others.
		c.group(Derived, byOwner, s.id)
		c.owned = append(c.owned, s.id)
		c.listed(r, m, whole, Derived, byOwner)
		return
	}
	s.live = c.listed(r, m, whole, "", "")
	c.strays = append(c.strays, s)
}

// addInput remembers a custom resource, because what an operator creates from it may have its UID.
func (c *classifier) addInput(r cluster.Resource, o metav1.Object) {
	if uid := o.GetUID(); uid != "" && builtin.Lookup(r.GroupVersionKind().GroupKind()) == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.custom[string(uid)] = metav1.OwnerReference{APIVersion: r.GroupVersion().String(), Kind: r.Kind, Name: o.GetName(), UID: uid}
	}
}

// group counts an object that is not extra. The caller must hold the lock.
func (c *classifier) group(class Class, reason string, id manifests.ID) {
	key := Group{Class: class, Reason: reason}
	g := cmp.Or(c.groups[key], Group{Class: class, Reason: reason, Example: id})
	g.Count++
	if id.Compare(g.Example) < 0 {
		g.Example = id
	}
	c.groups[key] = g
}

func metadataOf(u *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{
		Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID(), Labels: u.GetLabels(), Annotations: u.GetAnnotations(),
		DeletionTimestamp: u.GetDeletionTimestamp(), Generation: u.GetGeneration(),
		GenerateName: u.GetGenerateName(), OwnerReferences: u.GetOwnerReferences(), ManagedFields: u.GetManagedFields()}
}

// sortOut classifies the strays when all objects are known.
func (c *classifier) sortOut() (extra []Finding, others []Group) {
	known := map[manifests.ID]bool{}
	for id := range c.index {
		known[id] = true
	}
	for _, s := range c.strays {
		known[s.id] = true
	}
	for _, id := range c.owned {
		known[id] = true
	}
	c.addSubscribed(known)
	makers := newMakers(c.Makers, known, c.strays)
	for _, l := range c.live {
		l.AppliedBy = makers.ofLive(l)
	}
	installed := installationsOf(c.objects)
	for _, s := range c.strays {
		class, reason := c.classify(s, makers)
		if class == Extra && c.generated(s.id, s.generateName) {
			class, reason = Expected, ofNameless
		}
		if class == Extra && c.ofProject(s.id) {
			class, reason = Derived, projectNamespace
		}
		if class == Extra && installed.explains(s) {
			class, reason = Derived, operatorCRD
		}
		if _, named := c.index[s.id]; named && class == Extra {
			reason = LeftAlone
		} else if input, found := c.inputOf(s, installed); found && class == Extra && reason == notInGit {
			class, reason = Derived, "an operator creates it from a "+input.Kind
			if s.live != nil {
				s.live.Owners = append(slices.Clip(s.live.Owners), input)
			}
		}
		if s.live != nil {
			_, s.live.Maker, _ = makers.find(s)
			s.live.Class, s.live.Reason = class, reason
		}
		if class == Extra {
			extra = append(extra, Finding{ID: s.id, Detail: reason + when(reason != LeftAlone, writtenBy(s))})
			continue
		}
		c.group(class, reason, s.id)
	}
	return extra, slices.SortedFunc(maps.Values(c.groups), func(a, b Group) int {
		return cmp.Or(strings.Compare(string(a.Class), string(b.Class)), strings.Compare(a.Reason, b.Reason))
	})
}

// UserRole returns the entry of Options.Expected that lets the accounts of users have a role, such as ClusterRole/view.
// Without a namespace, they have it in the whole cluster.
func UserRole(namespace, role string) manifests.ID {
	return manifests.ID{Kind: "UserRole", Namespace: namespace, Name: role}
}

// ofUser reports whether an object is labeled as the account of a user, or as a binding of an expected role only for it.
// The name of a binding is that of its account, a dot and more.
func ofUser(s stray, wanted map[manifests.ID]bool) bool {
	name, _, _ := strings.Cut(s.id.Name, ".")
	if s.labels[keys.LabelAccess] == "" || !strings.HasPrefix(name, manifests.UserAccountPrefix) {
		return false
	}
	if s.id.Group == rbacv1.GroupName && wanted[UserRole(s.id.Namespace, s.role)] {
		s.id = manifests.NewID(index.ServiceAccount, metav1.NamespaceSystem, name)
	}
	return s.id.Kind == "ServiceAccount" && ofRefloat(s)
}

// classify returns the class and reason of a stray. Where they rest on what the object says about
// itself, the inventory has to agree.
func (c *classifier) classify(s stray, makers *makers) (Class, string) {
	known := makers.known
	class, reason := classify(s, makers, c.inventory.expected)
	if class == Extra && s.owned {
		class, reason = Derived, byOwner
	}
	// The operators of OpenShift create objects all the time.
	_, always := ofOpenShift(s, known)
	if reason == byOwner || reason == addOn && len(s.digests) > 0 || class == System && !comesAndGoes(s) && always == "" {
		if extra := c.inventory.inventoried(s); extra != "" {
			return Extra, extra
		}
	}
	return class, reason
}

// Reasons that callers compare.
const (
	// BootstrapSecretByLabel is the reason for an object that only has the label of a bootstrap
	// Secret.
	BootstrapSecretByLabel = "bootstrap Secret of the run"
	// LeftAlone is the reason in a listing for an object that is in the repository but is
	// never written.
	LeftAlone = "the repository says not to apply it, so it is not recreated"
	// BornWithNamespace is the reason for objects that exist in every namespace.
	BornWithNamespace = "exists in every namespace"
)

const (
	notInGit    = "it is not in the repository"
	byOwner     = "owned by another object"
	addOn       = "a bootstrap Secret or an add-on"
	ofNameless  = "created from a rendered object with metadata.generateName"
	ownAccess   = "access of Refloat"
	operatorCRD = "a CRD that an operator creates"
)

// writtenBy returns the end of a finding, with who wrote the object, if this is recorded.
func writtenBy(s stray) string {
	return when(len(s.managers) > 0, "; written by "+strings.Join(s.managers, ", "))
}

// skipped reports whether a kind is not read. These are short-lived records and measurements,
// or views of other objects. All other listable kinds are read.
func skipped(gk schema.GroupKind) bool {
	if servesMetrics(gk.Group) || kinds.Of(gk).Transient {
		return true
	}
	switch gk.String() {
	case "Event", "Event.events.k8s.io", "ComponentStatus", "Lease.coordination.k8s.io",
		"LeaseCandidate.coordination.k8s.io", "StorageVersion.internal.apiserver.k8s.io",
		"CertificateSigningRequest.certificates.k8s.io", "IPAddress.networking.k8s.io":
		return true
	}
	return false
}

func servesMetrics(group string) bool { return strings.HasSuffix(group, "metrics.k8s.io") }

// accounts are the ServiceAccounts in kube-system that Refloat creates when it first needs them.
var accounts = []string{"refloat-applier", "refloat-verifier", "refloat-destroyer", "refloat-prober"}

// accountOf returns the account that an object is named after. The role refloat:applier belongs to refloat-applier.
func accountOf(id manifests.ID) string { return strings.Replace(id.Name, "refloat:", "refloat-", 1) }

// ofRefloat reports whether an object is labeled as an account, or as a role or binding only for it.
func ofRefloat(s stray) bool {
	other := func(subject map[string]any) bool {
		return subject["kind"] != "ServiceAccount" || subject["namespace"] != metav1.NamespaceSystem || subject["name"] != accountOf(s.id)
	}
	account := s.id == manifests.NewID(index.ServiceAccount, metav1.NamespaceSystem, s.id.Name)
	return s.labels[keys.LabelAccess] != "" && !slices.ContainsFunc(s.subjects, other) &&
		(account || s.id.Group == rbacv1.GroupName && s.id.Namespace == "")
}

// classify returns the class and reason of an object that is neither rendered nor owned.
func classify(s stray, makers *makers, wanted map[manifests.ID]bool) (Class, string) {
	known := makers.known
	switch {
	case wanted[s.id] && !strings.HasPrefix(s.id.Name, manifests.HubAccountPrefix):
		return Expected, addOn
	case s.labels[keys.LabelBootstrapSecret] != "" &&
		(s.id.Kind == "Secret" || s.id.Kind == "Namespace" || s.id == manifests.HookRecord()):
		return Expected, BootstrapSecretByLabel
	case ofRefloat(s) && (wanted[s.id] || slices.Contains(accounts, accountOf(s.id))):
		return Expected, ownAccess
	case ofUser(s, wanted):
		return Expected, "the access of a user, from refloat kubeconfig"
	case wanted[Klusterlet()] && ofKlusterlet(s):
		return Expected, "the agent of the hub"
	}
	if reason := cmp.Or(byKind(s, known), byProduct(s, known), ofOLM(s, known)); reason != "" {
		return Derived, reason
	}
	if class, reason := makers.explain(s); reason != "" {
		return class, reason
	}
	if reason := ofSystem(s); reason != "" {
		return System, reason
	}
	if class, reason := ofOpenShift(s, known); reason != "" {
		return class, reason
	}
	return Extra, notInGit
}

// listed adds a live object to the listing. It returns nil if there is no listing. The
// caller must hold the lock.
func (c *classifier) listed(
	r cluster.Resource,
	m *metav1.PartialObjectMetadata,
	whole *unstructured.Unstructured,
	class Class,
	reason string,
) *Live {
	if c.Listing == nil {
		return nil
	}
	l := &Live{
		ID:  manifests.ID{Group: r.Group, Kind: r.Kind, Namespace: m.Namespace, Name: m.Name},
		UID: m.UID, Deleting: m.DeletionTimestamp != nil,
		Class: class, Reason: reason, Labels: m.Labels, Annotations: m.Annotations, Owners: m.OwnerReferences, Categories: r.Categories,
	}
	for _, entry := range m.ManagedFields {
		if entry.Subresource == "status" {
			continue
		}
		l.Writers = append(l.Writers, writerOf(entry))
		if ByHand(entry.Manager) {
			l.manualManagers = append(l.manualManagers, entry)
		}
	}
	if c.wants(r) && (c.Listing.Keep == nil || c.Listing.Keep(whole)) {
		l.Object = whole
	}
	c.live[l.ID] = l // a resumed list can contain objects twice
	return l
}

// wants reports whether the listing needs all fields of a kind.
func (c *classifier) wants(r cluster.Resource) bool {
	return c.Listing != nil && c.Listing.Whole != nil && c.Listing.Whole(r.GroupVersionKind().GroupKind(), r.Categories)
}

// tellListing passes the sorted objects to Listing.Each.
func (c *classifier) tellListing() {
	if c.Listing == nil || c.Listing.Each == nil {
		return
	}
	for _, id := range slices.SortedFunc(maps.Keys(c.live), manifests.ID.Compare) {
		c.Listing.Each(*c.live[id])
	}
}

// ownersExplain reports whether the owners of an object can have created it. Kubernetes creates no other
// workloads, and no roles or webhooks. What the controller of a custom resource creates is unknown.
func (c *classifier) ownersExplain(s stray, owners []metav1.OwnerReference) bool {
	id := s.id
	// A kubelet never runs a mirror pod: it only stands for a file on its node.
	mirror := id.GroupKind().String() == "Pod" && s.annotations[corev1.MirrorPodAnnotationKey] != ""
	powerful := len(guarded(id.GroupKind())) > 0 || id.Group == "admissionregistration.k8s.io" || id.Group == "apiregistration.k8s.io"
	return slices.ContainsFunc(owners, func(o metav1.OwnerReference) bool {
		if !powerful || mirror && o.Kind == "Node" || o.Controller != nil && *o.Controller && slices.Contains(controllers[id.Kind], o.Kind) {
			return true
		}
		kind := schema.FromAPIVersionAndKind(o.APIVersion, o.Kind)
		_, served := c.kinds.Lookup(kind)
		return served && builtin.Lookup(kind.GroupKind()) == nil
	})
}
