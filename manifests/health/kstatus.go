package health

import (
	"fmt"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// fromKstatus returns the assessment of kstatus. For built-in kinds, an unreadable status is a
// failure, because it does not go away.
func fromKstatus(u *unstructured.Unstructured) Assessment {
	r, err := compute(u)
	if err != nil {
		return failed("its status cannot be read: %v", err)
	}
	return translate(r)
}

func translate(r *status.Result) Assessment {
	switch r.Status {
	case status.CurrentStatus:
		return healthy("")
	case status.FailedStatus:
		return failed("%s", explain(r))
	default:
		return progressing("%s", explain(r))
	}
}

// explain prefers the message of the condition, because it comes from the controller.
func explain(r *status.Result) string {
	for _, c := range r.Conditions {
		if c.Message != "" && c.Message != r.Message {
			return c.Reason + ": " + c.Message
		}
	}
	if r.Message == "" {
		return "no reason reported"
	}
	return r.Message
}

// compute recovers from panics. The type assertions of the library can fail for a malformed
// status.
func compute(u *unstructured.Unstructured) (r *status.Result, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("malformed: %s", defect.Words(p))
		}
	}()
	return status.Compute(u)
}

func custom(u *unstructured.Unstructured, env Environment) Assessment {
	if silent(u) {
		return unreported(u, env)
	}
	rule, ok := ruleOf(u.GroupVersionKind().GroupKind())
	r, err := compute(u)
	switch {
	case err != nil && ok: // Argo Rollouts writes observedGeneration as a string
		return rule(u)
	case err != nil:
		return healthy("its status has an unknown format")
	}
	if a := translate(r); !ok || a.Status != Healthy {
		return a
	}
	return rule(u)
}

// silent reports whether the object has no status.
func silent(u *unstructured.Unstructured) bool {
	reported, _, _ := unstructured.NestedFieldNoCopy(u.Object, "status")
	content, ok := reported.(map[string]any)
	return reported == nil || ok && len(content) == 0
}

func unreported(u *unstructured.Unstructured, env Environment) Assessment {
	h := kinds.Of(u.GroupVersionKind().GroupKind()).Health
	switch awaited := h != nil && h.WithoutStatus != ""; {
	case !awaited && (env.StatusSubresource == nil || !env.StatusSubresource(u.GroupVersionKind())):
		return healthy("")
	case env.Simulated:
		return notProvable("its operator does not run on a simulated cluster")
	case awaited:
		return progressing("%s", h.WithoutStatus)
	}
	return env.settling(u, notReported())
}
