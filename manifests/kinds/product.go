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

// Drill says how a drill keeps an object from affecting production.
type Drill struct {
	// Rule is the topic under which reports list the change, such as Backups.
	Rule string `json:"rule"`
	// Why says what the object would do otherwise.
	Why string `json:"why"`
	// Omit leaves the object out.
	Omit bool `json:"omit"`
	// Set is merged into the object. Change describes that; the default is "is paused".
	Set    Fields `json:"set"`
	Change string `json:"change"`
	// Remove takes fields out of the object.
	Remove []Removal `json:"remove"`
	// Procedure names a function of package drill, for a change that depends on the object.
	Procedure string `json:"procedure"`
	// IgnoreHealth is true if the changed object never becomes healthy.
	IgnoreHealth bool `json:"ignoreHealth"`
	// AllowCredentials is true if the object cannot use cloud credentials or real volumes after Set
	// and Remove. Otherwise, a drill refuses an object that has them.
	AllowCredentials bool `json:"allowCredentials"`
}

// Removal has fields that a drill removes for one reason. Rule and Why are as in Drill.
type Removal struct {
	// Fields cannot pass through lists.
	Fields []Path `json:"fields"`
	Rule   string `json:"rule"`
	Why    string `json:"why"`
}
