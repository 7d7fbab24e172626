// Package capi creates, observes and deletes workload clusters through Cluster API, on any
// management cluster and with any infrastructure provider.
//
// Clusters is the entry. It leads to Catalog, Checks, Workloads and GitOps. The packages below need no client:
// template reads and renames the manifests of a cluster, and proof decides what may be deleted with it.
//
// Recovery runs rely on these rules:
//
//   - Everything is addressed by name and UID. If an object of the right name has another UID, the
//     functions return an IdentityChangedError.
//   - Every object from Create has the UID of its run (keys.AnnotationRun). Objects of another
//     run, or without a run, are not changed. They are a ForeignError.
//   - Create and Delete can be repeated after a crash. They return nil if their work is already
//     done.
//   - Delete deletes only the Cluster. Cluster API deletes the rest in the right order. No other
//     function of Refloat deletes a Cluster.
//   - Nothing is deleted without the proof that all that goes with it belongs to the plan. See Prove.
//   - The caller waits. Observe, Contents and Probe check once and return.
//   - An error of any other type comes from the management API server or the network. It contains
//     no information about the cluster, and the caller can retry.
package capi

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Clusters creates, observes and deletes the Clusters of one management cluster.
type Clusters struct {
	// Client creates and changes objects, and reads the kubeconfigs of clusters. Its RESTMapper
	// knows which kinds exist. Like the other clients, it must not read from a cache.
	Client client.Client
	// Reader reads from the API server, never from a cache, because deletions depend on it.
	Reader client.Reader
	// Destroyer is the only client that deletes objects or claims them for deletion. It also lists
	// the objects of a cluster. If it is nil, nothing is ever deleted.
	Destroyer client.Client
	// Clock is for the times in conditions.
	Clock clock.PassiveClock
	// Endpoint of the management API server, as in rest.Config.Host. Workload clusters with the
	// same endpoint are refused. It can be empty.
	Endpoint string
	// CA is the PEM bundle for the management API server, as in rest.Config.CAData. See
	// RefuseManagement. It can be empty.
	CA []byte
	// Records returns what runs on this management cluster recorded about a Cluster. It can be nil.
	Records Records
	// Shared belongs to Reader and Destroyer. It can be nil.
	Shared *SharedReads
	// LowPriority makes a caller wait a second or two for the changes of a list, even if a new list would be faster.
	// That saves work. Scheduled runs set it.
	LowPriority bool
	// Confirm is called between the proof of a deletion and its request, because the proof takes time. An error
	// stops the deletion. It can be nil.
	Confirm func(context.Context) error
	// Labels are given to a Cluster with each new stamp. They can be nil.
	Labels map[string]string
	// Home is the management cluster that Refloat runs on, if this is another one. Home is never a
	// target either. See Elsewhere.
	Home *Clusters

	// plan is the plan that creates and deletes through this access. See For.
	plan string
}

// For returns the access for the runs of one plan. The Clusters that it creates name the plan, and
// those that name another one are foreign to it.
func (c *Clusters) For(plan string) *Clusters {
	scoped := *c
	scoped.plan = plan
	return &scoped
}

// Catalog returns the access that only reads what the management cluster has.
func (c *Clusters) Catalog() *Catalog {
	catalog := &Catalog{
		client: c.Client, reader: c.Reader, lister: c.Reader, clock: c.Clock,
		shared: c.Shared, lowPriority: c.LowPriority, elsewhere: c.Home != nil,
	}
	if c.Destroyer != nil {
		catalog.lister = c.Destroyer
	}
	return catalog
}

// Checks returns the checks of the next cluster.
func (c *Clusters) Checks() *Checks { return &Checks{clusters: c, catalog: c.Catalog()} }

// Workloads returns the access to the API servers of the clusters.
func (c *Clusters) Workloads() *Workloads { return &Workloads{clusters: c, catalog: c.Catalog()} }

// GitOps returns the access to the objects of Flux and Argo CD that apply Clusters.
func (c *Clusters) GitOps() *GitOps { return &GitOps{clusters: c, catalog: c.Catalog()} }

// Stamp identifies who acts on an object.
type Stamp struct {
	// Run is the UID of the RecoveryRun.
	Run types.UID
	// Epoch increases each time another controller process takes over the run. A process that finds
	// a higher epoch of its own run was deposed and must stop.
	Epoch int64
}

// Incarnation is one Cluster object with this name, from its creation to its deletion.
type Incarnation struct {
	Namespace, Name string
	UID             types.UID
}

// String returns the name for messages.
func (i Incarnation) String() string { return i.Namespace + "/" + i.Name }
