//go:build e2e

package stories

import (
	"flag"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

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
	"refloat-planner: update leases.coordination.k8s.io":                   "only used to take over the lock of a deleted run",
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
	"ipam.metal3.io":              "only TestOwnership defines its kinds",
	"metal3.io":                   "it has no provider for bare metal",
	"openstack.k-orc.cloud":       "it has no provider for OpenStack",
	"ipam.cluster.x-k8s.io":       "its kinds come with a provider",
}

// usedRights waits for the end of the other tests, and returns the rights from deploy/ that the
// controller used in them. None of its requests may have been forbidden, unless a test withheld the right.
func usedRights(t *testing.T) map[string]bool {
	t.Helper()
	t.Parallel()
	unfinished.Wait()
	events := readAudit(t, filepath.Join(box.dir, "management"))
	rights := rightsOf(t)
	used := map[string]bool{}
	requests := 0
	for _, e := range events {
		account, ours := accountOf(e)
		if !ours {
			continue
		}
		requests++
		withheld := account == deploy.Destroyer && e.Verb == "list" && e.ObjectRef.APIGroup == withheldGroup
		if e.ResponseStatus.Code == http.StatusForbidden && !withheld {
			t.Errorf("%s may not %s %s", account, e.Verb, e.RequestURI)
		}
		for _, r := range rights {
			if r.covers(account, e) {
				used[r.String()] = true
			}
		}
	}
	if requests == 0 {
		t.Fatal("the audit log of the management plane has no request of the controller")
	}
	return used
}

func TestNoRightIsMissing(t *testing.T) { usedRights(t) }

// TestExtendedAllRightsAreUsed checks that the controller has no right that the extended tests do not use.
func TestExtendedAllRightsAreUsed(t *testing.T) {
	used, rights := usedRights(t), rightsOf(t)
	if only := flag.Lookup("test.run").Value.String(); only != "" && only != "^TestExtended" {
		t.Skip("unused rights show only after all extended tests: make test-real SUITE=scenarios")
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

// accountOf returns the account of Refloat that sent a request.
func accountOf(e auditEvent) (string, bool) {
	const prefix = "system:serviceaccount:" + deploy.Namespace + ":"
	name, ours := strings.CutPrefix(e.User.Username, prefix)
	if ours && e.As.Username != "" {
		name, ours = strings.CutPrefix(e.As.Username, prefix)
	}
	return name, ours
}

// right is one verb for one kind, or for every kind of a group.
type right struct {
	account, verb, group, resource string
}

func (r right) String() string {
	kind := r.resource
	if r.group != "" {
		kind += "." + r.group
	}
	return fmt.Sprintf("%s: %s %s", r.account, r.verb, kind)
}

// covers reports whether a request of an account needed the right. A request with impersonation
// also needs the right to impersonate.
func (r right) covers(account string, e auditEvent) bool {
	if r.verb == "impersonate" {
		return e.As.Username != ""
	}
	if r.account != account {
		return false
	}
	resource := e.ObjectRef.Resource
	if sub := e.ObjectRef.Subresource; sub != "" {
		resource += "/" + sub
	}
	return r.verb == e.Verb && r.group == e.ObjectRef.APIGroup && (r.resource == resource || r.resource == "*" && e.ObjectRef.Subresource == "")
}

// rightsOf returns the rights of the accounts from deploy/. The names of an account's roles start
// with that of the account.
func rightsOf(t *testing.T) []right {
	t.Helper()
	objects, err := deploy.Access()
	if err != nil {
		t.Fatal(err)
	}
	var rights []right
	for _, o := range objects {
		if kind := o.GetKind(); kind != "Role" && kind != "ClusterRole" {
			continue
		}
		account := strings.Join(strings.SplitN(o.GetName(), "-", 3)[:2], "-")
		if !slices.Contains([]string{deploy.Controller, deploy.Planner, deploy.Applier, deploy.Destroyer, deploy.Scheduler}, account) {
			continue // it is for users
		}
		for _, rule := range rulesOf(t, o) {
			for _, verb := range rule.Verbs {
				for _, group := range rule.APIGroups {
					for _, resource := range rule.Resources {
						rights = append(rights, right{account, verb, group, resource})
					}
				}
			}
		}
	}
	return rights
}

func rulesOf(t *testing.T, o *unstructured.Unstructured) []rbacv1.PolicyRule {
	t.Helper()
	role := &rbacv1.ClusterRole{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, role); err != nil {
		t.Fatal(err)
	}
	return role.Rules
}
