// Package assets provides the programs that the local provider runs: Kubernetes, Cluster API core
// and kwok. It builds them from pinned Go modules on first use and caches them by a digest of the
// inputs.
package assets

// Name is the name of a program, and of its file in a directory of prebuilt programs.
type Name string

// Programs that the local provider runs.
const (
	Kubernetes     Name = "kubernetes"
	ClusterAPICore Name = "cluster-api-core"
	Kwok           Name = "kwok"
)

// Providers of the Cluster API project. They are built only on request.
const (
	KubeadmBootstrap    Name = "kubeadm-bootstrap"
	KubeadmControlPlane Name = "kubeadm-control-plane"
	DevInfrastructure   Name = "dev-infrastructure"
)

// KubernetesVersion is the version that the Kubernetes program reports. Cluster API core refuses an
// API server without a version.
const KubernetesVersion = "v1.36.3"

// Binaries are the absolute paths of verified programs. Programs that were not requested have an
// empty path.
type Binaries struct {
	// Kubernetes contains etcd and the control plane. argv[0] or the first argument selects the
	// component.
	Kubernetes     string
	ClusterAPICore string
	Kwok           string
	// Providers has the paths of the providers of the Cluster API project.
	Providers map[Name]string `json:",omitempty"`
}
