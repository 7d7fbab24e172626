package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// ruleInput is a repository with the flags of the two commands, and the rules that one of them must report.
type ruleInput struct {
	name, dir string
	// lint is nil if only refloat try reports the rules.
	lint, try, rules []string
}

// borrowedInputs are the archives of other tests that break rules.
var borrowedInputs = []struct{ archive, rules, lint, try string }{
	{"cases/again/certificate-every-morning", "rate-limited", "--path state", "--path state"},
	{"cases/again/generated-key-overwrites-its-copy", "generated-value", "--path state", "--path state"},
	{"cases/again/migration-only-on-upgrade", "upgrade-only-hook", "--path state", "--path state"},
	{"cases/again/random-password-is-no-finding", "nondeterministic-render", "--path state", "--path state"},
	{"cases/reports/nodes-come-later", "order-deadlock", "--path state", "--path state"},
	{"cases/reports/policy-beside-its-chart", "resource-beside-its-release", "--path clusters/prod", ""},
	{"cases/try/remembered-and-explained", "not-checked not-deployed", "", ""},
	{"cases/strangers/empty-kustomization", "empty-kustomization", "", ""},
	{"cases/try/root-application-without-recurse", "empty-root", "", ""},
	{"retired/images", "source-gone source-ending source-outdated retired-operator-api", "--path apps", "--path apps"},
	{"cases/strangers/decryption-patched-in-too-late", "late-decryption", "", ""},
	{"cases/strangers/probe-names-a-missing-port", "missing-port", "", ""},
	{"cases/strangers/unknown-fields-with-argocd", "unknown-field", "", ""},
}

var findingHead = regexp.MustCompile(`(?m)^\S.*?: (?:error|warning|note) ([a-z-]+)\b`)

// TestEveryRuleFires requires for each rule of "refloat lint --rules" a repository for which the command
// reports it. For a new rule, add one to the corpus of manifests/check/lint, or add testdata/rules/RULE.txtar.
func TestEveryRuleFires(t *testing.T) {
	home := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "TMPDIR"} {
		t.Setenv(name, home)
	}
	covered := map[string]bool{lint.DrillFailed: casetest.HasTest(t, "../../e2e/stories", "TestTry")} // it needs a sandbox
	for _, in := range slices.Concat(corpusInputs(t), archiveInputs(t), []ruleInput{planInput(t)}) {
		for _, rule := range in.rules {
			covered[rule] = true
		}
		t.Run(in.name, in.check)
	}
	var rules []lint.Rule
	if err := json.Unmarshal([]byte(outputOf(t, []string{"lint", "--rules", "-o", "json"})), &rules); err != nil || len(rules) == 0 {
		t.Fatalf("no rules: %v", err)
	}
	for _, r := range rules {
		if !covered[r.ID] {
			t.Errorf("no input breaks rule %s. Add testdata/rules/%[1]s.txtar", r.ID)
		}
	}
}

// check runs both commands. The advice of refloat try must suit a user who has no plan.
func (in ruleInput) check(t *testing.T) {
	output := outputOf(t, slices.Concat([]string{"try", in.dir, "--lint-only", "--offline"}, in.try))
	if lower := strings.ToLower(output); strings.Contains(lower, "the plan") || strings.Contains(lower, "fix the file") {
		t.Errorf("refloat try gives advice that its user cannot follow:\n%s", output)
	}
	if in.lint != nil {
		output = outputOf(t, slices.Concat([]string{"lint", "--offline"}, in.lint))
	}
	heads := findingHead.FindAllStringSubmatch(output, -1)
	for _, rule := range in.rules {
		if !slices.ContainsFunc(heads, func(head []string) bool { return head[1] == rule }) {
			t.Errorf("rule %s does not fire:\n%s", rule, output)
		}
	}
}

// outputOf runs the command and returns both of its streams. The command must accept its input.
func outputOf(t *testing.T, args []string) string {
	t.Helper()
	var out strings.Builder
	if execute(t.Context(), args, cli.Env{In: strings.NewReader(""), Out: &out, Err: &out, Getenv: os.Getenv}) == cli.ExitUsage {
		t.Errorf("refloat %s gives no verdict:\n%s", strings.Join(args, " "), &out)
	}
	return out.String()
}

// corpusInputs returns copies of the broken repositories of the corpus. In their place, the commands would
// read the repository of Refloat.
func corpusInputs(t *testing.T) (inputs []ruleInput) {
	t.Helper()
	const corpus = "../../manifests/check/lint/testdata/corpus"
	dir := t.TempDir()
	entries, err := os.ReadDir(corpus)
	if err := errors.Join(err, os.CopyFS(dir, os.DirFS(corpus))); err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		in := ruleInput{name: e.Name(), dir: filepath.Join(dir, e.Name(), "repo"), try: []string{"--path", "."}}
		in.lint = []string{"--git", in.dir, "--path", "."}
		expect, _ := os.ReadFile(filepath.Join(corpus, e.Name(), "expect")) // TestCorpus checks both files
		options, _ := os.ReadFile(filepath.Join(corpus, e.Name(), "options"))
		for line := range strings.Lines(string(expect)) {
			in.rules = append(in.rules, strings.Fields(line)[0])
		}
		for line := range strings.Lines(string(options)) {
			key, value, _ := strings.Cut(strings.TrimSpace(line), " ")
			if flag, ok := map[string]string{"bootstrapSecret": "--bootstrap-secret", "release": "--kubernetes-version"}[key]; ok {
				in.lint = append(in.lint, flag, value)
			}
		}
		if len(in.rules) > 0 {
			inputs = append(inputs, in)
		}
	}
	return inputs
}

// archiveInputs returns the borrowed inputs, and those in testdata/rules, which are named after their rule.
// Their file named flags has more flags for refloat lint.
func archiveInputs(t *testing.T) (inputs []ruleInput) {
	t.Helper()
	add := func(archive, rules, lintFlags, tryFlags string) {
		work := casetest.Dir(t, "testdata/"+archive+".txtar")
		in := ruleInput{name: archive, dir: filepath.Join(work, "repo"), try: strings.Fields(tryFlags), rules: strings.Fields(rules)}
		if lintFlags != "" {
			in.lint = append([]string{"--git", in.dir}, strings.Fields(lintFlags)...)
		}
		inputs = append(inputs, in)
	}
	for _, b := range borrowedInputs {
		add(b.archive, b.rules, b.lint, b.try)
	}
	own, err := casetest.ReadDir("testdata/rules")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range own {
		add("rules/"+c.Name, c.Name, "--path state "+c.Files["flags"], "--path state")
	}
	return inputs
}

// planInput returns the input for the rule about the manifests of the cluster itself, which only a plan names.
func planInput(t *testing.T) ruleInput {
	t.Helper()
	c, err := casetest.Read("testdata/script/removals.txtar")
	if err != nil {
		t.Fatal(err)
	}
	repo, plan := gittest.NewRepo(t), filepath.Join(t.TempDir(), "plan.yaml")
	repo.Commit(map[string]string{"state/a.yaml": c.Files["repo/state/a.yaml"], "capi/cluster.yaml": c.Files["repo/capi/cluster.yaml"]})
	dir := repo.Git("rev-parse", "--show-toplevel")
	if err := os.WriteFile(plan, []byte(strings.Replace(c.Files["plan.yaml"], "REPO", dir, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	return ruleInput{name: "script/removals", dir: dir, lint: []string{"-f", plan}, rules: []string{"removed-setting"}}
}
