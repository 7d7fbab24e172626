package sandbox

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Status of a sandbox, from the records of its processes.
type Status struct {
	Dir        string `json:"dir"`
	Kubeconfig string `json:"kubeconfig"`
	// Endpoint of the API server of the management cluster.
	Endpoint   string           `json:"endpoint,omitempty"`
	Components process.Statuses `json:"components"`
	Clusters   []Cluster        `json:"clusters"`
	// Disk is a message if the disk has too little free space. Otherwise, it is empty.
	Disk string `json:"disk,omitempty"`
}

// Supervised reports whether the supervisor runs.
func (s Status) Supervised() bool {
	return slices.ContainsFunc(s.Components, func(c process.Status) bool { return c.Name == Supervisor && c.Running })
}

// Cluster is a cluster of the local provider.
type Cluster struct {
	Name       string           `json:"name"`
	Endpoint   string           `json:"endpoint"`
	Components process.Statuses `json:"components"`
}

// Inspect returns the status of the sandbox in dir, or ErrNone.
func Inspect(dir string) (Status, error) {
	dir, err := process.Canonical(dir)
	if err != nil {
		return Status{}, err
	}
	l := layout(dir)
	settings, err := ReadSettings(dir)
	if err != nil {
		return Status{}, err
	}
	s := Status{Dir: dir, Kubeconfig: l.kubeconfig(), Clusters: []Cluster{}}
	if err := controlplane.CheckDiskFor(dir, settings.Nodes != nil); err != nil {
		s.Disk = err.Error()
	}
	names := []string{Supervisor, Controller, Provider}
	for _, c := range settings.upstream() {
		names = append(names, string(c.Name))
	}
	for _, name := range names {
		s.Components = append(s.Components, process.Inspect(dir, name))
	}
	plane, err := controlplane.Inspect(l.management())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	if err == nil {
		s.Endpoint = plane.Endpoint.String()
		s.Components = append(s.Components, plane.Components...)
	}
	planes, err := l.clusterPlanes()
	if err != nil {
		return s, err
	}
	for _, dir := range planes {
		// A cluster can be deleted meanwhile.
		if p, err := controlplane.Inspect(dir); err == nil {
			s.Clusters = append(s.Clusters, Cluster{Name: p.Name, Endpoint: p.Endpoint.String(), Components: p.Components})
		}
	}
	return s, nil
}
