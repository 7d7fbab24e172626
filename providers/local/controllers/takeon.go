package controllers

import (
	"context"
	"fmt"
	"strconv"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/refloat-dev/refloat/api/keys"
)

// takeOn sets the finalizer and the label of simulated clusters on an object before anything else
// is done for it. In the same write, it applies the changes of adjust, which reports whether there
// are any and can be nil. It reports whether it wrote the object. The write triggers the next
// reconcile.
func takeOn(ctx context.Context, c client.Client, o client.Object, finalizer string, containers bool, adjust func() bool) (bool, error) {
	if !o.GetDeletionTimestamp().IsZero() {
		return false, nil
	}
	before := o.DeepCopyObject().(client.Object)
	changed := controllerutil.AddFinalizer(o, finalizer)
	if simulated := strconv.FormatBool(!containers); o.GetLabels()[keys.LabelSimulated] != simulated {
		o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{keys.LabelSimulated: simulated}))
		changed = true
	}
	if adjust != nil && adjust() {
		changed = true
	}
	if !changed {
		return false, nil
	}
	if err := c.Patch(ctx, o, client.MergeFrom(before)); err != nil {
		return false, fmt.Errorf("add the finalizer to %s: %w", o.GetName(), err)
	}
	return true, nil
}
