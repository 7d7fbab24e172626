package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
)

// version is a build of Refloat to measure.
type version struct {
	name, refloat string
	source        string // the checkout of an older build
}

// built returns the command from `make build`.
func built() (string, error) { return filepath.Abs(filepath.Join("..", "..", "bin", "refloat")) }

// versions returns that command and an older one.
func (s *settings) versions(ctx context.Context) ([]version, func() error, error) {
	dir, err := os.MkdirTemp("", "bench-older-")
	if err != nil {
		return nil, nil, err
	}
	clean := func() error { return os.RemoveAll(dir) }
	now, err := built()
	compared := []version{{refloat: now}}
	if s.olderBuild != "" {
		compared = append(compared, version{name: "older_", refloat: s.olderBuild, source: s.olderSource})
	} else if err == nil && s.older != "" {
		fmt.Fprintf(os.Stderr, "building commit %s, for comparison\n", s.older)
		var older string
		older, err = buildOf(ctx, s.older, dir)
		compared = append(compared, version{"older_", older, filepath.Join(dir, "tree")})
	}
	if err != nil {
		return nil, nil, errors.Join(err, clean())
	}
	return compared, clean, nil
}

// benchHistory measures the cost of finished runs: the time until a new controller continues a
// waiting failover, and the CPU time of a rebuild until it creates its Cluster.
func benchHistory(ctx context.Context, out io.Writer, s settings) (err error) {
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	for _, v := range compared {
		if err := benchStart(ctx, out, s, v); err != nil {
			return err
		}
	}
	return benchBeside(ctx, out, s, compared)
}

// startLimit is the time limit for the start of a controller.
const startLimit = 2 * time.Minute

func benchStart(ctx context.Context, out io.Writer, s settings, v version) (err error) {
	f, err := startFleet(ctx, v)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	if err := f.finished(ctx, s.finishedRuns); err != nil {
		return err
	}
	name := strings.ReplaceAll(v.name, "_", "-") + "outage"
	for _, plan := range []string{name, name + "-spare"} {
		if err := f.Client.Create(ctx, scheduleload.Plan(plan)); err != nil {
			return err
		}
	}
	run := requested(name, v1beta1.OperationFailover)
	run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: name + "-spare"}}
	run.Spec.Expect.State = v1beta1.ExpectDead
	if err := f.Client.Create(ctx, run); err != nil {
		return err
	}
	began := time.Now()
	c, err := f.run(ctx, v)
	if err != nil {
		return err
	}
	err = f.await(ctx, startLimit, func(run *v1beta1.RecoveryRun) bool { return run.Status.StartedAt != nil }, run)
	took := time.Since(began)
	mib, memoryErr := c.peak()
	_, stopErr := c.stop()
	if err := errors.Join(memoryErr, stopErr); err != nil {
		return err
	}
	switch {
	case errors.Is(err, context.DeadlineExceeded) && v.name != "":
		fmt.Fprintf(os.Stderr, "the older build did not begin within %s\n", startLimit)
	case err != nil:
		return err
	}
	figure(out, "history."+v.name+"start_seconds", took.Seconds(), "s")
	figure(out, "history."+v.name+"start_mib", mib, "MiB")
	return nil
}

// benchBeside measures the CPU time of a rebuild when many finished runs exist.
func benchBeside(ctx context.Context, out io.Writer, s settings, compared []version) error {
	for _, v := range compared {
		took, err := rebuildBeside(ctx, v, s)
		if err != nil {
			return err
		}
		figure(out, "history."+v.name+"rebuild_cpu_seconds", took.Seconds(), "s")
	}
	return nil
}

func rebuildBeside(ctx context.Context, v version, s settings) (took time.Duration, err error) {
	f, err := startFleet(ctx, v)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	c, err := f.run(ctx, v) // before the runs are created, because the older build does not start with them
	if err != nil {
		return 0, err
	}
	defer func() { _, stopErr := c.stop(); err = errors.Join(err, stopErr) }()
	if err := f.finished(ctx, s.besideRuns); err != nil {
		return 0, err
	}
	if err := c.quiet(ctx); err != nil {
		return 0, err
	}
	repository := filepath.Join(f.work, "repository")
	if err := writeRepository(ctx, repository, workloads(10)); err != nil {
		return 0, err
	}
	before, err := c.cpu()
	if err != nil {
		return 0, err
	}
	runs, err := f.rebuilds(ctx, repository, 1)
	if err != nil {
		return 0, err
	}
	if err := f.await(ctx, startLimit, clusterMade, runs...); err != nil {
		return 0, err
	}
	after, err := c.cpu()
	return after - before, err
}

// quiet waits until the controller is idle.
func (c *controller) quiet(ctx context.Context) error {
	const look, idle, timeout = 2 * time.Second, 100 * time.Millisecond, 10 * time.Minute
	last, err := c.cpu()
	if err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, look, timeout, false, func(context.Context) (bool, error) {
		now, err := c.cpu()
		took := now - last
		last = now
		return took < idle, err
	})
}

// requested returns a new run. Its plan has the same name.
func requested(name string, operation v1beta1.Operation) *v1beta1.RecoveryRun {
	return &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: scheduleload.Namespace, Name: name},
		Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: name}, Operation: operation},
	}
}

// rebuilds creates n plans from one repository, each with its own cluster, and returns a rebuild
// for each.
func (f *fleet) rebuilds(ctx context.Context, repository string, n int) ([]*v1beta1.RecoveryRun, error) {
	var all []*v1beta1.RecoveryRun
	for i := range n {
		plan := scheduleload.Plan(fmt.Sprintf("web-%03d", i))
		plan.Spec.Source.URL, plan.Spec.Cluster.Path = "file://"+repository, "cluster"
		plan.Spec.Check.Every = &v1beta1.Duration{}
		run := requested(plan.Name, v1beta1.OperationRebuild)
		// Builds of v1alpha1 have another name for spec.check. The API server drops it for newer ones.
		older := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"evaluate":{"every":"0s"}}}`))
		if err := errors.Join(f.Client.Create(ctx, plan), f.Client.Patch(ctx, plan, older), f.Client.Create(ctx, run)); err != nil {
			return nil, err
		}
		all = append(all, run)
	}
	return all, nil
}

// await waits until holds returns true for each of the runs. It updates the runs.
func (f *fleet) await(
	ctx context.Context,
	limit time.Duration,
	holds func(*v1beta1.RecoveryRun) bool,
	runs ...*v1beta1.RecoveryRun,
) error {
	const look = 100 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for _, run := range runs {
		err := wait.PollUntilContextCancel(ctx, look, true, func(ctx context.Context) (bool, error) {
			err := f.Client.Get(ctx, client.ObjectKeyFromObject(run), run)
			if failure := run.Status.Failure; err == nil && failure != nil && !holds(run) {
				err = fmt.Errorf("it failed in %s: %s", failure.Phase, failure.Message)
			}
			return holds(run), err
		})
		if err != nil {
			return fmt.Errorf("wait for run %s, which is in phase %q and waits for %+v: %w", run.Name, run.Status.Phase, run.Status.Waiting, err)
		}
	}
	return nil
}

// finished writes n finished runs of many plans directly into etcd, as the controller leaves them:
// all except the last ten of each operation have the label for past runs. Through the API server,
// it would take ten times as long.
func (f *fleet) finished(ctx context.Context, n int) error {
	const perPlan, perRequest = 100, 100 // etcd accepts 128 operations per request
	fmt.Fprintf(os.Stderr, "writing %d finished runs\n", n)
	etcd, err := clientv3.New(clientv3.Config{Context: ctx, Endpoints: []string{"unix://" + f.plane.Etcd}})
	if err != nil {
		return err
	}
	defer etcd.Close()
	var last *v1beta1.RecoveryRun
	var revision int64
	for first := 0; first < n; first += perRequest {
		var puts []clientv3.Op
		for i := first; i < min(n, first+perRequest); i++ {
			run := finishedRun(i/perPlan, i%perPlan)
			if i%perPlan < perPlan-20 {
				run.Labels = map[string]string{keys.LabelPast: string(run.Spec.Operation)}
			}
			raw, err := json.Marshal(run)
			if err != nil {
				return err
			}
			puts = append(puts, clientv3.OpPut("/registry/refloat.dev/recoveryruns/"+run.Namespace+"/"+run.Name, string(raw)))
			last = run
		}
		written, err := etcd.Txn(ctx).Then(puts...).Commit()
		if err != nil {
			return fmt.Errorf("write finished runs: %w", err)
		}
		revision = written.Header.Revision
	}
	if last == nil {
		return nil
	}
	if err := f.caughtUp(ctx, last, revision); err != nil {
		return fmt.Errorf("wait until the API server has read the finished runs: %w", err)
	}
	return nil
}

// caughtUp waits until the API server has read a run at a revision of etcd into its cache. Decoding
// 100,000 runs takes it about a minute. In production it does so when it starts, not when Refloat
// does.
func (f *fleet) caughtUp(ctx context.Context, run *v1beta1.RecoveryRun, revision int64) error {
	const look, timeout = time.Second, 10 * time.Minute
	since := metav1.GetOptions{ResourceVersion: strconv.FormatInt(revision, 10)}
	return wait.PollUntilContextTimeout(ctx, look, timeout, true, func(ctx context.Context) (bool, error) {
		// Until the cache is filled, a watch is refused, but a read is answered from etcd.
		events, err := f.Client.Watch(ctx, &v1beta1.RecoveryRunList{}, &client.ListOptions{Raw: &metav1.ListOptions{
			ResourceVersion: since.ResourceVersion,
		}})
		if err == nil {
			events.Stop()
			err = f.Client.Get(ctx, client.ObjectKeyFromObject(run), &v1beta1.RecoveryRun{}, &client.GetOptions{Raw: &since})
		}
		// All runs of a transaction have one revision, so the cache has that revision before it has the last run.
		if apierrors.IsTooManyRequests(err) || apierrors.IsTimeout(err) || apierrors.IsNotFound(err) {
			return false, nil
		}
		return err == nil, err
	})
}

// finishedRun returns a successful run of a plan with many runs.
func finishedRun(plan, nth int) *v1beta1.RecoveryRun {
	at := metav1.NewMicroTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(nth) * 12 * time.Hour))
	name := fmt.Sprintf("dev-%04d", plan)
	run := requested(fmt.Sprintf("%s-%03d", name, nth), v1beta1.OperationRebuild)
	run.TypeMeta = metav1.TypeMeta{APIVersion: v1beta1.GroupVersion.String(), Kind: "RecoveryRun"}
	run.UID, run.Generation, run.CreationTimestamp = types.UID("run "+run.Name), 1, metav1.NewTime(at.Time)
	run.Spec.PlanRef.Name = name
	if nth%2 == 1 {
		run.Spec.Operation = v1beta1.OperationTeardown
	}
	made := &v1beta1.Incarnation{Name: name, UID: types.UID("cluster of " + run.Name), KubeSystemUID: types.UID("system of " + run.Name)}
	run.Status = v1beta1.RecoveryRunStatus{
		StartedAt: &at, FinishedAt: &at, RecoveredAt: &at, Target: made, Phase: "Succeeded",
		Conditions: []metav1.Condition{{
			Type:               v1beta1.ConditionSucceeded,
			Status:             metav1.ConditionTrue,
			Reason:             "Succeeded",
			LastTransitionTime: metav1.NewTime(at.Time),
		}},
		Pinned: &v1beta1.PinnedInputs{PlanUID: types.UID(name), Commit: strings.Repeat("a", 40), Plan: scheduleload.Plan(name).Spec},
		Phases: []v1beta1.PhaseRecord{{
			Name:       v1beta1.PhasePreflight,
			StartedAt:  at,
			FinishedAt: &at,
			Message:    strings.Repeat("details ", 50),
		}},
	}
	return run
}
