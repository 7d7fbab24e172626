package repo

import (
	"cmp"
	"context"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	linttext "github.com/refloat-dev/refloat/manifests/check/lint/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/try"
)

// readsDirectory is part of the help of lint, plan and render.
const readsDirectory = `Refloat finds the clusters of DIR, or of the current directory, as 'refloat try' does. It reads
uncommitted files too, and assumes what is outside Git by design, such as Flux's deploy key.
With a plan or --git, it reads a commit as a run would, and assumes nothing.`

// inDirectory reports whether plan or render is to find the clusters of a directory. With --namespace, a name
// is always that of a plan.
func (o *repositoryFlags) inDirectory(env cli.Env, args []string) bool {
	if len(args) == 0 {
		return o.git == "" && o.file == ""
	}
	if strings.Contains(args[0], "/") {
		return true
	}
	info, err := os.Stat(args[0])
	return err == nil && info.IsDir() && env.Namespace == ""
}

// lintDirectory returns the clusters of a directory, as refloat try --lint-only finds and judges them.
func lintDirectory(cmd *cobra.Command, env cli.Env, flags lintOptions, args []string) (clusters []*try.Cluster, err error) {
	o := &tryOptions{lint: flags, lintOnly: true, version: cmp.Or(flags.state.version, assets.AnyVersion)}
	o.lint.state.offline = flags.state.offline || assets.Offline()
	o.defaultRemoteBases(cmd)
	defer signal.Reset(syscall.SIGPIPE) // the output often goes to head or less
	err = o.inWorkDir(cmd.Context(), env, func(ctx context.Context, r *tryCall) error {
		r.trial.Done = r.Progress
		err := r.check(httpclient.WithIdleTimeout(ctx, idleTimeout), args)
		clusters = r.trial.Clusters
		return cmp.Or(ctx.Err(), err)
	})
	return clusters, err
}

// verdict returns the exit code for the clusters of a directory.
func verdict(clusters []*try.Cluster) error {
	return cli.Verdict(slices.ContainsFunc(clusters, (*try.Cluster).Failed), slices.ContainsFunc(clusters, (*try.Cluster).Incomplete))
}

// eachCluster calls show for each cluster of a directory that renders, and then says what lint has against them.
// single refuses several clusters, for output that cannot tell them apart.
func (o *planOptions) eachCluster(cmd *cobra.Command, env cli.Env, args []string, single bool, show func(string, *preview) error) error {
	clusters, err := lintDirectory(cmd, env, lintOptions{repositoryFlags: o.repositoryFlags}, args)
	if err != nil {
		return err
	}
	if single && len(clusters) > 1 {
		var names []string
		for _, c := range clusters {
			names = append(names, c.Name())
		}
		return cli.UsageError("found %d clusters; choose one with --path:\n  %s", len(clusters), strings.Join(names, "\n  "))
	}
	for _, c := range clusters {
		if c.Expanded == nil {
			continue
		}
		rendered := &preview{Result: c.Expanded, options: c.Options}
		if rendered.changes, err = o.drilled(env, c.Expanded, &engine.ClusterPath{}, c.Options); err != nil {
			return err
		}
		if err := show(c.Name(), rendered); err != nil {
			return err
		}
	}
	linttext.Findings(env.Err, try.Findings(clusters).Only(lint.Error))
	for _, c := range clusters {
		if c.Failed() || c.Incomplete() {
			env.Say("%s: %s", c.Name(), c.Answer())
		}
	}
	return verdict(clusters)
}
