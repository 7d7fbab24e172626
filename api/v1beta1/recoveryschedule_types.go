package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RecoverySchedule deletes clusters at set times and rebuilds them before they are needed.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rsched,categories=dr
// +kubebuilder:printcolumn:name="Zone",type=string,JSONPath=`.spec.timeZone`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Suspended",type=boolean,JSONPath=`.spec.suspend`
// +kubebuilder:printcolumn:name="Plans",type=integer,JSONPath=`.status.planCount`
// +kubebuilder:printcolumn:name="Next teardown",type=string,JSONPath=`.status.nextTeardown`
// +kubebuilder:printcolumn:name="Next rebuild",type=string,JSONPath=`.status.nextRebuild`
// +kubebuilder:printcolumn:name="Next drill",type=string,JSONPath=`.status.nextDrill`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type RecoverySchedule struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec sets when the clusters of the selected plans are deleted, rebuilt and drilled. A manual change of a cluster
	// remains until the next time in the schedule.
	//
	// +required
	Spec RecoveryScheduleSpec `json:"spec"`
	// Status is the observed state of a schedule. What it did for each cluster is in the ClusterRecord.
	//
	// +optional
	Status RecoveryScheduleStatus `json:"status,omitzero"`
}

// RecoveryScheduleList is a list of schedules.
//
// +kubebuilder:object:root=true
type RecoveryScheduleList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RecoverySchedule `json:"items"`
}

// RecoveryScheduleSpec sets when the clusters of the selected plans are deleted, rebuilt and
// drilled. A manual change of a cluster remains until the next time in the schedule.
//
// +kubebuilder:validation:XValidation:rule="has(self.planRef) != has(self.planSelector)",message="set either planRef or planSelector"
// +kubebuilder:validation:XValidation:rule="has(self.teardown) || has(self.rebuild) || has(self.drill)",message="set at least one of teardown, rebuild and drill"
// +kubebuilder:validation:XValidation:rule="!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.cron) || self.teardown.cron != self.rebuild.cron",message="teardown and rebuild are at the same time"
// +kubebuilder:validation:XValidation:rule="!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.readyBy) || self.teardown.cron != self.rebuild.readyBy",message="teardown.cron and rebuild.readyBy are at the same time"
// +kubebuilder:validation:XValidation:rule="!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.replace) || !self.rebuild.replace",message="rebuild.replace is for schedules without a teardown; remove one of them"
type RecoveryScheduleSpec struct {
	// PlanRef names one plan in the namespace of the schedule. Use either planRef or planSelector.
	//
	// +optional
	PlanRef *PlanReference `json:"planRef,omitempty"`
	// PlanSelector selects up to 5,000 plans in the namespace of the schedule by their labels.
	//
	// +optional
	PlanSelector *metav1.LabelSelector `json:"planSelector,omitempty"`
	// TimeZone is the IANA time zone of all times in the schedule, such as Europe/Rome.
	//
	// +optional
	// +kubebuilder:default=UTC
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$') && self != 'Local' && timestamp('2020-01-01T00:00:00Z').getHours(self) >= 0",message="is not the name of an IANA time zone such as Europe/Rome"
	TimeZone string `json:"timeZone,omitempty"`
	// Teardown sets when the clusters are deleted.
	//
	// +optional
	Teardown *TeardownTimes `json:"teardown,omitempty"`
	// Rebuild sets when the clusters are rebuilt.
	//
	// +optional
	Rebuild *RebuildTimes `json:"rebuild,omitempty"`
	// Drill sets when the plans are drilled on temporary clusters.
	//
	// +optional
	Drill *DrillTimes `json:"drill,omitempty"`
	// Calendar lists holidays on which some operations are skipped.
	//
	// +optional
	Calendar *ExceptionCalendar `json:"calendar,omitempty"`
	// StartingDeadline is how late a run that deletes a running cluster may start, for example after the
	// controller was down. A hold or use of the cluster extends it. It does not apply to a rebuild
	// of a cluster that is down or broken, which can start until the next teardown is due.
	//
	// +optional
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1m') && self <= duration('12h')",message="must be between 1m and 12h"
	StartingDeadline *Duration `json:"startingDeadline,omitempty"`
	// Suspend pauses the schedule. Refloat does not catch up on times that pass meanwhile.
	//
	// +optional
	Suspend bool `json:"suspend,omitempty"`
	// Concurrency is the maximum number of runs of this schedule at the same time. Other runs wait
	// in a queue. 0 means no limit.
	//
	// +optional
	// +kubebuilder:default=20
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10000
	Concurrency *int32 `json:"concurrency,omitempty"`
	// Jitter spreads the runs of several plans over this time.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('6h')",message="must be between 0s and 6h"
	Jitter *Duration `json:"jitter,omitempty"`
	// Priority of the runs in the queue. Runs with a higher priority start first.
	//
	// +optional
	// +kubebuilder:validation:Minimum=-1000
	// +kubebuilder:validation:Maximum=1000
	Priority int32 `json:"priority,omitempty"`
}

// CronExpression has five fields: minute, hour, day of the month, month, weekday. It can also be a
// list of times, such as "Mon-Thu 20:00, Fri 23:00".
//
// +kubebuilder:validation:MaxLength=256
// +kubebuilder:validation:XValidation:rule="!self.contains('TZ=')",message="contains a time zone; set spec.timeZone instead"
// +kubebuilder:validation:XValidation:rule="!self.startsWith('@every')",message="@every is not supported, because it has no fixed times; use five fields: minute hour day-of-month month weekday"
// +kubebuilder:validation:XValidation:rule="self.contains(':') || self.contains('TZ=') || self.startsWith('@') || self.matches('^ *[^ ]+( +[^ ]+){4} *$')",message="must have five fields: minute hour day-of-month month weekday"
// +kubebuilder:validation:XValidation:rule="self.contains(':') || self.contains('TZ=') || self.startsWith('@every') || !self.startsWith('@') && !self.matches('^ *[^ ]+( +[^ ]+){4} *$') || self.matches('^ *(?:@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)|(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?(?:,(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?)* +(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?(?:,(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?)* +(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?(?:,(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?)* +(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?(?:,(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?)* +(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?(?:,(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?)*) *$')",message="has an invalid field or name. Use minute 0-59, hour 0-23, day 1-31, month 1-12 or jan-dec, weekday 0-7 or sun-sat, or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly, @annually"
// +kubebuilder:validation:XValidation:rule="self.contains(':') || self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r, int(r.split('-')[0]) <= int(r.split('-')[1])) && self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r, 'jan feb mar apr may jun jul aug sep oct nov dec sun mon tue wed thu fri sat'.indexOf(r.substring(0, 3)) <= 'jan feb mar apr may jun jul aug sep oct nov dec --- mon tue wed thu fri sat sun'.indexOf(r.substring(4)))",message="has a range that runs backwards, such as 5-1; use two ranges"
// +kubebuilder:validation:XValidation:rule="!self.matches('^ *[^ ]+ +[^ ]+ +3[01](?:-31)?(?:,3[01](?:-31)?)* +(?:0?2|(?i:feb))(?:,(?:0?2|(?i:feb)))* +[*?] *$') && !self.matches('^ *[^ ]+ +[^ ]+ +31 +(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov))(?:,(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov)))* +[*?] *$')",message="never fires: the month has no such day"
// +kubebuilder:validation:XValidation:rule="!self.contains(':') || (self + ',').matches('(?i)^(?: *(?:(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?(?:, *(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?)* +)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9] *,)+$')",message="is not a list of times such as Mon-Thu 20:00, Fri 23:00"
type CronExpression string

// TeardownTimes sets when clusters are deleted.
type TeardownTimes struct {
	// Cron is when to delete the clusters: "0 20 * * 1-5", or a list such as "Mon-Thu 20:00, Fri 23:00".
	//
	// +required
	Cron CronExpression `json:"cron"`
	// Notice is how long before a teardown the plan gets an Event, which notifiers send as TeardownNear. 0s disables it.
	//
	// +optional
	// +kubebuilder:default="15m"
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('24h')",message="must be between 0s and 24h"
	Notice *Duration `json:"notice,omitempty"`
	// InUse delays the teardown of a cluster that is in use.
	//
	// +optional
	InUse *InUsePolicy `json:"inUse,omitempty"`
	// MaxSnooze is the maximum time for which snoozes and wakes delay a teardown. Other holds have no limit.
	//
	// +optional
	// +kubebuilder:default="12h"
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('168h')",message="must be between 0s and 7d"
	MaxSnooze *Duration `json:"maxSnooze,omitempty"`
}

// InUsePolicy sets when a cluster counts as in use. Set at least one of jobs, leases and
// writesWithin.
//
// +kubebuilder:validation:XValidation:rule="has(self.jobs) && self.jobs || has(self.leases) && self.leases || has(self.writesWithin)",message="set at least one of jobs, leases and writesWithin"
type InUsePolicy struct {
	// Jobs with running pods count as use.
	//
	// +optional
	Jobs bool `json:"jobs,omitempty"`
	// Leases with the label refloat.dev/in-use count as use until they expire.
	//
	// +optional
	Leases bool `json:"leases,omitempty"`
	// WritesWithin counts a cluster as in use if a user changed an object within this time, for example with kubectl.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s')",message="must be a duration such as 30m or 24h"
	WritesWithin *Duration `json:"writesWithin,omitempty"`
	// Postpone is how long to wait before Refloat checks again.
	//
	// +optional
	// +kubebuilder:default="15m"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1m') && self <= duration('24h')",message="must be between 1m and 24h"
	Postpone *Duration `json:"postpone,omitempty"`
	// AtMost limits the total delay. Then the cluster is deleted even if it is in use.
	//
	// +optional
	// +kubebuilder:default="3h"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1m') && self <= duration('168h')",message="must be between 1m and 7d"
	AtMost *Duration `json:"atMost,omitempty"`
}

// RebuildTimes sets when clusters are rebuilt. A rebuild starts clusters that are down, and does not
// change running ones. A rebuild that leaves no working cluster is tried three times.
//
// +kubebuilder:validation:XValidation:rule="has(self.cron) != has(self.readyBy)",message="set either cron (when to start) or readyBy (when to be ready)"
type RebuildTimes struct {
	// Cron is when to start the rebuild. Use either cron or readyBy.
	//
	// +optional
	Cron CronExpression `json:"cron,omitempty"`
	// ReadyBy is when the cluster must be ready. Refloat starts earlier by the margin and by the
	// time that 9 of 10 recent rebuilds and drills of the plan took.
	//
	// +optional
	ReadyBy CronExpression `json:"readyBy,omitempty"`
	// Margin is added to the expected duration if readyBy is set.
	//
	// +optional
	// +kubebuilder:default="5m"
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('12h')",message="must be between 0s and 12h"
	Margin *Duration `json:"margin,omitempty"`
	// Expected is the duration of a rebuild, used until Refloat has measured one. The default is
	// the recovery time objective of the plan, or 30 minutes without one.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('24h')",message="must be longer than 0s and at most 24h"
	Expected *Duration `json:"expected,omitempty"`
	// Replace also deletes and recreates clusters that are running. It is for schedules without a teardown.
	//
	// +optional
	Replace bool `json:"replace,omitempty"`
}

// DrillTimes sets when plans are drilled. Holds do not stop drills, because drills do not change
// existing clusters. More urgent runs start first and end a drill that blocks them. A drill starts at
// most twelve hours late.
type DrillTimes struct {
	// Cron is when to start the drills: minute, hour, day of the month, month, weekday.
	//
	// +required
	Cron CronExpression `json:"cron"`
}

// Direction is an operation that a schedule can start: Teardown, Rebuild or Drill.
//
// +kubebuilder:validation:Enum=Rebuild;Teardown;Drill
type Direction string

// Operations that a schedule can start.
const (
	DirectionTeardown Direction = Direction(OperationTeardown)
	DirectionRebuild  Direction = Direction(OperationRebuild)
	DirectionDrill    Direction = Direction(OperationDrill)
)

// ExceptionCalendar is an iCalendar file (RFC 5545). Refloat skips times that fall into one of its
// events.
//
// +kubebuilder:validation:XValidation:rule="has(self.exceptConfigMapRef) != has(self.url)",message="set either exceptConfigMapRef or url"
type ExceptionCalendar struct {
	// ExceptConfigMapRef names a ConfigMap in the namespace of the schedule, and the key with the
	// calendar.
	//
	// +optional
	ExceptConfigMapRef *ConfigMapKeyReference `json:"exceptConfigMapRef,omitempty"`
	// URL of a calendar, fetched every six hours. If it cannot be fetched, Refloat uses the last copy.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^https?://[^ ]+$')",message="must start with https:// or http://"
	URL string `json:"url,omitempty"`
	// Skips lists the operations that are skipped during events of the calendar.
	//
	// +optional
	// +listType=set
	// +kubebuilder:default={Rebuild}
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=3
	Skips []Direction `json:"skips,omitempty"`
}

// ConfigMapKeyReference names a key of a ConfigMap in the same namespace.
type ConfigMapKeyReference struct {
	// Name of the ConfigMap.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// Key in the ConfigMap.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key"`
}
