package health

import (
	"fmt"
	"slices"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/nested"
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

// custom does not call an object healthy that no controller has seen, because a CRD can have a default status.
func custom(u *unstructured.Unstructured, env Environment) Assessment {
	if silent(u) {
		return unreported(u, env)
	}
	if env.Simulated && onlyDefaults(u) {
		return notProvable("its operator does not run on a simulated cluster")
	}
	a := reported(u, env)
	if a.Status == Healthy && onlyDefaults(u) {
		return env.settling(u, notProvable("it has only the default status of its CRD"))
	}
	return a
}

// reported assesses the status of a custom object. Without a rule, only the condition Ready shows health.
func reported(u *unstructured.Unstructured, env Environment) Assessment {
	gk := u.GroupVersionKind().GroupKind()
	h := kinds.Of(gk).Health
	if script := kinds.HealthScript(gk); h == nil && script != nil {
		return checked(u, env, script)
	}
	// kstatus fails for an unknown format: Argo Rollouts writes observedGeneration as a string.
	if r, err := compute(u); err == nil && r.Status != status.CurrentStatus {
		return translate(r)
	}
	switch synced := conditionOf(u, "Synced"); {
	case h != nil:
		return byProduct(u, h)
	case synced.Status == "False" && synced.Reason != "ReconcilePaused": // Ready then tells what was true before
		return progressing("it is not Synced%s", because(synced.Why()))
	case conditionOf(u, "Ready").Status == "True":
		return healthy("")
	}
	return notProvable("it has no condition Ready, and there is no health rule for its kind; add one in %s", kinds.Env)
}

// onlyDefaults reports whether no client has written the status. The API server records no manager for defaults.
func onlyDefaults(u *unstructured.Unstructured) bool {
	managers := nested.Maps(u.Object, "metadata", "managedFields")
	return len(managers) > 0 && !slices.ContainsFunc(managers, func(m map[string]any) bool {
		return nested.Field(m, "fieldsV1", "f:status") != nil
	})
}

// silent reports whether the object has no status.
func silent(u *unstructured.Unstructured) bool {
	content, ok := u.Object["status"].(map[string]any)
	return u.Object["status"] == nil || ok && len(content) == 0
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
	case h != nil && h.NeedsNoStatus:
		return healthy("")
	}
	return env.settling(u, Assessment{Status: NotReported, Message: "no controller has reported its status"})
}
