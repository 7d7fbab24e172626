package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/onboard"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
)

type importOptions struct {
	onboard.Options
	all, adopt bool
}

// NewImportCommand returns refloat cluster import.
func NewImportCommand(env cli.Env) *cobra.Command {
	o := &importOptions{}
	cmd := &cobra.Command{
		Use:   "import NAME | --all",
		Short: "Write a plan for an existing Cluster",
		Long: `Write a RecoveryPlan for an existing Cluster to standard output, and list what is missing before
Refloat can rebuild it. If Flux or Argo CD applies the Cluster, Refloat takes the repository and the
paths from there. Paths can use ${CLUSTER_NAME}. Nothing is changed without --adopt.

Apply the plan and drill it. Then hand the Cluster over with just its name and --adopt: Refloat
checks the plan that you applied, and writes no new one. If something is missing, it exits with 1.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 || o.all == (len(args) == 1) {
				return cli.UsageError("cluster import needs the name of one Cluster, or --all")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), env, args) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.all, "all", false, "import every Cluster of the namespace that has no plan")
	flags.BoolVar(&o.adopt, "adopt", false, "allow Refloat to delete the Cluster and the objects in its cluster path")
	flags.StringVar(&o.URL, "git", "", "https, ssh or file URL of the repository")
	flags.StringVar(&o.Branch, "branch", "", "branch of the repository (default: the default branch)")
	flags.StringVar(&o.Path, "cluster-path", "", "directory with the Cluster API manifests")
	flags.StringArrayVar(&o.State, "path", nil, "directory with workloads (repeatable)")
	return cmd
}

func (o *importOptions) run(ctx context.Context, env cli.Env, names []string) error {
	if crds.Credentials.MatchString(o.URL) {
		return cli.UsageError("--git must not contain credentials. Put them into a Secret and set spec.source.secretRef of the plan")
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	importer := onboard.New(c, namespace, o.Options)
	if o.all {
		if names, err = importer.WithoutPlan(ctx); err != nil {
			return cli.Explain(err, "list the Clusters")
		}
		env.Say("namespace %s has %s without a plan", namespace, text.Count(len(names), "Cluster"))
	}
	return o.importEach(ctx, env, importer, names)
}

func (o *importOptions) importEach(ctx context.Context, env cli.Env, importer *onboard.Importer, names []string) (result error) {
	for _, name := range names {
		draft, err := importer.Import(ctx, name, o.adopt)
		if _, absent := errors.AsType[*capi.NotFoundError](err); absent {
			return cli.UsageError("%w. To list them: kubectl get clusters -A", err)
		}
		if err != nil {
			return cli.Explain(err, "import Cluster "+name)
		}
		if err := printDraft(env, draft); err != nil {
			return err
		}
		if o.adopt && len(draft.Missing) > 0 {
			result = cli.ErrFailed
		}
	}
	return result
}

func printDraft(env cli.Env, d *onboard.Draft) error {
	next := "next, run"
	if !d.Stored {
		document, err := d.YAML()
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(env.Out, "---\n%s", document); err != nil {
			return err
		}
		next = "apply the plan, then run"
	}
	if len(d.Missing) == 0 {
		env.Say("✔ %s: %s: refloat check %[1]s --now -n %[3]s", d.Plan.Name, next, d.Plan.Namespace)
	} else {
		env.Say("✗ %s: %s to do before a rebuild", d.Plan.Name, text.Count(len(d.Missing), "thing"))
	}
	env.SayEach("  - %s", d.Missing)
	env.SayEach("  note: %s", d.Notes)
	return nil
}
