//go:build real

package stories

import (
	"flag"
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/deploy"
)

// unusedRights are rights that some runs of these tests do not use, each with the reason why it is
// needed.
var unusedRights = map[string]string{
	"refloat-controller: create leases.coordination.k8s.io":                "the sandbox has one controller, which needs no Lease; see TestControllersElectALeader in cmd/refloat",
	"refloat-controller: get leases.coordination.k8s.io":                   "as above",
	"refloat-controller: update leases.coordination.k8s.io":                "as above",
	"refloat-controller: create events":                                    "as above",
	"refloat-controller: patch events":                                     "as above",
	"refloat-controller: create tokenreviews.authentication.k8s.io":        "the sandbox serves no metrics; see TestControllersElectALeader",
	"refloat-controller: create subjectaccessreviews.authorization.k8s.io": "as above",
	"refloat-planner: update recoveryruns/finalizers.refloat.dev":          "only needed with OwnerReferencesPermissionEnforcement, which the sandbox does not use",
	"refloat-applier: update recoveryruns/finalizers.refloat.dev":          "as above",
	"refloat-planner: delete recoveryruns.refloat.dev":                     "no plan in these tests has a hundred runs",
	"refloat-planner: patch events.events.k8s.io":                          "an event is patched when it repeats within minutes",
	"refloat-planner: list runapprovals.refloat.dev":                       "a watch includes the list, except on older API servers",
	"refloat-planner: list clusters.cluster.x-k8s.io":                      "as above",
	"refloat-planner: list recoveryschedules.refloat.dev":                  "as above",
	"refloat-planner: list failoverpolicies.refloat.dev":                   "as above",
	"refloat-planner: list notifiers.refloat.dev":                          "as above",
	"refloat-planner: list planrequests.refloat.dev":                       "as above",
	"refloat-planner: delete planrequests.refloat.dev":                     "the tests may end less than a minute after the first answer; see TestRequestsAreDeleted",
	"refloat-scheduler: update recoveryruns.refloat.dev":                   "only used to cancel a queued run whose time has passed",
	"refloat-applier: patch machinedeployments.cluster.x-k8s.io":           "Cluster API may set the owner reference first",
	"refloat-applier: patch *.bootstrap.cluster.x-k8s.io":                  "as above",
	"refloat-applier: patch machinepools.cluster.x-k8s.io":                 "as above",
	"refloat-applier: patch machinesets.cluster.x-k8s.io":                  "as above",
	"refloat-applier: patch machinehealthchecks.cluster.x-k8s.io":          "as above",
	"refloat-applier: patch machines.cluster.x-k8s.io":                     "no plan in these tests has Machines without a MachineSet",
	"refloat-applier: create machines.cluster.x-k8s.io":                    "as above",
	"refloat-destroyer: delete machines.cluster.x-k8s.io":                  "as above",
	"refloat-destroyer: delete machinesets.cluster.x-k8s.io":               "only used for leftovers of an interrupted creation",
	"refloat-destroyer: delete machinedeployments.cluster.x-k8s.io":        "as above",
	"refloat-destroyer: delete clusterclasses.cluster.x-k8s.io":            "as above",
	"refloat-destroyer: delete machinedrainrules.cluster.x-k8s.io":         "as above",
	"refloat-destroyer: delete machinehealthchecks.cluster.x-k8s.io":       "as above",
	"refloat-destroyer: delete *.bootstrap.cluster.x-k8s.io":               "as above",
	"refloat-destroyer: delete *.addons.cluster.x-k8s.io":                  "as above",
	"refloat-destroyer: delete machinepools.cluster.x-k8s.io":              "as above",
	"refloat-destroyer: delete secrets":                                    "as above",
	"refloat-destroyer: delete configmaps":                                 "as above",
	"refloat-destroyer: delete *.infrastructure.cluster.x-k8s.io":          "as above",
	"refloat-destroyer: delete *.controlplane.cluster.x-k8s.io":            "as above",
	"refloat-planner: get machines.cluster.x-k8s.io":                       "only read when a Machine blocks a deletion",
}

// absent are groups and resources that the sandbox does not serve.
var absent = map[string]string{
	"clusterctl.cluster.x-k8s.io": "Cluster API is installed without clusterctl",
	"operator.cluster.x-k8s.io":   "Cluster API is installed without the operator",
	"helm.toolkit.fluxcd.io":      "it runs no helm-controller",
	"ipam.metal3.io":              "only TestGuards defines its kinds",
	"kamaji.clastix.io":           "it has no hosted control planes",
	"metal3.io":                   "it has no provider for bare metal",
	"openstack.k-orc.cloud":       "it has no provider for OpenStack",
	"ipam.cluster.x-k8s.io":       "its kinds come with a provider",
}

// TestAllRightsAreUsed checks that the controller has no right that the stories and scenarios do not use.
func TestAllRightsAreUsed(t *testing.T) {
	used, rights := usedRights(t), rightsOf(t)
	if only := flag.Lookup("test.run").Value.String(); only != "" {
		t.Skip("unused rights show only after all tests: make test-real SUITE=scenarios")
	}
	for _, r := range rights {
		if absent[r.group] != "" || absent[r.resource] != "" {
			continue
		}
		if r.account == deploy.Destroyer && r.verb == "watch" { // it replaces lists of many objects, which these tests need not have
			continue
		}
		if reason := unusedRights[r.String()]; !used[r.String()] && reason == "" {
			t.Errorf("nothing used the right %q", r)
		}
	}
	for name := range unusedRights {
		if !slices.ContainsFunc(rights, func(r right) bool { return r.String() == name }) {
			t.Errorf("unknown right %q", name)
		}
	}
}
