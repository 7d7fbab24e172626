// Package stories tests the refloat command with a real management cluster, the real Cluster API core
// controller, and workload clusters with real control planes, all on this machine. The tests check
// the audit logs of the API servers, not only Refloat's own records.
package stories
