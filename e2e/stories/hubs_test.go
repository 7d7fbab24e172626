//go:build real

package stories

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// spoke is the name of the plan, of its cluster, and of the namespace with its objects on the hub.
const spoke = "spoke"

// hubsOfSpoke is a part of a plan. It takes the timeout for Argo CD and the URL of the hook.
const hubsOfSpoke = `  hubs:
    - {name: argo, secretRef: {name: spoke-hub}, type: ArgoCD, namespace: spoke, objectName: argo, timeout: %s}
    - {name: flux, secretRef: {name: spoke-hub}, type: Flux, namespace: spoke, objectName: flux}
    - {name: acm, secretRef: {name: spoke-hub}, type: OCM, labels: {tier: dev, cluster.open-cluster-management.io/clusterset: europe}}
    - {name: inventory, type: Hook, url: "%s"}
`

// TestHubs uses the management cluster as every kind of hub, with the rights from the guides. The test
// plays the controllers and agents of ACM.
func TestHubs(t *testing.T) {
	parallel(t)
	hub := newFleetHub(t)
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	plan := func(timeout string) string {
		return repo.plan(t, spoke, fmt.Sprintf(hubsOfSpoke, timeout, hub.hook), "state")
	}

	// The Secret of Argo CD lacks its annotation, so this hub does not get the first cluster.
	hub.rebuild(plan("1s")).says(t, 0, "HubFailed", "refloat cluster register spoke")
	var checked result
	eventually(t, "the blocker of the hub", func(context.Context) (bool, error) { // a slow answer is only a warning
		checked = box.run(t, "check", spoke, "-n", "default", "--now")
		return strings.Contains(checked.stdout, "hub argo would stop a rebuild"), nil
	})
	checked.says(t, 1, "does not belong to this plan")
	patchByHand(t, hub.read("v1", "Secret", "argo"), `{"metadata":{"annotations":{"refloat.dev/registered-by":"default/spoke"}}}`)
	longer := client.RawPatch(types.JSONPatchType, []byte(`[{"op":"replace","path":"/spec/hubs/0/timeout","value":"10m"}]`))
	check(t, hub.client.Patch(t.Context(), managed(t, v1beta1.GroupVersion.String(), "RecoveryPlan", spoke), longer))
	box.run(t, "cluster", "register", spoke, "-n", "default", "--hub", "argo").says(t, 0, "hub argo: Secret spoke/argo points to https://")
	first := hub.assertReachesSpoke()
	patchByHand(t, hub.read(ocmAPI, "ManagedCluster", spoke), `{"metadata":{"labels":{"vendor":"Other"}}}`)

	// The agents are in the first cluster, and must not count as a loss.
	report := hub.rebuild(plan("10m"), "--again")
	report.says(t, 0, "policies: 1 compliant, 1 not compliant, 0 pending", "not compliant: quota")
	if assertVerified(t, parseReport(t, report.stdout)); strings.Contains(report.stdout, "HubFailed") {
		t.Errorf("a hub failed:\n%s", report.stdout)
	}
	if hub.assertReachesSpoke() == first {
		t.Error("the cluster was not replaced")
	}
	var verified struct{ Extra int }
	if out := box.must(t, "verify", spoke, "-n", "default", "-o", "json").stdout; json.Unmarshal([]byte(out), &verified) != nil || verified.Extra > 0 ||
		!strings.Contains(out, "the agent of the hub") {
		t.Errorf("the objects of the agents are not expected:\n%s", out)
	}

	box.must(t, "teardown", spoke, "-n", "default", "--confirm", spoke)
	assertGone(t, spoke)
	box.run(t, "cluster", "register", spoke, "-n", "default").says(t, 1, "is not running")
	argo, managedCluster := hub.read("v1", "Secret", "argo"), hub.read(ocmAPI, "ManagedCluster", spoke)
	if argo.GetLabels()["tier"] != "dev" || fieldOf(argo, "data.project") != base64.StdEncoding.EncodeToString([]byte("shop")) ||
		!maps.Equal(managedCluster.GetLabels(), map[string]string{"tier": "dev", "vendor": "Other", "cluster.open-cluster-management.io/clusterset": "europe"}) {
		t.Errorf("labels, project or cluster set changed: %v, %v", argo.GetLabels(), managedCluster.GetLabels())
	}
	hub.mu.Lock()
	defer hub.mu.Unlock()
	const attached, paused = "Register: 0 paused, running", "Detach: 3 paused, running"
	if got, want := slices.Compact(hub.calls), []string{attached, paused, attached, paused}; !slices.Equal(got, want) {
		t.Errorf("the hook saw %q, want %q", got, want)
	}
}
