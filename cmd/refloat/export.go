package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/verify/adopt"
	"github.com/refloat-dev/refloat/manifests/verify/loss"
	"github.com/refloat-dev/refloat/recovery/controller/preflight"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

type exportOptions struct {
	dir      string
	secrets  bool
	patterns []manifests.Pattern
}

func newExportCommand(t terminal, a *access) *cobra.Command {
	o := &exportOptions{}
	cmd := &cobra.Command{
		Use:   "export PLAN --output-dir DIR [KIND[.GROUP]/[NAMESPACE/]NAME…]",
		Short: "Export live objects that are missing from Git",
		Long: `Export the objects that 'refloat loss' lists as YAML, without status and fields that the API
server or controllers set.

Secrets are only listed, unless you add --include-secrets: encrypt them before you commit.
Manual changes to objects in Git and the data of volumes cannot be exported; they are listed
with what to do.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return usageError("give a plan name. List plans: refloat get plans")
			}
			return o.check(args[1:])
		},
		RunE: func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), t, a, args[0]) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.dir, "output-dir", "", "directory to write to")
	flags.BoolVar(&o.secrets, "include-secrets", false, "also write Secrets, in plain text")
	return cmd
}

func (o *exportOptions) check(objects []string) error {
	if o.dir == "" {
		return usageError("--output-dir is required")
	}
	for _, text := range objects {
		p, err := adopt.Pattern(text)
		if err != nil {
			return usageError("%w", err)
		}
		o.patterns = append(o.patterns, p)
	}
	return nil
}

func (o *exportOptions) run(ctx context.Context, t terminal, a *access, plan string) error {
	c, namespace, err := a.connect()
	if err != nil {
		return err
	}
	p, ask, err := previewPlan(ctx, c, namespace, plan, nil)
	if err != nil {
		return err
	}
	items := o.chosen(t, p)
	if len(items) == 0 {
		say(t.Err, "No objects to export.")
		return nil
	}
	if ask != nil { // the roles of spec.access decide which objects the user may read
		answer, err := ask(v1alpha1.RequestCredentials, planrequest.Options{})
		if err != nil {
			return fmt.Errorf("read the objects: %w", err)
		}
		if answer.Cluster != p.Plan.Spec.Cluster.Name {
			return fmt.Errorf("read the objects: after a failover, plan %s gives access only to cluster %s", plan, answer.Cluster)
		}
		p.Config = answer.Credentials.Config()
	}
	files, err := liveFiles(ctx, p, items)
	if err != nil {
		return err
	}
	if err := adopt.Write(o.dir, files); err != nil {
		return err
	}
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
		fmt.Fprintln(t.Out, path.Join(o.dir, f.Name))
	}
	o.sayResources(t, names)
	say(t.Err, "%s written. Commit the files, then check again: refloat loss %s", text.Count(len(files), "object"), plan)
	return nil
}

// sayResources tells the user to add the files to the kustomization, if there is one.
func (o *exportOptions) sayResources(t terminal, names []string) {
	entries, err := os.ReadDir(o.dir)
	if err != nil {
		return
	}
	var present []string
	for _, e := range entries {
		present = append(present, e.Name())
	}
	if k := adopt.Kustomization(present); k != "" {
		say(t.Err, "add them to the resources of %s: %s", k, strings.Join(names, ", "))
	}
}

// chosen returns the items to write. It tells the user what to do about the others.
func (o *exportOptions) chosen(t terminal, p *preflight.PlanLoss) []loss.Item {
	var out []loss.Item
	for _, i := range p.Lost {
		named := slices.ContainsFunc(o.patterns, func(pattern manifests.Pattern) bool { return pattern.Matches(i.ID) })
		switch {
		case len(o.patterns) > 0 && !named, len(o.patterns) == 0 && !i.Counts():
		case i.What == loss.Fields && i.Origin != "":
			say(t.Err, "not written: change %s yourself: %s", i.Origin, gates.LossLine(i))
		case i.What != loss.Object:
			say(t.Err, "not written: %s: %s", gates.LossLine(i), i.Reason)
		case i.ID.Kind == "Secret" && i.ID.Group == "" && !o.secrets:
			say(t.Err, "not written: %s holds secrets. Add it to spec.bootstrapSecrets of the plan, encrypt it in the repository, or use --include-secrets", i.ID)
		default:
			out = append(out, i)
		}
	}
	return out
}

// liveFiles reads the objects from the cluster.
func liveFiles(ctx context.Context, p *preflight.PlanLoss, items []loss.Item) ([]adopt.File, error) {
	c, err := cluster.New(p.Config)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	kinds := &cluster.Kinds{}
	var partial *cluster.PartialError
	if err := c.Discover(ctx, kinds); err != nil && !errors.As(err, &partial) {
		return nil, err
	}
	served := map[string]cluster.Resource{}
	for _, r := range kinds.Preferred() {
		served[r.GroupVersionKind().GroupKind().String()] = r
	}
	var out []adopt.File
	for _, i := range items {
		r, ok := served[i.ID.GroupKind().String()]
		if !ok {
			return nil, fmt.Errorf("read %s: the API server no longer serves its kind", i.ID)
		}
		live, err := c.Get(ctx, r, i.ID.Namespace, i.ID.Name)
		if apierrors.IsNotFound(err) {
			continue // it was deleted meanwhile
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", i.ID, err)
		}
		f, err := adopt.NewFile(live, "adopted from Cluster "+p.Plan.Spec.Cluster.Name+": "+gates.LossLine(i))
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}
