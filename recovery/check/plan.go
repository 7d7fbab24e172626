package check

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/api/v1beta1/planorder"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// planLimit limits all checks of a plan. Those that were not made by then are unknown.
const planLimit = 5 * time.Minute

// CheckPlan checks whether the cluster of a plan could be rebuilt now. It does not stop at a blocker, and sends only reads
// and dry runs to clusters. It shares the answers that Git servers and the management cluster gave after since; with a
// zero time, it asks them.
func (c *Checker) CheckPlan(ctx context.Context, plan *v1beta1.RecoveryPlan, since time.Time) verdict.Verdict {
	c = new(*c)
	c.Renderer = new(*c.Renderer)
	c.Renderer.Since = since
	ctx, cancel := context.WithTimeout(capi.Advisory(ctx, since), planLimit)
	defer cancel()

	s := &Subject{Checker: c, plan: plan.DeepCopy(), now: c.Clock.Now()}
	s.registries.query = images.Query{Retry: verdict.Requested(plan)} // refloat check --now sees a fix at once
	findings := s.all(ctx, commits|plans|forecasts)

	v := s.verdict
	addTo(&v, findings)
	v.Deletes = s.deletion.Summary()
	if m := s.Manifests; m != nil {
		v.Commit, v.Objects = m.Rendered.Commit, len(m.Rendered.State)
		v.Volumes, v.CloudResources = volumesOf(m), drain.Named(m.Rendered.State)
	}
	if v.Passed() != "" {
		addTo(&v, line{name: checkRecoveryPoint, do: storeWhatRuns, limit: lossTimeout}.make(ctx, s))
	}
	return v
}

// managementUsable checks that the plan's management cluster can be used. A rebuild would not reach a silent one either.
func managementUsable(ctx context.Context, s *Subject) []Finding {
	_, err := s.ClustersOf(ctx, s.scope(), s.scope().Cluster)
	s.cutOff = err != nil
	if recovery.AsFault(err) != nil || capi.Silent(err) {
		return blocker(err.Error(), "")
	}
	return failure(err)
}

// activeKnown checks that it is known which cluster is active. After a failover that is another one, which is a normal state.
func activeKnown(ctx context.Context, s *Subject) []Finding {
	fault, err := s.Active.Replaced(ctx, s.plan)
	switch {
	case fault == nil:
		return failure(err)
	case fault.Reason != v1beta1.ReasonNotActive:
		return failure(fault)
	}
	return warning(fault.Message, "")
}

// orderPossible checks that the plans in spec.after exist, and do not wait for each other. It asks the API server, because
// a shard caches only its own plans. A failover has passed the order of its own plan before it starts.
func orderPossible(ctx context.Context, s *Subject) []Finding {
	if s.scope().FailsOver() {
		return nil
	}
	graph := planorder.Graph{s.plan.Name: s.plan.Spec.After}
	refs := slices.Clone(s.plan.Spec.After)
	for i := 0; i < len(refs); i++ {
		name := refs[i].Name
		if _, seen := graph[name]; seen {
			continue
		}
		switch plan, err := s.PlanNamed(ctx, s.plan.Namespace, name); {
		case err != nil:
			return failure(err)
		case plan != nil:
			graph[name] = plan.Spec.After
			refs = append(refs, plan.Spec.After...)
		case i < len(s.plan.Spec.After):
			return blocker(fmt.Sprintf("spec.after[%d] names plan %s, which does not exist in namespace %s", i, name, s.plan.Namespace), "")
		}
	}
	if err := graph.Cycle(s.plan.Name); err != nil {
		return blocker(err.Error(), "")
	}
	return nil
}

// approvalsCount warns if the deletion of the cluster needs an approval, and approvals do not count. A lost cluster can be
// rebuilt without one.
func approvalsCount(ctx context.Context, s *Subject) []Finding {
	if s.Demand == nil && s.scope().Spec.Teardown.Policy != v1beta1.TeardownNeedsApproval {
		return nil
	}
	why, err := admission.Unproven(ctx, s.Reader, time.Time{})
	if err != nil {
		return failure(err)
	}
	s.verdict.Approvals = &verdict.Approvals{Unproven: why}
	if why == "" {
		return nil
	}
	return warning("no run can delete the cluster, because approvals do not count: "+why, "")
}
