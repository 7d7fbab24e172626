// Package clusterapi installs the controllers of the Cluster API project on a management cluster on
// this machine: their definitions, their webhooks and their command lines.
//
// A generator copies the definitions from the modules, because go:embed cannot reach files of
// another module.
package clusterapi

//go:generate go run ../../../hack/componentgen components
