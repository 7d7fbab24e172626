package capi

import (
	"context"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// sharedStay returns a RefusedError if an object was marked as shared after Refloat tied it to the cluster.
func (c *Checks) sharedStay(ctx context.Context, m *template.Manifests) error {
	for _, src := range m.Shared {
		if !m.MayCreate(src.Object) {
			continue
		}
		live, err := c.catalog.metadataOf(ctx, src.Object)
		if err != nil && !apierrors.IsForbidden(err) {
			return err
		}
		if live != nil && live.Labels[keys.LabelCluster] == m.Name {
			resource := strings.ToLower(template.KeyOf(src.Object).GroupKind.String())
			return refusedf(v1beta1.ReasonObjectInUse, "%s (%s) is shared, but would still be deleted with Cluster %s. Release it: %s",
				describe(live), src.From, m.Name, proof.ReleaseCommand(resource, m.Namespace, live.Name))
		}
	}
	return nil
}

// missingShared returns the shared objects that Refloat has to create. A missing one that it may not
// create is an InputError.
func (c *Checks) missingShared(ctx context.Context, m *template.Manifests) (missing []template.Source, err error) {
	for _, src := range m.Shared {
		if src.Object.GetKind() == "Namespace" { // the plan is in it
			continue
		}
		mapping, err := c.mapping(src)
		if err != nil {
			return nil, err
		}
		live, err := c.catalog.sharedObject(ctx, m, src)
		switch {
		case live != nil || apierrors.IsForbidden(err): // an installation for one namespace cannot check
		case err != nil:
			return nil, err
		case mapping.Scope.Name() != meta.RESTScopeNameNamespace || !m.MayCreate(src.Object):
			return nil, src.Errorf("does not exist on the management cluster, and Refloat does not create it; apply it once with kubectl")
		default:
			missing = append(missing, src)
		}
	}
	return missing, nil
}

// createShared creates missing shared objects without a stamp or an owner, so that they stay. It
// returns the UIDs of all that it could create again: Cluster API deletes a template with the last
// cluster that uses it.
func (c *Clusters) createShared(ctx context.Context, m *template.Manifests) (uids []string, err error) {
	missing, err := c.Checks().missingShared(ctx, m)
	if err != nil {
		return nil, err
	}
	for _, src := range missing {
		if err := c.Client.Create(ctx, src.Object.DeepCopy()); client.IgnoreAlreadyExists(err) != nil {
			return nil, notCreated(src, err)
		}
	}
	for _, src := range m.Shared {
		if !m.MayCreate(src.Object) {
			continue
		}
		live, err := c.Catalog().sharedObject(ctx, m, src)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		if live != nil {
			uids = append(uids, string(live.UID))
		}
	}
	return uids, nil
}
