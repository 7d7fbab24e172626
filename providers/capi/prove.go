package capi

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Prove returns everything on the management cluster that is deleted with an observed cluster, if
// all of it belongs to the plan and no other cluster or plan uses it. Otherwise it returns a RefusedError for
// the first object of which that is not certain, or a ForeignError for the Cluster. m is the cluster
// path; nil if it is unknown. Prove changes nothing. Delete and Discard make the same proof.
//
// It reads the kinds of Cluster API and its providers, Secrets, ConfigMaps, plans, and the objects of m.
func (c *Catalog) Prove(ctx context.Context, obs Observation, m *template.Manifests) (proof.Deletion, error) {
	deleted, err := c.cascadeOf(ctx, obs.Namespace, obs.Name, m)
	if err != nil {
		return nil, err
	}
	deletion, refusal := deleted.Prove()
	if refusal != nil {
		return nil, refusedBy(refusal)
	}
	if obs.Foreign != nil {
		return nil, obs.Foreign
	}
	if err := c.sparesPlans(ctx, obs.Namespace, deleted, deletion); err != nil {
		return nil, err
	}
	return deletion, nil
}

func refusedBy(r *proof.Refusal) error { return &RefusedError{Reason: r.Reason, Message: r.Message} }

// sparesPlans returns a RefusedError if a plan names a deleted Secret that the next cluster does not have again.
func (c *Catalog) sparesPlans(ctx context.Context, namespace string, deleted *proof.Cascade, deletion proof.Deletion) error {
	secret, plan, err := c.neededByPlan(ctx, namespace, deleted.LostSecrets(deletion))
	if plan == "" {
		return err
	}
	return refusedBy(deleted.UsedByPlan(secret, plan))
}

// neededByPlan returns the first of the Secrets that a plan names, and that plan. Both are empty if there is none.
func (c *Catalog) neededByPlan(ctx context.Context, namespace string, secrets []string) (secret, plan string, err error) {
	if len(secrets) == 0 || c.elsewhere { // the plans and their Secrets are on the management cluster that Refloat runs on
		return "", "", nil
	}
	// No cache has the plans of all shards.
	plans, err := c.listShared(ctx, c.reader, query{kind: v1beta1.GroupVersion.WithKind("RecoveryPlan"), namespace: namespace, specs: true})
	if err != nil {
		return "", "", err
	}
	for _, name := range secrets {
		for _, p := range plans {
			if p.RefersTo("Secret", name) {
				return name, p.Name, nil
			}
		}
	}
	return "", "", nil
}

// cascadeOf reads the current objects of a namespace, and returns those that are deleted with a cluster.
func (c *Catalog) cascadeOf(ctx context.Context, namespace, cluster string, m *template.Manifests) (*proof.Cascade, error) {
	kinds, err := c.kinds(ctx)
	if err != nil {
		return nil, err
	}
	if !hasKind(kinds, template.ClusterKind) {
		kinds = append(kinds, c.clusterGVK())
	}
	lists := make([][]*proof.Object, len(kinds)+1)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for i, gvk := range kinds {
		group.Go(func() (err error) {
			// Of kinds outside of Cluster API, such as Secrets, it reads only the metadata.
			lists[i], err = c.listShared(ctx, c.lister, query{kind: gvk, namespace: namespace, specs: template.InClusterAPI(gvk.Group)})
			return err
		})
	}
	if m != nil {
		group.Go(func() (err error) {
			lists[len(kinds)], err = c.externalObjects(ctx, m, kinds)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return proof.CascadeOf(cluster, m, kinds, slices.Concat(lists...)), nil
}

// externalObjects returns the shared objects of the cluster path that are of other kinds than the
// listed ones, as far as Refloat may read them.
func (c *Catalog) externalObjects(
	ctx context.Context, m *template.Manifests, listed []schema.GroupVersionKind,
) (objects []*proof.Object, err error) {
	for _, src := range m.Shared {
		kind := template.KeyOf(src.Object).GroupKind
		if template.ClusterScoped(src.Object) || hasKind(listed, kind) || template.IsReleased(kind) {
			continue
		}
		live, err := c.sharedObject(ctx, m, src)
		if err != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
			return nil, err
		}
		if live != nil && live.Namespace == m.Namespace {
			objects = append(objects, &proof.Object{Kind: kind, ObjectMeta: live.ObjectMeta})
		}
	}
	return objects, nil
}

func hasKind(kinds []schema.GroupVersionKind, kind schema.GroupKind) bool {
	return slices.ContainsFunc(kinds, func(gvk schema.GroupVersionKind) bool { return gvk.GroupKind() == kind })
}
