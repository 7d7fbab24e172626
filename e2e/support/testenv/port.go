package testenv

import (
	"context"
	"net"
	"strconv"
	"testing"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// Port reserves a loopback port until the test ends, for a server that is told its port before it listens.
// A port from Listen(":0") does not do: once it is closed, the kernel can give it to any outgoing connection.
func Port(t testing.TB) string {
	t.Helper()
	dir := t.TempDir()
	port, err := controlplane.ReservePort(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := controlplane.ReleasePort(context.Background(), dir); err != nil {
			t.Error(err)
		}
	})
	return strconv.Itoa(port)
}

// Address returns a [Port] with the loopback address before it.
func Address(t testing.TB) string {
	t.Helper()
	return net.JoinHostPort("127.0.0.1", Port(t))
}
