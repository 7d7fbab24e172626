package httpclient

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"syscall"
	"time"
)

// ConnectTimeout limits the time to connect.
const ConnectTimeout = 10 * time.Second

// Dialer connects to addresses that Git or users name. It checks the IP address when it connects,
// so that neither a DNS response nor a redirect can bypass the rules:
//
//   - Addresses of this machine, of its local link, and metadata services are rejected.
//   - The first host may be in a private network. If it is public, all later hosts must be public too.
//   - Networks in AllowEnv and the proxies of the environment are always allowed.
//
// The zero value is ready for use. Use one Dialer for each source and its redirects.
type Dialer struct {
	mu sync.Mutex
	// first is the first requested host. inside is true if it is in a private network.
	first  string
	inside bool
	// proxies are the proxies of the environment, as host:port.
	proxies map[string]bool
}

// DialContext connects to host:port.
func (d *Dialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	dialer := net.Dialer{Timeout: ConnectTimeout}
	if !d.isProxy(address) {
		dialer.Control = func(_, to string, _ syscall.RawConn) error {
			at, err := netip.ParseAddrPort(to)
			if err != nil {
				return Refusal("invalid address")
			}
			return d.check(host, at.Addr())
		}
	}
	return dialer.DialContext(ctx, network, address)
}

// check returns an error if connections to the address of a host are not allowed.
func (d *Dialer) check(host string, ip netip.Addr) error {
	d.begin(host)
	ip = plain(ip)
	if ok, err := allowed(ip); ok || err != nil {
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch reachOf(ip) {
	case inner:
		return Refusal(fmt.Sprintf("connections to %s are not allowed: it is an address of the machine or the cloud that Refloat runs on. "+
			"An administrator can allow it with %s", ip, AllowEnv))
	case private:
		if host != d.first && !d.inside {
			return Refusal(fmt.Sprintf("a public host leads to %s in a private network, which is not allowed. An administrator can allow it with %s",
				ip, AllowEnv))
		}
		d.inside = true
	}
	return nil
}

// begin records the first requested host.
func (d *Dialer) begin(host string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.first == "" {
		d.first = host
	}
}

func (d *Dialer) isProxy(address string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.proxies[address]
}

// Proxy returns the proxy that the administrator set for a request.
func (d *Dialer) Proxy(request *http.Request) (*url.URL, error) {
	proxy, err := http.ProxyFromEnvironment(request)
	if err != nil {
		return nil, Refusal("the proxy in the environment is not a valid URL")
	}
	if proxy == nil {
		return nil, nil //nolint:nilnil // how http.Transport is told that there is no proxy
	}
	d.mu.Lock()
	if d.proxies == nil {
		d.proxies = map[string]bool{}
	}
	d.proxies[HostPort(proxy)] = true
	d.mu.Unlock()
	return proxy, d.checkLiteral(request.URL)
}

// checkLiteral checks a URL with an IP address that goes through a proxy. Names are resolved by the
// proxy, so their addresses are unknown here.
func (d *Dialer) checkLiteral(to *url.URL) error {
	d.begin(to.Hostname())
	ip, err := netip.ParseAddr(to.Hostname())
	if err != nil {
		return nil //nolint:nilerr // a name, which the proxy looks up
	}
	return d.check(to.Hostname(), ip)
}

var standardPorts = map[string]string{"http": "80", "https": "443", "socks5": "1080", "socks5h": "1080"}

// HostPort returns the host and port of a URL. The port defaults to that of the scheme.
func HostPort(u *url.URL) string {
	port := cmp.Or(u.Port(), standardPorts[u.Scheme])
	return net.JoinHostPort(u.Hostname(), port)
}
