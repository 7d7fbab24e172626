package repo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/lint/sarif"
	"github.com/refloat-dev/refloat/manifests/check/lint/text"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try/linter"
)

type lintOptions struct {
	repositoryFlags
	secrets []string
	failOn  string
	rules   bool
	output  string
}

// NewLintCommand returns refloat lint.
func NewLintCommand(env cli.Env) *cobra.Command {
	o := &lintOptions{}
	cmd := &cobra.Command{
		Use:   "lint --git URL_OR_DIR --path PATH | -f PLANFILE",
		Short: "Check a repository for problems on a new cluster",
		Long: `Find problems that only show on a new cluster: objects and Secrets that the old cluster has and
Git does not, and dependencies in the wrong order. Each finding has a place, a reason and a fix.

The annotation ` + keys.AnnotationLintIgnore + `: RULE[,RULE] of an object disables rules for it.

Exit codes: 0 no finding at or above --fail-on; 1 findings; 2 wrong usage, or the repository
cannot be read; 3 no such finding, but charts or other sources could not be read.`,
		Example: `  refloat lint --git . --path deploy
  refloat lint --git https://git.example.com/platform/fleet.git --ref main --path clusters/dev/state -o sarif
  refloat lint -f plan.yaml --fail-on warning`,
		Args: o.checkArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.rules {
				return o.list(env.Out)
			}
			env.Out = cli.Inert{Writer: env.Out}
			return o.run(cmd.Context(), env)
		},
	}
	flags := cmd.Flags()
	o.addRepository(flags)
	flags.StringVarP(&o.file, "filename", "f", "", "file with a RecoveryPlan to read source, paths and bootstrap Secrets from")
	flags.StringArrayVar(&o.secrets, "bootstrap-secret", nil, "Secret created outside Git, as NAMESPACE/NAME (repeatable)")
	flags.StringVar(&o.state.version, "kubernetes-version", "",
		"Kubernetes version of the new cluster, such as 1.36 or v1.36.3 (default: that of the plan, or "+builtin.Release+")")
	flags.StringVar(&o.failOn, "fail-on", string(lint.Error), "exit with 1 at this severity or above: error, warning or note")
	flags.BoolVar(&o.rules, "rules", false, "list the rules")
	flags.StringVarP(&o.output, "output", "o", "text", "output format: text, json or sarif")
	return cmd
}

func (o *lintOptions) checkArgs(_ *cobra.Command, args []string) error {
	switch {
	case len(args) > 0:
		return cli.UsageError("unexpected argument %q. Try: refloat lint --git . --path DIR", args[0])
	case !slices.Contains([]string{"text", "json", "sarif"}, o.output):
		return cli.UsageError("unknown output format %q; use text, json or sarif", o.output)
	case o.rules:
		return nil
	case (o.git == "") == (o.file == ""):
		return cli.UsageError("nothing to lint. Try: refloat lint --git . --path DIR")
	}
	_, err := manifests.ParseSeverity(o.failOn)
	return cmp.Or(o.checkPaths(), cli.BadInput(err), o.checkSecrets())
}

func (o *lintOptions) checkSecrets() error {
	for _, s := range o.secrets {
		if namespace, name, ok := strings.Cut(s, "/"); !ok || namespace == "" || name == "" || strings.Contains(name, "/") {
			return cli.UsageError("--bootstrap-secret %q: write it as NAMESPACE/NAME", s)
		}
	}
	return nil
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

// check fetches and checks the repository, and prints the warnings.
func (o *lintOptions) check(ctx context.Context, env cli.Env) (*git.Snapshot, linter.Result, error) {
	snapshot, paths, err := o.open(ctx, env, nil)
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
		return nil, checked, cli.BadInput(err)
	}
	env.Warn(slices.Concat(snapshot.Warnings, checked.Warnings, notes))
	return snapshot, checked, nil
}

func (o *lintOptions) run(ctx context.Context, env cli.Env) error {
	snapshot, checked, err := o.check(ctx, env)
	if err != nil {
		return err
	}
	if err := o.print(env.Out, snapshot, checked.Report); err != nil {
		return err
	}
	switch {
	case checked.Report.Worst(lint.Severity(o.failOn)):
		return cli.ErrFailed
	case checked.Report.Unchecked() != "":
		return cli.WithCode(cli.ExitUnknown,
			fmt.Errorf("exit code %d, because %s; see the not-checked findings", cli.ExitUnknown, checked.Report.Unchecked()))
	}
	return nil
}

// secretIDs returns the values of --bootstrap-secret.
func (o *lintOptions) secretIDs() (secrets []manifests.ID) {
	for _, s := range o.secrets {
		namespace, name, _ := strings.Cut(s, "/")
		secrets = append(secrets, manifests.ID{Kind: "Secret", Namespace: namespace, Name: name})
	}
	return secrets
}

// expandOptions includes everything and decrypts nothing. Sources that cannot be expanded are
// skipped and reported.
func (o *lintOptions) expandOptions(env cli.Env) (gitops.Options, error) {
	spec := o.spec.DeepCopy() // lint cannot read a Secret, so it uses no mirror that needs one
	spec.DependencyMirrors = slices.DeleteFunc(spec.DependencyMirrors, func(m v1beta1.Mirror) bool { return m.SecretRef != nil })
	options, err := o.state.options(*spec)
	options.Progress = showUnit(env)
	options.Screen = &gitops.Screen{}
	return withoutKeys(options, append(o.secretIDs(), o.plannedSecrets()...)), err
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

func (o *lintOptions) print(w io.Writer, snapshot *git.Snapshot, report *lint.Report) error {
	switch o.output {
	case "json":
		return cli.Format("json").Write(w, lintView{Commit: snapshot.Commit, Complete: report.Unchecked() == "", Report: report})
	case "sarif":
		return sarif.Write(w, report, release.Version())
	}
	if err := text.Write(w, report); err != nil {
		return fmt.Errorf("print the findings: %w", err)
	}
	return nil
}
