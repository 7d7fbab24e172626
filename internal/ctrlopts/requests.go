package ctrlopts

import (
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// objectOf is the pointer to an item of a list.
type objectOf[T any] interface {
	*T
	client.Object
}

// Requests returns a request for each item of a list that matches. If matches is nil, all do.
func Requests[T any, P objectOf[T]](items []T, matches func(P) bool) (requests []reconcile.Request) {
	for i := range items {
		if item := P(&items[i]); matches == nil || matches(item) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(item)})
		}
	}
	return requests
}
