package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RecoveryScheduleStatus is the observed state of a schedule. What it did for each cluster is in the ClusterRecord.
type RecoveryScheduleStatus struct {
	// Conditions include Ready.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// ObservedGeneration is the generation of the spec that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Timetable is a digest of the times in the spec. Times before the last change do not count.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Timetable string `json:"timetable,omitempty"`
	// Since is when the current timetable took effect. It is empty while the schedule is suspended.
	//
	// +optional
	Since *metav1.MicroTime `json:"since,omitempty"`
	// PlanCount is the number of plans of the schedule.
	//
	// +optional
	PlanCount int32 `json:"planCount"`
	// NextTeardown is when the next cluster is deleted.
	//
	// +optional
	NextTeardown *metav1.Time `json:"nextTeardown,omitempty"`
	// NextRebuild is when the next rebuild is due.
	//
	// +optional
	NextRebuild *metav1.Time `json:"nextRebuild,omitempty"`
	// NextDrill is when the next drill is due.
	//
	// +optional
	NextDrill *metav1.Time `json:"nextDrill,omitempty"`
}

// ScheduleRecord is what one schedule remembers about one plan of a cluster.
type ScheduleRecord struct {
	// Name of the schedule.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// PlanUID identifies the plan. The next plan of the cluster continues with this entry.
	//
	// +required
	PlanUID types.UID `json:"planUID"`
	// Since is when the schedule began to apply to the plan. Earlier times do not count.
	//
	// +required
	Since metav1.MicroTime `json:"since"`
	// Transitions has the last time that was handled for each operation, and a time that is postponed.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Transitions []Transition `json:"transitions,omitempty"`
	// Notified is the local time of the last teardown that users were notified of.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Notified string `json:"notified,omitempty"`
	// State is how the last run that changed the cluster left it.
	//
	// +optional
	State ClusterState `json:"state,omitempty"`
	// ChangedAt is when that run finished.
	//
	// +optional
	ChangedAt metav1.MicroTime `json:"changedAt,omitzero"`
	// Saved is how long the cluster was down in total. A night counts when the cluster returns.
	//
	// +optional
	Saved metav1.Duration `json:"saved,omitzero"`
	// RecoveryTimes are the durations of the last rebuilds and drills without their waits for users, the latest first.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	RecoveryTimes []metav1.Duration `json:"recoveryTimes,omitempty"`
	// MeasuredAt is when the latest of these runs finished.
	//
	// +optional
	MeasuredAt metav1.MicroTime `json:"measuredAt,omitzero"`
}

// ClusterState is the state of a cluster as schedules see it. A cluster is Broken if its last rebuild failed.
//
// +kubebuilder:validation:Enum=Up;Down;Broken
type ClusterState string

// TransitionOutcome is what a schedule did about one of its times.
//
// +kubebuilder:validation:Enum=Requested;Postponed;Missed;Skipped;Superseded;Unchanged
type TransitionOutcome string

// What a schedule can do about one of its times.
const (
	// OutcomeRequested means that a run was created.
	OutcomeRequested TransitionOutcome = "Requested"
	// OutcomePostponed means that the time is due and waits.
	OutcomePostponed TransitionOutcome = "Postponed"
	// OutcomeMissed means that the run could not start before its deadline.
	OutcomeMissed TransitionOutcome = "Missed"
	// OutcomeSkipped means that a calendar or a hold prevented the run.
	OutcomeSkipped TransitionOutcome = "Skipped"
	// OutcomeSuperseded means that a later time was due first.
	OutcomeSuperseded TransitionOutcome = "Superseded"
	// OutcomeUnchanged means that the cluster was already up or down as required.
	OutcomeUnchanged TransitionOutcome = "Unchanged"
)

// TransitionResult is how the run of a scheduled time ended.
//
// +kubebuilder:validation:Enum=Succeeded;TooSlow;DataTooOld;Failed;Yielded;Aborted
type TransitionResult string

// How the run of a scheduled time can end.
const (
	TransitionSucceeded TransitionResult = "Succeeded"
	// TransitionTooSlow means that a drill missed the RTO.
	TransitionTooSlow TransitionResult = "TooSlow"
	// TransitionDataTooOld means that a drill missed the RPO.
	TransitionDataTooOld TransitionResult = "DataTooOld"
	// TransitionFailed means that the run started and failed. A rebuild is tried again.
	TransitionFailed TransitionResult = "Failed"
	// TransitionYielded means that the run gave way to a hold or to a recovery point. Another run makes up for it.
	TransitionYielded TransitionResult = "Yielded"
	// TransitionAborted means that the run was refused, or that a user stopped it.
	TransitionAborted TransitionResult = "Aborted"
)

// Transition is a time of a schedule and what became of it.
type Transition struct {
	// Operation that was due.
	//
	// +required
	Operation Direction `json:"operation"`
	// Nominal is the local time without an offset, such as 2026-03-29T02:30.
	//
	// +required
	// +kubebuilder:validation:MaxLength=16
	Nominal string `json:"nominal"`
	// At is the instant of that time.
	//
	// +required
	At metav1.MicroTime `json:"at"`
	// Outcome is what the schedule did.
	//
	// +required
	Outcome TransitionOutcome `json:"outcome"`
	// Reason is Held or Snoozed if a user caused the outcome, and WouldLose if the run refused to lose something.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// Message explains the outcome, if needed.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message,omitempty"`
	// Until is when Refloat checks a postponed time again, at the latest.
	//
	// +optional
	Until metav1.MicroTime `json:"until,omitzero"`
	// Attempts is the number of runs for this time.
	//
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Run is the last of these runs.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// Result is how the run ended. It is empty until then.
	//
	// +optional
	Result TransitionResult `json:"result,omitempty"`
	// StartedAt is when the finished run started.
	//
	// +optional
	StartedAt metav1.MicroTime `json:"startedAt,omitzero"`
	// FinishedAt is when the run ended.
	//
	// +optional
	FinishedAt metav1.MicroTime `json:"finishedAt,omitzero"`
	// Commit is the one that the finished run used, or that it was told to skip.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// FallbackCause is why that commit did not come up. If it is set, further runs for this time use a recovery point instead.
	//
	// +optional
	FallbackCause string `json:"fallbackCause,omitempty"`
}

// ScheduledTime identifies the schedule, and the time in it, that a run is for.
type ScheduledTime struct {
	// Name of the schedule, in the namespace of the run.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// UID of the schedule.
	//
	// +required
	UID types.UID `json:"uid"`
	// Authors cannot approve the run. The first last changed the schedule. The others did so before a restore of the
	// management cluster, or chose the time with refloat wake --for. If the first is unknown, the list is empty and no one
	// can approve the run.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=17
	// +kubebuilder:validation:items:MaxLength=1024
	Authors []string `json:"authors,omitempty"`
	// Nominal is the local time without an offset, such as 2026-03-29T02:30.
	//
	// +required
	// +kubebuilder:validation:MaxLength=16
	Nominal string `json:"nominal"`
	// Due is when the run must start.
	//
	// +required
	Due metav1.MicroTime `json:"due"`
	// StartBy is the latest start. The default is one day after the run's creation.
	//
	// +optional
	StartBy *metav1.MicroTime `json:"startBy,omitempty"`
	// Timetable is a digest. If the timetable of the schedule changes, the run ends.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Timetable string `json:"timetable,omitempty"`
	// ReadyBy is when the cluster must be verified.
	//
	// +optional
	ReadyBy *metav1.Time `json:"readyBy,omitempty"`
	// Concurrency is the maximum number of runs of the schedule at the same time. 0 means no limit.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	Concurrency int32 `json:"concurrency,omitempty"`
	// Priority of the run in the queue. Runs with a higher priority start first.
	//
	// +optional
	Priority int32 `json:"priority,omitempty"`
}
