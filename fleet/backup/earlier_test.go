package backup

import (
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/keys"
)

// TestUnstartedClusterStaysPaused covers a backup from the moment in which a run created a Cluster.
func TestUnstartedClusterStaysPaused(t *testing.T) {
	b := &Backup{Objects: parse(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a, annotations: {refloat.dev/unstarted: a}}, spec: {paused: true}}`)}
	objects, _, err := prepare(b, "ana")
	must(t, err)
	if objects[0].GetAnnotations()[keys.AnnotationUnstarted] != "" || unpause(objects[0]) {
		t.Error("Refloat may unpause and delete the Cluster")
	}
	if got := (&Management{}).problem(t.Context(), b, b.Objects[0], objects[0]); !strings.Contains(got, "was being created") {
		t.Errorf("the problem is %q", got)
	}
}

func TestSecondLossBeforeUnpause(t *testing.T) {
	b := &Backup{Objects: parse(t, `
{apiVersion: refloat.dev/v1beta1, kind: RecoverySchedule, metadata: {name: running, namespace: fleet}, spec: {}}
{apiVersion: refloat.dev/v1beta1, kind: RecoverySchedule, metadata: {name: by-user, namespace: fleet}, spec: {suspend: true}}`)}
	restored, notes, err := prepare(b, "ana")
	must(t, err)
	if len(notes) != 0 {
		t.Errorf("the first restore has the notes %q", notes)
	}
	_, notes, err = prepare(&Backup{Objects: restored}, "ana")
	must(t, err)
	if len(notes) != 1 || !strings.Contains(notes[0], "fleet/running was still paused") {
		t.Errorf("the second restore has the notes %q", notes)
	}
}

func TestTwoRestoresAtOnce(t *testing.T) {
	first := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: progressName}, Data: map[string]string{keyPhase: phaseWriting}}
	m := &Management{Client: fake.NewClientBuilder().Build()}
	must(t, m.Client.Create(t.Context(), first))
	second := first.DeepCopy()
	must(t, m.advance(t.Context(), first, phaseLinking))
	if err := m.advance(t.Context(), second, phaseLinking); !errors.Is(err, errOtherRestore) {
		t.Errorf("got %v", err)
	}
}
