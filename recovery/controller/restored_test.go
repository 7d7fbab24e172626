package controller

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestRunFromGitAfterRestore applies a run that the lost management cluster carried out after its last backup. No
// record has its name, but the restore gave the Cluster another UID.
func TestRunFromGitAfterRestore(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	restored := w.existing(earlier)
	apply := func(name string, cluster types.UID) {
		w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
			Namespace: namespace, Name: name,
			Spec: v1beta1.RecoveryRunSpec{
				PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild,
				Expect: v1beta1.Expectation{ClusterUID: cluster}, Rebuild: v1beta1.RebuildRequest{Again: true},
			},
		}))
	}

	apply("march", "before-the-restore")
	if run := w.turnedDown("march", v1beta1.ReasonOvertaken); !strings.Contains(run.Status.Failure.Message, "start the Rebuild again") {
		t.Errorf("it does not say what to do: %s", run.Status.Failure.Message)
	}
	if known := w.clusterRecord("dev").Incarnation.UID; known != restored.UID {
		t.Errorf("the record has UID %q, so a command that cannot read the Cluster would be refused again", known)
	}
	apply("june", restored.UID)
	w.succeeds("june")
}

// TestRunFromGitWaitsForTheHoldOfARestore applies a run again that started a cluster after the backup. The provider may
// still have that cluster.
func TestRunFromGitWaitsForTheHoldOfARestore(t *testing.T) {
	for name, byTool := range map[string]metav1.ObjectMeta{
		"Flux":              {Labels: map[string]string{"kustomize.toolkit.fluxcd.io/name": "fleet"}},
		"Helm":              {Annotations: map[string]string{"meta.helm.sh/release-name": "fleet"}},
		"client-side apply": {Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			hold := &v1beta1.Hold{
				Namespace: namespace, Name: "restored", Labels: map[string]string{keys.LabelHeldByRestore: "true"},
				Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Runs: v1beta1.HoldAutomatic, Reason: "a restore"},
			}
			run := &v1beta1.RecoveryRun{ObjectMeta: byTool}
			run.Namespace, run.Name = namespace, "march"
			run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild}
			w.must(w.store.Store.Create(t.Context(), hold))
			w.must(w.store.Store.Create(t.Context(), run))
			w.until("march", "the hold", func(run *v1beta1.RecoveryRun) bool {
				return run.Status.StartedAt == nil && run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "Hold fleet/restored")
			})
			w.requestRun("by-hand", v1beta1.OperationRebuild)
			w.succeeds("by-hand")
			w.must(w.store.Store.Delete(t.Context(), hold))
			w.turnedDown("march", v1beta1.ReasonClusterExists)
		})
	}
}

func TestEarlierAuthorsArePinned(t *testing.T) {
	w := newWorld(t)
	w.plan(func(plan *v1beta1.RecoveryPlan) {
		plan.Annotations = map[string]string{keys.AnnotationEarlierAuthors: "CN=Ada Lovelace,O=Example\n\nbob\nbob"}
	})
	w.requestRun("march", v1beta1.OperationRebuild)
	w.until("march", "the start", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Pinned != nil && run.Status.Pinned.Commit != ""
	})
	if got := w.run("march").Status.Pinned.PlanAuthors; !slices.Equal(got, []string{"CN=Ada Lovelace,O=Example", "bob"}) {
		t.Errorf("the run has the earlier authors %q", got)
	}
}
