package clusterapi

import (
	"fmt"
	"strconv"

	"github.com/refloat-dev/refloat/providers/local/assets"
)

// Controller is a controller of the Cluster API project.
type Controller struct {
	// Name is that of its program.
	Name assets.Name
	// reconcilers have a flag for their concurrency.
	reconcilers []string
	flags       []string
}

// Core is the core controller. The grace period of its connection probe is short, because the
// clusters are connected by the loopback interface.
var Core = Controller{
	Name: assets.ClusterAPICore, flags: []string{"--remote-connection-grace-period=20s"},
	reconcilers: []string{
		"cluster", "clustertopology", "clustercache", "clusterclass", "clusterresourceset", "extensionconfig",
		"machine", "machineset", "machinedeployment", "machinehealthcheck", "machinepool",
	},
}

// Kubeadm are the providers for clusters with a KubeadmControlPlane on in-memory machines.
var Kubeadm = []Controller{
	{Name: assets.KubeadmBootstrap, reconcilers: []string{"clustercache", "kubeadmconfig"}},
	{Name: assets.KubeadmControlPlane, reconcilers: []string{"clustercache", "kubeadmcontrolplane"}},
	{Name: assets.DevInfrastructure, reconcilers: []string{"clustercache", "devcluster", "devmachine"}},
}

// Settings configure a controller on this machine.
type Settings struct {
	// Kubeconfig of the management cluster.
	Kubeconfig string
	// HealthPort and WebhookPort are ports on the loopback interface.
	HealthPort, WebhookPort int
	// CertDir contains the serving certificate of the webhooks. See ServingCertificate.
	CertDir string
	// Processors is the number of processors to use. It limits the concurrency.
	Processors int
}

// Arguments returns the command line of the controller, starting with its name.
//
// Rate limiting is off, because its minimum of one second between reconciles of an object adds
// about four seconds to each cluster. The concurrency is near the number of processors. With
// upstream's defaults of 50 to 100, a small machine spends its time on conflicts.
func (c Controller) Arguments(s Settings) []string {
	args := append([]string{
		string(c.Name),
		"--kubeconfig=" + s.Kubeconfig,
		"--leader-elect=false",
		"--diagnostics-address=0",
		"--health-addr=127.0.0.1:" + strconv.Itoa(s.HealthPort),
		"--webhook-port=" + strconv.Itoa(s.WebhookPort),
		"--webhook-cert-dir=" + s.CertDir,
		"--feature-gates=ReconcilerRateLimiting=false,ClusterTopology=true,KubeadmBootstrapFormatIgnition=true",
		"--skip-crd-migration-phases=StorageVersionMigration,CleanupManagedFields",
		"--v=1",
	}, c.flags...)
	for _, reconciler := range c.reconcilers {
		args = append(args, fmt.Sprintf("--%s-concurrency=%d", reconciler, max(3, 2*s.Processors)))
	}
	return args
}
