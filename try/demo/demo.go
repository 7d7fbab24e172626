// Package demo is the script of refloat demo. It creates the objects that a user would create, and
// waits for the controller to act on them. Only the first build and the drill are runs of its own.
package demo

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Screen shows the progress of a demo.
type Screen interface {
	// Step starts a step. The sentence says what happens in it.
	Step(sentence string)
	// Waiting shows what the demo waits for, until the next call of any method. due is when that is
	// expected; zero if unknown.
	Waiting(what string, due time.Time)
	// Follow shows the progress of a run, and returns the run when it has finished.
	Follow(ctx context.Context, run client.ObjectKey) (*v1beta1.RecoveryRun, error)
}

// Sandbox has the actions that the API of the management cluster does not offer.
type Sandbox interface {
	// Break stops the API server of a cluster.
	Break(ctx context.Context, cluster string) error
	// Push adds a commit to the plan's repository, and returns its hash. A broken one does not render, and the
	// next one reverts it.
	Push(broken bool) (string, error)
}

// Demo shows the three jobs of Refloat with one plan.
type Demo struct {
	// Client accesses the management cluster of the sandbox.
	Client client.WithWatch
	// Plan exists in that cluster, with the settings of Prepare.
	Plan    *v1beta1.RecoveryPlan
	Sandbox Sandbox
	Screen  Screen
	// Clock tells the time, in the zone in which the user reads it.
	Clock clock.PassiveClock

	// heading names the current step.
	heading  string
	results  []Result
	schedule *v1beta1.RecoverySchedule
	night    night
	// bad is the commit that was pushed in the night.
	bad string
}

// Result is the measurement of one step.
type Result struct {
	Step string
	// Run is the finished run of the step. It can have failed.
	Run *v1beta1.RecoveryRun
	// Took is the time that a user would have waited.
	Took time.Duration
	// Remark is what the step showed besides the verification; it can be empty.
	Remark string
}

// objective is the recovery time objective of the plan.
const objective = 5 * time.Minute

// Prepare makes a plan that of a development cluster, whose data may be lost.
func Prepare(plan *v1beta1.RecoveryPlan) {
	plan.Spec.Teardown.Disposable = v1beta1.DisposableObjectsAndVolumes
	plan.Spec.Objective.RecoveryTime = &v1beta1.Duration{Duration: objective}
}

// steps are in the order of the demo. Each needs the state that the one before it leaves.
var steps = []struct {
	name string
	do   func(*Demo, context.Context) (Result, error)
}{
	{"First build", (*Demo).build},
	{"Night", (*Demo).tearDown},
	{"Bad commit", (*Demo).badCommit},
	{"Morning", (*Demo).bringBack},
	{"Outage", (*Demo).outage},
	{"Drill", (*Demo).drill},
}

// Run carries out the steps and returns the results of those with a run. It stops at the first step that
// fails. If a run failed, that run is the last result.
func (d *Demo) Run(ctx context.Context) ([]Result, error) {
	for i, step := range steps {
		d.heading = fmt.Sprintf("%d/%d %s: ", i+1, len(steps), step.name)
		result, err := step.do(d, ctx)
		if err != nil {
			return d.results, fmt.Errorf("the demo stopped at the step %q: %w", step.name, err)
		}
		if result.Run == nil {
			continue
		}
		result.Step = step.name
		d.results = append(d.results, result)
		if failure := result.Run.Status.Failure; failure != nil {
			return d.results, fmt.Errorf("the demo stopped at the step %q: run %s failed in %s (%s)",
				step.name, result.Run.Name, failure.Phase, failure.Reason)
		}
	}
	return d.results, nil
}

// announce starts the current step on the screen.
func (d *Demo) announce(format string, args ...any) {
	d.Screen.Step(d.heading + fmt.Sprintf(format, args...))
}

// timeOfDay formats a time for the user.
func (d *Demo) timeOfDay(at time.Time) string {
	return at.In(d.Clock.Now().Location()).Format(time.TimeOnly)
}

func (d *Demo) build(ctx context.Context) (Result, error) {
	d.announce("Refloat creates cluster %s from Git and verifies it.", d.Plan.Spec.Cluster.Name)
	return d.start(ctx, "first-build", v1beta1.OperationRebuild)
}

func (d *Demo) drill(ctx context.Context) (Result, error) {
	d.announce("Refloat rebuilds a temporary copy to prove the recovery time.")
	result, err := d.start(ctx, "drill", v1beta1.OperationDrill)
	if err == nil {
		result.Remark = objectiveRemark(result.Run)
	}
	return result, err
}

// start creates a run and follows it to its end.
func (d *Demo) start(ctx context.Context, name string, operation v1beta1.Operation) (Result, error) {
	run := &v1beta1.RecoveryRun{
		ObjectMeta: d.named(name),
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef:   d.planRef(),
			Operation: operation,
			Expect:    v1beta1.Expectation{Cluster: d.Plan.Spec.Cluster.Name},
			Reason:    "refloat demo",
		},
	}
	if err := d.Client.Create(ctx, run); err != nil {
		return Result{}, fmt.Errorf("create run %s: %w", run.Name, err)
	}
	return d.follow(ctx, run)
}

// follow waits for the end of a run, which the time limits of its phases bound.
func (d *Demo) follow(ctx context.Context, run *v1beta1.RecoveryRun) (Result, error) {
	run, err := d.Screen.Follow(ctx, client.ObjectKeyFromObject(run))
	if err != nil {
		return Result{}, err
	}
	took := recovery.RecoveryTime(run)
	if s := run.Status; took == 0 && s.StartedAt != nil { // a teardown or a failed run recovers nothing
		took = s.FinishedAt.Sub(s.StartedAt.Time)
	}
	return Result{Run: run, Took: took}, nil
}

func (d *Demo) named(suffix string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: d.Plan.Namespace, Name: d.Plan.Name + "-" + suffix}
}

func (d *Demo) planRef() v1beta1.PlanReference { return v1beta1.PlanReference{Name: d.Plan.Name} }
