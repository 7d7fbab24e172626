package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestExtendedSecondCluster has a repository whose first cluster comes up, and whose next ones would not be the same.
func TestExtendedSecondCluster(t *testing.T) {
	parallel(t)
	const name = "second"
	repo := newRepository(t, filesOf(t, "testdata/second", "state/"))
	rebuilt := box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	kube := kubernetes.NewForConfigOrDie(workload(t, name))
	web, err := kube.AppsV1().Deployments("shop").Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil || *web.Spec.RevisionHistoryLimit != 2 {
		t.Errorf("the Deployment escaped the admission policy: %v, %v\n%s", web, err, rebuilt.stderr)
	}
	box.run(t, "verify", name, "-n", "default", "--thorough").says(t, 0, "1 not provable", "ListenerSet")

	nights := &v1alpha1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Spec: v1alpha1.RecoveryScheduleSpec{
		PlanRef: &v1alpha1.PlanReference{Name: name},
		// It must not act during the test.
		Blackouts: []v1alpha1.Blackout{{From: metav1.NewTime(time.Now().Add(-time.Hour)), Until: metav1.NewTime(time.Now().Add(time.Hour)), Reason: "a test"}},
		Teardown:  &v1alpha1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1alpha1.RebuildTimes{Cron: "0 8 * * *"},
	}}
	if err := managementClient(t).Create(t.Context(), nights); err != nil {
		t.Fatal(err)
	}
	const never = "CronJob.batch shop/dump"
	eventually(t, "the check to see the schedule", func(context.Context) (bool, error) {
		return strings.Contains(box.must(t, "check", name, "-n", "default", "--now").stdout, never), nil
	})
	box.run(t, "schedule", "simulate", name, "-n", "default").says(t, 0, never)
	if err := managementClient(t).Delete(t.Context(), nights); err != nil {
		t.Fatal(err)
	}

	shop, err := kube.CoreV1().Namespaces().Get(t.Context(), "shop", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	const settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {tenant: %s}}"
	repo.commit(t, map[string]string{"state/settings.yaml": fmt.Sprintf(settings, shop.UID)})
	const named = "names the present cluster in data.tenant"
	box.run(t, "check", name, "-n", "default", "--now").says(t, 1, named)
	box.run(t, "teardown", name, "-n", "default", "--confirm", name).says(t, 1, named)

	repo.commit(t, map[string]string{"state/settings.yaml": fmt.Sprintf(settings, "shop")})
	deleted := box.run(t, "teardown", name, "-n", "default", "--confirm", name)
	if deleted.says(t, 0, "shop.example.com"); strings.Contains(deleted.stderr, "nothing is left") {
		t.Errorf("no controller has deleted the DNS name:\n%s", deleted.stderr)
	}
}
