package notifications

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestBadCommitIsAnnounced(t *testing.T) {
	at := time.Date(2026, 3, 1, 6, 0, 0, 0, time.UTC)
	plans := make([]v1beta1.RecoveryPlan, 3)
	for i, status := range []metav1.ConditionStatus{metav1.ConditionTrue, metav1.ConditionFalse, metav1.ConditionUnknown} {
		plans[i].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: status, Message: "payments.yaml is missing", LastTransitionTime: metav1.NewTime(at)}}
	}
	runs := make([]v1beta1.RecoveryRun, 2)
	for i, skipped := range []*v1beta1.SkippedCommit{nil, recovery.Skip("0123456789ab", "Ada", "commit 0123456789ab: payments.yaml is missing")} {
		runs[i].Status.Pinned = &v1beta1.PinnedInputs{}
		recovery.RecordPointUsed(&runs[i], recovery.PointUse{Verified: true, Skipped: skipped}, at)
	}
	events, _, err := Find(&v1beta1.Notifier{}, Objects{Plans: plans, Runs: runs}, at)
	if err != nil || len(events) != 2 {
		t.Fatalf("got %+v, %v", events, err)
	}
	if e := events[0]; e.Type != v1beta1.EventFellBack || !strings.HasPrefix(e.Message, "payments.yaml is missing (commit 0123456789ab by Ada cannot be used); the run uses") {
		t.Errorf("got %+v", e)
	}
	if e := events[1]; e.Type != v1beta1.EventUnrecoverable || e.State != Open || e.Message != "payments.yaml is missing" {
		t.Errorf("got %+v", e)
	}
}
