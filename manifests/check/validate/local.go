package validate

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Function is the name of the function of refloat-helper that validates objects of built-in kinds,
// because the code of the API server is large.
const Function = "create"

// Request asks whether an API server would accept a new object.
type Request struct {
	Of cluster.Resource
	// Release is the minor version whose feature gates apply, such as 1.34. Empty means builtin.Release.
	Release string
	// Body is the object as JSON.
	Body []byte
}

// Answer has no status if the API server would accept the object.
type Answer struct {
	// Supported is false if the kind cannot be validated.
	Supported bool
	Status    *metav1.Status
}

// local validates objects without a cluster, in refloat-helper.
type local struct {
	Options
	// emulated is as Request.Release.
	emulated string
}

// gapOf returns an error of refloat-helper as a gap, unless the rehearsal must be tried again.
func gapOf(ctx context.Context, err error) (verdict, error) {
	if _, missing := errors.AsType[*helper.UnavailableError](err); err == nil || missing || ctx.Err() != nil {
		return verdict{}, err
	}
	return verdict{gap: err.Error()}, nil
}

// check validates an object of a built-in kind. It returns false if that is not possible.
func (l local) check(ctx context.Context, o manifests.Object) (verdict, bool, error) {
	if o.GroupKind() == index.CRD {
		v, err := l.checkDefinition(ctx, o)
		return v, true, err
	}
	if l.Release != "" {
		return l.checkBuiltin(ctx, o, l.Release)
	}
	v, known, err := l.checkBuiltin(ctx, o, builtin.Release)
	if v.refusal != "" {
		v = verdict{
			gap: fmt.Sprintf("the Kubernetes version of the new cluster is unknown, and %s refuses the object: %s", builtin.Release, v.refusal),
		}
	}
	return v, known, err
}

// checkBuiltin validates an object of a built-in kind with the code of the API server. It
// returns false if the kind is not supported or the cluster does not have the release of that
// code.
func (l local) checkBuiltin(ctx context.Context, o manifests.Object, release string) (v verdict, known bool, err error) {
	gvk := o.GroupVersionKind()
	if builtin.Lookup(gvk.GroupKind()) == nil || !sameRelease(builtin.Release, release) {
		return verdict{}, false, nil
	}
	r := cluster.Builtin(gvk)
	body, err := cluster.Body(o.Unstructured, r)
	if err != nil {
		return verdict{refusal: serverMessage(err, gvk.GroupKind(), l.Confidential)}, true, nil
	}
	a, err := l.Memory.validate(body, func() (a Answer, err error) {
		err = helper.Call(ctx, Function, Request{Of: r, Release: l.emulated, Body: body}, &a)
		return a, err
	})
	if err != nil {
		v, err = gapOf(ctx, err)
		return v, true, err
	}
	if a.Status != nil {
		v.undecoded = a.Status.Reason == metav1.StatusReasonBadRequest
		v.refusal = serverMessage(&apierrors.StatusError{ErrStatus: *a.Status}, gvk.GroupKind(), l.Confidential)
	}
	return v, a.Supported, nil
}
