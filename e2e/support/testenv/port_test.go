//go:build e2e

package testenv

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

// With a registry of its own, a control plane could take the port of an API server that another test has stopped.
func TestPlaneReservesItsPortWhereSandboxesDo(t *testing.T) {
	sandboxDir, err := sandbox.DefaultDir()
	if err != nil {
		t.Fatal(err)
	}
	plane, err := Start(t.Context(), Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	address, err := url.Parse(plane.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	reservation := filepath.Join(filepath.Dir(sandboxDir), "ports", address.Port())
	if _, err := os.Stat(reservation); err != nil {
		t.Errorf("sandboxes cannot see that the port is reserved: %v", err)
	}
}
