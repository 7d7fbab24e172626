package v1beta1

// VerifyPolicy configures the comparison of the new cluster with the repository.
type VerifyPolicy struct {
	// Thorough compares every object by a server-side dry run. By default, Refloat does so only
	// when the values and the field ownership do not prove that an object matches.
	//
	// +optional
	Thorough bool `json:"thorough,omitempty"`
	// StableFor is how long all objects must stay healthy before the cluster is verified. The time
	// restarts when an object becomes unhealthy. It counts towards the recovery time.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('1h')",message="must be at least 0s and at most 1h"
	StableFor *Duration `json:"stableFor,omitempty"`
	// Checks are tests of your own. They run in order when the cluster matches the repository, and the run fails if
	// one does. They count towards the recovery time.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Checks []Check `json:"checks,omitempty"`
	// AttestationSecretRef names a Secret whose key.pem signs the final report of each run, so that others can check it with
	// the public key. It is an unencrypted private key in PEM (PKCS #8): Ed25519 or ECDSA P-256.
	//
	// +optional
	AttestationSecretRef *LocalSecretReference `json:"attestationSecretRef,omitempty"`
}

// Check is a test of a new cluster: a Job, or an HTTP GET request that must be answered with 2xx.
//
// +kubebuilder:validation:XValidation:rule="[has(self.cronJob), has(self.service), has(self.url)].filter(x, x).size() == 1",message="set one of cronJob, service and url"
// +kubebuilder:validation:XValidation:rule="has(self.__namespace__) != has(self.url)",message="cronJob and service require namespace, and url does not use it"
type Check struct {
	// Name of the check, for status and reports.
	//
	// +required
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Namespace of the CronJob or the Service.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
	// CronJob names a CronJob of the repository. Refloat creates a Job from it, as kubectl create job --from does, which
	// must complete. Suspend the CronJob if it should not run by itself.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=52
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	CronJob string `json:"cronJob,omitempty"`
	// Service is reached through the API server of the new cluster, so it needs no address outside.
	//
	// +optional
	Service *ServiceCheck `json:"service,omitempty"`
	// URL is requested by the controller. It must contain ${CLUSTER_NAME}, because otherwise a drill would
	// test the live cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	// +kubebuilder:validation:XValidation:rule="self.contains('${CLUSTER_NAME}')",message="must contain ${CLUSTER_NAME}, because otherwise a drill would test the live cluster"
	URL string `json:"url,omitempty"`
	// Timeout of the check. A request is repeated until then. The default is 2m.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('1h')",message="must be longer than 0s and at most 1h"
	Timeout Duration `json:"timeout,omitzero"`
}

// ServiceCheck is an HTTP request to a Service of the new cluster.
type ServiceCheck struct {
	// Name of the Service.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Port of the Service.
	//
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`
	// Path of the request. The default is /.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/[-A-Za-z0-9._~/]*$`
	// +kubebuilder:validation:XValidation:rule="!self.contains('..')",message="must not contain two dots in a row"
	Path string `json:"path,omitempty"`
}
