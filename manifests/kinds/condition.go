package kinds

import (
	"encoding/json"
	"errors"
	"sync"

	"github.com/google/cel-go/cel"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// maxCost limits one evaluation, as cel-go counts it. A typical condition costs less than 100. There is no
// time limit, because what a teardown deletes must not depend on the load of the machine.
const maxCost = 1_000_000

// Condition is a CEL expression. Its variables are spec, status, annotations and group of an object, and
// namespaceAnnotations. A map that the object lacks is empty.
type Condition struct {
	program func() (cel.Program, error)
}

var environment = sync.OnceValues(func() (*cel.Env, error) {
	fields, texts := cel.MapType(cel.StringType, cel.DynType), cel.MapType(cel.StringType, cel.StringType)
	return cel.NewEnv(cel.OptionalTypes(), cel.CrossTypeNumericComparisons(true),
		cel.Variable("spec", fields), cel.Variable("status", fields), cel.Variable("group", cel.StringType),
		cel.Variable("annotations", texts), cel.Variable("namespaceAnnotations", texts))
})

// UnmarshalJSON reads the expression.
func (c *Condition) UnmarshalJSON(raw []byte) error { return c.read(raw, environment) }

// read compiles the expression at its first use, because most commands use none.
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

func (c Condition) validate() error {
	if c.program == nil {
		return errors.New("a rule needs a condition in the field when")
	}
	_, err := c.program()
	return err
}

// Holds evaluates the condition. It fails if the condition reads a field that is missing or has another type.
func (c Condition) Holds(u *unstructured.Unstructured, namespaceAnnotations map[string]string) (bool, error) {
	return c.evaluate(map[string]any{
		"spec": nested.Map(u.Object, "spec"), "status": nested.Map(u.Object, "status"), "group": u.GroupVersionKind().Group,
		"annotations": u.GetAnnotations(), "namespaceAnnotations": namespaceAnnotations,
	})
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
