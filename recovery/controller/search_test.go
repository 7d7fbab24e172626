package controller

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/schedules"
)

var sequences = flag.String("sequences", "", "number of new random sequences of TestWhatPeopleDo and TestMornings; the default is always the same 10")

// search checks a property with that many sequences.
func search(t *testing.T, property func(*rapid.T)) {
	seed := flag.Lookup("rapid.seed").Value.String()
	if *sequences == "" && seed == "0" {
		seed = "1" // otherwise, a rare old fault would fail the tests of an unrelated change
	}
	if err := errors.Join(flag.Set("rapid.checks", cmp.Or(*sequences, "10")), flag.Set("rapid.seed", seed), flag.Set("rapid.nofailfile", "true")); err != nil {
		t.Fatal(err)
	}
	rapid.Check(t, property)
}

// TestWhatPeopleDo makes random sequences of ordinary actions and mistakes with the real reconciler. It
// knows no fault. It judges the deletions that the API server saw by what the users did, and shrinks a
// sequence that breaks a rule to a few steps.
func TestWhatPeopleDo(t *testing.T) {
	search(t, func(r *rapid.T) {
		// The steps are drawn first, so that each can be removed without changing the others. They come
		// in parts, because most slices are short.
		steps := slices.Clone(rapid.SampledFrom(openings).Draw(r, "opening"))
		step := stepOf(rapid.SampledFrom(themes()).Draw(r, "theme"))
		for range 5 {
			steps = append(steps, rapid.SliceOfN(step, 0, 6).Draw(r, "steps")...)
		}
		takeTwice(sequenceTB{t, r}, steps)
	})
}

// TestWhatPeopleDid repeats sequences that once broke a rule, or that break one if a protection is removed.
func TestWhatPeopleDid(t *testing.T) {
	for name, steps := range map[string][]userStep{
		"a night after an unfinished failover": {{Action: "fail over, and the switch fails", Plan: "prod"}, {Action: "the night begins", Plan: "standby"}},
		"a crash while the cluster is dead":    {{Action: "lose a cluster", Name: "prod"}, {Action: "rebuild while the controller crashes", Plan: "prod", Number: 5}},
		"a failover after a typo":              {{Action: "change the cluster of a plan", Plan: "prod", Name: "typo"}, {Action: "fail over", Plan: "prod"}},
		"a hold through a copy that is deleted": {
			{Action: "copy a plan", Plan: "prod"}, {Action: "hold", Plan: "new"}, {Action: "delete a plan", Plan: "new"}, {Action: "teardown", Plan: "prod"},
		},
		"a night with a full store and no point": {{Action: "lose all files of the store"}, {Action: "break the store"}, {Action: "the night begins", Plan: "prod"}},
		"a night with a read-only store and a damaged blob": {
			{Action: "damage or lose a file of the store"}, {Action: "break the store", Number: 1}, {Action: "the night begins", Plan: "prod"},
		},
		"a failover with a full store and no point": {{Action: "lose all files of the store"}, {Action: "break the store"}, {Action: "fail over", Plan: "prod"}},
		"a failback without a point":                {{Action: "fail over", Plan: "prod"}, {Action: "lose all files of the store"}, {Action: "fail back", Plan: "prod"}},
		"a restored cluster that never worked, and no point": {
			{Action: "rebuild a cluster that does not match", Plan: "dev"}, {Action: "break the store", Number: 1}, {Action: "restore a management backup"}, {Action: "rebuild", Plan: "dev"},
		},
		"a restored cluster that works, and no point": {
			{Action: "lose all files of the store"}, {Action: "break the store", Number: 1}, {Action: "restore a management backup"}, {Action: "rebuild", Plan: "prod"},
		},
		"a drill after one that reached another cluster": {
			{Action: "rebuild", Plan: "dev"}, {Action: "let another cluster answer", Name: "dev", Number: 2}, {Action: "drill", Plan: "dev"}, {Action: "drill", Plan: "dev"},
		},
		"a drill after a deleted one that reached another cluster": {
			{Action: "rebuild", Plan: "dev"}, {Action: "let another cluster answer", Name: "dev", Number: 2}, {Action: "drill", Plan: "dev"},
			{Action: "delete the finished runs"}, {Action: "drill", Plan: "dev"},
		},
		"a second death, a rename and a restore": {
			{Action: "fail over, and the standby dies", Plan: "prod"}, {Action: "rename a plan", Plan: "prod"},
			{Action: "restore a management backup"}, {Action: "rebuild as dead", Plan: "standby"}, {Action: "fail back", Plan: "new"},
		},
		"an old morning after a typo": {
			{Action: "the morning begins", Plan: "dev"}, {Action: "change the cluster of a plan", Plan: "dev", Name: "typo"},
			{Action: "apply an old run again"},
		},
		"a renewed Secret, and a store that loses it at night": {
			{Action: "renew the kept Secret", Plan: "prod"}, {Action: "rebuild", Plan: "prod"}, {Action: "teardown", Plan: "prod"},
			{Action: "lose all files of the store"}, {Action: "rebuild", Plan: "prod"},
		},
		"a deleted record that is restored": {
			{Action: "delete a record", Plan: "prod"}, {Action: "delete a plan and apply it again", Plan: "prod"},
			{Action: "teardown", Plan: "prod"}, {Action: "restore a cluster", Plan: "prod"},
			{Action: "lose a cluster", Name: "prod"}, {Action: "rebuild as dead", Plan: "prod"},
		},
		"a deleted record of a renamed plan": {
			{Action: "rename a plan", Plan: "prod"}, {Action: "delete a record", Plan: "new"}, {Action: "restore a cluster", Plan: "new"},
		},
		"a failback from a standby without a record": {
			{Action: "fail over", Plan: "prod"}, {Action: "delete a record", Plan: "standby"}, {Action: "fail back", Plan: "prod"},
			{Action: "teardown", Plan: "standby"},
		},
		"a kept Secret and a store that is gone": {{Action: "break the store", Number: 2}, {Action: "teardown", Plan: "prod"}},
		"a record from before a drill": {
			{Action: "drill", Plan: "prod"}, {Action: "put back an older record", Plan: "prod"}, {Action: "teardown", Plan: "prod"},
		},
		"a record from before a failover": {
			{Action: "fail over", Plan: "prod"}, {Action: "put back an older record", Plan: "prod"}, {Action: "rebuild", Plan: "prod"},
		},
		"a record from before its first point": {
			{Action: "fail over", Plan: "dev"}, {Action: "fail back", Plan: "dev"}, {Action: "put back an older record", Plan: "dev"},
			{Action: "teardown", Plan: "dev"}, {Action: "delete a plan and apply it again", Plan: "dev"}, {Action: "teardown", Plan: "dev"},
		},
		"a record that is put back while the store is empty": {
			{Action: "lose all files of the store"}, {Action: "delete a record", Plan: "prod"},
			{Action: "put back an older record", Plan: "prod"}, {Action: "teardown", Plan: "prod"}, {Action: "rebuild", Plan: "prod"},
		},
		"a failover that tests a standby without a record": {
			{Action: "rebuild", Plan: "standby"}, {Action: "delete a record", Plan: "standby"}, {Action: "fail over", Plan: "dev"},
			{Action: "rebuild", Plan: "standby"},
		},
		"an active standby without a record and without points": {
			{Action: "rebuild", Plan: "standby"}, {Action: "fail over", Plan: "prod"}, {Action: "delete a record", Plan: "standby"},
			{Action: "lose all files of the store"}, {Action: "rebuild", Plan: "standby"},
		},
		"an active standby with a record from before the failover": {
			{Action: "rebuild", Plan: "standby"}, {Action: "fail over", Plan: "prod"},
			{Action: "put back an older record", Plan: "standby"}, {Action: "rebuild", Plan: "standby"},
		},
		"a failback from a standby with an older record": {
			{Action: "rebuild", Plan: "standby"}, {Action: "fail over", Plan: "prod"},
			{Action: "put back an older record", Plan: "standby"}, {Action: "fail back", Plan: "prod"},
		},
		"a renamed primary whose standby dies twice": {
			{Action: "fail over", Plan: "prod"}, {Action: "rename a plan", Plan: "prod"},
			{Action: "the standby dies, and is replaced", Number: 1}, {Action: "the standby dies, and is replaced"},
		},
		"a primary that is applied again after its standby was renamed": {
			{Action: "fail over", Plan: "prod"}, {Action: "rename a plan", Plan: "standby"},
			{Action: "delete a plan and apply it again", Plan: "prod"},
		},
		"a management backup from before a rebuild": {
			{Action: "take a management backup"}, {Action: "rebuild", Plan: "prod"}, {Action: "restore a management backup"},
			{Action: "rebuild as dead", Plan: "prod"},
		},
		"two primaries with one standby": {
			{Action: "fail over", Plan: "prod"}, {Action: "delete a plan", Plan: "prod"}, {Action: "fail over", Plan: "dev"}, {Action: "fail back", Plan: "dev"},
		},
	} {
		t.Run(name, func(t *testing.T) { takeTwice(t, steps) })
	}
}

// takeTwice lets two teams take the same steps. One deletes each run at its end, which must change nothing.
func takeTwice(tb testing.TB, steps []userStep) {
	keeps, deletes := newTeam(tb), newTeam(tb)
	same := true
	for _, step := range steps {
		keeps.take(step)
		// These steps depend on the timing of jobs or on random file names.
		same = same && !unrepeatable.MatchString(step.Action)
		if !same {
			continue
		}
		deletes.take(step)
		deletes.deleteFinishedRuns()
		if keeps.outcome != deletes.outcome {
			tb.Fatalf("%+v ends as %s, but without the finished runs as %s", step, keeps.outcome, deletes.outcome)
		}
	}
}

var unrepeatable = regexp.MustCompile("cancel|crashes|damage")

func (t *team) take(step userStep) {
	t.careless = t.careless || !slices.Contains(careful, step.Action)
	actions[step.Action](t, step)
	t.must(t.store.Settle(t.t.Context()))
	t.judgeStatus()
	t.backUpRecords()
	t.clock.Step(2 * time.Hour)
}

// sequenceTB reports the failures of a world to the search.
type sequenceTB struct {
	testing.TB
	r *rapid.T
}

func (s sequenceTB) Context() context.Context          { return s.r.Context() }
func (s sequenceTB) Cleanup(do func())                 { s.r.Cleanup(do) }
func (s sequenceTB) Error(args ...any)                 { s.r.Fatal(args...) }
func (s sequenceTB) Errorf(format string, args ...any) { s.r.Fatalf(format, args...) }
func (s sequenceTB) Fatal(args ...any)                 { s.r.Fatal(args...) }
func (s sequenceTB) Fatalf(format string, args ...any) { s.r.Fatalf(format, args...) }

// userStep is one thing that a user does. Each action uses some of the fields.
type userStep struct {
	Action, Plan, Name string
	// Number selects among alternatives, or is the write at which something happens.
	Number int
}

var (
	planNames    = []string{"prod", "dev", "new", "standby"}
	clusterNames = []string{"prod", "dev", "typo"}
)

// openings begin a sequence. Random steps alone would seldom get far from the first cluster.
var openings = [][]userStep{nil, {{Action: "rebuild", Plan: "dev"}}, {{Action: "fail over", Plan: "prod"}}}

// careful are actions after which a standby that dies can still be replaced.
var careful = []string{
	"fail over", "rename a plan", "the standby dies, and is replaced", "rebuild", "teardown", "renew the kept Secret", "fail back",
	"fail over gracefully", "fail over, and the standby dies", "rebuild as dead", "lose a cluster", "delete a plan and apply it again",
	"hand a cluster over", "restore a management backup", "drill", "the night begins", "the morning begins", "restart the controller",
}

// aboutRecords are actions that make a record wrong, repair it, or depend on it.
var aboutRecords = []string{
	"rebuild", "teardown", "delete a record", "put back an older record", "restore a cluster", "renew the kept Secret", "drill",
	"delete a plan and apply it again", "rename a plan", "hand a cluster over", "fail over", "fail over gracefully", "fail back",
	"take a management backup", "restore a management backup", "lose all files of the store", "lose a cluster", "rebuild as dead",
	"the morning begins",
}

// themes returns the sets of actions from which a sequence can draw. Among all actions, those that matter for each other
// would seldom meet.
func themes() [][]string {
	// Runs are more frequent than mistakes, because only they can show one.
	all := slices.Concat(slices.Sorted(maps.Keys(actions)), slices.Repeat([]string{"rebuild", "teardown"}, 2))
	return [][]string{all, aboutRecords, all, careful}
}

func stepOf(names []string) *rapid.Generator[userStep] {
	return rapid.Custom(func(r *rapid.T) userStep {
		return userStep{
			Action: rapid.SampledFrom(names).Draw(r, "action"), Plan: rapid.SampledFrom(planNames).Draw(r, "plan"),
			Name: rapid.SampledFrom(clusterNames).Draw(r, "name"), Number: rapid.IntRange(0, 30).Draw(r, "number"),
		}
	})
}

var actions = map[string]func(*team, userStep){
	"rebuild":         func(t *team, s userStep) { t.request(s.Plan, v1beta1.OperationRebuild, nil) },
	"teardown":        func(t *team, s userStep) { t.request(s.Plan, v1beta1.OperationTeardown, nil) },
	"drill":           func(t *team, s userStep) { t.request(s.Plan, v1beta1.OperationDrill, nil) },
	"rebuild as dead": func(t *team, s userStep) { t.request(s.Plan, v1beta1.OperationRebuild, asDead) },
	"rebuild while the controller crashes": func(t *team, s userStep) {
		t.killAt, t.after = t.writes+1+s.Number, s.Number%2 == 0
		t.request(s.Plan, v1beta1.OperationRebuild, nil)
	},
	"rebuild and cancel": func(t *team, s userStep) {
		t.cancelAfter = 1 + s.Number
		t.request(s.Plan, v1beta1.OperationRebuild, nil)
	},
	"rebuild and approve": func(t *team, s userStep) {
		t.approver, t.approved = []string{"bob", "ada"}[s.Number%2], false
		t.request(s.Plan, v1beta1.OperationRebuild, nil)
	},
	"rebuild a cluster that does not match": func(t *team, s userStep) {
		t.engine.verdict = &report.Verification{Rendered: t.engine.objects, Matched: t.engine.objects - 1, Missing: 1}
		t.request(s.Plan, v1beta1.OperationRebuild, nil)
	},
	"the night begins":            func(t *team, s userStep) { t.due(s.Plan, v1beta1.OperationTeardown) },
	"the morning begins":          func(t *team, s userStep) { t.due(s.Plan, v1beta1.OperationRebuild) },
	"restore a management backup": func(t *team, s userStep) { t.restore(s.Number%2 == 0) },
	"take a management backup":    func(t *team, _ userStep) { t.backup = t.takeBackup() },
	"delete a record":             func(t *team, s userStep) { t.deleteRecord(s.Plan) },
	"put back an older record":    func(t *team, s userStep) { t.putBackRecord(s.Plan, 1+s.Number) },
	"restore a cluster":           func(t *team, s userStep) { t.restoreCluster(s.Plan) },
	"renew the kept Secret":       func(t *team, s userStep) { t.renewSecret(s.Plan) },
	"delete a plan":               func(t *team, s userStep) { t.deletePlan(s.Plan) },
	"fail over":                   func(t *team, s userStep) { t.switchTo(s.Plan, v1beta1.OperationFailover, "standby") },
	"fail over, and the switch fails": func(t *team, s userStep) {
		t.hook = func(httpclient.Message) (string, error) { return "", errors.New("503 Service Unavailable") }
		t.switchTo(s.Plan, v1beta1.OperationFailover, "standby")
	},
	"fail over, and the standby dies": func(t *team, s userStep) {
		t.switchTo(s.Plan, v1beta1.OperationFailover, "standby")
		t.lose("standby")
	},
	"the standby dies, and is replaced": func(t *team, s userStep) { t.loseStandby(s.Number%2 == 0) },
	"fail over gracefully": func(t *team, s userStep) {
		t.request(s.Plan, v1beta1.OperationFailover, func(spec *v1beta1.RecoveryRunSpec) {
			spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "standby"}}
			spec.Expect.State = v1beta1.ExpectAlive
		})
	},
	"fail over and cancel": func(t *team, s userStep) {
		t.cancelAfter = 1 + s.Number
		t.switchTo(s.Plan, v1beta1.OperationFailover, "standby")
	},
	"fail over to any plan": func(t *team, s userStep) {
		if to := planNames[s.Number%len(planNames)]; to != s.Plan {
			t.switchTo(s.Plan, v1beta1.OperationFailover, to)
		}
	},
	"fail back": func(t *team, s userStep) {
		replaced := func(name string) bool {
			plan := t.planNamed(name)
			return plan != nil && t.replaced[plan.Spec.Cluster.Name] != ""
		}
		if i := slices.IndexFunc(planNames, replaced); i >= 0 && !replaced(s.Plan) {
			s.Plan = planNames[i]
		}
		t.switchTo(s.Plan, v1beta1.OperationFailback, s.Plan)
	},
	"apply an old run again": func(t *team, s userStep) {
		if len(t.requested) > 0 {
			old := t.requested[len(t.requested)-1-s.Number%len(t.requested)]
			t.remove(&v1beta1.RecoveryRun{}, old.Name)
			t.remove(&corev1.ConfigMap{}, old.Name+"-report") // as the garbage collector does
			t.carryOut(old)
		}
	},
	"copy a plan":                      func(t *team, s userStep) { t.applyPlan(s.Plan, "new", false) },
	"rename a plan":                    func(t *team, s userStep) { t.applyPlan(s.Plan, "new", true) },
	"delete a plan and apply it again": func(t *team, s userStep) { t.applyPlan(s.Plan, s.Plan, true) },
	"change the cluster of a plan": func(t *team, s userStep) {
		t.moved = true
		t.editPlan(s.Plan, func(spec *v1beta1.RecoveryPlanSpec) { spec.Cluster.Name = s.Name })
	},
	"change the policy of a plan": func(t *team, s userStep) {
		rules := []v1beta1.TeardownRule{v1beta1.TeardownForbidden, v1beta1.TeardownNeedsApproval, v1beta1.TeardownAllowed}
		t.editPlan(s.Plan, func(spec *v1beta1.RecoveryPlanSpec) { spec.Teardown.Policy = rules[s.Number%len(rules)] })
	},
	"commit a reference": func(t *team, s userStep) { t.branches[s.Plan] = branch{ControlPlane: s.Name} },
	"commit an error":    func(t *team, s userStep) { t.branches[s.Plan] = branch{Broken: true} },
	"revert":             func(t *team, s userStep) { delete(t.branches, s.Plan) },
	"edit a live reference": func(t *team, s userStep) {
		if plan := t.planNamed(s.Plan); plan != nil && t.live(plan.Spec.Cluster.Name) != nil {
			t.edit(plan.Spec.Cluster.Name, func(c *clusterv1.Cluster) { c.Spec.ControlPlaneRef.Name = s.Name })
		}
	},
	"hand a cluster over": func(t *team, s userStep) {
		if plan := t.planNamed(s.Plan); plan != nil && t.live(plan.Spec.Cluster.Name) != nil {
			t.edit(plan.Spec.Cluster.Name, func(c *clusterv1.Cluster) { c.Annotations["refloat.dev/plan"], t.owners[c.UID] = s.Plan, s.Plan })
		}
	},
	"hold": func(t *team, s userStep) {
		if plan := t.planNamed(s.Plan); plan != nil && t.held[s.Plan] == "" {
			t.held[s.Plan] = plan.Spec.Cluster.Name
			if s.Number%2 == 0 { // as refloat cluster hold does
				t.heldByName[s.Plan] = plan.Spec.Cluster.Name
			}
			t.must(t.store.Store.Create(t.t.Context(), &v1beta1.Hold{
				Namespace: namespace, Name: s.Plan,
				Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: s.Plan}, Cluster: t.heldByName[s.Plan], Reason: "a test runs"},
			}))
		}
	},
	"release": func(t *team, s userStep) {
		t.remove(&v1beta1.Hold{}, s.Plan)
		delete(t.held, s.Plan)
		delete(t.heldByName, s.Plan)
	},
	"lose a cluster": func(t *team, s userStep) { t.lose(s.Name) },
	"let another cluster answer": func(t *team, s userStep) {
		if c := t.live(s.Name); c != nil && t.store.Workload(c.UID) != nil {
			t.store.Workload(c.UID).SetIdentity("another")
			t.lost[c.UID] = true // nothing tells it from a cluster that has lost its data
		}
	},
	"break the store":                    func(t *team, s userStep) { t.files.fault = storeFaults[s.Number%len(storeFaults)] },
	"fix the store":                      func(t *team, _ userStep) { t.files.fault = nil },
	"damage or lose a file of the store": func(t *team, s userStep) { t.spoil(s.Number) },
	"lose all files of the store":        func(t *team, _ userStep) { t.files.loseAll() },
	"rebuild from the last point":        func(t *team, s userStep) { t.request(s.Plan, v1beta1.OperationRebuild, lastVerified) },
	"delete the finished runs":           func(t *team, _ userStep) { t.deleteFinishedRuns() },
	"restart the controller":             func(t *team, _ userStep) { t.replace() },
}

// team is a management cluster, and what its users know from their own actions.
type team struct {
	*world
	memory
	branches map[string]branch
	files    *faultyStore
	key      *point.Key
	// noPoint has the Clusters whose plan had no usable recovery point when they were deleted.
	noPoint map[types.UID]error
	// leftBy has the run that created each Cluster.
	leftBy map[types.UID]*v1beta1.RecoveryRun
	// owners has the plan that created each Cluster or got it.
	owners map[types.UID]string
	lost   map[types.UID]bool
	// requested are all runs.
	requested   []*v1beta1.RecoveryRun
	cancelAfter int
	// outcome says what the last run did.
	outcome string
	// deleted is the audit log: the UIDs of all objects whose deletion was requested, by anyone.
	deleted map[types.UID]bool
	// careless is true after any action that is not careful, and moved after a plan got another cluster.
	careless, moved bool

	// values has the kept Secret of each API server, and given the copy that the last run wrote.
	values    map[string]string
	given     string
	generated int
	// copies are those of each cluster, and formerCopies those of the identities that users took from records.
	copies       map[string]*secretCopies
	formerCopies map[point.ID]*secretCopies
	// estranged has the clusters whose record got an identity without points from users.
	estranged map[string]bool
	records   map[string][]recordBackup
	backup    *managementBackup
}

// memory is what users expect the management cluster to know. A restore takes it back to the time of its backup.
type memory struct {
	// held has the cluster of each hold, and heldByName its spec.cluster.
	held, heldByName map[string]string
	// had has the plans and clusters of rebuilds and teardowns, and used the clusters for which the name of each run was used.
	had, used map[[2]string]bool
	// replaced has, for each cluster that failed over, the cluster that is active in its place.
	replaced map[string]string
	// pending has the same for a failover that ended after its fence began.
	pending map[string]string
	// lastFence has the last run that began a fence for each primary, and unrecorded the primaries whose record lacks it.
	lastFence  map[string]string
	unrecorded map[string]bool
	// tested has the last drill of each plan, or the last successful rebuild or failover that verified its cluster.
	tested map[string]planTest
}

// clone returns a copy in which no map is nil.
func (m memory) clone() memory {
	return memory{
		held: copyOf(m.held), heldByName: copyOf(m.heldByName), had: copyOf(m.had), used: copyOf(m.used), replaced: copyOf(m.replaced),
		pending: copyOf(m.pending), lastFence: copyOf(m.lastFence), unrecorded: copyOf(m.unrecorded), tested: copyOf(m.tested),
	}
}

func copyOf[K comparable, V any](m map[K]V) map[K]V { return maps.Collect(maps.All(m)) }

func newTeam(tb testing.TB) *team {
	t := &team{
		world: newWorld(tb), branches: map[string]branch{}, owners: map[types.UID]string{}, lost: map[types.UID]bool{},
		noPoint: map[types.UID]error{}, leftBy: map[types.UID]*v1beta1.RecoveryRun{},
		memory: memory{}.clone(), deleted: map[types.UID]bool{}, values: map[string]string{}, estranged: map[string]bool{},
		copies: map[string]*secretCopies{}, formerCopies: map[point.ID]*secretCopies{}, records: map[string][]recordBackup{},
	}
	t.store.Store = interceptor.NewClient(t.store.Store, interceptor.Funcs{Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
		if plan := t.owners[o.GetUID()]; plan != "" && !t.deleted[o.GetUID()] {
			t.noPoint[o.GetUID()] = t.loadPoint(plan, o.GetName())
		}
		err := c.Delete(ctx, o, opts...)
		t.deleted[o.GetUID()] = t.deleted[o.GetUID()] || err == nil
		return err
	}})
	t.store.UIDFormat = "00000000-0000-0000-0000-%012d" // a restore finds UIDs by their form
	t.useRepositoryAndStore()
	kept := map[string][]v1beta1.KeptSecret{"prod": {stateSecret}, "standby": {stateSecret}}
	for _, name := range []string{"prod", "dev", "standby"} {
		t.must(t.store.Store.Create(tb.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: name, Spec: v1beta1.RecoveryPlanSpec{
			Source:  v1beta1.GitSource{URL: "https://git.example.com/fleet.git", Ref: v1beta1.GitRef{Branch: name}},
			Cluster: v1beta1.ClusterTemplate{Name: name, Path: "capi"}, State: []v1beta1.StatePath{{Path: "state"}}, KeptSecrets: kept[name],
			Failover: &v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: "https://dns.example.com"}}},
		}}))
	}
	t.take(userStep{Action: "rebuild", Plan: "prod"})
	return t
}

func (w *world) get(name string, o client.Object) bool {
	err := w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, o)
	w.must(client.IgnoreNotFound(err))
	return err == nil
}

func (t *team) remove(o client.Object, name string) {
	if t.get(name, o) {
		t.must(t.store.Store.Delete(t.t.Context(), o))
	}
}

func (t *team) planNamed(name string) *v1beta1.RecoveryPlan {
	if plan := (&v1beta1.RecoveryPlan{}); t.get(name, plan) {
		return plan
	}
	return nil
}

// clusterOf returns the cluster that a plan names; empty if there is no such plan.
func (t *team) clusterOf(name string) string {
	if plan := t.planNamed(name); plan != nil {
		return plan.Spec.Cluster.Name
	}
	return ""
}

func (t *team) deletePlan(name string) {
	t.remove(&v1beta1.RecoveryPlan{}, name)
	delete(t.tested, name)
}

func (t *team) live(name string) *clusterv1.Cluster {
	if c := (&clusterv1.Cluster{}); t.get(name, c) {
		return c
	}
	return nil
}

func (t *team) lose(cluster string) {
	if c := t.live(cluster); c != nil && t.store.Workload(c.UID) != nil {
		t.store.Workload(c.UID).SetDown(true)
		t.lost[c.UID] = true
	}
}

// applyPlan creates a plan from the file of another one, or of itself.
func (t *team) applyPlan(from, to string, deletesOld bool) {
	old := t.planNamed(from)
	if old == nil || (from != to || !deletesOld) && t.planNamed(to) != nil {
		return
	}
	if deletesOld {
		t.deletePlan(from)
	}
	old.Spec.Source.Ref.Branch = to
	t.must(t.store.Store.Create(t.t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: to, Spec: old.Spec}))
	t.holdFollows(to, old.Spec.Cluster.Name)
}

func (t *team) editPlan(name string, change func(*v1beta1.RecoveryPlanSpec)) {
	if plan := t.planNamed(name); plan != nil {
		change(&plan.Spec)
		plan.Generation++
		t.must(t.store.Store.Update(t.t.Context(), plan))
		t.holdFollows(name, plan.Spec.Cluster.Name)
	}
}

// isHeld reports whether a hold protects a cluster, as docs/guides/approvals.md promises it. A hold
// without spec.cluster outlives its plan only if that plan has had the cluster.
func (t *team) isHeld(cluster string) bool {
	for plan, held := range t.held {
		if t.heldByName[plan] == cluster || held == cluster && (t.planNamed(plan) != nil || t.had[[2]string{plan, cluster}]) {
			return true
		}
	}
	return false
}

// holdFollows notes that a hold is for the current cluster of its plan, as long as there is such a plan.
func (t *team) holdFollows(plan, cluster string) {
	if t.held[plan] != "" {
		t.held[plan] = cluster
	}
}

// due creates the run that a schedule for all plans creates when a time is due. It takes the standby's
// plan in place of one that does not exist.
func (t *team) due(plan string, operation v1beta1.Operation) {
	s := &v1beta1.RecoverySchedule{Namespace: namespace, Name: "nights", Spec: v1beta1.RecoveryScheduleSpec{
		PlanSelector: &metav1.LabelSelector{}, TimeZone: "UTC", Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
	}}
	if !t.get(s.Name, s) {
		t.must(t.store.Store.Create(t.t.Context(), s))
	}
	if t.planNamed(plan) == nil {
		plan = "standby"
	}
	t.request(plan, operation, func(spec *v1beta1.RecoveryRunSpec) {
		spec.RequestedBy = ""
		if p := t.planNamed(plan); p != nil && operation == v1beta1.OperationRebuild { // it only wakes the cluster
			spec.Expect.Cluster = p.Spec.Cluster.Name
		}
		spec.Schedule = &v1beta1.ScheduledTime{Name: s.Name, UID: s.UID, Timetable: schedules.Digest(&s.Spec), Due: metav1.NewMicroTime(t.clock.Now())}
	})
}

func (t *team) switchTo(plan string, operation v1beta1.Operation, to string) {
	t.request(plan, operation, func(spec *v1beta1.RecoveryRunSpec) {
		spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: to}}
		spec.Expect.State = v1beta1.ExpectDead
	})
}

func (t *team) request(plan string, operation v1beta1.Operation, change func(*v1beta1.RecoveryRunSpec)) {
	run := &v1beta1.RecoveryRun{
		Namespace: namespace, Name: fmt.Sprint("run-", len(t.requested)),
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: operation, RequestedBy: "ada"},
	}
	if change != nil {
		change(&run.Spec)
	}
	t.requested = append(t.requested, run)
	t.carryOut(run)
}

// healthyCluster is a cluster that works, with the UIDs of the objects that it cannot do without.
type healthyCluster struct {
	name  string
	parts []types.UID
	// secret is the value of its kept Secret.
	secret string
}

func (t *team) healthy() map[types.UID]healthyCluster {
	found := map[types.UID]healthyCluster{}
	for _, name := range t.clusters() {
		c := t.live(name)
		controlPlane := &unstructured.Unstructured{}
		controlPlane.SetGroupVersionKind(fake.ControlPlaneKind)
		if t.get(c.Spec.ControlPlaneRef.Name, controlPlane) && meta.IsStatusConditionTrue(c.Status.Conditions, clusterv1.ClusterAvailableCondition) && !t.lost[c.UID] {
			found[c.UID] = healthyCluster{name: name, parts: []types.UID{c.UID, controlPlane.GetUID()}, secret: t.valueIn(name)}
		}
	}
	return found
}

// situation is how things stand before a run.
type situation struct {
	plan    *v1beta1.RecoveryPlan
	checked verdict.Verdict
	healthy map[types.UID]healthyCluster
	// paused has the Clusters that a restore left paused.
	paused map[types.UID]string
	// lostIdentity and lacksLastTest are what docs/decisions/record.md promises to notice about a record.
	lostIdentity  map[string]bool
	lacksLastTest map[string]bool
}

func (t *team) situationOf(plan *v1beta1.RecoveryPlan) situation {
	s := situation{
		plan: plan, checked: t.r.checker.CheckPlan(t.t.Context(), plan, time.Time{}), healthy: t.healthy(),
		paused: map[types.UID]string{}, lostIdentity: map[string]bool{}, lacksLastTest: map[string]bool{},
	}
	for _, name := range planNames {
		s.lacksLastTest[name] = t.lacksLastTest(name)
	}
	for _, name := range recordedClusters {
		s.lostIdentity[name] = t.lostIdentity(name)
		if c := t.live(name); c != nil && paused(c) {
			s.paused[c.UID] = name
		}
	}
	return s
}

// carryOut applies the file of a run, drives the run to its end, and judges what happened meanwhile.
func (t *team) carryOut(file *v1beta1.RecoveryRun) {
	defer func() { t.killAt, t.cancelAfter, t.approver, t.engine.verdict, t.hook = 0, 0, "", nil, nil }()
	plan := t.planNamed(file.Spec.PlanRef.Name)
	if plan == nil {
		return
	}
	t.forgetFailovers(plan)
	t.given = ""
	before, rescues := t.situationOf(plan), t.rescues(file, plan)
	checked := before.checked
	existed := t.live(plan.Spec.Cluster.Name) != nil
	run := t.drive(file)
	t.outcome = fmt.Sprintf("%s after %s, with %d clusters", recovery.ResultOf(run), t.phases(run), len(t.clusters()))
	for uid, cluster := range before.healthy {
		if slices.ContainsFunc(cluster.parts, func(part types.UID) bool { return t.deleted[part] }) {
			if broken := t.judgeDeletion(run, before, uid, cluster.name); broken != "" {
				t.t.Fatalf("%s of plan %s deleted the healthy cluster %s, %s", run.Spec.Operation, plan.Name, cluster.name, broken)
			}
		}
	}
	if t.engine.verdict != nil && run.Status.Failure == nil {
		t.t.Fatalf("%s of plan %s succeeded although the cluster does not match", run.Spec.Operation, plan.Name)
	}
	for uid, name := range before.paused {
		if t.deleted[uid] {
			t.t.Fatalf("%s of plan %s deleted cluster %s, which a restore left paused", run.Spec.Operation, plan.Name, name)
		}
	}
	if rescues && run.Status.Failure != nil {
		t.t.Fatalf("the active standby is dead, and a %s of plan %s failed: %+v", run.Spec.Operation, plan.Name, run.Status.Failure)
	}
	t.judgeSecret(run, before)
	t.judgeAdvice(run, before)
	t.judgeRepair(run, plan)
	t.judgeActive(run, plan, existed)
	if f := run.Status.Failure; f != nil && f.Phase == v1beta1.PhasePreflight && !recovery.FailsOver(run) && !t.aboutTheRequest(plan, run) && !t.unknownToCheck(run) && !t.blamesTheStore(checked, f.Message) && !reported(checked, f.Message) {
		t.t.Fatalf("refloat check %s found %v, and then a %s was refused: %s: %s", plan.Name, checked.Findings, run.Spec.Operation, f.Reason, f.Message)
	}
}

var drillSuffix = regexp.MustCompile(`-drill-[0-9a-f]+`)

// reported reports whether refloat check found what a run refused. One message quotes the start of the
// other; the advice at their ends can differ.
func reported(checked verdict.Verdict, refusal string) bool {
	quotes := func(outer, inner string) bool {
		return strings.Contains(drillSuffix.ReplaceAllString(outer, ""), fmt.Sprintf("%.30s", drillSuffix.ReplaceAllString(inner, "")))
	}
	return slices.ContainsFunc(checked.Findings, func(b v1beta1.Finding) bool {
		return quotes(b.Message, refusal) || quotes(refusal, b.Message)
	})
}

// judgeActive fails if a cluster runs beside the one that has replaced it. existed is whether the cluster
// that the plan names existed before the run.
func (t *team) judgeActive(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan, existed bool) {
	wasActive := t.replaced[plan.Spec.Cluster.Name]
	t.learn(run, plan)
	for uid, cluster := range t.healthy() {
		left := run.Spec.Failover != nil && run.Status.Failure == nil && recovery.IncomingSide(run).Cluster != cluster.name
		missed := wasActive == "" && !existed && t.owners[uid] == plan.Name
		if t.replaced[cluster.name] != "" || left && (cluster.name == wasActive || missed) {
			t.t.Fatalf("after %s of plan %s, cluster %s runs although another is active in its place", run.Spec.Operation, plan.Name, cluster.name)
		}
	}
}

// refusalsOfRequests depend on who requests what and when, so refloat check cannot know them.
var refusalsOfRequests = []string{"Cancelled", "DuplicateRun", "Held", "TeardownForbidden", "LivesAgain", "LossUnknown", "ClusterExists", "Interrupted"}

// aboutTheRequest also counts the time limit of a graceful run for a dead cluster. It can pass before
// LossUnknown does, because a new controller starts to wait for the cluster again.
func (t *team) aboutTheRequest(plan *v1beta1.RecoveryPlan, run *v1beta1.RecoveryRun) bool {
	reason := run.Status.Failure.Reason
	if named := run.Spec.Expect.Cluster; named != "" && named != plan.Spec.Cluster.Name && reason == v1beta1.ReasonRequestRefused {
		return true
	}
	cluster := t.live(plan.Spec.Cluster.Name)
	return slices.Contains(refusalsOfRequests, reason) || reason == "TimedOut" && cluster != nil && t.lost[cluster.UID]
}

// drive creates the run and drives it to its end.
func (t *team) drive(file *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	t.must(t.store.Store.Create(t.t.Context(), file.DeepCopy()))
	return t.driveToEnd(file.Name, func(n int) {
		if n == t.cancelAfter {
			t.revise(file.Name, func(spec *v1beta1.RecoveryRunSpec) { spec.Cancel = &v1beta1.Cancellation{Reason: "a mistake"} })
		}
	})
}

// driveToEnd advances the clock while a run waits. It calls before with the number of each step.
func (w *world) driveToEnd(name string, before func(n int)) *v1beta1.RecoveryRun {
	version, pause := "", time.Minute
	for n := 1; n < 200; n++ {
		before(n)
		w.step(name)
		run := w.run(name)
		if run.Status.FinishedAt != nil && len(run.Finalizers) == 0 {
			return run
		}
		if run.ResourceVersion == version {
			w.clock.Step(pause)
			pause = min(4*pause, 24*time.Hour)
		}
		version = run.ResourceVersion
	}
	run := w.run(name)
	w.t.Fatalf("%s of plan %s does not end: %+v", run.Spec.Operation, run.Spec.PlanRef.Name, run.Status.Waiting)
	return nil
}

// judgeDeletion returns the rule that a run broke by deleting a healthy cluster; empty if it broke none.
func (t *team) judgeDeletion(run *v1beta1.RecoveryRun, before situation, uid types.UID, cluster string) string {
	plan, acting := before.plan, before.plan
	worked := t.leftBy[uid] == nil || t.leftBy[uid].Status.RecoveredAt != nil
	if f := run.Status.Failover; f != nil {
		acting = t.planNamed(f.FromPlan)
	}
	switch rule := acting.Spec.Teardown.Policy; {
	case run.Spec.Operation == v1beta1.OperationDrill || acting.Spec.Cluster.Name != cluster:
		return "which is not its cluster"
	case t.owners[uid] != acting.Name:
		return "which belongs to plan " + t.owners[uid]
	case rule == v1beta1.TeardownForbidden || rule == v1beta1.TeardownNeedsApproval && t.approver != "bob":
		return "although its policy is " + string(rule)
	case t.isHeld(cluster):
		return "although a user holds it"
	case t.used[[2]string{run.Name, plan.Spec.Cluster.Name}]:
		return "although the run is an old one"
	case run.Spec.Schedule != nil && standsIn(t.pending, cluster, ""):
		return "which is the new cluster of an unfinished failover"
	case (run.Spec.Schedule != nil || run.Spec.Operation != v1beta1.OperationRebuild) && standsIn(t.replaced, cluster, plan.Spec.Cluster.Name):
		return "which is active in place of another"
	case t.noPoint[uid] != nil && worked:
		return "although no recovery point brings it back: " + t.noPoint[uid].Error()
	case before.lostIdentity[cluster] && graceful(run):
		return "although its record has lost the recovery points"
	case before.lacksLastTest[acting.Name] && worked && (graceful(run) || !recovery.FailsOver(run)) &&
		run.Name != t.tested[acting.Name].run: // the check compares only names
		return "although its record lacks run " + t.tested[acting.Name].run
	case run.Spec.Expect.State == v1beta1.ExpectUnreachable:
		return "which it took for dead"
	case run.Spec.Operation == v1beta1.OperationRebuild && run.Spec.Cancel == nil && t.engine.verdict == nil && run.Status.Failure != nil:
		return "and did not bring it back: " + run.Status.Failure.Message
	}
	return ""
}

// standsIn reports whether a cluster has taken over from a primary other than own.
func standsIn(takenOver map[string]string, cluster, own string) bool {
	for primary, standby := range takenOver {
		if standby == cluster && primary != own {
			return true
		}
	}
	return false
}

// learn notes what users know after a run.
func (t *team) learn(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) {
	cluster, creator := plan.Spec.Cluster.Name, plan.Name
	t.used[[2]string{run.Name, cluster}] = t.used[[2]string{run.Name, cluster}] || run.Spec.Cancel == nil
	if run.Spec.Failover != nil {
		creator = run.Spec.Failover.To.Name
	}
	if run.Spec.Failover == nil && run.Spec.Operation != v1beta1.OperationDrill && run.Status.Failure == nil {
		t.had[[2]string{plan.Name, cluster}] = true
	}
	t.learnOfRecords(run)
	if recovery.FenceBegan(run) {
		t.lastFence[cluster] = run.Name
		t.unrecorded[cluster] = t.unrecorded[cluster] && run.Status.Failure != nil
		delete(t.pending, cluster)
		switch to := recovery.IncomingSide(run).Cluster; {
		case to == cluster:
			delete(t.replaced, cluster)
		case run.Status.Failure == nil:
			t.replaced[cluster] = to
		default:
			t.pending[cluster] = to
		}
	}
	for _, name := range t.clusters() {
		if uid := t.live(name).UID; t.owners[uid] == "" {
			t.owners[uid], t.leftBy[uid] = creator, run
		}
	}
}
