// Package username asks an API server for the name of the current user. The name is recorded in
// runs and approvals, and admission rejects any other name.
package username

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Ask returns the name of the client's user.
func Ask(ctx context.Context, c client.Client) (string, error) {
	review := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}}
	if err := c.Create(ctx, review); err != nil {
		return "", err
	}
	name, _, err := unstructured.NestedString(review.Object, "status", "userInfo", "username")
	if err != nil || name == "" {
		return "", fmt.Errorf("the API server did not return the name of the user")
	}
	return name, nil
}

// Once asks for the name until it gets a response, and then caches it. The zero value is ready for
// use.
type Once struct {
	mu   sync.Mutex
	name string
}

// Ask returns the name of the client's user.
func (o *Once) Ask(ctx context.Context, c client.Client) (string, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.name != "" {
		return o.name, nil
	}
	name, err := Ask(ctx, c)
	if err != nil {
		return "", fmt.Errorf("get the user name of this controller: %w", err)
	}
	o.name = name
	return name, nil
}
