package drain

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Mandate limits which external resources a drain may delete. The zero value allows all.
type Mandate struct {
	// Drill is true for a cluster that a drill created. Its controllers may have adopted resources
	// of the live cluster, so only machines are deleted.
	Drill bool
	// MayLose reports whether the data behind an object may be lost; nil allows all.
	MayLose func(manifests.ID) bool
	// NamedBy takes a key from Named. It returns the other plan that names that resource, or "". It may be nil.
	NamedBy func(key string) string
}

type retention struct {
	why string
	// kept is true when the object remains by its own policy.
	kept bool
	// spared is true when the objects that created the object must not be deleted either.
	spared bool
}

// retentions returns the objects that a drain does not delete, by UID. It deletes all others.
func retentions(c Contents, newest time.Time, m Mandate) map[types.UID]retention {
	above, out, held := parents(c), map[types.UID]retention{}, map[types.UID]string{}
	for i := range c.externals {
		t := &c.externals[i]
		f, stays := t.retention(newest, m)
		if !stays {
			continue
		}
		out[t.UID] = f
		// A cloud deletes a resource together with its content, regardless of the content's policy.
		// An object that only creates others respects the policy of each.
		all := f.spared
		for up := above[t.UID]; up != nil && (f.kept || f.spared); up = above[up.UID] {
			all = all || !up.kind.Composes
			if all {
				held[up.UID] = t.String()
			}
		}
	}
	for i := range c.externals {
		t := &c.externals[i]
		if _, stays := out[t.UID]; stays || t.kind.Type == kinds.Machine {
			continue
		}
		if content := held[t.UID]; content != "" {
			out[t.UID] = retention{why: "deleting it would also delete " + content + ", which is kept"}
			continue
		}
		for up := above[t.UID]; up != nil; up = above[up.UID] {
			if up.kind.Composes && held[up.UID] != "" {
				out[t.UID] = retention{why: up.String() + " would recreate it, and also created " + held[up.UID] + ", which is kept"}
			}
		}
	}
	return out
}

// retention returns why the object must stay; false when it may be deleted.
func (t *externalObject) retention(newest time.Time, m Mandate) (retention, bool) {
	id := manifests.ID{Group: t.kind.Group, Kind: t.kind.GroupKind.Kind, Namespace: t.Namespace, Name: t.Name}
	waived := t.disposable || m.MayLose == nil || m.MayLose(id)
	key := keyOf(t.kind, t.id, t.Name)
	switch {
	case t.kind.Composes:
		return retention{}, false
	case t.stays != "":
		return retention{why: t.stays, kept: true}, true
	case t.deleting:
		return retention{}, false
	case t.kind.Type == kinds.DNSName && !t.disposable:
		return retention{
			why:  "its records may not point at this cluster; to have them deleted, annotate it with " + keys.AnnotationDisposable,
			kept: true,
		}, true
	case !t.charged && t.kind.Type != kinds.DNSName:
		return retention{why: "its object has no finalizer, so no controller would delete it"}, true
	case t.kind.Type == kinds.Machine:
		return retention{}, false
	case m.Drill:
		return retention{why: "the live cluster may use it, too", spared: true}, true
	case m.NamedBy != nil && m.NamedBy(key) != "":
		return retention{why: m.NamedBy(key) + " may use it, too", kept: true, spared: true}, true
	case t.created.After(newest):
		return retention{why: "its object was created during the drain"}, true
	case t.kind.IsIdentity() && !waived:
		return retention{why: "it is an identity, which would not come back the same", kept: true, spared: true}, true
	case t.kind.HoldsData() && !waived:
		return retention{why: "it may hold data, and no waiver in spec.teardown.loss names it", spared: true}, true
	}
	return retention{}, false
}

// deepest limits how deep objects may be nested.
const deepest = 32

// parents maps each object to the object that created it or contains it.
func parents(c Contents) map[types.UID]*externalObject {
	byUID, claims := make(map[types.UID]*externalObject, len(c.externals)), map[string]*externalObject{}
	for i := range c.externals {
		byUID[c.externals[i].UID] = &c.externals[i]
		if made := c.externals[i].claims; made != "" {
			claims[made] = &c.externals[i]
		}
	}
	out := map[types.UID]*externalObject{}
	for i := range c.externals {
		t := &c.externals[i]
		for _, owner := range t.owners {
			if up := byUID[owner]; up != nil && up != t && out[t.UID] == nil {
				out[t.UID] = up
			}
		}
		if claim := claims[t.kind.GroupKind.String()+" "+t.Name]; claim != nil && claim != t && out[t.UID] == nil {
			out[t.UID] = claim
		}
	}
	for i := range c.externals {
		// Ignore cycles, or the drain would not end.
		uid := c.externals[i].UID
		for up, steps := out[uid], 0; up != nil; up, steps = out[up.UID], steps+1 {
			if up.UID == uid || steps > deepest {
				delete(out, uid)
				break
			}
		}
	}
	return out
}

// addExternal adds an object to delete, or to wait for if its deletion has begun.
func (s *Step) addExternal(t *externalObject) {
	if t.deleting {
		s.Awaited = append(s.Awaited, t.Ref)
	} else {
		s.Delete = append(s.Delete, t.Ref)
	}
}

// resources deletes the objects that represent cloud resources and clusters. If an object was created
// by another object, that object is deleted instead and deletes the object.
func resources(c Contents, newest time.Time, m Mandate) Step {
	var step Step
	stay, above, seen := retentions(c, newest, m), parents(c), map[types.UID]bool{}
	for i := range c.externals {
		t := &c.externals[i]
		if _, stays := stay[t.UID]; stays || t.kind.Composes || t.kind.Type == kinds.Machine {
			continue
		}
		top := t
		for up := above[t.UID]; up != nil; up = above[up.UID] {
			if _, stays := stay[up.UID]; !stays {
				top = up
			}
		}
		if !seen[top.UID] {
			seen[top.UID] = true
			step.addExternal(top)
		}
		if top != t && !seen[t.UID] {
			seen[t.UID] = true
			step.Awaited = append(step.Awaited, t.Ref)
		}
	}
	return step
}

// machines deletes the machines that run the pods. It is the last step, because other controllers
// may run on them. Node pools go first, or they would create new machines, even while the cluster
// is being deleted.
func machines(c Contents, newest time.Time) Step {
	var step Step
	for i := range c.externals {
		if t := &c.externals[i]; t.kind.Type == kinds.Machine && t.kind.Composes && !t.created.After(newest) {
			step.addExternal(t)
		}
	}
	if len(step.Delete) > 0 {
		return step
	}
	for i := range c.externals {
		t := &c.externals[i]
		switch {
		case t.kind.Type != kinds.Machine || t.kind.Composes || !t.charged:
		case !t.hurried:
			step.Hurry = append(step.Hurry, t.Ref)
		default:
			step.addExternal(t)
		}
	}
	return step
}

func entries(c Contents, newest time.Time, m Mandate) []Entry {
	out, stay := append([]Entry(nil), c.unread...), retentions(c, newest, m)
	for i := range c.externals {
		t := &c.externals[i]
		if t.kind.Composes || m.Drill && !t.charged { // no controller of the drill has touched it
			continue
		}
		f := stay[t.UID]
		out = append(out, Entry{Kind: string(t.kind.Type), ID: cmp.Or(t.id, t.String()), Object: t.String(), Kept: f.kept, Why: f.why})
	}
	return out
}
