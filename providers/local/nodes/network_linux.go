package nodes

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// onThread calls f on a thread that ends afterwards, so that f can change its namespaces. Sockets and
// processes that f creates stay in them.
func onThread(f func() error) error {
	result := make(chan error)
	go func() {
		runtime.LockOSThread()
		if unix.Gettid() == os.Getpid() { // Go never ends the main thread
			defer runtime.UnlockOSThread()
			result <- onThread(f)
			return
		}
		result <- f()
	}()
	return <-result
}

// netns is an open network namespace.
type netns struct{ *os.File }

func (ns netns) do(f func() error) error {
	return onThread(func() error {
		if err := unix.Setns(int(ns.Fd()), unix.CLONE_NEWNET); err != nil { //nolint:gosec // a descriptor fits
			return fmt.Errorf("enter a network namespace: %w", err)
		}
		return f()
	})
}

// run runs a program that reads a script from its standard input.
func (ns netns) run(ctx context.Context, script string, argv ...string) error {
	return ns.do(func() error {
		cmd := exec.CommandContext(ctx, argv[0], argv[1:]...)
		cmd.Stdin = strings.NewReader(script)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", argv[0], err, out)
		}
		return nil
	})
}

// listen returns a listener in the namespace that is closed when ctx ends.
func (ns netns) listen(ctx context.Context, address string) (l net.Listener, err error) {
	err = ns.do(func() error {
		l, err = (&net.ListenConfig{}).Listen(ctx, "tcp4", address)
		return err
	})
	if err == nil {
		context.AfterFunc(ctx, func() { _ = l.Close() })
	}
	return l, err
}

// dial connects from the namespace. Names are refused, because a lookup would use other threads.
func (ns netns) dial(ctx context.Context, network, address string) (c net.Conn, err error) {
	if host, _, _ := net.SplitHostPort(address); net.ParseIP(host) == nil {
		return nil, fmt.Errorf("%s is not an address in the cluster", address)
	}
	err = ns.do(func() error {
		c, err = dialer.DialContext(ctx, network, address)
		return err
	})
	return c, err
}

// router is the network of a cluster.
type router struct {
	netns
	Settings
	apiPort  string
	proxyURL string
	// services is the range of their addresses.
	services string
}

// startRouter creates the network and serves its connections to this machine until ctx ends. It calls
// failed if the route out breaks later.
func startRouter(ctx context.Context, s Settings, plane controlplane.Identity, failed func(error)) (*router, error) {
	r := &router{Settings: s, apiPort: strconv.Itoa(plane.Endpoint.Port), services: plane.Services}
	err := onThread(func() (err error) {
		if err = unix.Unshare(unix.CLONE_NEWNET); err == nil {
			r.File, err = os.Open("/proc/thread-self/ns/net")
		}
		return err
	})
	if err == nil {
		err = r.configure(ctx, r.netns, "link set lo up", "address add "+routerIP+"/32 dev lo")
	}
	if err == nil {
		err = r.serve(ctx)
	}
	if err == nil && s.Egress {
		err = r.openEgress(ctx, failed)
	}
	return r, err
}

// configure makes a namespace forward packets, and runs commands of ip in it.
func (r *router) configure(ctx context.Context, ns netns, commands ...string) error {
	if err := ns.do(func() error { return os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0) }); err != nil {
		return err
	}
	return ns.run(ctx, strings.Join(commands, "\n"), r.System["ip"], "-batch", "-")
}

func (r *router) serve(ctx context.Context) error {
	ports := []string{r.apiPort}
	for _, port := range r.Ports {
		ports = append(ports, fmt.Sprint(port))
	}
	for _, port := range ports {
		fromPods, err := r.listen(ctx, net.JoinHostPort(routerIP, port))
		if err != nil {
			return err
		}
		go forward(ctx, fromPods, net.JoinHostPort("127.0.0.1", port))
	}

	fromContainerd, err := r.listen(ctx, net.JoinHostPort(routerIP, proxyPort))
	if err != nil {
		return err
	}
	password := rand.Text()
	r.proxyURL = fmt.Sprintf("http://%s:%s@%s", proxyUser, password, fromContainerd.Addr())
	go serveHTTP(fromContainerd, pullProxy(r.Settings, password, http.ProxyFromEnvironment))

	_ = os.Remove(controlplane.NodesSocket) // left by a process that was killed
	fromAPIServer, err := (&net.ListenConfig{}).Listen(ctx, "unix", controlplane.NodesSocket)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = fromAPIServer.Close() })
	go serveHTTP(fromAPIServer, http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		to, err := r.dial(request.Context(), "tcp", request.Host)
		tunnel(w, to, err)
	}))
	return nil
}

// openEgress gives the router a default route through slirp4netns, which turns packets into
// connections of this machine. So this machine needs no forwarding and no NAT.
func (r *router) openEgress(ctx context.Context, failed func(error)) error {
	const nat = `table ip egress { chain out { type nat hook postrouting priority 100; oifname "tap0" masquerade; }; }`
	if err := r.run(ctx, nat, r.System["nft"], "-f", "-"); err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, r.System[slirp], "--configure", "--disable-host-loopback",
		"--exit-fd=0", "--netns-type=path", "/proc/self/fd/3", "tap0")
	cmd.ExtraFiles, cmd.Stderr = []*os.File{r.File}, os.Stderr
	if _, err := cmd.StdinPipe(); err != nil { // it ends when this process ends
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	go func() { failed(errors.Join(errors.New(slirp+" ended"), cmd.Wait())) }()
	return nil
}

// connect links the network namespace of a process to the router, and forwards the loopback ports of
// the API server and of mirrors until ctx ends.
func (r *router) connect(ctx context.Context, s slot, pid int) error {
	file, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", pid))
	if err != nil {
		return err
	}
	defer file.Close()
	ns, link := netns{file}, linkOf(s)
	routes := []string{clusterRange, r.services}
	if r.Egress {
		routes = []string{"default"}
	}
	inNode := []string{
		"link set lo up", "address add " + dnsIP + "/32 dev lo scope host",
		"address add " + s.nodeIP() + " peer " + routerIP + " dev eth0", "link set eth0 up",
	}
	for _, to := range routes {
		inNode = append(inNode, "route add "+to+" via "+routerIP)
	}
	err = r.configure(ctx, r.netns, fmt.Sprintf("link add %s type veth peer name eth0 netns %d", link, pid),
		"address add "+routerIP+" peer "+s.nodeIP()+" dev "+link, "link set "+link+" up", "route add "+s.podCIDR()+" via "+s.nodeIP())
	if err == nil {
		err = r.configure(ctx, ns, inNode...)
	}
	for _, address := range r.loopbackAddresses() {
		var l net.Listener
		if err == nil {
			l, err = ns.listen(ctx, address)
		}
		if err == nil {
			go forward(ctx, l, address)
		}
	}
	return err
}

// loopbackAddresses returns the addresses on this machine that are the same in a node. Go programs
// never use a proxy for them.
func (r *router) loopbackAddresses() []string {
	all := []string{net.JoinHostPort("127.0.0.1", r.apiPort)}
	for _, m := range r.Mirrors {
		if u := urlOf(m); imagemirror.IsLoopback(u.Hostname()) {
			all = append(all, strings.Replace(httpclient.HostPort(u), "localhost", "127.0.0.1", 1))
		}
	}
	return text.Distinct(all)
}

// disconnect frees the slot at once. The kernel would remove the link only some time after the node.
func (r *router) disconnect(s slot) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	_ = r.run(ctx, "link delete "+linkOf(s), r.System["ip"], "-batch", "-") // it may be gone
}

func linkOf(s slot) string { return fmt.Sprint("node", int(s)) }
