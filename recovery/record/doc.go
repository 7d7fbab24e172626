// Package record keeps the ClusterRecord of each cluster: which run has its lock, and which cluster is active
// for it. decide.go has the pure decisions. See docs/decisions/record.md.
package record
