//go:build e2e

package verify_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// ruled returns an object with rules.
func ruled(o manifests.Object, r manifests.Rules) manifests.Object {
	o.Rules = &r
	return o
}

func patched(t *testing.T, gvr schema.GroupVersionResource, namespace, name, body, manager string) {
	t.Helper()
	_, err := client(t).Resource(gvr).Namespace(namespace).Patch(t.Context(), name, types.MergePatchType, []byte(body), metav1.PatchOptions{FieldManager: manager})
	if err != nil {
		t.Fatal(err)
	}
}

func exemptBy(t *testing.T, r *verify.Report, id, rule, detail string) {
	t.Helper()
	for _, f := range r.Exempt {
		if f.ID.String() == id && f.Rule == rule && strings.Contains(f.Detail, detail) {
			return
		}
	}
	t.Errorf("exempt %+v, want %s by %q with %q", r.Exempt, id, rule, detail)
}

func TestThoroughChecksEveryObject(t *testing.T) {
	objects := testenv.Mixed(60, "thorough")
	objects = append(objects, testenv.Deployment("thorough-0", "web", 1))
	applied(t, objects)
	config, dry, real := counted()
	r, err := verify.Verify(t.Context(), objects, verify.Options{Config: config, Simulated: true, Thorough: true})
	if err != nil || !r.Clean() || !r.Thorough {
		t.Fatalf("report %+v, error %v", r, err)
	}
	if int(dry.Load()) < len(objects) || real.Load() != 0 {
		t.Errorf("%d dry runs and %d writes for %d objects", dry.Load(), real.Load(), len(objects))
	}
	live, err := client(t).Resource(deployments).Namespace("thorough-0").Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range live.GetManagedFields() {
		if m.Manager == verify.Manager {
			t.Errorf("the verification owns fields: %v", m)
		}
	}
	if r.ClusterID == "" {
		t.Error("the cluster has no identity")
	}
	patched(t, deployments, "thorough-0", "web", `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"evil"}]}}}}`, "other-client")
	r, err = verify.Verify(t.Context(), objects, verify.Options{Config: config, Simulated: true, Thorough: true})
	if err != nil || r.Clean() {
		t.Fatalf("report %+v, error %v", r, err)
	}
	only(t, "changed", r.Changed, "Deployment.apps thorough-0/web", "spec.template.spec.containers[0]")
}

func TestThoroughFindsRemovedFields(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("removed"), testenv.ConfigMap("removed", "a", "x")}
	applied(t, objects)
	later := []manifests.Object{objects[0], testenv.ConfigMap("removed", "a", "x")}
	later[1].SetLabels(nil)
	r := verified(t, later, verify.Options{Thorough: true})
	only(t, "changed", r.Changed, "ConfigMap removed/a", "metadata.labels")
}

// Kubernetes 1.36 drops maxUnavailable of a StatefulSet, because its feature gate is off.
func TestDroppedFieldsAreNamed(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("dropped"), testenv.Deployment("dropped", "db", 0)}
	applied(t, objects[:1])
	set := objects[1].Unstructured
	set.SetKind("StatefulSet")
	spec, _ := set.Object["spec"].(map[string]any)
	spec["updateStrategy"] = map[string]any{"rollingUpdate": map[string]any{"maxUnavailable": int64(2), "partition": int64(1)}}
	sets := deployments.GroupVersion().WithResource("statefulsets")
	if _, err := client(t).Resource(sets).Namespace("dropped").Apply(t.Context(), "db", set, metav1.ApplyOptions{FieldManager: manifests.FieldManager}); err != nil {
		t.Fatal(err)
	}
	r := verified(t, objects, verify.Options{})
	only(t, "exempt", r.Exempt, "StatefulSet.apps dropped/db", "spec.updateStrategy.rollingUpdate.maxUnavailable differs")
	if r.Matched != 2 {
		t.Errorf("changed: %+v", r.Changed)
	}
}

func TestChangesNameManagerAndTime(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("who"), testenv.Deployment("who", "web", 1)}
	applied(t, objects)
	before := time.Now().Add(-2 * time.Second)
	patched(t, deployments, "who", "web", `{"spec":{"replicas":3}}`, "kubectl-scale")
	r := verified(t, objects, verify.Options{})
	only(t, "changed", r.Changed, "Deployment.apps who/web", "(set by kubectl-scale at ")
	if len(r.Changed) != 1 || len(r.Changed[0].Changes) != 1 {
		t.Fatalf("changed %+v", r.Changed)
	}
	c := r.Changed[0].Changes[0]
	if c.Path != "spec.replicas" || c.Rendered != "1" || c.Live != "3" || c.Manager != "kubectl-scale" || c.Time.Before(before) {
		t.Errorf("change %+v", c)
	}
}

func TestProofWithAnotherManager(t *testing.T) {
	rules := manifests.Rules{Manager: "kustomize-controller"}
	objects := []manifests.Object{testenv.Namespace("managed"), ruled(testenv.ConfigMap("managed", "a", "x"), rules)}
	applied(t, objects[:1])
	_, err := client(t).Resource(configMaps).Namespace("managed").Apply(t.Context(), "a", objects[1].Unstructured, metav1.ApplyOptions{FieldManager: rules.Manager})
	if err != nil {
		t.Fatal(err)
	}
	config, dry, _ := counted()
	r, err := verify.Verify(t.Context(), objects, verify.Options{Config: config, Simulated: true})
	if err != nil || !r.Clean() || dry.Load() != 0 {
		t.Errorf("report %+v, %d dry runs, error %v", r, dry.Load(), err)
	}
	// Fields that this manager applied before and that are no longer rendered would be removed.
	less := testenv.ConfigMap("managed", "a", "x")
	less.SetLabels(nil)
	r = verified(t, []manifests.Object{objects[0], ruled(less, rules)}, verify.Options{})
	only(t, "changed", r.Changed, "ConfigMap managed/a", "metadata.labels")
}

func TestRulesExempt(t *testing.T) {
	pointers := manifests.Rules{Ignore: []manifests.IgnoredFields{{From: "Application a: spec.ignoreDifferences[0]", Pointers: []string{"/data/value"}}}}
	jq := manifests.Rules{Ignore: []manifests.IgnoredFields{{From: "argocd-cm", JQ: []string{".data.value"}}}}
	managers := manifests.Rules{Ignore: []manifests.IgnoredFields{{From: "of a manager", Managers: []string{"tuner"}}}}
	broken := manifests.Rules{Ignore: []manifests.IgnoredFields{{From: "broken", JQ: []string{"def f: f; f"}}}}
	objects := []manifests.Object{
		testenv.Namespace("rules"),
		ruled(testenv.ConfigMap("rules", "pointers", "1"), pointers),
		ruled(testenv.ConfigMap("rules", "jq", "1"), jq),
		ruled(testenv.ConfigMap("rules", "managers", "1"), managers),
		ruled(testenv.ConfigMap("rules", "unused", "1"), pointers),
		ruled(testenv.ConfigMap("rules", "create", "1"), manifests.Rules{Write: manifests.WriteCreate}),
	}
	applied(t, objects)
	for _, name := range []string{"pointers", "jq", "create"} {
		patched(t, configMaps, "rules", name, `{"data":{"value":"2"}}`, "other-client")
	}
	patched(t, configMaps, "rules", "managers", `{"data":{"value":"2"}}`, "tuner")
	objects = append(objects,
		ruled(testenv.ConfigMap("rules", "never", "1"), manifests.Rules{Write: manifests.WriteNever}),
		ruled(testenv.ConfigMap("rules", "hook", "1"), manifests.Rules{Hook: &manifests.Hook{DeleteSucceeded: true}}),
		ruled(testenv.ConfigMap("rules", "optional", "1"), manifests.Rules{Optional: true}))
	for _, thorough := range []bool{false, true} {
		r := verified(t, objects, verify.Options{Thorough: thorough})
		if !r.Clean() || r.Skipped != 3 || r.Matched != 6 {
			t.Fatalf("thorough %t: report %+v", thorough, r)
		}
		exemptBy(t, r, "ConfigMap rules/pointers", pointers.Ignore[0].From, "data.value differs")
		exemptBy(t, r, "ConfigMap rules/jq", "argocd-cm", "data.value")
		exemptBy(t, r, "ConfigMap rules/managers", "of a manager", "data.value")
		exemptBy(t, r, "ConfigMap rules/create", "the repository says not to change it if it exists", `rendered "1", live "2" (set by other-client at`)
		exemptBy(t, r, "ConfigMap rules/never", "the repository says not to apply it", "not checked")
		exemptBy(t, r, "ConfigMap rules/hook", "hook that is deleted after it succeeds", "its result is unknown")
		exemptBy(t, r, "ConfigMap rules/optional", "optional", "does not exist")
		if len(r.Exempt) != 7 {
			t.Errorf("thorough %t: exempt %+v", thorough, r.Exempt)
		}
	}
	t.Run("a field without a rule", func(t *testing.T) {
		patched(t, configMaps, "rules", "pointers", `{"data":{"other":"2"},"metadata":{"labels":{"app.kubernetes.io/name":"x"}}}`, "other-client")
		only(t, "changed", verified(t, objects, verify.Options{}).Changed, "ConfigMap rules/pointers", "metadata.labels")
	})
	t.Run("an endless rule is not a match", func(t *testing.T) {
		patched(t, configMaps, "rules", "unused", `{"data":{"value":"2"}}`, "other-client")
		objects[4].Rules = &broken
		r := verified(t, objects[4:5], verify.Options{})
		only(t, "changed", r.Changed, "ConfigMap rules/unused", "took longer than")
	})
}

func TestObjectsThatAreNeverWrittenAreNotExtra(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("never"), ruled(testenv.ConfigMap("never", "a", "1"), manifests.Rules{Write: manifests.WriteNever})}
	applied(t, objects[:1])
	if _, err := client(t).Resource(configMaps).Namespace("never").Create(t.Context(), testenv.ConfigMap("never", "a", "2").Unstructured, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	r := verified(t, objects, verify.Options{})
	only(t, "extra", r.Extra, "", "")
	if !r.Clean() || r.Skipped != 1 {
		t.Errorf("report %+v", r)
	}
	// If no object is looked up, the report is not clean.
	if r := verified(t, objects[1:], verify.Options{}); r.Clean() {
		t.Errorf("report %+v", r)
	}
}

func TestIgnoredHealth(t *testing.T) {
	web := testenv.Deployment("ill", "web", 1)
	objects := []manifests.Object{testenv.Namespace("ill"), web}
	applied(t, objects)
	// No node matches the selector, so the new pod stays pending.
	patch := `{"spec":{"template":{"spec":{"nodeSelector":{"no":"where"}}}}}`
	patched(t, deployments, "ill", "web", patch, "other-client")
	r := verified(t, objects, verify.Options{})
	if len(r.Unhealthy) != 1 {
		t.Errorf("report %+v", r)
	}
	r = verified(t, []manifests.Object{objects[0], ruled(web, manifests.Rules{HealthIgnored: true})}, verify.Options{})
	if len(r.Unhealthy) != 0 {
		t.Errorf("report %+v", r)
	}
	exemptBy(t, r, "Deployment.apps ill/web", "the repository ignores its health", "Progressing")
}

// A custom resource without a status matches, but does not count as healthy.
func TestUnreportedObjectsAreNotHealthy(t *testing.T) {
	crd := testenv.Object(map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{"name": "quiets.test.example.com"},
		"spec": map[string]any{
			"group": "test.example.com", "scope": "Cluster", "names": map[string]any{"kind": "Quiet", "plural": "quiets"},
			"versions": []any{map[string]any{
				"name": "v1", "served": true, "storage": true, "subresources": map[string]any{"status": map[string]any{}},
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}},
			}},
		},
	})
	quiet := testenv.Object(map[string]any{"apiVersion": "test.example.com/v1", "kind": "Quiet", "metadata": map[string]any{"name": "q"}})
	objects := []manifests.Object{crd, quiet}
	applied(t, objects)
	r, err := verify.Verify(t.Context(), objects, verify.Options{Config: plane.Config})
	if err != nil {
		t.Fatal(err)
	}
	if r.Matched != 2 || r.Healthy != 1 || !r.Clean() {
		t.Errorf("report %+v", r)
	}
	only(t, "not reported", r.NotReported, "Quiet.test.example.com q", "no controller has reported its status")
}

// stoppedClock shows the time that a test sets. Its timers are real, so that retries work.
type stoppedClock struct {
	clock.RealClock
	now time.Time
}

func (c *stoppedClock) Now() time.Time { return c.now }

// No time passes until the watch has seen the Deployment fail and recover.
func TestHealthMustLast(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("stable"), testenv.Deployment("stable", "web", 1)}
	applied(t, objects)
	c := &stoppedClock{now: time.Now()}
	var failedAt time.Time
	patches := 0
	r := verified(t, objects, verify.Options{Clock: c, StableFor: 3 * time.Second, Tell: func(w verify.Wait) {
		switch {
		case strings.Contains(w.For, "2 objects to stay healthy for 3s; Deployment.apps stable/web is not"):
			failedAt = c.now
		case failedAt.IsZero() && patches < 20:
			// Its controller corrects this, perhaps before the watch has started.
			patches++
			unready := []byte(`{"status":{"readyReplicas":0,"availableReplicas":0}}`)
			_, err := client(t).Resource(deployments).Namespace("stable").Patch(t.Context(), "web", types.MergePatchType, unready, metav1.PatchOptions{}, "status")
			if err != nil {
				t.Error(err)
			}
		default:
			c.now = c.now.Add(2 * time.Second)
		}
	}})
	if !r.Clean() || r.StableFor != 3*time.Second {
		t.Errorf("report %+v", r)
	}
	if failedAt.IsZero() || c.now.Sub(failedAt) < 3*time.Second {
		t.Errorf("the Deployment last failed at %s, and the wait ended at %s", failedAt, c.now)
	}
}

func TestOtherObjectsAreGroupedByReason(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("groups"), testenv.Deployment("groups", "web", 1)}
	applied(t, objects)
	r := verified(t, objects, verify.Options{})
	seen := map[verify.Class]int{}
	for _, g := range r.Others {
		if g.Reason == "" || g.Count == 0 || g.Example.Kind == "" {
			t.Errorf("group %+v", g)
		}
		seen[g.Class] += g.Count
	}
	if seen[verify.Derived] < 2 || seen[verify.System] < 50 {
		t.Errorf("groups %+v", r.Others)
	}
}
