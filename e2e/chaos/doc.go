// Package chaos is the fault harness. It injects faults at every write of a rebuild, a teardown, a
// drill, a failover and a failback. It checks that the rules of the design hold, and that the
// result is the same as without faults. See docs/internals/chaos.md.
//
// The API servers, etcd, garbage collection, Refloat's controller with its engine, Git and TLS are
// real. Processes are killed and frozen by signals. Cluster API and the provider are simulated by
// lifecycle in this package. It gives a new Cluster an existing API server without objects and with
// a new identity, because starting one takes seconds. The receiver of a failover's hooks is also
// simulated.
//
// A Point is one operation with one fault at one write. Lanes run points in parallel. Each lane has
// an API server for the clusters that its runs create. All lanes share the management cluster and
// the cluster that exists before the run.
package chaos
