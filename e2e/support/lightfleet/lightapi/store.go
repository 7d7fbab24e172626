// Package lightapi is an API server so light that a thousand of them fit on a small machine. It stores and watches
// objects of any kind, serves the kinds of its CustomResourceDefinitions, and reports workloads as ready at once. It
// does not authenticate, validate, default, merge or collect anything: an apply replaces the object.
//
// It is for measuring the controller. Tests of what a run does to a cluster need a real API server.
package lightapi

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"
)

// content is a request's object. All servers share it, because they get the same ones.
type content struct {
	metav1.TypeMeta
	Metadata metav1.ObjectMeta `json:"metadata"`
	// rest has the other fields with a made-up status, as the members of a JSON object. owned is all in the form of
	// managedFields.
	rest, owned []byte
	// defines is the spec of a CustomResourceDefinition.
	defines *definition
}

// contents is by the digest of a request's body.
var contents sync.Map

func contentOf(body []byte) (*content, error) {
	digest := sha256.Sum256(body)
	if known, found := contents.Load(digest); found {
		return known.(*content), nil
	}
	c, fields := &content{}, map[string]any{}
	if err := errors.Join(json.Unmarshal(body, c), json.Unmarshal(body, &fields)); err != nil {
		return nil, err
	}
	if c.Kind == "CustomResourceDefinition" {
		c.defines = &definition{}
		if err := json.Unmarshal(body, c.defines); err != nil {
			return nil, err
		}
	}
	delete(fields, "apiVersion")
	delete(fields, "kind")
	owned := fieldsOf(fields)
	if metadata, ok := owned["f:metadata"].(map[string]any); ok {
		delete(metadata, "f:name")
		delete(metadata, "f:namespace")
	}
	delete(fields, "metadata")
	if status := statusOf(c.Kind, fields); status != nil {
		fields["status"] = status
	}
	c.owned, _ = json.Marshal(owned) // both were decoded from JSON
	if rest, _ := json.Marshal(fields); len(fields) > 0 {
		c.rest = append([]byte(","), rest[1:len(rest)-1]...)
	}
	if c.Kind != "Lease" { // each renewal is another
		contents.Store(digest, c)
	}
	return c, nil
}

// fieldsOf takes each list as atomic.
func fieldsOf(value any) map[string]any {
	owned := map[string]any{}
	fields, _ := value.(map[string]any)
	for name, below := range fields {
		owned["f:"+name] = fieldsOf(below)
	}
	return owned
}

// statusOf returns the status of an object that is ready; nil if the kind needs none.
func statusOf(kind string, fields map[string]any) map[string]any {
	spec, _ := fields["spec"].(map[string]any)
	counts := func(n any, names ...string) map[string]any {
		status := map[string]any{"observedGeneration": 1}
		for _, name := range names {
			status[name] = n
		}
		return status
	}
	with := func(status map[string]any, conditions ...string) map[string]any {
		var all []any
		for _, name := range conditions {
			all = append(all, map[string]any{"type": name, "status": "True", "reason": "NewReplicaSetAvailable"})
		}
		status["conditions"] = all
		return status
	}
	replicas, set := spec["replicas"]
	if !set {
		replicas = 1
	}
	switch kind {
	case "Deployment", "StatefulSet":
		return with(
			counts(replicas, "replicas", "currentReplicas", "updatedReplicas", "readyReplicas", "availableReplicas"),
			"Available",
			"Progressing",
		)
	case "DaemonSet":
		return counts(1, "desiredNumberScheduled", "currentNumberScheduled", "updatedNumberScheduled", "numberAvailable", "numberReady")
	case "PodDisruptionBudget":
		return counts(1, "currentHealthy", "desiredHealthy", "expectedPods")
	case "CustomResourceDefinition":
		return with(map[string]any{"acceptedNames": spec["names"]}, "NamesAccepted", "Established")
	case "Node":
		return with(map[string]any{"nodeInfo": map[string]any{"operatingSystem": "linux", "architecture": "amd64"}}, "Ready")
	case "Namespace":
		return map[string]any{"phase": "Active"}
	}
	return nil
}

// object is one version of a stored object. It does not change.
type object struct {
	*content
	resource schema.GroupResource
	metadata metav1.ObjectMeta
}

// encode returns the object, or only its metadata.
func (o *object) encode(onlyMetadata bool) []byte {
	metadata, _ := json.Marshal(o.metadata) // it was decoded from JSON
	if onlyMetadata {
		return fmt.Appendf(nil, `{"apiVersion":"meta.k8s.io/v1","kind":"PartialObjectMetadata","metadata":%s}`, metadata)
	}
	return fmt.Appendf(nil, `{"apiVersion":%q,"kind":%q,"metadata":%s%s}`, o.APIVersion, o.Kind, metadata, o.rest)
}

type change struct {
	how    watch.EventType
	object *object
}

// store has the objects of one cluster. The resource version of a change is its position in changes, from 1.
type store struct {
	mu      sync.Mutex
	objects map[schema.GroupResource]map[string]*object // by namespace/name
	changes []change
	// changed is closed and replaced with each change.
	changed chan struct{}
}

func (s *store) get(at target) *object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.objects[at.GroupResource][at.key()]
}

// list returns the objects of a resource, and the current resource version.
func (s *store) list(resource schema.GroupResource) (map[string]*object, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.objects[resource]), len(s.changes)
}

// put creates or replaces an object.
func (s *store) put(at target, c *content, manager string, dryRun bool) *object {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.objects[at.GroupResource][at.key()]
	if before != nil && before.content == c {
		return before
	}
	o, how, now := &object{content: c, resource: at.GroupResource, metadata: c.Metadata}, watch.Added, metav1.NewTime(time.Now())
	m := &o.metadata
	m.Namespace, m.Name, m.UID, m.CreationTimestamp, m.Generation = at.namespace, at.name, uuid.NewUUID(), now, 1
	m.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager:    manager,
		Operation:  metav1.ManagedFieldsOperationApply,
		APIVersion: c.APIVersion,
		Time:       &now,
		FieldsType: "FieldsV1",
		FieldsV1:   metav1.NewFieldsV1(string(c.owned)),
	}}
	if m.ResourceVersion = strconv.Itoa(len(s.changes) + 1); before != nil {
		how, m.UID, m.CreationTimestamp = watch.Modified, before.metadata.UID, before.metadata.CreationTimestamp
	}
	if !dryRun {
		if s.objects[at.GroupResource] == nil {
			s.objects[at.GroupResource] = map[string]*object{}
		}
		s.objects[at.GroupResource][at.key()] = o
		s.record(how, o)
	}
	return o
}

func (s *store) remove(at target) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if o := s.objects[at.GroupResource][at.key()]; o != nil {
		delete(s.objects[at.GroupResource], at.key())
		last := *o
		last.metadata.ResourceVersion = strconv.Itoa(len(s.changes) + 1)
		s.record(watch.Deleted, &last)
	}
}

func (s *store) record(how watch.EventType, o *object) {
	s.changes = append(s.changes, change{how, o})
	close(s.changed)
	s.changed = make(chan struct{})
}

// after returns the changes after a resource version, and a channel that is closed at the next one.
func (s *store) after(version int) ([]change, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changes[min(version, len(s.changes)):], s.changed
}
