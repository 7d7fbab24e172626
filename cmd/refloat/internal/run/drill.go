package run

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

func (o *runOptions) addDrillFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVarP(&o.file, "filename", "f", "", "drill the plans in this file, and change no stored plan")
	flags.StringVar(&o.reportDir, "report-dir", "", "write the report in every format to this directory")
	cli.DurationVar(flags, &o.keep, "keep", 0, "how long to keep the copy after the result, at most a week")
	flags.BoolVar(&o.rehearse, "failover", false, "rehearse the failover of the plan with a copy of its standby")
	o.addTo(flags)
}

func (o *runOptions) checkDrill(op Operation) error {
	switch {
	case op.operation != v1beta1.OperationDrill:
	case o.file != "" && o.point != nil:
		return cli.UsageError("the plans of -f are temporary and have no recovery points; name a stored plan")
	case o.rehearse && (o.file != "" || o.compromised):
		return cli.UsageError("--failover cannot be combined with --filename or --compromised")
	case o.to != "" && !o.rehearse:
		return cli.UsageError("--to requires --failover")
	case o.keep > recovery.LongestLimit:
		return cli.UsageError("--keep can be at most a week")
	}
	return nil
}

// rehearsal returns the standby of a plan, and the drill of it that rehearses the failover.
func (o *runOptions) rehearsal(
	ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan,
) (*v1beta1.RecoveryPlan, Operation, error) {
	op := Drill
	op.customize = func(s *v1beta1.RecoveryRunSpec) { s.Drill.Rehearses = &v1beta1.PlanReference{Name: plan.Name} }
	standby, err := o.standby(ctx, c, plan)
	if err != nil {
		return nil, op, err
	}
	if fault := failover.WhyNoRehearsal(plan, standby); fault != nil {
		return nil, op, cli.UsageError("%s", fault.Message)
	}
	return standby, op, nil
}

// keptUntil returns when the copy of a drill is deleted, if the drill has its result and waits for that.
func keptUntil(run *v1beta1.RecoveryRun) (time.Time, bool) {
	w := run.Status.Waiting
	kept := recovery.Keeping(run) && w != nil && w.Reason == v1beta1.ReasonKept
	if kept && w.Until != nil && run.Spec.Cancel == nil {
		return w.Until.Time, true
	}
	return time.Time{}, false
}

// withResult returns a run as it ends. A drill that keeps its copy has its result before its end.
func withResult(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	until, kept := keptUntil(run)
	if !kept {
		return run
	}
	run = run.DeepCopy()
	recovery.RecordFinish(run, recovery.Current(run).StartedAt.Time)
	when := localTime(until, time.Now())
	run.Status.Phases[len(run.Status.Phases)-1].Message = "Cluster " + run.Status.Target.Name + " stays until " + when
	return run
}

func keepsCopy(run *v1beta1.RecoveryRun) bool {
	return recovery.Entered(run, v1beta1.PhaseKeep) != nil && recovery.Entered(run, v1beta1.PhaseCleanup) == nil
}

// nameCopy says what users can do with the copy that a drill keeps.
func nameCopy(env cli.Env, run *v1beta1.RecoveryRun) {
	if keepsCopy(run) {
		env.Say("to use the copy: refloat kubeconfig %s -n %s", run.Name, run.Namespace)
		env.Say("to delete it sooner: refloat run cancel %s -n %s --reason WHY", run.Name, run.Namespace)
	}
}
