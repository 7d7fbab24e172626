//go:build real

package gitops

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// TestNights lets a schedule delete and rebuild a cluster NIGHTS times, with the default policies and a commit on each
// day. A bad commit arrives in the first night. From the second on, the plan has spec.data and a chart whose claim is a hook.
func TestNights(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		nights := number(t, "NIGHTS", 2)
		b.commitParts("shop", b.tool.name, "disks")
		c := b.rebuild()
		for night := 1; night <= nights; night++ {
			c.followDay(night)
			switch night {
			case 1:
				c = c.badNight()
			case 2:
				c = c.nightWithData()
			default:
				b.evening()
				c = b.morning()
			}
			t.Logf("night %d of %d has passed", night, nights)
		}
	})
}

var unavailable = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })

// TestNightWithoutGit loses the Git server after the tool has deployed a commit. The cluster stays while it has the only
// copy of that commit. Once a check has stored the commit, the night passes and the morning has it.
func TestNightWithoutGit(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitParts("shop", b.tool.name, "disks")
		b.rebuild()
		b.Must("check", plan, "--now") // the next one is not due during the test
		b.cluster(plan).followDay(1)
		b.gitServer.Instead(unavailable)
		refused := b.Run("teardown", plan, "--confirm", plan)
		if said := refused.Stdout + refused.Stderr; !strings.Contains(said, "would be lost") || !strings.Contains(said, "shop/shop") {
			t.Fatalf("the teardown says:\n%s", said)
		}

		b.gitServer.Instead(nil)
		b.cluster(plan).agree()
		b.Must("check", plan, "--now")
		b.gitServer.Instead(unavailable)
		b.evening()
		if run := b.scheduled(v1beta1.OperationRebuild); run.Status.Pinned.Commit != b.head {
			t.Errorf("run %s has the commit %s, not %s", run.Name, run.Status.Pinned.Commit, b.head)
		}
		b.Must("teardown", plan, "--confirm", plan) // the suspension is no loss
	})
}

// TestNightsWithScratchObjects creates an object by hand on each of NIGHTS days. Thirty nights have two outages of Git and
// three bad commits. Each morning has the last commit that worked, and the first object can still be printed.
func TestNightsWithScratchObjects(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitParts("shop", b.tool.name, "disks")
		b.writePlan("  teardown: {disposable: Objects}\n")
		c, first := b.rebuild(), ""
		for day := 1; day <= number(t, "NIGHTS", 2); day++ {
			c.followDay(day)
			scratch := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("scratch-", day)}}
			_, err := c.kube.CoreV1().ConfigMaps("shop").Create(t.Context(), scratch, metav1.CreateOptions{FieldManager: "kubectl-create"})
			must(t, err)
			switch day {
			case 1:
				first = b.scheduled(v1beta1.OperationTeardown).Name
				c = b.morning()
			case 2:
				c = b.wakeWithBadTemplate(samePortTwice, "falling back to a recovery point")
			case 3, 18:
				c = b.nightWithoutGit()
			case 5:
				c = b.wakeWithBadTemplate(`{{ fail "a typo" }}`, "a typo")
			case 17:
				c = c.badNight()
			default:
				b.evening()
				c = b.morning()
			}
			t.Logf("night %d has passed", day)
		}
		if printed := b.Must("loss", plan, "--snapshot", first).Stdout; printed != "ConfigMap shop/scratch-1\n" {
			t.Errorf("on the first day, Git lacked:\n%s", printed)
		}
	})
}

// followDay commits a new release of the shop, and waits until the tool has deployed it. Then nothing may be lost or differ.
func (c *cluster) followDay(day int) {
	c.t.Helper()
	c.edit(fmt.Sprintf("echo 'day: %d' >charts/shop/values.yaml; sed -i 's/^version: .*/version: 1.%[1]d.0/' charts/shop/Chart.yaml", day))
	c.agree()
	shop, err := c.kube.AppsV1().Deployments("shop").Get(c.t.Context(), "shop", metav1.GetOptions{})
	must(c.t, err)
	if image := shop.Spec.Template.Spec.Containers[0].Image; image != fmt.Sprint("example.com/shop:", day) {
		c.t.Fatalf("on day %d, the shop has the image %s", day, image)
	}
	c.Must("verify", plan, "--latest")
}

// evening lets the schedule delete the cluster.
func (b *bed) evening() {
	b.t.Helper()
	b.scheduled(v1beta1.OperationTeardown)
}

// morning lets the schedule rebuild the cluster from the last commit, and checks the hand-over.
func (b *bed) morning() *cluster {
	b.t.Helper()
	run := b.scheduled(v1beta1.OperationRebuild)
	if run.Status.Pinned.Commit != b.head {
		b.t.Fatalf("run %s has the commit %s, not %s", run.Name, run.Status.Pinned.Commit, b.head)
	}
	if same := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionRunsAsBefore); same == nil || same.Status != metav1.ConditionTrue {
		b.t.Errorf("run %s has compared the cluster with that of the evening: %+v", run.Name, same)
	}
	c := b.cluster(plan)
	c.assertInstalledOnce()
	c.Must("verify", plan)
	return c
}

// scheduled moves a time of the schedule to the next full minute, and waits until its run has succeeded.
func (b *bed) scheduled(operation v1beta1.Operation) (run *v1beta1.RecoveryRun) {
	b.t.Helper()
	due := time.Now().UTC().Add(time.Minute + 3*time.Second).Truncate(time.Minute)
	teardown, rebuild := due, due.Add(8*time.Hour)
	if operation == v1beta1.OperationRebuild {
		teardown, rebuild = rebuild, teardown
	}
	apply(b.t, b.management, fmt.Sprintf(`apiVersion: refloat.dev/v1beta1
kind: RecoverySchedule
metadata: {name: nights, namespace: default}
spec: {planRef: {name: %s}, teardown: {cron: %q, notice: 0s}, rebuild: {cron: %q}}
`, plan, teardown.Format("15:04"), rebuild.Format("15:04")))
	await(b.t, fmt.Sprint("the scheduled ", operation), func() error {
		for _, r := range b.runs() {
			isDue := r.Spec.Schedule != nil && r.Spec.Schedule.Due.Time.Equal(due)
			if isDue && r.Spec.Operation == operation && r.Status.FinishedAt != nil {
				run = &r
				return nil
			}
		}
		return errors.New("no such run has ended")
	})
	if run.Status.Failure != nil || len(run.Spec.Overrides) > 0 {
		b.t.Fatalf("run %s has the overrides %v and the failure %+v", run.Name, run.Spec.Overrides, run.Status.Failure)
	}
	return run
}

// badNight pushes a bad commit while there is no cluster. The morning must fall back to the last recovery point, and the
// tool must not run that commit before a revert replaces it.
func (c *cluster) badNight() *cluster {
	b := c.bed
	good := b.head
	b.evening()
	b.commitParts("bad")
	b.edit(publishBad)
	b.assertFellBack(b.scheduled(v1beta1.OperationRebuild), good)
	return b.revertBad()
}

const publishBad = `sed -i 's/^\(version: .*\)0$/\11/' charts/shop/Chart.yaml`

// samePortTwice renders, but the API server refuses the second Service.
const samePortTwice = `{{- range list "a" "b" }}
---
apiVersion: v1
kind: Service
metadata: {name: bad-{{ . }}, namespace: shop}
spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}
{{- end }}
`

// wakeWithBadTemplate adds a template to the chart at night. A user who comes early must get the cluster of the evening.
func (b *bed) wakeWithBadTemplate(template, says string) *cluster {
	good := b.head
	b.evening()
	b.commit(map[string]string{"charts/shop/templates/bad.yaml": template})
	b.edit(publishBad)
	const fellBack = 5
	woken := b.Run("wake", plan)
	if b.t.Log(woken.Stderr); woken.Code != fellBack || !user.Has(woken.Stderr, says) {
		b.t.Fatalf("the wake exits with %d, and must say %q", woken.Code, says)
	}
	last := b.lastRun()
	b.assertFellBack(&last, good)
	return b.revertBad()
}

// nightWithoutGit loses the Git server from before the evening until after the morning.
func (b *bed) nightWithoutGit() *cluster {
	b.Must("check", plan, "--now") // the next one is not due during the test
	b.gitServer.Instead(unavailable)
	b.evening()
	b.assertFellBack(b.scheduled(v1beta1.OperationRebuild), b.head)
	b.gitServer.Instead(nil)
	return b.awaitRelease()
}

func (b *bed) assertFellBack(run *v1beta1.RecoveryRun, commit string) {
	b.t.Helper()
	if !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFromPoint) || run.Status.Pinned.Commit != commit {
		b.t.Fatalf("run %s is not from the recovery point of commit %s: %+v", run.Name, commit, run.Status.Conditions)
	}
}

// revertBad checks that the tool does not run the bad commit, and then replaces that commit.
func (b *bed) revertBad() *cluster {
	b.cluster(plan).assertHeld()
	b.edit(`rm charts/shop/templates/bad.yaml; sed -i 's/^\(version: .*\)1$/\12/' charts/shop/Chart.yaml`)
	c := b.awaitRelease()
	must(b.t, c.withoutBadCommit())
	return c
}

func (b *bed) awaitRelease() *cluster {
	c := b.cluster(plan)
	b.Must("check", plan, "--now")
	await(b.t, "the end of the hold", c.released)
	c.agree()
	return c
}

// assertHeld asks the tool for a refresh, and gives it the time to run the bad commit.
func (c *cluster) assertHeld() {
	c.t.Helper()
	for _, app := range c.list(applications) {
		c.annotate(applications, &app, refreshApplication, "normal")
	}
	for _, source := range c.list(gitRepositories) {
		c.annotate(gitRepositories, &source, requestedAt, "bad")
	}
	_ = within(c.t, 20*time.Second, func() error {
		must(c.t, c.withoutBadCommit())
		return errors.New("it can still run")
	})
}

func (c *cluster) withoutBadCommit() error {
	for event := range c.history.counts() {
		if strings.Contains(event, " shop/bad-") {
			return fmt.Errorf("the bad commit has run: %s", event)
		}
	}
	return nil
}

// released returns an error while an object of the tool is suspended.
func (c *cluster) released() error {
	for _, u := range slices.Concat(c.list(applications), c.list(gitRepositories), c.list(kustomizations), c.list(helmReleases)) {
		if suspended(u) || u.GetAnnotations()["argocd.argoproj.io/skip-reconcile"] != "" {
			return fmt.Errorf("%s is suspended", nameOf(&u))
		}
	}
	return nil
}

// nightWithData lets the tool install a chart whose claim is a hook. The next cluster must keep the same disk.
func (c *cluster) nightWithData() *cluster {
	b := c.bed
	b.commitParts("store")
	b.edit(`sed 's/name: shop,/name: store,/; s,charts/shop,charts/store,' root/shop.yaml | tail -n 8 >root/store.yaml`)
	c.agree()
	before := c.disk()
	planned := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: plan}}
	must(b.t, b.management.Patch(b.t.Context(), planned, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"data":{}}}`))))
	b.evening()
	c = b.morning()
	if after := c.disk(); after != before {
		b.t.Errorf("the claim had the disk %s, and now has %s", before, after)
	}
	return c
}

// disk returns the disk of the chart store.
func (c *cluster) disk() string {
	c.t.Helper()
	claim, err := c.kube.CoreV1().PersistentVolumeClaims("shop").Get(c.t.Context(), "store", metav1.GetOptions{})
	must(c.t, err)
	volume, err := c.kube.CoreV1().PersistentVolumes().Get(c.t.Context(), claim.Spec.VolumeName, metav1.GetOptions{})
	must(c.t, err)
	return volume.Spec.CSI.VolumeHandle
}
