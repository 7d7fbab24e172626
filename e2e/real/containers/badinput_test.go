//go:build real

package containers

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// tryAfter returns refloat try for the example, with its own TMPDIR and mounts. The shell command setup
// runs first. The output ends with the exit code and the files that are left.
func tryAfter(t *testing.T, setup, mirror string) (cmd *exec.Cmd, temporary string) {
	temporary, err := os.MkdirTemp("", "bad-")
	must(t, err)
	cmd = exec.CommandContext(t.Context(), "sh", "-c", setup+` && "$@"; echo "exit $?, left: [$(ls "$TMPDIR")]"`, "sh",
		refloat, "try", "../../../examples/containers/manifests", "--path", ".", "--nodes", "containers",
		"--image-mirror", "example.com="+mirror, "--offline", "--kubernetes-version", "1.36", "--report-dir", t.TempDir())
	cmd.Env, cmd.SysProcAttr = append(os.Environ(), "TMPDIR="+temporary), &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS}
	return cmd, temporary
}

func expectAll(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, want := range parts {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in: %s", want, got)
		}
	}
}

// TestUnfitMachine checks that refloat try says what a machine lacks, before it starts anything.
func TestUnfitMachine(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ setup, says, exit string }{
		{`set -- setpriv --reuid=65534 --inh-caps=+dac_override --ambient-caps=+dac_override "$@"`, "need root. Use sudo", "2"},
		{`set -- setpriv --bounding-set=-sys_admin "$@"`, "need namespaces, which this process cannot create", "2"},
		{`mount -t tmpfs none /sys/fs/cgroup`, "need control groups: no control groups are mounted", "2"},
		{`findmnt -nlo TARGET -t cgroup,cgroup2 | xargs -n1 mount -o remount,bind,ro`, "read-only file system. In a container, Refloat needs --privileged", "2"},
		{`while p=$(env which containerd); do mount --bind /dev/null "$p" || break; done`, "not installed: containerd. On Debian or Ubuntu, run: apt-get install containerd", "2"},
		{`mount -t tmpfs -o size=200m none "$TMPDIR"`, "MB free, but nodes with containers need 256 MB", "3"},
	} {
		cmd, _ := tryAfter(t, test.setup, "127.0.0.1:1")
		out, err := cmd.CombinedOutput()
		must(t, err)
		expectAll(t, string(out), test.says, "exit "+test.exit+", left: []")
	}
}

// TestDiskFillsDuringAPull takes the last byte of the disk when a node asks for an image.
func TestDiskFillsDuringAPull(t *testing.T) {
	t.Parallel()
	filler := make(chan string, 1)
	fill := sync.OnceFunc(func() {
		f, err := os.Create(<-filler)
		if err != nil {
			t.Error(err)
			return
		}
		defer f.Close()
		var disk syscall.Statfs_t // at once, because the removal of the sandbox frees space
		for syscall.Fstatfs(int(f.Fd()), &disk) == nil && disk.Bavail > 0 {
			if syscall.Fallocate(int(f.Fd()), 0, 0, int64(disk.Bavail)*disk.Bsize) == nil {
				return
			}
		}
	})
	mirror := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		fill()
		<-r.Context().Done()
	}))
	defer mirror.Close()
	defer mirror.CloseClientConnections()
	cmd, temporary := tryAfter(t, `mount -t tmpfs -o size=800m none "$TMPDIR"`, mirror.URL)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	must(t, cmd.Start())
	filler <- filepath.Join("/proc", strconv.Itoa(cmd.Process.Pid), "root", temporary, "filler")
	must(t, cmd.Wait())
	expectAll(t, out.String(), "but nodes with containers need 256 MB. Free some space", "Would come up: unknown", "exit 3, left: [filler]")
	if left := usersOf(temporary); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
}
