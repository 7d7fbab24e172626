package flux

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
)

// annotated adds the rules that an object sets in its labels or annotations.
func annotated(o manifests.Object, rules *manifests.Rules) *manifests.Rules {
	says := func(key, value string) bool { return metadataSays(o.Object, kustomizeGroup+"/"+key, value) }
	switch {
	case says("ssa", "ignore"), says("reconcile", "disabled"):
		rules.Write = manifests.WriteNever
	case says("ssa", "ifnotpresent"):
		rules.Write = manifests.WriteCreate
	}
	return rules
}

// metadataSays reports whether a label or an annotation has the value. It ignores case.
func metadataSays(object map[string]any, key, value string) bool {
	for _, field := range []string{"labels", "annotations"} {
		if strings.EqualFold(nested.String(object, "metadata", field, key), value) {
			return true
		}
	}
	return false
}

// healthExprs adds the definition's health checks to the objects of the same kind. A check without
// a kind is for the other kinds of its group.
func (r *reader) healthExprs(objects []manifests.Object, checks []healthExpr) error {
	for _, c := range checks {
		if c.Current == "" {
			return r.faultf("spec.healthCheckExprs", "has no current expression for %s", c.Kind)
		}
		// Flux rejects the whole definition if one check is invalid, even if there are no such
		// objects.
		check := &manifests.HealthCheck{Current: c.Current, InProgress: c.InProgress, Failed: c.Failed}
		if err := health.Validate(check); err != nil {
			return r.faultf("spec.healthCheckExprs", "for %s: %w", c.Kind, err)
		}
		check.From = "spec.healthCheckExprs of " + r.unit + " at " + r.def.Origin.String()
		for _, o := range objects {
			id := o.ID()
			ofKind := id.Kind == c.Kind || c.Kind == "" && o.Rules.Health == nil
			if ofKind && id.Group == groupOf(c.APIVersion) {
				o.Rules.Health = check
			}
		}
	}
	return nil
}

func groupOf(apiVersion string) string {
	if group, _, grouped := strings.Cut(apiVersion, "/"); grouped {
		return group
	}
	return ""
}

// ignored excludes fields of the objects that a rule selects.
func (r *reader) ignored(field string, objects []manifests.Object, rules []ignoreRule) error {
	for _, rule := range rules {
		for i := range objects {
			selected, err := Selects(rule.Target, objects[i])
			if err != nil {
				return r.faultf(field, "has an invalid target: %w", err)
			}
			if selected {
				objects[i].Rules.Ignore = append(objects[i].Rules.Ignore, manifests.IgnoredFields{
					From: field + " of " + r.unit + " at " + r.def.Origin.String(), Pointers: slices.Clone(rule.Paths),
				})
			}
		}
	}
	return nil
}

// Selects reports whether a patch target of kustomize selects the object. Names and kinds are
// regular expressions that must match completely.
func Selects(s *types.Selector, o manifests.Object) (bool, error) {
	if s == nil {
		return true, nil
	}
	gvk := o.GroupVersionKind()
	for _, m := range [][2]string{
		{s.Group, gvk.Group}, {s.Version, gvk.Version}, {s.Kind, gvk.Kind}, {s.Name, o.GetName()}, {s.Namespace, o.GetNamespace()},
	} {
		if m[0] == "" {
			continue
		}
		pattern, err := regexp.Compile("^(?:" + m[0] + ")$")
		if err != nil {
			return false, err
		}
		if !pattern.MatchString(m[1]) {
			return false, nil
		}
	}
	for _, m := range []struct {
		selector string
		set      map[string]string
	}{{s.LabelSelector, o.GetLabels()}, {s.AnnotationSelector, o.GetAnnotations()}} {
		if m.selector == "" {
			continue
		}
		selector, err := labels.Parse(m.selector)
		if err != nil {
			return false, err
		}
		if !selector.Matches(labels.Set(m.set)) {
			return false, nil
		}
	}
	return true, nil
}
