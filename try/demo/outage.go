package demo

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// deadAfter is how long the signals must fail. The default of a policy is four times as long.
const deadAfter = 3 * time.Second

func (d *Demo) outage(ctx context.Context) (Result, error) {
	d.announce("the API server dies, and a FailoverPolicy has the cluster rebuilt.")
	policy, err := d.watchCluster(ctx)
	if err != nil {
		return Result{}, err
	}
	broken := d.Clock.Now()
	if err := d.Sandbox.Break(ctx, d.Plan.Spec.Cluster.Name); err != nil {
		return Result{}, fmt.Errorf("stop the API server: %w", err)
	}
	run, err := d.awaitRun(ctx, "the policy to notice the outage", time.Time{}, func(spec v1beta1.RecoveryRunSpec) bool {
		return spec.Proposal != nil && spec.Proposal.UID == policy.UID
	})
	if err != nil {
		return Result{}, err
	}
	noticed := d.Clock.Since(broken)
	result, err := d.follow(ctx, run)
	if err == nil && result.Run.Status.RecoveredAt != nil {
		result.Took = result.Run.Status.RecoveredAt.Sub(broken) // users wait from the fault on
	}
	result.Remark = "noticed after " + text.Seconds(noticed)
	return result, err
}

// watchCluster creates the policy, and returns when it would act on an outage.
func (d *Demo) watchCluster(ctx context.Context) (*v1beta1.FailoverPolicy, error) {
	policy := &v1beta1.FailoverPolicy{ObjectMeta: d.named("outages"), Spec: v1beta1.FailoverPolicySpec{
		PlanRef: d.planRef(), Mode: v1beta1.FailoverAutomatic,
		Unhealthy: v1beta1.UnhealthyRule{
			For: &v1beta1.Duration{Duration: deadAfter},
			// A policy needs two signals to act without an approval.
			Signals: []v1beta1.Signal{
				{Name: "api-server", APIServer: &v1beta1.APIServerSignal{}},
				{Name: "control-plane", Condition: "ControlPlaneAvailable"},
			},
		},
	}}
	if err := d.Client.Create(ctx, policy); err != nil {
		return nil, fmt.Errorf("create FailoverPolicy %s: %w", policy.Name, err)
	}
	return await(ctx, d, "the policy to see a healthy cluster", time.Time{}, &v1beta1.FailoverPolicyList{},
		func(p *v1beta1.FailoverPolicy) bool {
			return p.UID == policy.UID && meta.IsStatusConditionTrue(p.Status.Conditions, v1beta1.ConditionClusterHealthy) &&
				meta.IsStatusConditionTrue(p.Status.Conditions, v1beta1.ConditionArmed)
		})
}
