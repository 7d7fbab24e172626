package main

import (
	"go/scanner"
	"go/token"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// TestWrongUsageIsNoFailure checks mistakes that cobra could report by itself. Exit code 1 would tell a
// script that a run failed.
func TestWrongUsageIsNoFailure(t *testing.T) {
	for line, want := range map[string]string{
		"failover eu --to us --graceful --ungraceful": "--graceful cannot be combined",
		"completion bash more":                        `"more"`,
	} {
		var out strings.Builder
		code := execute(t.Context(), strings.Fields(line), cli.Env{In: strings.NewReader(""), Out: &out, Err: &out, Getenv: os.Getenv})
		if code != cli.ExitUsage || !strings.Contains(out.String(), want) {
			t.Errorf("%s: exit code %d, %q", line, code, out.String())
		}
	}
}

func TestAnErrorIsWrappedOnlyOnATerminal(t *testing.T) {
	const start = "refloat: kubeconfig no-such-file not found. Check --kubeconfig, or start a local"
	for terminal, want := range map[bool]string{
		false: start + " management cluster: refloat sandbox up\n",
		true:  start + "\n  management cluster: refloat sandbox up\n",
	} {
		var out strings.Builder
		env := cli.Env{Out: &out, Err: &out, Getenv: os.Getenv, Terminal: terminal}
		if execute(t.Context(), []string{"status", "--kubeconfig", "no-such-file"}, env); out.String() != want {
			t.Errorf("got:\n%swant:\n%s", &out, want)
		}
	}
}

// commandTree returns the root with help and completion, which cobra adds when it starts.
func commandTree() *cobra.Command {
	root := newRootCommand(cli.Env{In: strings.NewReader(""), Out: io.Discard, Err: io.Discard})
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	return root
}

func TestCommandsFitOnOneScreen(t *testing.T) {
	root := commandTree()
	if n := len(root.Commands()); n > 28 {
		t.Errorf("%d top-level commands; put the new one below a noun", n)
	}
	for _, cmd := range cli.Below(root) {
		if len(cmd.Aliases) > 0 {
			t.Errorf("%s has the aliases %v", cmd.CommandPath(), cmd.Aliases)
		}
	}
}

// sharedMeanings has the flags whose help differs between commands, with what each help must say.
var sharedMeanings = map[string]string{
	"commit":             "of (this|the) commit",
	"addr":               "address to listen on",
	"all":                "all plans|every Cluster",
	"all-namespaces":     "all namespaces",
	"allow-remote-bases": "allow remote kustomize bases",
	"confirm":            "skip the prompt",
	"default-namespace":  "namespace for objects",
	"drill":              "a drill",
	"filename":           "file",
	"for":                "how long",
	"git":                "repository",
	"image-mirror":       "mirror",
	"kubernetes-version": "Kubernetes .?version",
	"output":             "output format",
	"path":               "directory|entry point",
	"public-key":         "public key",
	"purge":              "remove all|also delete",
	"reason":             "reason",
	"ref":                "branch, tag or full commit",
	"report-dir":         "report.* directory|directory for the reports",
	"selector":           "select plans by label",
	"signing-key":        "private key.* sign",
	"store":              "URL of the store",
	"store-key":          "private age key of the store",
	"timeout":            "how long to wait|time for each object",
	"ungraceful":         "do not drain it",
	"web":                "serve a web page",
	"watch":              "change",
}

// TestFlagsHaveOneMeaning checks that a name means the same in all commands, and that each letter
// stands for one name. It also keeps the number of flags from growing unnoticed.
func TestFlagsHaveOneMeaning(t *testing.T) {
	first, letters, count := map[string]*pflag.Flag{}, map[string]string{}, 0
	check := func(cmd *cobra.Command, f *pflag.Flag) {
		count++
		if first[f.Name] == nil {
			first[f.Name] = f
		}
		if other := letters[f.Shorthand]; f.Shorthand != "" && other != "" && other != f.Name {
			t.Errorf("%s: -%s is --%s here, and --%s elsewhere", cmd.CommandPath(), f.Shorthand, f.Name, other)
		}
		letters[f.Shorthand] = f.Name
		same := f.Usage == first[f.Name].Usage
		if meaning, listed := sharedMeanings[f.Name]; listed {
			same = regexp.MustCompile(meaning).MatchString(f.Usage)
		}
		if !same || f.Shorthand != first[f.Name].Shorthand || f.NoOptDefVal != first[f.Name].NoOptDefVal {
			t.Errorf("%s: --%s means %q here, and %q elsewhere", cmd.CommandPath(), f.Name, f.Usage, first[f.Name].Usage)
		}
	}
	root := newRootCommand(cli.Env{})
	for _, cmd := range append(cli.Below(root), root) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden {
				check(cmd, f)
			}
		})
	}
	if limit := 329; count > limit {
		t.Errorf("%d flags with %d names, counted for each command; the limit is %d", count, len(first), limit)
	}
}

// productTexts returns the strings of the product's Go files, and the other files that users read.
func productTexts(t *testing.T) map[string][]string {
	t.Helper()
	texts := map[string][]string{}
	must(t, filepath.WalkDir("../..", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (slices.Contains([]string{"testdata", "e2e", "hack", "bin", "out"}, d.Name()) || d.Name() != ".." && d.Name()[0] == '.') {
			return filepath.SkipDir
		}
		if !slices.Contains([]string{".go", ".yaml", ".yml", ".html", ".tmpl"}, filepath.Ext(file)) || strings.HasSuffix(file, "_test.go") {
			return nil
		}
		content, err := os.ReadFile(file)
		if texts[file] = []string{string(content)}; filepath.Ext(file) == ".go" {
			texts[file] = stringsOf(content)
		}
		return err
	}))
	return texts
}

func stringsOf(source []byte) (all []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
		if text, err := strconv.Unquote(literal); kind == token.STRING && err == nil {
			all = append(all, text)
		}
	}
	return all
}

// namedCommand matches a command in a sentence, up to the first punctuation.
var namedCommand = regexp.MustCompile(`(?m)(?:^|[ '\x60(>])refloat ([a-z][a-z-]*(?: [\w%=/\[\]-]+)*)`)

// TestTextsNameCommands checks that the commands and flags exist that the product tells users to run.
func TestTextsNameCommands(t *testing.T) {
	root, checked := commandTree(), 0
	for file, texts := range productTexts(t) {
		for _, found := range namedCommand.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
			line, _, _ := strings.Cut(found[1], " refloat ")
			words := strings.Fields(line)
			if slices.Contains([]string{"and", "has", "is"}, words[0]) {
				continue // a sentence about the program
			}
			cmd, rest, err := root.Find(words)
			isNoun := cmd.HasSubCommands() && cmd.Use == cmd.Name()
			if checked++; err != nil || isNoun && len(rest) > 0 {
				t.Errorf("%s: refloat %s is not a command", file, line)
				continue
			}
			for _, word := range rest {
				if name := flag.FindString(word); name != "" && name != "--help" && cmd.Flag(name[2:]) == nil {
					t.Errorf("%s: refloat %s: %s has no flag %s", file, line, cmd.CommandPath(), name)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d commands were found", checked)
	}
}
