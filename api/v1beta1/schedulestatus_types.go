package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RecoveryScheduleStatus is the observed state of a schedule.
type RecoveryScheduleStatus struct {
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// Timetable is a digest of the times in the spec. Times before the last change do not count.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Timetable string `json:"timetable,omitempty"`
	// Since is when the current timetable took effect.
	//
	// +optional
	Since *metav1.MicroTime `json:"since,omitempty"`
	// Suspended is true if the schedule is paused.
	//
	// +optional
	Suspended bool `json:"suspended,omitempty"`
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
	// Last is a summary of the last time that the schedule handled.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Last string `json:"last,omitempty"`
	// Saved is the total time that clusters of the schedule were down.
	//
	// +optional
	Saved *metav1.Duration `json:"saved,omitempty"`
	// Plans of the schedule.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=5000
	Plans []ScheduledPlan `json:"plans,omitempty"`
	// Records are results that ten plans or more have in common.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=500
	Records []PlanRecord `json:"records,omitempty"`
}

// ScheduledPlan is the status of one plan of a schedule.
type ScheduledPlan struct {
	Name string `json:"name"`
	// UID of the plan, because names can be reused.
	UID types.UID `json:"uid"`
	// Since is when the schedule started to apply to the plan, if that was after the timetable took
	// effect.
	//
	// +optional
	Since *metav1.MicroTime `json:"since,omitempty"`
	// Postponed is a run that is delayed.
	//
	// +optional
	Postponed *Postponement `json:"postponed,omitempty"`
	// Record is the position, starting with 1, of the entry in records with the results of this
	// plan.
	//
	// +optional
	Record     int32 `json:"record,omitempty"`
	PlanRecord `json:",inline"`
}

// PlanRecord is the last result of each operation for a plan.
type PlanRecord struct {
	// Teardown is the last teardown that the schedule handled.
	//
	// +optional
	Teardown *HandledTime `json:"teardown,omitempty"`
	// Rebuild is the last rebuild that the schedule handled.
	//
	// +optional
	Rebuild *HandledTime `json:"rebuild,omitempty"`
	// Drill is the last drill that the schedule handled.
	//
	// +optional
	Drill *HandledTime `json:"drill,omitempty"`
	// Notified is the local time of the last teardown that users were notified of.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Notified string `json:"notified,omitempty"`
}

// HandledOutcome is the result of one time of a schedule.
//
// +kubebuilder:validation:Enum=Requested;Missed;Skipped;Superseded;Unchanged
type HandledOutcome string

// Results of one time of a schedule.
const (
	// OutcomeRequested means that a run was created.
	OutcomeRequested HandledOutcome = "Requested"
	// OutcomeMissed means that the run could not be created before its deadline.
	OutcomeMissed HandledOutcome = "Missed"
	// OutcomeSkipped means that a calendar or a hold prevented the run.
	OutcomeSkipped HandledOutcome = "Skipped"
	// OutcomeSuperseded means that a later time was due first.
	OutcomeSuperseded HandledOutcome = "Superseded"
	// OutcomeUnchanged means that the cluster was already up or down as required.
	OutcomeUnchanged HandledOutcome = "Unchanged"
)

// HandledTime is a time of the schedule and its result.
type HandledTime struct {
	// Nominal is the local time without an offset, such as 2026-03-29T02:30.
	//
	// +kubebuilder:validation:MaxLength=16
	Nominal string `json:"nominal"`
	// At is the instant of that time.
	At metav1.MicroTime `json:"at"`
	// Outcome is the result.
	Outcome HandledOutcome `json:"outcome"`
	// Run that was created. It is empty in entries for several plans.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// Attempts is the number of runs for this time.
	//
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Late is how long after this time the run was created. In entries for several plans, it is the
	// longest delay.
	//
	// +optional
	Late *metav1.Duration `json:"late,omitempty"`
	// Reason is Held or Snoozed if a user caused the result.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// Message explains the result, if needed.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message,omitempty"`
}

// Postponement is a run that is delayed.
type Postponement struct {
	Operation Direction `json:"operation"`
	// +kubebuilder:validation:MaxLength=16
	Nominal string `json:"nominal"`
	// Until is when Refloat checks again, at the latest.
	Until metav1.MicroTime `json:"until"`
	// Reason is Held or Snoozed if a user delayed the run.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// Message is what the run waits for.
	//
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message"`
}

// ScheduledTime identifies the schedule, and the time in it, that a run is for.
type ScheduledTime struct {
	// Name of the schedule, in the namespace of the run.
	//
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// UID of the schedule.
	UID types.UID `json:"uid"`
	// Skipped is set if the run repeats one whose commit did not come up. It uses the last verified recovery point.
	//
	// +optional
	Skipped *SkippedCommit `json:"skipped,omitempty"`
	// ChangedBy is the user who last changed the schedule. This user cannot approve the run.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	ChangedBy string `json:"changedBy,omitempty"`
	// EarlierAuthors last changed the schedule before a restore of the management cluster. They
	// cannot approve the run either.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=1024
	EarlierAuthors []string `json:"earlierAuthors,omitempty"`
	// Nominal is the local time without an offset, such as 2026-03-29T02:30.
	//
	// +kubebuilder:validation:MaxLength=16
	Nominal string `json:"nominal"`
	// Due is when the run must start.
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
