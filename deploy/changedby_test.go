package deploy_test

import (
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/admission"
	plugincel "k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/admission/plugin/policy/mutating"
	"k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/cel/environment"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// patcher returns the policy, compiled as an API server of Kubernetes 1.36 does it.
func patcher(t *testing.T) (*plugincel.CompositedCompiler, patch.Patcher) {
	t.Helper()
	objects := built(t, "changed-by")
	policy := &admissionv1.MutatingAdmissionPolicy{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(objects[0].Object, policy); err != nil {
		t.Fatal(err)
	}
	c, err := plugincel.NewCompositedCompiler(environment.MustBaseEnvSet(version.MustParse("1.36")))
	if err != nil {
		t.Fatal(err)
	}
	with := plugincel.OptionalVariableDeclarations{HasAuthorizer: true}
	for _, v := range policy.Spec.Variables {
		c.CompileAndStoreVariable(&mutating.Variable{Name: v.Name, Expression: v.Expression}, with, environment.NewExpressions)
	}
	with.HasPatchTypes = true
	return c, patch.NewJSONPatcher(c.CompileMutatingEvaluator(&patch.JSONPatchCondition{Expression: policy.Spec.Mutations[0].JSONPatch.Expression}, with, environment.NewExpressions))
}

// TestChangedByIsFilledIn checks that the policy sets only the annotation with the user's name.
func TestChangedByIsFilledIn(t *testing.T) {
	signed := func(by string, suspend bool) *unstructured.Unstructured {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "refloat.dev/v1beta1", "kind": "RecoverySchedule", "spec": map[string]any{"suspend": suspend}}}
		u.SetName("nightly")
		if by != "" {
			u.SetAnnotations(map[string]string{keys.AnnotationChangedBy: by, "other": "kept"})
		}
		return u
	}
	variables, p := patcher(t)
	for name, c := range map[string]struct {
		was, is *unstructured.Unstructured
		want    string
	}{
		"created":                   {nil, signed("", true), "ada"},
		"created in another's name": {nil, signed("bob", true), "ada"},
		"changed":                   {signed("bob", false), signed("bob", true), "ada"},
		"as it was":                 {signed("bob", true), signed("bob", true), "bob"},
		"only the name":             {signed("bob", true), signed("eve", true), "bob"},
		"name taken away":           {signed("bob", true), signed("", true), "bob"},
		"never named":               {signed("", true), signed("", true), ""},
	} {
		gvk := v1beta1.GroupVersion.WithKind("RecoverySchedule")
		gvr := schema.GroupVersionResource{Group: gvk.Group, Version: gvk.Version, Resource: "recoveryschedules"}
		operation, was := admission.Create, runtime.Object(nil)
		if c.was != nil {
			operation, was = admission.Update, c.was
		}
		a := admission.NewAttributesRecord(c.is, was, gvk, "fleet", "it", gvr, "", operation, nil, false, &user.DefaultInfo{Name: "ada"})
		out, err := p.Patch(variables.CreateContext(t.Context()), patch.Request{
			MatchedResource: gvr, VersionedAttributes: &admission.VersionedAttributes{Attributes: a, VersionedObject: c.is, VersionedOldObject: was, VersionedKind: gvk},
			ObjectInterfaces: admission.NewObjectInterfacesFromScheme(runtime.NewScheme()),
		}, 1e9)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if got := out.(*unstructured.Unstructured).GetAnnotations()[keys.AnnotationChangedBy]; got != c.want {
			t.Errorf("%s: changed by %q, want %q", name, got, c.want)
		}
	}
}
