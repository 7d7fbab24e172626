//go:build real

package containers

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// healthObjects reads a file of testdata, in which NAMESPACE stands for that of the test.
func healthObjects(t *testing.T, file string) (objects []manifests.Object) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + file)
	must(t, err)
	for document := range strings.SplitSeq(strings.ReplaceAll(string(data), "NAMESPACE", namespaceOf(t)), "\n---\n") {
		asJSON, err := yaml.YAMLToJSON([]byte(document))
		must(t, err)
		u := &unstructured.Unstructured{}
		must(t, u.UnmarshalJSON(asJSON))
		objects = append(objects, manifests.Object{Unstructured: u})
	}
	return objects
}

// TestFaultyWorkloads first waits until a verification names each fault. A second run then finds the
// objects and fails at once, so the test does not depend on the speed of the machine.
func TestFaultyWorkloads(t *testing.T) {
	t.Parallel()
	const canary = "canary-7Gq2x"
	faults := map[string]struct {
		cause    pods.Cause
		why, log string
	}{
		"crash":       {pods.Crash, "container main ended with exit code 3", "its log ends with: starting | *** | *** | postgres://app:***@db | giving up"},
		"init":        {pods.Crash, "init container prepare ended with exit code 1", "its log ends with: open /absent: no such file"},
		"job":         {pods.Crash, "container main ended with exit code 2", "its log ends with: migration 7 failed"},
		"memory":      {pods.Crash, "container main ran out of memory", "its log ends with: loading"},
		"readiness":   {pods.Probe, "container main is not ready: readiness probe failed: ***", "its log ends with: listening"},
		"liveness":    {pods.Probe, "container main was stopped because its liveness probe failed: HTTP probe failed with statuscode: 404", "its log ends with: listening"},
		"config":      {pods.NotStarted, `container main waits: CreateContainerConfigError: secret "absent" not found`, ""},
		"no-image":    {pods.ImageNotFound, "container main cannot pull image example.com/absent:1", ""},
		"no-registry": {pods.ImageNotPulled, "container main cannot pull image unreachable.example/app:1", ""},
		"no-node":     {pods.Unschedulable, "not scheduled: 0/2 nodes are available", ""},
	}
	says := func(name, message string) bool {
		// containerd can see the exit before the event about memory, and then reports only the signal.
		return strings.Contains(message, faults[name].why) || name == "memory" && strings.Contains(message, "pod memory: container main ended with exit code 137")
	}
	objects := healthObjects(t, "faulty.yaml")
	for i := range objects {
		objects[i].Rules = &manifests.Rules{HealthIgnored: true}
	}
	run := func(timeout time.Duration) *apply.Result {
		graph, err := order.Build(objects, order.Options{})
		must(t, err)
		result, err := apply.Run(t.Context(), graph, apply.Options{Config: shared.Config, Timeout: timeout})
		must(t, err)
		return result
	}
	run(waitTimeout)
	for i := range objects {
		objects[i].Rules = nil
	}
	var last string
	err := wait.PollUntilContextTimeout(t.Context(), 2*time.Second, waitTimeout, false, func(ctx context.Context) (bool, error) {
		report, err := verify.Verify(ctx, objects, verify.Options{Config: shared.Config})
		if err != nil { // another test can change the APIs of the cluster meanwhile
			last = err.Error()
			return false, nil
		}
		last = ""
		for _, f := range report.Unhealthy {
			last += "\n" + f.Detail
		}
		return len(report.Unhealthy) == len(faults) && !slices.ContainsFunc(report.Unhealthy, func(f verify.Finding) bool {
			// After one restart, a running container does not count as crashing yet.
			return !says(f.ID.Name, f.Detail) || f.ID.Name == "crash" && !strings.Contains(f.Detail, " restarts)")
		}), nil
	})
	if err != nil {
		t.Fatalf("%v: %s", err, last)
	}
	for i := range objects {
		if _, faulty := faults[objects[i].GetName()]; faulty {
			objects[i].Rules = &manifests.Rules{Optional: true, Timeout: time.Second}
		}
	}
	// A container can restart between the reads of its pod and its log, so a run may be repeated.
	var wrong []string
	for range 5 {
		wrong = nil
		for _, o := range run(waitTimeout).Objects {
			want, faulty := faults[o.ID.Name]
			if o.Failed != faulty || o.Cause != want.cause || !says(o.ID.Name, o.Message) || !strings.Contains(o.Message, want.log) ||
				faulty && !strings.Contains(o.Message, "pod "+o.ID.Name) {
				wrong = append(wrong, fmt.Sprintf("%s: failed %t, %s: %s", o.ID, o.Failed, o.Cause, o.Message))
			}
			if all := o.Message + last; strings.Contains(all, canary) || strings.Contains(all, base64.StdEncoding.EncodeToString([]byte(canary))) {
				t.Errorf("%s: the secret is in %s", o.ID, all)
			}
			t.Log(o.ID, o.Message)
		}
		if wrong == nil {
			return
		}
	}
	t.Error(strings.Join(wrong, "\n"))
}

// TestImagesThatTryCannotPull checks the leniency of refloat try. TestFaultyWorkloads shows that other
// runs do not have it.
func TestImagesThatTryCannotPull(t *testing.T) {
	t.Parallel()
	objects := healthObjects(t, "unpulled.yaml")
	graph, err := order.Build(objects, order.Options{Partial: true})
	must(t, err)
	result, err := apply.Run(t.Context(), graph, apply.Options{Config: shared.Config, Timeout: waitTimeout, Partial: true})
	must(t, err)
	var report *verify.Report // the kubelet limits the rate of pulls, and the status of a pod can show only that
	_ = wait.PollUntilContextTimeout(t.Context(), 2*time.Second, waitTimeout, true, func(context.Context) (bool, error) {
		report, err = verify.Verify(t.Context(), objects, verify.Options{Config: shared.Config, Partial: true})
		return err == nil && report.Clean(), nil
	})
	must(t, err)
	var applied, verified []string
	for _, o := range result.Objects {
		if o.Status != health.Healthy {
			applied = append(applied, fmt.Sprint(o.ID.Kind, " ", o.Status, o.Unpulled))
		}
	}
	for _, f := range report.NotProvable {
		verified = append(verified, fmt.Sprint(f.ID.Kind, " NotProvable", f.Unpulled))
	}
	const image = " NotProvable[unreachable.example/operator:1]"
	want := []string{"Deployment" + image, "ValidatingWebhookConfiguration" + image, "Widget" + image}
	slices.Sort(applied)
	slices.Sort(verified)
	if !slices.Equal(applied, want) || !slices.Equal(verified, want) || !report.Clean() {
		t.Errorf("applied %q\nverified %q\n%+v", applied, verified, report)
	}
	if report, err = verify.Verify(t.Context(), objects, verify.Options{Config: shared.Config}); err != nil || report.Clean() {
		t.Errorf("without Partial: %v, %+v", err, report)
	}
}
