package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// TestCommandsAgreeOnADirectory checks that lint, plan and render judge a directory as try --lint-only does.
func TestCommandsAgreeOnADirectory(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	run := func(line ...string) (code int, stdout, stderr string) {
		var out, errs strings.Builder
		code = execute(t.Context(), append(line, "--offline"), cli.Env{In: strings.NewReader(""), Out: &out, Err: &errs, Getenv: os.Getenv})
		return code, out.String(), errs.String()
	}
	for name, want := range map[string]int{
		"strangers/annotations-twice-in-a-kustomization": 0,
		"strangers/gotk-sync-in-shared-base":             0,
		"strangers/numbered-secret-is-no-typo":           0,
		"try/argocd-namespace-of-outside-install":        0,
		"try/shared-chart-behind-helm-app-of-apps":       0,
		"strangers/account-with-capitals":                1,
		"strangers/flux-in-hidden-dir":                   1,
		"strangers/names-with-variables":                 1,
		"strangers/secret-job-runs-after-reader":         1,
		"strangers/unread-release-in-missing-namespace":  1,
		"try/root-application-without-recurse":           1,
		"strangers/chart-asks-for-a-kind":                3,
		"strangers/project-outside-the-repository":       3,
		"try/applicationset-selects-no-cluster":          3,
		"try/remote-base-in-one-unit":                    3,
		"try/validated-pattern":                          3,
	} {
		t.Run(name, func(t *testing.T) {
			archive, err := txtar.ParseFile(filepath.Join(casesDir, name+".txtar"))
			must(t, err)
			dir := t.TempDir()
			must(t, txtar.Write(archive, dir))
			dir = filepath.Join(dir, "repo")

			var tried struct{ Clusters []lint.Report }
			var linted lint.Report
			code, out, _ := run("try", dir, "--lint-only", "-o", "json")
			must(t, json.Unmarshal([]byte(out), &tried))
			lintCode, out, _ := run("lint", dir, "-o", "json")
			must(t, json.Unmarshal([]byte(out), &linted))
			if code != want || lintCode != want {
				t.Errorf("try exits with %d and lint with %d, want %d", code, lintCode, want)
			}
			if a, b := findingsOf(tried.Clusters...), findingsOf(linted); !slices.Equal(a, b) {
				t.Errorf("try finds %q, and lint %q", a, b)
			}

			commands := []string{"plan"}
			if len(tried.Clusters) == 1 {
				commands = append(commands, "render")
			}
			for _, command := range commands {
				code, _, said := run(command, dir)
				unnamed := slices.ContainsFunc(linted.Only(lint.Error).Findings, func(f lint.Finding) bool { return !strings.Contains(said, f.Rule) })
				if code != want || unnamed {
					t.Errorf("%s exits with %d, want %d and each error:\n%s", command, code, want, said)
				}
			}
		})
	}
}

func findingsOf(reports ...lint.Report) (all []string) {
	for _, r := range reports {
		for _, f := range r.Findings {
			all = append(all, string(f.Severity)+" "+f.Fingerprint)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
