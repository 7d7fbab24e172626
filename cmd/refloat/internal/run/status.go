package run

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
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
		Long: `Show one line for each cluster: whether it is up, until when, whether it can be rebuilt, how
long its last drill or rebuild took, and what needs attention. Times are local.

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
	if o.output.Structured() {
		return o.output.Write(env.Out, all)
	}
	env.Warn(all.Warnings)
	if len(all.Clusters) == 0 {
		sayNone(env, "plans", o.namespace)
		return nil
	}
	return writeStatus(env.Out, all.Clusters, o.namespace == "", now)
}

func writeStatus(w io.Writer, clusters []status.Cluster, namespaces bool, now time.Time) error {
	var rows [][]string
	line := func(cells ...string) {
		if !namespaces {
			cells = cells[1:]
		}
		rows = append(rows, cells)
	}
	line("NAMESPACE", "PLAN", "STATE", "UNTIL", "RECOVERABLE", "RECOVERY TIME", "NOTE")
	recoverable := map[metav1.ConditionStatus]string{metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no"}
	for i := range clusters {
		const maxNote = 100
		c, until, took := &clusters[i], "-", "-"
		if c.Next != nil {
			until = status.When(c.Next.At, now) + c.Next.At.In(now.Location()).Format(" MST")
		}
		if c.LastDrill != nil {
			took = fmt.Sprintf("%s (%s)",
				recovery.WithLoss(status.Took(c.RecoveryTime()), recovery.LostWrites(c.LastDrill.Data())),
				status.Ago(c.LastDrill.FinishedAt.Time, now))
		}
		rebuilt := cmp.Or(recoverable[c.Recoverable], "not known")
		if e := c.RecoverableUntil; e != nil {
			rebuilt = "yes (until " + verdict.Day(e.At.Time) + ")"
		}
		line(c.Namespace, c.Plan, string(c.State), until, rebuilt, took, cmp.Or(text.Line(c.Note(), maxNote), "-"))
	}
	var b bytes.Buffer
	if err := cli.WriteTable(&b, rows); err != nil {
		return err
	}
	_, err := w.Write(report.Printable(b.Bytes()))
	return err
}
