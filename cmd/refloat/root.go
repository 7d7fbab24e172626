package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// execute runs one command line and returns its exit code.
func execute(ctx context.Context, args []string, t terminal) int {
	t.Err = inertUnlessSmart(t.Err, t.Getenv)
	root := newRootCommand(t)
	root.SetArgs(args)
	// After a command has started, its help does not explain the error.
	began := false
	root.PersistentPreRunE = func(*cobra.Command, []string) error {
		began = true
		if err := kinds.Load(os.Getenv(kinds.Env)); err != nil {
			return usageError("$%s: %w", kinds.Env, err)
		}
		return nil
	}
	cmd, err := root.ExecuteContextC(ctx)
	code := exitCode(err)
	exit, isExit := errors.AsType[*exitError](err)
	if err != nil && (!isExit || exit.err != nil) {
		fmt.Fprintf(t.Err, "refloat: %v\n", err)
		if code == exitUsage && !began {
			fmt.Fprintf(t.Err, "See '%s --help'.\n", cmd.CommandPath())
		}
	}
	return code
}

func newRootCommand(t terminal) *cobra.Command {
	access := &access{}
	root := &cobra.Command{
		Use:   "refloat",
		Short: "Rebuild Kubernetes clusters from Git",
		Long: `Refloat rebuilds Kubernetes clusters from Git.

A plan names a Git repository, the Cluster API manifests of a cluster and the directories
with its workloads. A run rebuilds, tests or deletes the cluster once.

To start, run 'refloat demo', or 'refloat try' in a repository with manifests.

Exit codes: 0 succeeded; 1 failed; 2 wrong usage or input; 3 succeeded, but slower than
the objective; 4 timed out waiting, the run continues.`,
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          noArgsOr("command"),
		RunE:          func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	root.SetIn(t.In)
	root.SetOut(t.Out)
	root.SetErr(t.Err)
	root.SetFlagErrorFunc(wrongFlag)
	root.Version = release.Version()
	root.SetVersionTemplate("refloat {{.Version}}\n")
	access.addFlags(root.PersistentFlags())
	for _, g := range commandGroups(t, access) {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
		for _, cmd := range g.commands {
			cmd.GroupID = g.title
			completeName(cmd, access)
			root.AddCommand(cmd)
		}
		root.SetHelpCommandGroupID(g.title) // the last group wins
		root.SetCompletionCommandGroupID(g.title)
	}
	return root
}

type commandGroup struct {
	title    string
	commands []*cobra.Command
}

// commandGroups returns all commands, in the order of the help.
func commandGroups(t terminal, a *access) []commandGroup {
	return []commandGroup{
		{"Check a repository or a cluster", []*cobra.Command{
			newDemoCommand(t), newTryCommand(t), newImportCommand(t, a), newLintCommand(t), newPlanCommand(t, a), newRenderCommand(t, a),
			newImagesCommand(t, a), newCheckCommand(t, a), newDiffCommand(t, a), newLossCommand(t, a), newVerifyCommand(t, a),
			newCompareCommand(t, a), newBaselineCommand(t, a),
		}},
		{"Rebuild, test and delete clusters", []*cobra.Command{
			newRunCommand(t, a, rebuildCommand), newRunCommand(t, a, drillCommand), newRunCommand(t, a, teardownCommand),
			newRetryCommand(t, a), newRegisterCommand(t, a), newPromoteCommand(t, a),
		}},
		{"Schedules", []*cobra.Command{
			newSimulateCommand(t, a), newRunCommand(t, a, wakeCommand), newSnoozeCommand(t, a), newUnsnoozeCommand(t, a),
			newHoldCommand(t, a),
		}},
		{"Failover", []*cobra.Command{
			newFailoverCommand(t, a), newFailbackCommand(t, a), newDecideCommand(t, a, v1alpha1.DecideCommit),
			newDecideCommand(t, a, v1alpha1.DecideRollBack), newObserveCommand(t, a),
		}},
		{"Runs", []*cobra.Command{
			newStatusCommand(t, a), newUICommand(t, a),
			newGetCommand(t, a), newWatchCommand(t, a), newWhyCommand(t, a), newReportCommand(t, a), newApproveCommand(t, a),
			newSuspendCommand(t, a), newResumeCommand(t, a), newCancelCommand(t, a),
		}},
		{"Back up", []*cobra.Command{
			newAdoptCommand(t, a), newCACommand(t, a), newManagementCommand(t, a), newAttestationCommand(t),
		}},
		{"Run Refloat", []*cobra.Command{
			newInstallCommand(t, a), newUpgradeCommand(t, a), newUninstallCommand(t, a),
			newSandboxCommand(t), newControllerCommand(a), newVersionCommand(t),
		}},
	}
}

// wrongFlag returns the error for an unknown flag or an invalid value.
func wrongFlag(cmd *cobra.Command, err error) error {
	if wrong, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if _, number := errors.AsType[*strconv.NumError](err); number && wrong.GetFlag().Value.Type() != "bool" {
			return usageError("--%s must be a number, not %q", wrong.GetFlag().Name, wrong.GetValue())
		}
		return usageError("--%s: %w", wrong.GetFlag().Name, wrong.Unwrap())
	}
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok || len(unknown.GetSpecifiedName()) < 2 {
		return &exitError{code: exitUsage, err: err}
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	near := ""
	if alike := text.Near(unknown.GetSpecifiedName(), names); len(alike) > 0 {
		near = "; did you mean --" + alike[0] + "?"
	}
	return usageError("unknown flag --%s%s", unknown.GetSpecifiedName(), near)
}

// noArgsOr refuses arguments, which may be misspelled subcommands, with the usage exit code.
func noArgsOr(want string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		near := ""
		cmd.SuggestionsMinimumDistance = 2 // maximum number of wrong letters
		if names := cmd.SuggestionsFor(args[0]); len(names) > 0 {
			near = "; did you mean " + strings.Join(names, " or ") + "?"
		}
		return usageError("unknown %s %q for %s%s", want, args[0], cmd.CommandPath(), near)
	}
}

// oneArg requires exactly one argument.
func oneArg(what string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != 1 {
			return usageError("%s takes one argument: %s", cmd.CommandPath(), what)
		}
		return nil
	}
}

// say writes a line for the user. Errors are ignored, because a run does not depend on the
// terminal.
func say(w io.Writer, format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }
