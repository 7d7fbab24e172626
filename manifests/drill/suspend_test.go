package drill

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

func TestSuspendGitOps(t *testing.T) {
	const skip, meta = "argocd.argoproj.io/skip-reconcile", "metadata: {name: a, namespace: a, annotations: {team: a}}"
	for name, test := range map[string]struct {
		object string
		// at is the field that suspends; nil if the object stays as it is.
		at      []string
		omitted bool
	}{
		"Flux":                {object: "apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, spec: {path: a}", at: []string{"spec", "suspend"}},
		"explicitly running":  {object: "apiVersion: source.toolkit.fluxcd.io/v1, kind: OCIRepository, spec: {suspend: false}", at: []string{"spec", "suspend"}},
		"suspended in Git":    {object: "apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {suspend: true}"},
		"Argo CD":             {object: "apiVersion: argoproj.io/v1alpha1, kind: Application", at: []string{"metadata", "annotations", skip}},
		"ApplicationSet":      {object: "apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, spec: {generators: [{git: {revision: main}}]}", at: []string{"spec", "generators"}},
		"ResourceSet":         {object: "apiVersion: fluxcd.controlplane.io/v1, kind: ResourceSet", at: []string{"metadata", "annotations", "fluxcd.controlplane.io/reconcile"}},
		"cannot be suspended": {object: "apiVersion: configsync.gke.io/v1beta1, kind: RootSync", omitted: true},
		"a load balancer":     {object: "apiVersion: v1, kind: Service, spec: {type: LoadBalancer}"},
	} {
		t.Run(name, func(t *testing.T) {
			given := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{"+test.object+", "+meta+"}"), given); err != nil {
				t.Fatal(err)
			}
			before := given.DeepCopy()
			result, err := SuspendGitOps([]manifests.Object{{Unstructured: given}}, nil, true)
			if err != nil || !reflect.DeepEqual(given, before) || (len(result.Objects) == 0) != test.omitted || (len(result.Warnings) > 0) != test.omitted {
				t.Fatalf("got %+v, %v; the given object is %v", result, err, given)
			}
			if test.omitted {
				return
			}
			got := result.Objects[0].Unstructured
			patch, err := ResumePatch(got)
			if err != nil || (patch == nil) != (test.at == nil) {
				t.Fatalf("the patch is %s, %v", patch, err)
			}
			if test.at != nil {
				if value := nested.Field(got.Object, test.at...); value == nil || reflect.DeepEqual(value, nested.Field(before.Object, test.at...)) {
					t.Errorf("it is not suspended: %v", got)
				}
				if live, err := SuspendPatch(given); err != nil || !reflect.DeepEqual(patched(t, given, live), got) {
					t.Errorf("a live object gets the patch %s, %v", live, err)
				}
				if again, err := SuspendPatch(got); again != nil || err != nil {
					t.Errorf("it is suspended twice: %s, %v", again, err)
				}
				got = patched(t, got, patch)
			}
			if !reflect.DeepEqual(got, before) {
				t.Errorf("after the release it is %v, want %v", got, before)
			}
		})
	}
}

func patched(t *testing.T, u *unstructured.Unstructured, patch []byte) *unstructured.Unstructured {
	text, err := json.Marshal(u)
	if err == nil {
		text, err = jsonpatch.MergePatch(text, patch)
	}
	out := &unstructured.Unstructured{}
	if err != nil || out.UnmarshalJSON(text) != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return out
}

// TestResumeChangesNothingElse matters because the release has the rights of an administrator.
func TestResumeChangesNothingElse(t *testing.T) {
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "GitRepository"}}
	u.SetAnnotations(map[string]string{keys.AnnotationResume: `{"spec": {"interval": "1h"}}`})
	if patch, err := ResumePatch(u); err != nil || string(patch) != `{"metadata":{"annotations":{"refloat.dev/resume":null}},"spec":{"suspend":null}}` {
		t.Errorf("got %s, %v", patch, err)
	}
}

func TestOnlyAnAttackOmitsWhatCannotBeSuspended(t *testing.T) {
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "configsync.gke.io/v1beta1", "kind": "RootSync"}}
	result, err := SuspendGitOps([]manifests.Object{{Unstructured: u}}, nil, false)
	if err != nil || len(result.Objects) != 1 || len(result.Warnings) != 1 || !strings.Contains(result.Warnings[0], "still follows") {
		t.Errorf("got %+v, %v", result, err)
	}
}
