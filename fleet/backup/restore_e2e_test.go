//go:build e2e

package backup

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
)

func TestRestoreClassAndStoppedCluster(t *testing.T) {
	ctx, m, objects := t.Context(), emptyManagement(t), parse(t, classFleet)
	m.Client = racing{m.Client}
	b := &Backup{Format: format, TakenAt: m.Clock.Now(), Objects: objects}
	read := func(i int) *object {
		t.Helper()
		live, err := m.get(ctx, objects[i])
		must(t, err)
		return live
	}
	notes, err := m.Restore(ctx, b)
	must(t, err)

	for _, want := range []string{"provider created Secret fleet/up-ca", "Secret fleet/git exists with other data", "no Cluster for 1 plan (fleet/down)"} {
		if len(notes) != 3 || !strings.Contains(strings.Join(notes, "\n"), want) {
			t.Errorf("the notes are %q, want three, and one with %q", notes, want)
		}
	}
	if pinned, plan := nested.String(read(8).Object, "status", "pinned", "planUID"), read(7); pinned != string(plan.GetUID()) {
		t.Errorf("the run has the plan UID %q, want the new one, %s", pinned, plan.GetUID())
	}
	if ca := read(5); nested.String(ca.Object, "data", "tls.key") != "b2xk" || len(ca.GetOwnerReferences()) != 1 || nested.String(read(6).Object, "data", "tls.key") == "b2xk" {
		t.Error("want the CA of the backup with its owner, and the new credentials")
	}
	if !slices.ContainsFunc(read(3).GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "capi-topology" }) {
		t.Error("the topology controller lost its fields")
	}

	holds := &v1beta1.HoldList{}
	must(t, m.Client.List(ctx, holds))
	if len(holds.Items) != 1 || holds.Items[0].Spec.PlanRef.Name != "down" || holds.Items[0].Spec.Runs != v1beta1.HoldAutomatic {
		t.Errorf("want a hold that keeps schedules from creating the cluster that was down, got %+v", holds.Items)
	}

	for _, want := range []bool{true, false} {
		for _, i := range []int{1, 2, 4} {
			o := read(i)
			if _, annotated := o.GetAnnotations()[clusterv1.PausedAnnotation]; (annotated || i == 2 && isPaused(o)) != want {
				t.Errorf("%s: want paused to be %t", nameOf(o), want)
			}
		}
		must(t, m.Unpause(ctx, b, []Checked{{cluster: objects[2]}}))
	}
}

func TestRefusedObjectCostsOnlyItsNamespace(t *testing.T) {
	ctx, m := t.Context(), emptyManagement(t)
	b := &Backup{Format: format, TakenAt: m.Clock.Now(), Objects: parse(t, fleet)[:kept]}
	b.Objects = append(b.Objects, parse(t, strings.NewReplacer("fleet", "tenant", `"@`, `"00000000-0000-0000-0000-10000000000`).Replace(fleet))[:kept]...)
	for _, full := range []*object{b.Objects[4], b.Objects[kept+5]} {
		full.SetAnnotations(map[string]string{"a": strings.Repeat("a", validation.TotalAnnotationSizeLimitB-10)})
	}
	for attempt := range 2 { // the second attempt must leave alone what is in use
		notes, err := m.Restore(ctx, b)
		if !errors.Is(err, ErrIncomplete) || !strings.Contains(err.Error(), "RecoverySchedule tenant/nights") || strings.Contains(err.Error(), "fleet") {
			t.Fatalf("notes %q, error %v", notes, err)
		}
		if attempt == 0 && !slices.Contains(notes, "RecoveryRun fleet/old is not restored, because the API server refuses it (Invalid)") {
			t.Errorf("the notes are %q", notes)
		}
		must(t, m.Unpause(ctx, b, []Checked{{cluster: b.Objects[1]}, {cluster: b.Objects[kept+1]}}))
		for i, want := range map[int]bool{1: false, 5: false, kept + 1: true} {
			if live, err := m.get(ctx, b.Objects[i]); err != nil || isPaused(live) != want {
				t.Errorf("%s: want paused to be %t; error %v", nameOf(b.Objects[i]), want, err)
			}
		}
	}
}
