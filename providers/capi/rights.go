package capi

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Right is a set of verbs that an account needs for a resource.
type Right struct {
	schema.GroupResource
	Verbs []string
}

// RightTo returns a Right. Outside of the core group, the resource is resource.group.
func RightTo(resource string, verbs ...string) Right {
	return Right{schema.ParseGroupResource(resource), verbs}
}

// Entitled returns a RefusedError if an account of Refloat on this management cluster lacks a right
// to delete a cluster, or to create the manifests. Without manifests, it checks only the deletion.
// Otherwise, a run would fail after it deleted the Cluster.
func (c *Checks) Entitled(ctx context.Context, namespace string, m *template.Manifests) error {
	kinds, err := c.catalog.kinds(ctx)
	if apierrors.IsForbidden(err) {
		return lacks(ctx, c.catalog.lister, []string{"list customresourcedefinitions.apiextensions.k8s.io"}, "")
	}
	if err != nil {
		return err
	}
	planner, applier, destroyer := c.needs(kinds, m)
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return Allowed(ctx, c.clusters.Reader, namespace, planner) })
	group.Go(func() error { return Allowed(ctx, c.clusters.Client, namespace, applier) })
	group.Go(func() error { return Allowed(ctx, c.catalog.lister, namespace, destroyer) })
	return group.Wait()
}

// needs returns the rights that the three accounts need for these kinds.
func (c *Checks) needs(kinds []schema.GroupVersionKind, m *template.Manifests) (planner, applier, destroyer []Right) {
	planner = []Right{RightTo("clusters.cluster.x-k8s.io", "get", "list")}
	applier = []Right{RightTo("secrets", "get")}
	destroyer = []Right{RightTo("clusters.cluster.x-k8s.io", "list", "patch", "delete")}
	for _, gvk := range slices.Concat(kinds, builtinKinds) {
		if resource, served := c.resourceOf(gvk); served {
			destroyer = append(destroyer, Right{resource, []string{"list"}})
		}
	}
	if m == nil {
		return planner, applier, destroyer
	}
	planner = append(planner, RightTo("resourcequotas", "list"))
	applier = append(applier, RightTo("clusters.cluster.x-k8s.io", "create"), RightTo("clusters/status.cluster.x-k8s.io", "patch"))
	for _, src := range m.Others {
		if resource, served := c.resourceOf(src.Object.GroupVersionKind()); served { // otherwise, Preflight reports it
			planner = append(planner, Right{resource, []string{"get"}})
			applier = append(applier, Right{resource, []string{"create", "patch"}})
			destroyer = append(destroyer, Right{resource, []string{"delete"}})
		}
	}
	return planner, applier, destroyer
}

func (c *Checks) resourceOf(gvk schema.GroupVersionKind) (resource schema.GroupResource, served bool) {
	mapping, err := c.clusters.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version)
	if err != nil {
		return schema.GroupResource{}, false
	}
	return mapping.Resource.GroupResource(), true
}

// Allowed returns a RefusedError if the account of a client lacks one of the rights in a namespace.
// A client that can only read, as in tests, is not checked.
func Allowed(ctx context.Context, account client.Reader, namespace string, needs []Right) error {
	asks, ok := account.(client.Client)
	if !ok {
		return nil
	}
	known := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := asks.Create(ctx, known); err != nil {
		return fmt.Errorf("check the rights of Refloat on the management cluster: %w", err)
	}
	var open []authorizationv1.ResourceAttributes
	for _, need := range needs {
		for _, verb := range need.Verbs {
			if !covered(known.Status.ResourceRules, need.GroupResource, verb) {
				resource, sub, _ := strings.Cut(need.Resource, "/")
				open = append(open, authorizationv1.ResourceAttributes{
					Namespace:   namespace,
					Verb:        verb,
					Group:       need.Group,
					Resource:    resource,
					Subresource: sub,
				})
			}
		}
	}
	missing, err := denied(ctx, asks, open)
	if err != nil || len(missing) == 0 {
		return err
	}
	return lacks(ctx, asks, missing, namespace)
}

// covered reports whether one of the rules allows a verb for every object of a resource.
func covered(rules []authorizationv1.ResourceRule, of schema.GroupResource, verb string) bool {
	has := func(all []string, one string) bool { return slices.Contains(all, one) || slices.Contains(all, "*") }
	return slices.ContainsFunc(rules, func(r authorizationv1.ResourceRule) bool {
		return len(r.ResourceNames) == 0 && has(r.Verbs, verb) && has(r.APIGroups, of.Group) && has(r.Resources, of.Resource)
	})
}

// denied checks single rights that no rule covers, because authorizers other than RBAC need not
// list their rules. It returns the missing ones as "verb resource".
func denied(ctx context.Context, asks client.Client, open []authorizationv1.ResourceAttributes) ([]string, error) {
	answers := make([]string, len(open))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for i := range open {
		group.Go(func() error {
			review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &open[i]}}
			if err := asks.Create(ctx, review); err != nil {
				return fmt.Errorf("check the rights of Refloat on the management cluster: %w", err)
			}
			if !review.Status.Allowed {
				resource := open[i].Resource
				if open[i].Subresource != "" {
					resource += "/" + open[i].Subresource
				}
				answers[i] = open[i].Verb + " " + schema.GroupResource{Group: open[i].Group, Resource: resource}.String()
			}
			return nil
		})
	}
	err := group.Wait()
	slices.Sort(answers)
	return text.Without(slices.Compact(answers), ""), err
}

// lacks returns the error for missing rights, with instructions to grant them.
func lacks(ctx context.Context, account client.Reader, missing []string, namespace string) error {
	const most = 5
	name, where, how := "Refloat", "", "Allow it in a Role for that account"
	if asks, ok := account.(client.Client); ok {
		if user, err := username.Ask(ctx, asks); err == nil {
			name = user
		}
	}
	for _, role := range []string{"planner", "applier", "destroyer"} {
		if strings.HasSuffix(name, ":refloat-"+role) {
			how = "Allow it in a ClusterRole with the label " + keys.LabelAggregateTo + role + "=true"
		}
	}
	if namespace != "" {
		where = " in namespace " + namespace
	}
	if more := len(missing) - most; more > 0 {
		missing = append(missing[:most:most], fmt.Sprintf("%d more", more))
	}
	return refusedf(v1beta1.ReasonMissingRights,
		"%s may not %s%s, which a run needs. Nothing was deleted. %s", name, strings.Join(missing, ", "), where, how)
}
