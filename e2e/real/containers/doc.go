// Package containers has the tests with real containers. They need root.
//
// Most tests share one cluster with two nodes and run in parallel, each in its own namespace. At the
// end, the machine must have no more processes, mounts, interfaces, rules or control groups than before.
package containers
