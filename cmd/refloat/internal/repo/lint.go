package repo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/release"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/lint/sarif"
	"github.com/refloat-dev/refloat/manifests/check/lint/text"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/ci"
	"github.com/refloat-dev/refloat/try/linter"
)

type lintOptions struct {
	repositoryFlags
	failOn string
	rules  bool
	output string
}

// NewLintCommand returns refloat lint.
func NewLintCommand(env cli.Env) *cobra.Command {
	o := &lintOptions{}
	cmd := &cobra.Command{
		Use:   "lint [DIR] | -f PLANFILE | --git URL_OR_DIR --path PATH",
		Short: "Check a repository for problems on a new cluster",
		Long: `Find problems that only show on a new cluster: objects and Secrets that the old cluster has and
Git does not, and dependencies in the wrong order. Each finding has a place, a reason and a fix.

` + readsDirectory + `

The annotation ` + keys.AnnotationLintIgnore + `: RULE[,RULE] of an object disables rules for it.

Exit codes: 0 no finding at or above --fail-on; 1 findings; 2 wrong usage, or the repository
cannot be read; 3 no such finding, but charts or other sources could not be read.`,
		Args: o.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.rules {
				return o.list(env.Out)
			}
			env.Out = cli.Inert{Writer: env.Out}
			if o.git == "" && o.file == "" {
				return o.runInDirectory(cmd, env, args)
			}
			return o.run(cmd.Context(), env)
		},
	}
	flags := cmd.Flags()
	o.addRepository(flags)
	flags.StringVarP(&o.file, "filename", "f", "", "file with the plans to check")
	flags.StringVar(&o.state.version, "kubernetes-version", "",
		"Kubernetes version of the new cluster, such as 1.36 or v1.36.3 (default: that of the plan, or "+builtin.Release+")")
	flags.StringVar(&o.failOn, "fail-on", string(lint.Error), "exit with 1 at this severity or above: error, warning or note")
	flags.BoolVar(&o.rules, "rules", false, "list the rules")
	flags.StringVarP(&o.output, "output", "o", "text", "output format: text, json or sarif")
	return cmd
}

func (o *lintOptions) checkArgs(_ *cobra.Command, args []string) error {
	switch {
	case !slices.Contains([]string{"text", "json", "sarif"}, o.output):
		return cli.UsageError("unknown output format %q; use text, json or sarif", o.output)
	case o.rules:
		return nil
	}
	_, err := manifests.ParseSeverity(o.failOn)
	return cmp.Or(o.checkSource(args), cli.BadInput(err))
}

// list prints the rules.
func (o *lintOptions) list(w io.Writer) error {
	switch o.output {
	case "json":
		return cli.Format("json").Write(w, lint.Rules())
	case "sarif":
		return sarif.Write(w, &lint.Report{}, release.Version())
	}
	return text.Rules(w, lint.Rules())
}

// check fetches and checks the repository of o.plan or of --git.
func (o *lintOptions) check(ctx context.Context, env cli.Env) (*git.Snapshot, linter.Result, error) {
	snapshot, paths, err := o.open(ctx)
	if err != nil {
		return nil, linter.Result{}, err
	}
	options, err := o.expandOptions(env)
	if err != nil {
		return nil, linter.Result{}, err
	}
	options.DetectOpenShift = o.plan == nil
	config, err := repoconfig.Read(snapshot.FS)
	if err != nil {
		return nil, linter.Result{}, cli.BadInput(err)
	}
	l := linter.Linter{Release: o.state.version, Now: time.Now(), Ignore: config.Ignore, Plan: o.spec}
	var notes []string
	l.Cluster, l.ClusterFaults, notes = lintCluster(ctx, snapshot, o.plan, options)
	checked, err := l.Check(ctx, snapshot, paths, options)
	env.Progress("")
	if err != nil {
		return nil, checked, cli.BadInput(o.withField(err))
	}
	checked.Warnings = slices.Concat(snapshot.Warnings, checked.Warnings, notes)
	return snapshot, checked, nil
}

// run checks the paths of --git, or each plan of a file.
func (o *lintOptions) run(ctx context.Context, env cli.Env) (err error) {
	plans := []*v1beta1.RecoveryPlan{nil}
	if o.file != "" {
		if plans, _, err = cli.ReadPlans(o.file); err != nil {
			return err
		}
	}
	var clusters []*try.Cluster
	var warnings []string
	var view lintView
	for _, plan := range plans {
		one := *o // check keeps what it reads from a plan in its options
		one.plan = plan
		snapshot, checked, err := one.check(ctx, env)
		if err != nil && len(plans) > 1 {
			return fmt.Errorf("plan %s: %w", plan.Name, err)
		} else if err != nil {
			return err
		}
		view.Commit, view.Report = snapshot.Commit, checked.Report
		clusters, warnings = append(clusters, &try.Cluster{Report: checked.Report}), append(warnings, checked.Warnings...)
	}
	if len(plans) > 1 {
		view.Commit, view.Report, warnings = "", try.Findings(clusters), words.Distinct(warnings)
	}
	env.Warn(warnings)
	view.Complete = view.Unchecked() == ""
	if err := o.print(env.Out, view); err != nil {
		return err
	}
	switch {
	case view.Worst(lint.Severity(o.failOn)):
		return cli.ErrFailed
	case !view.Complete:
		return cli.WithCode(cli.ExitUnknown,
			fmt.Errorf("exit code %d, because %s; see the not-checked findings", cli.ExitUnknown, view.Unchecked()))
	}
	return nil
}

func (o *lintOptions) runInDirectory(cmd *cobra.Command, env cli.Env, args []string) error {
	clusters, err := lintDirectory(cmd, env, *o, args)
	if err != nil {
		return err
	}
	view := lintView{Complete: !slices.ContainsFunc(clusters, (*try.Cluster).Incomplete), Report: try.Findings(clusters)}
	if o.output == "text" {
		err = ci.FullText(env.Out, clusters)
	} else {
		err = o.print(env.Out, view)
	}
	return cmp.Or(err, cli.Verdict(view.Worst(lint.Severity(o.failOn)), !view.Complete))
}

// expandOptions includes everything and decrypts nothing. Sources that cannot be expanded are
// skipped and reported.
func (o *lintOptions) expandOptions(env cli.Env) (gitops.Options, error) {
	spec := o.spec.DeepCopy() // lint cannot read a Secret, so it uses no mirror that needs one
	spec.DependencyMirrors = slices.DeleteFunc(spec.DependencyMirrors, func(m v1beta1.Mirror) bool { return m.SecretRef != nil })
	options, err := o.state.options(*spec)
	options.Progress = showUnit(env)
	options.Screen = &gitops.Screen{}
	return withoutKeys(options, o.plannedSecrets()), err
}

// withoutKeys leaves encrypted objects closed, and adds bootstrap Secrets of which only the name is known.
func withoutKeys(o gitops.Options, secrets []manifests.ID) gitops.Options {
	o.Mode = gitops.Lint
	o.BootstrapSecrets = gitops.WithSecrets(o.BootstrapSecrets, secrets...)
	return o
}

// lintView is the JSON output of lint.
type lintView struct {
	Commit string `json:"commit,omitempty"`
	// Complete is false if charts or other sources could not be read.
	Complete bool `json:"complete"`
	*lint.Report
}

func (o *lintOptions) print(w io.Writer, view lintView) error {
	switch o.output {
	case "json":
		return cli.Format("json").Write(w, view)
	case "sarif":
		return sarif.Write(w, view.Report, release.Version())
	}
	if err := text.Write(w, view.Report); err != nil {
		return fmt.Errorf("print the findings: %w", err)
	}
	return nil
}
