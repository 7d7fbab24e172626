// Package proof finds everything that is deleted with a Cluster, and proves that all of it belongs to the plan and that
// nothing else uses it. It decides on objects that the caller has read, and needs no client.
package proof

import (
	"cmp"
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
	"github.com/refloat-dev/refloat/providers/capi/template"
)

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

// Refusal says why an object must not be deleted with a cluster.
type Refusal struct {
	// Reason is one of api/v1beta1.
	Reason string
	// Message is one sentence with the problem and the fix.
	Message string
}

// Prove returns what is deleted with the cluster, or a Refusal for the first object that is not provably the plan's
// alone.
func (c *Cascade) Prove() (Deletion, *Refusal) {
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
				fmt.Sprintf("%s; or allow its deletion: %s", c.release(o), AdoptCommand(o.resource(), o.Namespace, o.Name, o.UID)))
		}
		user, refusal := c.userOf(o, ownership, users)
		if refusal != nil {
			return nil, refusal
		}
		if user != nil {
			return nil, c.refusal(o, v1beta1.ReasonObjectInUse, user.String()+" uses it", c.share(o))
		}
		deletion = append(deletion, DeletedObject{Kind: o.Kind.Kind, Name: o.Name, Ownership: ownership})
	}
	return deletion, nil
}

// LostSecrets returns the names of the deleted Secrets that the next cluster does not have again.
func (c *Cascade) LostSecrets(deletion Deletion) (names []string) {
	for _, o := range deletion {
		if o.Kind == "Secret" && !c.comesBack(o) {
			names = append(names, o.Name)
		}
	}
	return names
}

// UsedByPlan returns the Refusal for one of these Secrets that a plan names.
func (c *Cascade) UsedByPlan(secret, plan string) *Refusal {
	o := c.named("Secret", secret)
	return c.refusal(o, v1beta1.ReasonObjectInUse, "plan "+plan+" uses it", c.share(o))
}

// otherCluster returns the name of another Cluster that an object belongs to, or "". The labels of one
// that the plan created do not count: Cluster API changes them for any Cluster that refers to it.
// Neither does a drill's cluster, for which an add-on of this one may have made an object.
func (c *Cascade) otherCluster(o *Object) string {
	for _, name := range o.clusters() {
		if name != c.name && !c.created[o.UID] && !template.ThrowAway(name) {
			return name
		}
	}
	return ""
}

// otherOwner returns another Cluster that owns an object; nil if there is none. Cluster API adds an
// owner for each Cluster that refers to the object, and deletes it with the first of them. Source:
// ensureOwnerRefAndLabel in the Cluster controller of v1.14.2.
func (c *Cascade) otherOwner(o *Object) *Object {
	if c.referrers[o.UID] == nil {
		return nil // the garbage collector deletes it only with its last owner
	}
	for _, ref := range o.OwnerReferences {
		if owner := c.owner(ref); owner != nil && owner.Kind == template.ClusterKind && owner != c.cluster {
			return owner
		}
	}
	return nil
}

// serverSkew is how much the clocks of two API servers may differ.
const serverSkew = 5 * time.Second

// ownership returns why the plan may delete an object; empty if nothing shows that it may.
func (c *Cascade) ownership(o *Object) Ownership {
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
func (c *Cascade) appliedAgain(o *Object) bool {
	return c.referrers[o.UID] == nil && len(o.clusters()) == 0 && owners.Of(o) != owners.Ref{}
}

// derived reports whether an object was made for the Cluster. An owner reference alone does not show
// that, because controllers also add one to objects that they find.
func (c *Cascade) derived(o *Object) bool {
	if c.cluster == nil || o.CreationTimestamp.Add(serverSkew).Before(c.cluster.CreationTimestamp.Time) {
		return false
	}
	return len(o.clusters()) > 0 ||
		slices.ContainsFunc(o.OwnerReferences, func(ref metav1.OwnerReference) bool { return c.deleted[ref.UID] != nil })
}

// users returns, for the name of each deleted object, the objects that refer to it, stay and are not part of this
// cluster. A drill's cluster is no user, because it is deleted anyway.
func (c *Cascade) users() map[template.ObjectName][]*Object {
	users, names := map[template.ObjectName][]*Object{}, map[template.ObjectName]bool{}
	for _, o := range c.deleted {
		names[o.name()] = true
	}
	isDeleted := func(ref template.Reference) bool { return names[ref.ObjectName] }
	for _, o := range c.objects {
		ownOrThrowAway := func(of string) bool { return of == c.name || template.ThrowAway(of) }
		if !slices.ContainsFunc(o.references, isDeleted) || c.deleted[o.UID] != nil || c.orphaned(o) ||
			slices.ContainsFunc(o.clusters(), ownOrThrowAway) {
			continue
		}
		for _, ref := range o.references {
			// A binding only records the resources that its sets applied.
			records := o.Kind.Kind == template.ResourceSetKind+"Binding"
			if !records && cmp.Or(ref.Namespace, o.Namespace) == o.Namespace {
				users[ref.ObjectName] = append(users[ref.ObjectName], o)
			}
		}
	}
	return users
}

// userOf returns an object that stays and needs o; nil if there is none. Shared objects may name
// what the next cluster has again, such as the kubeconfig.
func (c *Cascade) userOf(o *Object, ownership Ownership, users map[template.ObjectName][]*Object) (*Object, *Refusal) {
	if o == c.cluster {
		return nil, nil
	}
	for _, user := range users[o.name()] {
		if !c.comesBack(DeletedObject{Kind: o.Kind.Kind, Name: o.Name, Ownership: ownership}) || len(user.clusters()) > 0 {
			return user, nil
		}
	}
	return c.selectedBy(o)
}

// comesBack reports whether controllers create an object again for the next cluster. A user may also create a
// Secret or ConfigMap after the Cluster, so only the names that providers generate for one of its objects count.
func (c *Cascade) comesBack(o DeletedObject) bool {
	if o.Ownership != Derived || o.Kind != "Secret" && o.Kind != "ConfigMap" {
		return o.Ownership == Derived
	}
	for _, of := range c.deleted {
		if suffix, named := strings.CutPrefix(o.Name, of.Name); named && template.InClusterAPI(of.Kind.Group) && template.IsGenerated(suffix) {
			return true
		}
	}
	return false
}

// selectedBy returns another Cluster that an add-on selects; nil if there is none.
func (c *Cascade) selectedBy(addOn *Object) (*Object, *Refusal) {
	raw, selects := addOn.Spec["clusterSelector"].(map[string]any)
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
	if selector.Empty() && addOn.Kind.Kind == template.ResourceSetKind { // for other add-ons, it selects all
		return nil, nil
	}
	for _, o := range c.objects {
		otherCluster := o.Kind == template.ClusterKind && o.Name != c.name && !template.ThrowAway(o.Name)
		if otherCluster && o.DeletionTimestamp == nil && selector.Matches(labels.Set(o.Labels)) {
			return o, nil
		}
	}
	return nil, nil
}

func (c *Cascade) refusal(o *Object, reason, problem, advice string) *Refusal {
	what := o.String()
	if src := c.pathOf(o); src != nil {
		what += " (" + src.From + ")"
	}
	return &Refusal{Reason: reason, Message: fmt.Sprintf("%s would be deleted with Cluster %s, but %s; %s", what, c.name, problem, advice)}
}

// release says how to keep an object out of the deletion.
func (c *Cascade) release(o *Object) string {
	if by := c.referrers[o.UID]; by != nil {
		return fmt.Sprintf("correct the reference to it in the live %s (kubectl edit %s %s -n %s)",
			by.Kind.Kind, by.resource(), by.Name, by.Namespace)
	}
	return "release it: " + ReleaseCommand(o.resource(), o.Namespace, o.Name)
}

// share says what to do about an object that others use.
func (c *Cascade) share(o *Object) string {
	switch {
	case c.referrers[o.UID] != nil:
		return "two clusters cannot share it, so correct the reference of one of them"
	case c.pathOf(o) != nil:
		return template.ShareAdvice
	}
	return c.release(o)
}

// sorted returns the deleted objects in the order of a Deletion.
func (c *Cascade) sorted() []*Object {
	objects := make([]*Object, 0, len(c.deleted))
	for _, o := range c.deleted {
		if o != c.cluster {
			objects = append(objects, o)
		}
	}
	slices.SortFunc(objects, func(a, b *Object) int {
		return cmp.Or(cmp.Compare(a.Kind.Kind, b.Kind.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.UID, b.UID))
	})
	if c.cluster != nil {
		objects = slices.Insert(objects, 0, c.cluster)
	}
	return objects
}

// createdWith parses keys.AnnotationObjects. It returns nil for a Cluster that was handed over as a whole.
func createdWith(cluster *Object) map[types.UID]bool {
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
