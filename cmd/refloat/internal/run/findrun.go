package run

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

const whichRunOrPlan = "the name of a run or a plan. List plans: refloat status"

// findRun returns the run with a name, or else a run of the plan with that name: its current or last
// one. With finished, it prefers the last one that has a result.
func findRun(ctx context.Context, env cli.Env, c client.Reader, key client.ObjectKey, finished bool) (*v1beta1.RecoveryRun, error) {
	run := &v1beta1.RecoveryRun{}
	if err := c.Get(ctx, key, run); !apierrors.IsNotFound(err) {
		return run, cli.Explain(err, "read the run")
	}
	runs, err := runsOfPlan(ctx, c, key)
	if err != nil {
		return nil, err
	}
	ended := slices.DeleteFunc(slices.Clone(runs), func(r *v1beta1.RecoveryRun) bool {
		return !r.Finished() && !recovery.Keeping(r)
	})
	if finished && len(ended) > 0 {
		runs = ended
	}
	if run := status.Foremost(runs); run != nil {
		env.Say("run %s of plan %s", run.Name, key.Name)
		return run, nil
	}
	err = c.Get(ctx, key, &v1beta1.RecoveryPlan{})
	switch {
	case err == nil:
		return nil, cli.UsageError("plan %[1]s has no runs. To start its cluster: refloat wake %[1]s -n %[2]s", key.Name, key.Namespace)
	case apierrors.IsNotFound(err):
		return nil, cli.UsageError("run or plan %q not found in namespace %q. List plans: refloat status", key.Name, key.Namespace)
	}
	return nil, cli.Explain(err, "read the plan")
}

// requireUnambiguous refuses a name that can stand for more than one run, so that no user approves a run that they have not seen.
func requireUnambiguous(ctx context.Context, c client.Reader, key client.ObjectKey, found *v1beta1.RecoveryRun) error {
	if found.Name == key.Name {
		if found.Spec.PlanRef.Name != key.Name && c.Get(ctx, key, &v1beta1.RecoveryPlan{}) == nil {
			return cli.UsageError("%s is the name of a plan, and also of a run of plan %s. Cancel that run: "+
				"refloat run cancel %[1]s --reason WHY",
				key.Name, found.Spec.PlanRef.Name)
		}
		return nil
	}
	if found.Spec.PlanRef.Name != key.Name {
		return cli.UsageError("run %s is the failover of another plan. If you mean it, name the run", found.Name)
	}
	runs, err := runsOfPlan(ctx, c, key)
	if err != nil {
		return err
	}
	for _, other := range runs {
		if other.UID != found.UID && status.NeedsApproval(other) {
			return cli.UsageError("runs %s and %s of plan %s both wait for approval. Name one of them", found.Name, other.Name, key.Name)
		}
	}
	return nil
}

// runsOfPlan returns the runs of a plan, and the failovers to its cluster.
func runsOfPlan(ctx context.Context, c client.Reader, key client.ObjectKey) (runs []*v1beta1.RecoveryRun, err error) {
	own := &v1beta1.RecoveryRunList{}
	if err := c.List(ctx, own, client.InNamespace(key.Namespace), queue.OfPlan(key.Name)); err != nil {
		return nil, cli.Explain(err, "list the runs")
	}
	failovers, err := status.FailoversOfOthers(ctx, c, key)
	for _, run := range append(own.Items, failovers...) {
		runs = append(runs, &run)
	}
	return runs, cli.Explain(err, "list the failovers")
}
