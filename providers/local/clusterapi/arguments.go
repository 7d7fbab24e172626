package clusterapi

import (
	"fmt"
	"strconv"
)

// Core configures the core controller on this machine.
type Core struct {
	// Kubeconfig of the management cluster.
	Kubeconfig string
	// HealthPort and WebhookPort are ports on the loopback interface.
	HealthPort, WebhookPort int
	// CertDir contains the serving certificate of the webhooks. See ServingCertificate.
	CertDir string
	// Processors is the number of processors to use. It limits the concurrency.
	Processors int
}

// Arguments returns the command line of the core controller.
//
// Rate limiting is off, because its minimum of one second between reconciles of an object adds
// about four seconds to each cluster. The concurrency is near the number of processors. With
// upstream's defaults of 50 to 100, a small machine spends its time on conflicts. The grace period
// of the connection probe is short, because the clusters are connected by the loopback interface.
func (c Core) Arguments() []string {
	args := []string{
		"--kubeconfig=" + c.Kubeconfig,
		"--leader-elect=false",
		"--diagnostics-address=0",
		"--health-addr=127.0.0.1:" + strconv.Itoa(c.HealthPort),
		"--webhook-port=" + strconv.Itoa(c.WebhookPort),
		"--webhook-cert-dir=" + c.CertDir,
		"--feature-gates=ReconcilerRateLimiting=false,ClusterTopology=true,MachinePool=false",
		"--remote-connection-grace-period=20s",
		"--skip-crd-migration-phases=StorageVersionMigration,CleanupManagedFields",
		"--v=1",
	}
	concurrency := max(3, 2*c.Processors)
	for _, controller := range []string{
		"cluster", "clustertopology", "clustercache", "clusterclass", "clusterresourceset", "extensionconfig",
		"machine", "machineset", "machinedeployment", "machinehealthcheck",
	} {
		args = append(args, fmt.Sprintf("--%s-concurrency=%d", controller, concurrency))
	}
	return args
}
