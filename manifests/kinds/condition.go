package kinds

import (
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"github.com/google/cel-go/cel"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// maxCost limits one evaluation, as cel-go counts it. A typical condition costs less than 100. There is no
// time limit, because what a teardown deletes must not depend on the load of the machine.
const maxCost = 1_000_000

// Condition is a CEL expression. Its variables are metadata, spec, status, labels, annotations, group and
// version of an object, namespaceAnnotations, and the item of Related.Each. A map that the object lacks
// is empty. condition(status, 'Ready') has the status, the message and why, which includes the reason; they are
// empty if there is no such condition.
type Condition struct {
	program func() (cel.Program, error)
}

var environment = sync.OnceValues(func() (*cel.Env, error) {
	fields, texts := cel.MapType(cel.StringType, cel.DynType), cel.MapType(cel.StringType, cel.StringType)
	return cel.NewEnv(cel.OptionalTypes(), cel.CrossTypeNumericComparisons(true), statusCondition,
		cel.Variable("metadata", fields), cel.Variable("spec", fields), cel.Variable("status", fields), cel.Variable("item", fields),
		cel.Variable("group", cel.StringType), cel.Variable("version", cel.StringType), cel.Variable("related", cel.ListType(fields)),
		cel.Variable("labels", texts), cel.Variable("annotations", texts), cel.Variable("namespaceAnnotations", texts))
})

var statusCondition = cel.Function("condition", cel.Overload("condition",
	[]*cel.Type{cel.DynType, cel.StringType}, cel.MapType(cel.StringType, cel.StringType),
	cel.BinaryBinding(func(status, kind ref.Val) ref.Val {
		fields, _ := status.Value().(map[string]any)
		c := nested.ConditionIn(fields, fmt.Sprint(kind.Value()))
		return types.DefaultTypeAdapter.NativeToValue(map[string]string{"status": c.Status, "message": c.Message, "why": c.Why()})
	})))

// UnmarshalJSON reads the expression.
func (c *Condition) UnmarshalJSON(raw []byte) error { return c.read(raw, environment) }

// read compiles the expression at its first use, because a command needs few of them.
func (c *Condition) read(raw []byte, environment func() (*cel.Env, error)) error {
	var text string
	c.program = sync.OnceValues(func() (cel.Program, error) {
		env, err := environment()
		if err != nil {
			return nil, err
		}
		checked, issues := env.Compile(text)
		if issues.Err() != nil {
			return nil, issues.Err()
		}
		return env.Program(checked, cel.CostLimit(maxCost))
	})
	return json.Unmarshal(raw, &text)
}

func (c Condition) given() bool { return c.program != nil }

func (c Condition) validate() error {
	if !c.given() {
		return errors.New("a rule needs a condition in the field when")
	}
	return c.validateOptional()
}

func (c Condition) validateOptional() error {
	if !c.given() {
		return nil
	}
	_, err := c.program()
	return err
}

// Holds evaluates the condition. It fails if the condition reads a field that is missing or has another type.
func (c Condition) Holds(u *unstructured.Unstructured, namespaceAnnotations map[string]string) (bool, error) {
	return c.evaluate(variablesOf(u, namespaceAnnotations))
}

// allows reports whether an optional condition is absent or holds for a manifest, in which fields that are
// null count as missing. ifFailed is the answer for a condition that cannot be evaluated.
func (c Condition) allows(object, item map[string]any, ifFailed bool) bool {
	if !c.given() {
		return true
	}
	variables := variablesOfManifest(object, nil)
	variables["item"] = withoutNulls(item)
	holds, err := c.evaluate(variables)
	if err != nil {
		return ifFailed
	}
	return holds
}

func variablesOfManifest(object map[string]any, namespaceAnnotations map[string]string) map[string]any {
	variables := variablesOf(&unstructured.Unstructured{Object: object}, namespaceAnnotations)
	for _, name := range []string{"metadata", "spec"} {
		variables[name] = func() any { return withoutNulls(nested.Map(object, name)) }
	}
	return variables
}

func variablesOf(u *unstructured.Unstructured, namespaceAnnotations map[string]string) map[string]any {
	gvk := u.GroupVersionKind()
	return map[string]any{
		"metadata": nested.Map(u.Object, "metadata"), "spec": nested.Map(u.Object, "spec"), "status": nested.Map(u.Object, "status"),
		"group": gvk.Group, "version": gvk.Version,
		"labels": u.GetLabels(), "annotations": u.GetAnnotations(), "namespaceAnnotations": namespaceAnnotations,
	}
}

func (c Condition) evaluate(variables map[string]any) (bool, error) {
	program, err := c.program()
	if err != nil {
		return false, err
	}
	result, _, err := program.Eval(variables)
	if err != nil {
		return false, err
	}
	holds, isBool := result.Value().(bool)
	if !isBool {
		return false, errors.New("the condition must return true or false")
	}
	return holds, nil
}

// MetadataCondition is a CEL expression with the variables name, generation, labels and annotations. It has no others,
// because a verification reads only the metadata of most objects, so that !has(spec.a) would always hold.
type MetadataCondition struct{ condition Condition }

var metadataEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	texts := cel.MapType(cel.StringType, cel.StringType)
	return cel.NewEnv(cel.OptionalTypes(), cel.Variable("name", cel.StringType), cel.Variable("generation", cel.IntType),
		cel.Variable("labels", texts), cel.Variable("annotations", texts))
})

// Metadata is what a verification knows about every live object.
type Metadata struct {
	ID                  manifests.ID
	Generation          int64
	Labels, Annotations map[string]string
	// Managers are the field managers that wrote the object.
	Managers []string
}

// allows reports whether the condition is absent or holds.
func (c MetadataCondition) allows(m Metadata) bool {
	if !c.condition.given() {
		return true
	}
	variables := map[string]any{"name": m.ID.Name, "generation": m.Generation, "labels": m.Labels, "annotations": m.Annotations}
	holds, _ := c.condition.evaluate(variables)
	return holds
}

// UnmarshalJSON reads the expression.
func (c *MetadataCondition) UnmarshalJSON(raw []byte) error {
	return c.condition.read(raw, metadataEnvironment)
}
