package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Preflight checks what Parse cannot check without the management cluster: each kind is installed
// and namespaced, the API server and its webhooks accept each object (by a strict dry run), and the
// endpoint is not that of the management cluster. It changes nothing.
//
// If a webhook refuses to create an object that already exists, Preflight finishes all other checks
// first. Then it returns a RefusedError with v1beta1.ReasonDeniedAgain.
func (c *Checks) Preflight(ctx context.Context, m *template.Manifests) error {
	shared, err := c.missingShared(ctx, m)
	if err != nil {
		return err
	}
	var again error
	for _, src := range append(shared, m.Sources()...) {
		mapping, err := c.mapping(src)
		if err != nil {
			return err
		}
		if mapping.Scope.Name() != meta.RESTScopeNameNamespace {
			return src.Errorf("is cluster-scoped. Apply it once with kubectl, and %s", template.ShareAdvice)
		}
		if err := c.preflightEndpoint(src); err != nil {
			return err
		}
		err = c.dryRun(ctx, src)
		if refused, ok := errors.AsType[*RefusedError](err); ok && refused.Reason == v1beta1.ReasonDeniedAgain {
			again = cmp.Or(again, err)
		} else if err != nil {
			return err
		}
	}
	return again
}

// mapping returns an InputError if the management cluster does not serve the version of an object.
func (c *Checks) mapping(src template.Source) (*meta.RESTMapping, error) {
	gvk := src.Object.GroupVersionKind()
	mapping, err := c.clusters.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version)
	switch {
	case meta.IsNoMatchError(err):
		if other, otherwise := c.clusters.Client.RESTMapper().RESTMapping(gvk.GroupKind()); otherwise == nil {
			return nil, src.Errorf("the management cluster does not serve %s; convert the object to %s",
				gvk.GroupVersion(), other.GroupVersionKind.GroupVersion())
		}
		return nil, src.Errorf("%s is not served by the management cluster; install its Cluster API provider", gvk)
	case err != nil:
		return nil, fmt.Errorf("look up %s: %w", gvk, err)
	}
	return mapping, nil
}

func (c *Checks) preflightEndpoint(src template.Source) error {
	host := nested.String(src.Object.Object, "spec", "controlPlaneEndpoint", "host")
	port := nested.Field(src.Object.Object, "spec", "controlPlaneEndpoint", "port")
	if host != "" && sameEndpoint(c.clusters.Endpoint, net.JoinHostPort(host, fmt.Sprint(port))) {
		return src.Errorf("spec.controlPlaneEndpoint is the address of the management cluster; use another one")
	}
	if c.clusters.Home != nil {
		return c.clusters.Home.Checks().preflightEndpoint(src)
	}
	return nil
}

// dryRun checks whether the API server would accept an object. Some errors are ignored because they
// do not mean that the object is wrong: it exists already, a webhook denies a new object that may
// need another one of the manifests, or the cluster that will be deleted uses up a quota. If
// Refloat may not create the object, dryRun fails, because the cluster could not be recreated.
func (c *Checks) dryRun(ctx context.Context, src template.Source) error {
	err := c.clusters.Client.Create(ctx, src.Object.DeepCopy(), client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))
	switch {
	case apierrors.IsInvalid(err) || apierrors.IsBadRequest(err):
		return rejected(src, err)
	case webhookDenies(err):
		return c.deniedAgain(ctx, src, err)
	case err == nil || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) || exceedsQuota(err):
		return nil
	case apierrors.IsForbidden(err):
		return forbidden(src, err)
	}
	return fmt.Errorf("dry run of %s (%s): %w", describe(src.Object), src.From, err)
}

// exceedsQuota reports whether a quota refuses an object. It may have room when the existing
// cluster is deleted; HasRoom decides that.
//
// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func exceedsQuota(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota:")
}

// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func webhookDenies(err error) bool {
	return apierrors.IsForbidden(err) &&
		strings.Contains(err.Error(), "admission webhook ") && strings.Contains(err.Error(), " denied the request")
}

// deniedAgain handles an object that a webhook denies. If the object exists, the other objects
// exist, too, so the webhook would deny it again after the deletion.
func (c *Checks) deniedAgain(ctx context.Context, src template.Source, denied error) error {
	existing := newUnstructured(src.Object.GroupVersionKind())
	err := c.clusters.Reader.Get(ctx, client.ObjectKeyFromObject(src.Object), existing)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", describe(src.Object), err)
	}
	why := oneLine(denied.Error())
	if src.Object.GetKind() == "Secret" { // the webhook may quote it
		why = "a webhook denies it"
	}
	return refusedf(v1beta1.ReasonDeniedAgain,
		"%s (%s) exists, but cannot be recreated after a deletion: %s. Change the object or the rule of the webhook. "+
			"If the rule only limits the number of clusters, use --override unrecoverable",
		describe(src.Object), src.From, why)
}

// forbidden returns an error that a retry cannot fix. It does not quote the refusal of a Secret,
// because that may contain the object.
//
// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func forbidden(src template.Source, err error) error {
	why := oneLine(err.Error())
	if src.Object.GetKind() == "Secret" && !strings.Contains(why, "cannot create resource") {
		why = "a policy forbids it"
	}
	return refusedf(v1beta1.ReasonMissingRights,
		"Refloat cannot create %s (%s): %s. Grant Refloat the rights to get, create, patch and delete it, or fix the policy",
		describe(src.Object), src.From, why)
}

// rejected returns the API server's error for an object. It does not quote the error for a Secret,
// because that may contain its data.
func rejected(src template.Source, err error) error {
	if src.Object.GetKind() == "Secret" {
		return src.Errorf("the management cluster rejects it as invalid")
	}
	return src.Errorf("the management cluster rejects it: %s", oneLine(err.Error()))
}

// Obstacles checks what would block a new cluster after the deletion of the current one. It returns
// a ForeignError if an object of the manifests exists already and would remain, an InputError if
// the new cluster would reuse the etcd of the old one, and a RefusedError if the deletion would not
// end, or would take an object that is marked as shared. See also Prove.
func (c *Checks) Obstacles(ctx context.Context, m *template.Manifests) error {
	obs, err := c.clusters.Observe(ctx, m.Namespace, m.Name)
	if err != nil {
		return err
	}
	line := c.catalog.lineage(obs.Incarnation)
	if err := cmp.Or(c.sharedStay(ctx, m), c.classesFree(ctx, line)); err != nil {
		return err
	}
	if obs.Exists {
		if err := c.classExists(ctx, m); err != nil {
			return err
		}
	}
	if err := cmp.Or(c.addOnsReturn(ctx, line, m), c.dataStoreExists(ctx, m)); err != nil {
		return err
	}
	if _, err := c.toAdopt(ctx, m, obs); err != nil {
		return err
	}
	if err := m.StartsEmpty(c.catalog.readLive(ctx, m.Namespace)); err != nil {
		return err
	}
	return c.noClaimStays(ctx, Incarnation{Namespace: m.Namespace, Name: m.Name})
}
