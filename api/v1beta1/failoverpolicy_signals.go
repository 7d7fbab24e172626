package v1beta1

// Signal is one health check. Set exactly one of its types.
//
// +kubebuilder:validation:XValidation:rule="(has(self.apiServer) ? 1 : 0) + (has(self.condition) ? 1 : 0) + (has(self.http) ? 1 : 0) == 1",message="set exactly one of apiServer, condition and http"
type Signal struct {
	// Name of the signal, for status and reports.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// APIServer checks whether the API server of the cluster is ready and can write a Lease.
	//
	// +optional
	APIServer *APIServerSignal `json:"apiServer,omitempty"`
	// Condition is a condition of the Cluster that Cluster API sets. The signal fails while it is
	// False.
	//
	// +optional
	Condition ClusterCondition `json:"condition,omitempty"`
	// HTTP checks a URL that the cluster serves, or that of a prober at another site.
	//
	// +optional
	HTTP *HTTPSignal `json:"http,omitempty"`
	// Interval between two checks of the API server or the URL.
	//
	// +optional
	// +kubebuilder:default="1.5s"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1s') && self <= duration('10m')",message="must be at least 1s and at most 10m"
	Interval *Duration `json:"interval,omitempty"`
	// UnreachableAfter is how long the server must not answer before the signal fails. If it
	// refuses connections or reports that it is not ready, the signal fails at once. No answer can
	// also mean a slow server or a network problem.
	//
	// +optional
	// +kubebuilder:default="45s"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1s') && self <= duration('24h')",message="must be at least 1s and at most 24h"
	UnreachableAfter *Duration `json:"unreachableAfter,omitempty"`
}

// ClusterCondition is a condition that Cluster API sets on the Cluster.
//
// +kubebuilder:validation:Enum=RemoteConnectionProbe;ControlPlaneAvailable;WorkersAvailable;InfrastructureReady
type ClusterCondition string

// APIServerSignal checks the API server of the cluster.
type APIServerSignal struct{}

// HTTPSignal checks a URL.
type HTTPSignal struct {
	// URL to request.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches('^https?://[^/?#@]+([/?][^#@]*)?$')",message="must be an http or https address without credentials"
	URL string `json:"url"`
	// Status is the expected HTTP status code. The default is any code from 200 to 299.
	//
	// +optional
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=599
	Status int32 `json:"status,omitempty"`
	// SecretRef names a Secret in the namespace of the policy with ca.crt (a private CA) and token
	// (sent as bearer token). Both are optional.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
}
