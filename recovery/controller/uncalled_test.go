package controller

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

// endsAllTheSame drives a run that recorded a deletion but cannot send it. The run ends at its
// deadline, or when a user ends it, and says why.
func (w *world) endsAllTheSame(reason, why string) *v1beta1.RecoveryRun {
	w.t.Helper()
	for range 5 {
		w.step("run")
	}
	if run := w.run("run"); run.Status.Waiting == nil || !strings.Contains(run.Status.Waiting.For, why) {
		w.t.Errorf("it waits for %+v, which does not say %q", run.Status.Waiting, why)
	}
	w.clock.Step(2 * time.Hour)
	w.until("run", "its failure", func(run *v1beta1.RecoveryRun) bool { return run.Status.Failure != nil })
	w.step("run")
	w.clock.Step(destroyer.ResumeRetryTimeout)
	run := w.finish("run")
	if f := run.Status.Failure; f == nil || f.Reason != reason || !strings.Contains(f.Message, why) {
		w.t.Errorf("failure %+v, want %s that says %q", f, reason, why)
	}
	return run
}

// TestRecallThatCannotBeMade lets the webhooks of Cluster API refuse every change, so that no
// Cluster can be marked. The Cluster is kept, so what its drain stopped is started again. If that
// is impossible, the failure says so.
func TestRecallThatCannotBeMade(t *testing.T) {
	for name, between := range map[string]func(*world){
		"nothing": func(*world) {},
		"a hold":  func(w *world) { w.hold("demo") },
		"a cancel": func(w *world) {
			w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"} })
		},
	} {
		for _, resumed := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s resumed=%t", name, resumed), func(t *testing.T) {
				t.Parallel()
				w := recorded(t, nil)
				if resumed {
					w.replace()
				} else {
					w.drains.resumeErr = errors.New("no route to host")
				}
				w.fail = func(_ string, o client.Object) error {
					if _, ok := o.(*clusterv1.Cluster); ok {
						return errors.New("the webhook does not answer")
					}
					return nil
				}
				between(w)
				reason := "TimedOut"
				if name == "a cancel" {
					reason = "Cancelled"
				}
				run := w.endsAllTheSame(reason, "the webhook does not answer")
				if got := len(w.drains.stopped) == 0; got != resumed {
					t.Errorf("stopped is %v", w.drains.stopped)
				}
				if says := strings.Contains(run.Status.Failure.Message, "could not be restarted (no route to host)"); says == resumed {
					t.Errorf("it says %q", run.Status.Failure.Message)
				}
			})
		}
	}
}

// TestUnsentDeletionElsewhere loses the other management cluster, or the connection to it, between
// the record of a deletion and the deletion.
func TestUnsentDeletionElsewhere(t *testing.T) {
	for name, test := range map[string]struct {
		lose func(*world)
		says string
	}{
		"the management cluster": {func(w *world) { w.lost = true }, "connection refused"},
		"the kubeconfig": {func(w *world) {
			w.must(w.store.Store.Delete(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: "far"}))
		}, "Secret fleet/far"},
	} {
		for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
			for _, restarted := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s %s restarted=%t", name, operation, restarted), func(t *testing.T) {
					t.Parallel()
					w := newWorld(t)
					w.abroad()
					w.plan(madeElsewhere)
					w.existingElsewhere()
					w.requestRun("run", operation)
					w.fail = func(verb string, o client.Object) error {
						if _, ok := o.(*clusterv1.Cluster); ok && verb == "delete" {
							return errors.New("overloaded")
						}
						return nil
					}
					w.until("run", "the record", func(run *v1beta1.RecoveryRun) bool {
						return run.Status.Deletion.RequestedAt != nil
					})
					w.fail = nil
					test.lose(w)
					if restarted {
						w.replace()
					}
					w.endsAllTheSame("TimedOut", test.says)
					w.at("", "dev")
				})
			}
		}
	}
}
