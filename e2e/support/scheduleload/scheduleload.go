// Package scheduleload tests the schedule controller with many schedules that are due at the same
// time, on a real API server. It can kill the controller meanwhile.
package scheduleload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// World is an API server with schedules.
type World struct {
	Config *rest.Config
	Client client.WithWatch
	Clock  *Clock
	scheme *runtime.Scheme
}

// Namespace of all objects.
const Namespace = "fleet"

// parallel is the number of parallel requests and reconciles.
const parallel = 16

// New installs the API on a server. definitions replace those of Refloat, for another build.
func New(ctx context.Context, config *rest.Config, definitions ...*apiextensionsv1.CustomResourceDefinition) (*World, error) {
	w := &World{Config: rest.CopyConfig(config), Clock: &Clock{}, scheme: runtime.NewScheme()}
	w.Config.QPS = -1
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1beta1.AddToScheme} {
		if err := add(w.scheme); err != nil {
			return nil, err
		}
	}
	var err error
	if w.Client, err = client.NewWithWatch(w.Config, client.Options{Scheme: w.scheme}); err != nil {
		return nil, err
	}
	if len(definitions) == 0 {
		if definitions, err = crds.All(); err != nil {
			return nil, err
		}
	}
	if err := testenv.InstallCRDs(ctx, w.Config, definitions); err != nil {
		return nil, err
	}
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: Namespace}}
	if err := w.Client.Create(ctx, ns); err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, fmt.Errorf("create the namespace: %w", err)
	}
	return w, nil
}

// until watches until enough returns true. Events include existing objects. They are repeated if
// the server ends the watch, as it does when a definition changes.
func (w *World) until(ctx context.Context, list client.ObjectList, selected client.ListOption, enough func(watch.Event) bool) error {
	for ctx.Err() == nil {
		events, err := w.Client.Watch(ctx, list, selected)
		if err != nil {
			return err
		}
		for e := range events.ResultChan() {
			if enough(e) {
				events.Stop()
				return nil
			}
		}
	}
	return fmt.Errorf("waited in vain on %T: %w", list, ctx.Err())
}

// Plan returns a minimal plan.
func Plan(name string) *v1beta1.RecoveryPlan {
	return &v1beta1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1beta1.RecoveryPlanSpec{
			Source:  v1beta1.GitSource{URL: "https://git.example.com/fleet.git"},
			Cluster: v1beta1.ClusterTemplate{Name: name, Path: "capi"}, State: []v1beta1.StatePath{{Path: "state"}},
		},
	}
}

// Schedule returns a schedule that deletes a plan's cluster at a cron time, in UTC.
func Schedule(name string, cron v1beta1.CronExpression) *v1beta1.RecoverySchedule {
	return &v1beta1.RecoverySchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1beta1.RecoveryScheduleSpec{
			PlanRef: &v1beta1.PlanReference{Name: name}, TimeZone: "UTC",
			Teardown: &v1beta1.TeardownTimes{Cron: cron, Notice: &v1beta1.Duration{}},
		},
	}
}

// Create creates n plans, each with a schedule.
func (w *World) Create(ctx context.Context, n int, cron v1beta1.CronExpression) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for i := range n {
		name := fmt.Sprintf("dev-%04d", i)
		group.Go(func() error {
			return errors.Join(w.Client.Create(ctx, Plan(name)), w.Client.Create(ctx, Schedule(name, cron)))
		})
	}
	return group.Wait()
}

// Running is a controller that runs.
type Running struct {
	cancel context.CancelFunc
	done   chan error
}

// Start starts a controller for schedules. It treats every plan as having a cluster.
func (w *World) Start(ctx context.Context) (*Running, error) {
	again := true
	mgr, err := ctrl.NewManager(w.Config, ctrl.Options{
		Scheme: w.scheme, Metrics: server.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
		Controller: config.Controller{SkipNameValidation: &again},
	})
	if err != nil {
		return nil, err
	}
	err = controller.SetupWithManager(mgr, controller.Options{
		Clock: w.Clock, ClusterUID: func(context.Context, *v1beta1.RecoveryPlan) (types.UID, error) { return "up", nil },
	})
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	r := &Running{cancel: cancel, done: make(chan error, 1)}
	go func() { r.done <- mgr.Start(ctx) }()
	return r, nil
}

// Kill stops the controller immediately.
func (r *Running) Kill() error {
	r.cancel()
	return <-r.done
}

// Settled waits until n schedules are ready and have computed their next time.
func (w *World) Settled(ctx context.Context, n int) error {
	return each(ctx, w, &v1beta1.RecoveryScheduleList{}, n, func(s *v1beta1.RecoverySchedule) bool { return s.Status.NextTeardown != nil })
}

// Requested waits until the records of n clusters have their run.
func (w *World) Requested(ctx context.Context, n int) error {
	requested := func(t v1beta1.Transition) bool { return t.Outcome == v1beta1.OutcomeRequested }
	return each(ctx, w, &v1beta1.ClusterRecordList{}, n, func(record *v1beta1.ClusterRecord) bool {
		return len(record.Status.Schedules) == 1 && slices.ContainsFunc(record.Status.Schedules[0].Transitions, requested)
	})
}

func each[T client.Object](ctx context.Context, w *World, list client.ObjectList, n int, is func(T) bool) error {
	seen := map[string]bool{}
	return w.until(ctx, list, client.InNamespace(Namespace), func(e watch.Event) bool {
		if o, ok := e.Object.(T); ok && is(o) {
			seen[o.GetName()] = true
		}
		return len(seen) >= n
	})
}

// Result of a test.
type Result struct {
	// Took is the time from when the schedules were due until the last run was created.
	Took time.Duration
	// Lateness is the delay of each run, sorted.
	Lateness []time.Duration
	// Runs is the number of runs by plan.
	Runs map[string]int
}

// P99 returns the 99th percentile of the delays.
func (r *Result) P99() time.Duration {
	if len(r.Lateness) == 0 {
		return 0
	}
	return r.Lateness[(len(r.Lateness)*99+99)/100-1]
}

// Run tests n schedules that are all due at the same time in the near future. With kill, the
// controller is killed when half of the runs exist, and another one takes over.
func (w *World) Run(ctx context.Context, n int, kill bool) (*Result, error) {
	due := w.nextEvening()
	if err := w.Create(ctx, n, "0 20 * * *"); err != nil {
		return nil, fmt.Errorf("create the schedules: %w", err)
	}
	running, err := w.Start(ctx)
	if err != nil {
		return nil, err
	}
	var stopped error
	defer func() { _ = running.Kill() }()
	if err := w.Settled(ctx, n); err != nil {
		return nil, err
	}
	w.Clock.Set(due.Add(-lead))
	result := &Result{Runs: map[string]int{}}
	seen := map[string]bool{}
	err = w.until(ctx, &v1beta1.RecoveryRunList{}, client.InNamespace(Namespace), func(e watch.Event) bool {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		if !ok || e.Type != watch.Added || run.Spec.Schedule == nil || !run.Spec.Schedule.Due.Equal(&metav1.MicroTime{Time: due}) {
			return false
		}
		if seen[run.Name] {
			return false
		}
		seen[run.Name] = true
		late := w.Clock.Now().Sub(due)
		result.Lateness = append(result.Lateness, late)
		result.Runs[run.Spec.PlanRef.Name]++
		result.Took = late
		if kill && len(result.Lateness) == n/2 {
			stopped = running.Kill()
			if running, err = w.Start(ctx); err != nil {
				return true
			}
		}
		return len(result.Lateness) >= n
	})
	if err == nil {
		err = w.Requested(ctx, n)
	}
	slices.Sort(result.Lateness)
	return result, errors.Join(err, stopped)
}

// nextEvening returns the next 20:00 UTC that leaves enough time for the preparation.
func (w *World) nextEvening() time.Time {
	now := w.Clock.Now().UTC()
	due := now.Truncate(24 * time.Hour).Add(20 * time.Hour)
	if due.Before(now.Add(time.Hour)) {
		due = due.Add(24 * time.Hour)
	}
	return due
}

// lead is the time between setting the clock and the due time.
const lead = 6 * time.Second
