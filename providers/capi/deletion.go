package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/owners"
)

// Prove returns everything on the management cluster that is deleted with an observed cluster, if
// all of it belongs to the plan and no other cluster or plan uses it. Otherwise it returns a RefusedError for
// the first object of which that is not certain, or a ForeignError for the Cluster. m is the cluster
// path; nil if it is unknown. Prove changes nothing. Delete and Discard make the same proof.
//
// It reads the kinds of Cluster API and its providers, Secrets, ConfigMaps, plans, and the objects of m.
func (c *Clusters) Prove(ctx context.Context, obs Observation, m *Manifests) (Deletion, error) {
	s, err := c.snapshot(ctx, obs.Namespace, m)
	if err != nil {
		return nil, err
	}
	deleted := s.cascade(obs.Name, m)
	deletion, err := deleted.prove()
	if err != nil {
		return nil, err
	}
	if obs.Foreign != nil {
		return nil, obs.Foreign
	}
	if err := c.sparesPlans(ctx, obs.Namespace, deleted, deletion); err != nil {
		return nil, err
	}
	return deletion, nil
}

// Ownership is why a plan may delete an object.
type Ownership string

const (
	// Created means that a run of the plan created the object.
	Created Ownership = "created"
	// HandedOver means that a user adopted the object or its Cluster, or keeps it in Git.
	HandedOver Ownership = "handed over"
	// Derived means that the object was made for the Cluster after its creation, as Machines are.
	Derived Ownership = "derived"
)

// DeletedObject is an object on the management cluster that is deleted with a cluster.
type DeletedObject struct {
	Kind, Name string
	Ownership  Ownership
}

// Deletion lists everything that is deleted with a cluster: the Cluster, then the rest by kind and name.
type Deletion []DeletedObject

// MaxSummary is the maximum number of entries of Deletion.Summary.
const MaxSummary = 24

// Summary names the objects for users. It counts the derived ones by kind, because a large cluster
// has thousands.
func (d Deletion) Summary() []string {
	var entries []string
	derived := map[string]int{}
	for _, o := range d {
		if o.Ownership == Derived {
			derived[o.Kind]++
		} else {
			entries = append(entries, fmt.Sprintf("%s %s (%s)", o.Kind, o.Name, o.Ownership))
		}
	}
	for _, o := range d {
		switch count := derived[o.Kind]; {
		case o.Ownership != Derived || count == 0:
		case count == 1:
			entries = append(entries, fmt.Sprintf("%s %s (%s)", o.Kind, o.Name, Derived))
		default:
			entries, derived[o.Kind] = append(entries, fmt.Sprintf("%d objects of kind %s (%s)", count, o.Kind, Derived)), 0
		}
	}
	if more := len(entries) - MaxSummary + 1; more > 1 {
		entries = append(entries[:MaxSummary-1], fmt.Sprintf("%d more", more))
	}
	return entries
}

// prove returns what is deleted with the cluster, or a RefusedError for the first object
// that is not provably the plan's alone (design rule 16).
func (c *cascade) prove() (Deletion, error) {
	users := c.users()
	var deletion Deletion
	for _, o := range c.sorted() {
		if other := c.otherCluster(o); other != "" {
			return nil, c.refusal(o, v1beta1.ReasonNotOwned, "it belongs to Cluster "+other, c.release(o))
		}
		if other := c.otherOwner(o); other != nil {
			return nil, c.refusal(o, v1beta1.ReasonObjectInUse, other.String()+" owns it, too", fmt.Sprintf(
				"two clusters cannot share it, so correct the wrong reference, "+
					"and remove that Cluster from metadata.ownerReferences (kubectl edit %s %s -n %s)", o.resource(), o.Name, o.Namespace))
		}
		if o.external() {
			return nil, c.refusal(o, v1beta1.ReasonNotOwned, "Refloat could not create it again",
				"remove what ties it to the Cluster, such as spec.clusterName, and "+c.release(o))
		}
		ownership := c.ownership(o)
		if ownership == "" {
			return nil, c.refusal(o, v1beta1.ReasonNotOwned, "the plan did not create it and could not create it again",
				fmt.Sprintf("%s; or allow its deletion: %s", c.release(o), adoptCommand(o.resource(), o.Namespace, o.Name, o.UID)))
		}
		user, err := c.userOf(o, ownership, users)
		if err != nil {
			return nil, err
		}
		if user != nil {
			return nil, c.refusal(o, v1beta1.ReasonObjectInUse, user.String()+" uses it", c.share(o))
		}
		deletion = append(deletion, DeletedObject{Kind: o.kind.Kind, Name: o.Name, Ownership: ownership})
	}
	return deletion, nil
}

// otherCluster returns the name of another Cluster that an object belongs to, or "". The labels of one
// that the plan created do not count: Cluster API changes them for any Cluster that refers to it.
// Neither does a drill's cluster, for which an add-on of this one may have made an object.
func (c *cascade) otherCluster(o *object) string {
	for _, name := range o.clusters() {
		if name != c.name && !c.created[o.UID] && !ThrowAway(name) {
			return name
		}
	}
	return ""
}

// otherOwner returns another Cluster that owns an object; nil if there is none. Cluster API adds an
// owner for each Cluster that refers to the object, and deletes it with the first of them. Source:
// ensureOwnerRefAndLabel in the Cluster controller of v1.14.2.
func (c *cascade) otherOwner(o *object) *object {
	if c.referrers[o.UID] == nil {
		return nil // the garbage collector deletes it only with its last owner
	}
	for _, ref := range o.OwnerReferences {
		if owner := c.byUID[ref.UID]; owner != nil && owner.kind == clusterKind && owner != c.cluster {
			return owner
		}
	}
	return nil
}

// serverSkew is how much the clocks of two API servers may differ.
const serverSkew = 5 * time.Second

// ownership returns why the plan may delete an object; empty if nothing shows that it may.
func (c *cascade) ownership(o *object) Ownership {
	switch {
	case o.adopted():
		return HandedOver
	case o == c.cluster, c.created[o.UID], o.abandonedBy(c.name), c.cluster == nil && o.createdFor(c.name):
		return Created
	case c.pathOf(o) != nil:
		return HandedOver
	case c.derived(o):
		return Derived
	case c.cluster != nil && c.created == nil, c.appliedAgain(o):
		return HandedOver
	}
	return ""
}

// appliedAgain reports whether Flux or Argo CD creates an object again that belongs to no cluster, such
// as a template that Cluster API deletes with its last user.
func (c *cascade) appliedAgain(o *object) bool {
	return c.referrers[o.UID] == nil && len(o.clusters()) == 0 && owners.Of(o) != owners.Ref{}
}

// derived reports whether an object was made for the Cluster. An owner reference alone does not show
// that, because controllers also add one to objects that they find.
func (c *cascade) derived(o *object) bool {
	if c.cluster == nil || o.CreationTimestamp.Add(serverSkew).Before(c.cluster.CreationTimestamp.Time) {
		return false
	}
	return len(o.clusters()) > 0 ||
		slices.ContainsFunc(o.OwnerReferences, func(ref metav1.OwnerReference) bool { return c.deleted[ref.UID] != nil })
}

// users returns, for the name of each deleted object, the objects that refer to it, stay and are not part of this
// cluster. A drill's cluster is no user, because it is deleted anyway.
func (c *cascade) users() map[objectName][]*object {
	users, names := map[objectName][]*object{}, map[objectName]bool{}
	for _, o := range c.deleted {
		names[o.name()] = true
	}
	isDeleted := func(ref reference) bool { return names[ref.objectName] }
	for _, o := range c.objects {
		ownOrThrowAway := func(of string) bool { return of == c.name || ThrowAway(of) }
		if !slices.ContainsFunc(o.references, isDeleted) || c.deleted[o.UID] != nil || c.orphaned(o) ||
			slices.ContainsFunc(o.clusters(), ownOrThrowAway) {
			continue
		}
		for _, ref := range o.references {
			// A binding only records the resources that its sets applied.
			records := o.kind.Kind == resourceSetKind+"Binding"
			if !records && cmp.Or(ref.namespace, o.Namespace) == o.Namespace {
				users[ref.objectName] = append(users[ref.objectName], o)
			}
		}
	}
	return users
}

// userOf returns an object that stays and needs o; nil if there is none. Shared objects may name
// what the next cluster has again, such as the kubeconfig.
func (c *cascade) userOf(o *object, ownership Ownership, users map[objectName][]*object) (*object, error) {
	if o == c.cluster {
		return nil, nil
	}
	for _, user := range users[o.name()] {
		if !c.comesBack(DeletedObject{Kind: o.kind.Kind, Name: o.Name, Ownership: ownership}) || len(user.clusters()) > 0 {
			return user, nil
		}
	}
	return c.selectedBy(o)
}

// comesBack reports whether controllers create an object again for the next cluster. A user may also create a
// Secret or ConfigMap after the Cluster, so only the names that providers generate for one of its objects count.
func (c *cascade) comesBack(o DeletedObject) bool {
	if o.Ownership != Derived || o.Kind != "Secret" && o.Kind != "ConfigMap" {
		return o.Ownership == Derived
	}
	for _, of := range c.deleted {
		if suffix, named := strings.CutPrefix(o.Name, of.Name); named && inClusterAPI(of.kind.Group) && slices.Contains(known.generated, suffix) {
			return true
		}
	}
	return false
}

// selectedBy returns another Cluster that an add-on selects; nil if there is none.
func (c *cascade) selectedBy(addOn *object) (*object, error) {
	raw, selects := addOn.spec["clusterSelector"].(map[string]any)
	if !selects {
		return nil, nil
	}
	written := &metav1.LabelSelector{}
	var selector labels.Selector
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(raw, written)
	if err == nil {
		selector, err = metav1.LabelSelectorAsSelector(written)
	}
	if err != nil {
		return nil, c.refusal(addOn, v1beta1.ReasonObjectInUse, "its spec.clusterSelector is invalid, so other Clusters may use it",
			"correct the selector")
	}
	if selector.Empty() && addOn.kind.Kind == resourceSetKind { // for other add-ons, it selects all
		return nil, nil
	}
	for _, o := range c.objects {
		otherCluster := o.kind == clusterKind && o.Name != c.name && !ThrowAway(o.Name)
		if otherCluster && o.DeletionTimestamp == nil && selector.Matches(labels.Set(o.Labels)) {
			return o, nil
		}
	}
	return nil, nil
}

func (c *cascade) refusal(o *object, reason, problem, advice string) error {
	what := o.String()
	if src := c.pathOf(o); src != nil {
		what += " (" + src.From + ")"
	}
	return refusedf(reason, "%s would be deleted with Cluster %s, but %s; %s", what, c.name, problem, advice)
}

// release says how to keep an object out of the deletion.
func (c *cascade) release(o *object) string {
	if by := c.referrers[o.UID]; by != nil {
		return fmt.Sprintf("correct the reference to it in the live %s (kubectl edit %s %s -n %s)",
			by.kind.Kind, by.resource(), by.Name, by.Namespace)
	}
	return "release it: " + releaseCommand(o.resource(), o.Namespace, o.Name)
}

// share says what to do about an object that others use.
func (c *cascade) share(o *object) string {
	switch {
	case c.referrers[o.UID] != nil:
		return "two clusters cannot share it, so correct the reference of one of them"
	case c.pathOf(o) != nil:
		return markShared
	}
	return c.release(o)
}

// sorted returns the deleted objects in the order of a Deletion.
func (c *cascade) sorted() []*object {
	objects := make([]*object, 0, len(c.deleted))
	for _, o := range c.deleted {
		if o != c.cluster {
			objects = append(objects, o)
		}
	}
	slices.SortFunc(objects, func(a, b *object) int {
		return cmp.Or(cmp.Compare(a.kind.Kind, b.kind.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.UID, b.UID))
	})
	if c.cluster != nil {
		objects = slices.Insert(objects, 0, c.cluster)
	}
	return objects
}

// createdWith parses keys.AnnotationObjects. It returns nil for a Cluster that was handed over as a whole.
func createdWith(cluster *object) map[types.UID]bool {
	list, recorded := cluster.Annotations[keys.AnnotationObjects]
	if !recorded || cluster.adopted() {
		return nil
	}
	created := map[types.UID]bool{}
	for _, uid := range strings.Fields(list) {
		created[types.UID(uid)] = true
	}
	return created
}
