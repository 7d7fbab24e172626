package entry

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

func object(name string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n"
}

func application(name, spec string) string {
	return "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: " + name + "}\nspec: " + spec + "\n"
}

const syncApps = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\nspec: {path: apps}\n"

func syncOf(dir string) string { return strings.Replace(syncApps, "path: apps", "path: "+dir, 1) }

// appOfApps adds a root with four Applications to some files.
func appOfApps(files map[string]string) map[string]string {
	files["boot/root.yaml"], files["web/old/a.yaml"] = application("root", "{source: {path: apps}}"), object("old")
	for _, name := range []string{"a", "b", "c", "d"} {
		files["apps/"+name+".yaml"] = application(name, "{source: {chart: web}}")
	}
	return files
}

func treeOf(files map[string]string) fstest.MapFS {
	tree := fstest.MapFS{}
	for file, content := range files {
		tree[file] = &fstest.MapFile{Data: []byte(content)}
	}
	return tree
}

func pathsOf(s *Survey) string {
	var all [][]string
	for _, c := range s.Clusters {
		all = append(all, c.Paths)
	}
	return fmt.Sprint(all)
}

func TestAliases(t *testing.T) {
	const own, upstream, other = "https://example.com/me/fleet", "git@example.com:team/fleet.git", "https://example.com/team/apps"
	for name, test := range map[string]struct {
		sources map[string]string
		want    string
	}{
		"a fork":                       {map[string]string{own: "apps", upstream: "apps"}, "[" + upstream + "]"},
		"a copy with another name":     {map[string]string{other: "apps"}, "[" + other + "]"},
		"another one with equal paths": {map[string]string{own: "apps", other: "apps"}, "[]"},
		"a tenant with the same name":  {map[string]string{own: "apps", upstream: "."}, "[]"},
		"a namesake with other paths":  {map[string]string{upstream: "elsewhere"}, "[]"},
	} {
		files := map[string]string{"apps/a.yaml": object("a")}
		for url, dir := range test.sources {
			files["root.yaml"] += "---\n" + application(dir, fmt.Sprintf("{source: {repoURL: %q, path: %s}}", url, dir))
		}
		if got := fmt.Sprint(Find(treeOf(files), ".", []string{own}).Aliases); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}

func TestFind(t *testing.T) {
	type files = map[string]string
	flux := files{
		"clusters/prod/flux-system/gotk-sync.yaml": "", "clusters/dev/flux-system/gotk-sync.yaml": "", "apps/a.yaml": object("a"),
	}
	overlays := files{"crds/a.yaml": object("crd"), "README.md": ""}
	for _, app := range []string{"a", "b"} {
		overlays[app+"/base/kustomization.yaml"], overlays[app+"/base/x.yaml"] = "resources: [x.yaml]", object(app)
		overlays[app+"/dev/kustomization.yaml"], overlays[app+"/prod/kustomization.yaml"] = "resources: [../base]", "resources: [../base]"
	}
	overlays["docs/guide.md"] = ""
	for name, test := range map[string]struct {
		files     files
		dir, want string
	}{
		"nothing":                 {files{"values.yaml": "a: b", ".github/a.yaml": object("a")}, ".", "[]"},
		"plain":                   {files{"a/x.yaml": object("a"), "b/c/x.yaml": object("b")}, ".", "[[.]]"},
		"plain, in a folder":      {files{"a/x.yaml": object("a"), "b/c/x.yaml": object("b")}, "b", "[[b]]"},
		"a broken file counts":    {files{"a/x.yaml": "apiVersion: v1\nmetadata: ["}, ".", "[[.]]"},
		"a duplicate is an error": {files{"x.yaml": object("a"), "y.yaml": object("a")}, ".", "[[.]]"},
		"a typo in metadata counts": {files{
			"a/x.yaml": "apiVersion: v1\nkind: ConfigMap\nmetdata: {}", "b/x.yaml": "apiVersion: example.com/v1\nkind: A\nmetdata: {}\nspec: {}",
			"kind.yaml": "apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster",
		}, ".", "[[a b]]"},
		"JSON and quoted keys": {files{
			"a/x.json": "{\n  \"apiVersion\": \"v1\",\n  \"metadata\": {}\n}", "b/x.yaml": "'apiVersion': v1\n'metadata': {}",
			"c/schema.json": `{"properties": {"apiVersion": {}, "metadata": {}}}`, "d/package.json": "{}",
		}, ".", "[[a b]]"},
		"copies for each stage": {files{
			"envs/dev/x.yaml": object("a"), "envs/dev/y.yaml": object("debug"), "envs/prod/x.yaml": object("a"), "common/x.yaml": object("c"),
		}, ".", "[[common envs/dev] [common envs/prod]]"},
		"other tools": {files{
			"k8s/x.yaml": object("a"), "skaffold.yaml": "apiVersion: skaffold/v3\nmetadata: {}", "examples/x.yaml": object("b"),
			"capi/c.yaml": "apiVersion: cluster.x-k8s.io/v1beta2\nmetadata: {}",
		}, ".", "[[k8s]]"},
		"Cluster API after other objects, with credentials, in a chart": {files{
			"k8s/x.yaml": object("a"), "capi/c.yaml": object("a") + "---\napiVersion: cluster.x-k8s.io/v1beta2\nmetadata: {}",
			"capi/secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: a}",
			"chart/Chart.yaml": "", "chart/templates/c.yaml": "apiVersion: cluster.x-k8s.io/v1beta2",
		}, ".", "[[k8s]]"},
		"an example, on request": {files{"k8s/x.yaml": object("a"), "examples/x/kustomization.yaml": ""}, "examples/x", "[[examples/x]]"},
		"nested and components": {files{
			"k/kustomization.yaml": "resources: [base]", "k/base/kustomization.yaml": "", "k/off/kustomization.yaml": "", "c/kustomization.yaml": "kind: Component",
		}, ".", "[[k]]"},
		"nested, on request":        {files{"kustomization.yaml": "", "off/kustomization.yaml": ""}, "off", "[[off]]"},
		"charts":                    {files{"web/Chart.yaml": "", "web/templates/x.yaml": object("a"), "lib/Chart.yaml": "type: library"}, ".", "[[web]]"},
		"overlays":                  {overlays, ".", "[[a/dev b/dev crds] [a/prod b/prod crds]]"},
		"in an overlay":             {overlays, "a/dev", "[[a/dev]]"},
		"in a base":                 {overlays, "a/base", "[[a/dev] [a/prod]]"},
		"in a folder without parts": {overlays, "docs", "[]"},
		"Flux":                      {flux, ".", "[[clusters/dev] [clusters/prod]]"},
		"Flux, in unused apps":      {flux, "apps", "[[apps]]"},
		"Flux, in a cluster":        {flux, "clusters/dev/flux-system", "[[clusters/dev]]"},
		"Flux Operator": {files{
			"c/dev/i.yaml": "apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {}\nspec: {sync: {path: ./c/dev}}", "apps/a.yaml": object("a"),
		}, ".", "[[c/dev]]"},
		"app of apps": {files{
			"boot/root.yaml": application("root", "{source: {path: apps}}"), "apps/web.yaml": application("web", "{sources: [{path: ./web}]}"),
			"apps/set.yaml":  application("set", "{generators: [{git: {directories: [{path: 'teams/*'}]}}], source: {path: '{{path}}'}}"),
			"web/Chart.yaml": "", "teams/a/x.yaml": object("a"),
		}, "web", "[[boot]]"},
		"a root, its neighbor and leftovers": {files{
			"root.yaml": application("root", "{source: {path: apps}}"), "project.yaml": object("project"), "apps/a.yaml": object("a"),
			"scratch/b.yaml": object("b"), "argocd/web/overlays/dev/kustomization.yaml": "",
			"install/kustomization.yaml": "resources: [https://example.com/argoproj/argo-cd/install.yaml]",
		}, ".", "[[install project.yaml root.yaml]]"},
		"a root for each cluster": {files{
			"boot/dev.yaml": application("root", "{source: {path: dev}}"), "boot/prod.yaml": application("root", "{source: {path: prod}}"),
			"dev/a.yaml": object("a"), "prod/a.yaml": object("a"),
		}, ".", "[[boot/dev.yaml] [boot/prod.yaml]]"},
		"a namesake with another overlay": {files{
			"root.yaml": application("root", "{source: {path: apps}}"), "apps/web.yaml": application("web", "{source: {path: web/big}}"),
			"lab/web.yaml": application("web", "{source: {path: web/small}}"), "web/big/a.yaml": object("a"), "web/small/a.yaml": object("a"),
		}, ".", "[[lab] [root.yaml]]"},
		"a namesake in another environment": {files{
			"prod/root.yaml": application("root", "{source: {path: apps}}"), "apps/web.yaml": application("web", "{source: {path: chart}}"),
			"dev/web.yaml": application("web", "{source: {path: chart}}"), "chart/Chart.yaml": "",
		}, ".", "[[dev] [prod]]"},
		"a scaffold, an unused Application and an outdated one beside an app of apps": {appOfApps(files{
			"later/root.yaml": application("later", "{source: {path: later}}"), "cache/app.yaml": application("unused", "{source: {chart: a}}"),
			"boot/a.yaml": application("a", "{source: {path: web/old}}"),
		}), ".", "[[boot/root.yaml]]"},
		"Applications that are applied with an app of apps": {appOfApps(files{
			"boot/tool.yaml": application("tool", "{source: {chart: a}}"), "bootstrap/cni.yaml": application("cni", "{source: {chart: a}}"),
		}), ".", "[[boot bootstrap]]"},
		"a file for users to copy": {files{
			"boot/web.yaml": application("web", "{source: {path: web}}"), "web/a.yaml": object("a"),
			"new/app.yaml": application("CHANGE_ME-app", "{source: {path: CHANGE_ME}}"),
		}, ".", "[[boot]]"},
		"a root that another file repeats, with more": {files{
			"boot/old.yaml": application("root", "{source: {path: web}}"), "web/a.yaml": object("a"),
			"boot/all.yaml": application("root", "{source: {path: web}}") + "---\n" + object("b"),
		}, ".", "[[boot/all.yaml]]"},
		"roots that differ only in their values": {files{
			"boot/eu.yaml": application("root", "{source: {path: web, helm: {valueFiles: [eu.yaml]}}}"), "web/a.yaml": object("a"),
			"boot/us.yaml": application("root", "{source: {path: web}}") + "---\n" + object("b"),
		}, ".", "[[boot/eu.yaml] [boot/us.yaml]]"},
		"one placeholder among real objects": {files{"a.yaml": object("a") + "---\n" + object("CHANGE_ME")}, ".", "[[.]]"},
		"a role in capitals":                 {files{"a.yaml": "apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: ALL_USERS}"}, ".", "[[.]]"},
		"a root that another file repeats, without its namespace": {files{
			"boot/old.yaml": application("root", "{source: {path: web}}") + "---\n{apiVersion: v1, kind: Namespace, metadata: {name: web}}",
			"boot/all.yaml": application("root", "{source: {path: web}}") + "---\n" + object("b"), "web/a.yaml": object("a"),
		}, ".", "[[boot]]"},
		"the same root with different settings": {files{
			"boot/east.yaml": application("root", "{source: {path: web}}") + "---\n" + object("b"), "web/a.yaml": object("a"),
			"boot/west.yaml": application("root", "{source: {path: web}}") + "---\n" + object("b") + "data: {zone: west}",
		}, ".", "[[boot/east.yaml] [boot/west.yaml]]"},
		"a bootstrap directory in an archive": {appOfApps(files{
			"holding/bootstrap/logs.yaml": application("logs", "{source: {chart: a}}"),
		}), ".", "[[boot]]"},
		"a root that picks its Applications from beside kustomizations": {files{
			"boot/root.yaml":    application("root", "{source: {repoURL: a, path: apps, directory: {recurse: true, include: '*/app.yaml'}}}"),
			"apps/web/app.yaml": application("web", "{source: {path: apps/web}}"), "apps/web/kustomization.yaml": "",
		}, ".", "[[boot]]"},
		"a small environment beside an app of apps": {appOfApps(files{
			"staging/a.yaml": application("a", "{source: {path: web/old}}"),
		}), ".", "[[boot] [staging]]"},
		"a bootstrap around two later ones": {files{
			"c/flux-system/gotk-sync.yaml": syncOf("c"), "c/a/flux-system/gotk-sync.yaml": syncOf("c/a"), "c/b/flux-system/gotk-sync.yaml": syncOf("c/b"),
		}, ".", "[[c/a] [c/b]]"},
		"a bootstrap that leaves out the one below it": {files{
			"c/flux-system/gotk-sync.yaml": syncOf("c"), "c/a/flux-system/gotk-sync.yaml": syncOf("c/a"),
			"c/kustomization.yaml": "resources: [flux-system/gotk-sync.yaml]",
		}, ".", "[[c] [c/a]]"},
		"roots that share a chart": {files{
			"a/app.yaml": application("a", "{source: {path: chart}}"), "b/app.yaml": application("b", "{source: {path: chart}}"), "chart/Chart.yaml": "",
		}, ".", "[[a b]]"},
		"Applications of other repositories": {files{"a/app.yaml": application("a", "{source: {path: other}}"), "b/x.yaml": object("b")}, ".", "[[.]]"},
		"a cluster that was not bootstrapped": {files{
			"clusters/prod/flux-system/gotk-sync.yaml": "", "clusters/base/apps.yaml": syncApps, "clusters/dev/apps.yaml": syncApps,
		}, ".", "[[clusters/dev] [clusters/prod]]"},
		"an unused bundle": {files{
			"bundles/a/kustomization.yaml": "", "bundles/b/kustomization.yaml": "", "prod/kustomization.yaml": "resources: [../bundles/a]",
		}, ".", "[[prod]]"},
		"committed output": {files{".kapitan": "", "in/a.yaml": object("a"), "compiled/a/x.yaml": object("a"), "compiled/b/x.yaml": object("b")}, ".", "[[compiled/a] [compiled/b]]"},
		"an Application that the root excludes": {files{
			"boot/root.yaml": application("root", "{source: {path: apps, directory: {exclude: '_*'}}}"), "apps/a.yaml": object("a"),
			"apps/_off.yaml": application("off", "{source: {chart: off}}"),
		}, ".", "[[boot]]"},
		"a root that a comment explains": {files{
			"argo/kustomization.yaml": "# We apply root.yaml by hand.\nresources: []", "argo/root.yaml": application("root", "{source: {path: apps}}"),
			"apps/web.yaml": application("web", "{source: {path: web}}"), "web/a.yaml": object("a"),
		}, ".", "[[argo/root.yaml]]"},
		"the chart of a FluxInstance": {files{
			"apps/flux/release.yaml": "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {}\nspec: {values: {instance: {sync: {path: ./main}}}}",
			"main/apps.yaml":         syncApps, "other/apps.yaml": syncApps,
		}, ".", "[[main]]"},
		"a cluster named example": {files{
			"clusters/example/kustomization.yaml": "resources: [../../parts/a]", "parts/a/kustomization.yaml": "",
		}, ".", "[[clusters/example]]"},
		"a root that manages itself": {files{
			"apps/root.yaml": application("root", "{source: {path: apps}}"), "apps/a.yaml": object("a"),
		}, ".", "[[apps/root.yaml]]"},
	} {
		if got := pathsOf(Find(treeOf(test.files), test.dir, nil)); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
