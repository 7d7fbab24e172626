//go:build real

package stories

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// backupDriller runs refloat management drill.
type backupDriller struct {
	live *sandbox
	// temp is TMPDIR of the command.
	temp, backups string
	// keys are the flags that read a backup.
	keys []string
}

// TestManagementDrill drills an outdated and a current backup. It has its own sandbox, because the
// clusters of other tests would outdate every backup.
func TestManagementDrill(t *testing.T) {
	parallel(t)
	write, read := backupKeys(t)
	d := &backupDriller{live: anotherBox(t), backups: t.TempDir(), keys: read}
	var err error
	d.temp, err = os.MkdirTemp(box.home, "drill") // below the home of the tests, so that it ends with them
	check(t, err)
	backUp := func() { d.live.must(t, append([]string{"management", "backup", d.backups}, write...)...) }

	backUp()
	repo := newRepository(t, map[string]string{"state/a.yaml": oneConfigMap})
	d.live.must(t, "rebuild", "-f", repo.plan(t, "saved", "", "state"), "--as", "driller", "--as-group", "system:masters")
	// The audit log of the workload cluster cannot tell the controller from the drill.
	controller := d.live.pid(t, "controller")
	check(t, unix.Kill(controller, unix.SIGSTOP))
	defer unix.Kill(controller, unix.SIGCONT)
	d.run(t).says(t, 1, "default/saved: would not be adopted: it was created after the backup",
		"problem: RecoveryPlan default/saved is not in the backup", "drill failed: 0 of 1 cluster")

	backUp()
	began := time.Now()
	passed := d.run(t, "-o", "json")
	passed.says(t, 0)
	var got backup.Drill
	check(t, json.Unmarshal([]byte(passed.stdout), &got))
	if !got.Passed || got.RestoreTime == nil || !slices.Equal(got.Clusters, []backup.DrilledCluster{{Name: "default/saved"}}) {
		t.Errorf("the drill of the current backup: %s", passed.stdout)
	}
	d.assertNoWrites(t, filepath.Join(d.live.dir, "management"), began, func(e auditEvent) bool { return e.As.Username == "driller" })
	d.assertNoWrites(t, d.live.planeDir(t, "saved"), began, func(e auditEvent) bool { return e.UserAgent == "refloat" })

	d.endEarly(t, os.Interrupt)
	if left := d.left(); len(left) > 0 {
		t.Errorf("left after an interrupt: %v", left)
	}
	d.endEarly(t, os.Kill)
	eventually(t, "the removal after kill -9", func(context.Context) (bool, error) { return len(d.left()) == 0, nil })

	check(t, unix.Kill(controller, unix.SIGCONT))
	d.assertNoTakeover(t, write)
}

// assertNoTakeover restores into another sandbox while the original runs. The backup has an address
// that no longer answers, so only the cluster can tell.
func (d *backupDriller) assertNoTakeover(t *testing.T, write []string) {
	kubeconfig, err := clientcmd.LoadFromFile(filepath.Join(d.live.dir, "kubeconfig"))
	check(t, err)
	config, err := clientcmd.NewDefaultClientConfig(*kubeconfig, nil).ClientConfig()
	check(t, err)
	server, err := url.Parse(config.Host)
	check(t, err)
	proxy := httputil.NewSingleHostReverseProxy(server)
	proxy.Transport, err = rest.TransportFor(config)
	check(t, err)
	front, file := httptest.NewServer(proxy), filepath.Join(t.TempDir(), "kubeconfig")
	defer front.Close()
	for name := range kubeconfig.Clusters {
		kubeconfig.Clusters[name] = &clientcmdapi.Cluster{Server: front.URL}
	}
	check(t, clientcmd.WriteToFile(*kubeconfig, file))
	d.live.must(t, append([]string{"management", "backup", d.backups, "--kubeconfig", file}, write...)...)
	front.Close()
	restore := append([]string{"management", "restore", d.backups, "--unpause"}, d.keys...)
	anotherBox(t).run(t, restore...).says(t, 1, "default/saved: another management cluster still renews", "nothing was unpaused")
}

// command acts as its own user, to find its requests in the audit log.
func (d *backupDriller) command(t *testing.T, flags ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, d.live.refloat, slices.Concat([]string{"management", "drill", d.backups,
		"--kubernetes-version", "1.36", "--kubeconfig", filepath.Join(d.live.dir, "kubeconfig"), "--as", "driller", "--as-group", "system:masters"}, d.keys, flags)...)
	cmd.Env = append(os.Environ(), "TMPDIR="+d.temp, "REFLOAT_OFFLINE=1")
	return cmd
}

func (d *backupDriller) run(t *testing.T, flags ...string) result {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd := d.command(t, flags...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	check(t, cmd.Start())
	_ = cmd.Wait() // the caller checks the exit code
	if left := d.left(); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
	return result{stdout: stdout.String(), stderr: stderr.String(), code: cmd.ProcessState.ExitCode()}
}

// left returns the files and processes of drills.
func (d *backupDriller) left() []string {
	files, _ := filepath.Glob(filepath.Join(d.temp, "*"))
	return append(files, testenv.ProcessesOf(d.temp)...)
}

// assertNoWrites checks that a client wrote before a time, which shows that the log has it, and not after.
func (*backupDriller) assertNoWrites(t *testing.T, plane string, since time.Time, by func(auditEvent) bool) {
	t.Helper()
	writes := slices.DeleteFunc(readAudit(t, plane), func(e auditEvent) bool { return !by(e) || !e.Wrote() })
	if len(writes) == 0 {
		t.Errorf("the audit log in %s has no write of the rebuild", plane)
	}
	for _, e := range writes {
		if e.Received.After(since) {
			t.Errorf("during a drill, in %s: %s %s", plane, e.Verb, e.RequestURI)
		}
	}
}

// endEarly signals a drill whose temporary cluster runs, and checks that this cluster is private and
// has no controller. A full pipe blocks the drill at its first message, so it cannot finish before.
func (d *backupDriller) endEarly(t *testing.T, signal os.Signal) {
	t.Helper()
	r, w, err := os.Pipe()
	check(t, err)
	defer r.Close()
	size, err := unix.FcntlInt(w.Fd(), unix.F_GETPIPE_SZ, 0)
	check(t, err)
	_, err = w.Write(make([]byte, size))
	check(t, err)
	cmd := d.command(t)
	cmd.Stderr = w
	check(t, cmd.Start())
	check(t, w.Close())

	var plane string
	var status controlplane.Status
	eventually(t, "the temporary cluster", func(context.Context) (bool, error) {
		if found, _ := filepath.Glob(filepath.Join(d.temp, "*", "plane")); len(found) == 1 {
			plane = found[0]
			status, _ = controlplane.Inspect(plane)
		}
		return status.Components.Running(), nil
	})
	if c := status.Components; len(c) != 2 || c[0].Name != "etcd" || c[1].Name != "kube-apiserver" {
		t.Errorf("the temporary cluster runs %+v", c)
	}
	if info, err := os.Stat(filepath.Dir(plane)); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("the directory is not private: %v, %v", info, err)
	}
	check(t, cmd.Process.Signal(signal))
	go io.Copy(io.Discard, r)
	_ = cmd.Wait() // it ends with an error
}
