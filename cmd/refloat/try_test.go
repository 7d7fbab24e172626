package main

import (
	"encoding/json"
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// ciJob runs the script of a CI job in a shallow clone whose last commit adds a second error to the
// first. The base commit is not in the clone. It returns the directory, the output and the exit code.
func ciJob(t *testing.T, shell, script string, env ...string) (dir, out string, code int) {
	t.Helper()
	const prepare = `git init -q -b main upstream && cd upstream
for name in old new; do
  echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: $name}}" >$name.yaml
  git add . && git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -q -m $name
done
git branch target HEAD~1 && git clone -q --depth=1 "file://$PWD" ../clone && cd ../clone
`
	dir = t.TempDir()
	cmd := exec.CommandContext(t.Context(), shell, "-ec", prepare+script)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), append(env, "HOME="+dir, "RUNNER_TEMP="+dir, "PATH="+pathWithRefloat(t))...)
	data, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "clone"), string(data), cmd.ProcessState.ExitCode()
}

func contentOf(t *testing.T, elements ...string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(elements...))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestGitHubAction(t *testing.T) {
	var action struct {
		Runs struct{ Steps []struct{ ID, Run string } }
	}
	if err := yaml.Unmarshal([]byte(contentOf(t, "../../action.yml")), &action); err != nil {
		t.Fatal(err)
	}
	steps := action.Runs.Steps
	dir, out, code := ciJob(t, "bash", steps[len(steps)-1].Run,
		"DIRECTORY=.", "ARGS=--lint-only\n--offline", "BASE=target", "ALLOW_INCOMPLETE=true", "GITHUB_OUTPUT=../output", "GITHUB_STEP_SUMMARY=../summary")
	if code != 1 || !strings.Contains(out, "\n::error file=new.yaml,line=1,title=missing-namespace::Namespace new") || strings.Contains(out, "old.yaml") {
		t.Fatalf("exit code %d:\n%s", code, out)
	}
	if summary := contentOf(t, dir, "../summary"); !strings.Contains(summary, "### Would come up: no\n") || !strings.Contains(summary, "| error | new.yaml:1 |") {
		t.Error(summary)
	}
	reports := strings.TrimPrefix(strings.TrimSpace(contentOf(t, dir, "../output")), "reports=")
	if sarif := contentOf(t, reports, "findings.sarif"); !strings.Contains(sarif, `"uri": "new.yaml"`) {
		t.Error(sarif)
	}
}

type gitLabJob struct {
	Script    []string
	Artifacts struct{ Reports map[string]string }
}

func componentJob(t *testing.T) gitLabJob {
	t.Helper()
	_, jobs, _ := strings.Cut(contentOf(t, "../../templates/try.yml"), "\n---\n")
	var component map[string]gitLabJob
	if err := yaml.Unmarshal([]byte(jobs), &component); err != nil {
		t.Fatal(err)
	}
	return component["$[[ inputs.job ]]"]
}

func TestGitLabComponentFollowsLatest(t *testing.T) {
	// The job runs three times with one cache, and with a go that installs a program which does nothing.
	const script = `mkdir ../bin && for tool in mkdir cat chmod; do ln -s "$(command -v $tool)" ../bin; done
PATH=$PWD/../bin
go() {
  case $1 in
  install) echo "built $LATEST" && mkdir -p "$GOBIN" && echo '#!/bin/sh' >"$GOBIN/refloat" && chmod +x "$GOBIN/refloat" ;;
  *) echo "$LATEST" ;;
  esac
}
for LATEST in v1 v1 v2; do (eval "$JOB"); done`
	_, out, code := ciJob(t, "sh", script, "JOB="+strings.Join(componentJob(t).Script, "\n"), "REFLOAT_VERSION=latest")
	if code != 0 || out != "built v1\nbuilt v2\n" {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}

func TestGitLabComponent(t *testing.T) {
	job := componentJob(t)
	dir, out, code := ciJob(t, "sh", strings.Join(job.Script, "\n"), "REFLOAT_DIRECTORY=.", "REFLOAT_ARGS=--lint-only --offline", "REFLOAT_BASE=target")
	if code != 1 {
		t.Fatalf("exit code %d:\n%s", code, out)
	}
	var issues []struct {
		Fingerprint, Severity string
		Location              struct {
			Path  string
			Lines struct{ Begin int }
		}
	}
	err := json.Unmarshal([]byte(contentOf(t, dir, job.Artifacts.Reports["codequality"])), &issues)
	if err != nil || len(issues) != 1 || issues[0].Location.Path != "new.yaml" || issues[0].Location.Lines.Begin != 1 || issues[0].Fingerprint == "" || issues[0].Severity != "critical" {
		t.Errorf("%+v, %v", issues, err)
	}
	var tests struct {
		Failures []string `xml:"testsuite>testcase>failure"`
	}
	err = xml.Unmarshal([]byte(contentOf(t, dir, job.Artifacts.Reports["junit"])), &tests)
	if err != nil || len(tests.Failures) != 1 || !strings.Contains(tests.Failures[0], "new.yaml:1") {
		t.Errorf("%+v, %v", tests, err)
	}
}
