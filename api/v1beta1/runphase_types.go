package v1beta1

// RunPhase is a summary for users, derived from the recorded phases. Refloat does not read it.
//
// +kubebuilder:validation:MaxLength=32
type RunPhase string

// Phase names one part of a run.
//
// +kubebuilder:validation:MaxLength=32
type Phase string

// Phases of a run, in order. A run passes only through those that its operation needs.
const (
	// PhasePreflight checks that the run can succeed: plan, commit, rendering, Secrets and
	// management cluster. It deletes nothing.
	PhasePreflight Phase = "Preflight"
	// PhaseApproval waits until a second user approves the deletion.
	PhaseApproval Phase = "Approval"
	// PhaseTeardown deletes the current cluster.
	PhaseTeardown Phase = "Teardown"
	// PhaseIsolate takes a compromised cluster out of service, and keeps it.
	PhaseIsolate Phase = "Isolate"
	// PhaseProvision creates the Cluster API objects and waits for the control plane.
	PhaseProvision Phase = "Provision"
	// PhaseBootstrap waits for the API server, pins the UID of kube-system and waits for nodes.
	PhaseBootstrap Phase = "Bootstrap"
	// PhaseSecrets copies the Secrets that are not in Git.
	PhaseSecrets Phase = "Secrets"
	// PhaseWaves applies the workloads and waits until they are healthy.
	PhaseWaves Phase = "Waves"
	// PhaseVerify compares the live cluster with the pinned rendering.
	PhaseVerify Phase = "Verify"
	// PhaseRegister registers the verified cluster with the hubs of its plan.
	PhaseRegister Phase = "Register"
	// PhaseKeep leaves the temporary cluster of a drill to users, for as long as spec.keep says.
	PhaseKeep Phase = "Keep"
	// PhaseCleanup deletes the temporary cluster of a drill.
	PhaseCleanup Phase = "Cleanup"
	// PhaseFence stops the active cluster before another one takes over.
	PhaseFence Phase = "Fence"
	// PhaseSwitch calls the hooks that send users to the new cluster.
	PhaseSwitch Phase = "Switch"
	// PhaseCommit makes the new cluster the active one.
	PhaseCommit Phase = "Commit"
)

// Conditions of a run.
const (
	// ConditionSucceeded is the result. It is Unknown while the run is in progress.
	ConditionSucceeded = "Succeeded"
	// ConditionClusterProvisioned is True when the new cluster is usable.
	ConditionClusterProvisioned = "ClusterProvisioned"
	// ConditionStateApplied is True when every object was applied and all waits between objects
	// ended.
	ConditionStateApplied = "StateApplied"
	// ConditionVerified is True when a fresh read of the live cluster matched the rendering.
	ConditionVerified = "Verified"
	// ConditionRunsAsBefore is False if something ran in the old cluster, does not run in the verified one, and no commit
	// explains that. It is Unknown if the two were not compared. The run succeeds either way.
	ConditionRunsAsBefore = "RunsAsBefore"
	// ConditionObjectiveMet is True if the recovery time and the lost writes are within the objectives.
	ConditionObjectiveMet = "ObjectiveMet"
	// ConditionCleanedUp is True when everything that the run had to delete is gone.
	ConditionCleanedUp = "CleanedUp"
	// ConditionReportStored is True if the store has the report of the run. It is False if the store lacks it,
	// or if the run finished without a report. Otherwise it is not set.
	ConditionReportStored = "ReportStored"
	// ConditionFromPoint is True if the run uses a recovery point instead of Git. Otherwise it is not set.
	ConditionFromPoint = "FromRecoveryPoint"
	// ConditionRenderChanged is True if the commit rendered differently after a restart of Refloat, for example after
	// an upgrade, and the run continued with the new manifests. Otherwise it is not set.
	ConditionRenderChanged = "RenderChanged"
	// ConditionPointStored of a verified run says whether it stored a recovery point.
	ConditionPointStored = "RecoveryPointStored"
	// ConditionFenced of a failover is True when the old cluster is stopped.
	ConditionFenced = "Fenced"
	// ConditionSwitched is True when every switch hook has answered.
	ConditionSwitched = "Switched"
	// ConditionReady of a plan is True if its last rendering succeeded.
	ConditionReady = "Ready"
	// ConditionGitStateApplied is set on the Cluster. Add it to the availabilityGates of the
	// Cluster to make Available wait for the workloads.
	ConditionGitStateApplied = "refloat.dev/GitStateApplied"
)
