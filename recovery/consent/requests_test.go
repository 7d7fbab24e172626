package consent

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func aRequest(name string, uid types.UID, operation v1beta1.Operation) *v1beta1.RecoveryRun {
	return &v1beta1.RecoveryRun{Name: name, UID: uid, Spec: v1beta1.RecoveryRunSpec{Operation: operation}}
}

// TestDuplicateRun checks that every way in which an earlier run can come back is refused, and
// nothing else.
func TestDuplicateRun(t *testing.T) {
	t.Parallel()
	plan, record := &v1beta1.RecoveryPlan{}, &v1beta1.ClusterRecordSpec{}
	Remember(record, aRequest("march", "1", v1beta1.OperationRebuild))
	for name, test := range map[string]struct {
		plan    *v1beta1.RecoveryPlan
		run     *v1beta1.RecoveryRun
		change  func(*v1beta1.RecoveryRun)
		refused bool
	}{
		"the same run":                         {plan: plan, run: aRequest("march", "1", v1beta1.OperationRebuild)},
		"another name":                         {plan: plan, run: aRequest("june", "2", v1beta1.OperationRebuild)},
		"created again":                        {plan: plan, run: aRequest("march", "2", v1beta1.OperationRebuild), refused: true},
		"created again for something else":     {plan: plan, run: aRequest("march", "2", v1beta1.OperationTeardown), refused: true},
		"taken up before by this controller":   {plan: plan, run: aRequest("june", "2", v1beta1.OperationRebuild), change: annotated("2")},
		"copied, and the plan knows nothing":   {plan: &v1beta1.RecoveryPlan{}, run: aRequest("june", "3", v1beta1.OperationRebuild), change: annotated("2"), refused: true},
		"restored before Refloat ever saw it":  {plan: &v1beta1.RecoveryPlan{}, run: aRequest("june", "3", v1beta1.OperationRebuild), change: func(r *v1beta1.RecoveryRun) { r.Labels = map[string]string{"velero.io/restore-name": "r"} }, refused: true},
		"copied to where there is no plan yet": {run: aRequest("june", "3", v1beta1.OperationRebuild), change: annotated("2"), refused: true},
	} {
		if test.change != nil {
			test.change(test.run)
		}
		fault := Repeated(recovery.Observation{Run: test.run, Plan: test.plan, Record: *record})
		if (fault != nil) != test.refused || fault != nil && !strings.Contains(fault.Message, "another name") {
			t.Errorf("%s: %v", name, fault)
		}
	}
}

func annotated(uid string) func(*v1beta1.RecoveryRun) {
	return func(r *v1beta1.RecoveryRun) { r.Annotations = map[string]string{keys.AnnotationRequestUID: uid} }
}

// TestRememberedRequests checks that the list stays within its limits, and that neither drills nor
// scheduled runs push a Rebuild out.
func TestRememberedRequests(t *testing.T) {
	t.Parallel()
	record := &v1beta1.ClusterRecordSpec{}
	old := aRequest("march", "1", v1beta1.OperationRebuild)
	Remember(record, old)
	for i := range 3 * rememberedRequests {
		Remember(record, aRequest(fmt.Sprint("drill-", i), "d", v1beta1.OperationDrill))
		nightly := aRequest(fmt.Sprint("nightly-", i), "n", v1beta1.OperationRebuild)
		nightly.Spec.Schedule = &v1beta1.ScheduledTime{}
		Remember(record, nightly)
	}
	if !another(*record, aRequest("march", "2", v1beta1.OperationRebuild)) {
		t.Error("other runs pushed a rebuild out")
	}
	size := 0
	for _, list := range record.Requests {
		size += len(list)
	}
	if limit := (rememberedRequests + rememberedTimes + 1) * entrySize; size != limit {
		t.Errorf("%d bytes, want %d", size, limit)
	}
	// The run stays known while its name keeps coming back, and for as many later runs after its
	// removal.
	for i := range rememberedRequests - 1 {
		Remember(record, aRequest(fmt.Sprint("manual-", i), "m", v1beta1.OperationRebuild))
	}
	Remember(record, aRequest("march", "2", v1beta1.OperationRebuild))
	for i := range rememberedRequests - 1 {
		Remember(record, aRequest(fmt.Sprint("later-", i), "m", v1beta1.OperationRebuild))
	}
	if another(*record, old) || !another(*record, aRequest("march", "3", v1beta1.OperationRebuild)) {
		t.Error("the first run of the name has to stay the one that counts")
	}
}

// TestJustRebuilt checks that a second rebuild of a healthy cluster needs spec.again, unless
// something changed.
func TestJustRebuilt(t *testing.T) {
	t.Parallel()
	now := time.Now()
	type given struct {
		run      *v1beta1.RecoveryRun
		last     *v1beta1.RebuiltCluster
		previous *v1beta1.Incarnation
		commit   string
		digest   string
	}
	for name, test := range map[string]struct {
		change  func(*given)
		refused bool
	}{
		"the same a moment ago":                {change: func(*given) {}, refused: true},
		"on request":                           {change: func(g *given) { g.run.Spec.Rebuild.Again = true }},
		"another commit":                       {change: func(g *given) { g.commit, g.digest = "b", "new" }},
		"another commit, the same manifests":   {change: func(g *given) { g.commit = "b" }, refused: true},
		"a changed plan":                       {change: func(g *given) { g.run.Status.Pinned.Plan.Cluster.Path = "other" }},
		"other teardown rules":                 {change: func(g *given) { g.run.Status.Pinned.Plan.Teardown.Policy = v1beta1.TeardownNeedsApproval }, refused: true},
		"a renamed plan":                       {change: func(g *given) { g.run.Status.Pinned.PlanUID, g.run.Status.Pinned.PlanGeneration = "new", 7 }, refused: true},
		"another cluster since":                {change: func(g *given) { g.previous.UID = "other" }},
		"the cluster does not answer":          {change: func(g *given) { g.previous.KubeSystemUID = "" }},
		"the cluster is gone":                  {change: func(g *given) { g.previous = nil }},
		"an hour ago":                          {change: func(g *given) { g.last.At = metav1.NewTime(now.Add(-momentAgo)) }},
		"never":                                {change: func(g *given) { g.last = nil }},
		"a teardown":                           {change: func(g *given) { g.run.Spec.Operation = v1beta1.OperationTeardown }},
		"a timetable after a user":             {change: func(g *given) { g.run.Spec.Schedule = &v1beta1.ScheduledTime{} }, refused: true},
		"a timetable that rebuilds every hour": {change: func(g *given) { g.run.Spec.Schedule, g.last.Scheduled = &v1beta1.ScheduledTime{}, true }},
	} {
		g := given{
			run:      aRequest("second", "2", v1beta1.OperationRebuild),
			last:     &v1beta1.RebuiltCluster{Commit: "a", Digest: "old", PlanDigest: PlanDigest(v1beta1.RecoveryPlanSpec{}), At: metav1.NewTime(now.Add(-time.Minute))},
			previous: &v1beta1.Incarnation{Name: "dev", UID: "c", KubeSystemUID: "k"}, commit: "a", digest: "old",
		}
		g.run.Status.Pinned = &v1beta1.PinnedInputs{PlanGeneration: 1}
		test.change(&g)
		record := v1beta1.ClusterRecordSpec{Incarnation: v1beta1.KnownIncarnation{UID: "c", Rebuilt: g.last}}
		if fault := JustRebuilt(g.run, record, g.previous, g.commit, g.digest, now); (fault != nil) != test.refused {
			t.Errorf("%s: %v", name, fault)
		}
	}
}

// TestJudgeExpectation checks that a run deletes only the Cluster that its request names.
func TestJudgeExpectation(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		expected, found types.UID
		reason          string
	}{
		{"old", "old", ""},
		{"old", "", ""},
		{"", "", ""},
		{"old", "new", v1beta1.ReasonOvertaken},
		{"", "new", v1beta1.ReasonClusterExists},
	} {
		run := aRequest("run", "1", v1beta1.OperationRebuild)
		run.Spec.Expect.ClusterUID, run.Spec.Rebuild.Again = test.expected, true
		run.Status.Pinned = &v1beta1.PinnedInputs{}
		got := ""
		if fault := JudgeExpectation(run, test.found); fault != nil {
			got = fault.Reason
		}
		if got != test.reason {
			t.Errorf("expected %q, found %q: reason %q, want %q", test.expected, test.found, got, test.reason)
		}
	}
}
