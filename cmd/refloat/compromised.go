package main

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/report"
)

// checkCompromised checks the flags that come with --compromised.
func (o *runOptions) checkCompromised(op operationCommand) error {
	switch {
	case !o.compromised:
	case o.point == nil || o.point.Before == nil:
		return usageError("--compromised requires --before: the earliest time at which the attack can have begun")
	case o.point.Before.After(time.Now()):
		return usageError("--before %s is in the future; give the earliest time at which the attack can have begun", o.pointFlags.before)
	case o.file != "" || o.ungraceful:
		return usageError("--compromised cannot be combined with --filename or --ungraceful")
	default:
		o.point.Compromised = op.operation == v1beta1.OperationDrill
	}
	return nil
}

// rebuildCompromised marks a plan as compromised, and then rebuilds its cluster. The run itself is an
// ordinary one, so that schedules and policies follow the same rules.
func rebuildCompromised(
	ctx context.Context, env terminal, c client.WithWatch, plan *v1beta1.RecoveryPlan, op operationCommand, o *runOptions,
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
		return explain(err, "mark the plan as compromised")
	}
	env.say("plan %s is marked as compromised since %s. It now has spec.cluster.name: %s and spec.cluster.nameInGit: %s. "+
		"If the plan is in Git, commit the same",
		plan.Name, text.Timestamp(plan.CompromisedSince()), plan.Spec.Cluster.Name, plan.Spec.Cluster.NameInGit)
	if plan.CompromisedSince().Before(&since) {
		env.say("warning: the plan keeps its earlier time. If that was too early, "+
			"a cluster administrator can change spec.compromise.since: kubectl edit clusterrecord %s -n %s. Then repeat this command",
			plan.Spec.Cluster.Name, plan.Namespace)
	}
	if others, _ := request.SameRepository(ctx, c, plan); len(others) > 0 { // it is only a hint
		env.say("warning: these plans still trust the same repository: %s", recovery.Some(others))
	}
	o.point = nil
	return requestRun(ctx, env, c, plan, op, o)
}

// nameExposure shows what to do after an attack.
func nameExposure(env terminal, e *report.Exposure) {
	if e == nil {
		return
	}
	for _, row := range e.Rows() {
		env.print("%s: %s", row.Name, report.Printable([]byte(row.Text())))
	}
}

func newReleaseCommand(env terminal) *cobra.Command {
	return &cobra.Command{
		Use: "release PLAN", Short: "Let a cluster from a recovery point follow Git again",
		Long: `Resume Flux and Argo CD in a cluster that was made from a recovery point, and register it with its hubs.
The controller does this by itself when a newer commit passes 'refloat check', but not after an attack.
After 'refloat rebuild --compromised', the command also lets runs read Git again. The compromised cluster
stays as it is.

First remove the bad commits, and check what the cluster would get: refloat verify PLAN --latest
The release is refused while Flux or Argo CD could delete data at the newest commit.

If you may read the Secrets of the namespace, the command runs on this machine, and must reach the cluster.
Otherwise, and after an attack, it asks the controller, which needs the role refloat-administrator.`,
		Args: oneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error {
			return releasePlan(cmd.Context(), env, args[0])
		},
	}
}

func releasePlan(ctx context.Context, env terminal, name string) error {
	c, plan, err := env.plan(ctx, name)
	if err != nil {
		return err
	}
	running, err := resumeAndTrust(ctx, env, c, plan)
	if err != nil {
		return explain(err, "release plan "+name)
	}
	env.print("plan %s follows Git again", name)
	if plan.Status.Compromise != nil {
		env.say("warning: the last recovery point still has the exposed Secrets from Git, and so does the cluster "+
			"unless Flux or Argo CD replaces them. Now run: refloat rebuild %s -n %s", name, plan.Namespace)
	}
	if !running || len(plan.Spec.Hubs) == 0 {
		return nil
	}
	return register(ctx, env, name, "")
}

func resumeAndTrust(ctx context.Context, env terminal, c client.WithWatch, plan *v1beta1.RecoveryPlan) (running bool, err error) {
	if plan.Status.Compromise == nil && askerFor(ctx, c, plan) == nil { // only the controller may remove the mark
		e, err := userEngine()
		if err != nil {
			return false, err
		}
		return controller.ReleasePlan(ctx, c, e, plan, func(id manifests.ID) { env.print("resumed %s", id) })
	}
	answer, err := planrequest.Ask(ctx, c, plan, v1beta1.RequestRelease, planrequest.Options{})
	if err != nil {
		return false, err
	}
	for _, id := range answer.Lines {
		env.print("resumed %s", id)
	}
	return answer.Cluster != "", controller.MarkReleased(ctx, c, plan)
}
