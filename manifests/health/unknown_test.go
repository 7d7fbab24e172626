package health_test

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const noRule = "it has no condition Ready, and there is no health rule for its kind; add one in REFLOAT_KINDS"

func TestUnknownIsNotHealthy(t *testing.T) {
	const (
		widget    = "apiVersion: example.com/v1\nkind: Widget\n"
		ready     = "status: {conditions: [{type: Ready, status: 'True'}]}\n"
		untouched = "metadata: {managedFields: [{manager: refloat, fieldsV1: {'f:spec': {}}}]}\n"
		listeners = "apiVersion: gateway.networking.k8s.io/v1\nkind: ListenerSet\nstatus: {conditions: [{type: Accepted, status: Unknown}]}\n" + untouched
	)
	check(t, map[string]sample{
		"a phase":             {object: widget + "status: {phase: Failed}", status: health.NotProvable, message: noRule},
		"a default":           {object: widget + ready + untouched, status: health.NotProvable, message: "it has only the default status of its CRD"},
		"a controller's word": {object: widget + ready + "metadata: {managedFields: [{manager: operator, fieldsV1: {'f:status': {}}}]}", status: health.Healthy},
		"ready once":          {object: widget + "status: {conditions: [{type: Ready, status: 'True'}, {type: Synced, status: 'False'}]}", status: health.Progressing, message: "it is not Synced"},
		"pending":             {object: listeners, status: health.Progressing, message: "it is not Accepted"},
		"pending forever":     {object: listeners, env: simulated, status: health.NotProvable, message: "its operator does not run on a simulated cluster"},
	})
}

func TestNewMutatingPolicyIsNotInEffectYet(t *testing.T) {
	binding := live(t, "apiVersion: admissionregistration.k8s.io/v1\nkind: MutatingAdmissionPolicyBinding\nmetadata: {creationTimestamp: '2026-01-01T00:00:00Z'}")
	for age, want := range map[time.Duration]health.Status{2 * time.Second: health.Progressing, 3 * time.Second: health.Healthy} {
		if got := health.Assess(binding, health.Environment{Now: binding.GetCreationTimestamp().Add(age)}); got.Status != want {
			t.Errorf("after %s: %+v", age, got)
		}
	}
}

func TestHealthChecksOfAUser(t *testing.T) {
	dir := t.TempDir()
	for name, status := range map[string]string{
		"resource_customizations/_.example.com/_/health.lua": "Progressing", "a.example.com_Widget.lua": "Degraded", "resource_customizations/a.example.com/Gadget/health.lua": "Healthy",
	} {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(`return {status = "`+status+`"}`), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := kinds.Load(dir); err != nil {
		t.Fatal(err)
	}
	defer kinds.Load("")
	for kind, want := range map[string]health.Status{"Widget": health.Failed, "Gadget": health.Healthy, "Other": health.Progressing} {
		if got := health.Assess(live(t, "apiVersion: a.example.com/v1\nstatus: {phase: a}\nkind: "+kind), health.Environment{}); got.Status != want {
			t.Errorf("%s: %+v, want %s", kind, got, want)
		}
	}
}

// TestExamplesOfArgoCD needs a clone of Argo CD, so CI does not run it. Each health check must give the answers of its own tests.
func TestExamplesOfArgoCD(t *testing.T) {
	dir := os.Getenv("ARGOCD_CLONE")
	if dir == "" {
		t.Skip("set ARGOCD_CLONE to a clone of github.com/argoproj/argo-cd")
	}
	if err := kinds.Load(dir); err != nil {
		t.Fatal(err)
	}
	defer kinds.Load("")
	answers := map[string]health.Status{"Healthy": health.Healthy, "Suspended": health.Healthy, "Degraded": health.Failed}
	files, _ := filepath.Glob(filepath.Join(dir, "resource_customizations/*/*/health_test.yaml"))
	examples := 0
	for _, file := range files {
		var all struct {
			Tests []struct {
				InputPath    string
				HealthStatus struct{ Status string }
			}
		}
		readYAML(t, file, &all)
		for _, test := range all.Tests {
			u, input := &unstructured.Unstructured{}, filepath.Join(filepath.Dir(file), test.InputPath)
			readYAML(t, input, u)
			if kinds.HealthScript(u.GroupVersionKind().GroupKind()) == nil {
				t.Log("no check for", input)
				continue
			}
			want := cmp.Or(answers[test.HealthStatus.Status], health.Progressing)
			got := health.Assess(u, health.Environment{Check: func(id manifests.ID) *manifests.HealthCheck { return kinds.HealthScript(id.GroupKind()) }})
			// Refloat waits for an object that is being deleted or whose status is outdated, whatever a check says.
			if examples++; got.Status != want && !strings.HasPrefix(got.Message, "it is being deleted") && !strings.HasPrefix(got.Message, "its controller has seen") {
				t.Errorf("%s: %+v, want %s", input, got, want)
			}
		}
	}
	if t.Logf("%d examples of %d checks", examples, len(files)); examples == 0 {
		t.Error("the clone has no examples")
	}
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err == nil {
		err = yaml.Unmarshal(content, into)
	}
	if err != nil {
		t.Errorf("%s: %v", file, err)
	}
}
