//go:build real && linux

package image

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"

	"golang.org/x/sys/unix"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

// network is the network namespace of a pod. The servers of a sandbox listen only on the loopback interface
// of this machine, and their kubeconfigs say so. The test forwards the same ports in the pod to them.
type network struct{ *os.File }

// networkOf returns the network of the process that has an environment variable, given as NAME=VALUE.
func networkOf(t *testing.T, variable string) network {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/environ")
	must(t, err)
	for _, file := range files {
		if environment, _ := os.ReadFile(file); bytes.Contains(environment, []byte(variable+"\x00")) { // it may have ended
			ns, err := os.Open(filepath.Join(filepath.Dir(file), "ns", "net"))
			must(t, err)
			t.Cleanup(func() { must(t, ns.Close()) })
			return network{ns}
		}
	}
	t.Fatalf("no process has %s", variable)
	return network{}
}

// inside creates a socket in the network.
func inside[T any](n network, create func() (T, error)) (socket T, err error) {
	runtime.LockOSThread()
	own, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return socket, err
	}
	defer own.Close()
	if err = unix.Setns(int(n.Fd()), unix.CLONE_NEWNET); err == nil {
		socket, err = create()
	}
	if unix.Setns(int(own.Fd()), unix.CLONE_NEWNET) == nil { // otherwise, no other goroutine may get this thread
		runtime.UnlockOSThread()
	}
	return socket, err
}

func (n network) dial(ctx context.Context, protocol, address string) (net.Conn, error) {
	return inside(n, func() (net.Conn, error) { return (&net.Dialer{}).DialContext(ctx, protocol, address) })
}

// forward lets the pod reach a loopback address of this machine until ctx ends.
func (n network) forward(ctx context.Context, address string) error {
	l, err := inside(n, func() (net.Listener, error) { return (&net.ListenConfig{}).Listen(ctx, "tcp4", address) })
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = l.Close() })
	go func() {
		for from, err := l.Accept(); err == nil; from, err = l.Accept() {
			go splice(ctx, from, address)
		}
	}()
	return nil
}

func splice(ctx context.Context, from net.Conn, address string) {
	defer from.Close()
	to, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(to, from) // the other side sees the end
		_ = to.Close()
	}()
	_, _ = io.Copy(from, to)
}

// connect lets the pod reach a Git server, the management cluster of the sandbox, and each cluster that it creates.
func (n network) connect(t *testing.T, management *rest.Config, repository string) {
	t.Helper()
	ctx := t.Context()
	for _, server := range []string{management.Host, repository} {
		u, err := url.Parse(server)
		must(t, err)
		must(t, n.forward(ctx, u.Host))
	}
	clusters := schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}
	w, err := dynamic.NewForConfigOrDie(management).Resource(clusters).Watch(ctx, metav1.ListOptions{})
	must(t, err)
	var watching sync.WaitGroup
	t.Cleanup(watching.Wait)
	watching.Go(func() {
		forwarded := map[int64]bool{0: true}
		for event := range w.ResultChan() {
			cluster, ok := event.Object.(*unstructured.Unstructured)
			if !ok {
				continue
			}
			if port, _, _ := unstructured.NestedInt64(cluster.Object, "spec", "controlPlaneEndpoint", "port"); !forwarded[port] {
				forwarded[port] = true
				if err := n.forward(ctx, fmt.Sprint("127.0.0.1:", port)); err != nil {
					t.Errorf("forward the port of cluster %s: %v", cluster.GetName(), err)
				}
			}
		}
	})
}
