package kinds

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/ext"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Drill says how a drill keeps an object from affecting production.
type Drill struct {
	Step
	// AllowCredentials lets an object have cloud credentials or real volumes for its pods. Otherwise, a
	// drill refuses such an object, unless it always omits the kind.
	AllowCredentials bool `json:"allowCredentials"`
}

// Step is a change that a drill makes. Its operations run in the order of these fields.
type Step struct {
	// When limits the step to the objects for which it holds.
	When *DrillCondition `json:"when"`

	// Omit leaves the object out.
	Omit bool `json:"omit"`
	// Remove takes fields out of the object. A path applies to all elements of the lists on its way.
	Remove []Path `json:"remove"`
	// Filter takes entries out of lists and maps.
	Filter *Filter `json:"filter"`
	// Set is merged into the object. To replace a field, also name it in Remove.
	Set Fields `json:"set"`
	// IgnoreHealth is true if the changed object never becomes healthy.
	IgnoreHealth bool `json:"ignoreHealth"`
	// Then runs only if the operations above changed something. Steps runs in any case.
	Then  []Step `json:"then"`
	Steps []Step `json:"steps"`

	// Rule is the topic under which reports list the change, such as Backups. Why says what the object
	// would do otherwise. The default of both is that of the enclosing step.
	Rule string `json:"rule"`
	Why  string `json:"why"`
	// Change is how reports describe the step and all steps in it. Without it, they list each removed
	// field, and describe Set as "is paused".
	Change string `json:"change"`
}

// Filter says which entries of some lists or maps stay. A list that loses all entries is removed. It fails
// for a field of another type.
type Filter struct {
	Fields []Path `json:"fields"`
	// Keep is evaluated for each entry.
	Keep *DrillCondition `json:"keep"`
}

// SharedStep is a step for kinds that several products give a meaning, such as Secret.
type SharedStep struct {
	Match Patterns `json:"match"`
	Step
}

// SharedSteps returns the steps of all products for a kind.
func SharedSteps(gk schema.GroupKind) (steps []Step) {
	for _, p := range current().products {
		for _, s := range p.DrillSteps {
			if s.Match.Match(gk) {
				steps = append(steps, s.Step)
			}
		}
	}
	return steps
}

// KnownInDrills reports whether a file says what a drill does with a kind, even if that is nothing.
func KnownInDrills(gk schema.GroupKind) bool {
	return Of(gk).Harmless ||
		// The exceptions of an entry are harmless.
		slices.ContainsFunc(current().entries, func(e *Entry) bool { return e.Drill != nil && e.Match.Match(gk) }) ||
		slices.ContainsFunc(Controllers(), func(c *Controller) bool { return c.Drill != "" && c.Handles.Match(gk) })
}

// LoadBalancers describes a provider that serves Ingresses and Gateways from outside of the cluster.
type LoadBalancers struct {
	// Controllers are prefixes of the controllers in IngressClasses and GatewayClasses.
	Controllers []string `json:"controllers"`
	// IngressClasses are names, and GatewayClasses prefixes of names. They count for a class that is not
	// in the manifests.
	IngressClasses []string `json:"ingressClasses"`
	GatewayClasses []string `json:"gatewayClasses"`
	// Annotations are prefixes of the annotations that configure its resources or addresses.
	Annotations []string `json:"annotations"`
}

// DrillCondition is a CEL expression with the variables of DrillInput, in lower camel case, and spec.
// Fields that are null count as missing.
type DrillCondition struct{ condition Condition }

// DrillInput is what a DrillCondition can read.
type DrillInput struct {
	// Object has the changes of the earlier steps.
	Object map[string]any
	// Schema is the openAPIV3Schema of the object. It is empty unless the manifests have the CRD.
	Schema map[string]any
	// OpenEgress is true if the plan allows all outgoing connections.
	OpenEgress bool
	// CloudIdentities are the annotations and labels that give a ServiceAccount a cloud identity.
	CloudIdentities []string
	// Key and Value are the entry that a filter looks at. In a list, Key is the index.
	Key, Value any
}

var drillEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	fields := cel.MapType(cel.StringType, cel.DynType)
	return cel.NewEnv(cel.OptionalTypes(), cel.CrossTypeNumericComparisons(true), ext.Strings(),
		cel.Variable("object", fields), cel.Variable("spec", fields), cel.Variable("schema", fields),
		cel.Variable("openEgress", cel.BoolType), cel.Variable("cloudIdentities", cel.ListType(cel.StringType)),
		cel.Variable("key", cel.DynType), cel.Variable("value", cel.DynType))
})

// UnmarshalJSON reads the expression.
func (c *DrillCondition) UnmarshalJSON(raw []byte) error {
	return c.condition.read(raw, drillEnvironment)
}

// Holds evaluates the condition. It fails if the condition reads a field that is missing or has another type.
func (c *DrillCondition) Holds(in DrillInput) (bool, error) {
	// The object is copied only for a condition that reads it, because a filter runs for each entry.
	variables := map[string]any{
		"object": func() any { return withoutNulls(in.Object) },
		"spec":   func() any { return withoutNulls(nested.Map(in.Object, "spec")) },
		"schema": in.Schema, "openEgress": in.OpenEgress, "cloudIdentities": in.CloudIdentities,
	}
	if in.Key != nil {
		variables["key"], variables["value"] = in.Key, withoutNulls(in.Value)
	}
	holds, err := c.condition.evaluate(variables)
	if err != nil && in.Object["kind"] == "Secret" { // CEL quotes keys and values in its errors
		return false, errors.New("the condition failed; details are hidden, because they may contain a secret")
	}
	return holds, err
}

// withoutNulls returns a copy without the fields that are null. Charts often render them, and the API
// server drops them.
func withoutNulls(value any) any {
	switch v := value.(type) {
	case map[string]any:
		fields := make(map[string]any, len(v))
		for name, field := range v {
			if field != nil {
				fields[name] = withoutNulls(field)
			}
		}
		return fields
	case []any:
		elements := make([]any, len(v))
		for i, element := range v {
			elements[i] = withoutNulls(element)
		}
		return elements
	}
	return value
}

func (d *Drill) validate() error {
	if d == nil {
		return nil
	}
	if err := d.Step.validate(Step{}); err != nil {
		return fmt.Errorf("drill: %w", err)
	}
	return nil
}

func (s SharedStep) validate() error {
	if len(s.Match) == 0 {
		return errors.New("match is required")
	}
	return cmp.Or(s.Match.validate(), s.Step.validate(Step{}))
}

// Within returns the step with the defaults of the enclosing step.
func (s Step) Within(outer Step) Step {
	s.Rule, s.Why = cmp.Or(s.Rule, outer.Rule), cmp.Or(s.Why, outer.Why)
	return s
}

func (s Step) validate(outer Step) error {
	s = s.Within(outer)
	if err := cmp.Or(s.validateOperations(), s.When.validate(), s.Filter.validate()); err != nil {
		return err
	}
	for i, inner := range s.Then {
		if err := inner.validate(s); err != nil {
			return fmt.Errorf("then[%d]: %w", i, err)
		}
	}
	for i, inner := range s.Steps {
		if err := inner.validate(s); err != nil {
			return fmt.Errorf("steps[%d]: %w", i, err)
		}
	}
	return nil
}

func (s Step) validateOperations() error {
	edits := len(s.Remove)+len(s.Set) > 0 || s.Filter != nil || s.IgnoreHealth
	reports := edits || s.Omit || s.Change != ""
	switch {
	case !edits && len(s.Then) > 0:
		return errors.New("then requires remove, filter, set or ignoreHealth; use steps for steps that always run")
	case !edits && !s.Omit && len(s.Steps) == 0:
		return errors.New("a step needs omit, remove, filter, set, ignoreHealth or steps")
	case reports && (s.Rule == "" || s.Why == ""):
		return errors.New("a step needs rule and why")
	}
	return validPaths(s.Remove)
}

func (f *Filter) validate() error {
	if f == nil {
		return nil
	}
	if len(f.Fields) == 0 || f.Keep == nil {
		return errors.New("filter needs fields and keep")
	}
	return cmp.Or(validPaths(f.Fields), f.Keep.validate())
}

// validPaths refuses the syntax of other tools, which would match no field.
func validPaths(paths []Path) error {
	for _, p := range paths {
		if slices.Contains(p.Fields(), "") || strings.ContainsAny(string(p), "*[]") {
			return fmt.Errorf("%q is not a path; write only the names of fields with dots between them, also for fields in lists", p)
		}
	}
	return nil
}

func (c *DrillCondition) validate() error {
	if c == nil {
		return nil
	}
	return c.condition.validate()
}
