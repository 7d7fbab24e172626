package crds

import (
	"encoding/json"
	"errors"
	"reflect"
	"regexp"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/kube-openapi/pkg/validation/strfmt"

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

func TestWrongDurationIsRefusedWithItsField(t *testing.T) {
	for document, want := range map[string]struct {
		into metav1.Object
		says string
	}{
		"{kind: RecoveryPlan, spec: {objective: {recoveryTime: 1.5d}}}": {&v1beta1.RecoveryPlan{}, `spec.objective.recoveryTime is "1.5d"`},
		"{kind: RecoverySchedule, spec: {startingDeadline: 1 day}}":     {&v1beta1.RecoverySchedule{}, `spec.startingDeadline is "1 day"`},
	} {
		if err := Decode([]byte(document), want.into); err == nil || err.Error() != want.says+"; "+errDuration.Error() {
			t.Errorf("%s: %v", document, err)
		}
	}
}

// TestDurationsMeanTheSameToTheAPIServer checks that its rules bound the value that the controller reads, and that no
// user can store one that the controller cannot read or write back. It could then not decode the list of that kind.
func TestDurationsMeanTheSameToTheAPIServer(t *testing.T) {
	spec, err := SpecOf("RecoverySchedule")
	if err != nil {
		t.Fatal(err)
	}
	pattern := regexp.MustCompile(spec.Properties["jitter"].Pattern)
	for _, text := range []string{"0", "0s", "1d", "7d", "1d12h", "2w1d30m", "1.5h", "90m", "604800s", "1.5ms", "1ns", "999w9999d9999h"} {
		var ours v1beta1.Duration
		theirs, err := strfmt.ParseDuration(text)
		if err := errors.Join(err, json.Unmarshal([]byte(`"`+text+`"`), &ours)); err != nil || ours.Duration != theirs {
			t.Errorf("%s is %s, and %s to the API server: %v", text, ours, theirs, err)
		}
		if !pattern.MatchString(text) || !pattern.MatchString(ours.String()) {
			t.Errorf("%s or %s is refused", text, ours)
		}
	}
	for _, text := range []string{"1.5d", "1d1.5h", "-1d", "12h1d", "1 day", "1y", "1M", "5", "5124096h", "213504d"} {
		if pattern.MatchString(text) {
			t.Errorf("%s is accepted", text)
		}
	}
}

// TestTheAPIServerParsesEachDuration checks that all durations in specs have the type that accepts days.
func TestTheAPIServerParsesEachDuration(t *testing.T) {
	checked := 0
	var walk func(at string, typ reflect.Type, schema apiextensionsv1.JSONSchemaProps)
	walk = func(at string, typ reflect.Type, schema apiextensionsv1.JSONSchemaProps) {
		switch {
		case typ == reflect.TypeFor[v1beta1.Duration]() || typ == reflect.TypeFor[metav1.Duration]():
			if checked++; schema.Format != "duration" || schema.Pattern == "" {
				t.Errorf("%s is not a v1beta1.Duration", at)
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
