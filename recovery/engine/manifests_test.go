package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

func TestUnreadAreThePartsThatAreMissing(t *testing.T) {
	got := manifests.Lines(unreadOf(&gitops.Result{
		Warnings: []manifests.Problem{manifests.Warningf("other"), manifests.Problemf(manifests.NotChecked, manifests.Origin{File: "chart"}, "offline")},
		Skipped: manifests.Problems{
			{Message: "suspended"},
			{Rule: manifests.NotChecked, File: "a.yaml", Line: 3, Message: "needs\na ConfigMap"},
		},
	}))
	if want := []string{"a.yaml:3: needs a ConfigMap [not-checked]", "chart: offline [not-checked]"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestInvalidConfigurationIsAWarning(t *testing.T) {
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{
		".refloat.yaml":     "ignore: everything\n",
		"capi/cluster.yaml": oneCluster,
		"state/a.yaml":      "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n",
	})
	plan := v1beta1.RecoveryPlanSpec{
		Source:  v1beta1.GitSource{URL: "file://" + strings.TrimSpace(repo.Git("rev-parse", "--show-toplevel"))},
		Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "capi"}, State: []v1beta1.StatePath{{Path: "state"}},
	}
	for _, onlyForLint := range []bool{false, true} {
		request := RequestFor(plan, "default", "prod", "", Access{})
		request.OnlyForLint = onlyForLint
		r, err := New(Options{CacheDir: t.TempDir()}).Render(t.Context(), request)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(strings.Join(r.Warnings, "\n"), "no finding is ignored: .refloat.yaml") {
			t.Errorf("with OnlyForLint %t, the warnings are %q", onlyForLint, r.Warnings)
		}
	}
}
