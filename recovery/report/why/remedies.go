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
	f, target := run.Status.Failure, run.Status.Target
	created := target != nil && target.UID != ""
	if f != nil && created && run.Spec.Operation == v1beta1.OperationRebuild && retryMayHelp(f) {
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
func retryMayHelp(f *v1beta1.Failure) bool {
	switch f.Phase {
	case v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify:
		return !slices.Contains([]string{
			v1beta1.ReasonIdentityChanged, v1beta1.ReasonClusterDeleted,
			v1beta1.ReasonManagementCluster, v1beta1.ReasonOlderCluster, v1beta1.ReasonWrongKubeconfig,
		}, f.Reason)
	}
	return false
}

func (by adviser) remedies(run *v1beta1.RecoveryRun) []string {
	f := run.Status.Failure
	if do := by.requestAgain(run); do != nil {
		return do
	}
	fix := func(what ...string) []string { return append(what, by.again(run)) }
	switch f.Reason {
	case v1beta1.ReasonPlanNotFound:
		return fix("create the plan: kubectl apply -f PLAN.yaml")
	case v1beta1.ReasonRepositoryUnusable:
		return fix("fix access to the repository: spec.source.url, ref and secretRef of the plan")
	case v1beta1.ReasonStateInvalid:
		return fix("fix the repository (see the message), and check it offline: refloat lint --git . --path DIR")
	case v1beta1.ReasonClusterManifestsInvalid:
		return fix("fix the Cluster API manifests in spec.cluster.path of the plan (see the message)")
	case v1beta1.ReasonSecretUnusable, v1beta1.ReasonBootstrapSecretInvalid:
		return fix("create or fix the Secret in namespace " + run.Namespace)
	case v1beta1.ReasonGitOpsOwner, v1beta1.ReasonObjectInUse:
		return fix("suspend the GitOps object or release the shared object that the message names; see docs/guides/providers.md")
	case v1beta1.ReasonTeardownForbidden:
		return []string{"to allow the deletion, set spec.teardown.policy of the plan to Allowed or NeedsApproval", by.again(run)}
	case v1beta1.ReasonHeld:
		return []string{
			"wait until the hold in the message ends, or ask its creator",
			by.again(run) + " (to ignore holds, add --override holds --reason …)",
		}
	case v1beta1.ReasonWouldLose, v1beta1.ReasonLossUnknown, v1beta1.ReasonLeftoverCollides, v1beta1.ReasonClassInUse,
		v1beta1.ReasonBudgetExceeded, v1beta1.ReasonBudgetInvalid:
		return fix(by.beforeDeletion(run)...)
	case v1beta1.ReasonUnrecoverable:
		plan := recovery.IncomingSide(run).Plan
		return []string{
			"see all blockers: " + by.refloat("check", plan, "--now"),
			"fix them, " + by.again(run) + " (to delete the cluster anyway, add --override unrecoverable --reason …)",
		}
	case v1beta1.ReasonForeignCluster, v1beta1.ReasonClusterPaused, v1beta1.ReasonIdentityChanged,
		v1beta1.ReasonClusterDeleted, v1beta1.ReasonOlderCluster, v1beta1.ReasonWrongKubeconfig,
		v1beta1.ReasonNotOwned, v1beta1.ReasonCANotRotated, v1beta1.ReasonQuotaExceeded:
		return fix(by.aboutCluster(run)...)
	case v1beta1.ReasonManagementCluster:
		return []string{"fix the kubeconfig Secret or the endpoint: it leads to the management cluster"}
	case v1beta1.ReasonLockLost:
		return fix("do not change the Leases refloat-…: they keep two runs from changing the same cluster")
	case v1beta1.ReasonInternalError:
		return []string{"this is a bug in Refloat. Report it with the message above and the output of: " + by.refloat("report", run.Name)}
	}
	return by.byPhase(run, f)
}

// aboutCluster returns advice about a Cluster that Refloat found and did not change.
func (by adviser) aboutCluster(run *v1beta1.RecoveryRun) []string {
	f := run.Status.Failure
	switch {
	case f.Reason == v1beta1.ReasonForeignCluster:
		return []string{"if this plan may delete the Cluster, do what the message says"}
	case f.Reason == v1beta1.ReasonNotOwned, f.Reason == v1beta1.ReasonCANotRotated, f.Reason == v1beta1.ReasonQuotaExceeded:
		return []string{"do what the message says, and check the plan: " + by.refloat("check", run.Spec.PlanRef.Name, "--now")}
	// A failover has two clusters. Advice that names one of them could destroy the healthy one.
	case f.Reason == v1beta1.ReasonWrongKubeconfig, f.Cause == v1beta1.ReasonWrongKubeconfig && recovery.FailsOver(run):
		return []string{"correct the kubeconfig Secret in the message, or delete it; Cluster API recreates it"}
	case f.Reason == v1beta1.ReasonClusterPaused:
		return []string{unpause}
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
	if run.Spec.Operation == v1beta1.OperationDrill && run.Status.Target != nil && drill.Misdirected(run.Status.Failure) {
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

// beforeDeletion returns what to do when the run failed because the cluster must not be deleted.
func (by adviser) beforeDeletion(run *v1beta1.RecoveryRun) []string {
	plan := run.Spec.PlanRef.Name
	switch reason := run.Status.Failure.Reason; reason {
	case v1beta1.ReasonLeftoverCollides:
		return []string{"release the resource in the message manually, and add its ID as leftover to spec.teardown.loss.waivers of plan " +
			recovery.IncomingSide(run).Plan}
	case v1beta1.ReasonClassInUse:
		return []string{"move the ClusterClass, its templates and their Secrets out of spec.cluster.path of the plan, and apply them separately",
			"keep the ClusterClass when the Cluster is deleted: " + releaseClass(run)}
	case v1beta1.ReasonBudgetExceeded:
		return []string{
			"see which runs have the slots: " + by.refloat("get", "budgets"),
			"wait for a slot, or change the budget: spec.maxPerHour, maxDown and waitFor",
		}
	case v1beta1.ReasonBudgetInvalid:
		return []string{"fix or delete the budget in the message: kubectl get teardownbudgets -n " + run.Namespace}
	default:
		if run.Status.Pinned != nil {
			plan = recovery.OutgoingSide(run).Plan // a failback deletes the cluster of another plan
		}
		if reason == v1beta1.ReasonLossUnknown {
			ifAlive := "if the cluster works, fix access to it and check again: " + by.refloat("loss", plan)
			if recovery.FailsOver(run) {
				return []string{ifAlive, "if the cluster is dead, start this run again with --ungraceful"}
			}
			return []string{ifAlive, "if the cluster is dead, rebuild it: " + by.refloat("rebuild", plan, "--ungraceful")}
		}
		return []string{
			"see what would be lost, and who wrote it: " + by.refloat("loss", plan),
			"commit the objects that you need to the repository (see docs/guides/loss.md)",
			"or accept the loss: spec.teardown.loss.waivers of plan " + plan,
		}
	}
}

// guided has the advice for reasons whose message names the fault, and whose guide explains it.
var guided = map[string]string{
	v1beta1.ReasonCheckFailed:    "fix the application, or its check in spec.verify.checks of the plan (see docs/guides/drills.md)",
	v1beta1.ReasonNotBackedUp:    "no backup was changed; fix what the message names (see docs/guides/data.md)",
	v1beta1.ReasonNotRestored:    "no backup was changed; fix what the message names (see docs/guides/data.md)",
	v1beta1.ReasonSecretsNotKept: "do what the message says (see docs/guides/second-cluster.md)",
}

// byPhase returns advice for reasons that are less specific than the phase.
func (by adviser) byPhase(run *v1beta1.RecoveryRun, f *v1beta1.Failure) []string {
	if do := by.ofTakeover(run); do != nil {
		return do
	}
	if advice := guided[f.Reason]; advice != "" {
		return []string{advice, by.again(run)}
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
			"see every object and its message: " + by.refloat("report", run.Name),
			"fix the repository, or what the object needs",
			by.again(run),
		}
	case v1beta1.PhaseVerify:
		return []string{
			"see what differs: " + by.refloat("report", run.Name),
			"fix the repository, or exempt the fields that another controller writes",
			by.again(run),
		}
	case v1beta1.PhasePreflight:
		if f.Reason == v1beta1.ReasonDrillRefused {
			return []string{"see what a drill changes: " + by.refloat("plan", run.Spec.PlanRef.Name, "--drill"),
				"set in spec.drill of the plan how to treat the objects in the message", by.again(run)}
		}
	}
	return []string{"fix the problem in the message", by.again(run)}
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
				"see the evidence for the outage: " + by.refloat("report", run.Name),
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
