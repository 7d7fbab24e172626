//go:build real

package lightfleet

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery/shard"
)

const plans = 4

var smallPlans = flag.Int("small-plans", 3, "plans beside the large one in TestLargePlanHoldsUpNoOther")

// world is a fleet whose controllers have the rights of an installation.
type world struct {
	*Fleet
	t       *testing.T
	ctx     context.Context
	refloat string
	commit  string
}

func newWorld(t *testing.T, plans int, check map[string]any) *world {
	ctrl.SetLogger(logr.Discard())
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute+time.Duration(plans)*3*time.Second)
	t.Cleanup(cancel)
	w := &world{t: t, ctx: ctx}
	var err error
	w.refloat, err = filepath.Abs(cmp.Or(os.Getenv("REFLOAT_TEST_PROGRAM"), "../../../bin/refloat"))
	w.must(err)
	w.Fleet, err = Start(ctx)
	w.must(err)
	t.Cleanup(func() { w.must(w.Stop()) })
	w.commit, err = w.Git.CommitFleet(ctx, SmallBase(12), plans)
	w.must(err)
	w.must(w.CreatePlans(ctx, plans, check))
	return w
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) controller(flags ...string) *Process {
	w.t.Helper()
	p, err := w.StartController(Controller{Program: w.refloat, Flags: flags, Installed: true})
	w.must(err)
	w.t.Cleanup(func() {
		if log, _ := os.ReadFile(p.Log); w.t.Failed() {
			w.t.Logf("%v:\n%s", flags, log[max(0, len(log)-2000):])
		}
	})
	return p
}

// await waits until holds is true for n runs with a suffix.
func (w *world) await(suffix string, n int, holds func(*v1beta1.RecoveryRun) bool) []*v1beta1.RecoveryRun {
	w.t.Helper()
	runs, err := w.AwaitRuns(w.ctx, n, func(run *v1beta1.RecoveryRun) bool {
		if !strings.HasSuffix(run.Name, suffix) {
			return false
		}
		if run.Status.Failure != nil {
			w.t.Fatalf("run %s failed: %+v", run.Name, run.Status.Failure)
		}
		return holds(run)
	})
	w.must(err)
	return runs
}

func (w *world) requestAll(suffix string, operation v1beta1.Operation) {
	w.t.Helper()
	for i := range plans {
		w.must(w.Request(w.ctx, Name(i), suffix, operation))
	}
}

func (w *world) label(o client.Object, shard string) {
	w.t.Helper()
	w.must(w.Client.Patch(w.ctx, o.DeepCopyObject().(client.Object), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"refloat.dev/shard":"`+shard+`"}}}`))))
}

func (w *world) why(run string) string {
	kubeconfig, err := w.kubeconfig(controlplane.Admin)
	w.must(err)
	out, _ := exec.CommandContext(w.ctx, w.refloat, "why", run, "--kubeconfig", kubeconfig).CombinedOutput() // the output has any error
	return string(out)
}

func (w *world) checkedAt(commit string) {
	w.t.Helper()
	w.must(w.AwaitPlans(w.ctx, plans, func(plan *v1beta1.RecoveryPlan) bool {
		return meta.IsStatusConditionTrue(plan.Status.Conditions, v1beta1.ConditionRecoverable) && plan.Status.Check.Commit == commit
	}))
}

func finished(run *v1beta1.RecoveryRun) bool {
	return run.Status.FinishedAt != nil && len(run.Finalizers) == 0
}

func provisions(run *v1beta1.RecoveryRun) bool {
	return run.Status.Target != nil && run.Status.Target.UID != ""
}

func waitsFor(text string) func(*v1beta1.RecoveryRun) bool {
	return func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, text)
	}
}

// TestShards has a shard without a controller, one with two, labels that change during runs, shards that
// are frozen and killed, and a budget for all of them.
func TestShards(t *testing.T) {
	w := newWorld(t, plans, nil)
	w.controller("--shards=2")
	first := w.controller("--shard=0")
	w.requestAll("up", v1beta1.OperationRebuild)
	w.await("up", plans/2, finished)
	abandoned := w.await("up", plans/2, waitsFor(shard.Awaited("1")))
	if why := w.why(abandoned[0].Name); !strings.Contains(why, "a controller for shard 1") || !strings.Contains(why, "kubectl get pods") {
		t.Errorf("refloat why says %s", why)
	}
	second := w.controller("--shard=1")
	w.await("up", plans, finished)
	w.checkedAt(w.commit)

	// The standby of the first shard does nothing until its leader is frozen. The second shard has none.
	standby := w.controller("--shard=0")
	resume := w.HoldProvider()
	defer resume()
	w.requestAll("again", v1beta1.OperationRebuild)
	before := w.await("again", plans, provisions)
	if log, _ := os.ReadFile(standby.Log); strings.Contains(string(log), "run continues") {
		t.Errorf("two controllers work for one shard:\n%s", log)
	}
	w.must(first.Signal(syscall.SIGSTOP))
	w.must(second.Kill())
	stranded := w.await("again", plans/2, func(run *v1beta1.RecoveryRun) bool { return shard.Of(run) == "1" && waitsFor(shard.Awaited("1"))(run) })
	w.await("again", plans/2, func(run *v1beta1.RecoveryRun) bool {
		return shard.Of(run) == "0" && run.Status.Epoch > before[0].Status.Epoch
	})
	w.must(first.Signal(syscall.SIGCONT))
	// The label of a run moves it at once, and that of a plan only moves its next run.
	w.label(stranded[0], "0")
	moved := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: stranded[1].Spec.PlanRef.Name}}
	w.label(moved, "0")
	resume()
	w.await("again", plans-1, finished)
	w.controller("--shard=1")
	w.await("again", plans, finished)
	w.tearDownUnderOneBudget()
	w.await(moved.Name+"-again", 1, func(run *v1beta1.RecoveryRun) bool { return shard.Of(run) != "0" })
	w.await(moved.Name+"-down", 1, func(run *v1beta1.RecoveryRun) bool { return shard.Of(run) == "0" })
	for i := range plans {
		if created := w.Created(Name(i)); created != 2 {
			t.Errorf("two rebuilds created %d clusters %s", created, Name(i))
		}
	}

	config := rest.CopyConfig(w.Config)
	config.Impersonate.UserName = "system:serviceaccount:" + deploy.Namespace + ":" + deploy.Planner
	planner, err := client.New(config, client.Options{Scheme: w.Client.Scheme()})
	w.must(err)
	for _, patch := range []string{`{"spec":{"teardown":{"policy":"Forbidden"}}}`, `{"metadata":{"labels":{"tier":null}}}`, `{"metadata":{"annotations":{"a":"b"}}}`} {
		if err := planner.Patch(w.ctx, moved, client.RawPatch(types.MergePatchType, []byte(patch))); !apierrors.IsForbidden(err) {
			t.Errorf("the planner may patch a plan with %s: %v", patch, err)
		}
	}
}

// tearDownUnderOneBudget checks that the runs of all shards together get only the slots of a budget.
func (w *world) tearDownUnderOneBudget() {
	w.t.Helper()
	budget := &v1beta1.TeardownBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: "all"},
		Spec:       v1beta1.TeardownBudgetSpec{MaxPerHour: new(int32(1)), WaitFor: &v1beta1.Duration{Duration: 2 * time.Hour}},
	}
	w.must(w.Client.Create(w.ctx, budget))
	w.requestAll("down", v1beta1.OperationTeardown)
	w.await("down", 1, finished)
	w.await("down", plans-1, waitsFor("a slot of TeardownBudget all"))
	w.must(w.Client.Patch(w.ctx, budget, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"maxPerHour":%d}}`, plans))))
	w.await("down", plans, finished)
}

// TestBreakerCountsAllShards lets one cluster of each shard die. Neither shard has too many dead clusters, but
// the fleet has.
func TestBreakerCountsAllShards(t *testing.T) {
	w := newWorld(t, plans, nil)
	for i := range plans {
		w.label(&v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: Name(i)}}, strconv.Itoa(i%2))
	}
	for _, role := range []string{"--shards=2", "--shard=0", "--shard=1"} {
		w.controller(role)
	}
	w.requestAll("up", v1beta1.OperationRebuild)
	w.await("up", plans, finished)
	dead := []string{Name(0), Name(1)}
	var outage atomic.Bool
	health := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		if outage.Load() && slices.Contains(dead, path.Base(request.URL.Path)) {
			response.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer health.Close()
	for i := range plans {
		signals := []v1beta1.Signal{{Name: "web", HTTP: &v1beta1.HTTPSignal{URL: health.URL + "/" + Name(i)}}}
		w.must(w.Client.Create(w.ctx, &v1beta1.FailoverPolicy{
			ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: Name(i)},
			Spec:       v1beta1.FailoverPolicySpec{PlanRef: v1beta1.PlanReference{Name: Name(i)}, Unhealthy: v1beta1.UnhealthyRule{Signals: signals}},
		}))
	}
	for i := range plans {
		w.awaitPolicy(Name(i), func(s v1beta1.FailoverPolicyStatus) bool {
			return meta.IsStatusConditionTrue(s.Conditions, v1beta1.ConditionArmed) && meta.IsStatusConditionTrue(s.Conditions, v1beta1.ConditionClusterHealthy)
		})
	}

	outage.Store(true)
	for _, name := range dead {
		s := w.awaitPolicy(name, func(s v1beta1.FailoverPolicyStatus) bool { return len(s.Outages) > 0 })
		if armed := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionArmed); armed.Reason != v1beta1.ReasonBreakerOpen || !strings.Contains(armed.Message, "2 of 4") {
			t.Errorf("policy %s has an outage and %+v", name, armed)
		}
	}
	// A policy would create its run in the reconcile after the one that records the outage.
	briefly, cancel := context.WithTimeout(w.ctx, 3*time.Second)
	defer cancel()
	if runs, err := w.AwaitRuns(briefly, 1, func(run *v1beta1.RecoveryRun) bool { return run.Spec.Proposal != nil }); err == nil {
		t.Errorf("a policy created run %s", runs[0].Name)
	}
}

func (w *world) awaitPolicy(name string, holds func(v1beta1.FailoverPolicyStatus) bool) v1beta1.FailoverPolicyStatus {
	w.t.Helper()
	policy := &v1beta1.FailoverPolicy{}
	if err := wait.PollUntilContextTimeout(w.ctx, look, 3*time.Minute, true, func(ctx context.Context) (bool, error) {
		err := w.Client.Get(ctx, client.ObjectKey{Namespace: Namespace, Name: name}, policy)
		return holds(policy.Status), err
	}); err != nil {
		w.t.Fatalf("policy %s has %+v: %v", name, policy.Status, err)
	}
	return policy.Status
}

// TestPlansShareARepository has a push with a webhook, and a Git server that gets too many requests.
func TestPlansShareARepository(t *testing.T) {
	w := newWorld(t, plans, map[string]any{"webhookSecretRef": map[string]any{"name": "push"}})
	w.must(w.Client.Create(w.ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: "push"}, StringData: map[string]string{"token": "right"}}))
	address := testenv.Address(t)
	w.controller()
	w.checkedAt(w.commit)
	w.controller("--webhook-addr=" + address) // a standby
	w.must(wait.PollUntilContextCancel(w.ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
		return err == nil && connection.Close() == nil, nil
	}))
	file, text := Overlay(plans-1, "web", 7)
	pushed, err := w.Git.Commit(w.ctx, map[string]string{file: text})
	w.must(err)
	push := func(token string) int {
		request, err := http.NewRequestWithContext(w.ctx, http.MethodPost, "http://"+address+"/git/"+Namespace+"/push", nil)
		w.must(err)
		request.Header.Set("X-Gitlab-Token", token)
		response, err := http.DefaultClient.Do(request)
		w.must(err)
		w.must(response.Body.Close())
		return response.StatusCode
	}
	if wrong, right := push("wrong"), push("right"); wrong != http.StatusUnauthorized || right != http.StatusAccepted {
		t.Errorf("the wrong token got %d, and the right one %d", wrong, right)
	}
	w.checkedAt(pushed)
	if downloads := w.Git.Downloads.Load(); downloads != 2 {
		t.Errorf("%d downloads of two commits", downloads)
	}

	// A push that breaks the base reaches all plans, too.
	_, err = w.Git.Commit(w.ctx, map[string]string{"base/kustomization.yaml": "resources: [missing.yaml]\n"})
	w.must(err)
	push("right")
	w.must(w.AwaitPlans(w.ctx, plans, func(plan *v1beta1.RecoveryPlan) bool {
		return meta.IsStatusConditionFalse(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	}))
	pushed, err = w.Git.Commit(w.ctx, map[string]string{"base/kustomization.yaml": "resources: [all.yaml]\n"})
	w.must(err)
	push("right")
	w.checkedAt(pushed)

	w.Git.Limited.Store(true)
	w.requestAll("up", v1beta1.OperationRebuild)
	if why := w.why(w.await("up", plans, waitsFor("429"))[0].Name); !strings.Contains(why, "too many requests") {
		t.Errorf("refloat why says %s", why)
	}
	w.Git.Limited.Store(false)
	w.await("up", plans, finished)
}

// TestLargePlanHoldsUpNoOther has a plan whose kustomization takes much longer than the test.
func TestLargePlanHoldsUpNoOther(t *testing.T) {
	w := newWorld(t, 1+*smallPlans, map[string]any{"every": "0s"})
	overlay, _ := Overlay(0, "web", 1)
	files := map[string]string{overlay: "resources:\n"}
	for file := range 50 {
		var objects strings.Builder
		for i := range 1000 {
			fmt.Fprintf(&objects, "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c%d-%d, namespace: default}\n", file, i)
		}
		files[overlay] += fmt.Sprintf("- %d.yaml\n", file)
		files[fmt.Sprintf("%s/%d.yaml", path.Dir(overlay), file)] = objects.String()
	}
	_, err := w.Git.Commit(w.ctx, files)
	w.must(err)
	w.controller()
	w.must(w.Request(w.ctx, Name(0), "large", v1beta1.OperationRebuild))
	large := w.await("large", 1, waitsFor("kustomize build"))
	const atOnce = 20 // as with a schedule
	for i := 1; i <= *smallPlans; i++ {
		w.await("small", i-atOnce, finished)
		w.must(w.Request(w.ctx, Name(i), "small", v1beta1.OperationRebuild))
	}
	var slowest time.Duration
	small := w.await("small", *smallPlans, finished)
	for _, run := range small {
		slowest = max(slowest, run.Status.FinishedAt.Sub(run.CreationTimestamp.Time))
		if created := w.Created(run.Spec.PlanRef.Name); created != 1 {
			t.Errorf("run %s created %d clusters", run.Name, created)
		}
	}
	ended := &v1beta1.RecoveryRun{}
	w.must(w.Client.Get(w.ctx, client.ObjectKeyFromObject(large[0]), ended))
	if at := ended.Status.FinishedAt; at != nil && !slices.ContainsFunc(small, func(run *v1beta1.RecoveryRun) bool { return run.Status.FinishedAt.Before(at) }) {
		t.Errorf("no small run finished before the large one, which has the failure %+v", ended.Status.Failure)
	}
	t.Logf("the slowest of %d small runs took %s", *smallPlans, slowest.Round(time.Second))
	if why := w.why(large[0].Name); !strings.Contains(why, overlay) || !strings.Contains(why, "50000 objects") {
		t.Errorf("refloat why says %s", why)
	}
}
