package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// maxPlanFile limits the size of a plan file.
const maxPlanFile = 1 << 20

// ReadPlanFile returns the only plan of a file.
func ReadPlanFile(file string) (*v1beta1.RecoveryPlan, error) {
	plans, _, err := ReadPlans(file)
	if err != nil {
		return nil, err
	}
	return plans[0], OnePlan(file, plans)
}

// OnePlan refuses a file with several plans.
func OnePlan(file string, plans []*v1beta1.RecoveryPlan) error {
	if len(plans) == 1 {
		return nil
	}
	return UsageError("%s has %d plans, but this command takes one. Give each plan its own file", file, len(plans))
}

// ReadPlans returns the plans of a file, at least one, and the kinds of its other objects.
func ReadPlans(file string) (plans []*v1beta1.RecoveryPlan, others []string, err error) {
	info, err := os.Stat(file)
	if err != nil {
		return nil, nil, UsageError("read plan: %w", err)
	}
	if info.IsDir() || info.Size() > maxPlanFile {
		return nil, nil, UsageError("read plan: %s is not a file of at most %d bytes", file, maxPlanFile)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, nil, UsageError("read plan: %w", err)
	}
	n, err := yamldoc.Each(data, func(document []byte) error {
		var kind metav1.TypeMeta // check this first, because other kinds have other fields
		if err := yaml.Unmarshal(document, &kind); err != nil {
			return yamldoc.Explain(err)
		}
		if kind.Kind != "" && kind.Kind != "RecoveryPlan" {
			others = append(others, kind.Kind)
			return nil
		}
		plan, err := parsePlan(document, kind)
		plans = append(plans, plan)
		return err
	})
	if err != nil {
		if n > 1 {
			file += fmt.Sprint(", document ", n)
		}
		return nil, nil, UsageError("read plan: %s: %w", file, err)
	}
	others = text.Distinct(others)
	if len(plans) == 0 {
		return nil, nil, UsageError("read plan: %s: expected a RecoveryPlan, got %s", file, cmp.Or(strings.Join(others, ", "), "an empty file"))
	}
	return plans, others, nil
}

func parsePlan(data []byte, kind metav1.TypeMeta) (*v1beta1.RecoveryPlan, error) {
	if want := v1beta1.GroupVersion.String(); kind.APIVersion != want || kind.Kind == "" {
		return nil, fmt.Errorf("expected apiVersion %s and kind RecoveryPlan, got %q and %q", want, kind.APIVersion, kind.Kind)
	}
	plan := &v1beta1.RecoveryPlan{}
	return plan, crds.DecodePlan(data, plan)
}

// These match possible secrets in URLs within a message, quoted or not: everything before the last
// @, because a password can have any character, and the parameters.
var (
	userOfURL       = regexp.MustCompile(`://(?:[^\s"\\]|\\.)*@`)
	parametersOfURL = regexp.MustCompile(`(://(?:[^\s"\\?]|\\.)*\?)(?:[^\s"\\]|\\.)+`)
)

// rewordedError is an error with another text.
type rewordedError struct {
	Text string
	Err  error
}

func (e *rewordedError) Error() string { return e.Text }
func (e *rewordedError) Unwrap() error { return e.Err }

// WithoutSecrets removes secrets from errors of an API server, which repeat the refused values.
func WithoutSecrets(err error) error {
	var answer apierrors.APIStatus
	if !errors.As(err, &answer) {
		return err
	}
	text := userOfURL.ReplaceAllString(err.Error(), "://***@")
	return &rewordedError{parametersOfURL.ReplaceAllString(text, "${1}***"), err}
}
