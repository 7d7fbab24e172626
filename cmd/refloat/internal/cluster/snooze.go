package cluster

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
)

type snoozeOptions struct {
	plans         planChoice
	reason, until string
	length        time.Duration
	cancel        bool
}

// defaultSnooze is the length of a snooze without --for and --until.
const defaultSnooze = 2 * time.Hour

// NewSnoozeCommand returns refloat snooze.
func NewSnoozeCommand(env cli.Env) *cobra.Command {
	o := &snoozeOptions{}
	cmd := &cobra.Command{
		Use:   "snooze PLAN | -l SELECTOR",
		Short: "Delay a scheduled teardown",
		Long: `Delay the next scheduled teardown of a cluster, by default until two hours from now. --until is in the
time zone of your terminal. spec.teardown.maxSnooze of the schedule limits the delay.

The teardown runs when the snooze ends, unless the next rebuild is due. --cancel ends all snoozes of the
cluster now; those of other users need the right to override holds.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			now := time.Now()
			until, err := o.end(now)
			if err != nil {
				return err
			}
			c, plans, err := o.plans.find(cmd.Context(), env, args)
			if err != nil {
				return err
			}
			if o.cancel {
				return unsnooze(cmd.Context(), env, c, plans)
			}
			done, err := request.Snooze(cmd.Context(), c, now, until, cmp.Or(strings.TrimSpace(o.reason), "snoozed"), plans...)
			for _, one := range done {
				env.Say("%s", one.Message)
				env.Print("hold/%s created", one.Hold.Name)
			}
			if refused, ok := errors.AsType[request.RefusedError](err); ok {
				return cli.UsageError("%w", refused)
			}
			return cli.Explain(err, "snooze")
		},
	}
	o.plans.addTo(cmd)
	flags := cmd.Flags()
	flags.StringVar(&o.reason, "reason", "", "reason, shown to other users")
	flags.StringVar(&o.until, "until", "", `when the snooze ends: 23:00, "Fri 23:00" or 2026-12-01T22:00:00Z`)
	cli.DurationVar(flags, &o.length, "for", 0, "how long, from now (default 2h)")
	flags.BoolVar(&o.cancel, "cancel", false, "end the snooze; a delayed teardown starts right away")
	return cmd
}

// end checks the flags and returns when the snooze ends.
func (o *snoozeOptions) end(now time.Time) (time.Time, error) {
	switch {
	case o.until != "" && o.length > 0:
		return time.Time{}, cli.UsageError("give either --until or --for")
	case o.cancel && (o.until != "" || o.length > 0):
		return time.Time{}, cli.UsageError("--cancel cannot be combined with --until or --for")
	case o.until == "":
		return now.Add(cmp.Or(o.length, defaultSnooze)), nil
	}
	until, err := request.ParseUntil(o.until, now)
	if err != nil {
		return until, cli.UsageError("--until: %w", err)
	}
	return until, nil
}

func unsnooze(ctx context.Context, env cli.Env, c client.Client, plans []*v1beta1.RecoveryPlan) error {
	done, err := request.Unsnooze(ctx, c, time.Now(), plans...)
	for _, one := range done {
		env.Say("%s", one.Message)
		for _, name := range one.Deleted {
			env.Print("hold/%s deleted", name)
		}
	}
	return cli.Explain(err, "end the snooze")
}

// planChoice lets a command take the name of a plan or a label selector.
type planChoice struct{ selector string }

func (p *planChoice) addTo(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&p.selector, "selector", "l", "", "select plans by label instead of by name, e.g. team=shop")
	cmd.Args = func(_ *cobra.Command, args []string) error {
		// A blank selector would match all plans.
		if len(args) > 1 || (len(args) == 1) == (strings.TrimSpace(p.selector) != "") {
			return cli.UsageError("give a plan name or -l SELECTOR. List plans: refloat get plans")
		}
		return nil
	}
}

// find connects to the management cluster and returns the chosen plans, at least one.
func (p *planChoice) find(ctx context.Context, env cli.Env, args []string) (client.Client, []*v1beta1.RecoveryPlan, error) {
	selector, err := labels.Parse(p.selector)
	if err != nil {
		return nil, nil, cli.UsageError("--selector: %w", err)
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return nil, nil, err
	}
	if len(args) == 1 {
		plan, err := cli.FindPlan(ctx, c, namespace, args[0])
		return c, []*v1beta1.RecoveryPlan{plan}, err
	}
	selected, err := cli.SelectPlans(ctx, c, namespace, selector)
	var plans []*v1beta1.RecoveryPlan
	for _, plan := range selected {
		plans = append(plans, &plan)
	}
	return c, plans, err
}
