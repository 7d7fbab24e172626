package controller_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
)

// closedPort is the address of every cluster. Only a probe without a kubeconfig dials it, and is refused at once.
const closedPort = "127.0.0.1:1"

// state is the state of the network to a cluster, or of its API server.
type state int32

const (
	up state = iota
	// refused means that connections are refused.
	refused
	// cut means that packets are dropped.
	cut
	// slow means that answers take seconds.
	slow
	// crawling means that answers take almost as long as the timeout.
	crawling
	// starting means that post-start hooks have not finished.
	starting
)

var answersAfter = map[state]time.Duration{slow: 2 * time.Second, crawling: 9 * time.Second}

// endpoint is a server of a handler. It ends with the test.
type endpoint struct {
	config  rest.Config
	connect func() (net.Conn, error)
}

// cluster simulates the parts of a cluster that a prober uses.
type cluster struct {
	name     string
	endpoint endpoint
	state    atomic.Int32
	// leases counts the writes of the prober's Lease.
	leases atomic.Int32
	ended  chan struct{}
	// conditions are those of the Cluster. The mutex of the world guards them.
	conditions []metav1.Condition

	mu    sync.Mutex
	conns []net.Conn
}

func newCluster(name string, serve func(http.Handler) endpoint) *cluster {
	c := &cluster{name: name, ended: make(chan struct{})}
	c.endpoint = serve(c)
	return c
}

func (c *cluster) close() {
	c.set(refused)
	close(c.ended)
}

func (c *cluster) set(s state) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.state.Store(int32(s))
	if s != refused && s != cut {
		return
	}
	for _, conn := range c.conns {
		_ = conn.Close()
	}
	c.conns = nil
}

func (c *cluster) access() *rest.Config {
	config := c.endpoint.config
	config.Dial = c.dial
	return &config
}

func (c *cluster) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	if state(c.state.Load()) == cut {
		select {
		case <-ctx.Done():
		case <-c.ended:
		}
		return nil, &net.OpError{Op: "dial", Net: network, Err: os.ErrDeadlineExceeded}
	}
	// The lock keeps a new connection from outliving a change of the state.
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := state(c.state.Load()); now == refused || now == cut {
		return nil, &net.OpError{Op: "dial", Net: network, Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}
	}
	conn, err := c.endpoint.connect()
	if err == nil {
		c.conns = append(c.conns, conn)
	}
	return conn, err
}

// ServeHTTP answers like an API server.
func (c *cluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body) // until then, the server does not notice a closed connection
	now := state(c.state.Load())
	select {
	case <-time.After(answersAfter[now]): // plays a slow server
	case <-r.Context().Done():
		return
	}
	w.Header().Set("Content-Type", "application/json")
	switch {
	case r.URL.Path == "/readyz" && now == starting:
		const checks = "[+]etcd ok\n[-]poststarthook/rbac/bootstrap-roles failed: reason withheld\nreadyz check failed"
		http.Error(w, checks, http.StatusInternalServerError)
	case r.URL.Path == "/readyz":
		fmt.Fprint(w, "ok")
	case r.URL.Query().Get("watch") != "":
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	case strings.HasSuffix(r.URL.Path, "/namespaces/kube-system"):
		fmt.Fprintf(w, `{"kind":"Namespace","apiVersion":"v1","metadata":{"name":"kube-system","uid":"system-%s"}}`, c.name)
	case strings.Contains(r.URL.Path, "/leases/"):
		c.leases.Add(1)
		fmt.Fprint(w, `{"kind":"Lease","apiVersion":"coordination.k8s.io/v1","metadata":{"name":"refloat-probe"}}`)
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}
