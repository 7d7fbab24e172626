package crds

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// Decode reads a plan or a schedule from a YAML document. Like an API server with Refloat's admission policy, it
// refuses unknown fields, a missing name, and the annotation that no longer snoozes.
func Decode(document []byte, into metav1.Object) error {
	if err := yamldoc.Decode(document, into); err != nil {
		return cmp.Or(wrongDuration(document), err)
	}
	if into.GetName() == "" {
		return errors.New("metadata.name is missing")
	}
	if _, set := into.GetAnnotations()[keys.AnnotationSnoozeUntil]; set {
		return fmt.Errorf("the annotation %s has no effect; remove it, and create a Hold or run refloat snooze",
			keys.AnnotationSnoozeUntil)
	}
	return nil
}

// errDuration ends the error for a duration that the API server would refuse.
var errDuration = errors.New("write a duration such as 90s, 30m, 12h or 1d12h")

// wrongDuration returns an error with the field of an invalid duration, which the error of the decoder lacks; else nil.
func wrongDuration(document []byte) error {
	var object struct {
		Kind string
		Spec any
	}
	_ = yaml.Unmarshal(document, &object) // the caller has that error
	schema, err := SpecOf(object.Kind)
	if err == nil {
		err = checkValues("spec", object.Spec, *schema)
	}
	if errors.Is(err, errDuration) {
		return err
	}
	return nil
}

var planSchema = sync.OnceValues(func() (*apiextensionsv1.JSONSchemaProps, error) { return SpecOf("RecoveryPlan") })

// DecodePlan is Decode for a plan. It also refuses a URL with credentials, and a value that its enum lacks.
// The other rules of the schema are left to the API server, because the commands do not contain its validator.
func DecodePlan(document []byte, into *v1beta1.RecoveryPlan) error {
	if err := Decode(document, into); err != nil {
		return err
	}
	spec, err := yamldoc.Spec(document)
	if err != nil {
		return err
	}
	schema, err := planSchema()
	if err != nil {
		return err
	}
	return checkValues("spec", spec, *schema)
}

// Credentials matches all forms of URLs with credentials. An ssh URL may have a user name, but no
// password.
var Credentials = regexp.MustCompile(`^(?i:https?|file|oci)://[^/?#]*@|^(?i:ssh)://[^/?#@]*:[^/?#@]*@|^[^/?#@:\s]+:[^/?#@\s]*@`)

// checkValues returns an error for the first wrong field below the path at.
func checkValues(at string, value any, schema apiextensionsv1.JSONSchemaProps) error {
	switch value := value.(type) {
	case string:
		freeText := strings.HasSuffix(at, ".reason") // it can begin with an image such as postgres:16@sha256:…
		if !freeText && Credentials.MatchString(value) {
			return fmt.Errorf("%s must not contain credentials. Put them into a Secret and set secretRef", at)
		}
		if schema.Format == "duration" && !regexp.MustCompile(schema.Pattern).MatchString(value) {
			return fmt.Errorf("%s is %.40q; %w", at, value, errDuration)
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
