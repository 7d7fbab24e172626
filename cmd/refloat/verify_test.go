package main

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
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
		"a b":                                {exitUsage, "give one of these"},
		"--baseline -o junit":                {exitUsage, "use text, json, yaml or html"},
		"a -o html":                          {exitUsage, "only for --baseline"},
		"--baseline --allowed " + kubeconfig: {exitUsage, "not a list of allowed differences"},
		"--baseline --thorough":              {exitUsage, "--thorough cannot be combined with --baseline"},
		"a --allowed x":                      {exitUsage, "--allowed cannot be combined with one plan"},
		"--baseline --latest":                {exitUsage, "--latest cannot be combined with --baseline"},
		"--git . --path . -n shop":           {exitUsage, "compares all namespaces"},
		".":                                  {exitUsage, "not a file or directory"},
		"--baseline -l ==":                   {exitUsage, "--selector"},
		"a":                                  {exitUnknown, "unknown: "},
		"a --latest":                         {exitUnknown, "read the plan"},
		"--git . --path .":                   {exitUnknown, "read the version of the API server"},
		"--baseline":                         {exitUnknown, "list plans"},
	} {
		var out, errs bytes.Buffer
		code := execute(t.Context(), append(strings.Fields("verify "+line), "--kubeconfig", kubeconfig), terminal{In: strings.NewReader(""), Out: &out, Err: &errs})
		if code != want.code || out.Len() > 0 || !strings.Contains(errs.String(), want.text) {
			t.Errorf("%s: exit %d\n%s%s", line, code, &out, &errs)
		}
	}
}
