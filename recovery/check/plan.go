package check

import (
	"context"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/planorder"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/rebuild/smoketest"
)

// checksDefined refuses a check of the plan whose CronJob is not in the manifests.
func (*Checker) checksDefined(_ context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	return smoketest.Defined(run.Status.Pinned.Plan.Verify.Checks, f.Manifests.Rendered.State)
}

// ordered checks that the plans in spec.after exist, and do not wait for each other. It asks the API server, because
// a shard caches only its own plans. A failover has passed the order of its own plan before it starts.
func (e *evaluation) ordered(ctx context.Context) error {
	if recovery.FailsOver(e.run) {
		return nil
	}
	graph := planorder.Graph{e.plan.Name: e.plan.Spec.After}
	refs := slices.Clone(e.plan.Spec.After)
	for i := 0; i < len(refs); i++ {
		name := refs[i].Name
		if _, seen := graph[name]; seen {
			continue
		}
		switch plan, err := e.PlanNamed(ctx, e.plan.Namespace, name); {
		case err != nil:
			return err
		case plan != nil:
			graph[name] = plan.Spec.After
			refs = append(refs, plan.Spec.After...)
		case i < len(e.plan.Spec.After):
			return recovery.Faultf(v1beta1.ReasonAfterNotMet,
				"spec.after[%d] names plan %s, which does not exist in namespace %s", i, name, e.plan.Namespace)
		}
	}
	if err := graph.Cycle(e.plan.Name); err != nil {
		return recovery.Faultf(v1beta1.ReasonAfterNotMet, "%v", err)
	}
	return nil
}
