package lint_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

const foreign = "testdata/foreign"

// TestForeignRepositories checks small repositories with the structure of well-known projects.
// They must render and have an order, or the error must describe what to add. lint must return
// the expected findings.
//
// The file expect contains: path to render, url of the repository, bootstrapSecret, finding of lint,
// and for the plan either error or unit, in the order of the units.
func TestForeignRepositories(t *testing.T) {
	entries, err := os.ReadDir(foreign)
	if err != nil || len(entries) == 0 {
		t.Fatalf("no repositories: %v", err)
	}
	for _, e := range entries {
		t.Run(e.Name(), func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join(foreign, e.Name(), "expect"))
			if err != nil {
				t.Fatal(err)
			}
			r := repository{want: map[string][]string{}}
			for line := range strings.Lines(string(text)) {
				key, value, _ := strings.Cut(strings.TrimSpace(line), " ")
				r.want[key] = append(r.want[key], value)
			}
			if r.snapshot, err = git.Directory(filepath.Join(foreign, e.Name(), "repo")); err != nil {
				t.Fatal(err)
			}
			r.planned(t)
			r.linted(t)
		})
	}
}

type repository struct {
	snapshot *git.Snapshot
	want     map[string][]string
}

func (r repository) options() gitops.Options {
	o := gitops.Options{Offline: true, Repository: source.Repository{URLs: r.want["url"]}}
	for _, secret := range r.want["bootstrapSecret"] {
		namespace, name, _ := strings.Cut(secret, "/")
		o.BootstrapSecrets = append(o.BootstrapSecrets, gitops.BootstrapSecret{Kind: "Secret", Namespace: namespace, Name: name})
	}
	return o
}

// planned expands and orders the repository like a plan.
func (r repository) planned(t *testing.T) {
	t.Helper()
	result, err := gitops.Expand(t.Context(), r.snapshot, r.want["path"], r.options())
	if err == nil {
		_, err = order.Build(result.Objects, order.Options{Units: result.Units})
	}
	if len(r.want["error"]) > 0 {
		for _, words := range r.want["error"] {
			if err == nil || !strings.Contains(err.Error(), words) {
				t.Errorf("the plan ends with %v, want %q", err, words)
			}
		}
		return
	}
	if err != nil {
		t.Fatalf("cannot be planned: %v", err)
	}
	var units []string
	for _, u := range result.Units {
		units = append(units, u.Name)
	}
	same(t, units, r.want["unit"]...)
	for _, s := range result.Skipped {
		t.Errorf("not expanded: %s", s.Error())
	}
}

// linted checks the repository like lint, without decryption keys.
func (r repository) linted(t *testing.T) {
	t.Helper()
	o := r.options()
	o.Mode = gitops.Lint
	result, err := gitops.Expand(t.Context(), r.snapshot, r.want["path"], o)
	if err != nil {
		t.Fatalf("cannot be linted: %v", err)
	}
	in := lint.Input{Objects: result.Objects, Units: result.Units}
	for _, s := range o.BootstrapSecrets {
		in.BootstrapSecrets = append(in.BootstrapSecrets, manifests.ID{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name})
	}
	for _, fault := range result.Faults {
		t.Errorf("lint takes it for wrong: %v", fault)
	}
	report, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, f := range report.Findings {
		found = append(found, string(f.Severity)+" "+f.Rule+" "+f.Object.String())
		if strings.Contains(f.Message, canary) {
			t.Errorf("%s quotes the content of a Secret", f.Rule)
		}
		t.Log(f.Message)
	}
	same(t, found, r.want["finding"]...)
}
