// Package sandbox runs a management cluster on this machine: a Kubernetes control plane, the
// unmodified controller of Cluster API core, and a provider and a controller of the caller. A supervisor,
// also a program of the caller, keeps them running.
//
// Everything is in one directory:
//
//	kubeconfig             for the user of the management cluster
//	controller.kubeconfig  for the controller
//	sandbox.json           settings of the last start, for the supervisor
//	management/            the control plane
//	cluster-api-core/      certificate and ports of this controller; kubeadm providers have the same
//	controller/            port of the controller's health endpoint
//	provider/              port of the provider's health endpoint
//	clusters/              the clusters of the local provider
//	run/, log/             records and logs of supervisor, core, provider and controller
//
// Processes are found again by their records, also after a crash or a restart of the machine. Up
// starts the missing ones and keeps the others.
package sandbox
