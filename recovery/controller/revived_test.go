package controller

import (
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

func refusedByPower(httpclient.Message) (string, error) {
	return "", httpclient.Refusal("power.example.com answers 403 Forbidden")
}

// TestOldSideLivesAgain checks that a dead cluster that could not be fenced is no longer stopped
// once it has answered for a while. The failover can then be undone without touching the standby,
// however often that happens.
func TestOldSideLivesAgain(t *testing.T) {
	w := newWorld(t)
	w.plan(byHook)
	w.other()
	w.requestRun("first", v1beta1.OperationRebuild)
	w.succeeds("first")
	w.requestFor("other", "standby", v1beta1.OperationRebuild)
	w.succeeds("standby")
	spare, old := w.uid("spare"), w.store.Workload(w.uid("dev"))
	for _, name := range []string{"over", "over-again"} {
		old.SetDown(true)
		w.hook = refusedByPower
		w.requestRun(name, v1beta1.OperationFailover)
		w.until(name, "the question", recovery.AskedUnfenced)
		old.SetDown(false)
		w.until(name, "a moment in which it answers", failover.HoldsBack)
		old.SetDown(true)
		tried := len(w.posts)
		w.until(name, "another attempt, since it is silent again", func(*v1beta1.RecoveryRun) bool { return len(w.posts) > tried })
		old.SetDown(false)
		w.until(name, "it to answer again", failover.HoldsBack)
		tried = len(w.posts)
		w.failsWith(name, v1beta1.ReasonLivesAgain, "its API server answers", "undo it (refloat failover back plan)")
		if len(w.posts) != tried || len(w.deletes) > 0 {
			t.Errorf("%d attempts to stop a cluster that lives, deleted %v", len(w.posts)-tried, w.deletes)
		}
	}
	w.hook = nil
	began := len(w.calls())
	w.requestRun("back", v1beta1.OperationFailback)
	w.succeeds("back")
	if !w.serves("plan", 3) || w.uid("spare") != spare || len(w.deletes) > 0 || slices.Contains(w.calls()[began:], "fence") {
		t.Errorf("%+v serves, deleted %v, calls %v", w.active(), w.deletes, w.calls())
	}
}

// TestAnswersWithoutNodes checks that a cluster of which only the control plane came back is
// neither stopped nor counted as active. A user decides.
func TestAnswersWithoutNodes(t *testing.T) {
	w := newWorld(t)
	w.plan(byHook)
	w.other()
	old := w.store.Workload(w.existing(earlier).UID)
	old.SetDown(true)
	w.hook = refusedByPower
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the question", recovery.AskedUnfenced)
	old.SetNodes(0)
	old.SetDown(false)
	run := w.until("over", "an answer", failover.HoldsBack)
	if !strings.Contains(run.Status.Waiting.For, "0 of 1 nodes Ready") {
		t.Errorf("it waits for %s", run.Status.Waiting.For)
	}
	tried := len(w.posts)
	for range 120 {
		w.step("over")
	}
	if run = w.run("over"); !failover.HoldsBack(run) || run.Status.Failure != nil || len(w.posts) != tried {
		t.Errorf("after two minutes: %+v, %d attempts", run.Status.Failure, len(w.posts)-tried)
	}
	old.SetNodes(1)
	w.failsWith("over", v1beta1.ReasonLivesAgain)
}

// TestRegionReturns checks that a lost region, including its management cluster, is not powered off
// when it comes back.
func TestRegionReturns(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(func(p *v1beta1.RecoveryPlan) {
		byHook(p)
		madeElsewhere(p)
	})
	w.other()
	w.existingElsewhere()
	w.lost = true
	w.hook = refusedByPower
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the question", recovery.AskedUnfenced)
	w.lost = false
	w.until("over", "an answer", failover.HoldsBack)
	w.hook = nil
	w.failsWith("over", v1beta1.ReasonLivesAgain)
	w.at("", "dev")
}
