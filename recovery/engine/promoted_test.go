package engine

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
)

func TestPastPromotion(t *testing.T) {
	const (
		url  = "https://git.example.com/fleet.git"
		repo = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: fleet}\nspec: "
		app  = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec: "
		set  = "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: shop}\nspec: "
		auto = "syncPolicy: {automated: {}}"
	)
	for text, want := range map[string]string{
		repo + "{url: 'ssh://git@git.example.com/fleet', ref: {branch: main}}": `follows "main"`,
		repo + "{url: '" + url + "'}":                                          `follows "master"`,
		repo + "{url: '" + url + "', suspend: true}":                           "",
		repo + "{url: '" + url + "', ref: {branch: main, commit: abcdef1}}":    "",
		repo + "{url: 'https://git.example.com/other.git'}":                    "",
		repo + "text": "",
		app + "{" + auto + ", source: {repoURL: '" + url + "'}}":                          `follows "HEAD"`,
		app + "{" + auto + ", sources: [{repoURL: '" + url + "', targetRevision: main}]}": `follows "main"`,
		app + "{" + auto + ", source: {repoURL: '" + url + "', targetRevision: abcdef1}}": "",
		app + "{source: {repoURL: '" + url + "'}}":                                        "",
		set + "{template: {spec: {" + auto + ", source: {repoURL: '" + url + "'}}}}":      `follows "HEAD"`,
	} {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
			t.Fatal(err)
		}
		objects, src := []manifests.Object{{Unstructured: u}}, v1beta1.GitSource{URL: url}
		if got := pastPromotion(src, objects, strings.Clone); got != nil {
			t.Errorf("a plan without promotedFrom has the warning %q", got)
		}
		src.PromotedFrom = &v1beta1.PromotedFrom{Plan: "qa"}
		if got := strings.Join(pastPromotion(src, objects, strings.Clone), ""); (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: warning %q, want %q", text, got, want)
		}
	}
}

func TestPastPromotionInRun(t *testing.T) {
	const url = "git.example.com:fleet.git" // a pin has no user
	for pin, warns := range map[source.Pin]bool{
		{URL: url, Requested: "tag v1", Revision: "b"}:                                 true,
		{URL: url, Requested: "semver 1.x", Revision: "b"}:                             true,
		{URL: url, Requested: "tag v1", Revision: "a"}:                                 false,
		{URL: url, Requested: "commit b", Revision: "b"}:                               false,
		{URL: "https://git.example.com/other.git", Requested: "tag v1", Revision: "b"}: false,
	} {
		src, read := v1beta1.GitSource{URL: "git@" + url, Ref: v1beta1.GitRef{Commit: "a"}}, []source.Pin{pin}
		if got := pastPromotionInRun(src, read, strings.Clone); got != nil {
			t.Errorf("a plan without promotedFrom has the warning %q", got)
		}
		src.PromotedFrom = &v1beta1.PromotedFrom{Plan: "qa"}
		if got := pastPromotionInRun(src, read, strings.Clone); strings.Contains(strings.Join(got, ""), pin.Requested) != warns {
			t.Errorf("%+v: warnings %q", pin, got)
		}
	}
}

// TestTagPastPromotion renders an Application whose tag is ahead of the promoted commit.
func TestTagPastPromotion(t *testing.T) {
	repo := gittest.NewRepo(t)
	url := "file://" + strings.TrimSpace(repo.Git("rev-parse", "--show-toplevel"))
	promoted := repo.Commit(map[string]string{
		"capi/cluster.yaml": oneCluster,
		"state/app.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop, namespace: argocd}\n" +
			"spec: {destination: {name: in-cluster, namespace: default}, source: {repoURL: '" + url + "', path: shop, targetRevision: v2}}\n",
	})
	repo.Commit(map[string]string{"shop/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\n"})
	repo.Git("tag", "v2")
	plan := v1beta1.RecoveryPlanSpec{
		Source:  v1beta1.GitSource{URL: url, Ref: v1beta1.GitRef{Commit: promoted}, PromotedFrom: &v1beta1.PromotedFrom{Plan: "qa"}},
		Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "capi"}, State: []v1beta1.StatePath{{Path: "state"}},
	}
	r, err := New(Options{CacheDir: t.TempDir()}).Render(t.Context(), RequestFor(plan, "default", "prod", "", Access{}))
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Warnings) == 0 || !strings.Contains(r.Warnings[0], "name tag v2 of this repository") {
		t.Errorf("warnings %q", r.Warnings)
	}
}
