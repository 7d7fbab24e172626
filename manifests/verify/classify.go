package verify

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds"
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
	labels, annotations map[string]string
	generateName        string
	generation          int64
	managers            []string
	provisioner         string
	// owned is true if it has owners, which do not explain it.
	owned bool
	// digests are those of its guarded fields, and subjects are those of a binding.
	digests  []string
	subjects []map[string]any
	live     *Live
}

// stray adds a live object of a list. whole is nil if only its metadata was read.
func (v *verifier) stray(r cluster.Resource, m *metav1.PartialObjectMetadata, whole *unstructured.Unstructured) {
	s := stray{
		id:     manifests.ID{Group: r.Group, Kind: r.Kind, Namespace: m.Namespace, Name: m.Name},
		labels: m.Labels, annotations: m.Annotations, generateName: m.GenerateName, generation: m.Generation,
		owned: len(m.OwnerReferences) > 0,
	}
	if whole != nil && controllers[r.Kind] == nil {
		s.provisioner, s.subjects = nested.String(whole.Object, "provisioner"), nested.Maps(whole.Object, "subjects")
		s.digests = digests(leavesOf(s.id.GroupKind(), whole.Object))
	}
	for _, entry := range m.ManagedFields {
		if !slices.Contains(s.managers, entry.Manager) {
			s.managers = append(s.managers, entry.Manager)
		}
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if _, rendered := v.rendered(s.id); rendered {
		v.listed(r, m, whole, Rendered, "it is in the repository")
		return
	}
	if v.ownersExplain(s, m.OwnerReferences) {
		// These are most objects, and they can be classified without the others.
		v.group(Derived, byOwner, s.id)
		if isMaker(s.id) {
			v.ownedMakers = append(v.ownedMakers, s.id)
		}
		v.listed(r, m, whole, Derived, byOwner)
		return
	}
	s.live = v.listed(r, m, whole, "", "")
	v.strays = append(v.strays, s)
}

// rendered returns the index of the rendered object with this ID. In a listing, objects that
// are never written do not count, because the listing shows what comes back. Hooks that do
// not run in a rebuild still count.
func (v *verifier) rendered(id manifests.ID) (i int, ok bool) {
	i, ok = v.index[id]
	if !ok || v.Listing == nil {
		return i, ok
	}
	rules := v.objects[i].Rules
	return i, rules == nil || rules.Write != manifests.WriteNever || rules.Hook != nil
}

// group counts an object that is not extra. The caller must hold the lock.
func (v *verifier) group(class Class, reason string, id manifests.ID) {
	key := Group{Class: class, Reason: reason}
	g, ok := v.groups[key]
	if !ok {
		g = Group{Class: class, Reason: reason, Example: id}
	}
	g.Count++
	if id.Compare(g.Example) < 0 {
		g.Example = id
	}
	v.groups[key] = g
}

func metadataOf(u *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{
		Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID(), Labels: u.GetLabels(), Annotations: u.GetAnnotations(),
		DeletionTimestamp: u.GetDeletionTimestamp(), Generation: u.GetGeneration(),
		GenerateName: u.GetGenerateName(), OwnerReferences: u.GetOwnerReferences(), ManagedFields: u.GetManagedFields(),
	}}
}

// sortOut classifies the strays when all objects are known.
func (v *verifier) sortOut() {
	known := map[manifests.ID]bool{}
	for id := range v.index {
		known[id] = true
	}
	for _, s := range v.strays {
		known[s.id] = true
	}
	for _, id := range v.ownedMakers {
		known[id] = true
	}
	v.addSubscribed(known)
	makers := newMakers(v.Makers, known, v.strays)
	for _, l := range v.live {
		l.AppliedBy = makers.ofLive(l)
	}
	installed := installationsOf(v.objects)
	for _, s := range v.strays {
		class, reason := v.classify(s, makers)
		if class == Extra && v.generated(s.id, s.generateName) {
			class, reason = Expected, ofNameless
		}
		if class == Extra && v.ofProject(s.id) {
			class, reason = Derived, projectNamespace
		}
		if class == Extra && installed.explains(s) {
			class, reason = Derived, operatorCRD
		}
		if _, named := v.index[s.id]; named && class == Extra {
			reason = LeftAlone
		}
		if s.live != nil {
			_, s.live.Maker, _ = makers.find(s)
			s.live.Class, s.live.Reason = class, reason
		}
		if class == Extra {
			v.report.Extra = append(v.report.Extra, Finding{ID: s.id, Detail: reason + when(reason != LeftAlone, writtenBy(s))})
			continue
		}
		v.group(class, reason, s.id)
	}
	v.report.Others = slices.SortedFunc(maps.Values(v.groups), func(a, b Group) int {
		return cmp.Or(strings.Compare(string(a.Class), string(b.Class)), strings.Compare(a.Reason, b.Reason))
	})
}

// ofUser reports whether an object is labeled as the account of a user, or as a binding only for it. The
// name of a binding is that of its account, a dot and more.
func ofUser(s stray) bool {
	name, _, _ := strings.Cut(s.id.Name, ".")
	if s.labels[keys.LabelAccess] == "" || !strings.HasPrefix(name, manifests.UserAccountPrefix) {
		return false
	}
	if s.id.Group == rbacv1.GroupName && strings.HasSuffix(s.id.Kind, "RoleBinding") {
		s.id = manifests.ID{Kind: "ServiceAccount", Namespace: metav1.NamespaceSystem, Name: name}
	}
	return s.id.Kind == "ServiceAccount" && ofRefloat(s)
}

// classify returns the class and reason of a stray. Where they rest on what the object says about
// itself, the inventory has to agree.
func (v *verifier) classify(s stray, makers *makers) (Class, string) {
	known := makers.known
	class, reason := classify(s, makers, v.expected)
	if class == Extra && s.owned {
		class, reason = Derived, byOwner
	}
	// The operators of OpenShift create objects all the time.
	_, always := ofOpenShift(s, known)
	if reason == byOwner || reason == addOn && len(s.digests) > 0 || class == System && !comesAndGoes(s) && always == "" {
		if extra := v.inventoried(s); extra != "" {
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
	account := s.id == manifests.ID{Kind: "ServiceAccount", Namespace: metav1.NamespaceSystem, Name: s.id.Name}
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
	case ofUser(s):
		return Expected, "the access of a user, from refloat kubeconfig"
	case wanted[Klusterlet()] && ofKlusterlet(s):
		return Expected, "the agent of the hub"
	}
	if reason := derivedFrom(s, known); reason != "" {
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
	return Extra, "it is not in the repository"
}
