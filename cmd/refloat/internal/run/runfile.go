package run

import (
	"cmp"
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/states"
)

// startFile starts the runs for the plans of a file. Only drills can have several, because they
// delete no cluster of a plan.
func startFile(ctx context.Context, env cli.Env, c client.WithWatch, namespace string, op Operation, o *runOptions) error {
	plans, others, err := cli.ReadPlans(o.file)
	if err != nil {
		return err
	}
	for _, plan := range plans {
		plan.Namespace = cmp.Or(plan.Namespace, namespace)
	}
	if len(others) > 0 {
		env.Say("warning: only plans are applied from %s, not its %s", o.file, strings.Join(others, ", "))
	}
	switch {
	case len(plans) == 1:
		return startPlan(ctx, env, c, plans[0], op, o)
	case op.operation != v1beta1.OperationDrill:
		return cli.OnePlan(o.file, plans)
	}
	return drillAll(ctx, env, c, plans, o)
}

// drillAll drills plans one after the other, so that there is one temporary cluster at a time. It
// continues after a failure and returns the most severe exit code.
func drillAll(ctx context.Context, env cli.Env, c client.WithWatch, plans []*v1beta1.RecoveryPlan, o *runOptions) error {
	worst := cli.ExitDone
	var results []string
	for _, plan := range plans {
		if worst == cli.ExitStillRunning || ctx.Err() != nil {
			worst, results = cli.ExitStillRunning, append(results, plan.Name+" not started")
			continue
		}
		if o.output == "yaml" {
			env.Print("---")
		}
		err := startPlan(ctx, env, c, plan, Drill, o)
		if cli.HasMessage(err) {
			env.Say("refloat: plan %s: %v", plan.Name, err)
		}
		code := cli.ExitCode(err)
		if worst == cli.ExitDone || code == cli.ExitStillRunning || worst == cli.ExitObjectiveMissed && code != cli.ExitDone {
			worst = code
		}
		results = append(results, plan.Name+" "+drillResult(code, o.detach))
	}
	env.Say("%d drills: %s", len(plans), strings.Join(results, ", "))
	if worst == cli.ExitDone {
		return nil
	}
	return cli.WithCode(worst, nil)
}

func drillResult(code int, detached bool) string {
	switch {
	case code == cli.ExitDone && detached:
		return "started"
	case code == cli.ExitDone:
		return states.Succeeded.Verb()
	case code == cli.ExitObjectiveMissed:
		return states.Missed.Verb()
	case code == cli.ExitStillRunning:
		return "is still running"
	}
	return states.Failed.Verb()
}
