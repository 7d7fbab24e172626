//go:build e2e

package stories

import (
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// TestGuards tries many ways to delete a healthy cluster that must stay. In the end, all guards let it go.
func TestGuards(t *testing.T) {
	parallel(t)
	s := newStory(t, "owned", map[string]string{"state/a.yaml": aNamespace, "state/shop.yaml": shopWithCaches}, "")
	s.stepWithoutDeletion(t, "only Refloat's own accounts wrote", ownAccountsWrote)
	s.stepWithoutDeletion(t, "bad input", badInput)
	s.step(t, "the good plan works again", func(t *testing.T, s *story) {
		box.must(t, "rebuild", "-f", s.repo.plan(t, s.name, "", "state"), "--confirm", s.name, "--again")
	})
	s.stepWithoutDeletion(t, "objects that cannot be created", newObjectsAreRehearsed)
	s.stepWithoutDeletion(t, "a copied Cluster", copiedCluster)
	s.stepWithoutDeletion(t, "mistakes about ownership", ownership)
	s.stepWithoutDeletion(t, "faults of the sandbox", sandboxBreak)
	s.stepWithoutDeletion(t, "budgets", budgetsRefuse)
	s.stepWithoutDeletion(t, "a hold", holdRefuses)
	s.step(t, "an override, a second person and a slot", teardownPassesGuards)
}

// ownAccountsWrote checks that the administrator credentials from Cluster API were used
// only to create Refloat's own accounts and their tokens. Those accounts wrote all workloads.
func ownAccountsWrote(t *testing.T, s *story) {
	applied := 0
	tokens := map[string]int{}
	for _, e := range readAudit(t, box.planeDir(t, s.name)) {
		uri, err := url.Parse(e.RequestURI)
		if err != nil {
			t.Fatal(err)
		}
		manager := uri.Query().Get("fieldManager")
		if e.ObjectRef.Resource == "serviceaccounts" && e.ObjectRef.Subresource == "token" && strings.HasPrefix(e.ObjectRef.Name, "refloat-") {
			tokens[e.ObjectRef.Name]++
		}
		if manager == "refloat" || manager == "refloat-bootstrap-secrets" {
			applied++
			if want := "system:serviceaccount:kube-system:" + string(capi.RoleApplier); e.User.Username != want {
				t.Errorf("%s %s was sent as %s, want %s", e.Verb, e.RequestURI, e.User.Username, want)
			}
		}
	}
	if applied < 2 {
		t.Errorf("%d requests of the applier, want at least two objects written", applied)
	}
	for _, role := range []capi.Role{capi.RoleApplier, capi.RoleVerifier} {
		if n := tokens[string(role)]; n == 0 || n > 5 {
			t.Errorf("%d tokens of %s were asked for, want a few", n, role)
		}
	}
}

// budgetsRefuse protects the last cluster of a group, and then freezes the group. The freeze stays.
func budgetsRefuse(t *testing.T, s *story) {
	patchPlan(t, s.name, `{"metadata":{"labels":{"group":"owned"}}}`)
	applyByHand(t, "kubectl", `{apiVersion: `+planAPI+`, kind: TeardownBudget, metadata: {name: owned},
  spec: {planSelector: {matchLabels: {group: owned}}, maxDown: 0, waitFor: 0s}}`, "")
	s.tryTeardown(t).says(t, 1, "at most 0 of 1 clusters may be down")

	patchByHand(t, managed(t, planAPI, "TeardownBudget", s.name), `{"spec":{"maxDown":null,"maxPerHour":0}}`)
	s.tryTeardown(t).says(t, 1, "TeardownBudget owned had no free slot")
	box.run(t, "get", "budgets").says(t, 0, s.name, "MAX PER HOUR")
}

// holdRefuses sets a hold, which stays.
func holdRefuses(t *testing.T, s *story) {
	box.run(t, "cluster", "hold", s.name, "--for", "1h").says(t, 2, "--reason")
	box.must(t, "cluster", "hold", s.name, "--for", "1h", "--reason", "a load test runs")
	s.tryTeardown(t).says(t, 1, "a load test runs")
}

// teardownPassesGuards overrides the hold, gets the approval of a second user, and waits for the end of the freeze.
func teardownPassesGuards(t *testing.T, s *story) {
	before, budget := clusterUID(t, s.name), managed(t, planAPI, "TeardownBudget", s.name)
	patchByHand(t, budget, `{"spec":{"waitFor":"1h"}}`)
	const guard = `{"metadata":{"annotations":{"refloat.dev/changed-by":"eve"}},"spec":{"teardown":{"policy":"NeedsApproval"}}}`
	check(t, as(t, "eve").Patch(t.Context(), managed(t, planAPI, "RecoveryPlan", s.name), client.RawPatch(types.MergePatchType, []byte(guard))))

	id := start(t, "teardown", s.name, "--confirm", s.name, "--override=holds", "--reason", "the load test may end")
	run := await(t, id, "the approval", func(r *v1beta1.RecoveryRun) bool {
		return inPhase(v1beta1.PhaseApproval)(r) && r.Status.Waiting != nil
	})
	box.run(t, "why", id).says(t, 0, "Waiting in Approval", "a user other than", "refloat run approve "+id)
	box.run(t, "run", "approve", id).says(t, 2, "Ask another user")
	own := approvalOf(run, "grace")
	if err := managementClient(t).Create(t.Context(), own); err == nil || !strings.Contains(err.Error(), "must be the user who creates the approval") {
		t.Errorf("approving under another name: %v", err)
	}
	requested := &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "forged"},
		Spec:       v1beta1.RecoveryRunSpec{PlanRef: run.Spec.PlanRef, Operation: v1beta1.OperationTeardown, RequestedBy: "grace"},
	}
	if err := managementClient(t).Create(t.Context(), requested); err == nil || !strings.Contains(err.Error(), "must be the user who creates the run") {
		t.Errorf("requesting under another name: %v", err)
	}
	check(t, as(t, "grace").Create(t.Context(), approvalOf(run, "grace")))

	await(t, id, "its turn", recovery.WaitsForSlot)
	box.run(t, "why", id).says(t, 0, "a slot of TeardownBudget owned", "refloat get budgets")
	if clusterUID(t, s.name) != before {
		t.Fatal("the cluster was replaced")
	}
	patchByHand(t, budget, `{"spec":{"maxPerHour":1}}`)
	if r := await(t, id, "the end", finished); !succeeded(r) || r.Status.Approval.ApprovedBy != "grace" {
		t.Errorf("the teardown: %+v", r.Status)
	}
	assertGone(t, s.name)
	if n := deletionsOf(readAudit(t, filepath.Join(box.dir, "management")), s.name); n != 2 {
		t.Errorf("the Cluster was deleted %d times, want once by the rebuild and once by the teardown", n)
	}
	box.run(t, "report", s.name, "-v").says(t, 0, ownedObjects...)
}
