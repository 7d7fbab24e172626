package gitops

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

func TestAddressesOfTheRepository(t *testing.T) {
	mine := "git@git.example.com:platform/fleet"
	fork := "https://git.example.com/upstream/fleet.git"
	for name, c := range map[string]struct {
		from, warning string
		options       Options
	}{
		"written differently": {from: mine},
		"a mirror":            {from: fork, options: Options{Repository: source.Repository{URLs: []string{fork}}}},
		"a directory":         {from: fork, warning: "is treated as this repository, because it is the only one that the Applications name"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := guestbook()
			for file, text := range repo {
				repo[file] = strings.ReplaceAll(text, fleet, c.from)
			}
			snap := repo.snapshot()
			if c.warning != "" {
				snap.URL = "/fleet"
			}
			r, err := Expand(t.Context(), snap, []string{"argocd"}, c.options)
			if err != nil {
				t.Fatal(err)
			}
			object(t, r, "ConfigMap shop/ui")
			warnings := slices.ContainsFunc(manifests.Lines(r.Warnings), func(w string) bool {
				return strings.Contains(w, "is treated as this repository, because it is the only one that the Applications name")
			})
			if warnings != (c.warning != "") {
				t.Errorf("warnings %q", r.Warnings)
			}
		})
	}
	repo := guestbook()
	repo["apps/db.yaml"] = strings.Replace(application("db", "db"), "targetRevision: main", "targetRevision: v1.2.0", 1)
	warned(t, expanded(t, repo, Options{}, "argocd"), `Application argocd/db names revision "v1.2.0" of this repository, but is rendered from commit cccccccccccc`)
}

// elsewhere returns snapshots for other repositories.
type elsewhere map[string]*git.Snapshot

func (elsewhere) Layer(context.Context, source.OCIReference) (*source.OCIArtifact, error) {
	return nil, errors.ErrUnsupported
}

func (e elsewhere) Git(_ context.Context, r source.GitRequest) (*git.Snapshot, error) {
	key := r.URL + " " + r.Revision
	if s := e[key]; s != nil {
		return s, nil
	}
	return nil, fmt.Errorf("no %s; credentials of %d fields", key, len(r.Credentials))
}

func TestOtherRepositoriesAreFetched(t *testing.T) {
	other := files{"deploy/x.yaml": plainCM("x")}.snapshot()
	other.Commit = strings.Repeat("d", 40)
	git := elsewhere{"https://git.example.com/else/where.git v1": other}
	repo := guestbook().with(files{"argocd/else.yaml": strings.NewReplacer(fleet, "https://git.example.com/else/where.git", "main", "v1").Replace(application("else", "deploy"))})
	r := expanded(t, repo, Options{sources: git}, "argocd")
	if o := object(t, r, "ConfigMap shop/x"); o.Origin.File != "https://git.example.com/else/where.git@dddddddddddd:deploy/x.yaml" {
		t.Errorf("comes from %s", o.Origin)
	}
}

func TestChartsOfApplications(t *testing.T) {
	server := charttest.New(t)
	server.RequireBasic("reader", canary)
	server.Add(charttest.Pack(map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.2.0\n", "values.yaml": "size: small\nport: 1\n", "extra.yaml": "port: 3\n",
		"templates/config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }}}\ndata: {size: '{{ .Values.size }}', port: '{{ .Values.port }}', " +
			"wide: '{{ .Capabilities.APIVersions.Has \"example.com/v1/Widget\" }}'}\n",
		"templates/test.yaml": "apiVersion: v1\nkind: Pod\nmetadata: {name: t, annotations: {helm.sh/hook: test}}\nspec: {containers: []}\n",
		"templates/job.yaml":  strings.Replace(hook("PreSync", "generateName: load-", "a: b"), "---\n", "", 1),
	}))
	chartOf := func(helm string) string {
		return argoObject("Application", "demo", "", toShop, "sources:",
			"- {repoURL: "+server.Repository()+", chart: demo, targetRevision: 1.x, helm: {"+helm+"}}",
			"- {repoURL: "+fleet+", ref: values}")
	}
	repo := files{
		"s/app.yaml": chartOf("valueFiles: [extra.yaml, $values/env/prod.yaml], parameters: [{name: port, value: '2'}]"),
		"s/crd.yaml": crd("example.com", "Other"), "env/prod.yaml": "size: large\n",
		"s/late.yaml": application("late", "late"), "late/crd.yaml": crd("example.com", "Widget"),
	}
	secret := BootstrapSecret{Kind: "Secret", Namespace: "argocd", Name: "charts", Labels: map[string]string{secretType: "repository"}, Data: map[string][]byte{
		"url": []byte(server.Repository()), "username": []byte("reader"), "password": []byte(canary)}}
	refused(t, repo, Options{}, "s", "answered 401")
	refused(t, repo, Options{Offline: true}, "s", "Application.argoproj.io argocd/demo (s/app.yaml:", "source 1, chart demo of", "is not fetched offline")
	dead := Options{Sources: source.Options{Mirrors: source.Mirrors{{From: server.Repository(), To: "http://127.0.0.1:1/none"}}}}
	refused(t, repo, dead, "s", "cannot be read", "--mirror")
	with := Options{BootstrapSecrets: []BootstrapSecret{secret}}
	r := expanded(t, repo, with, "s")
	c := object(t, r, "ConfigMap shop/demo")
	if data := fmt.Sprint(c.Object["data"]); data != "map[port:2 size:large wide:true]" {
		t.Errorf("data %s", data)
	}
	object(t, r, "Job.batch shop/load-1x-presync")
	warned(t, r, "Pod t (chart demo-1.2.0: templates/test.yaml) is skipped")

	repo["s/app.yaml"] = chartOf("valueFiles: [gone.yaml]")
	refused(t, repo, with, "s", `has no file "gone.yaml"`)
	repo["charts/demo/Chart.yaml"], repo["charts/demo/templates/a.yaml"] = "apiVersion: v2\nname: own\nversion: 0.1.0\n", plainCM("{{ .Release.Name }}-own")
	repo["s/app.yaml"] = application("mine", "charts/demo")
	if o := object(t, expanded(t, repo, Options{}, "s"), "ConfigMap shop/mine-own"); o.Origin.File != "charts/demo/templates/a.yaml" {
		t.Errorf("comes from %s", o.Origin)
	}
}

// trusting returns the settings with which Argo CD accepts the certificate of the server.
func trusting(server *gittest.Server) string {
	return fmt.Sprintf("---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: argocd}\ndata: {127.0.0.1: %q}\n", tlsCertsName, server.CA())
}

func TestAnotherRepositoryIsNeverTakenForThisOne(t *testing.T) {
	team := gittest.NewRepo(t)
	team.Commit(map[string]string{"dir/a.yaml": plainCM("theirs"), "teams/one/a.yaml": plainCM("theirs"), "values.yaml": "name: theirs\n"})
	server, registry := gittest.NewServer(t, map[string]*gittest.Repo{"team.git": team}), charttest.New(t)
	registry.Add(charttest.Pack(map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.0.0\n", "values.yaml": "name: default\n", "templates/a.yaml": plainCM("{{ .Values.name }}"),
	}))
	for name, definition := range map[string]string{
		"directory": application("a", "dir"),
		"generator": argoObject("ApplicationSet", "a", "", "generators: [{git: {repoURL: "+fleet+", directories: [{path: teams/*}]}}]",
			"template: {metadata: {name: a}, spec: {"+toShop+", source: {repoURL: "+fleet+", path: '{{path}}'}}}"),
		"values": argoObject("Application", "a", "", toShop, "sources:", "- {repoURL: "+fleet+", ref: values}", "- {repoURL: "+registry.Repository()+
			", chart: demo, targetRevision: 1.0.0, helm: {valueFiles: [$values/values.yaml], ignoreMissingValueFiles: true}}"),
	} {
		t.Run(name, func(t *testing.T) {
			repo := files{"s/a.yaml": trusting(server) + strings.ReplaceAll(definition, fleet, server.URL("team.git")), "dir/a.yaml": plainCM("ours")}
			clone := repo.snapshot()
			clone.URL, clone.Origin = "/fleet", fleet
			directory := repo.snapshot()
			directory.URL = "/fleet"
			for _, snap := range []*git.Snapshot{repo.snapshot(), clone, directory} {
				r, err := Expand(t.Context(), snap, []string{"s"}, Options{})
				if err != nil {
					t.Fatal(err)
				}
				object(t, r, "ConfigMap shop/theirs")
			}
		})
	}
}

func TestLinksAndEncodingsInDirectories(t *testing.T) {
	snap := files{
		"s/a.yaml": application("a", "a") + application("b", "b"), "common/a.yaml": plainCM("shared"), "common/b.yaml": plainCM("unread"),
		"a/wide.yaml":  "\xff\xfe" + strings.Join(strings.Split(plainCM("wide"), ""), "\x00") + "\x00",
		"a/twice.json": `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "first", "name": "last"}}`,
	}.snapshot()
	for link, target := range map[string]string{"a/file.yaml": "../common/a.yaml", "a/broken.yaml": "none", "a/dir.yaml": "../common", "b": "common"} {
		snap.FS.(fstest.MapFS)[link] = &fstest.MapFile{Data: []byte(target), Mode: fs.ModeSymlink}
	}
	r, err := Expand(t.Context(), snap, []string{"s"}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	const unit = " < Application argocd/a"
	same(t, "objects", listing(r), "ConfigMap shop/last"+unit, "ConfigMap shop/shared"+unit, "ConfigMap shop/wide"+unit)
	warned(t, r, "is a symbolic link, in which Argo CD finds no manifests")
}
