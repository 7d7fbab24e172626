//go:build real

package containers

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/rebuild/smoketest"
)

// TestOwnChecks runs the checks of a plan twice, as a restarted controller does.
func TestOwnChecks(t *testing.T) {
	t.Parallel()
	objects, namespace, long := healthObjects(t, "checks.yaml"), namespaceOf(t), v1beta1.Duration{Duration: waitTimeout}
	graph, err := order.Build(objects, order.Options{})
	must(t, err)
	_, err = apply.Run(t.Context(), graph, apply.Options{Config: shared.Config, Timeout: waitTimeout})
	must(t, err)
	all := []v1beta1.Check{
		{Name: "front", Namespace: namespace, Service: &v1beta1.ServiceCheck{Name: "web", Port: 80}, Timeout: long},
		{Name: "page", Namespace: namespace, Service: &v1beta1.ServiceCheck{Name: "web", Port: 80, Path: "/absent"}, Timeout: v1beta1.Duration{Duration: 3 * time.Second}},
		{Name: "good", Namespace: namespace, CronJob: "good", Timeout: long},
		{Name: "bad", Namespace: namespace, CronJob: "bad", Timeout: long},
	}
	must(t, smoketest.Defined(all, objects))
	if err := smoketest.Defined(all, objects[:4]); err == nil || !strings.Contains(err.Error(), "spec.verify.checks[3].job") {
		t.Errorf("without a CronJob: %v", err)
	}
	runner := smoketest.Runner{Config: shared.Config, Run: "0123456789", Clock: clock.RealClock{}, Progress: func(string, time.Time) {}}
	for range 2 {
		results, err := runner.All(t.Context(), all)
		must(t, err)
		for i, want := range []string{"Passed 200 OK", "Failed no request succeeded", "Passed Job " + namespace + "/check-good-01234567 completed", "its log ends with: no orders"} {
			if got := string(results[i].Outcome) + " " + results[i].Message; !strings.Contains(got, want) {
				t.Errorf("check %s: %s, want %s", all[i].Name, got, want)
			}
		}
	}
	if jobs, err := kube.BatchV1().Jobs(namespace).List(t.Context(), metav1.ListOptions{}); err != nil || len(jobs.Items) != 2 {
		t.Errorf("want one Job for each check: %v, %v", jobs, err)
	}
	if report, err := verify.Verify(t.Context(), objects, verify.Options{Config: shared.Config}); err == nil { // another test can change the APIs meanwhile
		for _, extra := range report.Extra {
			if extra.ID.Namespace == namespace {
				t.Errorf("%s is extra, so it would block a teardown", extra.ID)
			}
		}
	}
}
