// Package keys declares the annotations, labels and finalizers of the domain refloat.dev.
//
// It imports nothing, so that the packages that know neither plans nor runs can use it, too.
package keys

// Prefix starts every key of Refloat.
const Prefix = "refloat.dev/"

// Keys that users set on objects in Git.
const (
	// AnnotationDisposable marks an object, a claim or a namespace that does not need to be restored. The value is the reason.
	AnnotationDisposable = "refloat.dev/disposable"
	// AnnotationExpires states when the content of an object expires, for tokens that do not tell.
	AnnotationExpires = "refloat.dev/expires"
	// AnnotationLintIgnore has a comma-separated list of lint rules. Their findings about the object are counted but
	// not reported.
	AnnotationLintIgnore = "refloat.dev/lint-ignore"
	// AnnotationProof marks a suspended CronJob whose Job prints facts about the data.
	AnnotationProof = "refloat.dev/proof"
	// AnnotationShared with the value "true" marks an object in the cluster path that Refloat never renames, changes or
	// deletes.
	AnnotationShared = "refloat.dev/shared"
	// LabelAggregateTo, followed by the name of one of Refloat's roles, adds the rules of a ClusterRole to that role.
	LabelAggregateTo = "refloat.dev/aggregate-to-"
	// LabelInUse marks a Lease whose holder uses the cluster, unless the value is "false".
	LabelInUse = "refloat.dev/in-use"
)

// Keys on the objects of Refloat's API.
const (
	// AnnotationChangedBy names the user who last changed a schedule or spec.teardown of a plan. The API server refuses
	// any name other than that of the user who makes the change.
	AnnotationChangedBy = "refloat.dev/changed-by"
	// AnnotationPromotedBy names the user who last set the commit of a plan with promotedFrom, or added or removed
	// promotedFrom. The API server refuses any name other than that of the user who makes the change.
	AnnotationPromotedBy = "refloat.dev/promoted-by"
	// AnnotationEarlierAuthors has the users that a restore replaced in AnnotationChangedBy and AnnotationPromotedBy,
	// one on each line. They still cannot approve. The API server lets a user change it only if the change also makes or
	// leaves that user the last author.
	AnnotationEarlierAuthors = "refloat.dev/earlier-authors"
	// AnnotationSnoozeUntil is refused on plans and schedules. It has no effect, and a user who sets it expects the cluster to stay.
	AnnotationSnoozeUntil = "refloat.dev/snooze-until"
	// AnnotationCheck of a plan requests a check now. Each new value requests one.
	AnnotationCheck = "refloat.dev/check"
	// AnnotationReleased of a plan has the UID of the Cluster that a user released. Users cannot write its record.
	AnnotationReleased = "refloat.dev/released"
	// AnnotationTest on a Notifier sends one test notification for each new value.
	AnnotationTest = "refloat.dev/test"
	// AnnotationRequestUID holds the UID that a run had when Refloat first saw it. Backups, moves and exported files keep
	// annotations and drop the status, so a run with another UID is a copy.
	AnnotationRequestUID = "refloat.dev/request-uid"
	// AnnotationYieldTo is set on a drill by the coordinator. It names the more urgent run that the drill has to yield to.
	AnnotationYieldTo = "refloat.dev/yield-to"
	// AnnotationFinishedAt marks the ConfigMap of a final report. Its value is when the run finished.
	AnnotationFinishedAt = "refloat.dev/finished-at"
	// LabelFailoverPolicy of a run has the UID of the policy that started it.
	LabelFailoverPolicy = "refloat.dev/failover-policy"
	// LabelSchedule of a run has the UID of the schedule that started it.
	LabelSchedule = "refloat.dev/schedule"
	// LabelPast marks finished runs that no controller needs any more. Its value is the operation. Caches leave these
	// runs out, so that memory use and start time do not grow with the history.
	LabelPast = "refloat.dev/past"
	// LabelShard names the shard of a plan, a run or a Cluster: a number from 0.
	LabelShard = "refloat.dev/shard"
	// LabelTemporary with the value "true" marks a plan that refloat drill -f created for one drill. It is not checked,
	// no schedule selects it, and its rules do not apply to other plans for its cluster.
	LabelTemporary = "refloat.dev/temporary"
	// FinalizerRun keeps a run until its lock is released. It keeps a drill until its cluster is deleted.
	FinalizerRun = "refloat.dev/run"
)

// Keys that a restore of the management cluster sets or reads.
const (
	// AnnotationRestored marks a plan that was restored from a backup of the management cluster. Its value is the time of
	// the backup.
	AnnotationRestored = "refloat.dev/restored"
	// AnnotationOriginalRequest has the fields of a restored run that only its requester can set.
	AnnotationOriginalRequest = "refloat.dev/original-request"
	// AnnotationPausedByRestore marks the objects that a restore paused, and no others.
	AnnotationPausedByRestore = "refloat.dev/paused-by-restore"
	// LabelHeldByRestore marks the Holds that a restore creates.
	LabelHeldByRestore = "refloat.dev/held-by-restore"
)

// Keys on the objects of Cluster API, and on the GitOps objects that own them.
const (
	// AnnotationRun is the UID of the run that created or last claimed an object.
	AnnotationRun = "refloat.dev/run"
	// AnnotationEpoch is the epoch of that run at that time.
	AnnotationEpoch = "refloat.dev/epoch"
	// AnnotationPlan is the name of the only plan whose runs may delete the Cluster. A user hands the Cluster to another
	// plan by changing it.
	AnnotationPlan = "refloat.dev/plan"
	// AnnotationObjects lists the UIDs of the objects that the Cluster was created with.
	AnnotationObjects = "refloat.dev/objects"
	// AnnotationAdopt allows a run to delete a Cluster that Refloat did not create, or another object together with a
	// Cluster. Its value is the UID of the annotated object.
	AnnotationAdopt = "refloat.dev/adopt"
	// AnnotationIncarnation allows a run to delete the Cluster with this UID. After a slash, it has the UID of the
	// kube-system namespace in that cluster, when Refloat knows it.
	AnnotationIncarnation = "refloat.dev/incarnation"
	// AnnotationUnstarted has the name of a Cluster that Refloat created paused and did not start yet.
	AnnotationUnstarted = "refloat.dev/unstarted"
	// AnnotationActiveEpoch is the epoch of the last failover that the Cluster took part in.
	AnnotationActiveEpoch = "refloat.dev/active-epoch"
	// AnnotationActive is whether the Cluster is active since that epoch.
	AnnotationActive = "refloat.dev/active"
	// AnnotationApplication names the Application of a new Cluster until Argo CD marks it. A tracking ID that is not
	// exactly Argo CD's could make another Application prune the Cluster.
	AnnotationApplication = "refloat.dev/application"
	// AnnotationSuspendedFor lists the clusters for which Refloat suspended a GitOps object, as namespace/name, separated
	// by commas.
	AnnotationSuspendedFor = "refloat.dev/suspended-for"
	// AnnotationInstalledDigest is the digest of a CRD that the sandbox installed. A comparison of the definitions
	// themselves would fail, because the API server adds defaults.
	AnnotationInstalledDigest = "refloat.dev/installed-digest"
	// LabelCluster is the name of the Cluster that an object was created with.
	LabelCluster = "refloat.dev/cluster"
)

// Keys in workload clusters.
const (
	// AnnotationRights is the digest of the rights that an account was created with.
	AnnotationRights = "refloat.dev/rights"
	// AnnotationUser names the user that an account or a binding is for.
	AnnotationUser = "refloat.dev/user"
	// AnnotationGroup names the group through which that user has access.
	AnnotationGroup = "refloat.dev/group"
	// AnnotationGrantedBy names the plan that grants the access.
	AnnotationGrantedBy = "refloat.dev/granted-by"
	// AnnotationReplicasBeforeTeardown stores how many replicas a workload had before the drain stopped it.
	AnnotationReplicasBeforeTeardown = "refloat.dev/replicas-before-teardown"
	// AnnotationResume has the JSON merge patch that resumes a GitOps object that was applied in a suspended state.
	AnnotationResume = "refloat.dev/resume"
	// AnnotationResumeWith has the JSON merge patch that undoes what a last backup did to an object. The object can have
	// AnnotationResume, too, which is undone at another time.
	AnnotationResumeWith = "refloat.dev/resume-with"
	// AnnotationStandbyReadySince has the time at which a restored database became ready as a standby, before its promotion.
	AnnotationStandbyReadySince = "refloat.dev/standby-ready-since"
	// AnnotationUnfinished is on an object that takes several requests to write, until the last one.
	AnnotationUnfinished = "refloat.dev/unfinished"
	// LabelAccess marks the ServiceAccounts that Refloat uses in a cluster, and their RBAC objects.
	LabelAccess = "refloat.dev/access"
	// LabelBootstrapSecret marks objects that a run creates in addition to the manifests: bootstrap Secrets and their
	// namespaces. Verification does not report them as extra.
	LabelBootstrapSecret = "refloat.dev/bootstrap-secret"
	// LabelData marks what a backup or a restore of data creates. Pods, Jobs and ConfigMaps with it are deleted when they
	// have served.
	LabelData = "refloat.dev/data"
	// LabelDrill marks the objects that a drill adds.
	LabelDrill = "refloat.dev/drill"
	// LabelSimulated is "true" on the namespace kube-system of a cluster that runs no containers. The sandbox also sets it
	// on each LocalCluster and LocalControlPlane, with the value "false" if the nodes run containers.
	LabelSimulated = "refloat.dev/simulated"
	// SchedulingGateNoData keeps a pod that Velero restores from starting, unless it has a volume to fill.
	SchedulingGateNoData = "refloat.dev/no-data"
)

// Keys on the objects of hubs.
const (
	// AnnotationRegisteredBy names the only plan that may change the object, as NAMESPACE/NAME.
	AnnotationRegisteredBy = "refloat.dev/registered-by"
	// AnnotationPaused marks a pause that Refloat set, so that it never ends the pause of a user.
	AnnotationPaused = "refloat.dev/paused"
	// AnnotationPreviousServer is the address before the last change, to find Applications that still use it.
	AnnotationPreviousServer = "refloat.dev/previous-server"
	// AnnotationImported identifies the last import that was started.
	AnnotationImported = "refloat.dev/imported"
	// AnnotationHeartbeatBeforeImport is the last heartbeat before that import.
	AnnotationHeartbeatBeforeImport = "refloat.dev/heartbeat-before-import"
)
