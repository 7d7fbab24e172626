package lint_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

const corpus = "testdata/corpus"

// canary is the password of a Secret in the corpus.
const canary = "canary-7f"

// expected reads the expectations for a repository of the corpus: findings, bootstrap Secrets,
// release and the number of ignored findings.
func expected(t *testing.T, name string) (want []string, in lint.Input, ignored int) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(corpus, name, "expect"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		want = append(want, strings.TrimSpace(line))
	}
	options, err := os.ReadFile(filepath.Join(corpus, name, "options"))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(options)) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch key {
		case "bootstrapSecret":
			namespace, secret, _ := strings.Cut(value, "/")
			in.BootstrapSecrets = append(in.BootstrapSecrets, manifests.ID{Kind: "Secret", Namespace: namespace, Name: secret})
		case "release":
			in.Release = value
		case "ignored":
			if ignored, err = strconv.Atoi(value); err != nil {
				t.Fatal(err)
			}
		default:
			t.Fatalf("%s: unknown option %q", name, key)
		}
	}
	return want, in, ignored
}

// rendered adds the objects of a directory, or the faults of its files.
func rendered(t *testing.T, dir string, in lint.Input) lint.Input {
	t.Helper()
	found := renderedPath(t, dir, ".")
	in.Objects, in.Faults = found.Objects, found.Faults
	return in
}

func renderedPath(t *testing.T, dir, path string) (in lint.Input) {
	t.Helper()
	snapshot, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	result, err := render.Render(context.Background(), snapshot, []string{path}, render.Options{Decrypt: gitops.Closed{}})
	if err == nil {
		in.Objects = result.Objects
		for i, o := range in.Objects { // as an expansion does for the objects of a state path
			in.Objects[i].Rules, _ = argocd.RulesOf(o)
		}
	} else if in.Faults = render.Problems(err); len(in.Faults) == 0 {
		t.Fatal(err)
	}
	return in
}

// Each repository of the corpus must have exactly the expected findings. TestEveryRuleFires in
// cmd/refloat uses them too, and requires an input for every rule.
func TestCorpus(t *testing.T) {
	entries, err := os.ReadDir(corpus)
	if err != nil {
		t.Fatal(err)
	}
	broken, healthy := 0, 0
	for _, e := range entries {
		want, in, ignored := expected(t, e.Name())
		if len(want) == 0 {
			healthy++
		} else {
			broken++
		}
		t.Run(e.Name(), func(t *testing.T) {
			in := rendered(t, filepath.Join(corpus, e.Name(), "repo"), in)
			if in.Invalid, err = validate.Offline(t.Context(), in.Objects, validate.Options{Release: in.Release}); err != nil {
				t.Fatal(err)
			}
			report, err := lint.Run(in)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, f := range report.Findings {
				about := f.Object.String()
				if (f.Object == manifests.ID{}) {
					about = f.Origin.String()
				}
				got = append(got, f.Rule+" "+about)
				complete(t, f)
			}
			slices.Sort(got)
			if got := slices.Compact(got); !slices.Equal(got, want) {
				t.Errorf("found\n\t%s\nwant\n\t%s", strings.Join(got, "\n\t"), strings.Join(want, "\n\t"))
			}
			if len(report.Ignored) != ignored {
				t.Errorf("%d findings ignored, want %d", len(report.Ignored), ignored)
			}
		})
	}
	if broken < 36 || healthy < 12 {
		t.Errorf("the corpus has %d broken and %d healthy repositories, want at least 36 and 12", broken, healthy)
	}
}

// complete checks that a finding has a place, a message, a reason and a fix.
func complete(t *testing.T, f lint.Finding) {
	t.Helper()
	if !lint.Known(f.Rule) {
		t.Errorf("%s is not in the table of rules", f.Rule)
	}
	if f.Origin.File == "" || f.Origin.Line == 0 {
		t.Errorf("%s: no place: %q", f.Rule, f.Origin)
	}
	if f.Message == "" || f.Why == "" || f.Fix == "" || f.Fingerprint == "" || strings.Contains(f.Message, "{}") {
		t.Errorf("incomplete: %+v", f)
	}
	if (f.Severity == lint.Error) != (f.Basis != "") {
		t.Errorf("exactly the errors must say why they are certain: %+v", f)
	}
	if strings.Contains(fmt.Sprintf("%+v", f), canary) {
		t.Errorf("%s quotes the content of a Secret", f.Rule)
	}
}

// TestOperatorsMayCreateReferences checks that a reference of a custom resource's pods to a missing
// object is only a warning, because its operator may create the object.
func TestOperatorsMayCreateReferences(t *testing.T) {
	report, err := lint.Run(rendered(t, filepath.Join(corpus, "notebook-references-nowhere", "repo"), lint.Input{}))
	if err != nil {
		t.Fatal(err)
	}
	if len(report.Findings) != 1 || report.Findings[0].Severity != lint.Warning {
		t.Errorf("findings %+v, want one warning", report.Findings)
	}
}
