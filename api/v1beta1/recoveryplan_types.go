package v1beta1

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
)

// RecoveryPlan describes one cluster: how to create it through Cluster API, and the manifests in
// Git that it must match.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rplan,categories=dr
// +kubebuilder:selectablefield:JSONPath=`.spec.cluster.name`
// +kubebuilder:selectablefield:JSONPath=`.spec.cluster.managementClusterSecretRef.name`
// +kubebuilder:selectablefield:JSONPath=`.status.active.cluster`
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.cluster.name`
// +kubebuilder:printcolumn:name="Rendered",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Recoverable",type=string,JSONPath=`.status.conditions[?(@.type=="Recoverable")].status`
// +kubebuilder:printcolumn:name="Last run",type=string,JSONPath=`.status.lastRuns[0].name`
// +kubebuilder:printcolumn:name="Result",type=string,JSONPath=`.status.lastRuns[0].result`
// +kubebuilder:printcolumn:name="Recovery time",type=string,JSONPath=`.status.lastRuns[0].recoveryTime`
// +kubebuilder:printcolumn:name="Active",type=string,JSONPath=`.status.active.plan`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="!has(self.spec.after) || self.spec.after.all(p, p.name != self.metadata.name)",message="a plan cannot wait for itself; remove its name from spec.after"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.status) || !has(oldSelf.status.compromise) || self.spec.cluster.name == oldSelf.spec.cluster.name && has(self.spec.cluster.nameInGit) == has(oldSelf.spec.cluster.nameInGit) || self.spec.cluster.name == oldSelf.status.compromise.replacement && has(self.spec.cluster.nameInGit) && self.spec.cluster.nameInGit != self.spec.cluster.name",message="the plan is marked as compromised, and its old cluster is kept as evidence. Until refloat cluster release, spec.cluster.name must be status.compromise.replacement, and spec.cluster.nameInGit the name in the manifests"
type RecoveryPlan struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec describes the cluster and the rules for its runs. A run copies the spec when it starts, so later edits do not
	// affect it.
	//
	// +required
	Spec RecoveryPlanSpec `json:"spec"`
	// Status is the observed state of a plan.
	//
	// +optional
	Status RecoveryPlanStatus `json:"status,omitzero"`
}

// CompromisedSince returns the time of the plan's mark; nil if its status has none.
func (p *RecoveryPlan) CompromisedSince() *metav1.Time {
	if p.Status.Compromise == nil {
		return nil
	}
	return p.Status.Compromise.Since.DeepCopy()
}

// RecoveryPlanList is a list of plans.
//
// +kubebuilder:object:root=true
type RecoveryPlanList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RecoveryPlan `json:"items"`
}

// RecoveryPlanSpec describes the cluster and the rules for its runs. A run copies the spec when it
// starts, so later edits do not affect it.
//
// +kubebuilder:validation:XValidation:rule="!has(self.data) || !has(self.teardown) || !has(self.teardown.drain) || !has(self.teardown.drain.policy) || self.teardown.drain.policy != 'Skip'",message="the last backup is a part of the drain, so spec.data cannot be used with teardown.drain.policy Skip"
// +kubebuilder:validation:XValidation:rule="has(self.data) || !has(self.objective) || !has(self.objective.lostWrites)",message="objective.lostWrites is measured when a run restores data, so it needs spec.data"
type RecoveryPlanSpec struct {
	// Source is the Git repository with the Cluster API manifests and the workloads of the cluster.
	//
	// +required
	Source GitSource `json:"source"`
	// Cluster describes how to create the cluster.
	//
	// +required
	Cluster ClusterTemplate `json:"cluster"`
	// State lists the directories of the repository with the workloads of the cluster.
	//
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	State []StatePath `json:"state"`
	// BootstrapSecrets are Secrets that are not in Git. Refloat checks that they exist before it
	// deletes anything, and copies them to the new cluster before it applies the workloads.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	BootstrapSecrets []BootstrapSecret `json:"bootstrapSecrets,omitempty"`
	// KeptSecrets are Secrets that controllers create in the cluster, such as certificates, generated
	// passwords or Terraform state. Refloat saves them beside the recovery points, and gives them to
	// the next cluster before it applies the workloads. A drill gets none.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	KeptSecrets []KeptSecret `json:"keptSecrets,omitempty"`
	// KnownKinds are custom resources whose CustomResourceDefinitions are not in the repository,
	// because an operator or the distribution installs them.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	KnownKinds []KnownKind `json:"knownKinds,omitempty"`
	// DependencyMirrors replace addresses of Helm charts, OCI artifacts and other Git repositories in
	// the manifests, even if these can be reached. If several mirrors match, the longest match wins.
	// For copies of the plan's own repository, use source.mirrors.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	DependencyMirrors []Mirror `json:"dependencyMirrors,omitempty"`
	// ArgoCD describes the Argo CD that the Applications in the repository are for.
	//
	// +optional
	ArgoCD *ArgoCDPolicy `json:"argoCD,omitempty"`
	// Hubs manage the cluster from outside. A run detaches the cluster from them before it deletes it,
	// and registers the new cluster after it is verified. Drills do neither.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	Hubs []Hub `json:"hubs,omitempty"`
	// After names plans in the same namespace whose clusters this one needs. A run that brings this cluster
	// up waits until they are up, and their teardown waits until this cluster is down.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	After []PlanReference `json:"after,omitempty"`
	// Access gives groups of the management cluster rights in the cluster. Their members use it with
	// refloat kubeconfig.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Access []GroupAccess `json:"access,omitempty"`
	// Waves limits how the workloads are applied.
	//
	// +optional
	// +kubebuilder:default={}
	Waves WavePolicy `json:"waves,omitzero"`
	// Data makes runs take a last backup before they delete the cluster, and restore it in the next one. They
	// use the tools in the repository, such as Velero and CloudNativePG. Write data: {} to turn it on.
	//
	// +optional
	Data *DataPolicy `json:"data,omitempty"`
	// Verify configures the comparison of the new cluster with the repository.
	//
	// +optional
	Verify VerifyPolicy `json:"verify,omitzero"`
	// Teardown sets whether runs may delete the cluster, and what they do before that.
	//
	// +optional
	// +kubebuilder:default={}
	Teardown TeardownPolicy `json:"teardown,omitzero"`
	// Failover sets how the cluster of another plan replaces this one.
	//
	// +optional
	Failover *PlanFailover `json:"failover,omitempty"`
	// Objective sets the recovery objectives of the cluster (RTO and RPO).
	//
	// +optional
	Objective Objective `json:"objective,omitempty"`
	// Drill sets what a drill of this plan changes and may connect to.
	//
	// +optional
	// +kubebuilder:default={}
	Drill DrillPolicy `json:"drill,omitzero"`
	// Check sets how often Refloat checks whether the cluster can be rebuilt.
	//
	// +optional
	// +kubebuilder:default={}
	Check CheckPolicy `json:"check,omitzero"`
	// HourlyPrice is what the cluster costs in an hour, as an amount and a currency, such as "1.20 EUR".
	// Refloat uses it only to show what its schedule has saved.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=20
	// +kubebuilder:validation:Pattern=`^[0-9]{1,9}([.][0-9]{1,6})? [A-Z]{3}$`
	HourlyPrice string `json:"hourlyPrice,omitempty"`
	// RunHistoryLimit is the number of finished runs to keep for each operation, with their
	// reports. All runs and reports of a plan together take at most 1 MiB. Refloat deletes older
	// runs when a run ends. It keeps runs of the last 24 hours and runs that later runs need, such
	// as the one that created the cluster.
	//
	// +optional
	// +kubebuilder:default=100
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	RunHistoryLimit *int32 `json:"runHistoryLimit,omitempty"`
}

// ClusterTemplate describes how to create the cluster through Cluster API.
//
// +kubebuilder:validation:XValidation:rule="has(self.managementClusterSecretRef) == has(oldSelf.managementClusterSecretRef)",message="managementClusterSecretRef cannot be added or removed later. Create another plan for the new management cluster and fail over to it"
type ClusterTemplate struct {
	// Name of the Cluster object in the manifests of path. Refloat creates it in the namespace of
	// the plan.
	//
	// +required
	// +kubebuilder:validation:MaxLength=50
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// NameInGit is the name that the manifests are written for, if the cluster has another one. Refloat then
	// renames them as for a drill, with the variables and patches of spec.drill.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=50
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	NameInGit string `json:"nameInGit,omitempty"`
	// Path is the directory of the repository with the Cluster API manifests: plain YAML, a
	// kustomization or a Helm chart. They can use ${CLUSTER_NAME}, ${NAMESPACE} and the variables.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
	// Variables are the values for ${NAME} in path. Other variables, such as those of scripts, stay as
	// they are. Do not put secrets here.
	//
	// +optional
	// +kubebuilder:validation:MaxProperties=128
	// +kubebuilder:validation:XValidation:rule="!('CLUSTER_NAME' in self) && !('NAMESPACE' in self)",message="Refloat sets CLUSTER_NAME and NAMESPACE; remove them"
	Variables map[string]string `json:"variables,omitempty"`
	// ManagementClusterSecretRef names a Secret with the kubeconfig of the management cluster to create the cluster on. The
	// default is the one that has this plan. The namespace there has the same name. The kubeconfig is in the key value, as in
	// Cluster API. It must include the CA of the API server, and use no exec plugin, no files and no proxy.
	//
	// +optional
	ManagementClusterSecretRef *LocalSecretReference `json:"managementClusterSecretRef,omitempty"`
	// CA sets which CA keys a rebuilt cluster gets: the keys of its certificate authorities and
	// service accounts. Rotate creates new keys. Keep reuses the keys of the previous cluster, which
	// Refloat saves in the store, so existing client certificates keep working. Drills always get new keys.
	//
	// +optional
	// +kubebuilder:default=Rotate
	CA CARule `json:"ca,omitempty"`
	// Ready sets when the new cluster is ready for its workloads.
	//
	// +optional
	// +kubebuilder:default={}
	Ready ClusterReadiness `json:"ready,omitzero"`
}

// OriginalName returns the name that the manifests are written for.
func (c ClusterTemplate) OriginalName() string { return cmp.Or(c.NameInGit, c.Name) }

// CARule sets which CA keys a rebuilt cluster gets.
//
// +kubebuilder:validation:Enum=Rotate;Keep
type CARule string

const (
	// CARotate creates new keys. Credentials of the old cluster stop working.
	CARotate CARule = "Rotate"
	// CAKeep reuses the CA keys. Clients that trust the old cluster trust the new one, and
	// kubeconfigs with client certificates keep working.
	CAKeep CARule = "Keep"
)

// ClusterReadiness sets when a new cluster is ready for its workloads.
type ClusterReadiness struct {
	// Timeout from the creation of the Cluster until it is ready.
	//
	// +optional
	// +kubebuilder:default="20m"
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Timeout Duration `json:"timeout,omitzero"`
	// MinReadyNodes is how many nodes must be Ready before Refloat applies the workloads. Set 0 if
	// the repository installs the pod network, because no node becomes Ready without it. All nodes
	// must exist before the cluster is verified.
	//
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=15000
	MinReadyNodes *int32 `json:"minReadyNodes,omitempty"`
}

// StatePath is one directory of the repository with plain YAML, a kustomization, a Helm chart, or
// Flux or Argo CD objects.
type StatePath struct {
	// Path of the directory in the repository.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
	// Namespace for objects that do not set one, and for the release of a chart. Refloat creates it
	// if the manifests do not.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
	// ValuesFiles override the values of a chart, in order. They are relative to the root of the repository.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=1024
	ValuesFiles []string `json:"valuesFiles,omitempty"`
}

// BootstrapSecret is a Secret that is copied to the new cluster before the workloads.
type BootstrapSecret struct {
	// SecretRef names the Secret in the namespace of the plan.
	//
	// +required
	SecretRef LocalSecretReference `json:"secretRef"`
	// DrillSecretRef names a Secret whose content a drill uses instead, such as credentials that can only read
	// the backups. A drill restores data only if an entry has it.
	//
	// +optional
	DrillSecretRef *LocalSecretReference `json:"drillSecretRef,omitempty"`
	// Namespace on the new cluster. Refloat creates it if it does not exist.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
}

// KeptSecret names a Secret of the workload cluster.
type KeptSecret struct {
	// Namespace of the Secret. Refloat creates it if it does not exist.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
	// Name of the Secret.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
}

// Mirror replaces an address in the manifests.
//
// +kubebuilder:validation:XValidation:rule="!self.from.startsWith('oci://') || self.to.startsWith('oci://')",message="the mirror of an OCI registry must also be an oci address"
// +kubebuilder:validation:XValidation:rule="!self.from.startsWith('ssh://') || !self.to.startsWith('oci://')",message="the mirror of Git repositories cannot be an OCI registry"
type Mirror struct {
	// From is the address to replace, or its beginning up to a slash: oci://quay.io matches the
	// whole registry. Write ssh addresses without the user.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https?|oci|ssh)://[^/?#@]+(/[^?#@]*)?$')",message="must be an https, http, oci or ssh address without credentials"
	From string `json:"from"`
	// To is the address to use instead. http is allowed only for loopback addresses. Refloat
	// connects to an OCI registry on a loopback address without TLS.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https|oci)://[^/?#@]+(/[^?#@]*)?$') || self.matches('^http://(127[.][0-9.]+|localhost|[[]::1[]])(:[0-9]+)?(/[^?#@]*)?$')",message="must be an https or oci address without credentials, or http on this machine"
	To string `json:"to"`
	// SecretRef names a Secret in the namespace of the plan with username and password,
	// .dockerconfigjson or bearerToken, and ca.crt for a private CA. Credentials in the manifests
	// are never sent to a mirror.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
}

// WavePolicy limits how the workloads are applied.
type WavePolicy struct {
	// Timeout for one object to become ready after it is applied.
	//
	// +optional
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Timeout Duration `json:"timeout,omitzero"`
	// Optional selects objects that may fail. The report lists their failures. They block only
	// objects that cannot exist without them, such as the objects in an optional Namespace.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Optional []ObjectPattern `json:"optional,omitempty"`
}

// ObjectPattern selects objects. An unset field matches everything.
//
// +kubebuilder:validation:XValidation:rule="has(self.kind) || has(self.namespace) || has(self.name)",message="set at least one of kind, namespace and name"
type ObjectPattern struct {
	// Group of the kind. Empty matches every group.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`
	// Kind of the objects, such as Deployment.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`
	// Namespace of the objects. It can contain the wildcards * and ?.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[-a-z0-9*?]+$`
	Namespace string `json:"namespace,omitempty"`
	// Name of the objects. It can contain the wildcards * and ?.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-A-Za-z0-9.:*?]+$`
	Name string `json:"name,omitempty"`
}

// Objective sets the RTO and the RPO of a cluster.
type Objective struct {
	// RecoveryTime is the recovery time objective (RTO). It counts from the start of the run until
	// the cluster is verified and, in a failover, until every switch hook has answered. A run that
	// takes longer still succeeds, with the condition ObjectiveMet False.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	RecoveryTime *Duration `json:"recoveryTime,omitempty"`
	// LostWrites is the recovery point objective (RPO): the longest time whose writes may be lost. It counts
	// from the restored backup until writes stopped, and needs spec.data. A run that would lose more does not
	// delete a cluster that answers. After a failure, it succeeds with the condition ObjectiveMet False.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('8760h')",message="must be longer than 0s and at most 365d"
	LostWrites *Duration `json:"lostWrites,omitempty"`
}

// Temporary reports whether the plan has LabelTemporary.
func (p *RecoveryPlan) Temporary() bool { return p.Labels[keys.LabelTemporary] == "true" }
