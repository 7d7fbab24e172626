package main

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// TestComparisonsExitUnknown checks that an error never has the exit code of a verdict.
func TestComparisonsExitUnknown(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer server.Close()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	must(t, os.WriteFile(kubeconfig, []byte(`{current-context: a, clusters: [{name: c, cluster: {server: "`+server.URL+`"}}],
contexts: [{name: a, context: {cluster: c}}]}`), 0o600))
	for line, want := range map[string]struct {
		code int
		text string
	}{
		"a b":                                {cli.ExitUsage, "give one of these"},
		"--baseline -o junit":                {cli.ExitUsage, "use text, json, yaml or html"},
		"a -o html":                          {cli.ExitUsage, "only for --baseline"},
		"--baseline --allowed " + kubeconfig: {cli.ExitUsage, "not a list of allowed differences"},
		"--baseline --thorough":              {cli.ExitUsage, "--thorough cannot be combined with --baseline"},
		"a --allowed x":                      {cli.ExitUsage, "--allowed cannot be combined with one plan"},
		"--baseline --latest":                {cli.ExitUsage, "--latest cannot be combined with --baseline"},
		"--git . --path . -n shop":           {cli.ExitUsage, "compares all namespaces"},
		".":                                  {cli.ExitUsage, "not a file or directory"},
		"--baseline -l ==":                   {cli.ExitUsage, "--selector"},
		"a":                                  {cli.ExitUnknown, "unknown: "},
		"a --latest":                         {cli.ExitUnknown, "read the plan"},
		"--git . --path .":                   {cli.ExitUnknown, "read the version of the API server"},
		"--baseline":                         {cli.ExitUnknown, "list plans"},
	} {
		var out, errs bytes.Buffer
		code := execute(t.Context(), append(strings.Fields("verify "+line), "--kubeconfig", kubeconfig), cli.Env{In: strings.NewReader(""), Out: &out, Err: &errs})
		if code != want.code || out.Len() > 0 || !strings.Contains(errs.String(), want.text) {
			t.Errorf("%s: exit %d\n%s%s", line, code, &out, &errs)
		}
	}
}
