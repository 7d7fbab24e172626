package v1beta1

// This file has every reason that Refloat writes to a condition, an event or a failure. Programs
// can rely on reasons. The messages beside them are for people, and may change.
//
// A reason names a class of causes that have one remedy, and the message has the detail. Add a reason
// only if a program or the remedy has to tell its cause from all others.

// Reasons that objects of several kinds have.
const (
	// ReasonSucceeded means that a run, one of its steps or a delivery succeeded.
	ReasonSucceeded = "Succeeded"
	// ReasonFailed means that it failed.
	ReasonFailed = "Failed"
	// ReasonAsExpected means that nothing is wrong with what a condition watches.
	ReasonAsExpected = "AsExpected"
	// ReasonWarning means that Refloat continues although something went wrong.
	ReasonWarning = "Warning"
	// ReasonUnknown means that Refloat could not find out.
	ReasonUnknown = "Unknown"
	// ReasonInvalid means that the object or field in the message has to be corrected.
	ReasonInvalid = "Invalid"
	// ReasonConflict means that another writer or another object is in the way.
	ReasonConflict = "Conflict"
	// ReasonHeld means that a Hold protects the cluster.
	ReasonHeld = "Held"
	// ReasonApprovalRequired means that a run needs an approval, or the proof of one, and does not have it.
	ReasonApprovalRequired = "ApprovalRequired"
	ReasonPlanNotFound     = "PlanNotFound"
	ReasonRunInProgress    = "RunInProgress"
	ReasonSuspended        = "Suspended"
	// ReasonInternalError means a bug in Refloat, or a status that Refloat did not write.
	ReasonInternalError = "InternalError"
)

// Reasons of the conditions and events of runs and plans. A failed run also uses the reason of its
// failure.
const (
	// ReasonDataTooOld means that more writes were lost than the RPO allows, or that this is unknown.
	ReasonDataTooOld = "DataTooOld"
	// ReasonTooLate means that the recovery took longer than the RTO allows.
	ReasonTooLate = "TooLate"
	// ReasonFellBack means that a run uses a recovery point because it cannot use the current commit.
	ReasonFellBack       = "FellBack"
	ReasonPointRequested = "PointRequested"
	ReasonPhaseFinished  = "PhaseFinished"
	ReasonPhaseStarted   = "PhaseStarted"
	// ReasonPoliciesMissing means that Refloat's admission policies are not installed.
	ReasonPoliciesMissing = "PoliciesMissing"
	// ReasonUnfenced means that the old cluster may still serve users.
	ReasonUnfenced = "Unfenced"
)

// Reasons why a run ends early although nothing is broken: see Failure.
const (
	// ReasonCancelled means that a run was cancelled, rejected or deleted.
	ReasonCancelled = "Cancelled"
	// ReasonInterrupted means that a run gave way to a more urgent one, or that its schedule no longer wants it.
	ReasonInterrupted = "Interrupted"
	// ReasonLivesAgain means that a cluster was declared dead but is alive.
	ReasonLivesAgain = "LivesAgain"
	ReasonOutageOver = "OutageOver"
	// ReasonRestored is the failure of a run that was not finished in the backup.
	ReasonRestored = "Restored"
)

// Reasons why a run is refused: see Failure.
const (
	// ReasonActiveConflict means that a run does not fit which cluster is active, or about to be.
	ReasonActiveConflict = "ActiveConflict"
	// ReasonAfterNotMet means that the cluster of a plan in spec.after is not in the required state. A run first waits for it.
	ReasonAfterNotMet = "AfterNotMet"
	// ReasonBudgetExceeded means that a TeardownBudget has no free slot. A run first waits for one.
	ReasonBudgetExceeded = "BudgetExceeded"
	ReasonBudgetInvalid  = "BudgetInvalid"
	ReasonCannotRehearse = "CannotRehearse"
	ReasonClassInUse     = "ClassInUse"
	ReasonClusterExists  = "ClusterExists"
	ReasonDrillRefused   = "DrillRefused"
	// ReasonDuplicateRun means that the run was created again, copied, or restored from a backup.
	ReasonDuplicateRun     = "DuplicateRun"
	ReasonForeignCluster   = "ForeignCluster"
	ReasonJustRebuilt      = "JustRebuilt"
	ReasonLeftoverCollides = "LeftoverCollides"
	ReasonLossUnknown      = "LossUnknown"
	ReasonNotActive        = "NotActive"
	// ReasonNotOwned means that an object would be deleted with a Cluster, and nothing shows that it belongs to the plan.
	ReasonNotOwned = "NotOwned"
	// ReasonNotStarted means that the run could not start in time.
	ReasonNotStarted = "NotStarted"
	// ReasonObjectInUse means that an object that has to stay would be deleted with the Cluster.
	ReasonObjectInUse = "ObjectInUse"
	ReasonOvertaken   = "Overtaken"
	// ReasonRequestRefused means that the request does not fit the plan or cluster as they are now. A new run may succeed.
	ReasonRequestRefused    = "RequestRefused"
	ReasonTeardownForbidden = "TeardownForbidden"
	// ReasonUnrecoverable means that a cluster cannot be rebuilt, so no run deletes it.
	ReasonUnrecoverable = "Unrecoverable"
	ReasonWouldLose     = "WouldLose"
)

// Reasons why a run fails: see Failure. A check reports the same reasons for its plan.
const (
	// ReasonActiveUnknown means that the record of the active cluster is not what the run expects.
	ReasonActiveUnknown           = "ActiveUnknown"
	ReasonBootstrapSecretInvalid  = "BootstrapSecretInvalid"
	ReasonCheckFailed             = "CheckFailed"
	ReasonCleanupFailed           = "CleanupFailed"
	ReasonClusterDeleted          = "ClusterDeleted"
	ReasonClusterManifestsInvalid = "ClusterManifestsInvalid"
	ReasonDrainInterrupted        = "DrainInterrupted"
	// ReasonHookFailed means that a hook or the directory of a switch failed.
	ReasonHookFailed = "HookFailed"
	ReasonHubRefused = "HubRefused"
	ReasonLockLost   = "LockLost"
	ReasonNotApplied = "NotApplied"
	// ReasonNotBackedUp means that a run kept a cluster because its last backup failed.
	ReasonNotBackedUp = "NotBackedUp"
	ReasonNotMatching = "NotMatching"
	ReasonNotPromoted = "NotPromoted"
	// ReasonNotRestored means that the new cluster lacks data.
	ReasonNotRestored   = "NotRestored"
	ReasonPointUnusable = "PointUnusable"
	// ReasonRenderChanged means that the commit no longer renders to the objects that the run started with.
	ReasonRenderChanged      = "RenderChanged"
	ReasonRepositoryUnusable = "RepositoryUnusable"
	// ReasonSecretUnusable means that a Secret that the plan names is missing or has the wrong content.
	ReasonSecretUnusable = "SecretUnusable"
	// ReasonSecretsNotKept means that a run cannot save or read the Secrets of spec.keptSecrets, or the CA keys.
	ReasonSecretsNotKept  = "SecretsNotKept"
	ReasonStandbyDiffers  = "StandbyDiffers"
	ReasonStandbyNotReady = "StandbyNotReady"
	ReasonStateInvalid    = "StateInvalid"
	ReasonTimedOut        = "TimedOut"
)

// Reasons why a run cannot read, create or delete a cluster through Cluster API. It waits or
// fails.
const (
	ReasonCAKeysConflict = "CAKeysConflict"
	ReasonCAKeysUnknown  = "CAKeysUnknown"
	// ReasonCANotRotated is set if a new cluster would not get new keys.
	ReasonCANotRotated  = "CANotRotated"
	ReasonClusterPaused = "ClusterPaused"
	// ReasonDenied is set if an API server with a certificate of the
	// cluster's CA does not accept the credentials. Such a cluster is alive.
	ReasonDenied = "Denied"
	// ReasonDeniedAgain is set if a webhook denies an object that exists.
	// Refloat could not recreate it after a deletion.
	ReasonDeniedAgain = "DeniedAgain"
	// ReasonGitOpsOwner is set if Flux or Argo CD would recreate a cluster during its
	// deletion, and when Refloat suspends or resumes them for that reason.
	ReasonGitOpsOwner = "GitOpsOwner"
	// ReasonIdentityChanged is set if a cluster is not the one that the run knows.
	ReasonIdentityChanged   = "IdentityChanged"
	ReasonManagementCluster = "ManagementCluster"
	// ReasonManagementSilent is set if a management cluster gave no usable answer.
	ReasonManagementSilent = "ManagementSilent"
	// ReasonMissingRights is set if an account lacks a right that the run needs.
	ReasonMissingRights = "MissingRights"
	ReasonNoAnswer      = "NoAnswer"
	ReasonNoKubeconfig  = "NoKubeconfig"
	ReasonOlderCluster  = "OlderCluster"
	// ReasonQuotaExceeded is set if a ResourceQuota has no room for a cluster.
	ReasonQuotaExceeded = "QuotaExceeded"
	// ReasonWrongKubeconfig is set if a kubeconfig Secret is stale, invalid or unsafe. It is also the
	// cause of the failure IdentityChanged if the Secret leads to another cluster when a run connects.
	ReasonWrongKubeconfig = "WrongKubeconfig"
)

// Reasons why a run waits: see Waiting. AfterNotMet, BudgetExceeded, ClassInUse, ClusterPaused and RunInProgress
// are used too.
const (
	// ReasonClusterDeleting means that Cluster API deletes a Cluster, and nothing is known to block it.
	ReasonClusterDeleting = "ClusterDeleting"
	// ReasonDeletionBlocked means that a finalizer blocks a deletion.
	ReasonDeletionBlocked = "DeletionBlocked"
	// ReasonDeletionHook means that a hook of the Cluster or of a Machine blocks a deletion.
	ReasonDeletionHook = "DeletionHook"
	// ReasonLeftovers means that objects remain after their Cluster is gone.
	ReasonLeftovers = "Leftovers"
	// ReasonMayBeAlive means that a cluster that could not be fenced answers again.
	ReasonMayBeAlive = "MayBeAlive"
	// ReasonNoController means that no controller works for the shard of the run. The limit of its phase is paused.
	ReasonNoController = "NoController"
	// ReasonNoMemory means that the run waits until others need less of the controller's memory. The limit of its
	// phase is paused.
	ReasonNoMemory = "NoMemory"
	// ReasonLargeBuild means that the run waits for the build of another kustomization that is large or has its own
	// OpenAPI schema. The limit of its phase is paused.
	ReasonLargeBuild = "LargeBuild"
	// ReasonNodesLate means that nodes take unusually long to become Ready.
	ReasonNodesLate = "NodesLate"
	// ReasonKept means that a drill has its result, and keeps its copy for a while.
	ReasonKept = "Kept"
	// ReasonReleasing means that a drain waits for the release of external resources.
	ReasonReleasing = "Releasing"
	// ReasonRetrying means that a step failed and is tried again.
	ReasonRetrying = "Retrying"
	// ReasonStopping means that a drain waits only for workloads to stop.
	ReasonStopping = "Stopping"
)

// Reasons of the conditions and events of failover policies.
const (
	ReasonBreakerOpen = "BreakerOpen"
	ReasonCalledOff   = "CalledOff"
	// ReasonClusterBusy means that Cluster API is creating or changing the cluster.
	ReasonClusterBusy  = "ClusterBusy"
	ReasonNoCluster    = "NoCluster"
	ReasonOutage       = "Outage"
	ReasonProposesOnly = "ProposesOnly"
	// ReasonRateLimited means that a policy started a run recently, or has used up its attempts for the outage.
	ReasonRateLimited  = "RateLimited"
	ReasonRunRequested = "RunRequested"
	ReasonSuspected    = "Suspected"
	ReasonWatching     = "Watching"
	// ReasonWouldFail means that a run of the policy would be refused or fail.
	ReasonWouldFail = "WouldFail"
)

// Reasons of the conditions and events of schedules.
const (
	ReasonClocksDiffer = "ClocksDiffer"
	// ReasonInconsistent means that a schedule is valid, but probably does not do what its author wants.
	ReasonInconsistent  = "Inconsistent"
	ReasonReadyByAtRisk = "ReadyByAtRisk"
	ReasonSnoozed       = "Snoozed"
	ReasonTeardownNear  = "TeardownNear"
	ReasonTimeMissed    = "TimeMissed"
	ReasonTimeSkipped   = "TimeSkipped"
)
