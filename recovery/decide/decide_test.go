package decide

import (
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/rebuild"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

var t0 = time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)

// in returns an observation of a run in a phase, one minute later, with all earlier phases done.
// The zero phase is the time between the last phase and the end.
func in(operation v1beta1.Operation, phase v1beta1.Phase, changes ...func(*recovery.Observation)) recovery.Observation {
	run := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "run", UID: "run-uid", Generation: 1, Finalizers: []string{keys.FinalizerRun}}
	run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: operation}
	plan := &v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}, BootstrapSecrets: []v1beta1.BootstrapSecret{{}}}}
	recovery.RecordStart(run, plan, t0)
	if operation != v1beta1.OperationDrill {
		run.Spec.Expect.ClusterUID = "old"
		run.Status.Previous = &v1beta1.Incarnation{Name: "dev", UID: "old"}
	}
	if operation != v1beta1.OperationTeardown {
		run.Status.Target = &v1beta1.Incarnation{Name: "dev", UID: "new", KubeSystemUID: "system"}
	}
	run.Status.Pinned.Waves = 2
	if operation == drilling { // TestDrainFirst covers what comes before its deletion
		run.Status.Deletion.Drain = &v1beta1.DrainRecord{FinishedAt: recovery.Micro(t0), Outcome: v1beta1.DrainNothing}
	}
	for recovery.Current(run) != nil && recovery.Current(run).Name != phase {
		recovery.RecordAdvance(run, "", t0)
	}
	o := recovery.Observation{Now: t0.Add(time.Minute), Run: run, Claimed: 1, Lock: recovery.Lock{State: recovery.LockMine}, Jobs: rendered()}
	if phase == v1beta1.PhaseTeardown {
		o.Cluster = alive("old")
	} else {
		o.Cluster = alive("new")
	}
	for _, change := range changes {
		change(&o)
	}
	return o
}

func alive(uid string) recovery.Cluster {
	return recovery.Cluster{
		Exists: true, Namespace: "fleet", Name: "dev", UID: types.UID(uid), Kubeconfig: true, Initialized: true,
		Conditions: []metav1.Condition{{Type: clusterv1.ClusterAvailableCondition, Status: metav1.ConditionTrue}}}
}

const (
	rebuilding  = v1beta1.OperationRebuild
	tearingDown = v1beta1.OperationTeardown
	drilling    = v1beta1.OperationDrill
)

type change = func(*recovery.Observation)

func unstarted(o *recovery.Observation) {
	o.Run.Status = v1beta1.RecoveryRunStatus{}
	o.Plan = &v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}}
	consent.Remember(&o.Record, o.Run)
}
func deleted(o *recovery.Observation) { at := metav1.NewTime(t0); o.Run.DeletionTimestamp = &at }
func lock(s recovery.LockState) change {
	return func(o *recovery.Observation) { o.Lock = recovery.Lock{State: s, Holder: "other", Cluster: "spare"} }
}

// work sets the state of every job that does the work of a phase.
func work(w recovery.Work) change {
	return func(o *recovery.Observation) {
		phase := recovery.Current(o.Run)
		switch {
		case phase == nil:
		case phase.Name == v1beta1.PhasePreflight:
			o.Jobs[recovery.JobPreflight] = w
		case phase.Name == v1beta1.PhaseWaves:
			o.Jobs[rebuild.JobApply] = w
		case phase.Name == v1beta1.PhaseVerify:
			o.Jobs[rebuild.JobVerify] = w
		default:
			o.Jobs[teardown.JobSurvey], o.Jobs[teardown.JobBackup], o.Jobs[teardown.JobDrain] = w, w, w
		}
	}
}

func rendered() map[recovery.Job]recovery.Work {
	return map[recovery.Job]recovery.Work{recovery.JobRender: {State: recovery.WorkReady}}
}

// step returns the action of a decision together with its job, for a comparison with an action, starts or records.
func step(d recovery.Decision) recovery.Action { return recovery.Action(d.Step()) }

func starts(job recovery.Job) recovery.Action { return step(job.Start()) }

func records(job recovery.Job) recovery.Action {
	return step(recovery.Decision{Action: recovery.RecordJob, Job: job})
}

func materials(w recovery.Work) change {
	return func(o *recovery.Observation) { o.Jobs[recovery.JobRender] = w }
}
func differently(o *recovery.Observation) { o.Rerendered = true }
func cluster(f func(*recovery.Cluster)) change {
	return func(o *recovery.Observation) { f(&o.Cluster) }
}
func gone(items ...capi.Item) change {
	return cluster(func(c *recovery.Cluster) { *c = recovery.Cluster{Leftovers: items} })
}
func health(nodes int, system string) change {
	return cluster(func(c *recovery.Cluster) {
		c.Health = &capi.Health{KubeSystemUID: types.UID(system), ReadyNodes: nodes}
	})
}
func wanting(o *recovery.Observation) {
	o.Cluster.Conditions = []metav1.Condition{{Type: clusterv1.ClusterAvailableCondition, Status: metav1.ConditionFalse, Reason: "WorkersNotAvailable"}}
}
func unmade(o *recovery.Observation)    { o.Run.Status.Target.UID, o.Cluster = "", recovery.Cluster{} }
func requested(o *recovery.Observation) { o.Run.Status.Deletion.RequestedAt = recovery.Micro(t0) }
func recovered(o *recovery.Observation) { recovery.RecordVerified(o.Run, "1 of 1 objects match", t0) }
func failedIn(phase v1beta1.Phase) change {
	return func(o *recovery.Observation) {
		recovery.RecordFailure(o.Run, v1beta1.Failure{Phase: phase, Reason: "Test", Message: "test"}, t0)
	}
}
func finished(o *recovery.Observation) {
	failedIn(v1beta1.PhaseWaves)(o)
	recovery.RecordFinish(o.Run, t0)
}
func finalReport(o *recovery.Observation) {
	o.Report = recovery.StoredReport{Final: true, FinishedAt: t0}
}

func TestDecide(t *testing.T) {
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string // part of the waiting text or the failure
	}{
		"queued: plan missing":        {in(rebuilding, "", unstarted, func(o *recovery.Observation) { o.Plan = nil }), recovery.Fail, "RecoveryPlan fleet/plan does not exist"},
		"queued: no finalizer":        {in(rebuilding, "", unstarted, func(o *recovery.Observation) { o.Run.Finalizers = nil }), recovery.AddFinalizer, ""},
		"queued: lock free":           {in(rebuilding, "", unstarted, lock(recovery.LockFree)), recovery.TakeLock, ""},
		"queued: lock taken":          {in(rebuilding, "", unstarted, lock(recovery.LockTaken)), recovery.Wait, "run other on cluster spare"},
		"queued: lock mine":           {in(rebuilding, "", unstarted), recovery.Start, ""},
		"queued: deleted with lock":   {in(rebuilding, "", unstarted, deleted), recovery.ReleaseLock, ""},
		"queued: deleted":             {in(rebuilding, "", unstarted, deleted, lock(recovery.LockTaken)), recovery.RemoveFinalizer, ""},
		"queued: deleted and tidied":  {in(rebuilding, "", unstarted, deleted, lock(recovery.LockTaken), func(o *recovery.Observation) { o.Run.Finalizers = nil }), recovery.Rest, ""},
		"queued: failed":              {in(rebuilding, "", unstarted, failedIn(v1beta1.PhasePreflight)), recovery.StoreReport, ""},
		"taken over by another":       {in(rebuilding, v1beta1.PhaseWaves, func(o *recovery.Observation) { o.Run.Status.Epoch = 2 }), recovery.Rest, ""},
		"and left alone by that":      {in(rebuilding, v1beta1.PhaseWaves, func(o *recovery.Observation) { o.Run.Status.Epoch, o.Untended = 2, takeBackTimeout }), recovery.Claim, ""},
		"new process":                 {in(rebuilding, v1beta1.PhaseWaves, func(o *recovery.Observation) { o.Claimed = 0 }), recovery.Claim, ""},
		"deposed process":             {in(rebuilding, v1beta1.PhaseWaves, func(o *recovery.Observation) { o.Run.Status.Epoch = 2 }), recovery.Rest, ""},
		"lock removed by a user":      {in(rebuilding, v1beta1.PhaseWaves, lock(recovery.LockFree)), recovery.TakeLock, ""},
		"lock taken by another":       {in(rebuilding, v1beta1.PhaseWaves, lock(recovery.LockTaken)), recovery.Fail, "run other took the lock"},
		"lock lost while cleaning up": {in(drilling, v1beta1.PhaseCleanup, lock(recovery.LockTaken)), recovery.RecordDelete, ""},
		"deleted, its lock too":       {in(rebuilding, v1beta1.PhaseWaves, deleted, lock(recovery.LockFree)), recovery.Fail, "the run was deleted"},
		"lock taken when all is done": {in(drilling, v1beta1.PhaseCleanup, lock(recovery.LockTaken), func(o *recovery.Observation) { recovery.RecordAdvance(o.Run, "", t0) }), recovery.StoreReport, ""},
		"deleted, its lock taken":     {in(rebuilding, v1beta1.PhaseWaves, deleted, lock(recovery.LockTaken)), recovery.Fail, "the run was deleted"},
		"deleted drill, its lock too": {in(drilling, v1beta1.PhaseWaves, deleted, lock(recovery.LockFree), failedIn(v1beta1.PhaseWaves)), recovery.CleanUp, ""},
		"deleted in the middle":       {in(rebuilding, v1beta1.PhaseWaves, deleted), recovery.Fail, "deleted"},
		"deleted while cleaning up":   {in(drilling, v1beta1.PhaseCleanup, deleted), recovery.RecordDelete, ""},
		"deleted and failed":          {in(rebuilding, v1beta1.PhaseWaves, deleted, failedIn(v1beta1.PhaseWaves)), recovery.Finish, ""},
		"late":                        {in(rebuilding, v1beta1.PhaseProvision, unmade, func(o *recovery.Observation) { o.Now = t0.Add(time.Hour) }), recovery.Fail, "did not end within 20m"},
		"late but verified": {in(rebuilding, v1beta1.PhaseVerify, recovered, func(o *recovery.Observation) {
			o.Now, o.Run.Status.Waiting = t0.Add(time.Hour), &v1beta1.Waiting{For: "MarkApplied to succeed"}
		}), recovery.Advance, ""},
		"failed rebuild":                 {in(rebuilding, v1beta1.PhaseWaves, failedIn(v1beta1.PhaseWaves)), recovery.StoreReport, ""},
		"failed rebuild, reported":       {in(rebuilding, v1beta1.PhaseWaves, failedIn(v1beta1.PhaseWaves), finalReport), recovery.Finish, ""},
		"failed drill":                   {in(drilling, v1beta1.PhaseWaves, failedIn(v1beta1.PhaseWaves)), recovery.CleanUp, ""},
		"failed drill that made nothing": {in(drilling, v1beta1.PhasePreflight, failedIn(v1beta1.PhasePreflight), func(o *recovery.Observation) { o.Run.Status.Target = nil }), recovery.StoreReport, ""},
		"failed drill, cleaning up": {in(drilling, v1beta1.PhaseWaves, failedIn(v1beta1.PhaseWaves), func(o *recovery.Observation) { recovery.RecordCleanup(o.Run, t0) }),
			recovery.RecordDelete, ""},
		"failed cleanup": {in(drilling, v1beta1.PhaseCleanup, failedIn(v1beta1.PhaseCleanup)), recovery.StoreReport, ""},
		"finished":       {in(rebuilding, v1beta1.PhaseWaves, finished), recovery.InformPlan, ""},
		"finished, plan informed": {in(rebuilding, v1beta1.PhaseWaves, finished, func(o *recovery.Observation) { o.PlanInformed = true }),
			recovery.ReleaseLock, ""},
		"finished, released": {in(rebuilding, v1beta1.PhaseWaves, finished, lock(recovery.LockFree), func(o *recovery.Observation) { o.PlanInformed = true }),
			recovery.RemoveFinalizer, ""},
		"finished, tidied": {in(rebuilding, v1beta1.PhaseWaves, finished, lock(recovery.LockTaken), func(o *recovery.Observation) { o.PlanInformed = true; o.Run.Finalizers = nil }),
			recovery.Rest, ""},
		"unknown phase":   {in(rebuilding, v1beta1.PhaseWaves, func(o *recovery.Observation) { recovery.Current(o.Run).Name = "Dance" }), recovery.Fail, `phase "Dance"`},
		"all phases done": {in(rebuilding, "", func(*recovery.Observation) {}), recovery.StoreReport, ""},

		"preflight: not begun": {in(rebuilding, v1beta1.PhasePreflight), starts(recovery.JobPreflight), ""},
		"preflight: running":   {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkRunning})), recovery.Wait, "the repository"},
		"preflight: done":      {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkReady})), records(recovery.JobPreflight), ""},
		"preflight: fault":     {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("X", "a.yaml:3")})), recovery.Fail, "a.yaml:3"},
		"preflight: hiccup": {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkBackoff, Waiting: "no route", RetryAt: t0.Add(2 * time.Minute)})),
			recovery.Wait, "retrying: no route"},
		"preflight: next attempt": {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkRunning, LastError: "no route"})),
			recovery.Wait, "checked; the last attempt failed: no route"},
		"preflight: next attempt gets further": {in(rebuilding, v1beta1.PhasePreflight, work(recovery.Work{State: recovery.WorkRunning, LastError: "no route", Waiting: "a large build"})),
			recovery.Wait, "a large build"},

		"teardown: alive":                  {in(tearingDown, v1beta1.PhaseTeardown), recovery.RecordDelete, ""},
		"teardown: inputs lost":            {in(tearingDown, v1beta1.PhaseTeardown, materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"teardown: recorded, inputs lost":  {in(rebuilding, v1beta1.PhaseTeardown, requested, materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"teardown: inputs changed":         {in(tearingDown, v1beta1.PhaseTeardown, materials(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("X", "digest")})), recovery.Fail, "digest"},
		"teardown: remains, inputs lost":   {in(rebuilding, v1beta1.PhaseTeardown, materials(recovery.Work{}), gone(capi.Item{Kind: "Secret", Name: "s", Made: true})), starts(recovery.JobRender), ""},
		"teardown: leftovers, inputs lost": {in(rebuilding, v1beta1.PhaseTeardown, requested, materials(recovery.Work{}), gone(capi.Item{Kind: "Secret", Name: "s", Made: true})), recovery.Discard, ""},
		"cleanup: inputs lost":             {in(drilling, v1beta1.PhaseCleanup, materials(recovery.Work{})), recovery.RecordDelete, ""},
		"teardown: recorded":               {in(tearingDown, v1beta1.PhaseTeardown, requested), recovery.Delete, ""},
		"teardown: deletion sent":          {in(tearingDown, v1beta1.PhaseTeardown, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0; c.Blocker = &capi.Item{Kind: "Machine", Name: "m"} })), recovery.Wait, "blocked by Machine m"},
		"teardown: paused":                 {in(tearingDown, v1beta1.PhaseTeardown, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0; c.Paused = true })), recovery.Wait, "unpaused"},
		"teardown: replaced":               {in(tearingDown, v1beta1.PhaseTeardown, cluster(func(c *recovery.Cluster) { c.UID = "third" })), recovery.Fail, "is not the one that the run recorded"},
		"teardown: gone":                   {in(tearingDown, v1beta1.PhaseTeardown, requested, gone()), recovery.Advance, ""},
		"teardown: gone by itself":         {in(tearingDown, v1beta1.PhaseTeardown, gone()), recovery.Advance, ""},
		"teardown: leftovers going":        {in(tearingDown, v1beta1.PhaseTeardown, requested, gone(capi.Item{Kind: "Machine", Name: "m", Deleting: true})), recovery.Wait, "Machine m"},
		"teardown: leftovers ours":         {in(tearingDown, v1beta1.PhaseTeardown, requested, gone(capi.Item{Kind: "Secret", Name: "s", Made: true})), recovery.Discard, ""},
		"teardown: leftovers foreign":      {in(tearingDown, v1beta1.PhaseTeardown, requested, gone(capi.Item{Kind: "Secret", Name: "s"})), recovery.Advance, ""},
		"cleanup: made before a crash": {in(drilling, v1beta1.PhaseCleanup, func(o *recovery.Observation) {
			o.Run.Status.Target.UID = ""
			o.Cluster.Stamp.Run = "run-uid"
		}), recovery.PinTarget, ""},
		"cleanup: of another": {in(drilling, v1beta1.PhaseCleanup, func(o *recovery.Observation) { o.Run.Status.Target.UID = "" }), recovery.Fail, "was not changed"},

		"provision: nothing made":                 {in(rebuilding, v1beta1.PhaseProvision, unmade), recovery.Create, ""},
		"provision: inputs lost":                  {in(rebuilding, v1beta1.PhaseProvision, unmade, materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"provision: inputs on way":                {in(rebuilding, v1beta1.PhaseProvision, unmade, materials(recovery.Work{State: recovery.WorkRunning})), recovery.Wait, "rendered again"},
		"provision: inputs changed":               {in(rebuilding, v1beta1.PhaseProvision, unmade, materials(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("X", "digest")})), recovery.Fail, "digest"},
		"provision: renders differently":          {in(rebuilding, v1beta1.PhaseProvision, unmade, differently), records(recovery.JobRender), ""},
		"drill: renders differently":              {in(drilling, v1beta1.PhaseProvision, unmade, differently), recovery.Fail, "renders differently"},
		"waves: renders differently":              {in(rebuilding, v1beta1.PhaseWaves, differently), records(recovery.JobRender), ""},
		"verify: renders differently":             {in(rebuilding, v1beta1.PhaseVerify, differently), recovery.Fail, "renders differently"},
		"teardown: renders differently":           {in(rebuilding, v1beta1.PhaseTeardown, differently), recovery.Fail, "renders differently"},
		"teardown: recorded, renders differently": {in(rebuilding, v1beta1.PhaseTeardown, requested, differently), recovery.Fail, "renders differently"},
		"teardown: sent, renders differently":     {in(rebuilding, v1beta1.PhaseTeardown, requested, differently, gone(capi.Item{Kind: "Secret", Name: "s", Made: true})), recovery.Discard, ""},
		"provision: not serving":                  {in(rebuilding, v1beta1.PhaseProvision, cluster(func(c *recovery.Cluster) { c.Initialized = false })), recovery.Wait, "the control plane of dev to start"},
		"provision: no kubeconfig":                {in(rebuilding, v1beta1.PhaseProvision, cluster(func(c *recovery.Cluster) { c.Kubeconfig = false })), recovery.Wait, "Secret fleet/dev-kubeconfig"},
		"provision: serving":                      {in(rebuilding, v1beta1.PhaseProvision), recovery.Advance, ""},
		"provision: no workers yet":               {in(rebuilding, v1beta1.PhaseProvision, wanting), recovery.Advance, ""},
		"provision: vanished":                     {in(rebuilding, v1beta1.PhaseProvision, gone()), recovery.Fail, "was deleted during the run"},
		"provision: replaced":                     {in(rebuilding, v1beta1.PhaseProvision, cluster(func(c *recovery.Cluster) { c.UID = "third" })), recovery.Fail, "is not the one that the run recorded"},
		"provision: being deleted":                {in(rebuilding, v1beta1.PhaseProvision, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.Fail, "being deleted"},
		"bootstrap: not asked":                    {in(rebuilding, v1beta1.PhaseBootstrap), recovery.Wait, "API server of dev"},
		"bootstrap: no answer":                    {in(rebuilding, v1beta1.PhaseBootstrap, cluster(func(c *recovery.Cluster) { c.HealthErr = errors.New("connection refused") })), recovery.Wait, "the API server of dev (connection refused)"},
		"bootstrap: unsafe": {in(rebuilding, v1beta1.PhaseBootstrap, cluster(func(c *recovery.Cluster) {
			c.HealthErr = &capi.RefusedError{Reason: "WrongKubeconfig", Message: "exec"}
		})), recovery.Fail, "exec"},
		"bootstrap: identity unknown": {in(rebuilding, v1beta1.PhaseBootstrap, health(1, "system"), func(o *recovery.Observation) { o.Run.Status.Target.KubeSystemUID = "" }), recovery.PinSystem, ""},
		"bootstrap: another identity": {in(rebuilding, v1beta1.PhaseBootstrap, health(1, "imposter")), recovery.Fail, "connects to a different cluster"},
		"bootstrap: no nodes":         {in(rebuilding, v1beta1.PhaseBootstrap, health(0, "system")), recovery.Wait, "1 node of dev"},
		"bootstrap: a node says why":  {in(rebuilding, v1beta1.PhaseBootstrap, health(0, "system"), func(o *recovery.Observation) { o.Cluster.Health.NotReady = "node a is not Ready: no CNI" }), recovery.Wait, "0 are; node a is not Ready: no CNI"},
		"bootstrap: usable":           {in(rebuilding, v1beta1.PhaseBootstrap, health(1, "system")), recovery.Advance, ""},
		"secrets":                     {in(rebuilding, v1beta1.PhaseSecrets), recovery.WriteBootstrapSecrets, ""},
		"secrets: vanished":           {in(rebuilding, v1beta1.PhaseSecrets, gone()), recovery.Fail, "was deleted during the run"},
		"waves: not begun":            {in(rebuilding, v1beta1.PhaseWaves), starts(rebuild.JobApply), ""},
		"waves: inputs lost":          {in(rebuilding, v1beta1.PhaseWaves, materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"waves: running":              {in(rebuilding, v1beta1.PhaseWaves, work(recovery.Work{State: recovery.WorkRunning, Waiting: "Deployment x"})), recovery.Wait, "Deployment x"},
		"waves: done":                 {in(rebuilding, v1beta1.PhaseWaves, work(recovery.Work{State: recovery.WorkReady})), records(rebuild.JobApply), ""},
		"waves: failed":               {in(rebuilding, v1beta1.PhaseWaves, work(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("X", "Deployment x")})), recovery.Fail, "Deployment x"},
		"waves: vanished":             {in(rebuilding, v1beta1.PhaseWaves, gone(), work(recovery.Work{State: recovery.WorkReady})), recovery.Fail, "was deleted during the run"},
		"bootstrap: long without":     {in(rebuilding, v1beta1.PhaseBootstrap, health(0, "system"), func(o *recovery.Observation) { o.Now = t0.Add(2 * time.Minute) }), recovery.Wait, "minReadyNodes of the plan to 0"},
		"verify: no workers yet":      {in(rebuilding, v1beta1.PhaseVerify, wanting), recovery.Wait, "WorkersNotAvailable"},
		"verify: workers went":        {in(rebuilding, v1beta1.PhaseVerify, wanting, work(recovery.Work{State: recovery.WorkReady})), records(rebuild.JobVerify), ""},
		"verify: not begun":           {in(rebuilding, v1beta1.PhaseVerify), starts(rebuild.JobVerify), ""},
		"verify: inputs lost":         {in(rebuilding, v1beta1.PhaseVerify, materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"verify: done":                {in(rebuilding, v1beta1.PhaseVerify, work(recovery.Work{State: recovery.WorkReady})), records(rebuild.JobVerify), ""},
		"verify: not marked yet":      {in(rebuilding, v1beta1.PhaseVerify, recovered, func(o *recovery.Observation) { o.Now = t0.Add(time.Hour) }), recovery.MarkApplied, ""},
		"verify: recorded":            {in(rebuilding, v1beta1.PhaseVerify, recovered, func(o *recovery.Observation) { o.Now = t0.Add(time.Minute - 1) }), recovery.MarkApplied, ""},
		"verify: marked": {in(rebuilding, v1beta1.PhaseVerify, recovered, cluster(func(c *recovery.Cluster) {
			c.Conditions = append(c.Conditions, metav1.Condition{Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue})
		})), recovery.Advance, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := Next(test.o)
			if step(got) != test.want {
				t.Fatalf("decided %+v, want %s (failure %+v)", got, test.want, got.Failure)
			}
			text := got.Waiting
			if got.Failure != nil {
				text = got.Failure.Message
			}
			if !strings.Contains(text, test.says) {
				t.Errorf("it says %q, want %q in it", text, test.says)
			}
			if got.Action == recovery.Wait && text == "" {
				t.Error("it waits without saying what for")
			}
			if again := Next(test.o); again.Action != got.Action {
				t.Errorf("decided %s the second time", again.Action)
			}
		})
	}
}

// TestReasonsToWait checks the reasons that the advice of refloat why depends on.
func TestReasonsToWait(t *testing.T) {
	deleting := func(blocker *capi.Item, paused bool) recovery.Observation {
		return in(tearingDown, v1beta1.PhaseTeardown, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince, c.Blocker, c.Paused = t0, blocker, paused }))
	}
	left := func(item capi.Item) recovery.Observation {
		return in(tearingDown, v1beta1.PhaseTeardown, requested, gone(item))
	}
	later := func(o *recovery.Observation) { o.Now = o.Now.Add(time.Minute) }
	for _, test := range []struct {
		o    recovery.Observation
		want string
	}{
		{in(rebuilding, "", unstarted, lock(recovery.LockTaken)), v1beta1.ReasonRunInProgress},
		{in(rebuilding, v1beta1.PhaseWaves, work(recovery.Work{State: recovery.WorkBackoff})), v1beta1.ReasonRetrying},
		{in(rebuilding, v1beta1.PhaseProvision, cluster(func(c *recovery.Cluster) { c.Paused = true })), v1beta1.ReasonClusterPaused},
		{in(rebuilding, v1beta1.PhaseBootstrap, health(0, "system")), ""},
		{in(rebuilding, v1beta1.PhaseBootstrap, health(0, "system"), later), v1beta1.ReasonNodesLate},
		{deleting(nil, false), v1beta1.ReasonClusterDeleting},
		{deleting(nil, true), v1beta1.ReasonClusterPaused},
		{deleting(&capi.Item{}, false), v1beta1.ReasonDeletionBlocked},
		{deleting(&capi.Item{Reason: v1beta1.ReasonDeletionHook}, false), v1beta1.ReasonDeletionHook},
		{left(capi.Item{Owned: true}), v1beta1.ReasonLeftovers},
		{in(rebuilding, v1beta1.PhaseTeardown, requested, gone(capi.Item{Kind: "Secret"}), cluster(func(c *recovery.Cluster) { c.AnswersAt = "https://a" })), v1beta1.ReasonLeftovers},
		{left(capi.Item{Owned: true, InUse: true}), v1beta1.ReasonClassInUse},
		{left(capi.Item{Deleting: true, Finalizers: []string{"example.com/held"}}), v1beta1.ReasonDeletionBlocked},
	} {
		if got := Next(test.o); got.Action != recovery.Wait || got.Reason != test.want {
			t.Errorf("decided %+v, want to wait with reason %q", got, test.want)
		}
	}
}

// TestEveryPhaseHasADeadline checks the deadline of each phase while it waits.
func TestEveryPhaseHasADeadline(t *testing.T) {
	waits := work(recovery.Work{State: recovery.WorkRunning})
	for phase, test := range map[v1beta1.Phase]struct {
		limit time.Duration
		waits change
	}{
		v1beta1.PhasePreflight: {5 * time.Minute, waits},
		v1beta1.PhaseProvision: {20 * time.Minute, cluster(func(c *recovery.Cluster) { c.Initialized = false })},
		v1beta1.PhaseBootstrap: {20 * time.Minute, health(0, "system")},
		v1beta1.PhaseWaves:     {50 * time.Minute, waits},
		// Verify has ten minutes, counted from when the cluster has to be ready; here all phases
		// began at once. Deletions have an extra minute for the survey and five for the drain.
		v1beta1.PhaseVerify:  {30 * time.Minute, waits},
		v1beta1.PhaseCleanup: {36 * time.Minute, gone(capi.Item{Kind: "Machine", Name: "m", Deleting: true})},
	} {
		o := in(drilling, phase, test.waits)
		if got := recovery.Deadline(o.Run).Sub(t0); got != test.limit {
			t.Errorf("%s: %s, want %s", phase, got, test.limit)
		}
		o.Now = t0.Add(test.limit - 1)
		if d := Next(o); d.Action != recovery.Wait {
			t.Errorf("%s before its deadline: %+v", phase, d)
		}
		o.Now = t0.Add(test.limit)
		if d := Next(o); d.Action != recovery.Fail || d.Failure.Reason != "TimedOut" || d.Failure.Phase != phase {
			t.Errorf("%s at its deadline: %+v", phase, d)
		}
	}
}

// TestEndSeenLate checks that a phase ends normally even if its end is noticed long after the
// deadline.
func TestEndSeenLate(t *testing.T) {
	late := func(o *recovery.Observation) { o.Now = t0.Add(24 * time.Hour) }
	deleting := cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })
	told := func(o *recovery.Observation) { recovery.RecordLate(o.Run, "late", t0) }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"preflight done":          {in(rebuilding, v1beta1.PhasePreflight, late, work(recovery.Work{State: recovery.WorkReady})), records(recovery.JobPreflight)},
		"preflight not begun":     {in(rebuilding, v1beta1.PhasePreflight, late), recovery.Fail},
		"teardown done":           {in(rebuilding, v1beta1.PhaseTeardown, late, gone()), recovery.Advance},
		"teardown not begun":      {in(rebuilding, v1beta1.PhaseTeardown, late), recovery.Fail},
		"serving":                 {in(rebuilding, v1beta1.PhaseProvision, late), recovery.Advance},
		"cluster not made":        {in(rebuilding, v1beta1.PhaseProvision, late, unmade), recovery.Fail},
		"bootstrapped":            {in(rebuilding, v1beta1.PhaseBootstrap, late, health(1, "system")), recovery.Advance},
		"applied":                 {in(rebuilding, v1beta1.PhaseWaves, late, work(recovery.Work{State: recovery.WorkReady})), records(rebuild.JobApply)},
		"apply not begun":         {in(rebuilding, v1beta1.PhaseWaves, late), recovery.Fail},
		"verified":                {in(rebuilding, v1beta1.PhaseVerify, late, work(recovery.Work{State: recovery.WorkReady})), records(rebuild.JobVerify)},
		"cleanup not begun":       {in(drilling, v1beta1.PhaseCleanup, late), recovery.RecordDelete},
		"cleanup not sent":        {in(drilling, v1beta1.PhaseCleanup, late, requested), recovery.Delete},
		"cleanup stuck":           {in(drilling, v1beta1.PhaseCleanup, late, requested, deleting), recovery.MarkLate},
		"cleanup stuck, told":     {in(drilling, v1beta1.PhaseCleanup, late, requested, deleting, told), recovery.ReleaseLock},
		"cleanup stuck, no lock":  {in(drilling, v1beta1.PhaseCleanup, late, requested, deleting, told, lock(recovery.LockTaken)), recovery.Wait},
		"cleanup drains":          {in(drilling, v1beta1.PhaseCleanup, late, func(o *recovery.Observation) { o.Run.Status.Deletion.Drain = nil }, told, work(recovery.Work{State: recovery.WorkRunning})), recovery.Wait},
		"cleanup done":            {in(drilling, v1beta1.PhaseCleanup, late, requested, gone()), recovery.Advance},
		"cleanup leftovers stuck": {in(drilling, v1beta1.PhaseCleanup, late, requested, gone(capi.Item{Kind: "Machine", Name: "m", Deleting: true})), recovery.Fail},
	} {
		if d := Next(test.o); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

func TestLimitOfATeardown(t *testing.T) {
	if got := recovery.Deadline(in(tearingDown, v1beta1.PhaseTeardown).Run).Sub(t0); got != 36*time.Minute {
		t.Errorf("Teardown: %s", got)
	}
}

func TestLimitsDoNotOverflow(t *testing.T) {
	const week = 7 * 24 * time.Hour
	for name, test := range map[string]struct {
		timeout time.Duration
		waves   int32
		want    time.Duration
	}{
		"default":  {0, 2, 50 * time.Minute},
		"negative": {-1, 2, 50 * time.Minute},
		"few":      {time.Hour, 3, 7 * time.Hour},
		"many":     {time.Hour, math.MaxInt32, 25 * time.Hour},
		"week":     {week, math.MaxInt32, week + 24*time.Hour},
		"longest":  {math.MaxInt64, math.MaxInt32, week + 24*time.Hour},
		"shortest": {1, math.MaxInt32, math.MaxInt32*2 + 1},
	} {
		run := in(rebuilding, v1beta1.PhaseWaves).Run
		run.Status.Pinned.Waves, run.Status.Pinned.Plan.Waves.Timeout.Duration = test.waves, test.timeout
		if got := recovery.Deadline(run).Sub(t0); got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
	run := in(rebuilding, v1beta1.PhaseProvision).Run
	run.Status.Pinned.Plan.Cluster.Ready.Timeout.Duration = math.MaxInt64
	if got := recovery.Deadline(run).Sub(t0); got != week {
		t.Errorf("Provision: %s", got)
	}
}

func TestSequences(t *testing.T) {
	for name, test := range map[string]struct {
		o    recovery.Observation
		want string
	}{
		"rebuild":                           {in(rebuilding, ""), "Preflight Teardown Provision Bootstrap Secrets Waves Verify"},
		"rebuild without predecessor":       {in(rebuilding, "", func(o *recovery.Observation) { o.Run.Status.Previous = nil }), "Preflight Provision Bootstrap Secrets Waves Verify"},
		"rebuild without bootstrap Secrets": {in(rebuilding, "", func(o *recovery.Observation) { o.Run.Status.Pinned.Plan.BootstrapSecrets = nil }), "Preflight Teardown Provision Bootstrap Waves Verify"},
		"teardown":                          {in(tearingDown, ""), "Preflight Teardown"},
		"teardown of nothing":               {in(tearingDown, "", func(o *recovery.Observation) { o.Run.Status.Previous = nil }), "Preflight"},
		"drill":                             {in(drilling, ""), "Preflight Provision Bootstrap Secrets Waves Verify Cleanup"},
	} {
		var got []string
		for _, phase := range recovery.Sequence(test.o.Run) {
			got = append(got, string(phase))
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: %v, want %s", name, got, test.want)
		}
	}
}
