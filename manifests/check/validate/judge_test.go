package validate

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// TestJudge checks that only the validation of the API server itself counts for the new
// cluster.
func TestJudge(t *testing.T) {
	kind := schema.GroupKind{Group: "apps", Kind: "Deployment"}
	invalid := func(value string) error {
		return apierrors.NewInvalid(kind, "web", field.ErrorList{field.Invalid(field.NewPath("spec", "replicas"), value, "must not be negative")})
	}
	status := func(code int32, reason metav1.StatusReason, message string) error {
		return &apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Reason: reason, Message: message}}
	}
	for name, c := range map[string]struct {
		err          error
		refusal, gap string
		passing      bool
	}{
		"accepted":        {},
		"the name exists": {err: apierrors.NewAlreadyExists(schema.GroupResource{Resource: "deployments"}, "web")},
		"invalid":         {err: invalid("-1"), refusal: "spec.replicas: Invalid value"},
		"a value that looks like a webhook's answer": {err: invalid(`admission webhook "a" denied`), refusal: "spec.replicas"},
		"an unknown field":                           {err: status(http.StatusBadRequest, metav1.StatusReasonBadRequest, `strict decoding error: unknown field "spec.a"`), refusal: "unknown field"},
		"a policy": {err: status(http.StatusUnprocessableEntity, metav1.StatusReasonInvalid,
			`deployments.apps "web" is forbidden: ValidatingAdmissionPolicy 'few' with binding 'all' denied request: no`), gap: "ValidatingAdmissionPolicy few"},
		"a webhook": {err: status(http.StatusUnprocessableEntity, metav1.StatusReasonInvalid, `admission webhook "a.b.c" denied the request: no`), gap: "webhook a.b.c of"},
		"a webhook that takes no dry run": {err: status(http.StatusBadRequest, metav1.StatusReasonBadRequest,
			`admission webhook "a.b.c" does not support dry run`), gap: "webhook a.b.c of"},
		"a webhook that is down": {err: apierrors.NewInternalError(errors.New(`failed calling webhook "a.b.c": failed to call webhook: Post "https://x": EOF`)),
			gap: "webhook a.b.c of the current cluster does not answer", passing: true},
		"a quota":        {err: apierrors.NewForbidden(schema.GroupResource{}, "web", errors.New("exceeded quota")), gap: "forbids it"},
		"a busy server":  {err: apierrors.NewTooManyRequestsError("later"), gap: "did not answer in time", passing: true},
		"a broken line":  {err: errors.New("connection reset"), gap: "did not answer in time", passing: true},
		"something else": {err: apierrors.NewMethodNotSupported(schema.GroupResource{}, "create"), gap: "MethodNotAllowed"},
	} {
		t.Run(name, func(t *testing.T) {
			v := judge(c.err, kind, nil)
			if !strings.Contains(v.refusal, c.refusal) || !strings.Contains(v.gap, c.gap) || (v.refusal == "") != (c.refusal == "") || (v.gap == "") != (c.gap == "") || v.passing != c.passing {
				t.Errorf("%+v", v)
			}
		})
	}
}
