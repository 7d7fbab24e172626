package lightfleet

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/lightfleet/lightapi"
	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// driver gives each cluster of the local provider a light API server with a port and a CA of its own.
type driver struct {
	builtin *lightapi.Builtin
	// provisioning is held for writing while clusters must not start.
	provisioning sync.RWMutex

	mu     sync.Mutex
	planes map[string]*plane // by directory
	// started counts the clusters of each name.
	started map[string]int
}

// plane implements fleet.Plane and fleet.Helpers.
type plane struct {
	dir      string
	listener net.Listener
	api      *lightapi.Server
	server   *http.Server
	nodes    atomic.Int64
}

func (d *driver) plane(dir string) *plane {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.planes[dir]
}

// Reserve implements fleet.Driver.
func (d *driver) Reserve(ctx context.Context, dir string, _ int) (controlplane.Endpoint, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.planes[dir] == nil {
		listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
		if err != nil {
			return controlplane.Endpoint{}, err
		}
		api := lightapi.New(d.builtin)
		server := &http.Server{Handler: api, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0)}
		d.planes[dir] = &plane{dir: dir, listener: listener, api: api, server: server}
	}
	return controlplane.Endpoint{Host: "127.0.0.1", Port: d.planes[dir].listener.Addr().(*net.TCPAddr).Port}, nil
}

// HasData implements fleet.Driver.
func (d *driver) HasData(dir string) (bool, error) { return d.plane(dir) != nil, nil }

// Start implements fleet.Driver.
func (d *driver) Start(_ context.Context, dir, name string, want fleet.Want) (fleet.Plane, error) {
	d.provisioning.RLock()
	defer d.provisioning.RUnlock()
	pair, err := want.Authorities.ServerPair("kube-apiserver", time.Now(), net.IPv4(127, 0, 0, 1))
	if err != nil {
		return nil, err
	}
	serving, err := tls.X509KeyPair(pair.Cert, pair.Key)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	p := d.planes[dir]
	d.started[name]++
	p.server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{serving}}
	go func() { _ = p.server.ServeTLS(p.listener, "", "") }() // it ends with Purge
	return p, nil
}

// Purge implements fleet.Driver.
func (d *driver) Purge(_ context.Context, dir string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if p := d.planes[dir]; p != nil {
		_, _ = p.server.Close(), p.listener.Close() // the server may not have the listener yet
		delete(d.planes, dir)
	}
	return nil
}

// Helpers implements fleet.Driver.
func (d *driver) Helpers(o workload.Options) (fleet.Helpers, error) {
	return d.plane(o.Config.Host), nil
}

// AdminConfig has only the directory, by which Helpers finds the plane.
func (p *plane) AdminConfig() *rest.Config     { return &rest.Config{Host: p.dir} }
func (p *plane) Healthy(context.Context) error { return nil }
func (p *plane) Prepare(context.Context) error { return nil }

func (p *plane) Run(ctx context.Context) error {
	<-ctx.Done()
	return nil
}

func (p *plane) SetNodes(pool workload.Pool) {
	for i := range pool.Count {
		p.api.AddNode(fmt.Sprint("node-", i+1))
	}
	p.nodes.Store(int64(pool.Count))
}

func (p *plane) Nodes() workload.NodeCount {
	return workload.NodeCount{Desired: int(p.nodes.Load()), Ready: int(p.nodes.Load())}
}
