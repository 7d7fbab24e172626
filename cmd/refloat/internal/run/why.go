package run

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// NewWhyCommand returns refloat why.
func NewWhyCommand(env cli.Env) *cobra.Command {
	var output cli.Format
	cmd := &cobra.Command{
		Use:   "why RUN|PLAN",
		Short: "Explain why a run is waiting or failed",
		Long: `Explain why a run is waiting or failed, since when, what happens next, and what you can do.
For a plan, it explains the current run, or else the last one.`,
		Args: cli.OneArg(whichRunOrPlan),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			run, err := findRun(ctx, env, c, key, false)
			if err != nil {
				return err
			}
			home, err := env.Home()
			if err != nil {
				return err
			}
			answer := why.Explain(run, time.Now(), home)
			// A user who cannot read the plan gets the answer without its recovery points.
			if plan, err := cli.FindPlan(ctx, c, run.Namespace, run.Spec.PlanRef.Name); err == nil {
				answer.OfferPoint(run, plan, home)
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

func writeAnswer(w io.Writer, a why.Answer, zone *time.Location) error {
	place := ""
	if a.Phase != "" {
		place = " in " + string(a.Phase)
	}
	out := fmt.Sprintf("%s of plan %s: %s%s\n\n", a.Operation, a.Plan, a.State, place)
	out += "Why    " + localTimes(a.Cause, time.Now().In(zone)) + "\n"
	if a.Reason != "" {
		out += "Reason " + a.Reason + "\n"
	}
	if a.Since != nil {
		out += fmt.Sprintf("Since  %s (%s)\n", text.Time(a.Since.In(zone)), cli.Age(*a.Since))
	}
	if a.Next != why.Finished {
		out += "Next   " + a.Next + "\n"
	}
	for i, do := range a.Do {
		label := "       "
		if i == 0 {
			label = "Do     "
		}
		out += label + do + "\n"
	}
	if len(a.Consequences) > 0 {
		out += "\nIf the run is approved:\n  " + strings.Join(a.Consequences, "\n  ") + "\n"
	}
	_, err := io.WriteString(w, out)
	return err
}
