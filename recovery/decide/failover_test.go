package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// TestOutgoing checks which plan is fenced for each active-cluster record, and which runs complete, undo
// or conflict with an open transition.
func TestOutgoing(t *testing.T) {
	for name, test := range map[string]struct {
		record   *v1beta1.ActiveRole
		to       string
		from     string
		refused  string // a part of the message
		rebuilds bool   // whether the primary plan may be rebuilt
	}{
		"nothing ever took over":          {to: "b", from: "a", rebuilds: true},
		"to itself":                       {to: "a", refused: "is already active", rebuilds: true},
		"b is active, back to a":          {record: role("b", ""), to: "a", from: "b"},
		"b is active, on to c":            {record: role("b", ""), to: "c", from: "b"},
		"b is active, to b":               {record: role("b", ""), to: "b", refused: "is already active"},
		"a is active again":               {record: role("a", ""), to: "b", from: "a", rebuilds: true},
		"open to b, completed":            {record: role("a", "b"), to: "b", from: "a"},
		"open to b, undone":               {record: role("a", "b"), to: "a", from: "b"},
		"open to b, a third one":          {record: role("a", "b"), to: "c", refused: "is unfinished"},
		"a failback that is open, again":  {record: role("b", "a"), to: "a", from: "b"},
		"a failback that is open, undone": {record: role("b", "a"), to: "b", from: "a"},
		"an undoing that is open, again":  {record: role("b", "a"), to: "a", from: "b"},
	} {
		t.Run(name, func(t *testing.T) {
			from, fault := record.Outgoing("a", test.record, test.to)
			if from != test.from || (fault != nil) != (test.refused != "") {
				t.Fatalf("from %q, refused: %v; want %q, %q", from, fault, test.from, test.refused)
			}
			if fault != nil && (fault.Reason != v1beta1.ReasonActiveConflict || !strings.Contains(fault.Message, test.refused)) {
				t.Errorf("refused as %+v, want %q", fault, test.refused)
			}
			if fault := record.ActiveElsewhere("a", test.record); (fault == nil) != test.rebuilds {
				t.Errorf("a rebuild is refused: %v", fault)
			}
		})
	}
}

// TestIdle checks that a cluster is left alone only if an open transition certainly never touched
// it.
func TestIdle(t *testing.T) {
	open := func(change func(*v1beta1.ActiveRole)) *v1beta1.ActiveRole {
		s := role("a", "b")
		s.Pending.Run.UID, s.Pending.Stage = "run-uid", v1beta1.StageBegun
		if change != nil {
			change(s)
		}
		return s
	}
	in := func(phase v1beta1.Phase) *v1beta1.RecoveryRun { return takingOver(phase).Run }
	for name, test := range map[string]struct {
		record *v1beta1.ActiveRole
		opened *v1beta1.RecoveryRun
		want   bool
	}{
		"in its fence":                {open(nil), in(v1beta1.PhaseFence), true},
		"it made a cluster":           {open(nil), in(v1beta1.PhaseWaves), false},
		"it switched":                 {open(nil), in(v1beta1.PhaseSwitch), false},
		"it was about to commit":      {open(nil), in(v1beta1.PhaseCommit), false},
		"it recorded no end":          {open(nil), nil, false},
		"another run":                 {open(func(s *v1beta1.ActiveRole) { s.Pending.Run.UID = "x" }), in(v1beta1.PhaseFence), false},
		"another one was open before": {open(func(s *v1beta1.ActiveRole) { s.Pending.Stage = v1beta1.StageTouched }), in(v1beta1.PhaseFence), false},
		"the other way":               {open(func(s *v1beta1.ActiveRole) { s.Pending.Plan = "a" }), in(v1beta1.PhaseFence), false},
		"nothing is open":             {open(func(s *v1beta1.ActiveRole) { s.Pending.Plan = "" }), in(v1beta1.PhaseFence), false},
	} {
		if run := test.opened; run != nil {
			run.Status.Failure = &v1beta1.Failure{}
			record.AddResult(&v1beta1.ClusterRecordSpec{Active: test.record}, "a", run)
		}
		if got := record.Idle(test.record, "b"); got != test.want {
			t.Errorf("%s: %t, want %t", name, got, test.want)
		}
	}
}

// TestInvolves checks that a failover works with both of its plans from the start.
func TestInvolves(t *testing.T) {
	started := takingOver(v1beta1.PhaseFence).Run
	requested := &v1beta1.RecoveryRun{Spec: started.Spec}
	for plan, want := range map[string]bool{"a": true, "b": true, "c": false} {
		if failover.Involves(started, plan) != want || failover.Involves(requested, plan) != want {
			t.Errorf("plan %s: want %t", plan, want)
		}
	}
}

// TestBound checks that a cluster that is active for another primary plan is neither fenced nor
// made to take over.
func TestBound(t *testing.T) {
	for name, test := range map[string]struct {
		records map[string]*v1beta1.ActiveRole
		bound   bool
	}{
		"no failover yet":                  {map[string]*v1beta1.ActiveRole{"c": nil}, false},
		"it is active for another":         {map[string]*v1beta1.ActiveRole{"c": role("b", "")}, true},
		"it is about to":                   {map[string]*v1beta1.ActiveRole{"c": role("c", "b")}, true},
		"it may still be fenced there":     {map[string]*v1beta1.ActiveRole{"c": role("b", "c")}, true},
		"others are active for others":     {map[string]*v1beta1.ActiveRole{"c": role("d", "c"), "d": role("d", "")}, false},
		"it is active itself, as recorded": {map[string]*v1beta1.ActiveRole{"b": role("b", "")}, true},
	} {
		if fault := record.Bound("b", test.records); (fault != nil) != test.bound {
			t.Errorf("%s: %v", name, fault)
		}
	}
}

// TestAllLocks checks that all of several locks have to be held, and that the worst one decides.
func TestAllLocks(t *testing.T) {
	mine, free, taken := recovery.Lock{State: recovery.LockMine}, recovery.Lock{State: recovery.LockFree}, recovery.Lock{State: recovery.LockTaken, Holder: "other"}
	for name, test := range map[string]struct {
		locks []recovery.Lock
		want  recovery.Lock
	}{
		"none":         {nil, recovery.Lock{}},
		"all mine":     {[]recovery.Lock{mine, mine}, recovery.Lock{State: recovery.LockMine, Held: true}},
		"one is free":  {[]recovery.Lock{mine, free}, recovery.Lock{State: recovery.LockFree, Held: true}},
		"one is taken": {[]recovery.Lock{free, taken, mine}, recovery.Lock{State: recovery.LockTaken, Holder: "other", Held: true}},
		"none held":    {[]recovery.Lock{taken, free}, recovery.Lock{State: recovery.LockTaken, Holder: "other"}},
	} {
		if got := failover.AllLocks(test.locks); got != test.want {
			t.Errorf("%s: %+v, want %+v", name, got, test.want)
		}
	}
}

// takingOver returns a failover in its Fence phase, from plan a with cluster dev to plan b with
// cluster spare.
func takingOver(phase v1beta1.Phase, changes ...func(*recovery.Observation)) recovery.Observation {
	run := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "run", UID: "run-uid", Generation: 1, Finalizers: []string{keys.FinalizerRun}}
	run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "a"}, Operation: v1beta1.OperationFailover, Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "b"}}}
	plan := func(name, cluster string) *v1beta1.RecoveryPlan {
		return &v1beta1.RecoveryPlan{Name: name, UID: types.UID(name), Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: cluster}}}
	}
	primary := plan("a", "dev")
	primary.Spec.Failover = &v1beta1.PlanFailover{
		Fence:  v1beta1.FencePolicy{Method: v1beta1.FenceDeleteAfterHook, Hook: &v1beta1.Hook{URL: "https://off"}, Timeout: v1beta1.Duration{Duration: 10 * time.Minute}},
		Switch: []v1beta1.SwitchHook{{Name: "dns"}, {Name: "lb"}},
	}
	recovery.RecordStart(run, primary, t0)
	failover.RecordSides(run, primary, recovery.Sides{From: primary, To: plan("b", "spare")}, nil)
	run.Spec.Expect.ClusterUID = "old"
	run.Status.Previous = &v1beta1.Incarnation{Name: "dev", UID: "old"}
	run.Status.Target = &v1beta1.Incarnation{Name: "spare", UID: "new", KubeSystemUID: "system"}
	for recovery.Current(run) != nil && recovery.Current(run).Name != phase {
		recovery.RecordAdvance(run, "", t0)
	}
	o := recovery.Observation{Now: t0.Add(time.Minute), Run: run, Claimed: 1, Lock: recovery.Lock{State: recovery.LockMine}, Jobs: rendered(), Cluster: alive("new")}
	if phase == v1beta1.PhaseFence {
		o.Cluster = alive("old")
	}
	for _, change := range changes {
		change(&o)
	}
	return o
}

// inFailover changes the record of the failover.
func inFailover(change func(*v1beta1.FailoverRecord)) func(*recovery.Observation) {
	return func(o *recovery.Observation) { change(o.Run.Status.Failover) }
}

// inPolicy changes the pinned spec.failover.
func inPolicy(change func(*v1beta1.PlanFailover)) func(*recovery.Observation) {
	return func(o *recovery.Observation) { change(o.Run.Status.Pinned.FromPlan.Failover) }
}

// called records calls of hooks with an outcome.
func called(outcome v1beta1.CallOutcome, message string, names ...string) func(*recovery.Observation) {
	return func(o *recovery.Observation) {
		for _, name := range names {
			record := v1beta1.CallRecord{Step: v1beta1.CallFence, Name: name, StartedAt: *recovery.Micro(t0), Outcome: outcome, Message: message}
			if strings.HasPrefix(name, "switch-") {
				record.Step = v1beta1.CallSwitch
			}
			o.Run.Status.Calls = append(o.Run.Status.Calls, record)
		}
	}
}

func answered(names ...string) func(*recovery.Observation) {
	return called(v1beta1.CallDone, "200 OK", names...)
}

func epoch(o *recovery.Observation) { failover.RecordStarted(o.Run, t0) }

func refusedHook(o *recovery.Observation) {
	o.Jobs[recovery.JobCall] = recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("HookFailed", "answers 403")}
}

func asked(o *recovery.Observation) { failover.RecordAskUnfenced(o.Run, "the hook answers 403", t0) }

func sent(name string) func(*recovery.Observation) { return called("", "", name) }

func at(d time.Duration) func(*recovery.Observation) {
	return func(o *recovery.Observation) { o.Now = t0.Add(d) }
}

// yes adds an approval that lets the run continue without a fence.
func yes(change func(*v1beta1.RunApproval)) func(*recovery.Observation) {
	return func(o *recovery.Observation) {
		digest := o.Run.Status.Failover.WaiverDigest
		a := v1beta1.RunApproval{Spec: v1beta1.RunApprovalSpec{Digest: digest, ApprovedBy: "ada", Reason: "unplugged", Unfenced: true}}
		if change != nil {
			change(&a)
		}
		o.Approvals = append(o.Approvals, a)
	}
}

// TestDecideFailover covers fence, switch and commit.
func TestDecideFailover(t *testing.T) {
	deleting := func(o *recovery.Observation) {
		o.Run.Status.Deletion.RequestedAt = recovery.Micro(t0)
		o.Cluster.DeletingSince = t0
	}
	secondPerson := func(o *recovery.Observation) {
		o.Run.Spec.RequestedBy = "ada"
		o.Run.Status.Pinned.FromPlan.Teardown.Policy = v1beta1.TeardownNeedsApproval
		asked(o)
	}
	graceful := func(o *recovery.Observation) { o.Run.Spec.Expect.State = v1beta1.ExpectAlive }
	held := func(o *recovery.Observation) {
		o.Holds = []v1beta1.Hold{{Spec: v1beta1.HoldSpec{Until: new(metav1.NewTime(t0.Add(time.Hour)))}}}
	}
	full := func(o *recovery.Observation) {
		o.Budgets = []recovery.Budget{{Budget: &v1beta1.TeardownBudget{Name: "b"}, Full: "1 of 1 is taken"}}
	}
	longFence := inPolicy(func(p *v1beta1.PlanFailover) { p.Fence.Timeout.Duration = time.Hour })
	paused := func(o *recovery.Observation) { // for three days, and no hook has stopped the cluster
		o.Run.Status.Pinned.FromPlan.Failover.Fence.Method = v1beta1.FenceDelete
		recovery.Current(o.Run).Paused = &metav1.Duration{Duration: 72 * time.Hour}
		o.Now = t0.Add(72 * time.Hour)
	}
	no := yes(func(a *v1beta1.RunApproval) { a.Spec.Rejected = true })
	byHook := inPolicy(func(p *v1beta1.PlanFailover) { p.Fence.Method = v1beta1.FenceHook })
	calling := func(o *recovery.Observation) { o.Jobs[recovery.JobCall] = recovery.Work{State: recovery.WorkRunning} }
	lives := func(since time.Duration) func(*recovery.Observation) {
		return func(o *recovery.Observation) { o.Revived = recovery.Revived{Why: "it answers", Since: t0.Add(since)} }
	}
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"it may live again":               {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(time.Hour-time.Second)), recovery.Wait, "to prove that it is alive again"},
		"it lives again":                  {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(0)), recovery.Fail, "undo it (refloat failover back a)"},
		"it lives, a hook is on its way":  {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(0), calling), recovery.Wait, "a decision, because Cluster dev could not be fenced"},
		"it lives, the hook has answered": {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(0), func(o *recovery.Observation) { o.Jobs[recovery.JobCall] = recovery.Work{State: recovery.WorkReady} }), records(recovery.JobCall), ""},
		"it only answers":                 {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), func(o *recovery.Observation) { o.Revived.Why = "0 of 1 nodes" }), recovery.Wait, "0 of 1 nodes"},
		"it lives, a user knows":          {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(0), yes(nil)), recovery.TakeApproval, ""},
		"it lives, the hook was told":     {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), asked, at(time.Hour), lives(0)), recovery.RecordDelete, ""},
		"it lives, its deletion was sent": {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, deleting, at(time.Hour), lives(0)), starts(recovery.JobCall), ""},
		"it lived when the run began": {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), asked, at(time.Hour), lives(0), func(o *recovery.Observation) {
			o.Run.Status.Previous.KubeSystemUID = "system"
		}), starts(recovery.JobCall), ""},
		"the epoch comes first":         {takingOver(v1beta1.PhaseFence), recovery.RaiseEpoch, ""},
		"renders differently, may work": {takingOver(v1beta1.PhaseFence, graceful, differently), recovery.Fail, "renders differently"},
		"renders differently, dead":     {takingOver(v1beta1.PhaseFence, differently), records(recovery.JobRender), ""},
		"not without a render":          {takingOver(v1beta1.PhaseFence, func(o *recovery.Observation) { o.Jobs[recovery.JobRender] = recovery.Work{} }), starts(recovery.JobRender), ""},
		"then the hook is recorded":     {takingOver(v1beta1.PhaseFence, epoch), recovery.RecordCall, ""},
		"and called":                    {takingOver(v1beta1.PhaseFence, epoch, sent("fence")), starts(recovery.JobCall), ""},
		"its answer is kept":            {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), func(o *recovery.Observation) { o.Jobs[recovery.JobCall] = recovery.Work{State: recovery.WorkReady} }), records(recovery.JobCall), ""},
		"a refusal is a question":       {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook), recovery.AskUnfenced, "answers 403"},
		"then the Cluster goes":         {takingOver(v1beta1.PhaseFence, epoch, answered("fence")), recovery.RecordDelete, ""},
		"and the fence waits for it":    {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), deleting), recovery.Wait, "Cluster API to delete"},
		"too long is a question":        {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), deleting, at(10*time.Minute)), recovery.AskUnfenced, "within 10m"},
		"an error for too long is one":  {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), at(11*time.Minute)), recovery.RecordDelete, ""},
		"the question waits":            {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked), recovery.Wait, "refloat run approve run -n fleet --unfenced"},
		"the fence continues meanwhile": {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), asked, at(time.Hour)), recovery.RecordDelete, ""},
		"and may end it":                {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), asked, func(o *recovery.Observation) { o.Cluster = recovery.Cluster{} }), recovery.Advance, "deleted"},
		"too long before the epoch": {takingOver(v1beta1.PhaseFence, at(10*time.Minute), func(o *recovery.Observation) {
			o.Jobs[recovery.JobRender] = recovery.Work{State: recovery.WorkBackoff, Waiting: "no route", RetryAt: t0.Add(11 * time.Minute)}
		}), recovery.Fail, "did not end within 10m"},
		"no yes counts before the epoch": {takingOver(v1beta1.PhaseFence, asked, yes(nil), func(o *recovery.Observation) {
			o.Jobs[recovery.JobRender] = recovery.Work{State: recovery.WorkRunning}
		}), recovery.Wait, "to be rendered again"},
		"a yes":                     {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, yes(nil)), recovery.TakeApproval, ""},
		"a no":                      {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, no), recovery.Wait, "it is a rejection"},
		"a plain yes":               {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, yes(func(a *v1beta1.RunApproval) { a.Spec.Unfenced = false })), recovery.Wait, "it was given without --unfenced"},
		"a yes to another action":   {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, yes(func(a *v1beta1.RunApproval) { a.Spec.Digest = "x" })), recovery.Wait, "it does not match"},
		"a yes for another cluster": {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, yes(nil), otherPrevious, asked), recovery.Wait, "it does not match"},
		"a late yes":                {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, asked, yes(func(a *v1beta1.RunApproval) { a.Spec.ExpiresAt = &metav1.Time{Time: t0} })), recovery.Wait, "expired"},
		"a yes to oneself":          {takingOver(v1beta1.PhaseFence, epoch, sent("fence"), refusedHook, secondPerson, yes(nil)), recovery.Wait, "ada requested the run"},
		"nothing to delete":         {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), func(o *recovery.Observation) { o.Run.Status.Previous, o.Cluster = nil, recovery.Cluster{} }), recovery.Advance, "answered 200 OK"},
		"a hook alone":              {takingOver(v1beta1.PhaseFence, epoch, byHook, answered("fence")), recovery.Advance, "answered 200 OK"},
		"a hold keeps no dead one": {takingOver(v1beta1.PhaseFence, func(o *recovery.Observation) {
			o.Holds = []v1beta1.Hold{{Spec: v1beta1.HoldSpec{Until: new(metav1.NewTime(t0.Add(time.Hour)))}}}
		}), recovery.RaiseEpoch, ""},
		"a hold comes too late for a fence that began":   {takingOver(v1beta1.PhaseFence, graceful, epoch, answered("fence"), held), recovery.RecordDelete, ""},
		"a hold comes before the epoch":                  {takingOver(v1beta1.PhaseFence, graceful, held), recovery.Fail, "protects cluster dev"},
		"a budget comes too late for a fence that began": {takingOver(v1beta1.PhaseFence, graceful, epoch, answered("fence"), full), recovery.RecordDelete, ""},
		"a budget comes before the epoch":                {takingOver(v1beta1.PhaseFence, graceful, full), recovery.Wait, "a slot"},
		"a loss is not listed again after the hook":      {takingOver(v1beta1.PhaseFence, graceful, epoch, answered("fence"), longFence, at(20*time.Minute)), recovery.RecordDelete, ""},
		"a loss is listed again after a pause":           {takingOver(v1beta1.PhaseFence, graceful, epoch, paused), starts(teardown.JobRecheck), ""},
		"a loss is listed again before the epoch":        {takingOver(v1beta1.PhaseFence, graceful, longFence, at(20*time.Minute)), starts(teardown.JobRecheck), ""},
		"cancelled after the epoch":                      {takingOver(v1beta1.PhaseFence, epoch, func(o *recovery.Observation) { o.Run.Spec.Cancel = &v1beta1.Cancellation{Reason: "no"} }), recovery.Fail, "undo it (refloat failover back a)"},
		"another cluster of the name":                    {takingOver(v1beta1.PhaseFence, epoch, answered("fence"), func(o *recovery.Observation) { o.Cluster = alive("third") }), recovery.Fail, "third"},
		"the first switch hook":                          {takingOver(v1beta1.PhaseSwitch), recovery.RecordCall, ""},
		"the second":                                     {takingOver(v1beta1.PhaseSwitch, answered("switch-dns"), sent("switch-lb")), starts(recovery.JobCall), ""},
		"a switch hook fails":                            {takingOver(v1beta1.PhaseSwitch, sent("switch-dns"), refusedHook), records(recovery.JobCall), ""},
		"that ends the run":                              {takingOver(v1beta1.PhaseSwitch, called(v1beta1.CallRefused, "answers 403", "switch-dns")), recovery.Fail, "start the failover again"},
		"all have answered":                              {takingOver(v1beta1.PhaseSwitch, answered("switch-dns", "switch-lb")), recovery.Advance, ""},
		"the new side is gone":                           {takingOver(v1beta1.PhaseSwitch, func(o *recovery.Observation) { o.Cluster = recovery.Cluster{} }), recovery.Fail, "deleted during the run"},
		"commit at once":                                 {takingOver(v1beta1.PhaseCommit), recovery.CommitActive, ""},
		"a late commit":                                  {takingOver(v1beta1.PhaseCommit, at(9*24*time.Hour)), recovery.CommitActive, ""},
		"an edited status":                               {takingOver(v1beta1.PhaseCommit, func(o *recovery.Observation) { o.Run.Status.Failover = nil }), recovery.Fail, "its status was edited"},
	} {
		t.Run(name, func(t *testing.T) {
			d := Next(test.o)
			text := d.Waiting + d.Message
			if d.Failure != nil {
				text += d.Failure.Message
			}
			if step(d) != test.want || !strings.Contains(text+".", test.says) {
				t.Errorf("%s %q, want %s that says %q", d.Action, text, test.want, test.says)
			}
		})
	}
}

// TestSequenceOfFailover checks that a standby is only verified, and that a plan without hooks has
// no Switch phase.
func TestSequenceOfFailover(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*recovery.Observation)
		want   []v1beta1.Phase
	}{
		"elsewhere": {func(*recovery.Observation) {}, []v1beta1.Phase{"Preflight", "Fence", "Provision", "Bootstrap", "Waves", "Verify", "Switch", "Commit"}},
		"a standby": {inFailover(func(f *v1beta1.FailoverRecord) { f.Standby = true }), []v1beta1.Phase{"Preflight", "Fence", "Verify", "Switch", "Commit"}},
		"no hooks": {func(o *recovery.Observation) {
			o.Run.Status.Pinned.FromPlan.Failover.Switch, o.Run.Status.Failover.Standby = nil, true
		}, []v1beta1.Phase{"Preflight", "Fence", "Verify", "Commit"}},
		"approval": {func(o *recovery.Observation) {
			o.Run.Status.Failover.Standby, o.Run.Status.Pinned.FromPlan.Teardown.Policy = true, v1beta1.TeardownNeedsApproval
		}, []v1beta1.Phase{"Preflight", "Approval", "Fence", "Verify", "Switch", "Commit"}},
	} {
		if got := recovery.Sequence(takingOver(v1beta1.PhasePreflight, test.change).Run); !slices.Equal(got, test.want) {
			t.Errorf("%s: %v, want %v", name, got, test.want)
		}
	}
}

// TestLockedClusters checks that the clusters of all plans are locked, each once and in order.
func TestLockedClusters(t *testing.T) {
	o := takingOver(v1beta1.PhaseFence)
	if got := failover.LockedClusters(o); !slices.Equal(got, []string{"dev", "spare"}) {
		t.Errorf("started: %v", got)
	}
	o.Run.Status.Failover.PrimaryCluster = "zero"
	if got := failover.LockedClusters(o); !slices.Equal(got, []string{"dev", "spare", "zero"}) {
		t.Errorf("a third plan: %v", got)
	}
}

// role returns an active role in which each plan has the name of its cluster.
func role(active, pending string) *v1beta1.ActiveRole {
	return &v1beta1.ActiveRole{
		Plan: active, Cluster: active,
		Pending: v1beta1.PendingFailover{Plan: pending, Cluster: pending},
	}
}

func TestAwaitedRunSleepsUntilItsLimit(t *testing.T) {
	o := takingOver(v1beta1.PhaseFence)
	o.Run.Status.FinishedAt = recovery.Micro(o.Now.Add(-50 * time.Minute))
	o.PlanInformed, o.ResultAwaited, o.Lock = true, true, recovery.Lock{}
	if d := whenFinished(o); d.Again != 10*time.Minute {
		t.Errorf("the decision is %+v", d)
	}
}
