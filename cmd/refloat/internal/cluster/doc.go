// Package cluster has the commands that check and manage a cluster between its runs, such as check, verify, loss,
// kubeconfig and those below refloat cluster.
package cluster
