//go:build e2e

package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

const (
	// smallDisk is the environment variable with the directory on which the test mounts a small
	// disk.
	smallDisk = "REFLOAT_TEST_SMALL_DISK"
	noMount   = "this user cannot mount a small disk"
)

// TestFullDisk fills the disk of a sandbox. The status must report that, and the sandbox must work
// again with its data when there is free space. The disk is a mount that only the processes of the
// test see. It needs no privileges if the system allows user namespaces.
func TestFullDisk(t *testing.T) {
	if dir := os.Getenv(smallDisk); dir != "" {
		onSmallDisk(t, dir)
		return
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestFullDisk$", "-test.v") //nolint:gosec // this test itself
	cmd.Env = append(os.Environ(), smallDisk+"="+t.TempDir())
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}},
	}
	out, err := cmd.CombinedOutput()
	var failed *exec.ExitError
	switch {
	case err != nil && !errors.As(err, &failed):
		t.Skipf("%s: %v", noMount, err)
	case strings.Contains(string(out), noMount):
		t.Skip(noMount)
	case err != nil:
		t.Errorf("%v\n%s", err, out)
	}
}

func onSmallDisk(t *testing.T, root string) {
	if err := syscall.Mount("tmpfs", root, "tmpfs", 0, "size=400m"); err != nil {
		t.Skipf("%s: %v", noMount, err)
	}
	dir := filepath.Join(root, "box")
	t.Cleanup(func() {
		if err := Down(context.Background(), dir, true); err != nil {
			t.Errorf("down: %v", err)
		}
	})
	o := options(t, dir)
	if err := Up(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	config, err := clientcmd.BuildConfigFromFlags("", Kubeconfig(dir))
	if err != nil {
		t.Fatal(err)
	}
	config.Timeout = 5 * time.Second
	maps := kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps("default")
	write := func(name string) error {
		_, err := maps.Create(t.Context(), &corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string]string{"text": strings.Repeat("x", 500<<10)},
		}, metav1.CreateOptions{})
		if apierrors.IsAlreadyExists(err) { // an earlier attempt was stored after its timeout
			return nil
		}
		return err
	}
	testenv.Eventually(t, "the first write", func() error { return write("before") })

	filler := filepath.Join(root, "filler")
	fill(t, filler)
	n := 0
	testenv.Eventually(t, "a write to fail", func() error {
		n++
		if write(fmt.Sprintf("late-%d", n)) == nil {
			return fmt.Errorf("write %d succeeded", n)
		}
		return nil
	})
	if status, err := Inspect(dir); err != nil || !strings.Contains(status.Disk, "is full") || !status.Supervised() {
		t.Errorf("status %+v, %v", status, err)
	}
	var full *controlplane.FullDiskError
	if err := Up(t.Context(), o); !errors.As(err, &full) {
		t.Errorf("up on a full disk: %v", err)
	}

	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "the sandbox to work again", func() error { return write("after") })
	testenv.Eventually(t, "the ConfigMap from before", func() error {
		_, err := maps.Get(t.Context(), "before", metav1.GetOptions{})
		return err
	})
	testenv.Eventually(t, "every part", func() error {
		status, err := Inspect(dir)
		if err != nil {
			return err
		}
		if !status.Components.Running() || status.Disk != "" {
			return fmt.Errorf("status %+v", status)
		}
		return nil
	})

	// The second Down has no processes to stop, so nothing frees space before it writes.
	for _, purge := range []bool{false, true} {
		fill(t, fmt.Sprint(filler, purge))
		if err := Down(t.Context(), dir, purge); err != nil {
			t.Errorf("down on a full disk, purge %t: %v", purge, err)
		}
	}
}

// fill fills a disk with one file.
func fill(t *testing.T, path string) {
	t.Helper()
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for chunk := make([]byte, 64<<10); err == nil; {
		_, err = f.Write(chunk)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
}
