package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"
)

// dialTimeout and handshakeTimeout limit a connection attempt. A new control plane can accept
// connections long before it responds.
const (
	dialTimeout      = 10 * time.Second
	handshakeTimeout = 15 * time.Second
	idleTimeout      = 90 * time.Second
)

// lane is a separate set of connections, so that writes do not delay watch events. client-go
// shares connections between all clients of a process and never closes them.
type lane struct {
	client *http.Client
	close  func()
}

func newLane(config *rest.Config) (*lane, error) {
	if config.Transport != nil {
		wrapped, err := rest.HTTPWrappersForConfig(config, config.Transport)
		if err != nil {
			return nil, fmt.Errorf("use the transport of the cluster's configuration: %w", err)
		}
		return &lane{client: &http.Client{Transport: wrapped}, close: func() {}}, nil
	}
	tlsConfig, err := rest.TLSConfigFor(config)
	if err != nil {
		return nil, fmt.Errorf("read the certificates of the cluster's configuration: %w", err)
	}
	t := &http.Transport{
		Proxy:               config.Proxy,
		DialContext:         config.Dial,
		TLSClientConfig:     tlsConfig,
		TLSHandshakeTimeout: handshakeTimeout,
		IdleConnTimeout:     idleTimeout,
		MaxIdleConnsPerHost: 64,
		DisableCompression:  config.DisableCompression,
	}
	if t.DialContext == nil {
		t.DialContext = (&net.Dialer{Timeout: dialTimeout, KeepAlive: 30 * time.Second}).DialContext
	}
	open := &connections{dialer: connrotation.NewDialer(t.DialContext)}
	t.DialContext = open.dialContext
	if t.Proxy == nil {
		t.Proxy = utilnet.NewProxierWithNoProxyCIDR(http.ProxyFromEnvironment)
	}
	// Enables HTTP/2 with pings, which detect dead connections.
	utilnet.SetTransportDefaults(t)
	wrapped, err := rest.HTTPWrappersForConfig(config, t)
	if err != nil {
		return nil, fmt.Errorf("use the credentials of the cluster's configuration: %w", err)
	}
	return &lane{client: &http.Client{Transport: wrapped}, close: open.close}, nil
}

// connections contains the open connections of a lane. Closing only idle connections is not
// enough: a connection whose last request was just canceled would stay open until the idle
// timeout.
type connections struct {
	dialer *connrotation.Dialer
	closed atomic.Bool
}

func (c *connections) dialContext(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := c.dialer.DialContext(ctx, network, address)
	if err == nil && c.closed.Load() { // close may have missed it
		return nil, errors.Join(net.ErrClosed, conn.Close())
	}
	return conn, err
}

func (c *connections) close() {
	c.closed.Store(true)
	c.dialer.CloseAll()
}
