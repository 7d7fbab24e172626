package cluster

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/fleet/request"
)

type holdOptions struct {
	reason         string
	length         time.Duration
	all, automatic bool
}

// NewHoldCommand returns refloat cluster hold.
func NewHoldCommand(env cli.Env) *cobra.Command {
	o := &holdOptions{}
	cmd := &cobra.Command{
		Use: "hold PLAN --reason WHY [--for 2h]", Short: "Protect clusters from deletion",
		Long: `Protect a cluster from deletion. Drills continue.

--all holds all plans of the namespace or, in the namespace of a controller that serves all
namespaces, all plans. --automatic stops all runs of schedules and failover policies instead. Manual runs
continue then.

To end a hold: kubectl delete hold NAME`,
		Args: func(cmd *cobra.Command, args []string) error {
			if o.all {
				return cli.NoArgs(cmd, args)
			}
			return cli.OneArg("the name of a plan, or use --all. List plans: refloat get plans")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.reason = strings.TrimSpace(o.reason); o.reason == "" || cmd.Flags().Changed("for") && o.length <= 0 {
				return cli.UsageError("--reason is required, and --for must be longer than 0, e.g. --reason \"load test\" --for 2h")
			}
			c, namespace, err := env.Connect()
			if err != nil {
				return err
			}
			return o.hold(cmd.Context(), env, c, namespace, args)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.reason, "reason", "", "reason, shown to other users")
	cli.DurationVar(flags, &o.length, "for", 0, "how long (default: until the hold is deleted)")
	flags.BoolVar(&o.all, "all", false, "hold all plans")
	flags.BoolVar(&o.automatic, "automatic", false, "stop only the runs of schedules and failover policies, and all of them")
	return cmd
}

func (o *holdOptions) hold(ctx context.Context, env cli.Env, c client.Client, namespace string, plans []string) error {
	hold := &v1beta1.Hold{
		Namespace: namespace, GenerateName: "all-",
		Spec: v1beta1.HoldSpec{Reason: o.reason},
	}
	what := "every cluster in namespace " + namespace
	if system, _ := deploy.InstalledIn(ctx, c); namespace == system { // most users may not read it
		what = "every cluster (if the controller serves all namespaces)"
	}
	if !o.all {
		plan, err := cli.FindPlan(ctx, c, namespace, plans[0])
		if err != nil {
			return err
		}
		hold.GenerateName, hold.Spec.PlanRef = plan.Name+"-", &v1beta1.PlanReference{Name: plan.Name}
		hold.Spec.Cluster, what = plan.Spec.Cluster.Name, "cluster "+plan.Spec.Cluster.Name
	}
	if o.length > 0 {
		hold.Spec.Until = &metav1.Time{Time: time.Now().Add(o.length)}
	}
	effect := what + " is protected"
	if o.automatic {
		hold.Spec.Runs = v1beta1.HoldAutomatic
		effect = "schedules and failover policies start no runs for " + what
	}
	if err := request.Hold(ctx, c, hold); err != nil {
		return cli.Explain(err, "create the hold")
	}
	until := "the hold is deleted"
	if hold.Spec.Until != nil {
		until = cli.LocalTime(hold.Spec.Until.Time)
	}
	env.Say("%s until %s", effect, until)
	return env.Result("hold/%s created", hold.Name)
}
