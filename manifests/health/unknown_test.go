package health_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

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
