package rehearsal

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/cluster/builtin"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Function is the name of the function of refloat-helper that validates objects of built-in kinds,
// because the code of the API server is large.
const Function = "create"

// Request asks whether the API server of builtin.Release would accept a new object.
type Request struct {
	Of cluster.Resource
	// Body is the object as JSON.
	Body []byte
}

// Answer has no status if the API server would accept the object.
type Answer struct {
	// Supported is false if the kind cannot be validated.
	Supported bool
	Status    *metav1.Status
}

// alone validates an object without a cluster. It returns false if that is not possible.
func alone(ctx context.Context, o manifests.Object, release string, hidden *redact.Texts, memory *Memory) (verdict, bool, error) {
	if o.GroupVersionKind().GroupKind() == definitionKind {
		return checkDefinition(ctx, o, release, hidden), true, nil
	}
	if release != "" {
		return checkBuiltin(ctx, o, release, hidden, memory)
	}
	v, known, err := checkBuiltin(ctx, o, builtin.Release, hidden, memory)
	if v.refusal != "" {
		v = verdict{gap: fmt.Sprintf("the Kubernetes version of the new cluster is unknown, and %s refuses the object: %s", builtin.Release, v.refusal)}
	}
	return v, known, err
}

// checkBuiltin validates an object of a built-in kind with the code of the API server. It
// returns false if the kind is not supported or the cluster does not have the release of that
// code.
func checkBuiltin(ctx context.Context, o manifests.Object, release string, hidden *redact.Texts, memory *Memory) (v verdict, known bool, err error) {
	gvk := o.GroupVersionKind()
	kind := builtin.Lookup(gvk.GroupKind())
	if kind == nil || !sameRelease(builtin.Release, release) {
		return verdict{}, false, nil
	}
	r := cluster.Resource{GroupVersionResource: gvk.GroupVersion().WithResource(kind.Resource), Kind: gvk.Kind, Namespaced: kind.Namespaced}
	body, err := cluster.Body(o.Unstructured, r)
	if err != nil {
		return verdict{refusal: said(err, gvk.GroupKind(), hidden)}, true, nil
	}
	a, err := memory.validate(body, func() (a Answer, err error) {
		err = helper.Call(ctx, Function, Request{Of: r, Body: body}, &a)
		return a, err
	})
	if err != nil {
		var missing *helper.UnavailableError
		if errors.As(err, &missing) || ctx.Err() != nil {
			return verdict{}, false, err
		}
		return verdict{gap: err.Error()}, true, nil
	}
	if a.Status != nil {
		v.refusal = said(&apierrors.StatusError{ErrStatus: *a.Status}, gvk.GroupKind(), hidden)
	}
	return v, a.Supported, nil
}
