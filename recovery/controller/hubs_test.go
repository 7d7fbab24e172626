package controller

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/report"
)

var (
	hookHub = v1beta1.Hub{Name: "cmdb", Type: "Hook", URL: "https://cmdb.example.com", Timeout: v1beta1.Duration{Duration: 10 * time.Second}}
	// brokenHub has no kubeconfig Secret.
	brokenHub = v1beta1.Hub{
		Name: "argo", Type: "ArgoCD", Namespace: "argocd", ObjectName: "dev", Timeout: hookHub.Timeout,
		SecretRef: &v1beta1.LocalSecretReference{Name: "missing"},
	}
)

func hubWorld(t *testing.T, operation v1beta1.Operation, hubs ...v1beta1.Hub) *world {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Hubs = hubs })
	w.existing(earlier)
	if operation == v1beta1.OperationFailover {
		w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryPlan{
			Namespace: namespace, Name: "other",
			Spec: v1beta1.RecoveryPlanSpec{
				Source: v1beta1.GitSource{URL: "https://git.example.com/fleet.git"}, Cluster: v1beta1.ClusterTemplate{Name: "spare", Path: "capi"},
				State: []v1beta1.StatePath{{Path: "state"}}, Hubs: hubs,
			},
		}))
	}
	w.requestRun("run", operation)
	return w
}

// wantCalls checks the records of a run.
func wantCalls(t *testing.T, run *v1beta1.RecoveryRun, want ...string) {
	t.Helper()
	var got []string
	for _, h := range run.Status.Calls {
		got = append(got, fmt.Sprintf("%s %s %s", h.Step, h.Name, h.Outcome))
	}
	if !slices.Equal(got, want) {
		t.Errorf("steps %q, want %q", got, want)
	}
}

func TestHubIsToldAfterEveryKill(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := hubWorld(t, v1beta1.OperationRebuild, hookHub)
		w.hook = func(m httpclient.Message) (string, error) {
			s, body := w.run("run").Status, m.Body.(hub.Message)
			if body.Kind == "Detach" && (s.Deletion.Drain != nil || body.UID != s.Previous.UID) || body.Kind == "Register" && (s.RecoveredAt == nil || body.UID != s.Target.UID) {
				t.Errorf("%+v in %+v", body, s)
			}
			return "204 No Content", nil
		}
		return w
	}
	killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		wantCalls(t, run, "Detach cmdb Done", "Register cmdb Done")
		if !slices.Equal(w.calls(), []string{"hub-cmdb-Detach", "hub-cmdb-Register"}) || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionRegistered) {
			t.Errorf("calls %v, conditions %v", w.calls(), run.Status.Conditions)
		}
	}}.everywhere(t)
}

func TestDeadHubOnlyDelaysARebuild(t *testing.T) {
	w := hubWorld(t, v1beta1.OperationRebuild, hookHub)
	w.hook = func(httpclient.Message) (string, error) { return "", errors.New("no answer") }
	run := w.succeeds("run")
	wantCalls(t, run, "Detach cmdb TimedOut", "Register cmdb TimedOut")
	deviates := slices.ContainsFunc(w.report(run).Deviations, func(d report.Deviation) bool { return d.Kind == "HubFailed" && strings.Contains(d.What, "no answer") })
	if !deviates || !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionRegistered) {
		t.Errorf("deviations %v, conditions %v", w.report(run).Deviations, run.Status.Conditions)
	}
}

func TestNoWorkloadsWithoutTheAnnouncement(t *testing.T) {
	vault := hookHub
	vault.Announce = true
	wantCalls(t, hubWorld(t, v1beta1.OperationRebuild, vault).succeeds("run"), "Detach cmdb Done", "Announce cmdb Done", "Register cmdb Done")
	w := hubWorld(t, v1beta1.OperationRebuild, vault)
	w.hook = func(httpclient.Message) (string, error) { return "", errors.New("no answer") }
	run := w.failsWith("run", "HookFailed", "was not announced to hub cmdb")
	if wantCalls(t, run, "Detach cmdb TimedOut", "Announce cmdb TimedOut"); run.Status.Failure.Phase != v1beta1.PhaseBootstrap {
		t.Errorf("the run failed in %s", run.Status.Failure.Phase)
	}
	wantCalls(t, hubWorld(t, v1beta1.OperationDrill, vault).succeeds("run"))
}

func TestHubThatRefusesKeepsTheCluster(t *testing.T) {
	w := hubWorld(t, v1beta1.OperationTeardown, hookHub, brokenHub)
	run := w.failsWith("run", "HubRefused", "hub argo: Secret fleet/missing", "Nothing was deleted")
	wantCalls(t, run, "Detach cmdb Done", "Detach argo Refused", "Reattach cmdb Done")
	if len(w.deletes) > 0 || run.Status.Deletion.Drain != nil {
		t.Errorf("deletes %v, drain %v", w.deletes, run.Status.Deletion.Drain)
	}
}

func TestHubThatRefusesDoesNotStopAFailover(t *testing.T) {
	w := hubWorld(t, v1beta1.OperationFailover, brokenHub, hookHub)
	run := w.succeeds("run")
	wantCalls(t, run, "Detach argo Refused", "Detach cmdb Done", "Register argo TimedOut", "Register cmdb Done")
	old, replacement := w.posts[0].Body.(hub.Message), w.posts[1].Body.(hub.Message)
	if old.Plan != "plan" || old.Cluster != "dev" || replacement.Plan != "other" || replacement.Cluster != "spare" || !w.serves("other", 1) {
		t.Errorf("%+v, %+v, active %+v", old, replacement, w.active())
	}
}

func TestTeardownLeavesTheHubDetached(t *testing.T) {
	wantCalls(t, hubWorld(t, v1beta1.OperationTeardown, hookHub).succeeds("run"), "Detach cmdb Done")
}

func TestDrillTellsNoHub(t *testing.T) {
	w := hubWorld(t, v1beta1.OperationDrill, hookHub)
	if wantCalls(t, w.succeeds("run")); len(w.posts) > 0 {
		t.Errorf("calls %v", w.calls())
	}
}

// Open Cluster Management 1.3.1 delivers its agent and all workloads only after the registration.
func TestWhatAHubDeliversRunsAsBefore(t *testing.T) {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Hubs = []v1beta1.Hub{hookHub} })
	w.hook = func(m httpclient.Message) (string, error) {
		if w.engine.loss = nil; m.Body.(hub.Message).Kind == "Register" {
			w.engine.loss = running()
		}
		return "204 No Content", nil
	}
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.wantAsBefore(w.succeeds(w.start("again", v1beta1.OperationRebuild, nil)), metav1.ConditionTrue, "")
}
