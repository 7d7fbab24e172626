//go:build real

package stories

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// earlyHook never runs on a new cluster, because Argo CD creates its ServiceAccount after it. An
// existing cluster has the account.
const earlyHook = `apiVersion: v1
kind: ServiceAccount
metadata: {name: migrate, namespace: default}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: default, annotations: {argocd.argoproj.io/hook: PreSync}}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: migrate
      containers: [{name: migrate, image: "registry.example.com/web:1.0.0"}]
`

// TestBlockersKeepTheCluster adds an error to the repository that prevents a rebuild. A rebuild, a
// teardown, a schedule and a policy must keep the cluster and report the reason. A user can force
// the deletion with a reason, which the report contains.
func TestBlockersKeepTheCluster(t *testing.T) {
	mostlyWaits(t)
	const name = "precious"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	before, c := clusterUID(t, name), managementClient(t)
	// Otherwise the policy would propose to rebuild the dead cluster from its recovery point.
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	if err := c.Patch(t.Context(), plan, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"source":{"fallback":"Never"}}}`))); err != nil {
		t.Fatal(err)
	}
	repo.commit(t, map[string]string{"state/hook.yaml": earlyHook})
	refused := func(who, text string) {
		t.Helper()
		t.Logf("%s: %s", who, text)
		for _, want := range []string{"Cluster precious was not deleted", "refloat check precious", "Job.batch default/migrate", "ServiceAccount default/migrate"} {
			if !strings.Contains(text, want) {
				t.Errorf("%s does not say %q:\n%s", who, want, text)
			}
		}
		if clusterUID(t, name) != before {
			t.Fatalf("%s replaced the cluster", who)
		}
	}
	for _, command := range []string{"rebuild", "teardown"} {
		r := box.run(t, command, name, "-n", "default", "--confirm", name)
		if r.code != 1 {
			t.Errorf("%s: exit code %d", command, r.code)
		}
		refused(command, r.stderr)
	}

	run := evening(t, name)
	if run.Status.Failure == nil {
		t.Fatal("the teardown of the schedule succeeded")
	}
	refused("the schedule", run.Status.Failure.Message)

	policy := &v1beta1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	policy.Spec.PlanRef.Name, policy.Spec.MaxUnhealthyClusters = name, noBreaker
	policy.Spec.Unhealthy.RecoverFor = &v1beta1.Duration{Duration: 2 * time.Second}
	if err := c.Create(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	awaitPolicy(t, name, "a healthy cluster", reason(v1beta1.ConditionClusterHealthy, "AsExpected"))
	revive := keepDead(t, name)
	run = await(t, awaitPolicy(t, name, "a proposal", proposes).Status.LastOutage().Run, "the end", finished)
	revive()
	awaitPolicy(t, name, "a healthy cluster", reason(v1beta1.ConditionClusterHealthy, "AsExpected"))
	if err := c.Delete(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	if run.Status.Failure == nil {
		t.Fatal("the rebuild of the policy succeeded")
	}
	refused("the policy", run.Status.Failure.Message)

	out := box.must(t, "teardown", name, "-n", "default", "--confirm", name, "--override=unrecoverable", "--reason", "the shop is closed").stderr
	assertGone(t, name)
	forced := box.must(t, "report", runNamed(t, out), "-n", "default", "-v").stdout
	for _, want := range []string{"the shop is closed", "blockers were ignored"} {
		if !strings.Contains(forced, want) {
			t.Errorf("the report does not say %q:\n%s", want, forced)
		}
	}
}
