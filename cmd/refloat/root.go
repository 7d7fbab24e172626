package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// execute runs one command line and returns its exit code.
func execute(ctx context.Context, args []string, env terminal) int {
	if !env.smart() { // progress is painted on a terminal, so that stays as it is
		env.Err = inert{env.Err}
	}
	root := newRootCommand(env)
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
	if code == exitFailed && !began { // cobra's own errors about the command line have no type
		code = exitUsage
	}
	if hasMessage(err) {
		fmt.Fprintf(env.Err, "refloat: %v\n", err)
		if code == exitUsage && !began {
			fmt.Fprintf(env.Err, "See '%s --help'.\n", cmd.CommandPath())
		}
	}
	return code
}

func newRootCommand(env terminal) *cobra.Command {
	env.access = &access{}
	root := noun("refloat", "Rebuild Kubernetes clusters from Git")
	root.Long = `Refloat rebuilds Kubernetes clusters from Git.

A plan names a Git repository, the Cluster API manifests of a cluster and the directories
with its workloads. A run rebuilds, tests or deletes the cluster once.

To start, run 'refloat demo', or 'refloat try' in a repository with manifests.

Exit codes, the same for every command: 0 done; 1 failed, differs or no; 2 wrong usage or input;
3 unknown: not everything could be checked; 4 timed out waiting, the run continues; 5 done, but
the objective was missed.`
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.SetIn(env.In)
	root.SetOut(env.Out)
	root.SetErr(env.Err)
	root.SetFlagErrorFunc(wrongFlag)
	root.Version = release.Version()
	root.SetVersionTemplate("refloat {{.Version}}\n")
	root.Flags().Bool("version", false, "print the version") // cobra would add -v, which means --verbose
	env.addFlags(root.PersistentFlags())
	for _, g := range commandGroups(env) {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
		for _, cmd := range g.commands {
			cmd.GroupID = g.title
			root.AddCommand(cmd)
		}
		root.SetHelpCommandGroupID(g.title) // the last group wins
		root.SetCompletionCommandGroupID(g.title)
	}
	for _, cmd := range below(root) {
		completeName(cmd, env)
	}
	return root
}

type commandGroup struct {
	title    string
	commands []*cobra.Command
}

// commandGroups returns all commands, in the order of the help.
func commandGroups(env terminal) []commandGroup {
	return []commandGroup{
		{"Check a repository", []*cobra.Command{
			newDemoCommand(env), newTryCommand(env), newLintCommand(env), newPlanCommand(env), newRenderCommand(env),
		}},
		{"Rebuild, test and delete clusters", []*cobra.Command{
			newRunCommand(env, rebuildCommand), newRunCommand(env, drillCommand), newRunCommand(env, teardownCommand),
			newFailoverCommand(env),
			noun("schedule", "Simulate schedules, and wake or snooze clusters",
				newSimulateCommand(env), newRunCommand(env, wakeCommand), newSnoozeCommand(env), newUnsnoozeCommand(env)),
		}},
		{"Follow runs", []*cobra.Command{
			newStatusCommand(env), newGetCommand(env), newWhyCommand(env), newReportCommand(env),
			noun("run", "Approve, reject, cancel, retry or watch a run",
				newApproveCommand(env), newRejectCommand(env), newCancelCommand(env), newRetryCommand(env),
				newWatchCommand(env), newCheckAttestationCommand(env)),
		}},
		{"Check and manage clusters", []*cobra.Command{
			newKubeconfigCommand(env), newCheckCommand(env), newVerifyCommand(env), newLossCommand(env),
			noun("cluster", "Import, restore, hold, promote, register or release a cluster",
				newImportCommand(env), newHoldCommand(env), newPromoteCommand(env), newRegisterCommand(env),
				newReleaseCommand(env), newRestorePlanCommand(env)),
		}},
		{"Run Refloat", []*cobra.Command{newManagementCommand(env), newSandboxCommand(env), newVersionCommand(env)}},
	}
}

// noun returns a command that only groups its subcommands.
func noun(name, short string, subcommands ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use: name, Short: short, Args: noArgsOr("command"),
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(subcommands...)
	return cmd
}

// below returns the visible commands below a command, at any depth.
func below(parent *cobra.Command) (all []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		if !cmd.Hidden {
			all = append(all, cmd)
			all = append(all, below(cmd)...)
		}
	}
	return all
}

// wrongFlag returns the error for an unknown flag or an invalid value.
func wrongFlag(cmd *cobra.Command, err error) error {
	// The flags of an unknown command are unknown too, but the command is the mistake.
	if args := cmd.Flags().Args(); len(args) > 0 && cmd.HasSubCommands() && cmd.Use == cmd.Name() {
		return cmd.ValidateArgs(args)
	}
	if wrong, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if _, number := errors.AsType[*strconv.NumError](err); number && wrong.GetFlag().Value.Type() != "bool" {
			return usageError("--%s must be a number, not %q", wrong.GetFlag().Name, wrong.GetValue())
		}
		return usageError("--%s: %w", wrong.GetFlag().Name, wrong.Unwrap())
	}
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok || len(unknown.GetSpecifiedName()) < 2 {
		return withCode(exitUsage, err)
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	near := ""
	if alike := text.Near(unknown.GetSpecifiedName(), names); len(alike) > 0 {
		near = "; did you mean --" + alike[0] + "?"
	}
	return usageError("unknown flag --%s%s", unknown.GetSpecifiedName(), near)
}

// noArgs refuses arguments.
var noArgs = noArgsOr("argument")

// noArgsOr refuses arguments, which may be misspelled subcommands, with the usage exit code.
func noArgsOr(want string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		near := ""
		if names := suggestions(cmd, args[0]); len(names) > 0 {
			near = "; did you mean " + strings.Join(names, " or ") + "?"
		}
		return usageError("unknown %s %q for %s%s", want, args[0], cmd.CommandPath(), near)
	}
}

// suggestions returns the commands of this name anywhere in the tree, or else the subcommands of cmd
// with a similar name.
func suggestions(cmd *cobra.Command, name string) (names []string) {
	if !cmd.HasSubCommands() {
		return nil
	}
	for _, other := range below(cmd.Root()) {
		if other.Name() == name {
			names = append(names, "'"+other.CommandPath()+"'")
		}
	}
	if len(names) > 0 {
		return names
	}
	cmd.SuggestionsMinimumDistance = 2 // maximum number of wrong letters
	return cmd.SuggestionsFor(name)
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
