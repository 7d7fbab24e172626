package backup

import (
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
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

// TestOutageIsNotRestored writes the policy with its type, so that the test fails if a field is renamed.
func TestOutageIsNotRestored(t *testing.T) {
	policy := &v1beta1.FailoverPolicy{Status: v1beta1.FailoverPolicyStatus{
		Outages:    []v1beta1.Outage{{ClusterUID: "dead"}},
		Signals:    []v1beta1.SignalStatus{{State: v1beta1.SignalFailing}},
		Conditions: []metav1.Condition{{Type: v1beta1.ConditionArmed}},
	}}
	policy.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("FailoverPolicy"))
	saved, err := runtime.DefaultUnstructuredConverter.ToUnstructured(policy)
	must(t, err)
	objects, _, err := prepare(&Backup{Objects: []*object{{Object: saved}}}, "ana")
	must(t, err)
	if status, _ := objects[0].Object["status"].(map[string]any); len(status) != 0 {
		t.Errorf("the restored policy has the status %v", status)
	}
}

// TestRecordGetsTheResultOfAnUnfinishedRun covers a backup from the middle of a rebuild.
func TestRecordGetsTheResultOfAnUnfinishedRun(t *testing.T) {
	b := &Backup{Objects: parse(t, `
{apiVersion: refloat.dev/v1beta1, kind: ClusterRecord, metadata: {name: dev, namespace: fleet}, spec: {plans: [dev], holder: {name: run, uid: "@1"}, incarnation: {uid: old}}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryRun, metadata: {name: run, namespace: fleet, uid: "@1"}, spec: {planRef: {name: dev}, operation: Rebuild}, status: {pinned: {plan: {cluster: {name: dev}}}, target: {name: dev, uid: new}, previous: {name: dev, uid: old}, deletion: {requestedAt: "2020-01-01T00:00:00.000000Z", drain: {outcome: TimedOut, left: [{kind: LoadBalancer, id: 192.0.2.1}]}}}}`)}
	objects, _, err := prepare(b, "ana")
	must(t, err)
	restored := &v1beta1.ClusterRecord{}
	must(t, runtime.DefaultUnstructuredConverter.FromUnstructured(objects[0].Object, restored))
	spec := restored.Spec
	if spec.Incarnation != (v1beta1.KnownIncarnation{UID: "new", Run: "run"}) || len(spec.Leftovers) != 1 {
		t.Errorf("the record lacks what the run did: %+v", spec)
	}
	if spec.Holder != nil || spec.DeletedUID != "" || len(spec.Plans) != 1 {
		t.Errorf("the record is %+v, want its plan, no holder and no planned deletion", spec)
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
	first := &corev1.ConfigMap{Name: progressName, Data: map[string]string{keyPhase: phaseWriting}}
	m := &Management{Client: fake.NewClientBuilder().Build()}
	must(t, m.Client.Create(t.Context(), first))
	second := first.DeepCopy()
	must(t, m.advance(t.Context(), first, phaseLinking))
	if err := m.advance(t.Context(), second, phaseLinking); !errors.Is(err, errOtherRestore) {
		t.Errorf("got %v", err)
	}
}
