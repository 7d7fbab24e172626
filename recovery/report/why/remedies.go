package why

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/drill"
)

// again returns the last step of most remedies.
func (by adviser) again(run *v1beta1.RecoveryRun) string {
	if retryMayHelp(run) {
		return fmt.Sprintf("then continue with this cluster: %s; or recreate it: %s",
			by.refloat("run retry", run.Name), by.refloat("rebuild", run.Spec.PlanRef.Name))
	}
	if recovery.FailsOver(run) {
		return "then start the failover again: " + by.takeover(run)
	}
	if from := run.Spec.Drill.Rehearses; from != nil {
		return "then start a new run: " + by.refloat("drill", from.Name, "--failover")
	}
	return "then start a new run: " + by.refloat(strings.ToLower(string(run.Spec.Operation)), run.Spec.PlanRef.Name)
}

// retryMayHelp reports whether a retry on the same cluster may succeed.
func retryMayHelp(run *v1beta1.RecoveryRun) bool {
	f := run.Status.Failure
	if f == nil || !run.Status.Target.HasCluster() || run.Spec.Operation != v1beta1.OperationRebuild {
		return false
	}
	switch f.Phase {
	case v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify:
		return !slices.Contains([]string{
			v1beta1.ReasonIdentityChanged, v1beta1.ReasonClusterDeleted,
			v1beta1.ReasonManagementCluster, v1beta1.ReasonOlderCluster, v1beta1.ReasonWrongKubeconfig,
		}, f.Reason)
	}
	return false
}

// remedies returns what to do about a failure. What a check finds comes with its remedy, so a new check needs nothing here.
func (by adviser) remedies(run *v1beta1.RecoveryRun) []string {
	f := run.Status.Failure
	if do := by.requestAgain(run); do != nil {
		return do
	}
	fix := func(what ...string) []string { return append(what, by.again(run)) }
	if len(f.Remedy) > 0 {
		return fix(slices.Clone(f.Remedy)...)
	}
	switch f.Reason {
	case v1beta1.ReasonPlanNotFound:
		return fix("create the plan: kubectl apply -f PLAN.yaml")
	case v1beta1.ReasonHeld:
		return fix("wait until the hold in the message ends, or add --override holds --reason …")
	case v1beta1.ReasonBudgetInvalid:
		return fix("fix or delete the budget in the message: kubectl get teardownbudgets -n " + run.Namespace)
	case v1beta1.ReasonBudgetExceeded, v1beta1.ReasonClassInUse, v1beta1.ReasonClusterPaused: // a run can also wait for these
		return fix(by.aboutWait(run, f.Reason)...)
	case v1beta1.ReasonIdentityChanged, v1beta1.ReasonClusterDeleted, v1beta1.ReasonOlderCluster, v1beta1.ReasonWrongKubeconfig:
		return fix(by.aboutCluster(run)...)
	case v1beta1.ReasonManagementCluster:
		return []string{"fix the kubeconfig Secret or the endpoint: it leads to the management cluster"}
	case v1beta1.ReasonCheckFailed:
		return fix("fix the application, or its check in spec.verify.checks of the plan (see docs/guides/drills.md)")
	case v1beta1.ReasonNotBackedUp, v1beta1.ReasonNotRestored:
		return fix("no backup was changed; fix what the message names (see docs/guides/data.md)")
	case v1beta1.ReasonLockLost:
		return fix("do not change the ClusterRecord: it keeps two runs from changing the same cluster")
	case v1beta1.ReasonInternalError:
		return []string{"this is a bug in Refloat. Report it with the message above and the output of: " + by.refloat("report", run.Name, "-v")}
	}
	return by.byPhase(run, f)
}

// aboutCluster returns advice about a Cluster that Refloat found and did not change.
func (by adviser) aboutCluster(run *v1beta1.RecoveryRun) []string {
	f := run.Status.Failure
	switch {
	// A failover has two clusters. Advice that names one of them could destroy the healthy one.
	case f.Reason == v1beta1.ReasonWrongKubeconfig, f.Cause == v1beta1.ReasonWrongKubeconfig && recovery.FailsOver(run):
		return []string{"correct the kubeconfig Secret in the message, or delete it; Cluster API recreates it"}
	case f.Cause == v1beta1.ReasonWrongKubeconfig && run.Status.Pinned != nil:
		outgoing := recovery.OutgoingSide(run)
		return []string{
			"if the kubeconfig Secret is wrong, delete it; Cluster API recreates it: kubectl delete secret " +
				outgoing.Cluster + "-kubeconfig -n " + run.Namespace,
			"if the cluster lost its data, rebuild it: " + by.refloat("rebuild", outgoing.Plan, "--ungraceful"),
		}
	}
	return []string{"find out who else changes this cluster; Refloat did not change it"}
}

// requestAgain returns advice for runs that can be started again without fixing anything first.
func (by adviser) requestAgain(run *v1beta1.RecoveryRun) []string {
	if do := by.aboutUnfinishedFailover(run); do != nil {
		return do
	}
	if run.IsDrill() && run.Status.Target != nil && drill.Misdirected(run.Status.Failure) {
		return []string{
			fmt.Sprintf("find out which cluster answers before you delete Cluster %s: "+
				"its provider may delete the other cluster, too. Refloat deleted neither", run.Status.Target.Name),
			"then " + strings.TrimPrefix(by.again(run), "then "),
		}
	}
	stays := "nothing, if you keep the cluster. To compare it with the repository: " + by.refloat("verify", run.Spec.PlanRef.Name)
	switch run.Status.Failure.Reason {
	case v1beta1.ReasonClusterExists: // an existing cluster was to be kept
		return []string{stays}
	case v1beta1.ReasonJustRebuilt:
		return []string{stays, "to rebuild it anyway: " + by.refloat("rebuild", run.Spec.PlanRef.Name, "--again")}
	}
	if do := by.withdrawn(run); do != nil {
		return do
	}
	again := strings.TrimPrefix(by.again(run), "then ")
	switch run.Status.Failure.Reason {
	case v1beta1.ReasonCancelled, v1beta1.ReasonInterrupted,
		v1beta1.ReasonDuplicateRun, v1beta1.ReasonOvertaken:
		return []string{"if you still need it, " + again}
	case v1beta1.ReasonNotStarted, v1beta1.ReasonRequestRefused, v1beta1.ReasonRenderChanged:
		return []string{again}
	}
	return nil
}

// withdrawn returns advice about a run that a failover policy started and that ended because the
// cluster recovered or the run was stopped. Another run could delete a healthy cluster.
func (by adviser) withdrawn(run *v1beta1.RecoveryRun) []string {
	p := run.Spec.Proposal
	stopped := []string{v1beta1.ReasonCancelled, v1beta1.ReasonOutageOver, v1beta1.ReasonHeld}
	if p == nil || !slices.Contains(stopped, run.Status.Failure.Reason) {
		return nil
	}
	return []string{
		"nothing, if the cluster answers",
		"see the current state of the policy that started the run: " + by.refloat("get", "policies "+p.Name),
	}
}

// ofPhase are the reasons that say less than the phase.
var ofPhase = []string{
	v1beta1.ReasonTimedOut, v1beta1.ReasonApprovalRequired, v1beta1.ReasonCleanupFailed, v1beta1.ReasonNotApplied, v1beta1.ReasonNotMatching,
}

// byPhase returns advice for the remaining failures.
func (by adviser) byPhase(run *v1beta1.RecoveryRun, f *v1beta1.Failure) []string {
	if do := by.ofTakeover(run); do != nil {
		return do
	}
	inMessage := []string{
		"fix the problem in the message, and check the plan: " + by.refloat("check", recovery.IncomingSide(run).Plan, "--now"),
		by.again(run),
	}
	if !slices.Contains(ofPhase, f.Reason) {
		return inMessage
	}
	target := ""
	if run.Status.Target != nil {
		target = run.Status.Target.Name
	}
	switch f.Phase {
	case v1beta1.PhaseApproval:
		return []string{strings.TrimPrefix(by.again(run), "then "), "and have it approved in time: " + by.refloat("run approve", "RUN")}
	case v1beta1.PhaseTeardown, v1beta1.PhaseCleanup:
		if do := stuck(run, f.Cause); do != nil {
			return append(do, by.again(run))
		}
		return []string{
			"see what blocks the deletion: kubectl get clusters,machines -n " + run.Namespace + " and the finalizers in the message",
			by.again(run),
		}
	case v1beta1.PhaseProvision, v1beta1.PhaseBootstrap:
		return []string{"see what Cluster API reports: clusterctl describe cluster " + target + " -n " + run.Namespace, by.again(run)}
	case v1beta1.PhaseSecrets, v1beta1.PhaseWaves:
		return []string{
			"see every object and its message: " + by.refloat("report", run.Name, "-v"),
			"fix the repository, or what the object needs",
			by.again(run),
		}
	case v1beta1.PhaseVerify:
		return []string{
			"see what differs: " + by.refloat("report", run.Name, "-v"),
			"fix the repository, or exempt the fields that another controller writes",
			by.again(run),
		}
	}
	return inMessage
}

func (by adviser) advice(run *v1beta1.RecoveryRun, reason string) []string {
	phase := v1beta1.Phase("")
	if n := len(run.Status.Phases); n > 0 {
		phase = run.Status.Phases[n-1].Name
	}
	if do := by.duringTakeover(run); do != nil {
		return do
	}
	if phase == v1beta1.PhaseApproval {
		if run.Spec.Proposal != nil {
			return []string{
				"see the evidence for the outage: " + by.refloat("report", run.Name, "-v"),
				"approve it: " + by.refloat("run approve", run.Name),
				"or reject it: " + by.refloat("run reject", run.Name, "--reason …"),
			}
		}
		return []string{"approve it, but not as the requester: " + by.refloat("run approve", run.Name), by.orEnd(run)}
	}
	if do := by.aboutWait(run, reason); do != nil {
		return do
	}
	switch phase {
	case v1beta1.PhaseProvision, v1beta1.PhaseBootstrap:
		return []string{"see what Cluster API reports: clusterctl describe cluster " + run.Status.Target.Name + " -n " + run.Namespace}
	case v1beta1.PhaseTeardown, v1beta1.PhaseCleanup:
		return []string{"see what is left: kubectl get clusters,machines -n " + run.Namespace}
	case v1beta1.PhaseWaves:
		return []string{"check the object in the cluster; the run waits until it is ready or times out"}
	}
	return nil
}

// aboutWait returns advice for the reason why a run waits; nil if the wait is ordinary.
func (by adviser) aboutWait(run *v1beta1.RecoveryRun, reason string) []string {
	switch reason {
	case v1beta1.ReasonClusterDeleting:
		return nil
	case v1beta1.ReasonNoController:
		return []string{"see why the shard does not run: kubectl get pods -A -l app.kubernetes.io/name=refloat -L " + keys.LabelShard}
	case v1beta1.ReasonNoMemory:
		return []string{
			"wait: this time does not count against a limit",
			"for more runs at a time, raise the memory limit of the controller, or add shards",
		}
	case v1beta1.ReasonLargeBuild:
		return []string{
			"wait: this time does not count against a limit",
			"split kustomizations with 2,000 objects or more, remove the field openapi from others, or add shards",
		}
	case v1beta1.ReasonBudgetExceeded:
		return []string{
			"see which runs have the slots: " + by.refloat("get", "budgets"),
			"or change the budget: spec.maxPerHour, maxDown and waitFor",
		}
	case v1beta1.ReasonReleasing:
		return []string{"fix the controller of the object, or remove its finalizer if no external resources are left",
			"or wait: after spec.teardown.drain.timeout, the cluster is deleted anyway, and the run lists what is left"}
	case v1beta1.ReasonNodesLate:
		return []string{"if the repository installs the pod network, set spec.cluster.ready.minReadyNodes of the plan to 0 and start a new run"}
	case v1beta1.ReasonRetrying:
		return []string{"fix the problem in the message; Refloat retries automatically"}
	}
	return stuck(run, reason)
}
