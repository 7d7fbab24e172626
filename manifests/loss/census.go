package loss

import (
	"cmp"
	"slices"
	"sync"

	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// Census has what runs in a cluster: workloads with ready pods, Services with endpoints, hosts, and in each namespace
// bound claims and the kinds of custom resources (design rule 22). A key describes one of them, such
// as "the pods of Deployment.apps a/b".
type Census map[string]Running

// Running says where something in a Census comes from.
type Running struct {
	// Sources are the objects of the repository that cause it. A commit that removes or stops one of them explains its absence.
	Sources []manifests.ID `json:"sources,omitempty"`
	// NotInGit is true if it comes from an object that is lost with the cluster, so there is no point in waiting for it.
	NotInGit bool `json:"notInGit,omitempty"`
	// Declared is true if it only repeats what manifests say, which the comparison with Git covers, or if it has no source.
	Declared bool `json:"declared,omitempty"`
}

// Missing returns what c has and now lacks, in order, unless explains is true for one of its sources. mayCome is true if a
// controller could still start one of them.
func (c Census) Missing(now Census, explains func(manifests.ID) bool) (missing []string, mayCome bool) {
	for what, before := range sortedmap.All(c) {
		if _, runs := now[what]; !runs && !before.Declared && !slices.ContainsFunc(before.Sources, explains) {
			missing, mayCome = append(missing, what), mayCome || !before.NotInGit
		}
	}
	return missing, mayCome
}

// sign shows that something runs. The objects cause it, and inSpec is true if it is only a part of their specs.
type sign struct {
	what    string
	objects []manifests.ID
	inSpec  bool
	// replicas is only set in the sign for the replicas of a workload.
	replicas int64
}

// counter collects the signs of a cluster.
type counter struct {
	mu    sync.Mutex
	signs []sign
}

// counted reports whether signsOf needs all fields of a kind.
func counted(gk schema.GroupKind) bool {
	return readyPods[gk.String()] != "" || gk == index.EndpointSlice || gk == index.Claim || kinds.Of(gk).Hosts != ""
}

// readyPods has the field in the status of each workload that counts them.
var readyPods = map[string]string{"Deployment.apps": "readyReplicas", "StatefulSet.apps": "readyReplicas", "DaemonSet.apps": "numberReady"}

// add is safe for concurrent use.
func (c *counter) add(id manifests.ID, m *metav1.PartialObjectMetadata, u *unstructured.Unstructured) {
	if m.DeletionTimestamp != nil {
		return
	}
	signs := signsOf(id, m, cmp.Or(u, &unstructured.Unstructured{}).Object)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.signs = append(c.signs, signs...)
}

func signsOf(id manifests.ID, m *metav1.PartialObjectMetadata, object map[string]any) (signs []sign) {
	gk, itself := id.GroupKind(), []manifests.ID{id}
	owner := metav1.GetControllerOfNoCopy(m)
	switch {
	case nested.Int(object, 0, "status", readyPods[gk.String()]) > 0:
		signs = []sign{{what: "the pods of " + id.String(), objects: itself}}
		if n := nested.Int(object, 0, "spec", "replicas"); n > 0 {
			signs = append(signs, sign{what: "all but one replica of " + id.String(), objects: itself, replicas: n})
		}
	case gk == index.EndpointSlice:
		signs = endpointsOf(manifests.NewID(index.Service, id.Namespace, m.Labels[discoveryv1.LabelServiceName]), object)
	case gk == index.Claim && nested.String(object, "status", "phase") == "Bound" && (owner == nil || owner.Kind != "Pod"):
		// Their number follows that of replicas, and operators choose their names.
		signs = []sign{{what: "every bound claim in " + id.Namespace, objects: itself, inSpec: true}}
	case builtin.Lookup(gk) == nil && owner == nil: // their names can be random, so only the kind counts
		what := "every " + gk.String() + " in " + cmp.Or(id.Namespace, "the cluster")
		signs = []sign{{what: what, objects: itself, inSpec: true}}
	}
	for _, host := range kinds.Of(gk).Hosts.Strings(object) {
		signs = append(signs, sign{what: "host " + host, objects: itself, inSpec: true})
	}
	return signs
}

// endpointsOf returns a sign for each ready endpoint in a slice of a Service.
func endpointsOf(service manifests.ID, slice map[string]any) (signs []sign) {
	for _, e := range nested.Maps(slice, "endpoints") {
		if nested.Field(e, "conditions", "ready") != false && service.Name != "" {
			pod := manifests.ID{Kind: "Pod", Namespace: service.Namespace, Name: nested.String(e, "targetRef", "name")}
			signs = append(signs, sign{what: "the endpoints of " + service.String(), objects: []manifests.ID{service, pod}})
		}
	}
	return signs
}

// census finds the sources of the signs.
func (j *judge) census() Census {
	lost := j.preview.lostObjects()
	unset, started := j.withoutReplicas(), j.startedByHand()
	all := Census{}
	for _, s := range j.signs {
		if s.replicas > 0 {
			// If no field manager owns the replicas, kubectl scale leaves no trace, so the check for losses cannot see it.
			if declared := !unset[s.objects[0]]; declared || s.replicas > 1 {
				all[s.what] = Running{Sources: s.objects, Declared: declared}
			}
			continue
		}
		r, seen := all[s.what]
		r.Declared = r.Declared || !seen
		if root, _ := j.rootOf(s.objects[0]); s.inSpec && root.Name == "" {
			// No commit could ever explain its absence, so it is never missed. But it runs, and another cluster may have traced it.
			all[s.what] = r
			continue
		}
		for _, id := range s.objects {
			root, isSource := j.rootOf(id)
			if isSource && !started[root] && !slices.Contains(r.Sources, root) {
				r.Sources = append(r.Sources, root)
			}
			r.NotInGit = r.NotInGit || lost[root]
			r.Declared = r.Declared && s.inSpec && root == id && isSource && !lost[id]
		}
		slices.SortFunc(r.Sources, manifests.ID.Compare) // so that the store has an unchanged census once
		all[s.what] = r
	}
	return all
}

// withoutReplicas returns the objects of the repository whose replicas neither their manifest nor an autoscaler sets.
func (j *judge) withoutReplicas() map[manifests.ID]bool {
	unset := map[manifests.ID]bool{}
	for _, o := range j.Manifests {
		unset[o.ID()] = nested.Field(o.Object, "spec", "replicas") == nil
	}
	for id := range verify.Scaled(j.Manifests) {
		delete(unset, id)
	}
	return unset
}

// startedByHand returns the workloads that a user has scaled up from zero. That Git has them at zero explains nothing.
func (j *judge) startedByHand() map[manifests.ID]bool {
	started := map[manifests.ID]bool{}
	for _, item := range j.preview.Lost {
		for _, f := range item.Fields {
			if f.Path == "spec.replicas" && f.InGit == "0" {
				started[item.ID] = true
			}
		}
	}
	return started
}

// mostOwners limits a chain of owners, which can be a cycle.
const mostOwners = 16

// rootOf follows an object to the first one that no other recreates. That is a source if the repository has it or had it, or
// if a user has said that it is not needed.
func (j *judge) rootOf(id manifests.ID) (root manifests.ID, isSource bool) {
	l := j.byID[id]
	for range mostOwners {
		if l == nil {
			break
		}
		class, _ := j.class(l)
		if class != Derived {
			return l.ID, class == InGit && l.Class != verify.Expected || class == Disposable
		}
		owner := cmp.Or(j.ownersOf(l)...)
		l = cmp.Or(owner, j.byID[l.AppliedBy])
	}
	return manifests.ID{}, false
}

// ownersOf looks up each owner of an object in its namespace and then without one. What is not found is nil.
func (j *judge) ownersOf(l *verify.Live) (all []*verify.Live) {
	for _, o := range l.Owners {
		gk := schema.FromAPIVersionAndKind(o.APIVersion, o.Kind).GroupKind()
		all = append(all, j.byID[manifests.NewID(gk, l.ID.Namespace, o.Name)], j.byID[manifests.NewID(gk, "", o.Name)])
	}
	return all
}
