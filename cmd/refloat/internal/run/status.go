package run

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

type statusOptions struct {
	// namespace is empty for all.
	namespace string
	plans     []string
	output    cli.Format
}

// NewStatusCommand returns refloat status.
func NewStatusCommand(env cli.Env) *cobra.Command {
	var o statusOptions
	var all, web bool
	cmd := &cobra.Command{
		Use:        "status [PLAN...] | --web",
		SuggestFor: []string{"ui"},
		Short:      "Show which clusters are up, and until when",
		Long: `Show one line for each cluster: whether it is up, until when, whether it can be rebuilt, and how
long its last recovery took. Outages come first, with the next step. Notes and the hours and money
that schedules have saved follow the table. -v adds commits and all findings. Times are local.

--web serves a page with the clusters, their calendar and their runs, until you press Ctrl-C. Its
buttons snooze, wake, drill and approve with the rights of your kubeconfig. The page is only for
this machine, and only for a browser that opens the printed address. To serve it to a team:
refloat management controller --ui-addr`,
		Args: func(_ *cobra.Command, args []string) error {
			if web && (len(args) > 0 || o.output.Structured()) {
				return cli.UsageError("--web cannot be combined with plan names or --output")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if web {
				return ServeUI(cmd.Context(), env, all)
			}
			c, namespace, err := env.Connect()
			if err != nil {
				return err
			}
			if o.plans = args; !all {
				o.namespace = namespace
			}
			return showStatus(cmd.Context(), env, c, o, time.Now())
		},
	}
	flags := cmd.Flags()
	flags.BoolVarP(&all, "all-namespaces", "A", false, "show all namespaces")
	flags.BoolVar(&web, "web", false, "serve a web page")
	o.output.AddFlag(flags)
	return cmd
}

func showStatus(ctx context.Context, env cli.Env, c client.Reader, o statusOptions, now time.Time) error {
	objects, err := status.Read(ctx, c, o.namespace)
	if err != nil {
		return cli.Explain(err, "read the state of the clusters")
	}
	all := status.Build(objects, now)
	where := describeNamespace(o.namespace)
	for _, plan := range o.plans {
		if !slices.ContainsFunc(all.Clusters, func(c status.Cluster) bool { return c.Plan == plan }) {
			return cli.UsageError("plan %q not found in %s. List plans: refloat status", plan, where)
		}
	}
	all.Clusters = slices.DeleteFunc(all.Clusters, func(c status.Cluster) bool {
		return len(o.plans) > 0 && !slices.Contains(o.plans, c.Plan)
	})
	view := statusView{namespaces: o.namespace == "", verbose: env.Verbose(), now: now}
	for i := range all.Clusters {
		view.clusters = append(view.clusters, &all.Clusters[i])
	}
	if o.output.Structured() {
		return o.output.Write(env.Out, struct {
			*status.Overview
			Savings *status.Savings `json:"savings,omitempty"`
		}{all, status.SavingsOf(view.clusters...)})
	}
	fmt.Fprint(env.Out, view.outages(status.InOutage(all.Clusters))) // before the warnings, which go to another stream
	env.Warn(all.Warnings)
	if len(all.Clusters) == 0 {
		sayNone(env, "plans", o.namespace)
		return nil
	}
	parts := text.Without([]string{view.table(), view.notes(), view.savings()}, "")
	_, err = env.Out.Write(report.Printable([]byte(strings.Join(parts, "\n"))))
	return err
}
