// Package probe checks whether clusters are alive: their API servers, and addresses that they
// serve. It reports each answer. Package detect decides what the answers mean.
package probe
