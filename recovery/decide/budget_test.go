package decide

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

func perHour(n int32) *int32 { return &n }

func maxDown(s string) *intstr.IntOrString { v := intstr.Parse(s); return &v }

func budgetOf(spec v1beta1.TeardownBudgetSpec, slots ...v1beta1.TeardownSlot) *v1beta1.TeardownBudget {
	b := &v1beta1.TeardownBudget{Namespace: "fleet", Name: "nightly", Generation: 3, Spec: spec}
	b.Status.Slots = slots
	return b
}

// slotOf returns a slot for a run that deletes the cluster with the same name.
func slotOf(name string, deleted ...time.Time) v1beta1.TeardownSlot {
	s := v1beta1.TeardownSlot{Run: name, UID: types.UID(name), Cluster: name}
	if len(deleted) > 0 {
		s.DeletedAt = recovery.Micro(deleted[0])
	}
	return s
}

func over(s v1beta1.TeardownSlot) v1beta1.TeardownSlot { s.Finished = true; return s }

// ranTo returns the run of a slot.
func ranTo(name string, deleted, finished bool) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{Name: name, UID: types.UID(name)}
	run.Status.Pinned = &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: name}}}
	run.Status.Previous = &v1beta1.Incarnation{Name: name, UID: "c"}
	if deleted {
		run.Status.Deletion.RequestedAt = recovery.Micro(t0)
	}
	if finished {
		run.Status.FinishedAt = recovery.Micro(t0)
	}
	return run
}

func factsOf(clusters map[string]bool, runs ...*v1beta1.RecoveryRun) consent.BudgetFacts {
	f := consent.BudgetFacts{Clusters: clusters, Runs: map[types.UID]*v1beta1.RecoveryRun{}}
	for _, run := range runs {
		f.Runs[run.UID] = run
	}
	return f
}

// TestSlotsAreReleased checks that a budget drops slots once they no longer limit anything, and
// not before.
func TestSlotsAreReleased(t *testing.T) {
	minute := func(n int) time.Time { return t0.Add(time.Duration(n) * time.Minute) }
	for name, test := range map[string]struct {
		slot v1beta1.TeardownSlot
		run  *v1beta1.RecoveryRun
		now  time.Time
		kept bool
		hour int32
		down int32
	}{
		"about to delete":                {slotOf("a"), ranTo("a", false, false), minute(300), true, 1, 1},
		"deleted, under way":             {slotOf("a"), ranTo("a", true, false), minute(59), true, 1, 1},
		"deleted long ago, under way":    {slotOf("a"), ranTo("a", true, false), minute(60), true, 0, 1},
		"deleted and finished":           {slotOf("a"), ranTo("a", true, true), minute(59), true, 1, 0},
		"an hour after":                  {slotOf("a"), ranTo("a", true, true), minute(60), false, 0, 0},
		"never deleted":                  {slotOf("a"), ranTo("a", false, true), minute(1), false, 0, 0},
		"run gone, deletion known":       {slotOf("a", minute(30)), nil, minute(89), true, 1, 0},
		"run gone, deletion not known":   {slotOf("a"), nil, minute(59), true, 1, 0},
		"run gone for an hour":           {slotOf("a", t0), nil, minute(60), false, 0, 0},
		"finished is not looked up":      {over(slotOf("a", t0)), nil, minute(59), true, 1, 0},
		"finished, an hour after":        {over(slotOf("a", t0)), nil, minute(60), false, 0, 0},
		"edited: finished, nothing else": {over(slotOf("a")), nil, minute(1), false, 0, 0},
	} {
		facts := factsOf(map[string]bool{"a": false, "b": false})
		if test.run != nil {
			facts = factsOf(facts.Clusters, test.run)
		}
		b := budgetOf(v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}, test.slot)
		s := consent.CountBudget(b, facts, test.now)
		counted := strings.HasPrefix(s.Conditions[0].Message, fmt.Sprintf("%d deletion", test.hour))
		if (len(s.Slots) == 1) != test.kept || !counted || s.Down != test.down || s.Clusters != 2 || s.ObservedGeneration != 3 {
			t.Errorf("%s: %+v", name, s)
		}
		if !meta.IsStatusConditionTrue(s.Conditions, v1beta1.ConditionReady) {
			t.Errorf("%s: conditions %+v", name, s.Conditions)
		}
		if len(b.Status.Slots) != 1 || b.Status.Slots[0].Finished != test.slot.Finished {
			t.Errorf("%s: the budget that was read changed: %+v", name, b.Status)
		}
	}
}

func TestWeighBudget(t *testing.T) {
	up := map[string]bool{"a": false, "b": false, "c": false, "d": false}
	one := map[string]bool{"a": false, "b": false, "c": false, "d": true}
	now := t0.Add(10 * time.Minute)
	deleted := func(name string, minutes int) v1beta1.TeardownSlot {
		return over(slotOf(name, t0.Add(time.Duration(minutes)*time.Minute)))
	}
	for name, test := range map[string]struct {
		spec  v1beta1.TeardownBudgetSpec
		slots []v1beta1.TeardownSlot
		facts consent.BudgetFacts
		full  string // empty when there is a slot
		free  time.Time
	}{
		"none deleted":          {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}, facts: factsOf(up)},
		"freeze":                {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(0)}, facts: factsOf(up), full: "it allows no deletions"},
		"hour used up":          {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(2)}, slots: []v1beta1.TeardownSlot{deleted("c", 5), deleted("b", 1)}, facts: factsOf(up), full: "2 clusters were deleted in the last hour or are about to be (limit 2)", free: t0.Add(61 * time.Minute)},
		"limit was lowered":     {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}, slots: []v1beta1.TeardownSlot{deleted("c", 5), deleted("b", 1)}, facts: factsOf(up), full: "2 clusters", free: t0.Add(65 * time.Minute)},
		"one is about to be":    {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}, slots: []v1beta1.TeardownSlot{slotOf("b")}, facts: factsOf(up, ranTo("b", false, false)), full: "1 clusters"},
		"room within the hour":  {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(2)}, slots: []v1beta1.TeardownSlot{deleted("b", 1)}, facts: factsOf(up)},
		"none down":             {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, facts: factsOf(up)},
		"one down":              {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, facts: factsOf(one), full: "at most 1 of 4 clusters may be down; down or about to be: d"},
		"its own is down":       {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, facts: factsOf(map[string]bool{"a": true, "b": false})},
		"half":                  {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("50%")}, facts: factsOf(one)},
		"a third, rounded down": {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("33%")}, facts: factsOf(one), full: "at most 33% of 4 clusters may be down (1); down or about to be: d"},
		"a fifth is none":       {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("20%")}, facts: factsOf(up), full: "at most 20% of 4 clusters may be down (0)"},
		"about to go down":      {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, slots: []v1beta1.TeardownSlot{slotOf("b")}, facts: factsOf(up, ranTo("b", false, false)), full: "down or about to be: b"},
		"rebuilt, not finished": {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, slots: []v1beta1.TeardownSlot{slotOf("b")}, facts: factsOf(up, ranTo("b", true, false)), full: "down or about to be: b"},
		"rebuilt and finished":  {spec: v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")}, slots: []v1beta1.TeardownSlot{slotOf("b")}, facts: factsOf(up, ranTo("b", true, true))},
		"failed before":         {spec: v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1), MaxDown: maxDown("1")}, slots: []v1beta1.TeardownSlot{slotOf("b")}, facts: factsOf(up, ranTo("b", false, true))},
	} {
		b := budgetOf(test.spec, test.slots...)
		w := consent.WeighBudget(b, ranTo("a", false, false), test.facts, now)
		if w.Mine || (w.Full == "") != (test.full == "") || !strings.Contains(w.Full, test.full) || !w.FreeAt.Equal(test.free) {
			t.Errorf("%s: %q, free at %s; want %q, %s", name, w.Full, w.FreeAt, test.full, test.free)
		}
	}
	many := budgetOf(v1beta1.TeardownBudgetSpec{MaxDown: maxDown("10000")})
	facts := factsOf(up)
	for i := range consent.MaxSlots {
		many.Status.Slots = append(many.Status.Slots, over(slotOf(fmt.Sprint("r", i), t0)))
	}
	if w := consent.WeighBudget(many, ranTo("a", false, false), facts, now); !strings.Contains(w.Full, "slots, which is the maximum") {
		t.Errorf("%d slots: %q", consent.MaxSlots, w.Full)
	}
}

// TestBudgetOfAFailback checks that neither the cluster that a failback creates nor the one that it
// deletes counts as down. The slot is for the deleted one, which is not that of the run's plan.
func TestBudgetOfAFailback(t *testing.T) {
	back := ranTo("a", false, false)
	asFailover(back, recovery.Side{Cluster: "b"}, recovery.Side{Cluster: "a"})
	b := budgetOf(v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")})
	if w := consent.WeighBudget(b, back, factsOf(map[string]bool{"a": true, "b": false}), t0); w.Full != "" {
		t.Errorf("the cluster that is down cannot be brought back: %q", w.Full)
	}
	if w := consent.WeighBudget(b, back, factsOf(map[string]bool{"a": true, "b": false, "c": true}), t0); !strings.Contains(w.Full, "down or about to be: c") {
		t.Errorf("a third one is down: %q", w.Full)
	}
	if consent.RecordSlot(b, back); b.Status.Slots[0].Cluster != "b" {
		t.Errorf("the slot is for %s", b.Status.Slots[0].Cluster)
	}
}

// TestOneSlotPerRun checks that a run gets only one slot, however often it asks.
func TestOneSlotPerRun(t *testing.T) {
	b, run := budgetOf(v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}), ranTo("a", false, false)
	for range 2 {
		consent.RecordSlot(b, run)
	}
	want := []v1beta1.TeardownSlot{slotOf("a")}
	if diff := cmp.Diff(want, b.Status.Slots); diff != "" {
		t.Errorf("%s, %+v", diff, b.Status)
	}
	if w := consent.WeighBudget(b, run, factsOf(nil, run), t0); !w.Mine || w.Full != "" {
		t.Errorf("%+v", w)
	}
}

// TestSlotIsCheckedAgain checks that a run with a slot does not delete its cluster if others failed
// since. Of two runs with slots, the first continues.
func TestSlotIsCheckedAgain(t *testing.T) {
	first, second := ranTo("a", false, false), ranTo("b", false, false)
	b := budgetOf(v1beta1.TeardownBudgetSpec{MaxDown: maxDown("2")}, slotOf("a"), slotOf("b"))
	for name, test := range map[string]struct {
		run  *v1beta1.RecoveryRun
		down map[string]bool
		full string
	}{
		"the first, as before":      {first, map[string]bool{"a": false, "b": false, "c": false, "d": false}, ""},
		"the second, as before":     {second, map[string]bool{"a": false, "b": false, "c": false, "d": false}, ""},
		"the first, one failed":     {first, map[string]bool{"a": false, "b": false, "c": true, "d": false}, ""},
		"the second, one failed":    {second, map[string]bool{"a": false, "b": false, "c": true, "d": false}, "down or about to be: a, c"},
		"the first, two failed":     {first, map[string]bool{"a": false, "b": false, "c": true, "d": true}, "down or about to be: c, d"},
		"the first, the second too": {first, map[string]bool{"a": false, "b": true, "c": true, "d": false}, "down or about to be: b, c"},
	} {
		w := consent.WeighBudget(b, test.run, factsOf(test.down, first, second), t0)
		if !w.Mine || (w.Full == "") != (test.full == "") || !strings.Contains(w.Full, test.full) {
			t.Errorf("%s: %+v, want %q", name, w, test.full)
		}
	}
}

// TestDeadClusterUnderABudget checks that a dead cluster can be replaced although too many clusters
// are down, but only if the run takes it for dead and it does not work.
func TestDeadClusterUnderABudget(t *testing.T) {
	b := budgetOf(v1beta1.TeardownBudgetSpec{MaxDown: maxDown("1")})
	for name, test := range map[string]struct {
		dead, ungraceful, allowed bool
	}{
		"dead": {true, true, true}, "down, but taken for alive": {true, false, false}, "works": {false, true, false},
	} {
		run := ranTo("a", false, false)
		if test.ungraceful {
			run.Spec.Expect.State = v1beta1.ExpectUnreachable
		}
		if w := consent.WeighBudget(b, run, factsOf(map[string]bool{"a": test.dead, "b": true}), t0); (w.Full == "") != test.allowed {
			t.Errorf("%s: %q", name, w.Full)
		}
	}
}

func TestBudgetSelects(t *testing.T) {
	dev := metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	broken := metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Like"}}}
	for name, test := range map[string]struct {
		spec    v1beta1.TeardownBudgetSpec
		selects bool
		fault   string
	}{
		"by label":           {v1beta1.TeardownBudgetSpec{PlanSelector: dev, MaxPerHour: perHour(1)}, true, ""},
		"all":                {v1beta1.TeardownBudgetSpec{MaxPerHour: perHour(1)}, true, ""},
		"others":             {v1beta1.TeardownBudgetSpec{PlanSelector: metav1.LabelSelector{MatchLabels: map[string]string{"tier": "prod"}}}, false, ""},
		"broken selector":    {v1beta1.TeardownBudgetSpec{PlanSelector: broken, MaxPerHour: perHour(1)}, false, "spec.planSelector"},
		"no limit":           {v1beta1.TeardownBudgetSpec{PlanSelector: dev}, true, "neither"},
		"no number":          {v1beta1.TeardownBudgetSpec{MaxDown: maxDown("some")}, true, `spec.maxDown "some"`},
		"negative":           {v1beta1.TeardownBudgetSpec{MaxDown: maxDown("-1")}, true, "spec.maxDown"},
		"negative in part":   {v1beta1.TeardownBudgetSpec{MaxDown: maxDown("-5%")}, true, "spec.maxDown"},
		"none in percent":    {v1beta1.TeardownBudgetSpec{MaxDown: maxDown("0%")}, true, ""},
		"number in a string": {v1beta1.TeardownBudgetSpec{MaxDown: &intstr.IntOrString{Type: intstr.String, StrVal: "3"}}, true, "spec.maxDown"},
	} {
		selects, fault := consent.BudgetSelects(budgetOf(test.spec), map[string]string{"tier": "dev"})
		if selects != test.selects || (fault != nil) != (test.fault != "") || fault != nil && (fault.Reason != "BudgetInvalid" || !strings.Contains(fault.Message, test.fault)) {
			t.Errorf("%s: %t, %+v", name, selects, fault)
		}
	}
	if selects, _ := consent.BudgetSelects(budgetOf(v1beta1.TeardownBudgetSpec{PlanSelector: dev, MaxPerHour: perHour(1)}), nil, map[string]string{"tier": "dev"}); !selects {
		t.Error("a budget for another plan of the cluster does not count")
	}
}
