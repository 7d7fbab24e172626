package repo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/examples"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/ci"
	"github.com/refloat-dev/refloat/try/demo"
	"github.com/refloat-dev/refloat/try/workdir"
)

// NewDemoCommand returns refloat demo.
func NewDemoCommand(env cli.Env) *cobra.Command {
	o := &tryOptions{version: assets.AnyVersion}
	var keep bool
	cmd := &cobra.Command{
		Use:   "demo [DIR]",
		Short: "See a scheduled night, an outage and a drill on this machine",
		Long: `See what Refloat does, in about three minutes. In a temporary sandbox, Refloat builds a cluster
from Git. A schedule deletes it for the night and has it back by morning, although a bad commit
was pushed. The cluster breaks, and a policy rebuilds it. A drill proves the recovery time. It
needs no Docker and no cloud.

Without DIR, the demo uses a built-in example. With DIR, it uses one cluster of that working
tree, and disables in every run what a drill disables, so that nothing reaches production.
If a finding names a flag that demo does not have, use refloat try.

Exit codes: 0 every run succeeded; 1 a step failed; 2 wrong usage; 3 interrupted before the
end; 5 the drill missed its objective.`,
		Args: func(_ *cobra.Command, args []string) error {
			switch {
			case len(args) > 1:
				return cli.UsageError("demo takes one directory. For several paths in it, use --path")
			case len(args) == 0 && len(o.lint.paths) > 0:
				return cli.UsageError("--path needs a directory, as in: refloat demo . --path %s", o.lint.paths[0])
			}
			return o.lint.checkSecrets()
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.inWorkDir(cmd.Context(), env, func(ctx context.Context, r *tryCall) error {
				cluster, err := r.lintForDemo(ctx, args)
				if err != nil {
					return err
				}
				return r.demo(ctx, cluster, keep)
			})
		},
	}
	flags := cmd.Flags()
	o.addRepositoryFlags(flags)
	o.lint.state.addOutsideGit(flags)
	flags.BoolVar(&keep, "web", false, "at the end, serve a web page and keep the sandbox until Ctrl-C")
	return cmd
}

// lintForDemo returns the cluster for the demo: the first one of the directory in args, or that of the example.
func (r *tryCall) lintForDemo(ctx context.Context, args []string) (_ *try.Cluster, err error) {
	if r.example = len(args) == 0; r.example {
		r.trial.Tree = &worktree.Tree{Root: filepath.Join(r.trial.Work, "demo"), Dir: "."}
		r.lint.paths = []string{examples.ShopDev}
		err = os.CopyFS(filepath.Join(r.trial.Tree.Root, examples.Dir), examples.Files)
	} else {
		r.trial.Tree, err = worktree.Open(args[0])
	}
	if err != nil {
		return nil, cli.BadInput(err)
	}
	r.trial.FirstOnly = true
	if err := r.prepare(); err != nil {
		return nil, cli.BadInput(err)
	}
	if err := r.trial.Lint(ctx); err != nil {
		return nil, cli.BadInput(err)
	}
	if cluster := r.trial.Clusters[0]; cluster.Verdict != try.No {
		return cluster, nil
	}
	if err := ci.Text(r.Err, r.trial.Clusters); err != nil {
		return nil, err
	}
	return nil, errors.New("the demo needs a cluster that would come up. Fix the errors above, or choose another cluster with --path")
}

// demo starts the sandbox, carries out the demo and prints its results.
func (r *tryCall) demo(ctx context.Context, cluster *try.Cluster, keep bool) error {
	// Without the helper, the teardown of the night would wait until its time limit.
	if _, err := helper.Find(helper.Name); err != nil {
		return err
	}
	c, version, err := r.startManagement(ctx, cluster)
	if err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	plan, _ := r.trial.Plan(cluster, version)
	demo.Prepare(plan)
	if err := request.CreatePlan(ctx, c, plan); err != nil {
		return cli.Explain(err, "create the plan")
	}
	box := &demoSandbox{dir: workdir.Sandbox(r.trial.Work), Trial: &r.trial}
	screen := &demoScreen{Env: r.Env, client: c}
	results, failure := (&demo.Demo{Client: c, Plan: plan, Sandbox: box, Screen: screen, Clock: clock.RealClock{}}).Run(ctx)
	screen.clear()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if failure = errors.Join(failure, r.showResults(ctx, c, cluster, results)); failure == nil {
		failure = runcmd.Outcome(results[len(results)-1].Run)
	} else {
		r.Say("refloat: %v", failure) // now, because the sandbox may stay for a long time
		failure = cli.ErrFailed
	}
	if !keep {
		return failure
	}
	kubeconfig := sandbox.Kubeconfig(box.dir)
	r.Say("\nThe sandbox runs until you press Ctrl-C. To use it in another terminal: export KUBECONFIG=%s", kubeconfig)
	return cmp.Or(runcmd.ServeUI(ctx, r.Env, false), failure)
}

// showResults prints the table, and writes the report of the last run: the drill, or the run that failed.
func (r *tryCall) showResults(ctx context.Context, c client.Client, cluster *try.Cluster, results []demo.Result) error {
	if len(results) == 0 {
		return nil
	}
	r.Say("")
	if err := demo.WriteTable(r.Out, results); err != nil {
		return err
	}
	r.SayEach("note: %s", cluster.Gaps)
	if r.reportDir == "" {
		return errors.New("the report was not written, because HOME is not set. Use --report-dir")
	}
	last := results[len(results)-1].Run
	_, err := runcmd.WriteReport(ctx, c, last, r.reportDir)
	page, pathErr := filepath.Abs(filepath.Join(r.reportDir, last.Name+".html"))
	if err := cmp.Or(err, pathErr); err != nil {
		return fmt.Errorf("write the report of run %s: %w", last.Name, err)
	}
	r.Print("\nReport: %s", &url.URL{Scheme: "file", Path: page})
	return nil
}

// demoSandbox implements demo.Sandbox.
type demoSandbox struct {
	*try.Trial
	dir string
}

func (s *demoSandbox) Break(ctx context.Context, cluster string) error {
	_, err := sandbox.Break(ctx, s.dir, cluster, sandbox.APIServerFault)
	return err
}

// demoScreen implements demo.Screen.
type demoScreen struct {
	cli.Env
	client client.WithWatch
	// stopCountdown is nil unless a countdown runs.
	stopCountdown func()
}

func (s *demoScreen) Step(sentence string) {
	s.clear()
	s.Say("\n%s", sentence)
}

func (s *demoScreen) Follow(ctx context.Context, run client.ObjectKey) (*v1beta1.RecoveryRun, error) {
	s.clear()
	return runcmd.WatchInSandbox(ctx, s.Env, s.client, run)
}

// Waiting prints one line. On a terminal, the line counts the seconds down and disappears afterwards.
func (s *demoScreen) Waiting(what string, due time.Time) {
	s.clear()
	line := func() string {
		left := ""
		if d := time.Until(due).Round(time.Second); d > 0 {
			left = text.Duration(d)
		}
		return fmt.Sprintf("◎ %-10s %7s  for %s", "Waiting", left, what)
	}
	if !s.Smart() {
		s.Say("%s", line())
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	var painter sync.WaitGroup
	painter.Go(func() {
		wait.UntilWithContext(ctx, func(context.Context) { cli.Paint(s.Err, line()) }, time.Second)
		cli.Paint(s.Err, "")
	})
	s.stopCountdown = func() { cancel(); painter.Wait() }
}

func (s *demoScreen) clear() {
	if s.stopCountdown != nil {
		s.stopCountdown()
		s.stopCountdown = nil
	}
}
