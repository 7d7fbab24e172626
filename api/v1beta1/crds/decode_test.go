package crds

import (
	"reflect"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestCredentialsIn checks that a password is found in every form of URL, and that the user name of
// an ssh URL is allowed.
func TestCredentialsIn(t *testing.T) {
	for url, holds := range map[string]bool{
		"https://bot:hunter2@git.example.com/fleet.git": true, "https://token@git.example.com/fleet.git": true,
		"ssh://git:hunter2@git.example.com/fleet.git": true, "bot:hunter2@git.example.com:fleet.git": true,
		"oci://bot:hunter2@registry.example.com/charts": true,
		"ssh://git@git.example.com/fleet.git":           false, "git@git.example.com:team/fleet.git": false,
		"https://git.example.com/fleet.git": false, "oci://registry.example.com:5000/charts": false, "/srv/git/fleet": false,
	} {
		err := checkValues("spec", map[string]any{"mirrors": []any{map[string]any{"url": url}}}, apiextensionsv1.JSONSchemaProps{})
		if (err != nil) != holds || holds && !strings.HasPrefix(err.Error(), "spec.mirrors[0].url ") {
			t.Errorf("%s: %v", url, err)
		}
	}
}

func TestDaysAreRefusedWithTheirField(t *testing.T) {
	for document, want := range map[string]struct {
		into metav1.Object
		says string
	}{
		"{kind: RecoveryPlan, spec: {objective: {recoveryTime: 1d}}}": {&v1beta1.RecoveryPlan{}, `spec.objective.recoveryTime is "1d"`},
		"{kind: RecoverySchedule, spec: {startingDeadline: 1w}}":      {&v1beta1.RecoverySchedule{}, `spec.startingDeadline is "1w"`},
	} {
		if err := Decode([]byte(document), want.into); err == nil || err.Error() != want.says+"; use the units h, m and s, such as 24h for a day" {
			t.Errorf("%s: %v", document, err)
		}
	}
}

// TestTheAPIServerParsesEachDuration checks that no user can store a duration such as 1d. The controller could then
// not decode the list of that kind.
func TestTheAPIServerParsesEachDuration(t *testing.T) {
	checked := 0
	var walk func(at string, typ reflect.Type, schema apiextensionsv1.JSONSchemaProps)
	walk = func(at string, typ reflect.Type, schema apiextensionsv1.JSONSchemaProps) {
		switch {
		case typ == reflect.TypeFor[metav1.Duration]():
			if checked++; !isDuration(schema) {
				t.Errorf("%s has no rule with duration(self)", at)
			}
		case typ.Kind() == reflect.Pointer:
			walk(at, typ.Elem(), schema)
		case typ.Kind() == reflect.Slice && schema.Items != nil:
			walk(at, typ.Elem(), *schema.Items.Schema)
		case typ.Kind() == reflect.Struct:
			for field := range typ.Fields() {
				if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
					walk(at+"."+name, field.Type, schema.Properties[name])
				} else if field.Anonymous {
					walk(at, field.Type, schema)
				}
			}
		}
	}
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for kind, typ := range scheme.KnownTypes(v1beta1.GroupVersion) {
		spec, hasSpec := typ.FieldByName("Spec")
		if schema, err := SpecOf(kind); err == nil && hasSpec {
			walk(kind+".spec", spec.Type, *schema)
		}
	}
	if checked < 30 {
		t.Errorf("only %d durations were found", checked)
	}
}
