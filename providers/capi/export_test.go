package capi

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
)

// RightsDigest returns the digest in the annotation of a role's account.
func RightsDigest(role Role) string { return roles[role].digest(role) }

// Unready returns the error of an API server that is not ready.
func Unready(host string, err error) error { return unready(&rest.Config{Host: host}, "/readyz", err) }

// WhyNotReady is whyNotReady.
var WhyNotReady = whyNotReady

var AtWork = deletionInProgress

// Listed describes the objects of a kind, as the proof of a deletion gets them.
func (c *Catalog) Listed(ctx context.Context, kind schema.GroupVersionKind, namespace string, specs bool) (all []string, err error) {
	objects, err := c.listShared(ctx, c.lister, query{kind: kind, namespace: namespace, specs: specs})
	for _, o := range objects {
		all = append(all, fmt.Sprintln(o, o.UID, o.ResourceVersion, o.DeletionTimestamp, o.Labels, o.Spec))
	}
	return all, err
}
