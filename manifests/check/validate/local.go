package validate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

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
	// Release is the minor version whose feature gates apply, such as 1.34.
	Release string
	// Body is the object as JSON.
	Body []byte
}

// Answer has no status if the API server would accept the object.
type Answer struct {
	// Supported is false if the kind cannot be validated, or the object has a field or version that the code does not know.
	Supported bool
	Status    *metav1.Status
}

// local validates objects without a cluster, in refloat-helper.
type local struct{ Options }

// gapOf returns an error of refloat-helper as a gap, unless the rehearsal must be tried again.
func gapOf(ctx context.Context, err error) (verdict, error) {
	if _, missing := errors.AsType[*helper.UnavailableError](err); err == nil || missing || ctx.Err() != nil {
		return verdict{}, err
	}
	return verdict{gap: err.Error()}, nil
}

// check validates an object of a built-in kind. It returns false if the object passed, but that proves too little: the
// kind cannot be validated, or the new cluster does not have the release of the code.
func (l local) check(ctx context.Context, o manifests.Object) (verdict, bool, error) {
	if o.GroupKind() == index.CRD {
		v, err := l.checkDefinition(ctx, o)
		return v, true, err
	}
	if builtin.Lookup(o.GroupKind()) == nil {
		return verdict{}, false, nil
	}
	release := builtin.Release
	if minor, supported := builtin.Minor(l.Release); supported && !newer(l.Release) {
		release = fmt.Sprint("1.", minor)
	}
	v, known, err := l.create(ctx, o, release)
	exact := sameRelease(builtin.Release, l.Release)
	if v.refusal == "" {
		return v, known && exact, err
	}
	certain := v.lasting || exact
	if l.Release == "" && !v.lasting { // the rule may be behind a feature gate
		var oldest verdict
		oldest, _, err = l.create(ctx, o, fmt.Sprint("1.", builtin.Oldest))
		certain = oldest.refusal != ""
	}
	if !certain {
		v = verdict{gap: fmt.Sprintf("Kubernetes %s refuses it, but the new cluster may have another release: %s", builtin.Release, v.refusal)}
	}
	return v, true, err
}

// lastingFields have had the same rules in all releases, apart from those behind feature gates.
var lastingFields = []string{"name", "labels", "selector", "replicas", "containers", "containerPort", "port"}

// lasting reports whether other releases refuse an object too. They also add and relax rules without a feature gate: 1.34
// accepts an init container that a resize restarts, and 1.37 an autoscaler with minReplicas: 0.
func lasting(s *metav1.Status) bool {
	if s.Details == nil { // the object could not be decoded
		return true
	}
	return slices.ContainsFunc(s.Details.Causes, func(c metav1.StatusCause) bool {
		field := c.Field[strings.LastIndex(c.Field, ".")+1:]
		return c.Type == metav1.CauseTypeFieldValueDuplicate || c.Type == metav1.CauseTypeTooLong || slices.Contains(lastingFields, field)
	})
}

// create validates an object with the code of builtin.Release, and the feature gates of a release. That is what
// kube-apiserver --emulated-version does. It returns false if the object cannot be validated.
func (l local) create(ctx context.Context, o manifests.Object, release string) (v verdict, known bool, err error) {
	r := cluster.Builtin(o.GroupVersionKind())
	body, err := cluster.Body(o.Unstructured, r)
	if err != nil {
		return verdict{refusal: serverMessage(err, o.GroupKind(), l.Confidential), lasting: true}, true, nil
	}
	a, err := l.Memory.validate(append([]byte(release), body...), func() (a Answer, err error) {
		err = helper.Call(ctx, Function, Request{Of: r, Release: release, Body: body}, &a)
		return a, err
	})
	if err != nil {
		v, err = gapOf(ctx, err)
		return v, true, err
	}
	if a.Status != nil {
		v.refusal = serverMessage(&apierrors.StatusError{ErrStatus: *a.Status}, o.GroupKind(), l.Confidential)
		v.lasting = lasting(a.Status)
	}
	return v, a.Supported, nil
}
