// Package kinds is what Refloat knows about other people's operators and their kinds. The knowledge is
// data: one file for each product in the directory products, and the files that a user adds. Order, lint,
// health, drill, drain, loss and verify ask this package. The types here are the format of such a file.
package kinds

import (
	"regexp"
	"strings"
)

// Product is the first document of a file. The other documents are examples, which only tests read.
type Product struct {
	// Name is how messages call the product.
	Name string `json:"name"`
	// Source says where the facts can be checked, with the version if it is known.
	Source string `json:"source"`
	// Ran is the version that has run beside Refloat. It is empty if the facts were only read.
	Ran         string        `json:"ran"`
	Controllers []*Controller `json:"controllers"`
	Kinds       []*Entry      `json:"kinds"`

	// DrillSteps change objects of kinds that belong to Kubernetes or to other products. The steps of all
	// products apply, before the drill of the kind.
	DrillSteps []SharedStep `json:"drillSteps"`
	// LoadBalancers tells a drill which Ingresses and Gateways the product serves from outside of the cluster.
	LoadBalancers LoadBalancers `json:"loadBalancers"`
	// PeeringFlags name real routers to exchange routes with. A drill refuses a workload that has one.
	PeeringFlags []string `json:"peeringFlags"`
	// NetworkAnnotations attach a pod to a network that no NetworkPolicy covers. A drill refuses an unknown workload that has one.
	NetworkAnnotations []string `json:"networkAnnotations"`

	// AddressAnnotations request fixed addresses for a Service or Gateway, separated by commas.
	AddressAnnotations []string `json:"addressAnnotations"`
	// CAAnnotations ask the product to write a CA into the caBundle of a webhook, API service or CRD.
	CAAnnotations []string `json:"caAnnotations"`
	// CAGroup is the API group of the objects that issue such a CA. Leave it out if the product comes with
	// the cluster. With it, the apply order keeps the product from waiting for the webhooks that need it.
	CAGroup string `json:"caGroup"`
	// HostAnnotations request DNS names for an object, separated by commas.
	HostAnnotations []string `json:"hostAnnotations"`
	// ExposingAnnotations give a Service of any type an address outside of the cluster, unless they are empty or false.
	ExposingAnnotations []string `json:"exposingAnnotations"`
	// ClusterAddresses are the endpoints and issuers that the product generates for each new cluster.
	ClusterAddresses []Address `json:"clusterAddresses"`
	// Platforms describe what the clusters of a cloud or a distribution have from the start.
	Platforms []Platform `json:"platforms"`
	// AddOnLabels mark the objects that a distribution installs in every cluster.
	AddOnLabels []string `json:"addOnLabels"`
	// Pruners are the controllers that delete what leaves the repository.
	Pruners []Pruner `json:"pruners"`
	// ReplacingAnnotations let the product delete an object and create it again, if their value contains the given text.
	ReplacingAnnotations map[string]string `json:"replacingAnnotations"`
	// RestoreLabels mark the objects that the product restored from a backup. Such a run is not carried out.
	RestoreLabels []string `json:"restoreLabels"`
	// Domains are those of the labels and annotations with which the product marks its Secrets. The copy of a
	// bootstrap Secret never has them, because the product could delete it on the new cluster.
	Domains []string `json:"domains"`
	// CreatesGatewayClasses start the names of the GatewayClasses that the product creates.
	CreatesGatewayClasses []string `json:"createsGatewayClasses"`
	// ImagePlaceholders are names of images that a webhook of the product replaces.
	ImagePlaceholders []string `json:"imagePlaceholders"`
	// NodeDirectories are directories of nodes that hold no data besides that of volumes.
	NodeDirectories []string `json:"nodeDirectories"`
	// EphemeralDrivers are CSI drivers whose inline volumes are created and deleted with their pod.
	EphemeralDrivers []string `json:"ephemeralDrivers"`
	// ExternalDrivers are CSI drivers that always store data outside of the cluster.
	ExternalDrivers []string `json:"externalDrivers"`
	// EmptyVolumeDrivers end the names of provisioners whose volumes are always new and empty. A drill omits other storage classes.
	EmptyVolumeDrivers []string `json:"emptyVolumeDrivers"`
	// FileServerDrivers are CSI drivers that can mount from any server, with the volume attribute that names it.
	FileServerDrivers map[string]string `json:"fileServerDrivers"`
	// EnvPrefixes start the names of variables that the product adds to workloads to restart them.
	EnvPrefixes []string `json:"envPrefixes"`
}

// Pruner is a controller that deletes the objects that it has applied when they leave the repository.
type Pruner struct {
	// Managers are its field managers.
	Managers []string `json:"managers"`
	// KeepAnnotation keeps an object from being deleted if it contains all of KeepValues.
	KeepAnnotation string   `json:"keepAnnotation"`
	KeepValues     []string `json:"keepValues"`
	// Marks are the labels and annotations that name the definition or the release of an object.
	Marks []string `json:"marks"`
}

// Keeps reports whether the annotations of an object keep the controller from deleting it.
func (p Pruner) Keeps(annotations map[string]string) bool {
	for _, value := range p.KeepValues {
		if !strings.Contains(annotations[p.KeepAnnotation], value) {
			return false
		}
	}
	return len(p.KeepValues) > 0
}

// Address describes generated addresses. Only texts that contain Domain are searched for the regular expression
// Pattern, because that is slow.
type Address struct {
	Domain  string         `json:"domain"`
	Pattern *regexp.Regexp `json:"pattern"`
	// Is says what it is, such as "the endpoint of an EKS cluster".
	Is string `json:"is"`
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
	// Harmless is true if the objects change nothing outside of the cluster, so that a drill with open egress can
	// have them without a rule.
	Harmless bool `json:"harmless"`
	// Times are the paths of the cron expressions at which the controller starts work.
	Times []Path `json:"times"`
	// Mistakes are specs that work on a running cluster and fail on a new one. Lint reports them.
	Mistakes []Mistake `json:"mistakes"`
	// Restore is set if an object asks once for a restore from a backup.
	Restore *Restore `json:"restore"`
	// Backup is set if a run can back up and restore data with what an object configures.
	Backup *Backup `json:"backup"`

	// Creates are the objects that the controller creates for an object.
	Creates []Creation `json:"creates"`
	// Fills are the Secrets and ConfigMaps to which the controller adds keys. It does not create them.
	Fills []Fill `json:"fills"`
	// CopiesContent is true if their content is in the repository, encrypted or not, so that nothing renews it.
	CopiesContent bool `json:"copiesContent"`
	// SecretLabels is the path of the labels of the Secret that it creates.
	SecretLabels Path `json:"secretLabels"`
	// DerivesSecrets is true if it also creates Secrets whose names contain the object's name.
	DerivesSecrets bool `json:"derivesSecrets"`
	// Needs are the objects that an object refers to.
	Needs []Need `json:"needs"`
	// After are objects that must be ready before an object is applied, if the manifests have them. How is the
	// reason in the apply order.
	After []Need `json:"after"`
	// ReadsSecrets is true if the spec refers to Secrets in the usual forms: a map with name and key, or a
	// map with a name in a field that ends with secretRef.
	ReadsSecrets bool `json:"readsSecrets"`
	// SecretsBeside are the images of the controller in whose namespace a cluster-scoped object has these Secrets.
	SecretsBeside []string `json:"secretsBeside"`
	// Package is the name of the package that an object installs, with its CRDs.
	Package Template `json:"package"`
	// Packages has those whose name does not tell their API groups.
	Packages map[string]Package `json:"packages"`
	// Defines are the kinds whose CRDs the controller generates from an object.
	Defines []Definition `json:"defines"`
	// Deploys is set if the controller applies manifests that Refloat does not render. It completes a warning.
	Deploys string `json:"deploys"`
	// Suspend is merged into an object that follows a repository, so that it deploys nothing until its cluster is
	// released. After an attack, an object with Deploys and without Suspend is omitted instead.
	Suspend Fields `json:"suspend"`
	// Release is set if these are a chart that it installs in the same cluster.
	Release *Release `json:"release"`
	// InstallsCRDs are the API groups that an object installs in any case.
	InstallsCRDs []string `json:"installsCRDs"`
	// ReadyWithCRDs is true if it becomes ready without objects of these groups, so that they can wait for that.
	ReadyWithCRDs bool `json:"readyWithCRDs"`

	// Record is set if only the controller writes such objects, so that they are neither extra nor lost.
	// It is the reason that reports give.
	Record string `json:"record"`
	// Derived are the cases in which that is true for only some objects of a kind.
	Derived []Derivation `json:"derived"`
	// OwnFields are not manual changes.
	OwnFields []OwnFields `json:"ownFields"`
	// RewritesEmpty is set if the controller adds or drops empty fields of the spec.
	RewritesEmpty *Rewrite `json:"rewritesEmpty"`
	// Transient objects are reports about others. A verification does not read them.
	Transient bool `json:"transient"`
	// ScaleTarget is the path of the reference to a workload whose replicas an object controls.
	ScaleTarget Path `json:"scaleTarget"`
	// NodeLabel is the label that has the name of an object on the nodes that it creates.
	NodeLabel string `json:"nodeLabel"`
	// Hosts is the path of the host names that an object serves or publishes. Without ServesIf, it always serves them.
	Hosts    Path      `json:"hosts"`
	ServesIf Condition `json:"servesIf"`
	// HostPattern is a regular expression for texts at Hosts that contain the names, such as rules. Its last group is a name.
	HostPattern *regexp.Regexp `json:"hostPattern"`
	// Admits are the paths of the kinds or resources whose new objects a policy checks, changes or generates others for.
	Admits []Path `json:"admits"`
	// Mutations are the paths of the parts of such a policy that change objects.
	Mutations []Path `json:"mutations"`

	// Servers are the paths of the addresses that must answer before an object becomes ready.
	Servers []Path `json:"servers"`
	// BackupServers are the paths of the addresses at which an object keeps backups.
	BackupServers []Path `json:"backupServers"`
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
	// Repository and Chart are the paths of the address and the chart that the controller downloads.
	Repository Path `json:"repository"`
	Chart      Path `json:"chart"`
}

// Served returns the hosts of an object whose servers are in its cluster.
func (f *Facts) Served(object map[string]any) []string {
	if f.Hosts == "" || !f.ServesIf.allows(object, nil, false) {
		return nil
	}
	return f.HostNames(object)
}

// HostNames returns the hosts that an object serves or publishes.
func (f *Facts) HostNames(object map[string]any) (names []string) {
	if f.HostPattern == nil {
		return f.Hosts.Strings(object)
	}
	for _, match := range f.HostPattern.FindAllStringSubmatch(strings.Join(f.Hosts.Strings(object), "\n"), -1) {
		names = append(names, match[len(match)-1])
	}
	return names
}

// Release has the paths of the settings with which an object installs Facts.Chart.
type Release struct {
	Namespace       Path `json:"namespace"`
	CreateNamespace Path `json:"createNamespace"`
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
	// NeedsNoStatus is true if its operator usually writes no status, although its CRD has one.
	NeedsNoStatus bool `json:"needsNoStatus"`
}

// HealthRule gives a status to the objects for which a condition holds.
type HealthRule struct {
	When Condition `json:"when"`
	// Status is Healthy, Progressing or Failed.
	Status  string   `json:"status"`
	Message Template `json:"message"`
	// Details are the paths of texts that follow the message, as far as the object has them.
	Details []Path `json:"details"`
	// Computed has the fields message and details, as texts, for what a template or a path cannot say. Its
	// variables are spec and status.
	Computed Value `json:"computed"`
}

// Platform is a cloud or a distribution. Without a plan, a manifest that needs one of its objects is no error.
type Platform struct {
	// Name completes the phrase "comes with".
	Name string `json:"name"`
	// Groups are the API groups of its kinds.
	Groups []string `json:"groups"`
	// AlsoGroups are installed elsewhere too, so they count only if the manifests use something else of the platform.
	AlsoGroups     []string `json:"alsoGroups"`
	Namespaces     []string `json:"namespaces"`
	StorageClasses []string `json:"storageClasses"`
	IngressClasses []string `json:"ingressClasses"`
	// Words name it in a README, and Rivals name platforms that lack its classes. They are in lower case.
	Words  []string `json:"words"`
	Rivals []string `json:"rivals"`
}
