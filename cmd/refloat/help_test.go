package main

import (
	"cmp"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

var (
	// exampleCall matches the arguments of refloat in a line of a shell, and shellWord one of them.
	exampleCall = regexp.MustCompile(`(?m)^[^#\n]*?\brefloat ([^|>&\n]*)`)
	shellWord   = regexp.MustCompile(`"[^"]*"|'[^']*'|\S+`)
)

func TestEachCommandHasAnExample(t *testing.T) {
	root := newRootCommand(cli.Env{})
	all := append(cli.Below(root), root)
	if sections := strings.Count(examples, "\n-- "); sections != len(all) {
		t.Errorf("examples.txt has %d commands, and refloat has %d", sections, len(all))
	}
	for _, cmd := range all {
		if cmd.Example != "" {
			t.Errorf("%s: move its example to examples.txt", cmd.CommandPath())
		}
		prepareHelp(cmd)
		for example := range strings.SplitSeq(cmd.Example, "\n\n") {
			if !strings.HasPrefix(example, "  # ") || !strings.Contains(example, cmd.CommandPath()) {
				t.Errorf("%s: examples.txt needs a comment and a call of the command, not %q", cmd.CommandPath(), example)
			}
		}
		for _, call := range exampleCall.FindAllStringSubmatch(strings.ReplaceAll(cmd.Example, "\\\n", ""), -1) {
			if err := parseCall(call[1]); err != nil {
				t.Errorf("refloat %s: %v", call[1], err)
			}
		}
	}
}

// parseCall does all that comes before a command runs.
func parseCall(line string) error {
	var words []string
	for _, word := range shellWord.FindAllString(line, -1) {
		words = append(words, strings.Trim(word, `"'`))
	}
	cmd, rest, err := commandTree().Find(words)
	if err != nil {
		return err
	}
	return cmp.Or(cmd.ParseFlags(rest), cmd.ValidateArgs(cmd.Flags().Args()), cmd.ValidateRequiredFlags(), cmd.ValidateFlagGroups())
}

func TestHelpIsPlain(t *testing.T) {
	var out strings.Builder
	execute(t.Context(), []string{"rebuild", "--help"}, cli.Env{Out: &out, Err: &out})
	if help := out.String(); strings.Contains(help, "[=") || !strings.Contains(help, "--detach  ") || !strings.Contains(help, "Examples:\n  # ") {
		t.Error(help)
	}
}

func TestDurationFlagsAcceptDaysAndWeeks(t *testing.T) {
	checked := 0
	for _, cmd := range cli.Below(commandTree()) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() != "duration" {
				return
			}
			checked++
			if err := cmp.Or(f.Value.Set("1d"), f.Value.Set("1w"), f.Value.Set("1h30m")); err != nil {
				t.Errorf("%s --%s: %v; use cli.DurationVar", cmd.CommandPath(), f.Name, err)
			}
		})
	}
	if checked < 10 {
		t.Errorf("only %d flags were found", checked)
	}
}

func TestHelpSaysWhatApplies(t *testing.T) {
	for _, test := range []struct {
		command, text string
		has           bool
	}{
		{"wake", "refloat-operator", true}, {"wake", "missed the objective", true},
		{"sleep", "does not ask", true}, {"sleep", "objective", false}, {"teardown", "objective", false},
	} {
		cmd, _, err := commandTree().Find([]string{test.command})
		if err != nil || strings.Contains(cmd.Long, test.text) != test.has {
			t.Errorf("%+v: %v\n%s", test, err, cmd.Long)
		}
	}
}
