//go:build e2e

package stories

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestExamplesAreAccepted applies examples/ as a dry run, because its schedules would act on the
// shared sandbox. The API server still checks namespaces, fields and admission policies.
func TestExamplesAreAccepted(t *testing.T) {
	parallel(t)
	if err := buildKubectl(); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), filepath.Join(filepath.Dir(box.refloat), "kubectl"), "apply", "-k", "../../examples",
		"--dry-run=server", "--validate=strict", "--kubeconfig", filepath.Join(box.dir, "kubeconfig"), "--cache-dir", t.TempDir())
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// TestExamplesFitTogether checks that every reference in examples/ leads to an object or a directory.
func TestExamplesFitTogether(t *testing.T) {
	all, err := testenv.Kustomize("../../examples")
	if err != nil {
		t.Fatal(err)
	}
	// refers checks a reference from an object to another in its namespace, and to one of its keys.
	refers := func(from metav1.Object, kind, name string, field ...string) {
		t.Helper()
		if !slices.ContainsFunc(all, func(o *unstructured.Unstructured) bool {
			_, has, _ := unstructured.NestedFieldNoCopy(o.Object, field...)
			return has && o.GetKind() == kind && o.GetNamespace() == from.GetNamespace() && o.GetName() == name
		}) {
			t.Errorf("%s refers to %s %s %v, which is not in its namespace", from.GetName(), kind, name, field)
		}
	}
	plans := objectsOf[v1beta1.RecoveryPlan](t, all, "RecoveryPlan")
	selects := func(from metav1.Object, by *metav1.LabelSelector) {
		t.Helper()
		selector, err := metav1.LabelSelectorAsSelector(by)
		if err != nil || !slices.ContainsFunc(plans, func(p *v1beta1.RecoveryPlan) bool {
			return p.Namespace == from.GetNamespace() && selector.Matches(labels.Set(p.Labels))
		}) {
			t.Errorf("%s selects no plan with %s", from.GetName(), metav1.FormatLabelSelector(by))
		}
	}
	for _, plan := range plans {
		for _, dir := range append(plan.Spec.State, v1beta1.StatePath{Path: plan.Spec.Cluster.Path}) {
			if _, err := os.Stat(filepath.Join("../..", dir.Path)); err != nil {
				t.Errorf("plan %s: %v", plan.Name, err)
			}
		}
	}
	for _, schedule := range objectsOf[v1beta1.RecoverySchedule](t, all, "RecoverySchedule") {
		selects(schedule, schedule.Spec.PlanSelector)
		if c := schedule.Spec.Calendar; c != nil {
			refers(schedule, "ConfigMap", c.ExceptConfigMapRef.Name, "data", c.ExceptConfigMapRef.Key)
		}
	}
	for _, policy := range objectsOf[v1beta1.FailoverPolicy](t, all, "FailoverPolicy") {
		refers(policy, "RecoveryPlan", policy.Spec.PlanRef.Name)
		refers(policy, "RecoveryPlan", policy.Spec.StandbyRef.Name)
	}
	for _, notifier := range objectsOf[v1beta1.Notifier](t, all, "Notifier") {
		selects(notifier, notifier.Spec.PlanSelector)
		refers(notifier, "Secret", notifier.Spec.SecretRef.Name, "stringData", "url")
	}
}

// objectsOf returns the objects of a kind. It fails the test if there are none.
func objectsOf[T any](t *testing.T, all []*unstructured.Unstructured, kind string) (found []*T) {
	t.Helper()
	for _, o := range all {
		if o.GetKind() != kind {
			continue
		}
		typed := new(T)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed); err != nil {
			t.Fatalf("%s %s: %v", kind, o.GetName(), err)
		}
		found = append(found, typed)
	}
	if len(found) == 0 {
		t.Fatalf("examples/ has no %s", kind)
	}
	return found
}
