package cli

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/nested"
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
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data)))
	for n, at := 1, file; ; n, at = n+1, fmt.Sprintf("%s, document %d", file, n+1) {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		var kind metav1.TypeMeta // check this first, because other kinds have other fields
		if err == nil {
			err = yaml.Unmarshal(document, &kind)
		}
		switch {
		case err != nil:
			return nil, nil, UsageError("read plan: %s: %w", at, yamldoc.Explain(err))
		case yamldoc.OnlyComments(document):
		case kind.Kind != "" && kind.Kind != "RecoveryPlan":
			others = append(others, kind.Kind)
		default:
			plan, err := parsePlan(document, kind)
			if err != nil {
				return nil, nil, UsageError("read plan: %s: %w", at, err)
			}
			plans = append(plans, plan)
		}
	}
	others = text.Distinct(others)
	if len(plans) == 0 {
		return nil, nil, UsageError("read plan: %s: expected a RecoveryPlan, got %s", file, cmp.Or(strings.Join(others, ", "), "an empty file"))
	}
	return plans, others, nil
}

var planSchema = sync.OnceValues(func() (*apiextensionsv1.JSONSchemaProps, error) { return crds.SpecOf("RecoveryPlan") })

func parsePlan(data []byte, kind metav1.TypeMeta) (*v1beta1.RecoveryPlan, error) {
	if want := v1beta1.GroupVersion.String(); kind.APIVersion != want || kind.Kind == "" {
		return nil, fmt.Errorf("expected apiVersion %s and kind RecoveryPlan, got %q and %q", want, kind.APIVersion, kind.Kind)
	}
	plan := &v1beta1.RecoveryPlan{}
	if err := yamldoc.Decode(data, plan); err != nil {
		if spec, _ := yamldoc.Spec(data); nested.String(spec, "teardown", "loss", "maxBackupAge") != "" {
			return nil, errors.New("spec.teardown.loss.maxBackupAge was removed. " +
				"Use spec.data instead, so that runs take a last backup and restore it")
		}
		return nil, err
	}
	if plan.Name == "" {
		return nil, errors.New("metadata.name is missing")
	}
	spec, err := yamldoc.Spec(data)
	if err != nil {
		return nil, err
	}
	schema, err := planSchema()
	if err != nil {
		return nil, err
	}
	return plan, checkValues("spec", spec, *schema)
}

// Credentials matches all forms of URLs with credentials. An ssh URL may have a user name, but no
// password.
var Credentials = regexp.MustCompile(`^(?i:https?|file|oci)://[^/?#]*@|^(?i:ssh)://[^/?#@]*:[^/?#@]*@|^[^/?#@:\s]+:[^/?#@\s]*@`)

// checkValues returns an error for the first field that has a URL with credentials, or a value that its enum lacks.
// The other rules of the schema are left to the API server, because the command does not contain its validator.
func checkValues(at string, value any, schema apiextensionsv1.JSONSchemaProps) error {
	switch value := value.(type) {
	case string:
		if Credentials.MatchString(value) {
			return fmt.Errorf("%s must not contain credentials. Put them into a Secret and set secretRef", at)
		}
		var allowed []string
		for _, one := range schema.Enum {
			allowed = append(allowed, strings.Trim(string(one.Raw), `"`))
		}
		if len(allowed) > 0 && !slices.Contains(allowed, value) {
			return fmt.Errorf("%s is %.40q, but must be one of: %s", at, value, strings.Join(allowed, ", "))
		}
	case []any:
		if schema.Items != nil {
			schema = *schema.Items.Schema
		}
		for i, item := range value {
			if err := checkValues(fmt.Sprintf("%s[%d]", at, i), item, schema); err != nil {
				return err
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			if err := checkValues(at+"."+key, value[key], schema.Properties[key]); err != nil {
				return err
			}
		}
	}
	return nil
}

// These match possible secrets in URLs within a message, quoted or not: everything before the last
// @, because a password can have any character, and the parameters.
var (
	userOfURL       = regexp.MustCompile(`://(?:[^\s"\\]|\\.)*@`)
	parametersOfURL = regexp.MustCompile(`(://(?:[^\s"\\?]|\\.)*\?)(?:[^\s"\\]|\\.)+`)
)

// RewordedError is an error with another text.
type RewordedError struct {
	Text string
	Err  error
}

func (e *RewordedError) Error() string { return e.Text }
func (e *RewordedError) Unwrap() error { return e.Err }

// WithoutSecrets removes secrets from errors of an API server, which repeat the refused values.
func WithoutSecrets(err error) error {
	var answer apierrors.APIStatus
	if !errors.As(err, &answer) {
		return err
	}
	text := userOfURL.ReplaceAllString(err.Error(), "://***@")
	return &RewordedError{parametersOfURL.ReplaceAllString(text, "${1}***"), err}
}
