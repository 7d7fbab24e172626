//go:build e2e

package apply_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
)

// runUntil interrupts a run on a cluster that is not simulated when its progress meets a condition.
func runUntil(t *testing.T, config *rest.Config, objects []manifests.Object, holds func(apply.Progress) bool) *apply.Result {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	met := false
	r, err := apply.Run(ctx, build(t, objects), apply.Options{Config: config, Progress: func(p apply.Progress) {
		if holds(p) {
			met = true
			cancel()
		}
	}})
	if !met {
		t.Fatalf("the run did not reach the expected state: %v: %+v", err, r)
	}
	return r
}

func TestApprovalOfInstallPlans(t *testing.T) {
	const namespace = "approval-test"
	ctx, client := t.Context(), dynamic.NewForConfigOrDie(plane.Config)
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	in := func(resource string) dynamic.ResourceInterface {
		return client.Resource(schema.GroupVersionResource{Group: olmGroup, Version: "v1alpha1", Resource: resource}).Namespace(namespace)
	}
	report := func(name, status string) {
		must(in("subscriptions").Patch(ctx, name, types.MergePatchType, []byte(`{"status":`+status+`}`), metav1.PatchOptions{}, "status"))
	}
	object := func(kind, name string, spec map[string]any) manifests.Object {
		o := olmObject(olmGroup, kind, name)
		o.SetNamespace(namespace)
		o.Object["spec"] = spec
		return o
	}
	withStatus := map[string]any{"status": map[string]any{}}
	objects := []manifests.Object{testenv.Namespace(namespace), olmDefinition(olmGroup, "Subscription", withStatus), olmDefinition(olmGroup, "InstallPlan", withStatus),
		object("Subscription", "new", map[string]any{"startingCSV": "new.v1"}), object("Subscription", "old", map[string]any{"startingCSV": "old.v2"})}
	objects[4].Rules = &manifests.Rules{HealthIgnored: true}
	must(apply.Run(ctx, build(t, append([]manifests.Object{
		object("InstallPlan", "upgrade", map[string]any{"clusterServiceVersionNames": []any{"new.v1", "old.v2"}}),
		object("InstallPlan", "first", map[string]any{"clusterServiceVersionNames": []any{"new.v1"}}),
	}, objects...)), options()))
	report("old", `{"installedCSV":"old.v1"}`)

	failing := rest.CopyConfig(plane.Config)
	failing.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if r.Method == http.MethodPatch && strings.Contains(r.URL.Path, "/installplans/") {
				return nil, errors.New("no access")
			}
			return next.RoundTrip(r)
		})
	})
	for _, step := range []struct {
		config     *rest.Config
		plan, says string
		approved   bool
	}{
		{plane.Config, "upgrade", "did not approve it: the repository allows only new.v1)", false},
		{failing, "first", "no access", false},
		{plane.Config, "first", "the approved InstallPlan first", true},
	} {
		report("new", `{"installPlanRef":{"name":"`+step.plan+`"},"conditions":[{"type":"InstallPlanPending","status":"True","reason":"RequiresApproval"}]}`)
		r := runUntil(t, step.config, objects, func(p apply.Progress) bool { return strings.Contains(p.Waiting, step.says) })
		plan, err := in("installplans").Get(ctx, step.plan, metav1.GetOptions{})
		must(nil, err)
		reported := false
		for _, o := range r.Objects {
			reported = reported || o.Message == "Refloat approved InstallPlan "+step.plan
		}
		if approved := nested.Bool(plan.Object, "spec", "approved"); approved != step.approved || reported != step.approved {
			t.Errorf("%s: approved %v, reported %v", step.says, approved, reported)
		}
	}
}
