package validate

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// errSilent means that the cluster stopped responding or the time limit was reached.
var errSilent = errors.New("the current cluster did not answer in time")

// judge interprets the response to a dry run for the new cluster. Only validation by the API
// server itself counts as a refusal, because the new cluster can have other quotas, policies
// and webhooks.
//
// Foreign text: the API server has no reason of its own for a webhook that does not answer.
func judge(err error, kind schema.GroupKind, hidden *redact.Texts) verdict {
	var status apierrors.APIStatus
	switch {
	case err == nil, apierrors.IsAlreadyExists(err):
		return verdict{} // the API server checks the name last
	case !errors.As(err, &status):
		if invalid, ok := errors.AsType[*cluster.InvalidNameError](err); ok {
			return verdict{refusal: invalid.Error()}
		}
		return verdict{gap: errSilent.Error(), passing: true}
	}
	s := status.Status()
	if by := admission(s); strings.Contains(s.Message, "failed calling webhook") {
		return verdict{gap: by + " of the current cluster does not answer", passing: true}
	} else if by != "" {
		return verdict{gap: by + " of the current cluster refuses it, so its fields may be unchecked"}
	}
	switch {
	case s.Code == http.StatusUnprocessableEntity, s.Code == http.StatusBadRequest, s.Code == http.StatusRequestEntityTooLarge:
		return verdict{refusal: serverMessage(err, kind, hidden)}
	case temporary(err):
		return verdict{gap: errSilent.Error(), passing: true}
	case s.Code == http.StatusForbidden:
		return verdict{gap: "the current cluster forbids it, so its fields may be unchecked"}
	}
	return verdict{gap: fmt.Sprintf("the current cluster answers with %s", s.Reason)}
}

var (
	webhook = regexp.MustCompile(`webhook "([^"]*)"`)
	policy  = regexp.MustCompile(`(ValidatingAdmissionPolicy|MutatingAdmissionPolicy) '([^']*)'`)
)

// admission returns the webhook or policy that rejected the request. It is empty if there is
// none.
//
// Foreign text: the API server names the webhook or policy only in its message.
func admission(s metav1.Status) string {
	beginning, _, _ := strings.Cut(s.Message, " is invalid: ") // ignore the rest, because it can contain any value
	if m := policy.FindStringSubmatch(beginning); m != nil {
		return m[1] + " " + m[2]
	}
	if m := webhook.FindStringSubmatch(beginning); m != nil {
		return "webhook " + m[1]
	}
	return ""
}

// serverMessage returns the message of the API server without the name of the object.
//
// Foreign text: the API server puts the name before " is invalid: ".
func serverMessage(err error, kind schema.GroupKind, hidden *redact.Texts) string {
	message := cluster.Explain(err, kind, hidden)
	if _, fields, ok := strings.Cut(message, " is invalid: "); ok {
		message = fields
	}
	return empty.Replace(message)
}

// empty removes empty parts from messages about custom resources.
var empty = strings.NewReplacer("<nil>: ", "", `Invalid value: "": `, "")

// temporary reports whether an error is temporary and independent of the object.
func temporary(err error) bool {
	var status apierrors.APIStatus
	if err == nil || errors.Is(err, errSilent) || errors.Is(err, context.Canceled) {
		return false
	}
	if !errors.As(err, &status) {
		return !errors.As(err, new(*cluster.InvalidNameError))
	}
	switch status.Status().Code {
	case http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusGatewayTimeout, http.StatusBadGateway:
		return true
	}
	return false
}

// given reports whether a Service was rejected for an address or port that another Service of
// the present cluster uses, or for an address range that this cluster does not have. The new
// cluster assigns its own.
//
// Foreign text: the allocators of the API server report these as invalid values like any other.
func given(err error, kind schema.GroupKind) bool {
	if !answered(err) || kind != index.Service {
		return false
	}
	return text.ContainsAny(err.Error(), "failed to allocate", "already allocated", "configured on this cluster", "configured for dual-stack")
}
