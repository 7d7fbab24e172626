// Package clusterapi installs Cluster API core on a management cluster on this machine: its
// definitions, its admission webhooks, and the command line of its unmodified controller.
//
// A generator copies the definitions from the module, because go:embed cannot reach files of
// another module. It keeps only the storage version. Older versions would need a conversion webhook
// and are not used here.
package clusterapi

//go:generate go run ./generate core.yaml
