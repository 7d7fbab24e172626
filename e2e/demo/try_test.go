//go:build e2e

package demo

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

func serviceAt(name, address string) string {
	return "---\n{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {clusterIP: '" + address + "', ports: [{port: 53}]}}\n"
}

// TestTryWithFixedAddresses drills a cluster with both families and a further range, and one that uses an address twice.
func TestTryWithFixedAddresses(t *testing.T) {
	t.Parallel()
	const further = "---\n{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: more}, spec: {cidrs: [172.20.0.0/24]}}\n"
	d := start(t, "try", repositoryWith(t, map[string]string{
		"clusters/a/flux-system/gotk-sync.yaml": "",
		"clusters/a/all.yaml":                   serviceAt("a", "10.43.0.10") + serviceAt("b", "fd00:43::a") + serviceAt("c", "172.20.0.10") + further,
		"clusters/b/flux-system/gotk-sync.yaml": "",
		"clusters/b/all.yaml":                   serviceAt("a", "10.43.0.10") + serviceAt("b", "10.43.0.10"),
	}))
	d.until(t, "already allocated")
	d.until(t, "^Would come up: yes$")
	d.until(t, "^Would come up: no$")
	d.ends(t, 1)
}

// TestTryInterrupted interrupts a drill that cannot end, because nothing schedules its pod.
func TestTryInterrupted(t *testing.T) {
	t.Parallel()
	const pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {schedulerName: none, containers: [{name: a, image: 'a:1'}]}}\n"
	d := start(t, "try", repositoryWith(t, map[string]string{"state/pod.yaml": pod}))
	// The test is not the parent of the control plane, so it gets no event.
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(context.Context) (bool, error) {
		for _, file := range testenv.ProcessesOf(d.work) {
			if arguments, _ := os.ReadFile(filepath.Join(filepath.Dir(file), "cmdline")); strings.HasPrefix(string(arguments), "kube-apiserver") {
				return true, d.cmd.Process.Signal(os.Interrupt)
			}
		}
		return false, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	d.until(t, "^Would come up: probably, but its drill was interrupted$")
	d.ends(t, 3)
}
