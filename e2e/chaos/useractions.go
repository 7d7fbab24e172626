package chaos

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery"
)

// onKill kills the controller and starts the next one.
func (t *trial) onKill(*faultproxy.Front) {
	t.last().kill()
	t.mu.Lock()
	t.killed = time.Now()
	t.mu.Unlock()
	t.pending.Go(func() {
		if err := t.startProcess(context.Background()); err != nil {
			t.fail(err)
		}
	})
}

func (t *trial) last() process {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.processes[len(t.processes)-1]
}

// takeover is the time limit for the second controller to take over from a frozen one.
const takeover = 20 * time.Second

// freezeLimit returns how long a controller waits frozen for the takeover. A frozen proxy answers no one, so
// even on a busy machine the freeze ends before the other controller may take the cluster for dead.
func (w *World) freezeLimit() time.Duration {
	return min(w.scaledTimeout(takeover), recovery.SilenceTimeout*2/3)
}

// onFreeze freezes the controller and starts another one. When that has taken over the run and
// continued it, or completed it, the first controller is thawed. Its requests between the claim and
// the fence of the other one are harmless.
func (t *trial) onFreeze(front *faultproxy.Front) {
	frozen := t.last()
	frozen.freeze()
	t.pending.Go(func() {
		limit := t.freezeLimit()
		// A late controller stays frozen until the run has ended. That needs a shared proxy: any other
		// holds the requests of the second controller, too.
		if t.point.Fault.Late && front.Shared() {
			limit = t.limit(t.point)
		}
		ctx, cancel := context.WithTimeout(context.Background(), limit)
		defer cancel()
		epoch := t.epoch(ctx)
		if err := t.startProcess(context.Background()); err != nil {
			t.fail(err)
		}
		claim := ""
		_ = until(ctx, 10*time.Millisecond, func() bool { // after the limit, continue anyway
			run := t.current(ctx)
			switch {
			case run == nil:
				return false
			case run.Status.FinishedAt != nil:
				return true
			case t.point.Fault.Late || run.Status.Epoch == epoch:
				return false
			case claim == "":
				claim = run.ResourceVersion
			}
			return run.ResourceVersion != claim
		})
		frozen.thaw()
		front.Thaw()
	})
}

func (t *trial) current(ctx context.Context) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{}
	if err := t.client.Get(ctx, client.ObjectKey{Namespace: t.namespace, Name: runName}, run); err != nil {
		return nil
	}
	return run
}

func (t *trial) epoch(ctx context.Context) int64 {
	if run := t.current(ctx); run != nil {
		return run.Status.Epoch
	}
	return 0
}

// onEvent returns the function that injects the fault of an Event.
func (t *trial) onEvent(ctx context.Context) func() {
	return func() {
		if err := t.point.Fault.action(ctx, t); err != nil {
			t.fail(fmt.Errorf("%s: %w", t.point.Fault.Name, err))
		}
	}
}

// gone is how long a server is unavailable.
const gone = 2 * time.Second

// workloadGone makes the API server of the new cluster unavailable for a while.
func workloadGone(_ context.Context, t *trial) error {
	front := t.lifecycle.workload()
	if front == nil {
		return nil
	}
	t.pending.Add(1)
	go func() { // not here, because it waits for the current write
		up := front.Down()
		time.AfterFunc(gone, func() { defer t.pending.Done(); up() })
	}()
	return nil
}

// managementRestarts restarts only the management API server.
func managementRestarts(_ context.Context, t *trial) error {
	status, err := controlplane.Inspect(t.management.dir)
	if err != nil {
		return err
	}
	for _, c := range status.Components {
		if c.Name != "kube-apiserver" {
			continue
		}
		server, err := os.FindProcess(c.PID)
		if err != nil {
			return err
		}
		if err := server.Kill(); err != nil {
			return err
		}
	}
	t.pending.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), t.scaledTimeout(pointTimeout))
		defer cancel()
		var last error
		err := until(ctx, 200*time.Millisecond, func() bool { // the killed process may still be ending
			_, last = controlplane.Start(ctx, t.management.options)
			return last == nil
		})
		if err != nil {
			t.fail(fmt.Errorf("%w: %w", err, last))
		}
	})
	return nil
}

// clockJumps changes the controller's clock.
func clockJumps(by time.Duration) func(context.Context, *trial) error {
	return func(_ context.Context, t *trial) error {
		t.clock.jump(by)
		return nil
	}
}

// wrongKubeconfig replaces the kubeconfig of the old cluster by that of another one.
func wrongKubeconfig(ctx context.Context, t *trial) error {
	front, err := t.lifecycle.unrelatedCluster()
	if err != nil {
		return err
	}
	raw, err := t.plane.kubeconfig(front.Address())
	if err != nil {
		return err
	}
	held := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: clusterName + "-kubeconfig"}}
	before := held.DeepCopy()
	held.Data = map[string][]byte{"value": raw}
	return t.client.Patch(ctx, held, client.MergeFrom(before))
}

// copiedCluster makes the old Cluster look like a copy: its annotation has the UID of another
// Cluster.
func copiedCluster(ctx context.Context, t *trial) error {
	return t.annotateCluster(ctx, keys.AnnotationIncarnation, "the-original")
}

// otherPlan makes the plan of the run a copy of the one that has the old Cluster.
func otherPlan(ctx context.Context, t *trial) error {
	return t.annotateCluster(ctx, keys.AnnotationPlan, "the-original")
}

func (t *trial) annotateCluster(ctx context.Context, key, value string) error {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: clusterName}}
	return t.client.Patch(
		ctx,
		cluster,
		client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, key, value)),
	)
}

// objectOfAnother makes the old Cluster the owner of a Secret of another cluster.
func objectOfAnother(ctx context.Context, t *trial) error {
	uid, err := t.clusterUID(ctx)
	if err != nil {
		return err
	}
	return t.client.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: t.namespace, Name: "another-ca", Labels: map[string]string{clusterv1.ClusterNameLabel: "another"},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: clusterv1.GroupVersion.String(),
			Kind:       clusterv1.ClusterKind,
			Name:       clusterName,
			UID:        uid,
		}},
	}})
}

// cancel cancels the run, as a user does.
func cancel(ctx context.Context, t *trial) error {
	run := &v1beta1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: runName}}
	request := `{"spec":{"cancel":{"reason":"chaos"}}}`
	return t.client.Patch(ctx, run, client.RawPatch(types.MergePatchType, []byte(request)))
}

// prepareSource creates a separate repository for points that damage it.
func (t *trial) prepareSource(ctx context.Context) error {
	if !t.point.Fault.OwnSource {
		return nil
	}
	t.source = filepath.Join(t.dir, "sources", t.namespace)
	return makeRepository(ctx, t.source)
}

// gitGone removes the repository and then kills the controller. The next one uses the commit from
// its cache, or the run fails.
func gitGone(_ context.Context, t *trial) error {
	defer t.onKill(nil)
	return os.RemoveAll(t.source)
}

// gitForced replaces the history of the branch, like a force-push, and kills the controller.
func gitForced(ctx context.Context, t *trial) error {
	defer t.onKill(nil)
	file := filepath.Join(t.source, "state", "shop.yaml")
	if err := os.WriteFile(file, []byte("apiVersion: v1\nkind: Namespace\nmetadata: {name: another}\n"), 0o644); err != nil {
		return err
	}
	for _, args := range [][]string{
		{"add", "-A"},
		{"commit", "-q", "--amend", "-m", "another"},
		{"reflog", "expire", "--expire=now", "--all"},
		{"gc", "-q", "--prune=now"},
	} {
		if err := git(ctx, t.source, args...); err != nil {
			return err
		}
	}
	return nil
}

// gitCorrupt damages every object and kills the controller.
func gitCorrupt(_ context.Context, t *trial) error {
	defer t.onKill(nil)
	objects, err := filepath.Glob(filepath.Join(t.source, ".git", "objects", "*", "*"))
	if err != nil {
		return err
	}
	for _, object := range objects {
		if err := os.Chmod(object, 0o644); err != nil {
			return err
		}
		if err := os.WriteFile(object, []byte("spoiled"), 0o644); err != nil {
			return err
		}
	}
	return nil
}
