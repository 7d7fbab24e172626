package controller

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/schedules"
)

// TestMornings takes one development cluster through random days. Each morning must bring the best cluster that Git or the
// store can give, and each object that users have made by hand must be in the snapshot that a report names.
func TestMornings(t *testing.T) {
	search(t, func(r *rapid.T) {
		event := rapid.SampledFrom(slices.Sorted(maps.Keys(dayEvents)))
		events := rapid.SliceOfN(event, 0, 4)
		days := rapid.SliceOfN(rapid.Custom(func(r *rapid.T) officeDay {
			return officeDay{
				ByDay: events.Draw(r, "by day"), Dies: rapid.IntRange(0, 5).Draw(r, "dies") == 5,
				AtNight: events.Draw(r, "at night"), ByUser: rapid.Bool().Draw(r, "by a user"),
			}
		}), 1, 5).Draw(r, "days")
		newOffice(sequenceTB{t, r}).live(days)
	})
}

// TestMorningsThatFailed repeats days that once broke a rule, or that break one if a protection is removed.
func TestMorningsThatFailed(t *testing.T) {
	for name, days := range map[string][]officeDay{
		"a drill hides a fault":         {{AtNight: []string{"commit what only a drill survives", "drill"}}},
		"a bad commit and a full store": {{AtNight: []string{"fill or empty the store", "commit what cannot be applied"}}},
		"many points with one fault":    {{ByDay: []string{"commit what only a warm cluster runs"}}},
		"the evening's point without Git": {
			{ByDay: []string{"commit", "create an object by hand"}, AtNight: []string{"Git fails", "rotate the key"}, ByUser: true},
		},
	} {
		t.Run(name, func(t *testing.T) { newOffice(t).live(days) })
	}
}

// officeDay begins with a cluster, and ends with the next morning.
type officeDay struct {
	ByDay, AtNight []string
	// Dies is true if the cluster dies before the night, and ByUser if a user asks for the next one instead of the schedule.
	Dies, ByUser bool
}

var dayEvents = map[string]func(*office){
	"commit":                               func(o *office) { o.commit("") },
	"commit what does not render":          func(o *office) { o.commit(v1beta1.PhasePreflight) },
	"commit a cluster that cannot start":   func(o *office) { o.commit(v1beta1.PhaseProvision) },
	"commit what cannot be applied":        func(o *office) { o.commit(v1beta1.PhaseWaves) },
	"commit what does not verify":          func(o *office) { o.commit(v1beta1.PhaseVerify) },
	"commit what only a drill survives":    func(o *office) { o.commit(outsideDrills) },
	"commit what only a warm cluster runs": (*office).commitForWarmCluster,
	"Git fails":                            func(o *office) { o.gitDown = true },
	"Git returns":                          func(o *office) { o.gitDown = false },
	"drill":                                func(o *office) { o.carryOut(v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationDrill}) },
	"check":                                (*office).check,
	"rename the plan":                      (*office).rename,
	"rotate the key":                       (*office).rotateKey,
	"create an object by hand":             (*office).createByHand,
	"delete or restore the Secret":         (*office).toggleSecret,
	"fill or empty the store":              (*office).toggleStore,
}

// outsideDrills is where a commit fails whose fault is in what a drill turns off.
const outsideDrills v1beta1.Phase = "Waves, except in a drill"

// whenCold is where a commit fails that needs something which only the living cluster has.
const whenCold v1beta1.Phase = "Waves, although it runs"

// revision is a commit.
type revision struct {
	N int
	// FailsIn is empty for a commit that works.
	FailsIn v1beta1.Phase
}

func (r revision) hash() string { return fmt.Sprintf("%04d%s", r.N, strings.Repeat("a", 36)) }

// office is a management cluster with one plan, its repository, and what its users know.
type office struct {
	*scripted
	*world
	planName string
	history  []revision
	gitDown  bool
	files    *faultyStore
	keys     []byte
	runs     int
	// current is the run that the controller works on.
	current string
	// running has the commit of each API server, and byHand the objects that users have created there.
	running map[string]revision
	byHand  map[string][]string
	// best is the last commit that a run or a check has seen working in the cluster, while the store had room.
	best revision
	// rebuilt is the last of them that a run has brought up.
	rebuilt revision
}

func newOffice(tb testing.TB) *office {
	w := newWorld(tb)
	o := &office{
		scripted: w.engine, world: w, planName: "plan", history: []revision{{}}, files: &faultyStore{files: map[string][]byte{}},
		running: map[string]revision{}, byHand: map[string][]string{},
	}
	w.store.Store = interceptor.NewClient(w.store.Store, interceptor.Funcs{Create: o.provision})
	w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjects })
	w.must(w.store.Store.Create(tb.Context(), &v1beta1.RecoverySchedule{
		Namespace: namespace, Name: "nights",
		Spec: v1beta1.RecoveryScheduleSpec{
			PlanSelector: &metav1.LabelSelector{}, TimeZone: "UTC",
			Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
		},
	}))
	o.rotateKey()
	return o
}

func (o *office) live(days []officeDay) {
	o.morning(true)
	for _, day := range days {
		for _, event := range day.ByDay {
			o.clock.Step(time.Minute)
			dayEvents[event](o)
		}
		if day.Dies {
			o.store.Workload(o.uid("dev")).SetDown(true)
			delete(o.byHand, o.host())
			o.files.fault = nil
			o.rebuild(v1beta1.RecoveryRunSpec{Expect: v1beta1.Expectation{State: v1beta1.ExpectUnreachable}})
		}
		o.carryOut(o.scheduled(v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationTeardown}))
		for _, event := range day.AtNight {
			o.clock.Step(time.Minute)
			dayEvents[event](o)
		}
		o.morning(day.ByUser)
	}
}

// morning starts the cluster, unless the night was refused.
func (o *office) morning(byUser bool) {
	if slices.Contains(o.clusters(), "dev") {
		return
	}
	if byUser {
		o.rebuild(v1beta1.RecoveryRunSpec{})
	} else {
		o.rebuild(o.scheduled(v1beta1.RecoveryRunSpec{}))
	}
}

// rebuild carries out a run and its repetitions, and judges the cluster that they bring. The first cluster has left a point
// that works, so there is no excuse for none.
func (o *office) rebuild(spec v1beta1.RecoveryRunSpec) {
	spec.Operation = v1beta1.OperationRebuild
	run := o.carryOut(spec)
	for n := 1; run.Status.FallbackCause != ""; n++ {
		if n == v1beta1.MaxTried {
			o.t.Fatalf("run %s is repeated, although %d runs have failed", run.Name, n)
		}
		if next := recovery.RepeatedAs(run); next != "" {
			run = o.drive(next)
		} else {
			run = o.carryOut(o.scheduled(recovery.Repetition(run)))
		}
	}
	if run.Status.Failure != nil {
		o.t.Fatalf("there is no cluster, although commit %d works and is stored: %+v", o.best.N, run.Status.Failure)
	}
	want := o.best
	if o.head().FailsIn == "" && !o.gitDown && o.hasSecret() {
		want = o.head()
	}
	got := o.running[o.host()]
	if got.N < want.N {
		o.t.Fatalf("the cluster has commit %d instead of %d: %s", got.N, want.N, recovery.PointNote(run))
	}
	if got != o.head() && !recovery.FellBack(run) {
		o.t.Fatalf("the cluster has commit %d, and run %s does not say so", got.N, run.Name)
	}
	if o.sawWorking(got); o.files.fault == nil {
		o.rebuilt = got
	}
}

func (o *office) sawWorking(commit revision) {
	switch {
	case o.files.fault != nil:
	case commit.FailsIn == "":
		o.best = commit
	default: // when this one has failed, the next best is the last rebuild
		o.best = o.rebuilt
	}
}

func (o *office) scheduled(spec v1beta1.RecoveryRunSpec) v1beta1.RecoveryRunSpec {
	s := &v1beta1.RecoverySchedule{}
	o.must(o.store.Store.Get(o.t.Context(), client.ObjectKey{Namespace: namespace, Name: "nights"}, s))
	spec.Schedule = &v1beta1.ScheduledTime{Name: s.Name, UID: s.UID, Timetable: schedules.Digest(&s.Spec), Due: metav1.NewMicroTime(o.clock.Now())}
	return spec
}

// carryOut creates a run and drives it to its end.
func (o *office) carryOut(spec v1beta1.RecoveryRunSpec) *v1beta1.RecoveryRun {
	o.runs++
	spec.PlanRef.Name = o.planName
	run := &v1beta1.RecoveryRun{Namespace: namespace, Name: fmt.Sprint("run-", o.runs), Spec: spec}
	o.must(o.store.Store.Create(o.t.Context(), run))
	return o.drive(run.Name)
}

// drive advances the clock while a run waits, and then judges what the run has deleted.
func (o *office) drive(name string) *v1beta1.RecoveryRun {
	o.current = name
	old := o.host()
	run := o.driveToEnd(name, func(int) {})
	if old == "" || o.host() == old || run.Spec.Operation == v1beta1.OperationDrill {
		return run
	}
	if o.running[old] == o.head() && run.Status.Pinned.Point == "" && !recovery.IntentOf(run).Dead() {
		o.sawWorking(o.head())
	}
	if len(o.byHand[old]) == 0 {
		return run
	}
	saved, err := o.r.Points.Snapshots(o.t.Context(), o.thePlan(), point.SnapshotQuery{Name: o.report(run).Loss.Snapshot})
	o.must(err)
	for _, name := range o.byHand[old] {
		if !slices.ContainsFunc(saved.Objects, func(s loss.Saved) bool { return s.ID.Name == name }) {
			o.t.Fatalf("run %s has deleted %s, which its snapshot lacks", run.Name, name)
		}
	}
	return run
}

func (o *office) head() revision { return o.history[len(o.history)-1] }

func (o *office) host() string { return o.hostOf("dev") }

func (o *office) thePlan() *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{}
	o.must(o.store.Store.Get(o.t.Context(), client.ObjectKey{Namespace: namespace, Name: o.planName}, plan))
	return plan
}

// commit pushes a commit. Flux deploys it, unless it is suspended or the workloads have a fault.
func (o *office) commit(failsIn v1beta1.Phase) {
	if o.gitDown {
		return
	}
	o.history = append(o.history, revision{N: len(o.history), FailsIn: failsIn})
	deploys := failsIn == "" || failsIn == v1beta1.PhaseProvision || failsIn == whenCold
	if host := o.host(); host != "" && deploys && o.clusterRecord("dev").Incarnation.Suspended == nil {
		o.running[host] = o.head()
	}
}

// commitForWarmCluster leaves more points with the same fault than a rebuild has tries.
func (o *office) commitForWarmCluster() {
	for range v1beta1.MaxTried {
		o.clock.Step(time.Minute)
		o.commit(whenCold)
		o.check()
	}
}

func (o *office) check() {
	if o.checked(o.planName).Passed() != "" && o.host() != "" && o.running[o.host()] == o.head() {
		if o.clusterRecord("dev").Incarnation.Suspended == nil {
			o.sawWorking(o.head())
		}
	}
}

func (o *office) rename() {
	plan := o.thePlan()
	o.must(o.store.Store.Delete(o.t.Context(), plan))
	o.planName += "x"
	o.must(o.store.Store.Create(o.t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: o.planName, Spec: plan.Spec}))
	if o.host() != "" {
		o.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = o.planName })
	}
}

// rotateKey restarts the controller with a new key before the old ones.
func (o *office) rotateKey() {
	next, err := point.NewKeyFile()
	o.must(err)
	o.keys = append(next, o.keys...)
	key, err := point.ParseKey(o.keys)
	o.must(err)
	o.configure = func(options *Options) { options.Engine, options.Points = o, point.New(o.files, key) }
	o.replace()
}

func (o *office) createByHand() {
	if host := o.host(); host != "" {
		o.byHand[host] = append(o.byHand[host], fmt.Sprint("scratch-", o.clock.Now().Unix()))
	}
}

func (o *office) hasSecret() bool {
	return o.store.Store.Get(o.t.Context(), client.ObjectKey{Namespace: namespace, Name: "age"}, &corev1.Secret{}) == nil
}

func (o *office) toggleSecret() {
	if o.hasSecret() {
		o.deleteBootstrapSecret()
		return
	}
	secret := &corev1.Secret{Namespace: namespace, Name: "age", Data: map[string][]byte{"age.key": []byte("canary")}}
	o.must(o.store.Store.Create(o.t.Context(), secret))
}

func (o *office) toggleStore() {
	if o.files.fault == nil {
		o.files.fault = storeFaults[0]
	} else {
		o.files.fault = nil
	}
}

// revisionOf returns the commit with a hash.
func (o *office) revisionOf(hash string) revision {
	return o.history[slices.IndexFunc(o.history, func(r revision) bool { return r.hash() == hash })]
}

// provision keeps the Cluster of a bad commit from starting.
func (o *office) provision(ctx context.Context, c client.WithWatch, object client.Object, opts ...client.CreateOption) error {
	if object.GetObjectKind().GroupVersionKind().Kind == "Cluster" && len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) == 0 {
		reason := ""
		if o.revisionOf(o.run(o.current).Status.Pinned.Commit).FailsIn == v1beta1.PhaseProvision {
			reason = "the image does not exist"
		}
		o.store.HoldProvisioning(object.GetName(), reason)
	}
	return c.Create(ctx, object, opts...)
}

var errGitDown = fmt.Errorf("the repository answered with status 503: %w", manifests.ErrTemporary)

func (o *office) Probe(_ context.Context, request engine.RenderRequest, _ time.Duration) ([]git.Probed, error) {
	if o.gitDown {
		return []git.Probed{{URL: request.Source.URL, Err: errGitDown}}, nil
	}
	return []git.Probed{{URL: request.Source.URL, Tip: o.head().hash()}}, nil
}

// Render reads a commit from Git or from a point. Git does not change during a run, and the cache has each commit that was pinned.
func (o *office) Render(ctx context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	read := inputs.New(request.Replay)
	file, err := read.File("the commit", func() ([]byte, error) {
		switch {
		case request.Commit != "":
			return json.Marshal(o.revisionOf(request.Commit))
		case o.gitDown:
			return nil, errGitDown
		}
		return json.Marshal(o.head())
	})
	var commit revision
	if err != nil || json.Unmarshal(file, &commit) != nil {
		return nil, errors.Join(err, errors.New("the commit was not read"))
	}
	if commit.FailsIn == v1beta1.PhasePreflight {
		return nil, &engine.CommitError{Commit: commit.hash(), Err: recovery.Faultf(v1beta1.ReasonStateInvalid, "state/app.yaml:3 is not YAML")}
	}
	o.scripted.commit, o.digest, o.clusterDigest = commit.hash(), fmt.Sprint("state-", commit.N), "good"
	if commit.FailsIn == v1beta1.PhaseProvision {
		o.clusterDigest = fmt.Sprint("bad-", commit.N)
	}
	rendered, err := o.scripted.Render(ctx, request)
	if err == nil {
		rendered.Read, rendered.Replayed = read, request.Replay != nil
	}
	return rendered, err
}

func (o *office) Apply(
	ctx context.Context, rendered *engine.Rendered, target engine.Target, limits engine.ApplyLimits, tell func(recovery.Activity),
) ([]report.Object, error) {
	commit, drill := o.revisionOf(rendered.Commit), o.run(o.current).Spec.Operation == v1beta1.OperationDrill
	if commit.FailsIn == v1beta1.PhaseWaves || commit.FailsIn == whenCold || commit.FailsIn == outsideDrills && !drill {
		return nil, recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
	}
	if commit.FailsIn == v1beta1.PhaseVerify { // nothing is there afterward
		return nil, nil
	}
	o.running[target.Config.Host] = commit
	return o.scripted.Apply(ctx, rendered, target, limits, tell)
}

// Loss finds the objects of users, which the plan declares disposable.
func (o *office) Loss(ctx context.Context, rendered *engine.Rendered, target engine.Target, settings engine.LossSettings) (*loss.Preview, error) {
	preview, err := o.scripted.Loss(ctx, rendered, target, settings)
	if err != nil {
		return nil, err
	}
	runs, cameUp := o.running[target.Config.Host]
	preview.Matches, preview.Census = cameUp && runs.hash() == rendered.Commit, loss.Census{}
	for _, name := range o.byHand[target.Config.Host] {
		preview.Objects = append(preview.Objects, loss.Saved{ID: manifests.ID{Kind: "ConfigMap", Name: name}, Content: []byte("{}"), NotInGit: true})
	}
	return preview, nil
}
