package run

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/report"
)

// checkCompromised checks the flags that come with --compromised.
func (o *runOptions) checkCompromised(op Operation) error {
	switch {
	case !o.compromised:
	case o.point == nil || o.point.Before == nil:
		return cli.UsageError("--compromised requires --before: the earliest time at which the attack can have begun")
	case o.point.Before.After(time.Now()):
		return cli.UsageError("--before %s is in the future; give the earliest time at which the attack can have begun", o.pointFlags.Before)
	case o.file != "" || o.ungraceful:
		return cli.UsageError("--compromised cannot be combined with --filename or --ungraceful")
	default:
		o.point.Compromised = op.operation == v1beta1.OperationDrill
	}
	return nil
}

// rebuildCompromised marks a plan as compromised, and then rebuilds its cluster. The run itself is an
// ordinary one, so that schedules and policies follow the same rules.
func rebuildCompromised(
	ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, op Operation, o *runOptions,
) (err error) {
	since := *o.point.Before
	statement := consent.OfPlans(plan, plan, op.operation, true)
	if plan.Status.Compromise == nil || recovery.NamesEvidence(plan) != nil {
		op.does, statement.Compromised = "isolates and replaces", true
	} else if op.expect, err = request.Expect(ctx, c, plan); err != nil { // the run deletes the first replacement
		return err
	}
	if err := confirm(env, op, plan.Namespace, statement, o.confirmed); err != nil {
		return err
	}
	if err := request.MarkCompromised(ctx, c, plan, since); err != nil {
		return cli.Explain(err, "mark the plan as compromised")
	}
	env.Say("plan %s is marked as compromised since %s. It now has spec.cluster.name: %s and spec.cluster.nameInGit: %s. "+
		"If the plan is in Git, commit the same",
		plan.Name, text.Timestamp(plan.CompromisedSince()), plan.Spec.Cluster.Name, plan.Spec.Cluster.NameInGit)
	if plan.CompromisedSince().Before(&since) {
		env.Say("warning: the plan keeps its earlier time. If that was too early, "+
			"a cluster administrator can change spec.compromise.since: kubectl edit clusterrecord %s -n %s. Then repeat this command",
			plan.Spec.Cluster.Name, plan.Namespace)
	}
	if others, _ := request.SameRepository(ctx, c, plan); len(others) > 0 { // it is only a hint
		env.Say("warning: these plans still trust the same repository: %s", recovery.Some(others))
	}
	o.point = nil
	return requestRun(ctx, env, c, plan, op, o)
}

// nameExposure shows what to do after an attack.
func nameExposure(env cli.Env, e *report.Exposure) {
	if e == nil {
		return
	}
	for _, row := range e.Rows() {
		env.Print("%s: %s", row.Name, report.Printable([]byte(row.Text())))
	}
}
