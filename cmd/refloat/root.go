package main

import (
	"context"
	"os"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cluster"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/management"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/repo"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/sandbox"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// execute runs one command line and returns its exit code.
func execute(ctx context.Context, args []string, env cli.Env) int {
	if !env.Smart() { // progress is painted on a terminal, so that stays as it is
		env.Err = cli.Inert{Writer: env.Err}
	}
	root := newRootCommand(env)
	root.SetArgs(args)
	// After a command has started, its help does not explain the error.
	began := false
	root.PersistentPreRunE = func(*cobra.Command, []string) error {
		began = true
		if err := kinds.Load(os.Getenv(kinds.Env)); err != nil {
			return cli.UsageError("$%s: %w", kinds.Env, err)
		}
		return nil
	}
	cmd, err := root.ExecuteContextC(ctx)
	code := cli.ExitCode(err)
	if code == cli.ExitFailed && !began { // cobra's own errors about the command line have no type
		code = cli.ExitUsage
	}
	if cli.HasMessage(err) {
		env.Say("refloat: %s", request.WithRole(err, cmd.Name(), !cmd.Flags().Changed("namespace")))
		if code == cli.ExitUsage && !began {
			env.Say("See '%s --help'.", cmd.CommandPath())
		}
	}
	return code
}

func newRootCommand(env cli.Env) *cobra.Command {
	env.Access = &cli.Access{}
	root := cli.Noun("refloat", "Rebuild Kubernetes clusters from Git")
	root.Long = `Refloat rebuilds Kubernetes clusters from Git.

A plan names a Git repository, the Cluster API manifests of a cluster and the directories
with its workloads. A run rebuilds, tests or deletes the cluster once.

To start, run 'refloat demo', or 'refloat try' in a repository with manifests.

Exit codes, the same for every command: 0 done; 1 failed, differs or no; 2 wrong usage or input;
3 unknown: not everything could be checked; 4 timed out waiting, the run continues; 5 done, but
the objective was missed, or a recovery point took the place of the commit.`
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.SetIn(env.In)
	root.SetOut(env.Out)
	root.SetErr(env.Err)
	root.SetFlagErrorFunc(cli.WrongFlag)
	help := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		prepareHelp(cmd)
		help(cmd, args)
	})
	root.Version = release.Version()
	root.SetVersionTemplate("refloat {{.Version}}\n")
	root.Flags().Bool("version", false, "print the version") // cobra would add -v, which means --verbose
	env.AddFlags(root.PersistentFlags())
	for _, g := range commandGroups(env) {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
		for _, cmd := range g.commands {
			cmd.GroupID = g.title
			root.AddCommand(cmd)
		}
		root.SetHelpCommandGroupID(g.title) // the last group wins
		root.SetCompletionCommandGroupID(g.title)
	}
	for _, cmd := range cli.Below(root) {
		cli.CompleteName(cmd, env)
	}
	return root
}

type commandGroup struct {
	title    string
	commands []*cobra.Command
}

// commandGroups returns all commands, in the order of the help.
func commandGroups(env cli.Env) []commandGroup {
	return []commandGroup{
		{"Check a repository", []*cobra.Command{
			repo.NewDemoCommand(env), repo.NewTryCommand(env), repo.NewLintCommand(env), repo.NewPlanCommand(env), repo.NewRenderCommand(env),
		}},
		{"Rebuild, test and delete clusters", []*cobra.Command{
			run.NewCommand(env, run.Rebuild), run.NewCommand(env, run.Drill), run.NewCommand(env, run.Teardown),
			run.NewFailoverCommand(env),
		}},
		{"Nights and weekends", []*cobra.Command{
			run.NewCommand(env, run.Wake), run.NewSleepCommand(env), cluster.NewSnoozeCommand(env),
			cli.Noun("schedule", "Simulate a schedule", repo.NewSimulateCommand(env)),
		}},
		{"Follow runs", []*cobra.Command{
			run.NewStatusCommand(env), run.NewGetCommand(env), run.NewWhyCommand(env), run.NewReportCommand(env),
			cli.Noun("run", "Approve, reject, cancel, retry or watch a run",
				run.NewApproveCommand(env), run.NewRejectCommand(env), run.NewCancelCommand(env), run.NewRetryCommand(env),
				run.NewWatchCommand(env), run.NewCheckAttestationCommand(env)),
		}},
		{"Check and manage clusters", []*cobra.Command{
			cluster.NewKubeconfigCommand(env), cluster.NewCheckCommand(env), cluster.NewVerifyCommand(env), cluster.NewLossCommand(env),
			cli.Noun("cluster", "Import, restore, hold, promote, register, release or forget a cluster",
				cluster.NewImportCommand(env), cluster.NewHoldCommand(env), cluster.NewPromoteCommand(env), cluster.NewRegisterCommand(env),
				cluster.NewReleaseCommand(env), cluster.NewRestorePlanCommand(env), cluster.NewForgetCommand(env)),
		}},
		{"Run Refloat", []*cobra.Command{management.NewCommand(env), sandbox.NewCommand(env), newVersionCommand(env)}},
	}
}
