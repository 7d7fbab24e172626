package main

import (
	_ "embed"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

//go:embed examples.txt
var examples string

// prepareHelp gives a command its examples, and shortens its boolean flags.
func prepareHelp(cmd *cobra.Command) {
	_, rest, _ := strings.Cut(examples, "\n-- "+cmd.CommandPath()+" --\n")
	own, _, _ := strings.Cut(rest, "\n-- ")
	cmd.Example = ""
	for line := range strings.Lines(strings.TrimSpace(own)) {
		if line != "\n" {
			line = "  " + line
		}
		cmd.Example += line
	}
	for _, flags := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
		flags.VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() == "bool" {
				f.Value = plainValue{f.Value}
			}
		})
	}
}

// plainValue hides that a flag is boolean, because pflag prints [=true|false] after those.
type plainValue struct{ pflag.Value }
