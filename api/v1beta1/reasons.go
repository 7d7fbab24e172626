package v1beta1

// This file has every reason that Refloat writes to a condition, an event or a failure. Programs
// can rely on reasons. The messages beside them are for people, and may change.

// Reasons of the conditions of runs, plans and budgets. A failed run also uses the reason of its
// failure.
const (
	ReasonActive          = "Active"
	ReasonApplied         = "Applied"
	ReasonBlocked         = "Blocked"
	ReasonCheckFailed     = "CheckFailed"
	ReasonCouldNotFence   = "CouldNotFence"
	ReasonCounted         = "Counted"
	ReasonDeleted         = "Deleted"
	ReasonDone            = "Done"
	ReasonFellBack        = "FellBack"
	ReasonFenced          = "Fenced"
	ReasonFencedLate      = "FencedLate"
	ReasonInTime          = "InTime"
	ReasonInvalid         = "Invalid"
	ReasonMatches         = "Matches"
	ReasonNotRecovered    = "NotRecovered"
	ReasonNotStored       = "NotStored"
	ReasonNothingToFence  = "NothingToFence"
	ReasonPointRequested  = "PointRequested"
	ReasonPoliciesInPlace = "PoliciesInPlace"
	ReasonPoliciesMissing = "PoliciesMissing"
	ReasonRecoverable     = "Recoverable"
	ReasonRegistered      = "Registered"
	ReasonRendered        = "Rendered"
	// ReasonRestored is the failure of a run that was not finished in the backup.
	ReasonRestored = "Restored"
	ReasonRunning  = "Running"
	ReasonStored   = "Stored"
	ReasonSwitched = "Switched"
	ReasonTooLate  = "TooLate"
	// ReasonDataTooOld means that more writes were lost than the objective allows, or that this is unknown.
	ReasonDataTooOld = "DataTooOld"
	ReasonUnfenced   = "Unfenced"
	ReasonUsable     = "Usable"
	ReasonVerified   = "Verified"
)

// Reasons of the events of runs.
const (
	ReasonCleanupLate     = "CleanupLate"
	ReasonDeletionBlocked = "DeletionBlocked"
	ReasonFailed          = "Failed"
	ReasonOwnerSuspended  = "OwnerSuspended"
	ReasonPhaseFinished   = "PhaseFinished"
	ReasonPhaseStarted    = "PhaseStarted"
	ReasonSucceeded       = "Succeeded"
	ReasonWarning         = "Warning"
)

// Reasons why a run is refused or fails: see Failure. An evaluation reports the same reasons for
// its plan.
const (
	ReasonActiveChanged           = "ActiveChanged"
	ReasonActiveForAnother        = "ActiveForAnother"
	ReasonActiveUnknown           = "ActiveUnknown"
	ReasonAfterCycle              = "AfterCycle"
	ReasonAfterNotMet             = "AfterNotMet"
	ReasonAlreadyActive           = "AlreadyActive"
	ReasonApprovalDemanded        = "ApprovalDemanded"
	ReasonApprovalUnknown         = "ApprovalUnknown"
	ReasonApprovalWithdrawn       = "ApprovalWithdrawn"
	ReasonBadClusterManifests     = "BadClusterManifests"
	ReasonBootstrapSecretEmpty    = "BootstrapSecretEmpty"
	ReasonBootstrapSecretInvalid  = "BootstrapSecretInvalid"
	ReasonBudgetExceeded          = "BudgetExceeded"
	ReasonBudgetInvalid           = "BudgetInvalid"
	ReasonBudgetUnknown           = "BudgetUnknown"
	ReasonCAKeysLost              = "CAKeysLost"
	ReasonCancelled               = "Cancelled"
	ReasonCannotRehearse          = "CannotRehearse"
	ReasonCannotRetry             = "CannotRetry"
	ReasonCleanupFailed           = "CleanupFailed"
	ReasonClusterDeleted          = "ClusterDeleted"
	ReasonClusterManifestsInvalid = "ClusterManifestsInvalid"
	ReasonClusterPaused           = "ClusterPaused"
	ReasonClusterRenamed          = "ClusterRenamed"
	ReasonClusterVanished         = "ClusterVanished"
	ReasonDrainInterrupted        = "DrainInterrupted"
	ReasonDrillProfileInvalid     = "DrillProfileInvalid"
	ReasonDrillRefused            = "DrillRefused"
	// ReasonDuplicateRun means that the run was created again, copied, or restored from a backup.
	ReasonDuplicateRun    = "DuplicateRun"
	ReasonFailoverUnknown = "FailoverUnknown"
	ReasonForeignCluster  = "ForeignCluster"
	ReasonFrozenStateLost = "FrozenStateLost"
	// ReasonHeld means that a Hold protects the cluster.
	ReasonHeld          = "Held"
	ReasonHookFailed    = "HookFailed"
	ReasonHubRefused    = "HubRefused"
	ReasonInternalError = "InternalError"
	// ReasonInterrupted is the failure of a drill that a more urgent run ended.
	ReasonInterrupted      = "Interrupted"
	ReasonInventoryDamaged = "InventoryDamaged"
	ReasonJustRebuilt      = "JustRebuilt"
	ReasonLeftoverCollides = "LeftoverCollides"
	// ReasonLivesAgain is the failure of a run whose cluster was declared dead but is alive.
	ReasonLivesAgain               = "LivesAgain"
	ReasonLockLost                 = "LockLost"
	ReasonLossUnknown              = "LossUnknown"
	ReasonManagementClusterChanged = "ManagementClusterChanged"
	ReasonManagementKubeconfig     = "ManagementKubeconfig"
	ReasonNameTaken                = "NameTaken"
	ReasonNoFailover               = "NoFailover"
	ReasonNotActive                = "NotActive"
	ReasonNotApplied               = "NotApplied"
	ReasonNotApprovable            = "NotApprovable"
	ReasonNotMatching              = "NotMatching"
	ReasonNotPromoted              = "NotPromoted"
	// ReasonNotStarted means that the run could not start in time.
	ReasonNotStarted            = "NotStarted"
	ReasonNothingToApply        = "NothingToApply"
	ReasonOutageOver            = "OutageOver"
	ReasonOverrideUnproven      = "OverrideUnproven"
	ReasonOvertaken             = "Overtaken"
	ReasonOwnerBusy             = "OwnerBusy"
	ReasonPlanChanged           = "PlanChanged"
	ReasonPlanNotFound          = "PlanNotFound"
	ReasonRenderChanged         = "RenderChanged"
	ReasonPointUnusable         = "PointUnusable"
	ReasonRepositoryUnusable    = "RepositoryUnusable"
	ReasonRunDeleted            = "RunDeleted"
	ReasonRunInProgress         = "RunInProgress"
	ReasonSameCluster           = "SameCluster"
	ReasonSameManagementCluster = "SameManagementCluster"
	ReasonSecretNotFound        = "SecretNotFound"
	ReasonSigningKeyInvalid     = "SigningKeyInvalid"
	ReasonStandbyDeleted        = "StandbyDeleted"
	ReasonStandbyDiffers        = "StandbyDiffers"
	ReasonStandbyNotReady       = "StandbyNotReady"
	ReasonStateInvalid          = "StateInvalid"
	ReasonSwitchFailed          = "SwitchFailed"
	ReasonSwitchInvalid         = "SwitchInvalid"
	ReasonTeardownForbidden     = "TeardownForbidden"
	ReasonTimedOut              = "TimedOut"
	ReasonTooManyCharts         = "TooManyCharts"
	ReasonTransitionOpen        = "TransitionOpen"
	ReasonUnderWay              = "UnderWay"
	ReasonUnknownPhase          = "UnknownPhase"
	// ReasonUnrecoverable is the failure of a run that did not delete a cluster because it cannot be
	// rebuilt.
	ReasonUnrecoverable = "Unrecoverable"
	ReasonWavesFailed   = "WavesFailed"
	ReasonWithdrawn     = "Withdrawn"
	ReasonWouldLose     = "WouldLose"
	// ReasonNotBackedUp is the failure of a run that kept a cluster because its last backup failed.
	ReasonNotBackedUp = "NotBackedUp"
	// ReasonSecretsNotKept is the failure of a run that cannot save or read the Secrets of spec.keptSecrets.
	ReasonSecretsNotKept = "SecretsNotKept"
	// ReasonNotRestored is the failure of a run whose new cluster lacks data.
	ReasonNotRestored = "NotRestored"
)

// ReasonWrongKubeconfig is the cause of the failure IdentityChanged if the kubeconfig Secret leads to
// another cluster when a run connects.
const ReasonWrongKubeconfig = "WrongKubeconfig"

// Reasons why a run cannot read, create or delete a cluster through Cluster API. It waits or
// fails.
const (
	ReasonBadCredentials = "BadCredentials"
	ReasonCAKeysConflict = "CAKeysConflict"
	ReasonCAKeysUnknown  = "CAKeysUnknown"
	// ReasonCANotRotated is set if a new cluster would not get new keys.
	ReasonCANotRotated  = "CANotRotated"
	ReasonClassInUse    = "ClassInUse"
	ReasonClusterExists = "ClusterExists"
	ReasonConflict      = "Conflict"
	// ReasonDenied is set if an API server with a certificate of the
	// cluster's CA does not accept the credentials. Such a cluster is alive.
	ReasonDenied = "Denied"
	// ReasonDeniedAgain is set if a webhook denies an object that exists.
	// Refloat could not recreate it after a deletion.
	ReasonDeniedAgain = "DeniedAgain"
	ReasonForbidden   = "Forbidden"
	// ReasonGitOpsOwner is set if Flux or Argo CD would recreate a cluster
	// during its deletion.
	ReasonGitOpsOwner = "GitOpsOwner"
	// ReasonIdentityChanged is set if a kubeconfig leads to the wrong cluster.
	ReasonIdentityChanged   = "IdentityChanged"
	ReasonManagementCluster = "ManagementCluster"
	// ReasonManagementSilent is set if a management cluster gave no usable answer.
	ReasonManagementSilent = "ManagementSilent"
	// ReasonMissingRights is set if an account lacks a right that the run needs.
	ReasonMissingRights = "MissingRights"
	ReasonNoAccess      = "NoAccess"
	ReasonNoAnswer      = "NoAnswer"
	ReasonNoDestroyer   = "NoDestroyer"
	ReasonNoKubeconfig  = "NoKubeconfig"
	// ReasonNotOwned is set if an object would be deleted with a Cluster, and
	// nothing shows that it belongs to the plan.
	ReasonNotOwned  = "NotOwned"
	ReasonNotPinned = "NotPinned"
	// ReasonObjectInUse is set if an object that has to stay would be deleted
	// with the Cluster.
	ReasonObjectInUse  = "ObjectInUse"
	ReasonOlderCluster = "OlderCluster"
	// ReasonQuotaExceeded is set if a ResourceQuota has no room for a cluster.
	ReasonQuotaExceeded    = "QuotaExceeded"
	ReasonStaleKubeconfig  = "StaleKubeconfig"
	ReasonStillDeleting    = "StillDeleting"
	ReasonUnknownRole      = "UnknownRole"
	ReasonUnsafeKubeconfig = "UnsafeKubeconfig"
	ReasonVanished         = "Vanished"
)

// Reasons why a run waits: see Waiting. ClassInUse, ClusterPaused and DeletionBlocked are used too.
const (
	// ReasonClusterHook means that a BeforeClusterDelete hook blocks a deletion.
	ReasonClusterHook = "ClusterHook"
	// ReasonClusterDeleting means that Cluster API deletes a Cluster, and nothing is known to block it.
	ReasonClusterDeleting = "ClusterDeleting"
	// ReasonLeftovers means that objects remain after their Cluster is gone.
	ReasonLeftovers = "Leftovers"
	// ReasonLocked means that another run has the lock of the cluster.
	ReasonLocked = "Locked"
	// ReasonMachineHook means that a deletion hook of a Machine blocks a deletion.
	ReasonMachineHook = "MachineHook"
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
	// ReasonNoSlot means that a TeardownBudget has no free slot.
	ReasonNoSlot = "NoSlot"
	// ReasonNodesLate means that nodes take unusually long to become Ready.
	ReasonNodesLate = "NodesLate"
	// ReasonKept means that a drill has its result, and keeps its copy for a while.
	ReasonKept = "Kept"
	// ReasonOtherPlan means that a run waits for the cluster of another plan, because of spec.after.
	ReasonOtherPlan = "OtherPlan"
	// ReasonReleasing means that a drain waits for the release of external resources.
	ReasonReleasing = "Releasing"
	// ReasonRetrying means that a step failed and is tried again.
	ReasonRetrying = "Retrying"
	// ReasonStopping means that a drain waits only for workloads to stop.
	ReasonStopping = "Stopping"
)

// Reasons of the conditions and events of failover policies.
const (
	ReasonAlive = "Alive"
	// ReasonAllHeld means that a Hold stops all plans, not only this one.
	ReasonAllHeld          = "AllHeld"
	ReasonAnotherPolicy    = "AnotherPolicy"
	ReasonAttemptsUsedUp   = "AttemptsUsedUp"
	ReasonAwaitingApproval = "AwaitingApproval"
	ReasonBreakerOpen      = "BreakerOpen"
	ReasonBusy             = "Busy"
	ReasonCalledOff        = "CalledOff"
	ReasonCannotAct        = "CannotAct"
	ReasonClusterDead      = "ClusterDead"
	ReasonCoolingDown      = "CoolingDown"
	ReasonDead             = "Dead"
	ReasonDeleting         = "Deleting"
	ReasonFleetUnknown     = "FleetUnknown"
	ReasonNoCluster        = "NoCluster"
	ReasonPaused           = "Paused"
	ReasonProvisioning     = "Provisioning"
	ReasonProposesOnly     = "ProposesOnly"
	ReasonRunRequested     = "RunRequested"
	ReasonRunUnderWay      = "RunUnderWay"
	ReasonRunWithdrawn     = "RunWithdrawn"
	ReasonStandbyNotFound  = "StandbyNotFound"
	ReasonSuspected        = "Suspected"
	ReasonSuspended        = "Suspended"
	ReasonUnknown          = "Unknown"
	ReasonWatching         = "Watching"
	ReasonWouldFail        = "WouldFail"
)

// Reasons of the conditions and events of schedules.
const (
	ReasonClocksDiffer   = "ClocksDiffer"
	ReasonConsistent     = "Consistent"
	ReasonNoPlan         = "NoPlan"
	ReasonNoRebuild      = "NoRebuild"
	ReasonOverlap        = "Overlap"
	ReasonRead           = "Read"
	ReasonReadyByAtRisk  = "ReadyByAtRisk"
	ReasonSameMinute     = "SameMinute"
	ReasonScheduled      = "Scheduled"
	ReasonSnoozed        = "Snoozed"
	ReasonTeardownNear   = "TeardownNear"
	ReasonTimeMissed     = "TimeMissed"
	ReasonTimeSkipped    = "TimeSkipped"
	ReasonTimeSuperseded = "TimeSuperseded"
	ReasonTooManyPlans   = "TooManyPlans"
	ReasonUnreadable     = "Unreadable"
	ReasonUseUnknown     = "UseUnknown"
)

// Reasons of the conditions of notifiers.
const (
	ReasonConfigured      = "Configured"
	ReasonDelivered       = "Delivered"
	ReasonDeliveryFailed  = "DeliveryFailed"
	ReasonPartlyDelivered = "PartlyDelivered"
)
