// Package kinds is what Refloat knows about other people's operators and their kinds. The knowledge is
// data: one file for each product in the directory products, and the files that a user adds. Order, lint,
// health, drill, drain, loss and verify ask this package. The types here are the format of such a file.
package kinds

// Product is the first document of a file. The other documents are examples, which only tests read.
type Product struct {
	// Name is how messages call the product.
	Name string `json:"name"`
	// Source says where the facts can be checked, with the version if it is known.
	Source      string        `json:"source"`
	Controllers []*Controller `json:"controllers"`
	Kinds       []*Entry      `json:"kinds"`

	// DrillSteps change objects of kinds that belong to Kubernetes or to other products. The steps of all
	// products apply, before the drill of the kind.
	DrillSteps []SharedStep `json:"drillSteps"`
	// LoadBalancers tells a drill which Ingresses and Gateways the product serves from outside of the cluster.
	LoadBalancers LoadBalancers `json:"loadBalancers"`
	// PeeringFlags name real routers to exchange routes with. A drill refuses a workload that has one.
	PeeringFlags []string `json:"peeringFlags"`

	// AddressAnnotations request fixed addresses for a Service or Gateway, separated by commas.
	AddressAnnotations []string `json:"addressAnnotations"`
	// CAAnnotations ask the product to write a CA into the caBundle of a webhook, API service or CRD.
	CAAnnotations []string `json:"caAnnotations"`
	// NodeDirectories are directories of nodes that hold no data besides that of volumes.
	NodeDirectories []string `json:"nodeDirectories"`
	// EphemeralDrivers are CSI drivers whose inline volumes are created and deleted with their pod.
	EphemeralDrivers []string `json:"ephemeralDrivers"`
	// ExternalDrivers are CSI drivers that always store data outside of the cluster.
	ExternalDrivers []string `json:"externalDrivers"`
	// FileServerDrivers are CSI drivers that can mount from any server, with the volume attribute that names it.
	FileServerDrivers map[string]string `json:"fileServerDrivers"`
	// EnvPrefixes start the names of variables that the product adds to workloads to restart them.
	EnvPrefixes []string `json:"envPrefixes"`
}

// Entry has facts about some kinds. Several entries can match one kind: see Of.
type Entry struct {
	Match  Patterns `json:"match"`
	Except Patterns `json:"except"`
	Facts
	// External is set if the objects stand for something outside of the cluster.
	External *External `json:"external"`
}

// Facts is what is known about a kind. A path is the names of fields with dots between them.
type Facts struct {
	Health *Health `json:"health"`
	Drill  *Drill  `json:"drill"`

	// Creates are the objects that the controller creates for an object.
	Creates []Creation `json:"creates"`
	// DerivesSecrets is true if it also creates Secrets whose names contain the object's name.
	DerivesSecrets bool `json:"derivesSecrets"`
	// ReadsSecrets is true if the spec refers to Secrets in the usual forms: a map with name and key, or a
	// map with a name in a field that ends with secretRef.
	ReadsSecrets bool `json:"readsSecrets"`
	// Package is the name of the package that an object installs, with its CRDs.
	Package Template `json:"package"`
	// InstallsCRDs are the API groups that an object installs in any case.
	InstallsCRDs []string `json:"installsCRDs"`

	// Record is set if only the controller writes such objects, so that they are neither extra nor lost.
	// It is the reason that reports give.
	Record string `json:"record"`
	// Transient objects are reports about others. A verification does not read them.
	Transient bool `json:"transient"`
	// ScaleTarget is the path of the reference to a workload whose replicas an object controls.
	ScaleTarget Path `json:"scaleTarget"`

	// PodTemplates are the paths of the pod templates. * is each element of a list or map.
	PodTemplates []Path `json:"podTemplates"`
	// NoPods is true if an object causes no pods in its namespace. Lint assumes that other custom resources do.
	NoPods bool `json:"noPods"`
	// PlainWorkload is true if the pods are as in spec.template, and spec.replicas is their number.
	PlainWorkload bool `json:"plainWorkload"`
	// DataOnNodes is true if a hostPath volume of the pods can hold their data.
	DataOnNodes bool `json:"dataOnNodes"`
	// Image is the field of the spec with the image, for a kind without a pod template whose spec names
	// pull Secrets as a pod does.
	Image string `json:"image"`
	// ImagesInSpec is true if each field named image or dockerImage is an image to run.
	ImagesInSpec bool `json:"imagesInSpec"`
	// Repository and Chart are the paths of the address and the chart that the controller downloads.
	Repository Path `json:"repository"`
	Chart      Path `json:"chart"`
}

// Health says when an object is healthy, in addition to what kstatus checks.
type Health struct {
	// Conditions must all be True.
	Conditions []string `json:"conditions"`
	// Phase is the value that status.phase must have.
	Phase string `json:"phase"`
	// Rules come before Conditions and Phase. The first that applies decides.
	Rules []HealthRule `json:"rules"`
	// WithoutStatus is the message for an object without a status, if a run has to wait for one.
	WithoutStatus string `json:"withoutStatus"`
}

// HealthRule gives a status to the objects for which a condition holds.
type HealthRule struct {
	When Condition `json:"when"`
	// Status is Healthy, Progressing or Failed.
	Status  string   `json:"status"`
	Message Template `json:"message"`
	// Details are the paths of texts that follow the message, as far as the object has them.
	Details []Path `json:"details"`
}
