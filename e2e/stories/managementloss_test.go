//go:build real

package stories

import (
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

var orphanCount = flag.Int("clusters", 1, "number of clusters in TestManagementClusterLost; see make bench ONLY=restore")

// machinesPerOrphan is the number of Machines in examples/kubeadm.
const machinesPerOrphan = 3

// orphans are the clusters of a sandbox that loses its management cluster.
type orphans struct {
	*sandbox
	names []string
	// client is for the current management cluster.
	client client.WithWatch
	// workloads keep the credentials from before the loss.
	workloads map[string]kubernetes.Interface
}

// TestManagementClusterLost deletes the management cluster of clusters with a KubeadmControlPlane,
// and restores it from a backup. It prints the time until all clusters are managed again.
func TestManagementClusterLost(t *testing.T) {
	parallel(t)
	o := newOrphans(t, max(*orphanCount, 1))
	first, last := o.names[0], o.names[len(o.names)-1]
	machines := o.awaitManaged(t)
	identities := o.identities(t)
	budget, blocked := o.blockedTeardown(t, first)
	schedule := &v1beta1.RecoverySchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "expiry"},
		Spec: v1beta1.RecoveryScheduleSpec{
			PlanSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"expired": "true"}},
			Teardown:     &v1beta1.TeardownTimes{Cron: "* * * * *", Notice: &v1beta1.Duration{}},
		},
	}
	check(t, o.client.Create(t.Context(), schedule))
	backups := t.TempDir()
	write, read := backupKeys(t)
	o.must(t, append([]string{"management", "backup", backups}, write...)...)
	restore := append([]string{"management", "restore", backups}, read...)

	lost := time.Now()
	o.must(t, "sandbox", "break", "--management", "--dir", o.dir)
	assertSurvived(t, "without a management cluster", identities, o.identities(t))
	o.startManagement(t)
	o.run(t, "verify", first).says(t, 2, first)
	assertSurvived(t, "with an empty management cluster", identities, o.identities(t))
	empty := time.Now()
	o.run(t, restore...).says(t, 0, last+": paused; matches the backup")
	o.run(t, append(restore, "--unpause")...).says(t, 0, last+": managed")
	unpaused := time.Now()
	restored := o.awaitManaged(t)
	for _, figure := range []struct {
		name string
		took time.Duration
	}{{"managed", time.Since(lost)}, {"sandbox_up", empty.Sub(lost)}, {"commands", unpaused.Sub(empty)}} {
		fmt.Fprintf(os.Stdout, "restore.%d_clusters_%s_seconds %.1f s\n", len(o.names), figure.name, figure.took.Seconds())
	}

	o.must(t, "verify", last)
	assertSurvived(t, "after the restore", machines, restored)
	assertSurvived(t, "after the restore", identities, o.identities(t))
	o.assertOnlyRestored(t)

	// Without the budget, the old run could delete its cluster. Only the schedule may do that.
	check(t, o.client.Delete(t.Context(), budget))
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: first}}
	check(t, o.client.Patch(t.Context(), plan, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"expired":"true"}}}`))))
	o.awaitScheduledRun(t)
	check(t, o.client.Get(t.Context(), client.ObjectKeyFromObject(blocked), blocked))
	if failure := blocked.Status.Failure; !finished(blocked) || failure == nil || failure.Reason != "Restored" {
		t.Errorf("the run from before the loss: %+v", blocked.Status)
	}
	if n := deletionsOf(readAudit(t, filepath.Join(o.dir, "management")), first); n != 1 {
		t.Errorf("Cluster %s was deleted %d times, want once", first, n)
	}
	if left, err := filepath.Glob(o.clusterFiles(first) + "*"); err != nil || len(left) > 0 {
		t.Errorf("left of cluster %s: %v, %v", first, left, err)
	}
}

// backupKeys creates keys, and returns the flags that write a backup and those that read one.
func backupKeys(t *testing.T) (write, read []string) {
	identity, err := age.GenerateX25519Identity()
	check(t, err)
	private, public := signingKeys(t)
	file := func(content string) string {
		path := filepath.Join(t.TempDir(), "key")
		check(t, os.WriteFile(path, []byte(content), 0o600))
		return path
	}
	return []string{"--recipient", identity.Recipient().String(), "--signing-key", file(string(private))},
		[]string{"--identity", file(identity.String()), "--public-key", file(public)}
}

// newOrphans starts a sandbox and creates clusters in it.
func newOrphans(t *testing.T, count int) *orphans {
	t.Helper()
	o := &orphans{sandbox: &sandbox{refloat: box.refloat, dir: filepath.Join(t.TempDir(), "lost"), home: box.home}, workloads: map[string]kubernetes.Interface{}}
	t.Cleanup(func() {
		if err := o.down(); err != nil {
			t.Errorf("the other sandbox: %v", err)
		}
	})
	o.startManagement(t)
	for i := range count {
		o.names = append(o.names, fmt.Sprintf("orphan-%02d", i+1))
	}
	repo := newRepository(t, map[string]string{"cluster/cluster.yaml": example(t, "kubeadm"), "state/a.yaml": oneConfigMap})
	for names := range slices.Chunk(o.names, 5) { // more at a time could exceed the timeout of the plans
		var runs []string
		for _, name := range names {
			runs = append(runs, o.detach(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name).Name)
		}
		for _, run := range runs {
			o.must(t, "run", "watch", run)
		}
	}
	secrets := kubernetes.NewForConfigOrDie(o.management(t)).CoreV1().Secrets("default")
	for _, name := range o.names {
		secret, err := secrets.Get(t.Context(), name+"-kubeconfig", metav1.GetOptions{})
		check(t, err)
		config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["value"])
		check(t, err)
		config.Timeout = time.Minute
		o.workloads[name] = kubernetes.NewForConfigOrDie(config)
	}
	return o
}

func (o *orphans) startManagement(t *testing.T) {
	t.Helper()
	check(t, o.begin(t.Context(), "--with", "kubeadm"))
	scheme := runtime.NewScheme()
	check(t, v1beta1.AddToScheme(scheme))
	check(t, clusterv1.AddToScheme(scheme))
	config := o.management(t)
	config.WarningHandler = rest.NoWarnings{} // the schedule has no rebuild
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	check(t, err)
	o.client = c
}

func (o *orphans) detach(t *testing.T, args ...string) *v1beta1.RecoveryRun {
	t.Helper()
	run := &v1beta1.RecoveryRun{}
	check(t, json.Unmarshal([]byte(o.must(t, append(args, "--detach", "-o", "json")...).stdout), run))
	return run
}

// awaitNo polls until obstacle returns "".
func (o *orphans) awaitNo(t *testing.T, obstacle func() string) {
	t.Helper()
	var last string
	err := wait.PollUntilContextTimeout(t.Context(), time.Second, 10*time.Minute, true, func(context.Context) (bool, error) {
		last = obstacle()
		return last == "", nil
	})
	if err != nil {
		t.Fatalf("sandbox %s: %v: %s", o.dir, err, last)
	}
}

// blockedTeardown starts a teardown that waits for a budget.
func (o *orphans) blockedTeardown(t *testing.T, name string) (*v1beta1.TeardownBudget, *v1beta1.RecoveryRun) {
	t.Helper()
	budget := &v1beta1.TeardownBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "freeze"},
		Spec:       v1beta1.TeardownBudgetSpec{MaxPerHour: new(int32), WaitFor: &v1beta1.Duration{Duration: time.Hour}},
	}
	check(t, o.client.Create(t.Context(), budget))
	run := o.detach(t, "teardown", name, "--confirm", name)
	o.awaitNo(t, func() string {
		check(t, o.client.Get(t.Context(), client.ObjectKeyFromObject(run), run))
		if finished(run) {
			t.Fatalf("the teardown did not wait for the budget: %+v", run.Status)
		}
		if !recovery.WaitsForSlot(run) {
			return fmt.Sprintf("the teardown does not wait for the budget: %+v", run.Status)
		}
		return ""
	})
	return budget, run
}

// awaitScheduledRun waits until a run of a schedule has succeeded. It need not be the first one, which
// can start too late on a busy machine.
func (o *orphans) awaitScheduledRun(t *testing.T) {
	t.Helper()
	o.awaitNo(t, func() string {
		runs := &v1beta1.RecoveryRunList{}
		check(t, o.client.List(t.Context(), runs))
		obstacle := "no run of the schedule has succeeded"
		for i := range runs.Items {
			run := &runs.Items[i]
			if run.Spec.Schedule != nil && finished(run) && succeeded(run) {
				return ""
			}
			obstacle += fmt.Sprintf("\n%s: waiting: %+v, failure: %+v", run.Name, run.Status.Waiting, run.Status.Failure)
		}
		return obstacle
	})
}

// awaitManaged waits until Cluster API finds all clusters available and no Machine to replace. It
// returns the provider ID and the node of each Machine.
func (o *orphans) awaitManaged(t *testing.T) map[string]string {
	t.Helper()
	clusters, machines := &clusterv1.ClusterList{}, &clusterv1.MachineList{}
	o.awaitNo(t, func() string {
		check(t, o.client.List(t.Context(), clusters))
		for _, c := range clusters.Items {
			if is := c.Status.Conditions; !meta.IsStatusConditionTrue(is, clusterv1.AvailableCondition) || !meta.IsStatusConditionFalse(is, clusterv1.PausedCondition) {
				return fmt.Sprintf("Cluster %s: %+v", c.Name, is)
			}
		}
		check(t, o.client.List(t.Context(), machines))
		for _, m := range machines.Items {
			if is := m.Status.Conditions; !meta.IsStatusConditionTrue(is, clusterv1.ReadyCondition) || !meta.IsStatusConditionTrue(is, clusterv1.MachineUpToDateCondition) {
				return fmt.Sprintf("Machine %s: %+v", m.Name, is)
			}
		}
		if len(clusters.Items) != len(o.names) || len(machines.Items) != machinesPerOrphan*len(o.names) {
			return fmt.Sprintf("%d Clusters and %d Machines", len(clusters.Items), len(machines.Items))
		}
		return ""
	})
	found := map[string]string{}
	for _, m := range machines.Items {
		found["Machine "+m.Name] = m.Spec.ProviderID + " on node " + m.Status.NodeRef.Name
	}
	return found
}

// identities asks each cluster for the UIDs of kube-system and of its nodes.
func (o *orphans) identities(t *testing.T) map[string]string {
	t.Helper()
	found := map[string]string{}
	for name, workload := range o.workloads {
		// A node is created a moment after its Machine, and a restart of the provider ends connections.
		o.awaitNo(t, func() string {
			system, err := workload.CoreV1().Namespaces().Get(t.Context(), metav1.NamespaceSystem, metav1.GetOptions{})
			if err != nil {
				return fmt.Sprintf("cluster %s: %v", name, err)
			}
			nodes, err := workload.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
			if err != nil || len(nodes.Items) < machinesPerOrphan {
				return fmt.Sprintf("cluster %s has too few nodes, or does not answer: %v", name, err)
			}
			found[name] = string(system.UID)
			for _, node := range nodes.Items {
				found[name+"/"+node.Name] = string(node.UID)
			}
			return ""
		})
	}
	return found
}

func assertSurvived(t *testing.T, when string, before, after map[string]string) {
	t.Helper()
	if !maps.Equal(before, after) {
		t.Errorf("%s: got %v, want %v", when, after, before)
	}
}

// assertOnlyRestored checks in the audit log of the new management cluster that there was no request
// to delete anything but a lock, and that each Machine was created once.
func (o *orphans) assertOnlyRestored(t *testing.T) {
	t.Helper()
	created := 0
	for _, e := range readAudit(t, filepath.Join(o.dir, "management")) {
		switch {
		case strings.HasPrefix(e.Verb, "delete"):
			t.Errorf("%s sent %s %s", e.User.Username, e.Verb, e.RequestURI)
		case e.ObjectRef.Resource == "machines" && e.ResponseStatus.Code == http.StatusCreated && !strings.Contains(e.RequestURI, "dryRun"):
			created++
		}
	}
	if want := machinesPerOrphan * len(o.names); created != want {
		t.Errorf("%d Machines were created, want the %d of the backup", created, want)
	}
}

func signingKeys(t *testing.T) (private []byte, public string) {
	pub, key, err := ed25519.GenerateKey(nil)
	check(t, err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	check(t, err)
	pubDER, err := x509.MarshalPKIXPublicKey(pub)
	check(t, err)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}), string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: pubDER}))
}
