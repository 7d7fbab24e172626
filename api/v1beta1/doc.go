// Package v1beta1 defines the API of Refloat: plans, the runs that carry them out, schedules,
// failover policies, holds, budgets and notifiers.
//
// +kubebuilder:object:generate=true
// +groupName=refloat.dev
package v1beta1

//go:generate go tool controller-gen object crd paths=./... output:crd:dir=crds
