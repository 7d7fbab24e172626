package gitops

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// ownFleet returns a repository for Argo CD with an old tag, a branch and a hydrated branch.
func ownFleet(t *testing.T) (server *gittest.Server, own git.Options, old string) {
	t.Helper()
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{"app/a.yaml": plainCM("old")})
	repo.Git("tag", "v1.0.0")
	repo.Git("tag", "stable")
	old = repo.Git("rev-parse", "HEAD")
	repo.Git("branch", "staging")
	repo.Git("checkout", "-q", "-b", "env/prod")
	repo.Commit(map[string]string{"out/h.yaml": plainCM("hydrated")})
	repo.Git("checkout", "-q", "main")
	repo.Commit(map[string]string{"app/a.yaml": plainCM("new"), "s/argo.yaml": installArgo()})
	server = gittest.NewServer(t, map[string]*gittest.Repo{"platform/fleet.git": repo})
	return server, git.Options{URL: server.URL("platform/fleet.git"), Branch: "main", Auth: git.Auth{CABundle: server.CA()}}, old
}

func TestOtherRevisionsOfTheRepositoryForArgoCD(t *testing.T) {
	server, own, old := ownFleet(t)
	at := func(revision string) string {
		return strings.NewReplacer(fleet, own.URL, "targetRevision: main", "targetRevision: "+revision).Replace(application("app", "app"))
	}
	snap, err := git.Fetch(t.Context(), own)
	if err != nil {
		t.Fatal(err)
	}
	expand := func(text string, o Options) (*Result, error) {
		files := files{"s/app.yaml": text, "s/argo.yaml": installArgo(), "app/a.yaml": plainCM("new")}.snapshot()
		here := *snap
		here.FS = files.FS
		return Expand(t.Context(), &here, []string{"s"}, o)
	}
	o := Options{Sources: source.Options{Own: own}}
	for revision, want := range map[string]string{
		"main": "new", "HEAD": "new", "v1.0.0": "old", "1.x": "old", "stable": "old", "refs/tags/v1.0.0": "old", old: "old", snap.Commit: "new",
		"staging": "new", "refs/heads/staging": "new", "gone": "new",
	} {
		t.Run(revision, func(t *testing.T) {
			r, err := expand(at(revision), o)
			if err != nil {
				t.Fatal(err)
			}
			made := object(t, r, "ConfigMap shop/"+want)
			if want == "old" && (len(r.Pins) != 1 || r.Pins[0].Revision != old || made.Origin.File != own.URL+"@"+old[:12]+":app/a.yaml") {
				t.Errorf("sources %+v, from %s", r.Pins, made.Origin)
			}
			branch := strings.Contains(revision, "staging") || revision == "gone"
			if warned := strings.Contains(strings.Join(manifests.Lines(r.Warnings), " "), "but is rendered from commit"); warned != branch {
				t.Errorf("warnings %q", r.Warnings)
			}
		})
	}
	// Without the access of the plan nothing is fetched, and there is a warning.
	r, err := expand(at("v1.0.0"), Options{})
	if err != nil {
		t.Fatal(err)
	}
	object(t, r, "ConfigMap shop/new")
	warned(t, r, `names revision "v1.0.0" of this repository, but is rendered from commit`)

	hydrated := strings.Replace(at("main"), "source: {repoURL: "+own.URL+", path: app, targetRevision: main}",
		"sourceHydrator: {drySource: {repoURL: "+own.URL+", path: app}, syncSource: {targetBranch: env/prod, path: out}}", 1)
	if r, err = expand(hydrated, o); err != nil {
		t.Fatal(err)
	}
	object(t, r, "ConfigMap shop/hydrated")
	for text, want := range map[string]string{
		hydrated: "which the hydrator writes, was not fetched",
		strings.Replace(hydrated, "env/prod", "env/none", 1): "does not exist until the hydrator of Argo CD writes it",
	} {
		with := o
		if text == hydrated {
			with = Options{}
		}
		r, err := expand(text, with)
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), want) {
			t.Errorf("skipped %+v, want %q", r.Skipped, want)
		}
	}
	server.Hang()
	o.Sources.Limits.Duration = time.Second
	if _, err := expand(at("v1.0.0"), o); err == nil || !strings.Contains(err.Error(), `"v1.0.0" cannot be fetched`) {
		t.Errorf("without an answer: %v", err)
	}
}

func TestTheCheckedOutBranchIsNotAnotherRevision(t *testing.T) {
	snap := files{"s/app.yaml": installArgo() + application("app", "app"), "app/a.yaml": plainCM("a")}.snapshot()
	for ref, want := range map[string]bool{"HEAD (refs/heads/main)": false, "HEAD (refs/heads/other)": true, "HEAD (HEAD)": true} {
		snap.Ref = ref
		r, err := Expand(t.Context(), snap, []string{"s"}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if warned := strings.Contains(strings.Join(manifests.Lines(r.Warnings), " "), `names revision "main"`); warned != want {
			t.Errorf("%s: warnings %q", ref, r.Warnings)
		}
	}
}

func TestVersionRangesSelectTheNewestTag(t *testing.T) {
	repo := gittest.NewRepo(t)
	for _, tag := range []string{"v0.9", "v1.0.0", "v1.1.0", "v1.0.5", "web/1.0.1", "web/1.3.0"} {
		repo.Commit(map[string]string{"app/a.yaml": plainCM(strings.ReplaceAll(tag, "/", "-"))})
		repo.Git("tag", tag)
	}
	repo.Git("branch", "1.x")
	server := gittest.NewServer(t, map[string]*gittest.Repo{"team.git": repo})
	url := server.URL("team.git")
	at := func(revision string) files {
		return files{"s/a.yaml": trusting(server) + strings.NewReplacer(fleet, url, "main", revision).Replace(application("a", "app"))}
	}
	own := Options{Sources: source.Options{Own: git.Options{URL: url, Auth: git.Auth{CABundle: server.CA()}}}}
	own.Repository.URLs = []string{url}
	for _, o := range []Options{own, {}} {
		for revision, want := range map[string]string{
			"1.*": "v1.1.0", "v1.*": "v1.1.0", "^1.0.0": "v1.1.0", "~1.0": "v1.0.5", "'>=1.0.0 <2.0.0'": "v1.1.0", "'*'": "v1.1.0", "1 - 2": "v1.1.0",
			"1.x": "v1.1.0", "0.*": "v0.9", "1.*, tagPrefix: web/": "web-1.3.0", "1.0.1, tagPrefix: web/": "web-1.0.1",
		} {
			t.Run(revision, func(t *testing.T) { object(t, expanded(t, at(revision), o, "s"), "ConfigMap shop/"+want) })
		}
		refused(t, at("3.*"), o, "s", `tag with a version in the range "3.*"`)
	}
}

func TestAHydratedBranchThatWasNeverCheckedOut(t *testing.T) {
	repo := gittest.NewRepo(t)
	repo.Git("update-ref", "refs/remotes/origin/env/prod", repo.Commit(map[string]string{"out/h.yaml": plainCM("hydrated")}))
	repo.Commit(map[string]string{"app/a.yaml": plainCM("dry")})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": repo})
	own := git.Options{URL: server.URL("fleet.git"), Auth: git.Auth{CABundle: server.CA()}}
	snap, err := git.Fetch(t.Context(), own)
	if err != nil {
		t.Fatal(err)
	}
	app := strings.Replace(application("app", "app"), "source: {repoURL: "+fleet+", path: app, targetRevision: main}",
		"sourceHydrator: {drySource: {repoURL: "+own.URL+", path: app}, syncSource: {targetBranch: env/prod, path: out}}", 1)
	snap.FS = files{"s/app.yaml": app, "s/argo.yaml": installArgo()}.snapshot().FS
	r, err := Expand(t.Context(), snap, []string{"s"}, Options{Assume: true, Sources: source.Options{Own: own}})
	if err != nil {
		t.Fatal(err)
	}
	object(t, r, "ConfigMap shop/hydrated")
}
