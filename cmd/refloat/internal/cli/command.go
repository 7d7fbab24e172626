package cli

import (
	"errors"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/internal/text"
)

// Noun returns a command that only groups its subcommands.
func Noun(name, short string, subcommands ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use: name, Short: short, Args: noArgsOr("command"),
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(subcommands...)
	return cmd
}

// Below returns the visible commands below a command, at any depth.
func Below(parent *cobra.Command) (all []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		if !cmd.Hidden {
			all = append(all, cmd)
			all = append(all, Below(cmd)...)
		}
	}
	return all
}

// WrongFlag returns the error for an unknown flag or an invalid value.
func WrongFlag(cmd *cobra.Command, err error) error {
	// The flags of an unknown command are unknown too, but the command is the mistake.
	if args := cmd.Flags().Args(); len(args) > 0 && cmd.HasSubCommands() && cmd.Use == cmd.Name() {
		return cmd.ValidateArgs(args)
	}
	if wrong, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if _, number := errors.AsType[*strconv.NumError](err); number && wrong.GetFlag().Value.Type() != "bool" {
			return UsageError("--%s must be a number, not %q", wrong.GetFlag().Name, wrong.GetValue())
		}
		return UsageError("--%s: %w", wrong.GetFlag().Name, wrong.Unwrap())
	}
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok || len(unknown.GetSpecifiedName()) < 2 {
		return WithCode(ExitUsage, err)
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	near := ""
	if alike := text.Near(unknown.GetSpecifiedName(), names); len(alike) > 0 {
		near = "; did you mean --" + alike[0] + "?"
	}
	return UsageError("unknown flag --%s%s", unknown.GetSpecifiedName(), near)
}

// NoArgs refuses arguments.
var NoArgs = noArgsOr("argument")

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
		return UsageError("unknown %s %q for %s%s", want, args[0], cmd.CommandPath(), near)
	}
}

// usualNames has the commands that users know from other tools, with those that do the same here.
var usualNames = map[string][]string{
	"init":     {"'refloat try --init'", "'refloat cluster import'"},
	"logs":     {"'refloat run watch'", "'refloat why'"},
	"describe": {"'refloat status'", "'refloat why'"},
}

// suggestions returns the commands of this name anywhere in the tree, or else the subcommands of cmd
// with a similar name.
func suggestions(cmd *cobra.Command, name string) (names []string) {
	if !cmd.HasSubCommands() {
		return nil
	}
	if meant := usualNames[name]; meant != nil && !cmd.HasParent() {
		return meant
	}
	for _, other := range Below(cmd.Root()) {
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

// OneArg requires exactly one argument.
func OneArg(what string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != 1 {
			return UsageError("%s takes one argument: %s", cmd.CommandPath(), what)
		}
		return nil
	}
}
