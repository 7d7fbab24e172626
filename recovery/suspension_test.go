package recovery_test

import (
	"reflect"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestSuspensionFor(t *testing.T) {
	type suspension = v1beta1.GitOpsSuspension
	bad := &v1beta1.SkippedCommit{Commit: "bad"}
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		since     *metav1.Time
		plan      v1beta1.RecoveryPlanSpec
		skipped   *v1beta1.SkippedCommit
		head      string
		want      *suspension
	}{
		"the branch has the commit": {operation: v1beta1.OperationRebuild, head: "good"},
		"the branch is ahead":       {operation: v1beta1.OperationRebuild, head: "bad", want: &suspension{Avoid: "bad"}},
		"Git does not answer":       {operation: v1beta1.OperationRebuild, want: &suspension{}},
		"a fallback":                {operation: v1beta1.OperationRebuild, skipped: bad, head: "good", want: &suspension{}},
		"a failover falls back":     {operation: v1beta1.OperationFailover, skipped: bad, want: &suspension{Avoid: "bad"}},
		"a teardown":                {operation: v1beta1.OperationTeardown, skipped: bad},
		"a drill":                   {operation: v1beta1.OperationDrill, head: "bad"},
		"a drill without a profile": {
			operation: v1beta1.OperationDrill, plan: v1beta1.RecoveryPlanSpec{Drill: v1beta1.DrillPolicy{Profile: v1beta1.ProfileNone}},
			head: "bad", want: &suspension{Avoid: "bad"},
		},
		"an attack": {
			operation: v1beta1.OperationRebuild, since: new(metav1.Unix(1e9, 0)),
			head: "good", want: &suspension{AfterAttack: true},
		},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: test.operation}}
		run.Status.Pinned = &v1beta1.PinnedInputs{Plan: test.plan, CompromisedSince: test.since}
		use := recovery.PointUse{Commit: "good", Skipped: test.skipped}
		if got := recovery.SuspensionFor(run, use, func() string { return test.head }); !reflect.DeepEqual(got, test.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestStaysSuspended(t *testing.T) {
	at := new(metav1.Unix(1e9, 0))
	for name, test := range map[string]struct {
		afterAttack        bool
		marked, releasedAt *metav1.Time
		passed, want       string
	}{
		"a fix":                         {passed: "fix"},
		"no commit passes":              {want: "does not pass"},
		"the avoided commit passes":     {passed: "bad", want: "still has commit bad"},
		"the mark was removed by hand":  {afterAttack: true, passed: "fix", want: "refloat cluster release"},
		"marked later":                  {marked: at, passed: "fix", want: "refloat cluster release"},
		"a release has begun":           {releasedAt: at},
		"marked while it was under way": {marked: at, releasedAt: at, want: "refloat cluster release"},
	} {
		plan := &v1beta1.RecoveryPlan{}
		if test.marked != nil {
			plan.Status.Compromise = &v1beta1.Compromise{Since: *test.marked}
		}
		s := &v1beta1.SuspendedCluster{ReleasedAt: test.releasedAt}
		s.AfterAttack, s.Avoid = test.afterAttack, "bad"
		if got := recovery.StaysSuspended(plan, s, test.passed); (got == "") != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
