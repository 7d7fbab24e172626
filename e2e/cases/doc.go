// Package cases holds the cases that need a cluster, as archives in testdata. Each has its steps, the right
// answer and its files. The test of this package starts no cluster: it checks that a case names the tests
// that prove its answer, or says why it is a known gap.
package cases
