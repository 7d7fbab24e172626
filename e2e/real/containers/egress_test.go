//go:build real

package containers

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

// TestEgress needs a server that is not on loopback. So it runs this program again in a network
// namespace of its own, with this variable and this address.
const isolatedVariable, outside = "REFLOAT_TEST_ISOLATED", "192.0.2.10"

func isolated() bool { return os.Getenv(isolatedVariable) != "" }

func addOutsideAddress(ctx context.Context) error {
	cmd := exec.CommandContext(ctx, "ip", "-batch", "-")
	cmd.Stdin = strings.NewReader("link set lo up\naddress add " + outside + "/32 dev lo\n")
	return cmd.Run()
}

// TestEgress checks that with --egress a pod reaches other machines, but not the loopback interface
// of this one, where the API servers of the sandbox listen.
func TestEgress(t *testing.T) {
	t.Parallel()
	if !isolated() {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestEgress$", "-test.v")
		cmd.Env, cmd.SysProcAttr = append(os.Environ(), isolatedVariable+"=1"), &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "--- PASS") {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp4", ":0")
	must(t, err)
	server := &httptest.Server{Listener: l, Config: &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "reached") })}}
	server.Start()
	defer server.Close()
	_, port, _ := net.SplitHostPort(l.Addr().String())

	s := newSite(t, shared.Config)
	s.serve("client", "node-1", nil)
	s.expect(s.exec("client", "get", "http://"+net.JoinHostPort(outside, port)), "reached")
	s.expect(s.exec("client", "get", "http://"+net.JoinHostPort("10.0.2.2", port)), "network is unreachable")
}
