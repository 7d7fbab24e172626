//go:build real

package gitops

import (
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// commitParts commits parts of testdata/shop.txtar.
func (b *bed) commitParts(parts ...string) {
	c, err := casetest.Read("testdata/shop.txtar")
	must(b.t, err)
	files := map[string]string{}
	for name, text := range c.Files {
		if part, file, _ := strings.Cut(name, "/"); slices.Contains(parts, part) {
			files[file] = text
		}
	}
	b.commit(files)
}

// commitShop commits a chart with two hooks and a claim that is a hook.
func (b *bed) commitShop() { b.commitParts("shop", b.tool.name, "claim") }

// assertInstalledOnce waits until the tool agrees. Then each hook of the shop must have run once, and nothing must be replaced.
func (c *cluster) assertInstalledOnce() {
	c.t.Helper()
	c.agree()
	counts := c.history.counts()
	for _, hook := range []string{"Job shop/migrate", "Job shop/seed"} {
		if n := counts[hook+" is created"]; n != 1 {
			c.t.Errorf("%s has run %d times", hook, n)
		}
	}
	c.assertUndisturbed()
}

func assertSays(t testing.TB, r user.Result, code int, sentences ...string) {
	t.Helper()
	t.Log(r.Stderr + r.Stdout)
	if r.Code != code {
		t.Errorf("the exit code is %d, want %d", r.Code, code)
	}
	for _, sentence := range sentences {
		if !user.Has(r.Stderr+r.Stdout, sentence) {
			t.Errorf("the output lacks %q", sentence)
		}
	}
}

// TestToolCrashes lets the controller crash from its start until the run has ended.
func TestToolCrashes(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitShop()
		b.writePlan("  waves: {timeout: 30s}\n")
		b.crashing.Store(b.tool.installer, true)
		assertSays(t, b.tryRebuild(), 1, "/shop (root/shop.yaml:", "no agreement within", "; check that its")
		b.crashing.Clear()
		b.cluster(plan).assertInstalledOnce()
	})
}

// TestToolIsKilled kills the controller when it first writes the status of the chart.
func TestToolIsKilled(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitShop()
		killed := b.killAt(map[*tool]string{
			argoCD: "request.kind.kind == 'Application' && request.name == 'shop'",
			flux:   "request.kind.kind == 'HelmRelease'",
		}[b.tool]+" && request.userInfo.username.startsWith('system:serviceaccount:') && has(object.status)", func(c *cluster) bool {
			return c.kubelet.Kill(b.tool.installer)
		})
		b.rebuild().assertInstalledOnce()
		if !killed.Load() {
			t.Error("the controller was not killed")
		}
	})
}

// TestToolCannotReachGit cuts off the tool, but not Refloat, until the run has ended.
func TestToolCannotReachGit(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitShop()
		b.toolCutOff.Store(true)
		assertSays(t, b.tryRebuild(), 0, "the hand-over is not proven", "cannot fetch")
		b.Says(0, "not proven", "report", b.runs()[0].Name)
		b.toolCutOff.Store(false)
		b.cluster(plan).assertInstalledOnce()
	})
}

// TestRefloatIsKilled kills Refloat after it has applied the chart, when it writes the record for the tool.
func TestRefloatIsKilled(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitShop()
		pid := b.controllerPID()
		killed := b.killAt(map[*tool]string{
			argoCD: "request.kind.kind == 'Application' && request.name == 'shop'",
			flux:   "request.kind.kind == 'Secret' && object.metadata.?labels.?status.orValue('') == 'deployed'",
		}[b.tool], func(*cluster) bool {
			return syscall.Kill(pid, syscall.SIGKILL) == nil
		})
		b.rebuild().assertInstalledOnce()
		if !killed.Load() {
			t.Error("Refloat was not killed")
		}
	})
}

// killAt calls kill instead of the first write in the next cluster that meets a condition.
func (b *bed) killAt(condition string, kill func(*cluster) bool) *atomic.Bool {
	var killed atomic.Bool
	b.prepare = func(c *cluster) {
		var once sync.Once
		remove := make(chan func() error, 1)
		remove <- intercept(b.t, newClient(b.t, c.config), "object != null && "+condition, func(*admissionv1.AdmissionRequest) (err error) {
			once.Do(func() {
				killed.Store(kill(c))
				err = errors.Join(errors.New("the writer was killed"), (<-remove)())
			})
			return err
		})
	}
	return &killed
}

// TestRecordOfAnotherChart installs another chart under the name of the release before the run applies anything.
func TestRecordOfAnotherChart(t *testing.T) {
	b := start(t, flux)
	b.commitShop()
	b.commit(map[string]string{
		"charts/other/Chart.yaml":           "apiVersion: v2\nname: other\nversion: 1.0.0\n",
		"charts/other/templates/claim.yaml": otherClaim,
	})
	b.prepare = func(c *cluster) {
		cmd := exec.Command(installed("helm"), "install", "shop", filepath.Join(b.dir, "charts/other"), "-n", "shop", "--create-namespace")
		cmd.Env = []string{"KUBECONFIG=" + filepath.Join(c.kubelet.Dir, "kubeconfig"), "HOME=" + b.Dir}
		if output, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("helm install: %v\n%s", err, output)
		}
	}
	assertSays(t, b.tryRebuild(), 1, `release shop/shop already exists with chart "other"`)
	c := b.cluster(plan)
	if len(c.list(helmReleases)) > 0 {
		t.Error("the HelmRelease exists, so Flux will uninstall the other chart and delete its claim")
	}
	c.assertUndisturbed()
}

const otherClaim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: other}
spec: {storageClassName: standard-immediate, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
