// Package controlplane runs a real Kubernetes control plane in one directory, as processes that
// outlive the program that started them.
//
// The API server listens on one loopback port. etcd listens on a socket in the directory, which
// only its owner can access. The other components do not listen at all.
package controlplane

import (
	"fmt"
	"net"
	"strconv"

	"github.com/go-logr/logr"

	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Role selects the components of a control plane.
type Role string

const (
	// Management has etcd, the API server, and a controller manager for garbage collection,
	// namespaces and service accounts only. Its data survives a power failure.
	Management Role = "Management"
	// Workload has all controllers, the scheduler, and kwok instead of nodes. Its data is not
	// synced to disk.
	Workload Role = "Workload"
	// Containers is Workload with Options.Nodes, which runs nodes with real containers.
	Containers Role = "Containers"
	// Bare has only etcd and the API server, for tests. No controller acts on its objects. Its data
	// is not synced to disk.
	Bare Role = "Bare"
)

// Endpoint is the address of an API server.
type Endpoint struct {
	Host string `json:"host"`
	Port int    `json:"port"`
}

// String returns the URL.
func (e Endpoint) String() string { return "https://" + net.JoinHostPort(e.Host, strconv.Itoa(e.Port)) }

// User is the user of a client certificate.
type User struct {
	Name   string
	Groups []string
}

// Admin has all rights, because authorization is skipped for its group.
var Admin = User{Name: "refloat-admin", Groups: []string{"system:masters"}}

// Options configure a control plane.
type Options struct {
	// Dir is the directory of the control plane. It is created with mode 0700.
	Dir string
	// Name of the cluster in kubeconfigs and logs.
	Name string
	Role Role
	// Binaries must have Kubernetes, and Kwok for the role Workload.
	Binaries assets.Binaries
	// Nodes is the process that runs the nodes of the role Containers. Its name is ignored.
	Nodes process.Spec
	// Authorities are the CA keys. If nil, the keys in Dir are used, which the first start creates.
	// If they differ from those in Dir, all certificates are recreated and the components are
	// restarted.
	Authorities *Authorities
	// ServiceRanges have the addresses of Services: a CIDR for IPv4, and optionally one for IPv6. Empty means ServiceRange.
	ServiceRanges []string
	// Early makes Start return when the API server serves administrators. The API server creates
	// its default roles and priority classes a second later. Only then it is ready, and Run starts
	// the controller manager.
	Early bool
	// AuditPolicy is an audit.k8s.io/v1 Policy. Empty means no audit log. The log is log/audit.log
	// in Dir.
	AuditPolicy []byte
	// GOGC is the garbage collection target of the components in percent. 0 means that of this
	// process. Higher values use less processor time and more memory.
	GOGC int
	Log  logr.Logger
}

// Status is the status of a control plane, from the records in its directory.
type Status struct {
	Name       string           `json:"name"`
	Role       Role             `json:"role"`
	Endpoint   Endpoint         `json:"endpoint"`
	Components process.Statuses `json:"components"`
}

// ComponentError means that a component ended unexpectedly.
type ComponentError struct {
	Component string
	LogPath   string
	// Tail is the end of its log.
	Tail string
	// Disk is set if the disk is full.
	Disk error
}

// Unwrap returns the cause, if known.
func (e *ComponentError) Unwrap() error { return e.Disk }

func (e *ComponentError) Error() string {
	if e.Disk != nil {
		return fmt.Sprintf("%s ended: %v", e.Component, e.Disk)
	}
	if e.Tail == "" {
		return fmt.Sprintf("%s ended; its log %s is empty", e.Component, e.LogPath)
	}
	return fmt.Sprintf("%s ended; last lines of %s: %s", e.Component, e.LogPath, e.Tail)
}
