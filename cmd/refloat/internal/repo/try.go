package repo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	sandboxcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/sandbox"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/release"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/ci"
	"github.com/refloat-dev/refloat/try/linter"
	"github.com/refloat-dev/refloat/try/workdir"
)

type tryOptions struct {
	lint      lintOptions
	nodes     sandboxcmd.NodeFlags
	lintOnly  bool
	base      string
	version   string
	timeout   time.Duration
	reportDir string
	output    string
	values    []string
	rendered  string
	init      bool
}

var tryOutputs = map[string]func(io.Writer, []*try.Cluster) error{"text": ci.Text, "json": ci.JSON, "github": ci.GitHub}

// NewTryCommand returns refloat try.
func NewTryCommand(env cli.Env) *cobra.Command {
	o := &tryOptions{version: assets.AnyVersion}
	cmd := &cobra.Command{
		Use:   "try [DIR | -]",
		Short: "Check whether a repository would come up on a new cluster",
		Long: `Check whether a repository would come up on a new cluster. Refloat reads the working tree, with
uncommitted files, finds its clusters and lints them. Then it applies each to a temporary control
plane on this machine, prints a verdict and removes everything. It needs no Docker and no cluster.

For a tool that Refloat does not run, pass its output: on standard input with -, or with --rendered.
-v prints all findings, and lists every file: deployed to which cluster, not deployed, or not understood.

Exit codes: 0 yes; 1 no; 2 wrong usage, or the repository cannot be read; 3 no error found, but
not everything could be checked, or Flux or Argo CD alone would be stuck.`,
		Args: o.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.defaultRemoteBases(cmd)
			return o.inWorkDir(cmd.Context(), env, func(ctx context.Context, r *tryCall) error { return r.try(ctx, args) })
		},
	}
	o.addFlags(cmd)
	return cmd
}

// defaultRemoteBases allows remote bases unless there are Secrets. The address of a base can contain a variable, and so
// send a Secret to the author of a pull request.
func (o *tryOptions) defaultRemoteBases(cmd *cobra.Command) {
	if !cmd.Flags().Changed("allow-remote-bases") {
		o.lint.state.remoteBases = len(o.lint.state.bootstrapFiles) == 0
	}
}

func (o *tryOptions) checkArgs(_ *cobra.Command, args []string) error {
	rendered := o.rendered != "" || slices.Equal(args, []string{"-"})
	switch {
	case len(args) > 1 || len(args) == 1 && o.rendered != "":
		return cli.UsageError("try takes one directory. For several paths in it, use --path")
	case tryOutputs[o.output] == nil:
		return cli.UsageError("unknown output format %q; use text, json or github", o.output)
	case rendered && (o.init || o.base != "" || len(o.lint.paths)+len(o.values) > 0):
		return cli.UsageError("--init, --base, --path and --values need a repository, not rendered manifests")
	}
	return o.lint.checkSecrets()
}

func (o *tryOptions) addFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	o.lint.state.addFlags(flags)
	o.lint.state.addOffline(flags)
	flags.Lookup("default-namespace").Usage += ` (default "default")`
	flags.BoolVar(&o.lint.state.remoteBases, "allow-remote-bases", false,
		"allow remote kustomize bases (default: unless --bootstrap-file is set)")
	o.addRepositoryFlags(flags)
	flags.BoolVar(&o.lintOnly, "lint-only", false, "skip the drill")
	flags.StringArrayVar(&o.values, "values", nil, "values file for the chart that is checked, relative to DIR (repeatable)")
	flags.StringVar(&o.rendered, "rendered", "", "check the manifests that another tool wrote to this directory, as one cluster")
	flags.BoolVar(&o.init, "init", false,
		"write "+repoconfig.File+" with the clusters that were found and what they need from outside Git by design, and skip the drill")
	flags.StringVar(&o.base, "base", "", "show only findings that this commit, branch or tag does not have")
	flags.StringVarP(&o.output, "output", "o", "text", "output format: text, json or github")
	o.nodes.AddFlags(flags)
}

// addRepositoryFlags adds the flags that refloat demo has too.
func (o *tryOptions) addRepositoryFlags(flags *pflag.FlagSet) {
	flags.StringArrayVar(&o.lint.paths, "path", nil, "entry point of one cluster, relative to DIR (repeatable; default: detected)")
	flags.StringVar(&o.reportDir, "report-dir", "", "directory for the reports (default: in the user's cache directory)")
	flags.StringArrayVar(&o.lint.secrets, "bootstrap-secret", nil, "Secret created outside Git, as NAMESPACE/NAME (repeatable)")
	cli.DurationVar(flags, &o.timeout, "timeout", 2*time.Minute, "time for each object to become ready")
	sandboxcmd.VersionVar(flags, &o.version, "the quickest to get")
	o.lint.state.offline = assets.Offline()
}

// tryCall connects one call of refloat try or refloat demo with its trial and its sandbox.
type tryCall struct {
	*tryOptions
	cli.Env
	trial try.Trial
	// example is true if the tree is the built-in example, which needs nothing that the sandbox lacks.
	example bool
	// containers is nil if the nodes are simulated.
	containers *nodes.Settings
}

// inWorkDir calls do with a temporary directory. It removes the directory and its sandbox afterwards,
// also after an interrupt.
func (o *tryOptions) inWorkDir(ctx context.Context, env cli.Env, do func(context.Context, *tryCall) error) (err error) {
	// A closed terminal or pipe must not end the process while its sandbox runs.
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGHUP)
	defer stop()
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	work, remove, err := workdir.Create(ctx, env.Say)
	if err != nil {
		return cli.BadInput(err)
	}
	say := func(format string, args ...any) {
		env.Progress("")
		env.Say(format, args...)
	}
	r := &tryCall{tryOptions: o, Env: env}
	r.trial = try.Trial{Work: work, Base: o.base, Explain: env.Verbose(), Timeout: o.timeout, Say: say, Progress: env.Progress}
	r.trial.Done = func(step string) { say("%s", step) }
	if err = do(ctx, r); ctx.Err() != nil && errors.Is(err, context.Canceled) {
		err = cli.WithCode(cli.ExitUnknown, errors.New("interrupted")) // 1 would mean "no"
	}
	return errors.Join(err, remove())
}

// idleTimeout is how long refloat try waits for a server that sends nothing. docs/start/try.md states it.
const idleTimeout = 20 * time.Second

// try lints and drills the clusters of a directory.
func (r *tryCall) try(ctx context.Context, args []string) (err error) {
	ctx = httpclient.WithIdleTimeout(ctx, idleTimeout)
	if r.Smart() { // the verdicts say the same, and should fit on the screen
		r.trial.Done = r.Progress
	}
	err = r.check(ctx, args)
	if err == nil && !r.lintOnly && !r.init && ctx.Err() == nil {
		err = r.drill(ctx)
	}
	r.Progress("")
	switch {
	case ctx.Err() != nil:
		return r.interrupted(ctx)
	case err != nil:
		return err
	case r.init:
		return r.writeConfig()
	}
	return r.finish()
}

// check finds the clusters of a directory and lints them.
func (r *tryCall) check(ctx context.Context, args []string) (err error) {
	defer r.Progress("")
	if r.trial.Tree, err = r.open(ctx, args); err != nil {
		return cli.BadInput(err)
	}
	if err := r.prepare(); err != nil {
		return cli.BadInput(err)
	}
	return cli.BadInput(r.trial.Lint(ctx))
}

// interrupted prints the findings so far. It writes no reports, because they would lack the other clusters.
func (r *tryCall) interrupted(ctx context.Context) error {
	r.trial.Interrupted(!r.lintOnly && !r.init)
	if len(r.trial.Clusters) == 0 {
		r.Say("Nothing was checked.")
		return ctx.Err()
	}
	r.reportDir, r.trial.Explain = "", false
	_ = r.finish() // the exit code is that of the interrupt
	return ctx.Err()
}

// maxInput limits the manifests on standard input, as the rendering limits one file.
const maxInput = 10 << 20

// open returns the tree to check.
func (r *tryCall) open(ctx context.Context, args []string) (*worktree.Tree, error) {
	if slices.Equal(args, []string{"-"}) {
		r.rendered = filepath.Join(r.trial.Work, "stdin")
		text, err := readInput(ctx, io.LimitReader(r.In, maxInput+1))
		switch {
		case err != nil:
			return nil, fmt.Errorf("read standard input: %w", err)
		case len(bytes.TrimSpace(text)) == 0:
			return nil, errors.New("standard input is empty. Check that the command before the pipe works")
		case len(text) > maxInput:
			return nil, fmt.Errorf("standard input has more than %d MiB. Write the manifests to several files, and use --rendered DIR", maxInput>>20)
		}
		if err := cmp.Or(os.Mkdir(r.rendered, 0o700), os.WriteFile(filepath.Join(r.rendered, "stdin.yaml"), text, 0o600)); err != nil {
			return nil, err
		}
	}
	if r.trial.Rendered, r.trial.Named = r.rendered != "", len(args) > 0; r.trial.Rendered {
		return worktree.Plain(r.rendered)
	}
	return worktree.Open(append(args, ".")[0])
}

// readInput is like io.ReadAll, but returns when ctx ends. An interrupt does not end the read of a terminal.
func readInput(ctx context.Context, in io.Reader) ([]byte, error) {
	r, w := io.Pipe()
	go func() {
		_, err := io.Copy(w, in)
		w.CloseWithError(err)
	}()
	defer context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })()
	return io.ReadAll(r)
}

// writeConfig writes the configuration of the repository, unless it has one.
func (r *tryCall) writeConfig() error {
	config, name := r.trial.Config(), filepath.Join(r.trial.Tree.Root, repoconfig.File)
	text, err := config.Text()
	if err != nil {
		return err
	}
	if len(config.Clusters) == 0 {
		return cli.UsageError("%s has no cluster that Refloat can render. refloat try --lint-only says what it found", r.trial.Tree.Root)
	}
	if _, err := os.Lstat(name); err == nil {
		return cli.UsageError("%s exists. Edit it, or delete it and run this command again", name)
	}
	if err := os.WriteFile(name, text, 0o644); err != nil {
		return fmt.Errorf("write the configuration: %w", err)
	}
	r.Print("Wrote %s with %s. Review it, and run refloat try to see the findings.", name, words.Count(len(config.Clusters), "cluster"))
	return nil
}

// prepare checks the flags, completes their defaults and configures the trial.
func (r *tryCall) prepare() (err error) {
	if r.trial.Tree.IsRepository() {
		r.lint.spec = specFor(r.trial.Tree.Root, nil) // for definitions that use a tag of the repository
	}
	if r.reportDir != "" { // CI jobs depend on the reports, so fail before the drill
		if err := makeWritable(r.reportDir); err != nil {
			return fmt.Errorf("--report-dir: %w", err)
		}
	} else if cache, err := os.UserCacheDir(); err == nil {
		r.reportDir = filepath.Join(cache, "refloat", "reports", r.trial.Name("."))
	}
	if r.containers, err = r.nodes.Settings(r.lint.state.offline); err != nil {
		return err
	}
	if r.containers != nil && !r.lintOnly {
		if err := cmp.Or(nodes.Check(), r.containers.FindPrograms()); err != nil {
			return err
		}
	}
	version, err := assets.FullVersion(r.version)
	if err != nil {
		return err
	}
	r.lint.state.version = version
	r.trial.Paths, r.trial.Values, r.trial.Namespace = r.lint.paths, r.values, cmp.Or(r.lint.state.namespace, "default")
	r.trial.Sandbox = try.Sandbox{Containers: r.containers != nil, Egress: r.nodes.Egress, Placeholders: len(r.lint.secrets) > 0}
	r.trial.Options, err = r.lint.expandOptions(r.Env)
	r.trial.Linter = linter.Linter{Now: time.Now(), ImageMirrors: r.nodes.Mirrors}
	if r.version != assets.AnyVersion { // otherwise it is that of the sandbox, which says nothing about the user's clusters
		r.trial.Linter.Release = version
	}
	return err
}

// makeWritable creates a directory, and returns an error unless files can be created in it.
func makeWritable(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	probe, err := os.CreateTemp(dir, ".refloat-")
	if err != nil {
		return fmt.Errorf("cannot write to %s: %w", dir, errors.Unwrap(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// finish writes the reports, prints the verdicts and returns the exit code.
func (r *tryCall) finish() error {
	if err := r.writeReports(); err != nil {
		r.Say("the reports could not be written: %v", err)
	}
	r.Say("")
	out := r.Out
	if r.output != "github" { // that format has commands of its own, and escapes their text
		out = cli.Inert{Writer: out}
	}
	if err := r.printVerdicts(out); err != nil {
		return err
	}
	return verdict(r.trial.Clusters)
}

func (r *tryCall) printVerdicts(out io.Writer) error {
	if r.trial.Explain && r.output == "json" {
		return ci.Explained(out, r.trial.Clusters, r.trial.Account)
	}
	if r.trial.Explain && r.output == "text" {
		return errors.Join(ci.Account(out, r.trial.Account), ci.FullText(out, r.trial.Clusters))
	}
	return tryOutputs[r.output](out, r.trial.Clusters)
}

func (r *tryCall) writeReports() error {
	if r.reportDir == "" {
		return nil
	}
	files, err := ci.Files(r.trial.Clusters, release.Version())
	err = cmp.Or(err, os.MkdirAll(r.reportDir, 0o700))
	for name, content := range files {
		err = cmp.Or(err, cli.WriteWhole(filepath.Join(r.reportDir, name), content))
	}
	for _, c := range r.trial.Clusters {
		if c.DrillReport != nil && err == nil {
			_, err = runcmd.WriteForms(c.DrillReport, r.reportDir)
		}
	}
	if err == nil {
		r.Say("reports: %s", r.reportDir)
	}
	return err
}
