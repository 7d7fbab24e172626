package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

type checkOptions struct {
	now     bool
	timeout time.Duration
	output  cli.Format
}

// NewCheckCommand returns refloat check.
func NewCheckCommand(env cli.Env) *cobra.Command {
	o := &checkOptions{}
	cmd := &cobra.Command{
		Use: "check PLAN", Short: "Check whether a cluster can be rebuilt",
		Long: `Check whether a cluster can be rebuilt, and show what blocks it and what expires.
The controller checks each plan every half hour (spec.check). --now asks for another
check and waits for it.

Exit codes: 0 it can be rebuilt; 1 it cannot; 2 wrong usage; 3 unknown.`,
		Args: cli.OneArg("the name of a plan. List plans: refloat get plans"),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			err := checkPlan(ctx, env, c, key, o)
			if err != nil && !cli.HasCode(err) {
				return cli.WithCode(cli.ExitUnknown, err) // 1 means that it cannot be rebuilt
			}
			return err
		}),
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.now, "now", false, "check now and wait for the result")
	cli.DurationVar(flags, &o.timeout, "timeout", 6*time.Minute, "with --now, how long to wait")
	o.output.AddFlag(flags)
	return cmd
}

func checkPlan(ctx context.Context, env cli.Env, c client.WithWatch, key client.ObjectKey, o *checkOptions) error {
	plan, err := cli.FindPlan(ctx, c, key.Namespace, key.Name)
	if err != nil {
		return err
	}
	if o.now {
		env.Say("waiting for the controller to check plan %s; a run of the plan comes first", plan.Name)
		if plan, err = checkNow(ctx, c, plan, o.timeout); err != nil {
			return err
		}
	}
	answer := checkAnswerOf(plan, time.Now())
	if err := env.Answer(o.output, answer); err != nil {
		return err
	}
	return cli.Verdict(answer.Recoverable == metav1.ConditionFalse, answer.Recoverable != metav1.ConditionTrue)
}

// checkNow requests a check and waits for the result.
func checkNow(
	ctx context.Context, c client.WithWatch, plan *v1beta1.RecoveryPlan, timeout time.Duration,
) (*v1beta1.RecoveryPlan, error) {
	request := time.Now().UTC().Format(time.RFC3339Nano)
	before := plan.DeepCopy()
	metav1.SetMetaDataAnnotation(&plan.ObjectMeta, keys.AnnotationCheck, request)
	waitCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := c.Patch(ctx, plan, client.MergeFrom(before))
	if apierrors.IsForbidden(err) { // only administrators may change plans
		if _, err = planrequest.Ask(waitCtx, c, plan, v1beta1.RequestCheck, planrequest.Options{}); err == nil {
			return cli.FindPlan(ctx, c, plan.Namespace, plan.Name)
		}
	}
	if err != nil {
		return nil, cli.Explain(err, "ask for a check")
	}
	for {
		found, err := awaitAnswer(waitCtx, c, client.ObjectKeyFromObject(plan), request)
		switch {
		case found != nil:
			return found, nil
		case errors.Is(waitCtx.Err(), context.DeadlineExceeded):
			return nil, fmt.Errorf("plan %s was not checked within %s. "+
				"Is the controller running? Does a run of the plan block it? See refloat get runs",
				plan.Name, text.Duration(timeout))
		case err != nil:
			return nil, cli.Explain(err, "wait for the check")
		}
	}
}

// awaitAnswer watches the plan until the request is answered. It returns nil when the watch ends.
func awaitAnswer(ctx context.Context, c client.WithWatch, key client.ObjectKey, request string) (*v1beta1.RecoveryPlan, error) {
	plan := &v1beta1.RecoveryPlan{}
	if err := c.Get(ctx, key, plan); err != nil {
		return nil, err
	}
	if answered(plan, request) {
		return plan, nil
	}
	w, err := cli.WatchFrom(ctx, c, &v1beta1.RecoveryPlanList{}, plan)
	if err != nil {
		return nil, err
	}
	defer w.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case e, open := <-w.ResultChan():
			plan, ok := e.Object.(*v1beta1.RecoveryPlan)
			switch {
			case !open || !ok:
				return nil, nil
			case e.Type == watch.Deleted:
				return nil, fmt.Errorf("plan %s was deleted", key.Name)
			case answered(plan, request):
				return plan, nil
			}
		}
	}
}

func answered(plan *v1beta1.RecoveryPlan, request string) bool {
	r := plan.Status.Check
	return r != nil && r.LastHandledRequest == request
}

// checkAnswer is the output of check.
type checkAnswer struct {
	Plan string `json:"plan"`
	verdict.Health
	LastDrill *v1beta1.LastRun `json:"lastDrill,omitempty"`

	now time.Time
}

func checkAnswerOf(plan *v1beta1.RecoveryPlan, now time.Time) checkAnswer {
	return checkAnswer{
		Plan:      plan.Namespace + "/" + plan.Name,
		Health:    verdict.HealthOf(plan, now),
		LastDrill: plan.Status.LastProof(),
		now:       now,
	}
}

// WriteText writes the output for people.
func (a checkAnswer) WriteText(w io.Writer) error {
	var out string
	if a.CheckedAt != nil {
		out += fmt.Sprintf("Checked     %s (%s ago)\n", text.Timestamp(a.CheckedAt), cli.Age(a.CheckedAt.Time))
		next := "with --now"
		if a.NextAt != nil {
			next = text.Timestamp(a.NextAt)
		}
		out += "Next        " + next + "\n"
	}
	if a.Commit != "" {
		out += "Commit      " + a.Commit + "\n"
	}
	if d := a.LastDrill; d != nil {
		out += fmt.Sprintf("%-10s  %s, %s ago, took %s\n",
			"Last "+strings.ToLower(cmp.Or(string(d.Operation), "drill")), d.Name,
			cli.Age(d.FinishedAt.Time), text.Duration(d.RecoveryTime.Duration))
	}
	for i, b := range a.Blockers {
		if i == 0 {
			out += "\n"
		}
		out += fmt.Sprintf("%-7s  %-17s  %s\n", b.Severity, b.Check, b.Message)
	}
	if a.Recoverable == metav1.ConditionFalse && a.Commit == "" {
		out += "\nThe manifests could not be rendered, so the checks of their content were skipped. refloat lint checks the readable parts.\n"
	}
	out += cli.Deletes(a.Deletes, "") + a.dates()
	out += fmt.Sprintf("\nplan %s: %s\n", a.Plan, a.Sentence())
	_, err := io.WriteString(w, strings.TrimLeft(out, "\n"))
	return err
}

// dates lists what expires or has expired.
func (a checkAnswer) dates() string {
	if len(a.Expiries) == 0 {
		return ""
	}
	out := "\nExpiry dates\n"
	for _, e := range a.Expiries {
		out += fmt.Sprintf("  %s  %-14s  %s", verdict.Day(e.At.Time), verdict.Left(a.now, e.At.Time), e.Subject)
		if e.Blocks {
			out += " (a rebuild needs it)"
		}
		out += "\n"
	}
	return out
}
