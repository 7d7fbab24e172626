package run

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// sameFlags returns an error unless a run does what the flags ask for.
func (o *runOptions) sameFlags(run *v1beta1.RecoveryRun) error {
	if o.again { // another run could not name the Cluster that this one creates
		return cli.UsageError("run %s is rebuilding the cluster. Use --again when it has ended: refloat run watch %[1]s -n %s",
			run.Name, run.Namespace)
	}
	otherPoint := o.point != nil && !equality.Semantic.DeepEqual(o.point, run.Spec.Point)
	ungraceful := run.Spec.Expect.State == v1beta1.ExpectUnreachable
	if o.ungraceful != ungraceful || !slices.Equal(o.overrides, run.Spec.Overrides) || otherPoint {
		return cli.UsageError("run %s is already doing this, with other flags. "+
			"Cancel it first (refloat run cancel %[1]s -n %s --reason WHY), or leave out the flags to follow it",
			run.Name, run.Namespace)
	}
	return nil
}

// attach watches a run that already does what the user requested.
func attach(ctx context.Context, env cli.Env, c client.WithWatch, run *v1beta1.RecoveryRun, op Operation, o *runOptions) error {
	if err := o.sameFlags(run); err != nil {
		return err
	}
	env.Say("run %s is already doing this; following it", run.Name)
	if op.operation == v1beta1.OperationRebuild && !op.keep {
		env.Say("to rebuild the cluster again, wait for that run and use --again")
	}
	if o.file != "" {
		env.Say("%s was not applied", o.file)
	}
	return o.followOrPrint(ctx, env, c, run, "is running")
}
