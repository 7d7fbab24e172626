package controller

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// TestRunFromGitAfterRestore applies runs as Flux does. Their plan is newer than the backup, so only
// another plan shows the restore.
func TestRunFromGitAfterRestore(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	restored := &v1beta1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "restored", Annotations: map[string]string{keys.AnnotationRestored: "2020-01-01T00:00:00Z"}},
		Spec:       w.planNow().Spec,
	}
	restored.Spec.Cluster.Name = "other"
	w.must(w.store.Store.Create(t.Context(), restored))
	apply := func(name string, annotations map[string]string) {
		w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{"kustomize.toolkit.fluxcd.io/name": "fleet"}, Annotations: annotations},
			Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild},
		}))
	}

	apply("march", nil)
	if run := w.turnedDown("march", v1beta1.ReasonDuplicateRun); !gates.Remembers(w.clusterRecord("dev"), run) {
		t.Error("the run can come back when the annotation of the restore is removed")
	}
	apply("june", map[string]string{keys.AnnotationAfterRestore: string(w.planNow().UID)})
	w.succeeds("june")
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
	if got := w.run("march").Status.Pinned.EarlierAuthors; !slices.Equal(got, []string{"CN=Ada Lovelace,O=Example", "bob"}) {
		t.Errorf("the run has the earlier authors %q", got)
	}
}
