package controller

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/shard"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// occupy lets another run take all memory of the controller, until w.r.Work.Drop("other").
func (w *world) occupy() {
	other := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover}}
	for _, what := range []string{"one half", "the other"} {
		w.r.Work.Admit(work.Key{Run: "other", Of: what}, other, w.r.Work.Budget)
	}
}

func waitsFor(reason string) func(*v1beta1.RecoveryRun) bool {
	return func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && run.Status.Waiting.Reason == reason
	}
}

// TestWaitingIsNotFailing lets a run wait for longer than any limit, and restarts the controller meanwhile.
func TestWaitingIsNotFailing(t *testing.T) {
	const wait = 48 * time.Hour
	for _, phase := range []v1beta1.Phase{v1beta1.PhasePreflight, v1beta1.PhaseWaves} {
		w := newWorld(t)
		w.configure = func(o *Options) { o.Memory = 1 << 20 }
		w.replace()
		w.plan(nil)
		w.requestRun("run", v1beta1.OperationRebuild)
		if phase != v1beta1.PhasePreflight {
			w.until("run", "its cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
			if held, err := rendering.Held(w.r.Work, w.run("run").UID); err != nil || len(held.Rendered.State) > 0 || len(held.Packed.Unpack().State) == 0 {
				t.Errorf("a run that waits for its provider holds %+v: %v", held, err)
			}
		}
		w.occupy()
		w.until("run", "a wait for memory", waitsFor(v1beta1.ReasonNoMemory))
		w.clock.Step(wait)
		w.step("run")
		w.replace()
		w.occupy()
		w.step("run")
		w.clock.Step(wait)
		w.step("run")
		if w.r.Work.Drop("other"); !slices.Contains(w.woken, "run") || !waitsFor(v1beta1.ReasonNoMemory)(w.run("run")) {
			t.Errorf("%s: %v were woken, and the run has %+v", phase, w.woken, w.run("run").Status)
		}
		run := w.finish("run")
		paused := recovery.Entered(run, phase).Paused
		if run.Status.Failure != nil || paused == nil || paused.Duration < 2*wait || paused.Duration > 2*wait+time.Minute {
			t.Errorf("%s was paused for %v, and the run has the failure %+v", phase, paused, run.Status.Failure)
		}
		// Schedules compute the start for readyBy from this time.
		if took := recovery.RecoveryTime(run); took < 2*wait {
			t.Errorf("%s: the recovery time of %s leaves out the wait", phase, took)
		}
		if !w.r.Work.Admit(work.Key{What: "a"}, run, 1<<19) || !w.r.Work.Admit(work.Key{What: "b"}, run, 1<<19) {
			t.Errorf("%s: the run has kept memory", phase)
		}
	}
}

// queuing is an engine whose renderings wait for their turn while wait runs.
type queuing struct {
	engine.Engine
	wait func(context.Context)
}

func (q queuing) Render(ctx context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	end := render.Queued(ctx)
	q.wait(ctx)
	end()
	return q.Engine.Render(ctx, request)
}

func TestQueueOfLargeBuildsPausesThePreflight(t *testing.T) {
	w := newWorld(t)
	w.configure = func(o *Options) {
		anHour := sync.OnceFunc(func() {
			w.step("run")
			w.clock.Step(time.Hour)
			if w.step("run"); !waitsFor(v1beta1.ReasonLargeBuild)(w.run("run")) {
				t.Errorf("the run has %+v", w.run("run").Status)
			}
		})
		o.Engine = queuing{w.engine, func(context.Context) { anHour() }}
	}
	w.replace()
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationRebuild)
	run := w.finish("run")
	paused := recovery.Entered(run, v1beta1.PhasePreflight).Paused
	if run.Status.Failure != nil || paused == nil || paused.Duration < time.Hour {
		t.Errorf("the preflight was paused for %v, and the run has the failure %+v", paused, run.Status.Failure)
	}
}

// TestQueueOfLargeBuildsSkipsNoCommit lets a run that could fall back wait until its time for Git is over.
func TestQueueOfLargeBuildsSkipsNoCommit(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.silenceGit() // the wait takes real time, so it begins only when little is left
	name := w.start("morning", v1beta1.OperationRebuild, w.scheduled)
	w.clock.SetTime(recovery.Deadline(w.retries(name)).Add(-2 * time.Second))
	w.git.Instead(nil)
	storing, first := w.configure, sync.Once{}
	w.configure = func(o *Options) {
		storing(o)
		o.Engine = queuing{o.Engine, func(ctx context.Context) { first.Do(func() { <-ctx.Done() }) }}
	}
	w.replace()
	if skipped := recovery.PointNote(w.succeeds(name)); skipped != "" {
		t.Errorf("the run skipped %+v", skipped)
	}
}

// as replaces the controller by one with a role. The shards in down have no controller.
func (w *world) as(role shard.Role, down ...string) {
	w.configure = func(o *Options) { o.Role = role }
	w.replace()
	w.r.observer.ShardDown = func(name string) bool { return slices.Contains(down, name) }
}

func (w *world) labelPlan(name string) {
	plan := w.planned()
	metav1.SetMetaDataLabel(&plan.ObjectMeta, keys.LabelShard, name)
	w.must(w.store.Store.Update(w.t.Context(), plan))
}

func TestRunStaysWithItsShard(t *testing.T) {
	w, coordinator := newWorld(t), shard.Role{Shards: 2}
	w.plan(nil)
	w.existing(capi.Stamp{})
	w.requestRun("run", v1beta1.OperationRebuild)
	unchangedBy := func(role shard.Role) {
		t.Helper()
		before := w.run("run")
		w.as(role)
		if w.step("run"); w.run("run").ResourceVersion != before.ResourceVersion {
			t.Errorf("%+v has worked on a run in phase %q", role, before.Status.Phase)
		}
	}
	unchangedBy(shard.Role{Name: "1"})
	w.as(coordinator, "1")
	w.until("run", "a wait for a label", waitsFor(v1beta1.ReasonNoController))
	w.labelPlan("1")
	w.step("run")
	if run := w.run("run"); run.Status.StartedAt != nil || run.Status.Waiting.For != shard.Awaited("1") {
		t.Fatalf("without a controller, the run has %+v", run.Status)
	}
	w.as(coordinator)
	w.until("run", "its start", func(run *v1beta1.RecoveryRun) bool { return run.Status.StartedAt != nil })
	w.labelPlan("0")
	unchangedBy(coordinator)
	unchangedBy(shard.Role{Name: "0"})
	w.as(coordinator, "1")
	w.until("run", "a wait for its shard", waitsFor(v1beta1.ReasonNoController))
	w.clock.Step(time.Hour)
	w.as(shard.Role{Name: "1"})
	if run := w.finish("run"); run.Status.Failure != nil || shard.Of(run) != "1" {
		t.Errorf("the run of shard %q has the failure %+v", shard.Of(run), run.Status.Failure)
	}
}

func TestDrillYieldsAcrossShards(t *testing.T) {
	for _, down := range []string{"", "0"} {
		w, coordinator := newWorld(t), shard.Role{Shards: 2}
		w.plan(nil)
		w.labelPlan("0")
		w.requestRun("drill", v1beta1.OperationDrill)
		w.as(coordinator)
		w.until("drill", "its start", func(run *v1beta1.RecoveryRun) bool { return run.Status.StartedAt != nil })
		w.requestRun("rebuild", v1beta1.OperationRebuild)
		w.as(coordinator, down)
		if w.step("drill"); down == "" {
			w.as(shard.Role{Name: "0"})
		}
		if failure := w.finish("drill").Status.Failure; failure == nil || failure.Reason != v1beta1.ReasonInterrupted {
			t.Errorf("with shard %q down, the drill ended with %+v", down, failure)
		}
	}
}

// TestRunWithoutItsShardIsTakenOver also checks that the label goes, so that a forgotten pod lets go of the run.
func TestRunWithoutItsShardIsTakenOver(t *testing.T) {
	for name, role := range map[string]shard.Role{"the shard is down": {Shards: 2}, "fewer shards": {Shards: 1}, "no shards": {}} {
		w := newWorld(t)
		w.plan(nil)
		w.existing(capi.Stamp{})
		w.labelPlan("1")
		w.requestRun("run", v1beta1.OperationRebuild)
		w.as(shard.Role{Shards: 2})
		w.until("run", "its start", func(run *v1beta1.RecoveryRun) bool { return run.Status.StartedAt != nil })
		w.as(role, "1")
		if w.step("run"); role.Has("1") {
			if w.step("run"); shard.Of(w.run("run")) != "1" {
				t.Errorf("%s: it has no time to come back", name)
			}
			w.clock.Step(takeOverAfter)
		}
		if run := w.finish("run"); run.Status.Failure != nil || shard.Of(run) != "" {
			t.Errorf("%s: the run of shard %q has the failure %+v", name, shard.Of(run), run.Status.Failure)
		}
	}
}

func TestWaitForAControllerPausesTheDrain(t *testing.T) {
	began, run := time.Unix(0, 0), &v1beta1.RecoveryRun{}
	run.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseTeardown}}
	run.Status.Previous = &v1beta1.Incarnation{}
	run.Status.Deletion = v1beta1.DeletionRecord{Drain: &v1beta1.DrainRecord{StartedAt: *recovery.Micro(began)}}
	recovery.RecordWaiting(run, recovery.Decision{Reason: v1beta1.ReasonNoController, Waiting: "a controller"}, began)
	if recovery.RecordAdmitted(run, began.Add(time.Hour)); run.Status.Deletion.Drain.StartedAt.Sub(began) != 0 {
		t.Errorf("the drain now began at %s, so its backup has another name", run.Status.Deletion.Drain.StartedAt)
	}
	record := run.Status.Deletion.Drain
	if got := recovery.DrainEnd(record, time.Minute).Sub(began); got != time.Hour+time.Minute {
		t.Errorf("the drain may take until %s after its start", got)
	}
	teardown.RecordBackup(run, nil, began.Add(2*time.Hour))
	if got := recovery.DrainEnd(record, time.Minute).Sub(began); got != 2*time.Hour+time.Minute {
		t.Errorf("the drain may take until %s after the start of the backup", got)
	}
}

func TestWaitForAControllerPausesTheBackup(t *testing.T) {
	w := newWorld(t)
	run := &v1beta1.RecoveryRun{}
	run.Status.Pinned = &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Data: &v1beta1.DataPolicy{}}}
	run.Status.Previous = &v1beta1.Incarnation{Simulated: true}
	run.Status.Deletion = v1beta1.DeletionRecord{Drain: &v1beta1.DrainRecord{
		StartedAt: *recovery.Micro(w.clock.Now().Add(-24 * time.Hour)), Paused: &metav1.Duration{Duration: 24 * time.Hour},
	}}
	w.r.Work.Begin(work.KeyOf(run, recovery.JobRender), client.ObjectKey{}, func(context.Context, func(work.Progress)) (any, error) { return &rendering.Result{}, nil })
	var left time.Duration
	w.r.Reader = interceptor.NewClient(w.store.Store, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, _ client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
			deadline, _ := ctx.Deadline()
			left = time.Until(deadline)
			return nil
		},
	})
	if w.must(w.r.startJob(t.Context(), recovery.Observation{Run: run}, teardown.JobBackup.Start())); left < recovery.DefaultDataTimeout/2 {
		t.Errorf("the backup has %s left", left)
	}
}

func TestWorkThatShrinksLetsOthersIn(t *testing.T) {
	w, run := newWorld(t), &v1beta1.RecoveryRun{}
	pool, first := w.r.Work, work.Key{What: "first"}
	pool.Budget = 100
	pool.Admit(first, run, 50)
	pool.Admit(work.Key{What: "second"}, run, 25)
	pool.Begin(first, client.ObjectKey{}, func(context.Context, func(work.Progress)) (any, error) {
		before := pool.Admit(work.Key{What: "third"}, run, 40)
		if pool.Resize(first, 10); before || !pool.Admit(work.Key{What: "third"}, run, 40) {
			t.Error("the third did not get the memory of the first")
		}
		return nil, nil
	})
}

func TestOwnChecksGiveBackTheMemoryOfTheComparison(t *testing.T) {
	const budget = 64 << 20
	t.Setenv(httpclient.AllowEnv, "127.0.0.1/32")
	w := newWorld(t)
	w.configure = func(o *Options) { o.Memory = budget }
	w.replace()
	var run *v1beta1.RecoveryRun
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		admit := func(what string, bytes int) bool {
			return w.r.Work.Admit(work.Key{Run: "other", Of: what}, run, bytes)
		}
		defer w.r.Work.Drop("other")
		if !admit("a half", budget/2) || !admit("the rest", budget/2-w.r.MemoryFor(run, action.CopiesHeld)) || admit("one more byte", 1) {
			t.Error("during its check, the run does not count with one copy of its objects")
		}
	}))
	defer server.Close()
	w.plan(func(plan *v1beta1.RecoveryPlan) {
		plan.Spec.Verify.Checks = []v1beta1.Check{{Name: "web", URL: server.URL}}
	})
	w.requestRun("run", v1beta1.OperationRebuild)
	run = w.run("run")
	if run := w.finish("run"); run.Status.Failure != nil || len(w.report(run).Checks) != 1 {
		t.Errorf("the run has the checks %+v and the failure %+v", w.report(run).Checks, run.Status.Failure)
	}
}
