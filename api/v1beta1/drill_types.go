package v1beta1

// DrillPolicy sets what a drill changes and may connect to. By default, a drill disables everything
// in the workloads that could affect production, such as DNS records, alerts and load balancers.
//
// +kubebuilder:validation:XValidation:rule="!has(self.profile) || self.profile != 'None' || !has(self.overrides) && !has(self.egress)",message="profile None does not change the manifests; remove overrides and egress"
type DrillPolicy struct {
	// Profile is Quarantine (disable everything that could affect production) or None (apply the
	// workloads unchanged).
	//
	// +optional
	// +kubebuilder:default=Quarantine
	Profile DrillProfile `json:"profile,omitempty"`
	// Overrides sets how a drill treats single objects. For example, it can disable a controller of
	// your own that writes to a cloud. If several entries match an object, only the first one
	// applies.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Overrides []DrillOverride `json:"overrides,omitempty"`
	// Egress sets what the pods of a drill may connect to outside of their cluster.
	//
	// +optional
	Egress *DrillEgress `json:"egress,omitempty"`
	// Variables replace or add to cluster.variables in a drill, for example to give it a free address.
	//
	// +optional
	// +kubebuilder:validation:MaxProperties=128
	// +kubebuilder:validation:XValidation:rule="!('CLUSTER_NAME' in self) && !('NAMESPACE' in self)",message="Refloat sets CLUSTER_NAME and NAMESPACE; remove them"
	Variables map[string]string `json:"variables,omitempty"`
	// Patches change the Cluster API manifests for a drill, in order. Each must match an object.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Patches []DrillPatch `json:"patches,omitempty"`
}

// DrillPatch changes the Cluster API manifests for a drill. To and patch can use ${CLUSTER_NAME}.
//
// +kubebuilder:validation:XValidation:rule="has(self.from) == has(self.to) && has(self.from) != has(self.patch)",message="set either from and to, or patch"
// +kubebuilder:validation:XValidation:rule="!has(self.patch) || has(self.target)",message="patch requires a target"
type DrillPatch struct {
	// Target selects objects by their names in the live cluster. The default is all objects.
	//
	// +optional
	Target *ObjectPattern `json:"target,omitempty"`
	// From is an address or a name. It is replaced wherever it occurs as a whole, also in files for nodes.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	From string `json:"from,omitempty"`
	// To replaces from.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	To string `json:"to,omitempty"`
	// Patch is a JSON merge patch (a map) or a JSON patch (a list), written as YAML or JSON.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Patch string `json:"patch,omitempty"`
}

// DrillProfile sets how a drill changes the workloads.
//
// +kubebuilder:validation:Enum=Quarantine;None
type DrillProfile string

const (
	// ProfileQuarantine disables everything that could affect systems outside of the cluster.
	ProfileQuarantine DrillProfile = "Quarantine"
	// ProfileNone applies the workloads unchanged.
	ProfileNone DrillProfile = "None"
)

// DrillOverride selects objects and sets how a drill treats them.
//
// +kubebuilder:validation:XValidation:rule="self.action != 'Keep' || has(self.reason)",message="action Keep requires a reason"
type DrillOverride struct {
	ObjectPattern `json:",inline"`
	// Action is Keep (apply the objects unchanged), ScaleToZero (run no pods), Suspend (set
	// spec.suspend) or Omit (leave the objects out).
	//
	// +required
	Action DrillAction `json:"action"`
	// Reason is stored in the report. Keep requires a reason.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}

// DrillAction is how a drill treats an object.
//
// +kubebuilder:validation:Enum=Keep;ScaleToZero;Suspend;Omit
type DrillAction string

const (
	// DrillKeep applies the object unchanged.
	DrillKeep DrillAction = "Keep"
	// DrillScaleToZero applies the object, but runs no pods.
	DrillScaleToZero DrillAction = "ScaleToZero"
	// DrillSuspend sets spec.suspend.
	DrillSuspend DrillAction = "Suspend"
	// DrillOmit leaves the object out.
	DrillOmit DrillAction = "Omit"
)

// DrillEgress sets what the pods of a drill may connect to.
//
// +kubebuilder:validation:XValidation:rule="!has(self.policy) || self.policy != 'Allow' || !has(self.allow)",message="policy Allow already permits all connections; remove allow"
type DrillEgress struct {
	// Policy is Deny or Allow. Deny adds a NetworkPolicy to every namespace in the repository. It
	// works only if the network of the cluster enforces NetworkPolicies.
	//
	// +optional
	// +kubebuilder:default=Deny
	Policy DrillEgressRule `json:"policy,omitempty"`
	// Allow lists destinations outside of the cluster that pods may connect to although policy is
	// Deny.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Allow []DrillDestination `json:"allow,omitempty"`
}

// DrillEgressRule is Deny or Allow.
//
// +kubebuilder:validation:Enum=Deny;Allow
type DrillEgressRule string

const (
	// EgressDeny blocks connections from pods to destinations outside of their cluster.
	EgressDeny DrillEgressRule = "Deny"
	// EgressAllow adds no NetworkPolicies.
	EgressAllow DrillEgressRule = "Allow"
)

// DrillDestination is a destination outside of the cluster.
type DrillDestination struct {
	// CIDR of the destination, such as 10.20.0.0/16.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^([0-9]{1,3}([.][0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)/[0-9]{1,3}$`
	CIDR string `json:"cidr"`
	// Ports lists the allowed TCP ports. The default is every port.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:Minimum=1
	// +kubebuilder:validation:items:Maximum=65535
	Ports []int32 `json:"ports,omitempty"`
}

// DrillOutcome is the result of a drill.
//
// +kubebuilder:validation:Enum=Succeeded;Missed;Failed;Interrupted
type DrillOutcome string

const (
	// DrillSucceeded means that the cluster was verified in time, if the plan has an objective.
	DrillSucceeded DrillOutcome = "Succeeded"
	// DrillMissed means that the cluster was verified, but missed the objective for the time or for the data.
	DrillMissed DrillOutcome = "Missed"
	// DrillFailed means that the cluster was not verified or not deleted.
	DrillFailed DrillOutcome = "Failed"
	// DrillInterrupted means that a more urgent run or a user ended the drill. It proves nothing
	// about the plan.
	DrillInterrupted DrillOutcome = "Interrupted"
)
