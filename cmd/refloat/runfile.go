package main

import (
	"cmp"
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// startFile starts the runs for the plans of a file. Only drills can have several, because they
// delete no cluster of a plan.
func startFile(ctx context.Context, env terminal, c client.WithWatch, namespace string, op operationCommand, o *runOptions) error {
	plans, others, err := readPlans(o.file)
	if err != nil {
		return err
	}
	for _, plan := range plans {
		plan.Namespace = cmp.Or(plan.Namespace, namespace)
	}
	if len(others) > 0 {
		env.say("warning: only plans are applied from %s, not its %s", o.file, strings.Join(others, ", "))
	}
	switch {
	case len(plans) == 1:
		return startPlan(ctx, env, c, plans[0], op, o)
	case op.operation != v1beta1.OperationDrill:
		return onePlan(o.file, plans)
	}
	return drillAll(ctx, env, c, plans, o)
}

// drillAll drills plans one after the other, so that there is one temporary cluster at a time. It
// continues after a failure and returns the most severe exit code.
func drillAll(ctx context.Context, env terminal, c client.WithWatch, plans []*v1beta1.RecoveryPlan, o *runOptions) error {
	worst := exitDone
	var results []string
	for _, plan := range plans {
		if worst == exitStillRunning || ctx.Err() != nil {
			worst, results = exitStillRunning, append(results, plan.Name+" not started")
			continue
		}
		if o.output == "yaml" {
			env.print("---")
		}
		err := startPlan(ctx, env, c, plan, drillCommand, o)
		if hasMessage(err) {
			env.say("refloat: plan %s: %v", plan.Name, err)
		}
		code := exitCode(err)
		if worst == exitDone || code == exitStillRunning || worst == exitObjectiveMissed && code != exitDone {
			worst = code
		}
		results = append(results, plan.Name+" "+drillResult(code, o.detach))
	}
	env.say("%d drills: %s", len(plans), strings.Join(results, ", "))
	if worst == exitDone {
		return nil
	}
	return withCode(worst, nil)
}

func drillResult(code int, detached bool) string {
	switch {
	case code == exitDone && detached:
		return "started"
	case code == exitDone:
		return "passed"
	case code == exitObjectiveMissed:
		return "missed its objective"
	case code == exitStillRunning:
		return "is still running"
	}
	return "failed"
}
