package v1beta1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// ClusterRecord is what Refloat remembers about the cluster of the same name. It outlives runs, plans
// and the Cluster itself. The controller writes it. Delete it only when you no longer use the name.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rrecord,categories=dr
// +kubebuilder:selectablefield:JSONPath=`.spec.incarnation.kubeSystemUID`
// +kubebuilder:printcolumn:name="Plan",type=string,JSONPath=`.spec.plans[0]`
// +kubebuilder:printcolumn:name="Holder",type=string,JSONPath=`.spec.holder.name`
// +kubebuilder:printcolumn:name="Active",type=string,JSONPath=`.spec.active.cluster`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ClusterRecord struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec has the facts about a cluster. As in a Lease, they are not a status, because nothing could observe them again,
	// and backup tools drop a status.
	//
	// +optional
	Spec ClusterRecordSpec `json:"spec,omitempty"`
	// Status is what schedules remember about a cluster. If it is lost, they continue with their next time.
	//
	// +optional
	Status ClusterRecordStatus `json:"status,omitzero"`
}

// ClusterRecordList is a list of records.
//
// +kubebuilder:object:root=true
type ClusterRecordList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ClusterRecord `json:"items"`
}

// ClusterRecordSpec has the facts about a cluster. As in a Lease, they are not a status, because
// nothing could observe them again, and backup tools drop a status.
type ClusterRecordSpec struct {
	// Plans are the plans that have rebuilt or deleted the cluster, the latest first. Their holds outlive them.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	Plans []string `json:"plans,omitempty"`
	// Holder is the run that has the lock of the cluster. The lock is free when that run is finished or gone.
	//
	// +optional
	Holder *RunIdentity `json:"holder,omitempty"`
	// Incarnation is the Cluster that had this name when a run last looked. It may be deleted since.
	//
	// +optional
	Incarnation KnownIncarnation `json:"incarnation,omitzero"`
	// DeletedUID is the UID of the last Cluster that a run deleted. Any other Cluster that disappears is an outage.
	//
	// +optional
	DeletedUID types.UID `json:"deletedUID,omitempty"`
	// ComparedUID is the UID of the last Cluster with which a drill compared its copy. A Cluster that Refloat did not
	// create is only deleted after such a drill.
	//
	// +optional
	ComparedUID types.UID `json:"comparedUID,omitempty"`
	// RecoveredAt is when a run last verified a cluster of this name. A drill does not count.
	//
	// +optional
	RecoveredAt metav1.MicroTime `json:"recoveredAt,omitzero"`
	// FailedCommit is the last commit that a rebuild or drill failed with. It is removed when a
	// later run succeeds with the same commit.
	//
	// +optional
	FailedCommit *FailedCommit `json:"failedCommit,omitempty"`
	// Leftovers are the addresses and volumes that deleted clusters and drills may have left since then, the oldest
	// first. A new cluster must not request them.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	Leftovers []RecordedLeftover `json:"leftovers,omitempty"`
	// MisdirectedDrill names the copy of the last drill in whose place another cluster answered. Refloat does not
	// delete that Cluster, and starts no drill while it exists.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	MisdirectedDrill string `json:"misdirectedDrill,omitempty"`
	// Active says which cluster serves the users of this one. The first failover sets it.
	//
	// +optional
	Active *ActiveRole `json:"active,omitempty"`
	// Primaries are the clusters from which a failover to this one was started, now or earlier.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=1024
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Primaries []string `json:"primaries,omitempty"`
	// StoreID identifies the recovery points and the kept Secrets of the cluster in the store. The first run derives it
	// from the UID of this record. The command refloat cluster restore sets that of an earlier cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=200
	StoreID string `json:"storeID,omitempty"`
	// KeptSecrets are the Secrets of which the store must have a copy.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	KeptSecrets []KeptSecret `json:"keptSecrets,omitempty"`
	// CAKeysSavedAt is the time of the copy of the cluster's CA keys in the store. With spec.cluster.ca: Keep, no
	// cluster is created if the store lacks that copy. It is unset if the last cluster got new keys that were not saved.
	//
	// +optional
	CAKeysSavedAt *metav1.Time `json:"caKeysSavedAt,omitempty"`
	// Compromise is set after an attack, for the compromised cluster and for its replacement. The command
	// refloat rebuild --compromised asks the controller to set it, and refloat cluster release to remove it.
	//
	// +optional
	Compromise *Compromise `json:"compromise,omitempty"`
	// Requests has digests of the names and UIDs of earlier runs, by operation. Refloat refuses a run
	// that is created again.
	//
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	Requests map[string]string `json:"requests,omitempty"`
}

// Plan returns the plan that had the cluster last; empty if none has had it.
func (s *ClusterRecordSpec) Plan() string {
	if len(s.Plans) == 0 {
		return ""
	}
	return s.Plans[0]
}

// SetPlan records whose cluster it is.
func (s *ClusterRecordSpec) SetPlan(plan string) {
	const maxFormer = 8
	former := slices.DeleteFunc(s.Plans, func(name string) bool { return name == plan })
	s.Plans = append([]string{plan}, former[:min(len(former), maxFormer)]...)
}

// SetClusterUID records which Cluster has the name. If it is another one, what was known of the last one is dropped.
func (s *ClusterRecordSpec) SetClusterUID(uid types.UID) {
	if s.Incarnation.UID != uid {
		s.Incarnation = KnownIncarnation{UID: uid}
	}
}

// IncarnationOf returns what is known of the Cluster with a UID. It is empty unless that Cluster had the name last.
func (s *ClusterRecordSpec) IncarnationOf(uid types.UID) KnownIncarnation {
	if s.Incarnation.UID != uid {
		return KnownIncarnation{}
	}
	return s.Incarnation
}

// KnownIncarnation is one Cluster object, with the runs that worked on it.
type KnownIncarnation struct {
	// UID of the Cluster object.
	//
	// +required
	UID types.UID `json:"uid"`
	// KubeSystemUID is the UID of the kube-system namespace in the cluster.
	//
	// +optional
	KubeSystemUID types.UID `json:"kubeSystemUID,omitempty"`
	// Run is the last run that verified the cluster. Until one has, it is the last run that tried. It is
	// empty for an imported cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// Recovered is true if a run has verified the cluster.
	//
	// +optional
	Recovered bool `json:"recovered,omitempty"`
	// Rebuilt is set if a Rebuild created and verified the cluster.
	//
	// +optional
	Rebuilt *RebuiltCluster `json:"rebuilt,omitempty"`
	// Suspended is set while GitOps is suspended in the cluster, because it was made from a recovery point.
	//
	// +optional
	Suspended *SuspendedCluster `json:"suspended,omitempty"`
	// Ledger lists the load balancers, volumes and other external resources of the cluster when it
	// was last read. They may be left over if the cluster dies.
	//
	// +optional
	Ledger *OutsideLedger `json:"ledger,omitempty"`
}

// FailedCommit is a commit that a rebuild or drill failed with.
type FailedCommit struct {
	// Commit is the full hash. It is empty after the drill of a second plan, which can have other manifests at that commit.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Digest identifies the manifests of the commit. Another commit can have the same.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest,omitempty"`
	// Tried has a digest for the run that failed, and one for each run from a recovery point that failed in its place.
	// It is that of the Cluster API manifests if the cluster did not start, and otherwise that of all manifests.
	// It is empty once another commit has come up.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	// +kubebuilder:validation:items:MaxLength=64
	Tried []string `json:"tried,omitempty"`
	// Run that failed.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run"`
	// ClusterUID is the UID of the Cluster that the last of these runs created.
	//
	// +optional
	ClusterUID types.UID `json:"clusterUID,omitempty"`
	// Message of the failure.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
	// FinishedAt is when the last of these runs ended.
	//
	// +required
	FinishedAt metav1.Time `json:"finishedAt"`
}

// MaxTried is the limit of FailedCommit.Tried, and so of the clusters that one rebuild creates.
const MaxTried = 4

// Has reports whether the failure is about this commit, or about the same manifests in another one.
func (f *FailedCommit) Has(commit, digest string) bool {
	return commit != "" && f.Commit == commit || digest != "" && f.Digest == digest
}

// IsAbout is Has for the inputs of a run. A recovery point can have the same commit with other charts or
// variables, so only its manifests count.
func (f *FailedCommit) IsAbout(pinned *PinnedInputs) bool {
	return f.Has(pinned.Commit, pinned.RebuildDigest) && (pinned.Point == "" || f.Digest == pinned.RebuildDigest)
}

// RebuiltCluster is a cluster that a Rebuild created and verified.
type RebuiltCluster struct {
	// Commit that the cluster was created from.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit"`
	// Digest of the rendered manifests of the commit.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Digest string `json:"digest,omitempty"`
	// ClusterDigest is the SHA-256 of the Cluster API manifests among them.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ClusterDigest string `json:"clusterDigest,omitempty"`
	// PlanDigest identifies the spec of the plan that the run used, apart from its teardown rules and its Git reference.
	//
	// +optional
	PlanDigest string `json:"planDigest,omitempty"`
	// Scheduled is true if a schedule created the run.
	//
	// +optional
	Scheduled bool `json:"scheduled,omitempty"`
	// Point is the recovery point that the cluster was created from instead of Git.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// At is when the cluster was verified.
	//
	// +required
	At metav1.Time `json:"at"`
}

// RecordedLeftover is an external resource that a deleted cluster may still use.
type RecordedLeftover struct {
	// Kind is LoadBalancer or Volume.
	//
	// +required
	// +kubebuilder:validation:MaxLength=32
	Kind string `json:"kind"`
	// ID is the address or the volume handle.
	//
	// +required
	// +kubebuilder:validation:MaxLength=512
	ID string `json:"id"`
	// Run that deleted the cluster.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run"`
	// LeftAt is when the run deleted the cluster, or found that it was gone.
	//
	// +required
	LeftAt metav1.MicroTime `json:"leftAt"`
}

// Compromise marks a cluster and its repository as not trusted. All runs then use a recovery point from before the attack,
// create new CA keys, and leave Flux and Argo CD suspended.
type Compromise struct {
	// Since is the earliest time at which the attack can have begun.
	//
	// +required
	Since metav1.Time `json:"since"`
	// Replacement is the name of the new cluster. The compromised one is kept as evidence, and a plan that names it can only be drilled.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=50
	Replacement string `json:"replacement"`
}

// ClusterRecordStatus is what schedules remember about a cluster. If it is lost, they continue with their next time.
type ClusterRecordStatus struct {
	// Schedules has an entry for each schedule and each plan of the cluster that it selects.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Schedules []ScheduleRecord `json:"schedules,omitempty"`
}

// Schedule returns what a schedule remembers about a plan; nil if nothing.
func (s ClusterRecordStatus) Schedule(name string, plan types.UID) *ScheduleRecord {
	for i := range s.Schedules {
		if entry := &s.Schedules[i]; entry.Name == name && entry.PlanUID == plan {
			return entry
		}
	}
	return nil
}

// RunIdentity identifies one run in the same namespace.
type RunIdentity struct {
	// Name of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9][-.a-z0-9]*$`
	Name string `json:"name"`
	// UID of the run, because names can be used again.
	//
	// +required
	UID types.UID `json:"uid"`
}

// ActiveRole is the active cluster, and the failover that is about to replace it.
type ActiveRole struct {
	ActiveStatus `json:",inline"`
	// Pending is a failover that has begun and not ended. The active cluster may be fenced already.
	//
	// +optional
	Pending PendingFailover `json:"pending,omitzero"`
}

// ActiveStatus says which cluster is active for a primary cluster. Refloat decides by the ClusterRecord.
// The status of the plan has a copy.
type ActiveStatus struct {
	// Plan is the plan of the active cluster.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan"`
	// Cluster is the name of the active cluster.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Cluster string `json:"cluster"`
	// Epoch increases with each failover, before a cluster is touched. A cluster with a lower epoch is not active.
	//
	// +required
	Epoch int64 `json:"epoch"`
	// Run is the name of the last failover that ended.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
}

// PendingFailover has what another run needs to complete or undo a failover.
type PendingFailover struct {
	// Plan is the plan of the cluster that takes over.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan"`
	// Cluster is the name of the cluster that takes over.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Cluster string `json:"cluster"`
	// Run is the run that began the failover.
	//
	// +required
	Run RunIdentity `json:"run"`
	// StartedAt is when that run started, or the one that it continued.
	//
	// +required
	StartedAt metav1.MicroTime `json:"startedAt"`
	// ClusterDigest identifies the Cluster API manifests of the cluster that takes over. It is empty if no run may
	// continue with that cluster, because it was replaced or deleted.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	ClusterDigest string `json:"clusterDigest,omitempty"`
	// ClusterUID is the UID of the Cluster that the failed run created or found.
	//
	// +optional
	ClusterUID types.UID `json:"clusterUID,omitempty"`
	// Stage says what became of the cluster that takes over.
	//
	// +optional
	Stage FailoverStage `json:"stage,omitempty"`
}

// FailoverStage says what an unfinished failover did to the cluster that takes over.
//
// +kubebuilder:validation:Enum=Begun;Unknown;Untouched;Touched;CommitFailed
type FailoverStage string

const (
	// StageBegun means that earlier runs left the cluster alone, and the last one has not recorded its end.
	StageBegun FailoverStage = "Begun"
	// StageUnknown means that an earlier run never recorded its end.
	StageUnknown FailoverStage = "Unknown"
	// StageUntouched means that all runs left the cluster alone.
	StageUntouched FailoverStage = "Untouched"
	// StageTouched means that a run may have created the cluster or sent users to it.
	StageTouched FailoverStage = "Touched"
	// StageCommitFailed means that the commit did not come up, and a policy may continue from a recovery point.
	StageCommitFailed FailoverStage = "CommitFailed"
)
