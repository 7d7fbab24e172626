// Package gitops tests the hand-over with the real controllers of Argo CD and Flux. They run on this machine
// for the simulated pods of a sandbox, and Refloat takes these clusters for real ones.
//
// Start them with "make test-real SUITE=gitops"; CONTRIBUTING.md
// lists the variables.
package gitops
