package controller

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// repeated returns the run that the controller has created in the place of a user's run that fails in Waves.
func (w *storing) repeated(name string) string {
	w.t.Helper()
	next := recovery.RepeatedAs(w.failsWith(name, v1beta1.ReasonNotApplied))
	if next == "" {
		w.t.Fatalf("run %s is not repeated", name)
	}
	w.engine.applyErr = nil
	return next
}

// isLast checks that a run fails in Waves, and that no other run follows it.
func (w *storing) isLast(name string) {
	w.t.Helper()
	run, waiting := w.failsWith(name, v1beta1.ReasonNotApplied), &v1beta1.RecoveryRunList{}
	w.must(w.store.Store.List(w.t.Context(), waiting, queue.Unfinished()))
	if run.Status.FallbackCause != "" || len(waiting.Items) > 0 {
		w.t.Errorf("run %s has the cause %q, and %d runs wait", name, run.Status.FallbackCause, len(waiting.Items))
	}
}

func TestWakeFallsBack(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	bad := w.breakCommit()
	run, _, err := request.Wake(t.Context(), w.store.Store, w.planNow(), "", nil)
	w.must(err)
	w.fallsBack(run.Name, bad[:12])
}

func TestRunOfAUserIsRepeated(t *testing.T) {
	byAda := func(s *v1beta1.RecoveryRunSpec) { s.RequestedBy = "ada" }
	t.Run("a rebuild", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		bad := w.pushCrash()
		w.fallsBack(w.repeated(w.start("wake", v1beta1.OperationRebuild, nil)), bad[:12])
	})
	t.Run("and the recovery time counts from the first run", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.pushCrash()
		next := w.repeated(w.start("wake", v1beta1.OperationRebuild, nil))
		w.clock.Step(time.Hour)
		run := w.fallsBack(next, "it crashes")
		if took := recovery.RecoveryTime(run); took < time.Hour || recovery.InTime(run) || recovery.Continues(run) {
			t.Errorf("the recovery took %s; the run follows %+v", took, run.Status.Retried)
		}
	})
	t.Run("a rebuild of a dead cluster", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.store.Workload(w.uid("dev")).Stop()
		w.pushCrash()
		w.fallsBack(w.repeated(w.start("again", v1beta1.OperationRebuild, asDead)), "it crashes")
	})
	for _, state := range []v1beta1.ExpectedState{v1beta1.ExpectAlive, v1beta1.ExpectDead} {
		t.Run("a failover from a cluster that is "+string(state), func(t *testing.T) {
			w := newStoring(t, nil)
			w.standby()
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			w.pushCrash()
			name := w.start("over", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
				s.Failover, s.Expect.State = takesOver(s.Operation), state
			})
			if w.fallsBack(w.repeated(name), "it crashes"); !w.serves("other", 2) {
				t.Errorf("%+v is active", w.active())
			}
			if first := w.run(recovery.RepeatedAs(w.run(name))).Status.Retried; first == nil || first.Name != name {
				t.Errorf("the recovery time counts from %+v", first)
			}
		})
	}
	t.Run("and that user cannot approve it", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Teardown.Policy = v1beta1.TeardownNeedsApproval })
		w.pushCrash()
		waiting := w.until(w.repeated(w.start("wake", v1beta1.OperationRebuild, byAda)), "the question", inPhase(v1beta1.PhaseApproval))
		if waiting.Spec.RequestedBy != "ada" {
			t.Errorf("the repetition is requested by %q", waiting.Spec.RequestedBy)
		}
	})
	t.Run("but a late approval does not excuse unknown losses", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Teardown.Policy = v1beta1.TeardownNeedsApproval })
		w.pushCrash()
		waiting := w.until(w.repeated(w.start("wake", v1beta1.OperationRebuild, byAda)), "the question", inPhase(v1beta1.PhaseApproval))
		w.clock.Step(8 * time.Hour) // users have repaired the cluster, and work in it
		w.engine.lossErr = errors.New("metrics.k8s.io/v1beta1 has no backend")
		w.approve("grace", waiting, nil)
		if f := w.driveToEnd(waiting.Name, func(int) {}).Status.Failure; f == nil || f.Reason != v1beta1.ReasonLossUnknown {
			t.Errorf("the repetition has the failure %+v", f)
		}
	})
	t.Run("once, wherever the controller is killed", func(t *testing.T) {
		wake := func(n int) int {
			w := newStoring(t, nil)
			w.verifiedAndDown()
			w.pushCrash()
			name, before := w.start("wake", v1beta1.OperationRebuild, nil), w.writes
			w.killAt, w.after = before+n, true
			next := w.repeated(name)
			writes := w.writes - before
			w.killAt = 0
			w.fallsBack(next, "it crashes")
			return writes
		}
		const ending = 8 // the writes from the report on
		last := wake(0)
		for n := last - ending; n <= last; n++ {
			wake(n)
		}
	})
}

func TestRunOfAUserIsNotRepeated(t *testing.T) {
	t.Run("with a commit in the plan", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		bad := w.pushCrash()
		w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Source.Ref.Commit = bad })
		w.isLast(w.start("wake", v1beta1.OperationRebuild, nil))
	})
	for name, change := range map[string]func(*v1beta1.RecoveryRunSpec){"with a point": lastVerified, "with the override": despiteBlockers} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, nil)
			w.verifiedAndDown()
			w.pushCrash()
			w.isLast(w.start("wake", v1beta1.OperationRebuild, change))
		})
	}
	t.Run("if a retry can give the same manifests their second try", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "the registry is down")
		w.isLast(w.start("wake", v1beta1.OperationRebuild, nil))
	})
	t.Run("if the API server refuses the repetition", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.pushCrash()
		w.fail = func(verb string, o client.Object) error {
			if _, isRun := o.(*v1beta1.RecoveryRun); isRun && verb == "create" {
				return apierrors.NewForbidden(schema.GroupResource{}, o.GetName(), errors.New("exceeded quota"))
			}
			return nil
		}
		w.isLast(w.start("wake", v1beta1.OperationRebuild, nil))
	})
}

func TestUserKeepsAWorkingCluster(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.breakCommit()
	w.failsWith(w.start("run", v1beta1.OperationRebuild, nil), v1beta1.ReasonStateInvalid, "--last-verified")
}

func (w *world) deleteBootstrapSecret() {
	w.must(w.store.Store.Delete(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: "age"}))
}

func TestMissingBootstrapSecret(t *testing.T) {
	t.Run("comes from the point, on each day", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.deleteBootstrapSecret()
		for day := range 2 {
			w.engine.secrets = nil
			w.replace()
			run := w.fallsBack(w.start(fmt.Sprint("morning-", day), v1beta1.OperationRebuild, nil), "Secret fleet/age .* does not exist")
			if written := w.engine.secrets; len(written) != 1 || string(written[0].Secret.Data["age.key"]) != "canary" {
				t.Errorf("the cluster got %d Secrets, or another value", len(written))
			}
			if said := run.Status.Phases[0].Message; !strings.Contains(said, "uses its copy in the recovery point") {
				t.Errorf("the preflight says: %s", said)
			}
			w.succeeds(w.start(fmt.Sprint("night-", day), v1beta1.OperationTeardown, nil))
		}
	})
	t.Run("has the value of the last evening", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.clock.Step(time.Hour)
		rotated := map[string][]byte{"age.key": []byte("rotated")}
		w.must(w.store.Store.Update(t.Context(), &corev1.Secret{Namespace: namespace, Name: "age", Data: rotated}))
		w.engine.loss = &loss.Preview{Matches: true}
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.deleteBootstrapSecret()
		w.engine.secrets = nil
		w.fallsBack(w.start("morning", v1beta1.OperationRebuild, nil), "does not exist")
		if got := string(w.engine.secrets[0].Secret.Data["age.key"]); got != "rotated" {
			t.Errorf("the cluster got the value %q", got)
		}
	})
	t.Run("does not come back after an attack", func(t *testing.T) {
		w, _ := attacked(t, withFenceHook)
		w.deleteBootstrapSecret()
		w.failsWith(w.start("run", v1beta1.OperationRebuild, nil), v1beta1.ReasonSecretUnusable, "Secret fleet/age")
	})
	t.Run("is the only kind of Secret that the next point inherits", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.deleteBootstrapSecret()
		withoutSecret("git")(w.world)
		run := w.succeeds(w.start("morning", v1beta1.OperationRebuild, lastVerified))
		secrets, err := w.r.SecretsOfPlan(t.Context(), recovery.ScopeOf(run))
		if err != nil || len(secrets) != 1 || secrets[0].Name != "age" {
			t.Errorf("the next point gets %d Secrets (%v), want only age", len(secrets), err)
		}
	})
	t.Run("keeps a cluster that was made from Git", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.deleteBootstrapSecret()
		w.failsWith(w.start("night", v1beta1.OperationTeardown, nil), v1beta1.ReasonSecretUnusable)
	})
}
