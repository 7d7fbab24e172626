package controller

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

// TestSwitchFails checks that a failed switch leaves the record open. The next failover continues,
// or a failback undoes it. Until then the primary plan cannot be rebuilt.
func TestSwitchFails(t *testing.T) {
	for name, undo := range map[string]bool{"completed": false, "undone": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(switches)
			w.other()
			old := w.existing(earlier)
			w.hook = func(m httpclient.Message) (string, error) {
				if strings.HasSuffix(m.Key, "/switch-pager") {
					return "", httpclient.Refusal("pager.example.com answers 500 Internal Server Error")
				}
				return "200 OK", nil
			}
			w.requestRun("over", v1beta1.OperationFailover)
			w.failsWith("over", "HookFailed", "hook switch-pager", "500")
			if s := w.active(); s.Plan != "plan" || s.Pending.Plan != "other" || s.Epoch != 1 {
				t.Fatalf("%+v serves", s)
			}
			w.hook = nil
			w.requestRun("back-door", v1beta1.OperationRebuild)
			w.failsWith("back-door", "NotActive", "refloat failover back plan")
			if undo {
				w.requestRun("back", v1beta1.OperationFailback)
				w.succeeds("back")
				if got := w.clusters(); !slices.Equal(got, []string{"dev"}) || !w.serves("plan", 2) {
					t.Errorf("clusters %v, %+v serves", got, w.active())
				}
				return
			}
			w.requestRun("go-on", v1beta1.OperationFailover)
			run := w.succeeds("go-on")
			if !run.Status.Failover.Standby || !w.serves("other", 2) || w.deletes[old.UID] != 1 || len(w.deletes) != 1 {
				t.Errorf("%+v serves, deleted %v", w.active(), w.deletes)
			}
		})
	}
}

// byDirectory makes a plan switch with a directory instead of a hook.
func byDirectory(p *v1beta1.RecoveryPlan) {
	p.Spec.Failover = &v1beta1.PlanFailover{
		Fence:  v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: &v1beta1.Hook{URL: "https://power.example.com/off"}},
		Switch: []v1beta1.SwitchHook{{Name: "dns", Apply: "dns/${CLUSTER_NAME}"}},
	}
}

// TestSwitchByDirectory applies records for the new cluster.
func TestSwitchByDirectory(t *testing.T) {
	w := newWorld(t)
	w.plan(byDirectory)
	w.other()
	w.existing(earlier)
	record := func() string {
		held := &corev1.ConfigMap{}
		w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "record"}, held))
		return held.Data["to"]
	}
	w.requestRun("over", v1beta1.OperationFailover)
	run := w.succeeds("over")
	if record() != "spare" || w.applies != 1 {
		t.Errorf("the record leads to %s after %d requests", record(), w.applies)
	}
	if h := run.Status.Calls; len(h) != 2 || h[1].Name != "switch-dns" || h[1].Message != "1 objects applied" {
		t.Errorf("hooks %+v", h)
	}
}

// TestSwitchDirectoryRefused checks that objects that a switch must not write are found before
// anything is fenced.
func TestSwitchDirectoryRefused(t *testing.T) {
	for name, test := range map[string]struct {
		record func(*unstructured.Unstructured)
		says   string
	}{
		"another namespace":       {func(u *unstructured.Unstructured) { u.SetNamespace("kube-system") }, "can only write to the plan's namespace fleet"},
		"a Secret":                {func(u *unstructured.Unstructured) { u.SetKind("Secret") }, "is not allowed in a switch"},
		"an approval":             {func(u *unstructured.Unstructured) { u.SetAPIVersion("refloat.dev/v1beta1"); u.SetKind("RunApproval") }, "is not allowed in a switch"},
		"a Cluster":               {func(u *unstructured.Unstructured) { u.SetAPIVersion("cluster.x-k8s.io/v1beta2"); u.SetKind("Cluster") }, "is not allowed in a switch"},
		"an unknown kind":         {func(u *unstructured.Unstructured) { u.SetAPIVersion("dns.example.com/v1"); u.SetKind("Record") }, "is not installed in the management cluster"},
		"an object without name":  {func(u *unstructured.Unstructured) { u.SetName("") }, "has no metadata.name"},
		"an object that is owned": {func(u *unstructured.Unstructured) { u.SetFinalizers([]string{"example.com/mine"}) }, "metadata.finalizers; remove them"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(byDirectory)
			w.other()
			old := w.existing(earlier)
			w.engine.record = test.record
			w.requestRun("over", v1beta1.OperationFailover)
			run := w.failsWith("over", "HookFailed", "record.yaml", test.says)
			if run.Status.Failure.Phase != v1beta1.PhasePreflight || w.uid("dev") != old.UID || w.active() != nil || len(w.posts) > 0 || w.applies > 0 {
				t.Errorf("something was touched in %s", run.Status.Failure.Phase)
			}
		})
	}
}
