package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet"
)

// benchOverlays evaluates all plans three times: at first, after a commit that changes one overlay, and unchanged.
func benchOverlays(ctx context.Context, out io.Writer, s settings) error {
	perPlan := map[string]float64{}
	err := s.withKubePrometheus(ctx, func(v version, base lightfleet.Base, n int) error {
		return onFleet(ctx, v, base, n, func(ctx context.Context, f *lightfleet.Fleet) error {
			if err := f.CreatePlans(ctx, n, map[string]any{"every": "0s"}); err != nil {
				return err
			}
			c, err := v.startOn(ctx, f)
			if err != nil {
				return err
			}
			for _, round := range []string{"first", "one_changed", "unchanged"} {
				if file, text := lightfleet.Overlay(0, base.Deployment, 7); round == "one_changed" {
					if _, err := f.Git.Commit(ctx, map[string]string{file: text}); err != nil {
						return err
					}
				}
				seconds, err := cpuDuring(func() error { return evaluateAll(ctx, f, n, round) }, c)
				if err != nil {
					return err
				}
				name := "overlays." + v.name + round
				perPlan[v.name+round] = seconds[0] / float64(n)
				figure(out, name+"_cpu_per_plan", 1000*perPlan[v.name+round], "ms")
				figure(out, name+"_git_requests", float64(f.Git.Requests.Swap(0)), "requests")
				figure(out, name+"_git_downloads", float64(f.Git.Downloads.Swap(0)), "requests")
			}
			return nil
		})
	})
	for _, round := range []string{"first", "one_changed"} {
		if older := perPlan["older_"+round]; err == nil && older > 0 {
			figure(out, "overlays."+round+"_less_cpu", older/perPlan[round], "x")
		}
	}
	return err
}

// evaluateAll asks for an evaluation of each plan, and waits for the answers.
func evaluateAll(ctx context.Context, f *lightfleet.Fleet, n int, request string) error {
	const olderKey = "refloat.dev/evaluate"
	annotations := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q,%q:%[2]q}}}`, keys.AnnotationCheck, request, olderKey)
	patch := client.RawPatch(types.MergePatchType, annotations)
	for i := range n {
		plan := &v1beta1.RecoveryPlan{}
		plan.Namespace, plan.Name = lightfleet.Namespace, lightfleet.Name(i)
		if err := f.Client.Patch(ctx, plan, patch); err != nil {
			return err
		}
	}
	var blocked error
	err := f.AwaitPlans(ctx, n, func(plan *v1beta1.RecoveryPlan) bool {
		r := plan.Status.Check
		if r != nil && r.Commit == "" {
			blocked = fmt.Errorf("plan %s was not rendered: %+v", plan.Name, r.Findings)
		}
		return r != nil && r.LastHandledRequest == request
	})
	return errors.Join(err, blocked)
}
