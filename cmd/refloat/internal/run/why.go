package run

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// NewWhyCommand returns refloat why.
func NewWhyCommand(env cli.Env) *cobra.Command {
	var output cli.Format
	cmd := &cobra.Command{
		Use:   "why RUN|PLAN|POLICY",
		Short: "Explain why a run is waiting or failed",
		Long: `Explain why a run is waiting or failed, since when, what happens next, and what you can do.
For a plan, it explains the current run, or else the last one, or an outage that no run recovers.
For a failover policy, it explains what its signals say, and whether it starts a run. If a plan has
the same name, write policy/NAME.`,
		Args: cli.OneArg(whichRunOrPlan),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			answer, err := explain(ctx, env, c, key)
			if err != nil {
				return err
			}
			if output.Structured() {
				return output.Write(env.Out, answer)
			}
			return writeAnswer(env.Out, answer, time.Local)
		}),
	}
	output.AddFlag(cmd.Flags())
	return cmd
}

// explain returns the answer for the name of a run or a plan, or else for that of a failover policy.
func explain(ctx context.Context, env cli.Env, c client.Client, key client.ObjectKey) (why.Answer, error) {
	policy := &v1beta1.FailoverPolicy{}
	if name, ok := strings.CutPrefix(key.Name, "policy/"); ok {
		if err := c.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: name}, policy); err != nil {
			return why.Answer{}, cli.Explain(err, "read the policy")
		}
		return explainPolicy(ctx, c, policy)
	}
	run, err := findRun(ctx, env, c, key, false)
	if cli.ExitCode(err) == cli.ExitUsage && c.Get(ctx, key, policy) == nil {
		return explainPolicy(ctx, c, policy)
	}
	if err != nil {
		return why.Answer{}, err
	}
	if policy := overshadowing(ctx, c, key, run); policy != nil {
		return explainPolicy(ctx, c, policy)
	}
	home, err := env.Home()
	answer := why.Explain(run, time.Now(), home)
	// A user who cannot read the plan gets the answer without its recovery points.
	if plan, err := cli.FindPlan(ctx, c, run.Namespace, run.Spec.PlanRef.Name); err == nil {
		answer.OfferPoint(run, plan, home)
	}
	return answer, err
}

// overshadowing returns the policy that reports an outage of the named plan, if the run that was found for the plan
// does nothing about that outage. Otherwise, and for a user who cannot read policies, it returns nil.
func overshadowing(ctx context.Context, c client.Reader, named client.ObjectKey, run *v1beta1.RecoveryRun) *v1beta1.FailoverPolicy {
	policies := &v1beta1.FailoverPolicyList{}
	if run.Name == named.Name || c.List(ctx, policies, client.InNamespace(named.Namespace)) != nil {
		return nil
	}
	for _, policy := range policies.Items {
		outage := detect.Unresolved(&policy)
		if outage == nil || detect.PlanOf(&policy, outage) != named.Name {
			continue
		}
		earlier := run.Finished() && run.Status.FinishedAt.Time.Before(outage.Since.Time)
		if earlier || run.IsTeardown() || run.IsDrill() {
			return &policy
		}
	}
	return nil
}

// explainPolicy also reads the runs, so that it does not advise a second run while a user's own is at work.
func explainPolicy(ctx context.Context, c client.Reader, policy *v1beta1.FailoverPolicy) (why.Answer, error) {
	outage := detect.Unresolved(policy)
	if outage == nil {
		return why.OfPolicy(policy, nil), nil
	}
	runs, err := runsOfPlan(ctx, c, client.ObjectKey{Namespace: policy.Namespace, Name: detect.PlanOf(policy, outage)})
	runs = slices.DeleteFunc(runs, func(run *v1beta1.RecoveryRun) bool { return run.Finished() || run.IsDrill() })
	return why.OfPolicy(policy, status.Foremost(runs)), err
}

func writeAnswer(w io.Writer, a why.Answer, zone *time.Location) error {
	out := fmt.Sprintf("%s of plan %s: %s", cmp.Or(string(a.Operation), "Cluster"), a.Plan, a.State)
	if a.Phase != "" {
		out += " in " + string(a.Phase)
	}
	out += "\n\n"
	row := func(label string, texts ...string) {
		for line := range strings.Lines(strings.Join(texts, "\n")) {
			out += text.Wrap(fmt.Sprintf("%-7s", label), localTimes(line, time.Now().In(zone)), 9) + "\n"
			label = ""
		}
	}
	row("Why", a.Cause)
	row("Reason", a.Reason)
	if a.Since != nil {
		row("Since", fmt.Sprintf("%s (%s)", text.Time(a.Since.In(zone)), cli.Age(*a.Since)))
	}
	if a.Next != why.Finished {
		row("Next", a.Next)
	}
	row("Do", a.Do...)
	if len(a.Consequences) > 0 {
		out += "\nIf the run is approved:\n" + text.Fill("  "+strings.Join(a.Consequences, "\n  "))
	}
	_, err := io.WriteString(w, out)
	return err
}
