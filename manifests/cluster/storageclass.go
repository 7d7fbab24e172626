package cluster

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// StorageClasses records which storage classes bind a claim only when a pod uses it. Without
// this, a pod would wait for its claim, and the claim for the pod. It is safe for concurrent
// use.
type StorageClasses struct {
	mu      sync.RWMutex
	waits   map[string]bool
	primary string // the default class
}

// StorageClassKind is the kind that Learn accepts.
var StorageClassKind = schema.GroupVersionKind{Group: "storage.k8s.io", Version: "v1", Kind: "StorageClass"}

const defaultClass = "storageclass.kubernetes.io/is-default-class"

// Learn adds a StorageClass.
func (s *StorageClasses) Learn(class *unstructured.Unstructured) {
	mode := nested.String(class.Object, "volumeBindingMode")
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waits == nil {
		s.waits = map[string]bool{}
	}
	s.waits[class.GetName()] = mode == "WaitForFirstConsumer"
	if class.GetAnnotations()[defaultClass] == "true" {
		s.primary = class.GetName()
	}
}

// WaitsForConsumer reports whether the class binds a claim only when a pod uses it. An empty
// name means the default class.
func (s *StorageClasses) WaitsForConsumer(name string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if name == "" {
		name = s.primary
	}
	return s.waits[name]
}

// LearnStorageClasses adds the storage classes of the cluster.
func (c *Client) LearnStorageClasses(ctx context.Context, k *Kinds, s *StorageClasses) error {
	r, ok := k.Lookup(StorageClassKind)
	if !ok {
		return nil
	}
	_, err := c.List(ctx, r, func(u *unstructured.Unstructured) error {
		s.Learn(u)
		return nil
	})
	if err != nil {
		return fmt.Errorf("read the StorageClasses: %w", err)
	}
	return nil
}
