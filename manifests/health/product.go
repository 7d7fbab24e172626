package health

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// byProduct applies what the file of a product says.
func byProduct(u *unstructured.Unstructured, h *kinds.Health) Assessment {
	for _, r := range h.Rules {
		switch applies, err := r.When.Holds(u, nil); {
		case err != nil:
			return progressing("its health rule cannot read its status: %v", err)
		case applies:
			return byRule(u, r)
		}
	}
	for _, name := range h.Conditions {
		switch c := conditionOf(u, name); c.Status {
		case "True":
		case "":
			return progressing("its operator has not reported %s yet", name)
		default:
			return progressing("it is not %s%s", name, because(c.Why()))
		}
	}
	if phase := nested.String(u.Object, "status", "phase"); h.Phase != "" && phase != h.Phase {
		return progressing("its phase is %q, not %s%s", phase, h.Phase, because(nested.String(u.Object, "status", "message")))
	}
	return healthy("")
}

// byRule returns what a rule says about an object to which it applies.
func byRule(u *unstructured.Unstructured, r kinds.HealthRule) Assessment {
	var says struct {
		Message string   `json:"message"`
		Details []string `json:"details"`
	}
	says.Message = r.Message.Text(u.Object)
	for _, path := range r.Details {
		says.Details = append(says.Details, path.Strings(u.Object)...)
	}
	variables := map[string]any{"spec": nested.Map(u.Object, "spec"), "status": nested.Map(u.Object, "status")}
	if err := r.Computed.Into(&says, variables); err != nil {
		return progressing("its health rule cannot read its status: %v", err)
	}
	return Assessment{Status: Status(r.Status), Message: says.Message + because(says.Details...)}
}
