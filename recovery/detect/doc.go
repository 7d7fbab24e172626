// Package detect decides whether a cluster is dead and what to do about it. It has no side
// effects, no clock and no client: probes and controllers pass in what they observed.
//
// A wrong decision deletes a healthy cluster. So silence only counts as a failure after a while,
// and an unknown signal never does. If many clusters fail at once, the fault is assumed to be on the
// controller's side.
package detect
