package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// TestRetiredSources runs lint on repositories whose comments mark the objects that must get a finding.
func TestRetiredSources(t *testing.T) {
	empty := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(empty.Close)
	runScripts(scriptT{T: t}, testscript.Params{
		Dir: "testdata/retired",
		Setup: func(env *testscript.Env) error {
			env.Setenv("EMPTY", empty.URL)
			return nil
		},
	})
}

// expandFiles replaces environment variables in files.
func expandFiles(ts *testscript.TestScript, _ bool, files []string) {
	for _, file := range files {
		ts.Check(os.WriteFile(ts.MkAbs(file), []byte(os.Expand(ts.ReadFile(file), ts.Getenv)), 0o600))
	}
}

var wanted = regexp.MustCompile(`# want (.+)$`)

// marked compares the JSON in stdout with the comments "# want RULE..." below a directory of repo.
// Severities depend on the age of the table, so package lint tests them with fixed dates.
func marked(ts *testscript.TestScript, _ bool, args []string) {
	var want, got []string
	root := ts.MkAbs("repo")
	ts.Check(fs.WalkDir(os.DirFS(root), args[0], func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		for i, line := range strings.Split(ts.ReadFile(filepath.Join(root, name)), "\n") {
			if m := wanted.FindStringSubmatch(line); m != nil {
				for rule := range strings.FieldsSeq(m[1]) {
					want = append(want, fmt.Sprintf("%s:%d %s", name, i+1, rule))
				}
			}
		}
		return nil
	}))
	var report lint.Report
	ts.Check(json.Unmarshal([]byte(ts.ReadFile("stdout")), &report))
	for _, f := range report.Findings {
		if strings.HasPrefix(f.Rule, "source-") || f.Rule == "retired-operator-api" {
			got = append(got, fmt.Sprintf("%s %s", f.Origin, f.Rule))
		}
	}
	slices.Sort(want)
	if slices.Sort(got); len(want) == 0 || !slices.Equal(got, want) {
		ts.Fatalf("found\n\t%s\nwant\n\t%s", strings.Join(got, "\n\t"), strings.Join(want, "\n\t"))
	}
}
