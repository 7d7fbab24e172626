// Package controllers contains the controllers of the local provider: a Cluster API provider
// (contract v1beta2) whose clusters are control planes on this machine.
//
// LocalCluster owns the address and a pool of nodes. LocalControlPlane owns the processes, the
// certificates and the kubeconfig. A LocalCluster reports
// provisioned only when its control plane answers and the kubeconfig Secret exists, because Cluster
// API then connects immediately, and retries only after 30 s.
//
// The controllers can restore a lost status, because they compute it from the current state each
// time. Slow work runs in the background in package fleet, which triggers a reconcile after each
// change.
package controllers

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// Planes are the control planes of this machine. Their keys are namespace and name of the Cluster.
// fleet.Fleet implements it.
type Planes interface {
	// Reserve reserves a free port, or the given port, until Purge.
	Reserve(ctx context.Context, key types.NamespacedName, port int) (controlplane.Endpoint, error)
	// Ensure starts or adopts a control plane in the background.
	Ensure(key types.NamespacedName, want fleet.Want) error
	// Observe returns the last observation of a control plane, without waiting.
	Observe(key types.NamespacedName) fleet.Observation
	// SetNodes sets the nodes of the cluster.
	SetNodes(key types.NamespacedName, pool workload.Pool)
	// Purge deletes a control plane with its data. It can be repeated.
	Purge(ctx context.Context, key types.NamespacedName) error
	// Listen registers a function that is called with each control plane whose observation changed.
	Listen(changed func(types.NamespacedName))
}
