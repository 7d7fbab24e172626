package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
)

var namespaces = cluster.Builtin(index.Namespace.WithVersion("v1"))

// prepareFluxInstance lets the Flux Operator install Flux without its sync, and writes the HelmReleases then. Their
// kind does not exist earlier, and with the sync Flux would create them without a status.
func (r *releases) prepareFluxInstance(ctx context.Context, c *cluster.Client, instance manifests.Object, res cluster.Resource) error {
	if len(r.operated) == 0 || nested.Map(instance.Object, "spec", "sync") == nil {
		return nil
	}
	if finished, err := isFinished(ctx, c, instance, res); finished || err != nil {
		return err
	}
	withoutSync := instance.DeepCopy()
	unstructured.RemoveNestedField(withoutSync.Object, "spec", "sync")
	if err := applyUnfinished(ctx, c, withoutSync, res, instance.Manager()); err != nil {
		return err
	}
	kinds, err := discover(ctx, c)
	if err != nil {
		return err
	}
	for _, h := range r.operated {
		helmReleases, served := kinds.Lookup(h.Unapplied.GroupVersionKind())
		if !served {
			return errors.New("the Flux Operator has not installed helm-controller yet")
		}
		err := r.createNamespaces(ctx, c, h.Definition.Namespace, h.StorageNamespace)
		if err == nil {
			err = r.prepareHelmRelease(ctx, c, h, *h.Unapplied, helmReleases)
		}
		if err == nil {
			err = applyAs(ctx, c, h.Unapplied.Unstructured, helmReleases, h.Unapplied.Manager())
		}
		if err != nil && !apierrors.IsNotFound(err) { // only Flux renders its namespace
			return fmt.Errorf("%s: %w", h.Definition, err)
		}
	}
	return nil
}

// createNamespaces applies namespaces of the run early. If units are left to Flux, the FluxInstance comes before them.
func (r *releases) createNamespaces(ctx context.Context, c *cluster.Client, names ...string) error {
	for _, o := range r.objects {
		if o.GroupKind() != index.Namespace || !slices.Contains(names, o.GetName()) {
			continue
		}
		if o.NeverWritten() {
			continue
		}
		if err := applyAs(ctx, c, o.Unstructured, namespaces, o.Manager()); err != nil {
			return err
		}
	}
	return nil
}
