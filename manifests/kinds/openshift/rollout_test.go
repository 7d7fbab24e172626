package openshift_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

func TestMachineConfigFollowsItsPools(t *testing.T) {
	const (
		api     = "machineconfiguration.openshift.io/v1"
		workers = "machineConfigSelector: {matchLabels: {role: worker}}"
		infra   = "machineConfigSelector: {matchExpressions: [{key: role, operator: In, values: [worker, infra]}]}"
		updated = "conditions: [{type: Updated, status: 'True'}]"
		listed  = "configuration: {source: [{name: chrony}]}"
	)
	pool := func(name, spec, status string) string {
		return doc(api, "MachineConfigPool", name, "spec: {"+spec+"}, status: {"+status+"}")
	}
	done := pool("worker", workers, updated+", "+listed)
	config := parse(t, doc(api, "MachineConfig", "chrony, labels: {role: worker}", "spec: {}"))[0].Unstructured
	for want, pools := range map[string][]string{
		"Progressing: no MachineConfigPool exists yet":                      nil,
		"Progressing: MachineConfigPool worker has not rolled it out yet":   {pool("worker", workers, updated)},
		"Progressing: MachineConfigPool worker: 0 of 2 machines are update": {pool("worker", workers, "machineCount: 2, "+listed)},
		"Progressing: MachineConfigPool infra has not rolled it out yet":    {done, pool("infra", infra, updated)},
		"Progressing: MachineConfigPool worker: the pool is degraded":       {pool("worker", workers, "conditions: [{type: Degraded, status: 'True'}]")},
		"Healthy: not rolled out: MachineConfigPool worker is paused":       {pool("worker", workers+", paused: true", "machineCount: 2")},
		"Healthy: no MachineConfigPool selects it":                          {pool("master", "machineConfigSelector: {}", "machineCount: 3")},
		"Healthy: .": {done, pool("master", "", "machineCount: 3")},
	} {
		leaders := health.Leaders{}
		for _, o := range parse(t, pools...) {
			leaders[o.ID()], _ = health.LeaderOf(o.Unstructured, health.Environment{})
		}
		a := health.Assess(config, health.Environment{}).Following(leaders)
		if got := string(a.Status) + ": " + a.Message + "."; !strings.HasPrefix(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestInstallsOnly(t *testing.T) {
	for plan, want := range map[string]bool{
		"spec: {clusterServiceVersionNames: [a.v1]}":                                                true,
		"spec: {clusterServiceVersionNames: [a.v1, b.v1]}":                                          true,
		"spec: {clusterServiceVersionNames: [a.v2]}":                                                false,
		"spec: {clusterServiceVersionNames: [a.v1, dependency.v1]}":                                 false,
		"spec: {clusterServiceVersionNames: [a.v1]}, status: {bundleLookups: [{identifier: b.v2}]}": false,
		"spec: {}": false,
	} {
		u := parse(t, doc("operators.coreos.com/v1alpha1", "InstallPlan", "a/a", plan))[0].Unstructured
		if got := openshift.InstallsOnly(u, []string{"a.v1", "b.v1"}); got != want {
			t.Errorf("%s: %v", plan, got)
		}
	}
}
