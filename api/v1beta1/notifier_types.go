package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Notifier sends events about the plans of its namespace to one receiver, such as a Slack channel.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:categories=dr
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Last sent",type=date,JSONPath=`.status.lastSentAt`
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type Notifier struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec sets the receiver and the events that it gets. Without planRef, planSelector and scheduleRef, it gets the
	// events of all plans in the namespace.
	//
	// +required
	Spec NotifierSpec `json:"spec"`
	// Status records what the receiver got, so that a restarted controller does not repeat it.
	//
	// +optional
	Status NotifierStatus `json:"status,omitzero"`
}

// NotifierList is a list of notifiers.
//
// +kubebuilder:object:root=true
type NotifierList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Notifier `json:"items"`
}

// NotifierSpec sets the receiver and the events that it gets. Without planRef, planSelector and
// scheduleRef, it gets the events of all plans in the namespace.
//
// +kubebuilder:validation:XValidation:rule="[has(self.planRef), has(self.planSelector), has(self.scheduleRef)].filter(x, x).size() <= 1",message="set at most one of planRef, planSelector and scheduleRef"
// +kubebuilder:validation:XValidation:rule="(self.type == 'Email') == has(self.email)",message="type Email requires email; other types do not allow it"
// +kubebuilder:validation:XValidation:rule="!has(self.events) || !('Watchdog' in self.events) || self.type in ['Alertmanager', 'Webhook']",message="only the types Alertmanager and Webhook can get the event Watchdog"
type NotifierSpec struct {
	// Type is the kind of receiver.
	//
	// +required
	Type ReceiverType `json:"type"`
	// SecretRef names a Secret with the url of the receiver and its credentials. PagerDuty needs
	// routingKey instead of url, and a Webhook also needs the key that signs its requests.
	//
	// +required
	SecretRef LocalSecretReference `json:"secretRef"`
	// Email sets the sender and the recipients for type Email.
	//
	// +optional
	Email *EmailAddresses `json:"email,omitempty"`
	// Events to send. The default is all of them, but without Watchdog, and without TeardownNear and Switched for PagerDuty.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Events []EventType `json:"events,omitempty"`
	// PlanRef limits the events to one plan.
	//
	// +optional
	PlanRef *PlanReference `json:"planRef,omitempty"`
	// PlanSelector limits the events to the plans with these labels.
	//
	// +optional
	PlanSelector *metav1.LabelSelector `json:"planSelector,omitempty"`
	// ScheduleRef limits the events to the plans of one schedule.
	//
	// +optional
	ScheduleRef *ScheduleReference `json:"scheduleRef,omitempty"`
}

// ScheduleReference names a schedule in the same namespace.
type ScheduleReference struct {
	// Name of the schedule.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// ReceiverType is a kind of receiver.
//
// +kubebuilder:validation:Enum=Slack;Teams;PagerDuty;Alertmanager;Webhook;Email
type ReceiverType string

// Kinds of receivers.
const (
	ReceiverSlack        ReceiverType = "Slack"
	ReceiverTeams        ReceiverType = "Teams"
	ReceiverPagerDuty    ReceiverType = "PagerDuty"
	ReceiverAlertmanager ReceiverType = "Alertmanager"
	ReceiverWebhook      ReceiverType = "Webhook"
	ReceiverEmail        ReceiverType = "Email"
)

// EmailAddresses are the sender and the recipients of an email.
type EmailAddresses struct {
	// From is the sender, such as refloat@example.com.
	//
	// +required
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=254
	From string `json:"from"`
	// To lists the recipients.
	//
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=254
	To []string `json:"to"`
}

// EventType is a kind of event that a Notifier sends.
//
// +kubebuilder:validation:Enum=Outage;ApprovalWaiting;RunFailed;FellBack;NotAsBefore;Unrecoverable;RebuildLate;DrillMissed;TeardownNear;Switched;Watchdog
type EventType string

const (
	// EventOutage means that a FailoverPolicy counts a cluster as dead.
	EventOutage EventType = "Outage"
	// EventApprovalWaiting means that a run, such as the proposal of a policy, waits for approval.
	EventApprovalWaiting EventType = "ApprovalWaiting"
	// EventRunFailed means that a run failed or was refused.
	EventRunFailed EventType = "RunFailed"
	// EventFellBack means that a run uses a recovery point, because it cannot use the current commit.
	EventFellBack EventType = "FellBack"
	// EventNotAsBefore means that a new cluster or the copy of a drill lacks something that ran before, and no commit explains it.
	EventNotAsBefore EventType = "NotAsBefore"
	// EventUnrecoverable means that the cluster of a plan could not be rebuilt from its current commit, or that
	// the plan in spec.planRef of a failover policy does not exist.
	EventUnrecoverable EventType = "Unrecoverable"
	// EventRebuildLate means that a cluster is not ready in time, or a schedule missed its rebuild.
	EventRebuildLate EventType = "RebuildLate"
	// EventDrillMissed means that a scheduled drill did not start, or a drill missed its objective.
	EventDrillMissed EventType = "DrillMissed"
	// EventTeardownNear means that a schedule is about to delete a cluster.
	EventTeardownNear EventType = "TeardownNear"
	// EventSwitched means that a failover or failback has made another cluster the active one.
	EventSwitched EventType = "Switched"
	// EventWatchdog is sent every minute, so that the receiver can raise an alarm when Refloat is silent.
	EventWatchdog EventType = "Watchdog"
)

// NotifierStatus records what the receiver got, so that a restarted controller does not repeat it.
type NotifierStatus struct {
	// Conditions include Ready.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=8
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// ObservedGeneration is the generation of the spec that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// LastSentAt is when the receiver last accepted a notification.
	//
	// +optional
	LastSentAt *metav1.Time `json:"lastSentAt,omitempty"`
	// RetryAt is when Refloat tries again if the last attempt did not succeed.
	//
	// +optional
	RetryAt *metav1.Time `json:"retryAt,omitempty"`
	// Sent lists the IDs of the current events that the receiver accepted.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20000
	// +kubebuilder:validation:items:MaxLength=16
	Sent []string `json:"sent,omitempty"`
	// Open lists the sent events that get a second notification when they end.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	Open []OpenEvent `json:"open,omitempty"`
}

// OpenEvent is an event whose end the receiver does not know yet.
type OpenEvent struct {
	// ID of the event.
	//
	// +required
	// +kubebuilder:validation:MaxLength=16
	ID string `json:"id"`
	// Type of the event.
	//
	// +required
	Type EventType `json:"type"`
	// Severity with which the event was sent.
	//
	// +required
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity"`
	// Plan that the event is about.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan"`
	// Since is when the event began.
	//
	// +required
	Since metav1.Time `json:"since"`
}
