package why_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report/why"
	"github.com/refloat-dev/refloat/recovery/states"
	deletion "github.com/refloat-dev/refloat/recovery/teardown"
)

var t0 = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func micro(t time.Time) *metav1.MicroTime { m := metav1.NewMicroTime(t); return &m }

// in returns a run of plan dev that entered its last phase at t0.
func in(operation v1beta1.Operation, phases ...v1beta1.Phase) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{
		Namespace: "fleet", Name: "dev-1", UID: "run", CreationTimestamp: metav1.NewTime(t0.Add(-time.Minute)),
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: operation, RequestedBy: "ada"},
	}
	if len(phases) == 0 {
		return run
	}
	run.Status = v1beta1.RecoveryRunStatus{
		StartedAt: micro(t0.Add(-time.Minute)), Epoch: 1,
		Pinned:   &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}, Commit: strings.Repeat("a", 40), Waves: 2},
		Previous: &v1beta1.Incarnation{Name: "dev", UID: "old"}, Target: &v1beta1.Incarnation{Name: "dev", UID: "new"},
	}
	for i, p := range phases {
		record := v1beta1.PhaseRecord{Name: p, StartedAt: *micro(t0)}
		if i < len(phases)-1 {
			record.FinishedAt = micro(t0)
		}
		run.Status.Phases = append(run.Status.Phases, record)
	}
	return run
}

// waits records what the run waits for since one minute after t0.
func waits(run *v1beta1.RecoveryRun, what string) *v1beta1.RecoveryRun {
	return waitsBecause(run, "", what)
}

func waitsBecause(run *v1beta1.RecoveryRun, reason, what string) *v1beta1.RecoveryRun {
	recovery.RecordWaiting(run, recovery.Decision{Reason: reason, Waiting: what}, t0.Add(time.Minute))
	return run
}

func withoutSlot() *v1beta1.RecoveryRun {
	run := waitsBecause(in(teardown, v1beta1.PhaseTeardown), "BudgetExceeded", "a slot of TeardownBudget nightly: 2 clusters are deleted (limit 2)")
	run.Status.Waiting.Until = micro(t0.Add(time.Hour))
	return run
}

// behind returns a run that waits for the lock of another run.
func behind(holder string) *v1beta1.RecoveryRun {
	run := in(rebuild)
	recovery.RecordWaiting(run, recovery.Decision{Reason: "RunInProgress", Holder: holder, Waiting: "run " + holder + " on cluster dev"}, t0)
	return run
}

func timesOut(run *v1beta1.RecoveryRun, cause, message string) *v1beta1.RecoveryRun {
	fails(run, "TimedOut", message).Status.Failure.Cause = cause
	return run
}

func fails(run *v1beta1.RecoveryRun, reason, message string) *v1beta1.RecoveryRun {
	phase := v1beta1.PhasePreflight
	if n := len(run.Status.Phases); n > 0 {
		phase = run.Status.Phases[n-1].Name
	}
	recovery.RecordFailure(run, v1beta1.Failure{Phase: phase, Reason: reason, Message: message}, t0.Add(time.Minute))
	if run.Spec.Operation != v1beta1.OperationDrill || phase == v1beta1.PhaseCleanup {
		recovery.RecordFinish(run, t0.Add(2*time.Minute))
	}
	return run
}

var lost = &loss.Preview{Total: 1, Lost: []loss.Item{{Class: loss.Lost, What: loss.Object, ID: manifests.ID{Kind: "ConfigMap", Namespace: "shop", Name: "mine"}}}}

// loses fails a run as the check for losses does. Without a preview, they are unknown.
func loses(run *v1beta1.RecoveryRun, preview *loss.Preview) *v1beta1.RecoveryRun {
	run.Spec.Expect.State = v1beta1.ExpectAlive
	fault, _ := deletion.JudgeLoss(run, "dev", deletion.LossFound{Preview: preview})
	fails(run, fault.Reason, fault.Message).Status.Failure.Remedy = fault.Remedy
	return run
}

// takesOver returns a failover from plan dev to plan other, in the given phase.
func takesOver(phase v1beta1.Phase, change func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
	run := in(v1beta1.OperationFailover, phase)
	run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}
	run.Status.Failover = &v1beta1.FailoverRecord{FromPlan: "dev", ActiveEpoch: 1, Fence: v1beta1.FenceStarted}
	run.Status.Pinned.FromPlan.Cluster.Name, run.Status.Pinned.Plan.Cluster.Name = "dev", "spare"
	if change != nil {
		change(run)
	}
	return run
}

const (
	rebuild  = v1beta1.OperationRebuild
	teardown = v1beta1.OperationTeardown
	drill    = v1beta1.OperationDrill
)

// TestExplain checks the explanations for typical situations.
func TestExplain(t *testing.T) {
	notDeleted := func(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun { run.Status.Target = nil; return run }
	sent := func(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
		run.Status.Deletion.RequestedAt = micro(t0)
		run.Status.Target = nil
		return run
	}
	resumed := func(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
		run.Status.Deletion.Drain = &v1beta1.DrainRecord{Outcome: v1beta1.DrainComplete, ResumedAt: micro(t0), Message: "1 of 2 external resources were released; stopped workloads were restarted"}
		run.Status.Target = nil
		return run
	}
	for name, test := range map[string]struct {
		run   *v1beta1.RecoveryRun
		state states.State
		cause string
		next  string
		do    string
	}{
		"no controller": {in(rebuild), states.Queued, "no controller has started the run", "within seconds", "check that a controller is running"},
		"behind another run": {behind("dev-0"), states.Queued,
			"waiting for run dev-0 on cluster dev", "starts when this is done", "refloat why dev-0"},
		"no Git server": {waitsBecause(in(rebuild, v1beta1.PhasePreflight), "Retrying", "the preflight checks, retrying: connection refused"), states.Waiting,
			"connection refused", "fails in 4m", "fix the problem in the message"},
		"a policy proposes": {waits(func() *v1beta1.RecoveryRun {
			run := in(rebuild, v1beta1.PhaseApproval)
			run.Spec.Proposal = &v1beta1.Proposal{NeedsApproval: true}
			return run
		}(), "a user to approve"), states.Waiting, "waiting for a user to approve", "fails in", "refloat report dev-1"},
		"not approved yet": {waits(in(teardown, v1beta1.PhaseApproval), "a user other than ada to approve the deletion of Cluster dev"), states.Waiting,
			"a user other than ada", "fails in 23h59m", "refloat run approve dev-1"},
		"no slot": {withoutSlot(), states.Waiting, "limit 2", "fails in", "refloat get budgets"},
		"no slot in time": {fails(notDeleted(in(teardown, v1beta1.PhaseTeardown)), "BudgetExceeded", "TeardownBudget nightly had no free slot"), states.Refused,
			"no free slot", "was not touched", "maxPerHour"},
		"a broken budget": {fails(notDeleted(in(teardown, v1beta1.PhaseTeardown)), "BudgetInvalid", "TeardownBudget fleet/nightly is invalid"), states.Refused,
			"nightly", "was not touched", "fix or delete the budget"},
		"an address is left": {fails(notDeleted(in(rebuild, v1beta1.PhasePreflight)), "LeftoverCollides", "LoadBalancer 192.0.2.1"), states.Refused,
			"192.0.2.1", "was not touched", "refloat check dev --now"},
		"a drill that got another cluster": {fails(in(drill, v1beta1.PhaseBootstrap), "OlderCluster", "the kubeconfig of Cluster dev leads to a cluster that is older"), states.Failed,
			"older", "", "before you delete Cluster dev"},
		"the cluster exists": {fails(notDeleted(in(rebuild, v1beta1.PhasePreflight)), "ClusterExists", "Cluster fleet/dev already exists, and the run must keep it (spec.keepExisting)"), states.Refused,
			"exists", "was not touched", "nothing, if you keep the cluster"},
		"paused for too long": {timesOut(sent(in(teardown, v1beta1.PhaseTeardown)), "ClusterPaused", "after 30m it still waited for Cluster dev to be unpaused"), states.Failed,
			"unpaused", "", "spec.paused and the annotation"},
		"a finalizer": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "DeletionBlocked", "Cluster API to delete Cluster dev; blocked by Machine m-1 (finalizer machine.example.com): the cloud does not answer"), states.Waiting,
			"finalizer machine.example.com", "fails in", "fix the controller that owns the finalizer"},
		"a hook of a Machine": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "DeletionHook", "Cluster API to delete Cluster dev; blocked by Machine m-1 (finalizer machine.cluster.x-k8s.io): Waiting for pre-terminate hooks to succeed (hooks: pre-terminate.delete.hook.machine.cluster.x-k8s.io/backup)"), states.Waiting,
			"hook.machine.cluster.x-k8s.io/backup", "fails in", "removes its annotation from the Machine"},
		"a hook of the Cluster": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "DeletionHook", "Cluster API to delete Cluster dev; blocked by Cluster dev (finalizer cluster.cluster.x-k8s.io): Waiting for BeforeClusterDelete hook"), states.Waiting,
			"BeforeClusterDelete", "fails in", "kubectl get extensionconfigs"},
		"a hook that never ends": {timesOut(sent(in(teardown, v1beta1.PhaseTeardown)), "DeletionHook", "Teardown did not end within 30m; it waited for Cluster API to delete Cluster dev; blocked by Cluster dev: Waiting for BeforeClusterDelete hook"), states.Failed,
			"BeforeClusterDelete", "may continue", "kubectl get extensionconfigs"},
		"a leftover": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "Leftovers", "leftovers to be deleted: Secret dev-cloud"), states.Waiting, "Secret dev-cloud", "fails in", "--dry-run=server -n fleet"},
		"a leftover that others need": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "ClassInUse", "leftovers to be deleted: ClusterClass std: Cluster fleet/b uses it"), states.Waiting,
			"Cluster fleet/b", "fails in", "kubectl patch clusterclass NAME -n fleet"},
		"a class that others need": {fails(notDeleted(in(teardown, v1beta1.PhasePreflight)), "ClassInUse", "Cluster fleet/b uses it"), states.Refused,
			"Cluster fleet/b", "was not touched", "kubectl patch clusterclass NAME -n fleet"},
		"a volume": {waitsBecause(in(teardown, v1beta1.PhaseTeardown), "Releasing", "PersistentVolumeClaim shop/db to be released"), states.Waiting,
			"PersistentVolumeClaim shop/db", "the drain ends", "spec.teardown.drain.timeout"},
		"Flux does not stop": {waitsBecause(in(teardown, v1beta1.PhaseTeardown), "Stopping", "Deployment flux-system/kustomize-controller to stop"), states.Waiting,
			"kustomize-controller", "the drain ends", "kubectl get pods"},
		"a paused Cluster": {waitsBecause(sent(in(teardown, v1beta1.PhaseTeardown)), "ClusterPaused", "Cluster dev to be unpaused; Cluster API does not delete it while it is paused"), states.Waiting,
			"paused", "fails in", "unpause the Cluster"},
		"no quota": {waits(in(rebuild, v1beta1.PhaseProvision), "the control plane of dev to start (InfrastructureReady: no quota)"), states.Waiting,
			"no quota", "fails in 19m", "clusterctl describe cluster dev"},
		"no pod network": {waitsBecause(in(rebuild, v1beta1.PhaseProvision, v1beta1.PhaseBootstrap), "NodesLate", "1 node of dev to be Ready, 0 are; if the pod network is installed from Git, set spec.cluster.ready.minReadyNodes of the plan to 0"), states.Waiting,
			"0 are", "fails in", "minReadyNodes of the plan to 0"},
		"words of a reason in a message": {waits(in(rebuild, v1beta1.PhaseWaves), "Deployment.apps shop/web: the rollout is paused"), states.Waiting,
			"is paused", "", "check the object in the cluster"},
		"an image": {waits(in(rebuild, v1beta1.PhaseWaves), "Deployment.apps shop/web: pod web-1: ImagePullBackOff"), states.Waiting,
			"ImagePullBackOff", "continues when this is done", "check the object in the cluster"},
		"workers missing": {waits(in(rebuild, v1beta1.PhaseProvision, v1beta1.PhaseVerify), "Cluster fleet/dev to be Available (WorkersNotAvailable: 1 of 3)"), states.Waiting,
			"WorkersNotAvailable", "fails in", ""},
		"a write that fails": {waitsBecause(in(rebuild, v1beta1.PhaseWaves), "Retrying", "RecordWaves to succeed, retrying: disk full"), states.Waiting,
			"disk full", "continues", "retries automatically"},
		"nothing to wait for": {in(rebuild, v1beta1.PhaseWaves), states.Running, "the run is in phase Waves", "the phase continues", ""},
		"no plan":             {fails(in(rebuild), "PlanNotFound", "RecoveryPlan fleet/dev does not exist"), states.Failed, "does not exist", "has finished", "create the plan"},
		"something is lost": {loses(notDeleted(in(teardown, v1beta1.PhasePreflight)), lost), states.Refused,
			"ConfigMap shop/mine", "was not touched", "commit the objects"},
		"unknown loss": {loses(notDeleted(in(rebuild, v1beta1.PhasePreflight)), nil), states.Refused,
			"data loss unknown", "was not touched", "refloat rebuild dev --ungraceful"},
		"held": {fails(notDeleted(in(teardown, v1beta1.PhaseTeardown)), "Held", "Hold fleet/load-test protects cluster dev"), states.Refused,
			"load-test", "was not touched", "--override holds"},
		"cancelled": {fails(sent(in(teardown, v1beta1.PhaseTeardown)), "Cancelled", "the run was cancelled: wrong cluster"), states.Interrupted, "wrong cluster", "deletion of Cluster dev was already requested", "refloat teardown dev"},
		"deletion hangs": {fails(sent(in(teardown, v1beta1.PhaseTeardown)), "TimedOut", "Teardown did not end within 30m; it waited for Cluster API to delete Cluster dev; blocked by Machine m-1"), states.Failed,
			"blocked by Machine m-1", "the deletion of Cluster dev was requested and may continue", ""},
		"drained, then cancelled": {fails(resumed(in(teardown, v1beta1.PhaseTeardown)), "Cancelled", "the run was cancelled: wrong cluster"), states.Interrupted,
			"wrong cluster", "Cluster dev was drained but not deleted: 1 of 2 external resources were released; stopped workloads were restarted", "refloat teardown dev"},
		"not approved":      {fails(notDeleted(in(teardown, v1beta1.PhaseApproval)), "TimedOut", "Approval did not end within 24h"), states.Refused, "24h", "was not touched", "approved in time"},
		"replaced":          {fails(notDeleted(in(rebuild, v1beta1.PhaseTeardown)), "IdentityChanged", "Cluster fleet/dev is not the one that the run recorded"), states.Failed, "not the one", "was not touched", "who else changes"},
		"deleted by a user": {fails(in(rebuild, v1beta1.PhaseWaves), "ClusterDeleted", "Cluster fleet/dev was deleted during the run by a user or another tool"), states.Failed, "was deleted", "stays as it is", "who else"},
		"provision late":    {fails(in(rebuild, v1beta1.PhaseProvision), "TimedOut", "Provision did not end within 20m"), states.Failed, "20m", "not verified", "clusterctl describe"},
		"not applied":       {fails(in(rebuild, v1beta1.PhaseWaves), "NotApplied", "Deployment shop/web failed"), states.Failed, "shop/web", "stays as it is, not verified", "every object and its message"},
		"differs":           {fails(in(rebuild, v1beta1.PhaseVerify), "NotMatching", "1 of 9 objects differs"), states.Failed, "1 of 9", "not verified", "what differs"},
		"a drill cleans up": {waits(func() *v1beta1.RecoveryRun {
			run := fails(in(drill, v1beta1.PhaseWaves), "NotApplied", "Deployment shop/web failed")
			recovery.RecordCleanup(run, t0.Add(time.Minute))
			return run
		}(), "Cluster API to delete Cluster dev"), states.CleaningUp, "the drill failed in Waves: Deployment shop/web failed", "Cluster dev of the drill is deleted", "every object"},
		"a drill stays": {fails(in(drill, v1beta1.PhaseCleanup), "TimedOut", "Cleanup did not end within 30m"), states.Failed, "30m", "Cluster dev of the drill may still exist", "blocks the deletion"},
		"a defect":      {fails(notDeleted(in(rebuild, v1beta1.PhasePreflight)), "InternalError", "bug in Refloat (index out of range); the log has details"), states.Failed, "bug in Refloat", "", "this is a bug in Refloat"},
		"no fence": {waits(takesOver(v1beta1.PhaseFence, func(run *v1beta1.RecoveryRun) {
			run.Status.Failover.WaiverDigest = "a"
		}), "a decision, because Cluster dev could not be fenced"), states.Waiting, "could not be fenced", "continues when this is done", "refloat run approve dev-1 --unfenced"},
		"a fence":                     {waits(takesOver(v1beta1.PhaseFence, nil), "Cluster API to delete Cluster dev"), states.Waiting, "to delete Cluster dev", "otherwise Refloat asks for your decision in", ""},
		"a switch hook":               {fails(takesOver(v1beta1.PhaseSwitch, nil), "HookFailed", "hook switch-dns answers 500"), states.Failed, "500", "Cluster spare of plan other exists but is not active", "refloat failover dev --to other"},
		"a failover called off":       {fails(takesOver(v1beta1.PhaseFence, nil), "Cancelled", "the run was cancelled: not today"), states.Interrupted, "not today", "may or may not be fenced", "refloat failover back dev"},
		"a failback from the unknown": {loses(takesOver(v1beta1.PhasePreflight, func(run *v1beta1.RecoveryRun) { run.Status.Failover.Fence = "" }), nil), states.Refused, "data loss unknown", "nothing was fenced", "start this run again with --ungraceful"},
		"another plan is active":      {fails(in(rebuild), "NotActive", "plan other has been active"), states.Refused, "plan other has been active", "has finished", "refloat failover back dev"},
		"done": {func() *v1beta1.RecoveryRun {
			run := in(teardown, v1beta1.PhaseTeardown)
			recovery.RecordFinish(run, t0)
			return run
		}(), states.Succeeded, "the run succeeded: the cluster is deleted", "the run has finished", ""},
	} {
		t.Run(name, func(t *testing.T) {
			a := why.Explain(test.run, t0.Add(time.Minute), "fleet")
			if a.State != test.state || !strings.Contains(a.Cause, test.cause) || !strings.Contains(a.Next, test.next) {
				t.Errorf("answer %+v", a)
			}
			if test.do != "" && !slices.ContainsFunc(a.Do, func(s string) bool { return strings.Contains(s, test.do) }) {
				t.Errorf("to do: %q, want %q", a.Do, test.do)
			}
			if a.Since == nil && a.State != states.Queued {
				t.Error("since is missing")
			}
		})
	}
}

// TestWrongKubeconfigOfAStandby checks that a fault of a standby does not lead a user to rebuild the
// cluster that serves.
func TestWrongKubeconfigOfAStandby(t *testing.T) {
	run := takesOver(v1beta1.PhasePreflight, func(run *v1beta1.RecoveryRun) { run.Status.Failover.Fence = "" })
	fails(run, "IdentityChanged", "Secret fleet/spare-kubeconfig leads to another cluster").Status.Failure.Cause = v1beta1.ReasonWrongKubeconfig
	do := strings.Join(why.Explain(run, t0.Add(time.Minute), "fleet").Do, "\n")
	if !strings.Contains(do, "Secret in the message") || strings.Contains(do, "dev-kubeconfig") || strings.Contains(do, "refloat rebuild") {
		t.Errorf("the advice is %q", do)
	}
}

// withdrawnProposal returns a run that a failover policy started and that ended because the cluster
// was healthy.
func withdrawnProposal(reason string) *v1beta1.RecoveryRun {
	run := in(rebuild, v1beta1.PhaseApproval)
	run.Status.Target = nil
	run.Spec.Proposal = &v1beta1.Proposal{Name: "keep-up"}
	return fails(run, reason, "the cluster answers")
}

// TestNoRebuildAdviceForHealthyClusters checks that the advice for a withdrawn proposal is not to
// rebuild its cluster, which is healthy.
func TestNoRebuildAdviceForHealthyClusters(t *testing.T) {
	for reason, state := range map[string]states.State{"Cancelled": states.Interrupted, "OutageOver": states.Interrupted, "Held": states.Refused} {
		a := why.Explain(withdrawnProposal(reason), t0, "fleet")
		if a.State != state {
			t.Errorf("%s: %s", reason, a.State)
		}
		do := strings.Join(a.Do, "\n")
		if strings.Contains(do, "refloat rebuild") || !strings.Contains(do, "refloat get policies keep-up") {
			t.Errorf("%s: to do: %q", reason, do)
		}
	}
	run := in(rebuild, v1beta1.PhaseApproval)
	run.Status.Target = nil
	if do := why.Explain(fails(run, "Cancelled", "not today"), t0, "fleet").Do; len(do) != 1 || !strings.HasPrefix(do[0], "if you still need it, start a new run: refloat rebuild dev") {
		t.Errorf("cancelled by a user: %q", do)
	}
}

// TestCommandsNameTheNamespace checks that commands name the run's namespace when the current one
// is different.
func TestCommandsNameTheNamespace(t *testing.T) {
	for name, run := range map[string]*v1beta1.RecoveryRun{
		"approval":   waits(in(teardown, v1beta1.PhaseApproval), "a user other than ada to approve"),
		"budget":     waitsBecause(in(teardown, v1beta1.PhaseTeardown), "BudgetExceeded", "a slot of TeardownBudget nightly"),
		"other run":  behind("dev-0"),
		"waves":      fails(in(rebuild, v1beta1.PhaseWaves), "NotApplied", "Deployment shop/web failed"),
		"failover":   fails(takesOver(v1beta1.PhaseSwitch, nil), "HookFailed", "500"),
		"serving":    fails(in(rebuild), "NotActive", "plan other has been active"),
		"withdrawn":  withdrawnProposal("Cancelled"),
		"drill":      fails(in(drill, v1beta1.PhasePreflight), "DrillRefused", "a Secret"),
		"no defects": fails(in(rebuild, v1beta1.PhasePreflight), "InternalError", "bug in Refloat"),
	} {
		named := 0
		for _, do := range why.Explain(run, t0, "default").Do {
			named += strings.Count(do, " -n fleet")
			if strings.Count(do, "refloat ") > strings.Count(do, " -n fleet") {
				t.Errorf("%s: %q has no namespace", name, do)
			}
		}
		if named == 0 {
			t.Errorf("%s: no command has a namespace", name)
		}
		for _, do := range why.Explain(run, t0, "fleet").Do {
			if strings.Contains(do, "refloat ") && strings.Contains(strings.SplitN(do, "refloat ", 2)[1], " -n fleet") {
				t.Errorf("%s: %q names the current namespace", name, do)
			}
		}
	}
}

// TestLossAdviceNamesThePlanOfTheDeletedCluster checks that a failback names the other plan,
// because it deletes the cluster of that plan.
func TestLossAdviceNamesThePlanOfTheDeletedCluster(t *testing.T) {
	for reason, preview := range map[string]*loss.Preview{"WouldLose": lost, "LossUnknown": nil} {
		run := loses(takesOver(v1beta1.PhasePreflight, func(run *v1beta1.RecoveryRun) {
			run.Spec.Operation, run.Spec.Failover.To.Name = v1beta1.OperationFailback, "dev"
			run.Status.Failover = &v1beta1.FailoverRecord{FromPlan: "other"}
		}), preview)
		do := strings.Join(why.Explain(run, t0, "fleet").Do, "\n")
		if !strings.Contains(do, "refloat loss other -n fleet") || strings.Contains(do, "loss dev") || strings.Contains(do, "adopt dev") || !strings.Contains(do, "refloat failover back dev") {
			t.Errorf("%s: to do: %s", reason, do)
		}
	}
}

// TestNoLimitInThePast checks that a run that could not fence waits for the user without a limit.
// Other runs whose time has passed fail at the next reconcile.
func TestNoLimitInThePast(t *testing.T) {
	late := t0.Add(1000 * time.Hour)
	asks := takesOver(v1beta1.PhaseFence, func(run *v1beta1.RecoveryRun) {
		recovery.RecordWaiting(run, recovery.Decision{Waiting: "the hook of the fence"}, t0) // with a limit
		run.Status.Failover.WaiverDigest = "a"
	})
	for _, now := range []time.Time{t0, late} {
		if a := why.Explain(asks, now, "fleet"); a.Until != nil || strings.Contains(a.Next, "fails") {
			t.Errorf("a run that waits for a user: %q until %v", a.Next, a.Until)
		}
	}
	if a := why.Explain(waits(in(rebuild, v1beta1.PhaseWaves), "Deployment shop/web"), late, "fleet"); strings.Contains(a.Next, "-") || !strings.Contains(a.Next, "the time limit has passed") {
		t.Errorf("a run after its time limit: %q", a.Next)
	}
}
