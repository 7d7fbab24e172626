package handover

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// isFinished reports whether an object exists, and is not between two requests of a run.
func isFinished(ctx context.Context, c *cluster.Client, o manifests.Object, r cluster.Resource) (bool, error) {
	live, err := c.Get(ctx, r, o.GetNamespace(), o.GetName())
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return live.GetAnnotations()[keys.AnnotationUnfinished] == "", nil
}

// applyUnfinished applies an early form of an object. The next apply of the same manager removes the mark.
func applyUnfinished(ctx context.Context, c *cluster.Client, u *unstructured.Unstructured, r cluster.Resource, manager string) error {
	marked := &unstructured.Unstructured{Object: manifests.WithAnnotation(u.Object, keys.AnnotationUnfinished, "true")}
	return applyAs(ctx, c, marked, r, manager)
}

func applyAs(ctx context.Context, c *cluster.Client, u *unstructured.Unstructured, r cluster.Resource, manager string) error {
	w, err := cluster.NewWrite(u, r, manager)
	if err != nil {
		return err
	}
	_, err = c.Apply(ctx, w)
	return err
}

// discover returns the kinds of a cluster. An aggregated API that is down does not matter here.
func discover(ctx context.Context, c *cluster.Client) (*cluster.Kinds, error) {
	kinds := &cluster.Kinds{}
	err := c.Discover(ctx, kinds)
	if _, partial := errors.AsType[*cluster.PartialError](err); partial {
		return kinds, nil
	}
	return kinds, err
}
