package controller_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// world is a management cluster in memory with one controller. Its clock only changes between
// reconciles.
type world struct {
	t     *testing.T
	ns    string
	c     client.WithWatch
	clock *clocktesting.FakeClock
	base  time.Time // midnight of the first day, a Monday
	r     *controller.Reconciler
	down  map[string]bool // plans whose cluster does not exist
	// elsewhere is why another plan's cluster is active, by plan.
	elsewhere map[string]string
	use       func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error)
	// fail returns the error of a status update; nil to let it succeed.
	fail func() error

	// called gets the schedules that were triggered, and woken the plans.
	called, woken chan client.ObjectKey
	// again is when each plan wants its next reconcile; zero for never.
	again map[string]time.Time

	mu     sync.Mutex
	events []string
}

// worlds gives each world its own namespace, because metrics are global.
var worlds atomic.Int32

func newWorld(t *testing.T) *world {
	t.Helper()
	base := time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC)
	w := &world{
		t: t, ns: fmt.Sprint("fleet-", worlds.Add(1)), c: inMemory(t, base.Add(-36*time.Hour)),
		base: base, clock: clocktesting.NewFakeClock(base),
		down: map[string]bool{}, again: map[string]time.Time{},
		called: make(chan client.ObjectKey, 100), woken: make(chan client.ObjectKey, 100),
	}
	w.restart()
	return w
}

// inBubble runs a test whose controller works in the background, so that it can wait for that work without real time.
func inBubble(t *testing.T, test func(*testing.T, *world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { test(t, newWorld(t)) })
}

// triggered waits for the work in the background, which must have triggered a reconcile. It needs inBubble.
func (w *world) triggered() {
	w.t.Helper()
	synctest.Wait()
	select {
	case <-w.called:
	case <-w.woken:
	default:
		w.t.Fatal("no reconcile was triggered")
	}
}

// restart replaces the controller by a new one without any memory.
func (w *world) restart() {
	c := interceptor.NewClient(w.c, interceptor.Funcs{
		// The scheduler has no right to write the spec of a record.
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			if _, ok := o.(*v1beta1.ClusterRecord); ok {
				return errors.New("forbidden")
			}
			return c.Create(ctx, o, opts...)
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			if w.fail != nil {
				if err := w.fail(); err != nil {
					return err
				}
			}
			return c.SubResource(sub).Update(ctx, o, opts...)
		},
	})
	o := controller.Options{
		Clock: w.clock,
		Elsewhere: func(_ context.Context, plan *v1beta1.RecoveryPlan) (string, error) {
			return w.elsewhere[plan.Name], nil
		},
		ClusterUID: func(_ context.Context, plan *v1beta1.RecoveryPlan) (types.UID, error) {
			if w.down[plan.Name] {
				return "", nil
			}
			return types.UID("uid-" + plan.Spec.Cluster.Name), nil
		},
		InUse: func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error) {
			return w.use(ctx, plan, policy)
		},
	}
	w.r = controller.NewReconciler(c, w.c, w, o, func(key client.ObjectKey) { w.called <- key }, func(key client.ObjectKey) { w.woken <- key })
}

// Eventf implements events.EventRecorder.
func (w *world) Eventf(about, _ runtime.Object, kind, reason, _, note string, args ...any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	name := ""
	if o, ok := about.(client.Object); ok {
		name = o.GetName()
	}
	w.events = append(w.events, fmt.Sprintf("%s %s %s: %s", name, kind, reason, fmt.Sprintf(note, args...)))
}

// emitted returns the events since the last call.
func (w *world) emitted() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	text := strings.Join(w.events, "\n")
	w.events = nil
	return text
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) plan(name string, labels map[string]string) *v1beta1.RecoveryPlan {
	w.t.Helper()
	plan := scheduleload.Plan(name)
	plan.Namespace, plan.Labels = w.ns, labels
	w.must(w.c.Create(w.t.Context(), plan))
	return plan
}

// schedule creates a schedule that tears a plan's cluster down at 20:00 and rebuilds it at 8:00
// UTC.
func (w *world) schedule(name string, change func(*v1beta1.RecoveryScheduleSpec)) *v1beta1.RecoverySchedule {
	w.t.Helper()
	s := scheduleload.Schedule(name, "0 20 * * *")
	s.Namespace = w.ns
	s.Spec.Rebuild = &v1beta1.RebuildTimes{Cron: "0 8 * * *"}
	if change != nil {
		change(&s.Spec)
	}
	w.must(w.c.Create(w.t.Context(), s))
	return s
}

// office creates a plan with a schedule and reconciles it at noon.
func (w *world) office(change func(*v1beta1.RecoveryScheduleSpec)) *v1beta1.RecoverySchedule {
	w.t.Helper()
	w.plan("dev", nil)
	s := w.schedule("dev", change)
	w.at("12:00", s)
	w.runs(0)
	w.emitted()
	return s
}

// time returns a time on the first day, or on another day: "3 20:00".
func (w *world) time(text string) time.Time {
	w.t.Helper()
	var day, hour, minute int
	if _, err := fmt.Sscanf(text, "%d %d:%d", &day, &hour, &minute); err != nil {
		day = 0
		_, err = fmt.Sscanf(text, "%d:%d", &hour, &minute)
		w.must(err)
	}
	return w.base.Add(time.Duration(day)*24*time.Hour + time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute)
}

// at sets the clock, reconciles schedules and reads them again.
func (w *world) at(text string, all ...*v1beta1.RecoverySchedule) {
	w.t.Helper()
	w.clock.SetTime(w.time(text))
	for _, s := range all {
		w.must(w.reconcile(s))
	}
}

// reconcile reconciles a schedule and the plans of the namespace, and then the schedule again for its summary.
func (w *world) reconcile(s *v1beta1.RecoverySchedule) error {
	w.t.Helper()
	if err := w.reconcileSchedule(s); err != nil || s.Status.ObservedGeneration == 0 {
		return err // it may still wait for its calendar
	}
	w.wokenPlans()
	if err := w.reconcilePlans(); err != nil {
		return err
	}
	return w.reconcileSchedule(s)
}

// wokenPlans returns the plans that were triggered since the last call, sorted.
func (w *world) wokenPlans() string {
	var names []string
	for len(w.woken) > 0 {
		names = append(names, (<-w.woken).Name)
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func (w *world) reconcilePlans() error {
	plans := &v1beta1.RecoveryPlanList{}
	failed := w.c.List(w.t.Context(), plans, client.InNamespace(w.ns))
	for _, plan := range plans.Items {
		result, err := w.r.ReconcilePlan(w.t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&plan)})
		failed = errors.Join(failed, err)
		delete(w.again, plan.Name)
		if result.RequeueAfter > 0 {
			w.again[plan.Name] = w.clock.Now().Add(result.RequeueAfter)
		}
	}
	return failed
}

// record returns the record of the cluster dev.
func (w *world) record() *v1beta1.ClusterRecord {
	w.t.Helper()
	record := &v1beta1.ClusterRecord{}
	w.must(w.c.Get(w.t.Context(), client.ObjectKey{Namespace: w.ns, Name: "dev"}, record))
	return record
}

// version changes with each write to a schedule or to the record of the cluster dev.
func (w *world) version(s *v1beta1.RecoverySchedule) string {
	return s.ResourceVersion + "/" + w.record().ResourceVersion
}

// remembered returns what the record of the cluster dev has of a schedule.
func (w *world) remembered(s *v1beta1.RecoverySchedule) (seen schedules.Observed) {
	w.t.Helper()
	for _, entry := range w.record().Status.Schedules {
		for i := range entry.Transitions {
			if entry.Name == s.Name {
				seen.Record(&entry.Transitions[i])
			}
		}
	}
	return seen
}

func (w *world) reconcileSchedule(s *v1beta1.RecoverySchedule) error {
	w.t.Helper()
	key := client.ObjectKeyFromObject(s)
	if _, err := w.r.ReconcileSchedule(w.t.Context(), ctrl.Request{NamespacedName: key}); err != nil {
		return err
	}
	*s = v1beta1.RecoverySchedule{ObjectMeta: s.ObjectMeta}
	if err := w.c.Get(w.t.Context(), key, s); err != nil {
		return err
	}
	for _, c := range s.Status.Conditions {
		if c.Reason == "" || c.Message == "" || c.ObservedGeneration != s.Generation {
			w.t.Errorf("condition %+v of generation %d", c, s.Generation)
		}
	}
	return nil
}

func (w *world) edit(o client.Object, change func()) {
	w.t.Helper()
	w.must(w.c.Get(w.t.Context(), client.ObjectKeyFromObject(o), o))
	change()
	w.must(w.c.Update(w.t.Context(), o))
}

// runs returns all runs. It fails if their number is not want.
func (w *world) runs(want int) []v1beta1.RecoveryRun {
	w.t.Helper()
	list := &v1beta1.RecoveryRunList{}
	w.must(w.c.List(w.t.Context(), list, client.InNamespace(w.ns)))
	if len(list.Items) != want {
		var names []string
		for _, run := range list.Items {
			names = append(names, run.Name)
		}
		w.t.Fatalf("%d runs, want %d: %v", len(names), want, names)
	}
	return list.Items
}

// finish ends all unfinished runs successfully and updates their clusters.
func (w *world) finish() {
	w.t.Helper()
	list := &v1beta1.RecoveryRunList{}
	w.must(w.c.List(w.t.Context(), list, client.InNamespace(w.ns)))
	now := metav1.NewMicroTime(w.clock.Now())
	for i := range list.Items {
		run := &list.Items[i]
		if run.Status.FinishedAt != nil {
			continue
		}
		if run.Spec.Cancel == nil {
			run.Status.StartedAt = &now
			w.down[run.Spec.PlanRef.Name] = run.Spec.Operation == v1beta1.OperationTeardown
		}
		run.Status.FinishedAt = &now
		w.must(w.c.Status().Update(w.t.Context(), run))
	}
}

func (w *world) condition(s *v1beta1.RecoverySchedule, kind string, status metav1.ConditionStatus, reason, says string) {
	w.t.Helper()
	c := meta.FindStatusCondition(s.Status.Conditions, kind)
	if c == nil || c.Status != status || c.Reason != reason || !strings.Contains(c.Message, says) {
		w.t.Errorf("condition %s is %+v, want %s, %s, %q", kind, c, status, reason, says)
	}
}

func (w *world) outcome(s *v1beta1.RecoverySchedule, direction v1beta1.Direction, nominal string, want v1beta1.TransitionOutcome) {
	w.t.Helper()
	handled := w.remembered(s).Teardown
	if direction == v1beta1.DirectionRebuild {
		handled = w.remembered(s).Rebuild
	}
	if handled == nil || handled.Outcome != want || handled.Nominal != w.time(nominal).Format("2006-01-02T15:04") {
		w.t.Errorf("%s is %+v, want %s of %s", direction, handled, want, w.time(nominal))
	}
}

func (w *world) tells(want string) {
	w.t.Helper()
	if emitted := w.emitted(); want == "" && emitted != "" || !strings.Contains(emitted, want) {
		w.t.Errorf("events %q, want %q", emitted, want)
	}
}
