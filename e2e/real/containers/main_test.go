//go:build real

package containers

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
)

// toolImage has the program in testdata/tool.
const toolImage = "example.com/tool:1"

var (
	// shared is the cluster of the tests that need none of their own.
	shared *realnodes.Cluster
	kube   *kubernetes.Clientset
	// work is TMPDIR of the tests. tool is the program of toolImage.
	work, tool string
)

func TestMain(m *testing.M) {
	if err := run(m); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(m *testing.M) (err error) {
	if err := realnodes.Unavailable(); err != nil {
		return err
	}
	ctx := context.Background()
	if work, err = os.MkdirTemp("", "refloat-containers-"); err != nil {
		return err
	}
	done, err := testenv.EndsWithUs(work)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, done()) }()
	if err := errors.Join(os.Setenv("TMPDIR", work), os.Setenv("XDG_STATE_HOME", work), os.Setenv("PATH", os.Getenv("PATH")+":/usr/sbin:/sbin")); err != nil {
		return err
	}
	if tool, err = realnodes.Build(ctx, ".", "./testdata/tool", work); err != nil {
		return err
	}
	options := realnodes.Options{Nodes: 2}
	if isolated() {
		options = realnodes.Options{Nodes: 1, Egress: true}
		if err := addOutsideAddress(ctx); err != nil {
			return err
		}
	}
	before, err := machine(ctx)
	if err != nil {
		return err
	}
	if shared, err = realnodes.Start(ctx, options); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, shared.Stop(), unchanged(ctx, before)) }()
	if err := shared.Registry.Add(ctx, toolImage, tool); err != nil {
		return err
	}
	kube = kubernetes.NewForConfigOrDie(shared.Config)
	if m.Run() != 0 {
		return errors.New("tests failed")
	}
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// namespaceOf returns a name for the namespace of a test.
func namespaceOf(t *testing.T) string {
	return strings.NewReplacer("/", "-", "_", "-").Replace(strings.ToLower(t.Name()))
}

// waitTimeout limits each wait. It is long enough for a machine under load.
const waitTimeout = 3 * time.Minute
