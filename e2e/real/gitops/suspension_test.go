//go:build real

package gitops

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSuspensionAfterAFallback pushes a bad commit at night, and a fix in the morning.
func TestSuspensionAfterAFallback(t *testing.T) {
	forEachTool(t, func(t *testing.T, b *bed) {
		b.commitParts("shop", b.tool.name)
		b.rebuild()
		b.Must("teardown", plan, "--confirm", plan)
		b.commitParts("bad")
		run := b.scheduled(v1beta1.OperationRebuild)
		b.Says(0, "GitOps is suspended", "why", run.Name)
		c := b.cluster(plan)
		b.Says(1, "forgotten", "check", plan, "--now")
		c.assertHeld()
		if shown := b.Run("status").Stdout; !strings.Contains(shown, "GitOps is suspended") {
			t.Errorf("refloat status shows:\n%s", shown)
		}
		b.Must("verify", plan)
		b.Must("loss", plan)

		b.edit("rm charts/shop/templates/bad.yaml")
		b.Must("check", plan, "--now")
		must(t, c.released())
		c.agree()
		must(t, c.withoutBadCommit())
		if n := c.history.counts()["Job shop/migrate is created"]; n != 1 {
			t.Errorf("the migration ran %d times", n)
		}
		c.followDay(1)
		b.Must("teardown", plan, "--confirm", plan)
	})
}

const teamsSet = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: teams}
provisioner: ebs.csi.aws.com
---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: teams, namespace: argocd}
spec:
  goTemplate: true
  generators:
    - git: {repoURL: "http://git.example.com/fleet.git", revision: main, directories: [{path: "teams/*"}]}
  template:
    metadata: {name: "team-{{.path.basename}}"}
    spec:
      project: default
      destination: {server: "https://kubernetes.default.svc", namespace: "team-{{.path.basename}}"}
      source: {repoURL: "http://git.example.com/fleet.git", targetRevision: main, path: "{{.path.path}}"}
      syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [CreateNamespace=true]}
`

const teamClaim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: teams, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// TestSuspensionAfterAnAttack removes a team from the branch that an ApplicationSet follows, and adds another.
func TestSuspensionAfterAnAttack(t *testing.T) {
	b := start(t, argoCD)
	b.commit(map[string]string{"root/teams.yaml": teamsSet, "teams/a/data.yaml": teamClaim, "teams/b/data.yaml": teamClaim})
	b.rebuild().stop() // Refloat keeps this cluster, but the test does not need its programs
	since := time.Now().Truncate(time.Second).Add(time.Second)
	time.Sleep(time.Until(since)) //nolint:forbidigo // the clock is what it waits for
	b.Says(0, "GitOps is suspended", "rebuild", plan, "--compromised", "--before", since.UTC().Format(time.RFC3339), "--confirm", plan)
	marked := &v1beta1.RecoveryPlan{}
	must(t, b.management.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: plan}, marked))
	c := b.cluster(marked.Spec.Cluster.Name)

	b.edit("mv teams/b teams/planted")
	c.refreshSuspendedSet()
	if all := c.list(applications); len(all) != 1 {
		t.Errorf("there are %d Applications, not only root", len(all))
	}
	b.Must("verify", plan)
	b.Says(1, "PersistentVolumeClaim team-b/data (the commit does not have it)", "cluster", "release", plan)

	b.edit("mv teams/planted teams/b")
	b.Must("check", plan, "--now")
	if c.released() == nil {
		t.Fatal("a check has released the cluster")
	}
	if r := b.Run("loss", plan); strings.Contains(r.Stdout, "ApplicationSet") { // the claims are lost
		t.Errorf("refloat loss shows:\n%s", r.Stdout)
	}
	b.Says(0, "resumed ApplicationSet.argoproj.io argocd/teams", "cluster", "release", plan)
	await(t, "the Applications of the teams", func() error {
		if n := len(c.list(applications)); n != 3 {
			return fmt.Errorf("there are %d Applications", n)
		}
		return nil
	})
	c.agree()
	for event := range c.history.counts() {
		if strings.Contains(event, "planted") || strings.HasPrefix(event, "PersistentVolumeClaim") && strings.HasSuffix(event, "deleted") {
			t.Error(event)
		}
	}
	b.Must("verify", plan, "--latest")
}

// refreshSuspendedSet does what a webhook does after a push, and waits until the controller has seen that.
func (c *cluster) refreshSuspendedSet() {
	c.t.Helper()
	c.annotate(applicationSets, &c.list(applicationSets)[0], refreshSet, "true")
	await(c.t, "the ApplicationSet controller", func() error {
		problem := condition(&c.list(applicationSets)[0], "ErrorOccurred")
		if !strings.Contains(fmt.Sprint(problem["message"]), "suspended by Refloat") {
			return fmt.Errorf("the set has the condition %v", problem)
		}
		return nil
	})
	_ = within(c.t, 10*time.Second, func() error { return errors.New("it can still act") })
}
