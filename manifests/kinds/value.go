package kinds

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/ext"
	"google.golang.org/protobuf/types/known/structpb"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/internal/nested"
)

// maxValueCost limits one evaluation. It allows to join a hundred backups with the volumes of all of them.
const maxValueCost = 200_000_000

// Value is any YAML. A string of the form ${EXPRESSION} in it stands for the result of that CEL expression.
type Value struct{ tree any }

// expression is compiled at its first use. Its variables are not declared, because they differ by product.
type expression struct {
	text    string
	program func() (cel.Program, error)
}

var valueEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(), cel.CrossTypeNumericComparisons(true), ext.Strings(), ext.Bindings(), ext.TwoVarComprehensions(),
		ext.Encoders(), statusCondition,
		cel.Function("json", cel.Overload("json", []*cel.Type{cel.DynType}, cel.StringType, cel.UnaryBinding(func(v ref.Val) ref.Val {
			text, err := jsonOf(v)
			if err != nil {
				return types.WrapErr(err)
			}
			return types.String(text)
		}))),
		cel.Function("glob", cel.Overload("glob", []*cel.Type{cel.StringType, cel.StringType}, cel.BoolType,
			cel.BinaryBinding(func(pattern, name ref.Val) ref.Val {
				return types.Bool(glob(fmt.Sprint(pattern.Value()), fmt.Sprint(name.Value())))
			}))),
		cel.Function("externalDriver", cel.Overload("externalDriver", []*cel.Type{cel.StringType}, cel.BoolType,
			cel.UnaryBinding(func(driver ref.Val) ref.Val {
				return types.Bool(slices.Contains(Collect(func(p *Product) []string { return p.ExternalDrivers }), fmt.Sprint(driver.Value())))
			}))))
})

func jsonOf(v ref.Val) ([]byte, error) {
	native, err := v.ConvertToNative(reflect.TypeFor[*structpb.Value]())
	if err != nil {
		return nil, err
	}
	return json.Marshal(native.(*structpb.Value).AsInterface())
}

// UnmarshalJSON reads the value.
func (v *Value) UnmarshalJSON(raw []byte) (err error) {
	if err = utiljson.Unmarshal(raw, &v.tree); err == nil {
		v.tree = nested.ConvertLeaves(v.tree, expressionOf)
	}
	return err
}

// expressionOf returns the expression that a leaf stands for, or else the leaf.
func expressionOf(leaf any) any {
	text, _ := leaf.(string)
	text, opens := strings.CutPrefix(strings.TrimSpace(text), "${")
	if !opens {
		return leaf
	}
	text = strings.TrimSuffix(text, "}")
	return &expression{text: text, program: sync.OnceValues(func() (cel.Program, error) {
		env, err := valueEnvironment()
		if err != nil {
			return nil, err
		}
		parsed, issues := env.Parse(text)
		if issues.Err() != nil {
			return nil, issues.Err()
		}
		return env.Program(parsed, cel.CostLimit(maxValueCost))
	})}
}

// Given reports whether the file has the value.
func (v Value) Given() bool { return v.tree != nil }

// Into evaluates the value and stores the result as json.Unmarshal does. If the value is not given, it leaves
// the destination alone. A variable can be a func() any, which is called only if it is needed.
func (v Value) Into(destination any, variables map[string]any) error {
	if !v.Given() {
		return nil
	}
	tree, err := nested.MapLeaves(v.tree, func(leaf any) (any, error) {
		e, isExpression := leaf.(*expression)
		if !isExpression {
			return leaf, nil
		}
		program, err := e.program()
		if err != nil {
			return nil, err
		}
		result, _, err := program.Eval(variables)
		if err != nil {
			return nil, err
		}
		text, err := jsonOf(result)
		return json.RawMessage(text), err
	})
	if err != nil {
		return err
	}
	raw, err := json.Marshal(tree)
	if err != nil {
		return err
	}
	return utiljson.Unmarshal(raw, destination)
}

// validValues finds errors of syntax, and unknown variables and functions.
func validValues(values []Value, variables []string) error {
	env, err := valueEnvironment()
	for _, name := range variables {
		if err == nil {
			env, err = env.Extend(cel.Variable(name, cel.DynType))
		}
	}
	if err != nil {
		return err
	}
	for _, v := range values {
		_, invalid := nested.MapLeaves(v.tree, func(leaf any) (any, error) {
			if e, isExpression := leaf.(*expression); isExpression {
				_, issues := env.Compile(e.text)
				return nil, issues.Err()
			}
			return leaf, nil
		})
		err = errors.Join(err, invalid)
	}
	return err
}
