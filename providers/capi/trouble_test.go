package capi

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestFailureOf(t *testing.T) {
	const down = `conditions: [{type: Up, status: "False", message: why, `
	for status, want := range map[string]string{
		`failureMessage: why, conditions: [{type: Ready, status: "False", reason: Failed}]`: "an error: why", // Azure, Google Cloud
		`deprecated: {v1beta1: {failureMessage: why}}`:                                      "an error: why", // Metal3
		`errorMessage: why`:                                                      "an error: why",                // Metal3Data
		down + `reason: VCenterUnreachable}]`:                                    "Up: VCenterUnreachable: why",  // vSphere
		down + `reason: CredentialsNotFound}]`:                                   "Up: CredentialsNotFound: why", // Proxmox
		down + `reason: InvalidMachineSpec}]`:                                    "Up: InvalidMachineSpec: why",  // OpenStack
		`deprecated: {v1beta1: {` + down + `reason: NotSet, severity: Error}]}}`: "Up: NotSet: why",
		`deprecated: {v1beta1: {` + down + `reason: Cloning, severity: Info}]}}`: "",
	} {
		machine := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{kind: AnyMachine, status: {"+status+"}}"), &machine.Object); err != nil {
			t.Fatal(err)
		}
		if got := failureOf(machine); got != want {
			t.Errorf("%s: got %q, want %q", status, got, want)
		}
	}
}
