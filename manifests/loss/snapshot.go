package loss

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// Saved is a live object as a snapshot keeps it (design rule 22).
type Saved struct {
	ID manifests.ID `json:"id"`
	// NotInGit is true if the object or one of its fields was lost with the cluster. Nodes do not count, because
	// one that is applied has no machine.
	NotInGit bool `json:"notInGit,omitempty"`
	// Public is true if the object was searched for credentials, and has none. Only those that are NotInGit are searched.
	Public bool `json:"public,omitempty"`
	// Content is the object, without its status and without what ties it to its cluster.
	Content json.RawMessage `json:"content"`
}

// IsSecret reports whether the object is a Secret.
func (s Saved) IsSecret() bool { return s.ID.GroupKind() == index.Secret }

// maxSnapshot limits the objects of a snapshot, in bytes. They are in memory until they are stored.
const maxSnapshot = 384 << 20

// saver collects the objects of a snapshot. It does not ask the judge, so that a wrong judgment destroys nothing.
type saver struct {
	mu       sync.Mutex
	contents map[manifests.ID][]byte
	size     int
}

// add saves an object, unless a controller owns it and no user has changed it. It is safe for concurrent use.
func (s *saver) add(r cluster.Resource, m *metav1.PartialObjectMetadata, u *unstructured.Unstructured) {
	byHand := func(entry metav1.ManagedFieldsEntry) bool { return verify.ByHand(entry.Manager) }
	owned := metav1.GetControllerOfNoCopy(m) != nil || m.Labels["endpoints.kubernetes.io/managed-by"] != ""
	if owned && !slices.ContainsFunc(m.ManagedFields, byHand) {
		return
	}
	content, _ := json.Marshal(portable(r, u)) // it was decoded from JSON
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.size += len(content); s.size <= maxSnapshot {
		s.contents[manifests.IDOf(u)] = content
	}
}

// assigned has the fields whose values the cluster has chosen, by kind. Another cluster would refuse them, or wait for
// a node or volume that it does not have. A space separates the parts of a path.
var assigned = map[string][]string{
	"": {"metadata ownerReferences", "metadata annotations kubectl.kubernetes.io/last-applied-configuration"},

	"Deployment.apps":  {"metadata annotations deployment.kubernetes.io/revision"},
	"Pod":              {"spec nodeName", "spec ephemeralContainers"},
	"PersistentVolume": {"spec claimRef uid", "spec claimRef resourceVersion"},
	"Secret":           {"metadata annotations kubernetes.io/service-account.uid", "data token", "data ca.crt"},
	"Service":          {"spec clusterIP", "spec clusterIPs", "spec healthCheckNodePort"},
	"PersistentVolumeClaim": {
		"spec volumeName", "metadata annotations volume.kubernetes.io/selected-node",
		"metadata annotations pv.kubernetes.io/bind-completed", "metadata annotations pv.kubernetes.io/bound-by-controller",
	},
	"Job.batch": {
		"spec selector matchLabels batch.kubernetes.io/controller-uid",
		"metadata labels controller-uid", "metadata labels batch.kubernetes.io/controller-uid",
		"spec template metadata labels controller-uid", "spec template metadata labels batch.kubernetes.io/controller-uid",
	},
}

// portable returns an object in a form that can be committed, or applied to another cluster. It does not change u.
func portable(r cluster.Resource, u *unstructured.Unstructured) map[string]any {
	object := cluster.Desired(u, r)
	noToken := u.Object["type"] != "kubernetes.io/service-account-token"
	// These values are the choice of a user.
	chosen := map[string]bool{
		"data token":      noToken,
		"data ca.crt":     noToken,
		"spec clusterIP":  nested.String(u.Object, "spec", "clusterIP") == "None",
		"spec volumeName": u.GetAnnotations()["pv.kubernetes.io/bound-by-controller"] == "",
	}
	for _, field := range slices.Concat(assigned[""], assigned[u.GroupVersionKind().GroupKind().String()]) {
		if !chosen[field] {
			object = without(object, strings.Fields(field))
		}
	}
	return object
}

// without returns a copy of an object that lacks a field, and the maps that are then empty.
func without(object map[string]any, path []string) map[string]any {
	if nested.Field(object, path...) == nil {
		return object
	}
	object = maps.Clone(object)
	below := nested.Map(object, path[0])
	delete(object, path[0])
	if len(path) == 1 {
		return object
	}
	if below = without(below, path[1:]); len(below) > 0 {
		object[path[0]] = below
	}
	return object
}

// finish returns the objects in the order of their IDs, and marks those that a preview lists.
func (s *saver) finish(p *Preview, confidential *redact.Texts) (all []Saved, err error) {
	if s.size > maxSnapshot {
		return nil, fmt.Errorf("the objects of the cluster have more than %d MiB, which is the limit of a snapshot", maxSnapshot>>20)
	}
	lost := p.lostObjects()
	for _, id := range slices.SortedFunc(maps.Keys(s.contents), manifests.ID.Compare) {
		saved := Saved{ID: id, NotInGit: lost[id] && id.GroupKind().String() != "Node", Content: s.contents[id]}
		var object map[string]any
		if saved.NotInGit && !saved.IsSecret() && json.Unmarshal(saved.Content, &object) == nil {
			saved.Public = !confidential.Within(object) && !redact.FieldsOf(object).HasCredential(object)
		}
		all = append(all, saved)
	}
	return all, nil
}
