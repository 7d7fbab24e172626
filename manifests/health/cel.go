package health

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/ext"
	"github.com/google/cel-go/interpreter"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
)

const (
	// maxCost limits the cost of one evaluation, as cel-go counts it. A typical expression
	// costs less than 100.
	maxCost = 1_000_000
	// interruptEvery is the number of iterations between two checks of the time limit.
	interruptEvery = 100
)

// celEnv provides the functions that Flux supports. The fields of the object are only known
// during evaluation, so expressions are parsed but not type-checked.
var celEnv = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(
		cel.HomogeneousAggregateLiterals(),
		cel.DefaultUTCTimeZone(true),
		cel.CrossTypeNumericComparisons(true),
		cel.OptionalTypes(),
		ext.Strings(), ext.Sets(), ext.Encoders(),
	)
})

// unbounded matches functions that can create a very large text in one step. The cost limit is
// checked only after each step.
var unbounded = regexp.MustCompile(`\.\s*(replace|join|format)\s*\(`)

var expressions programs[cel.Program]

func expression(text string) (cel.Program, error) {
	return expressions.get(text, func(text string) (cel.Program, error) {
		if f := unbounded.FindStringSubmatch(text); f != nil {
			return nil, &invalidCheckError{"the function " + f[1] + " is not supported here"}
		}
		env, err := celEnv()
		if err != nil {
			return nil, err
		}
		parsed, issues := env.Parse(text)
		if issues.Err() != nil {
			return nil, &invalidCheckError{strings.TrimPrefix(issues.Err().Error(), "ERROR: ")}
		}
		if name := missingFunction(env, parsed); name != "" {
			return nil, &invalidCheckError{"unknown function " + name}
		}
		program, err := env.Program(parsed, cel.CostLimit(maxCost), cel.InterruptCheckFrequency(interruptEvery), cel.EvalOptions(cel.OptOptimize))
		if err != nil {
			return nil, &invalidCheckError{err.Error()}
		}
		return program, nil
	})
}

// byCEL evaluates the expressions in the order of Flux: in progress, failed, current. If none
// is true, the object is in progress.
func byCEL(u *unstructured.Unstructured, env Environment, c *manifests.HealthCheck) (Assessment, error) {
	gk := u.GroupVersionKind().GroupKind()
	why := checkMessage(gk, conditionOf(u, "Ready").Why())
	for _, question := range []struct {
		text string
		yes  Assessment
	}{
		{c.InProgress, progressing("health check%s: in progress%s", from(c), why)},
		{c.Failed, env.settling(u, failed("health check%s: failed%s", from(c), why))},
		{c.Current, healthy("")},
	} {
		if question.text == "" {
			continue
		}
		yes, err := evaluate(question.text, u.Object)
		if err != nil {
			return Assessment{}, err
		}
		if yes {
			return question.yes, nil
		}
	}
	return progressing("health check%s: not current yet%s", from(c), why), nil
}

// ValidExpression returns an error if an expression can never be evaluated.
func ValidExpression(text string) error {
	return guarded(func() error {
		_, err := expression(text)
		return err
	})
}

// Holds evaluates a condition over variables, with the limits of a health check.
func Holds(text string, variables map[string]any) (yes bool, err error) {
	err = guarded(func() (err error) {
		yes, err = evaluate(text, variables)
		return err
	})
	return yes && err == nil, err
}

func evaluate(text string, object map[string]any) (bool, error) {
	program, err := expression(text)
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), checkTime)
	defer cancel()
	out, _, err := program.ContextEval(ctx, object)
	var cancelled interpreter.EvalCancelledError
	switch {
	case err != nil && ctx.Err() != nil:
		return false, errTime
	case errors.As(err, &cancelled) && cancelled.Cause == interpreter.CostLimitExceeded:
		return false, errSteps
	case err != nil:
		return false, err
	}
	yes, ok := out.Value().(bool)
	if !ok {
		return false, errors.New("the expression must return true or false")
	}
	return yes, nil
}
