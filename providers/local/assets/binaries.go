// Package assets provides the programs that the local provider runs: Kubernetes, Cluster API core
// and kwok. It downloads them, or builds them from pinned Go modules, and caches them.
package assets

import "cmp"

// Name is the name of a program, and of its file in a directory of prebuilt programs.
type Name string

// Programs that the local provider runs.
const (
	Kubernetes     Name = "kubernetes"
	ClusterAPICore Name = "cluster-api-core"
	Kwok           Name = "kwok"
	// etcd is a program of its own only if Kubernetes is not the pinned build.
	etcd Name = "etcd"
)

// Providers of the Cluster API project. They are built only on request.
const (
	KubeadmBootstrap    Name = "kubeadm-bootstrap"
	KubeadmControlPlane Name = "kubeadm-control-plane"
	DevInfrastructure   Name = "dev-infrastructure"
)

// Programs of the nodes that run containers. They are built only on request.
const (
	Kubelet   Name = "kubelet"
	KubeProxy Name = "kube-proxy"
	CoreDNS   Name = "coredns"
	Pause     Name = "pause"
)

// KubernetesVersion is the pinned version of Kubernetes.
const KubernetesVersion = "v1.36.3"

// Binaries are the absolute paths of verified programs. Programs that were not requested have an
// empty path.
type Binaries struct {
	// Kubernetes contains etcd and the control plane. argv[0] or the first argument selects the
	// component.
	Kubernetes string
	// Components has the paths of components that are programs of their own, by name.
	Components map[Name]string `json:",omitempty"`
	// OldEtcd is true for an etcd from conda-forge, which may be as old as 3.4.16.
	OldEtcd bool `json:",omitempty"`
	// Version is the version of Kubernetes.
	Version        string
	ClusterAPICore string
	Kwok           string
	// Providers has the paths of the providers of the Cluster API project.
	Providers map[Name]string `json:",omitempty"`
	// Node has the paths of the programs of nodes that run containers.
	Node map[Name]string `json:",omitempty"`
}

// Component returns the program for etcd or for a component of the control plane.
func (b Binaries) Component(name string) string {
	return cmp.Or(b.Components[Name(name)], b.Kubernetes)
}
