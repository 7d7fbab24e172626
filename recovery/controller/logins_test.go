package controller

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// loggingIn adds a login to each rendering, and tries it with a real engine. The plan's repository answers from planned.
type loggingIn struct {
	*scripted
	probes  engine.Engine
	login   gitops.Login
	planned git.Probed
}

func (e loggingIn) Render(ctx context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	r, err := e.scripted.Render(ctx, request)
	if err == nil {
		r.Logins = []gitops.Login{e.login}
	}
	return r, err
}

func (e loggingIn) Probe(ctx context.Context, request engine.RenderRequest, each time.Duration) ([]git.Probed, error) {
	if request.Source.URL == e.login.URL {
		return e.probes.Probe(ctx, request, each)
	}
	return []git.Probed{e.planned}, nil
}

func TestCheckTriesTheCredentialsOfTheTool(t *testing.T) {
	const (
		refused = "GitRepository flux-system/fleet cannot read its repository with Secret flux-system/key"
		closed  = "https://127.0.0.1:1/fleet.git"
	)
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{"a": "b"})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": repo})
	server.RequireBasic("git", "right")
	url := server.URL("fleet.git")
	for name, test := range map[string]struct {
		url, password, planned string
		severity               v1beta1.FindingSeverity
		says                   string
	}{
		"right":                   {url, "right", url, "", ""},
		"wrong":                   {url, "canary", url, v1beta1.SeverityBlocker, refused},
		"refused by another host": {url, "canary", "https://mirror.example.com/fleet.git", v1beta1.SeverityWarning, refused},
		"no Secret":               {url, "", url, v1beta1.SeverityWarning, "GitRepository flux-system/fleet has no Secret"},
		"only the cluster reaches it": {
			closed, "canary", url, v1beta1.SeverityWarning,
			"Secret flux-system/key, which GitRepository flux-system/fleet uses, could not be tried",
		},
		"nothing to try there": {closed, "", url, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			login := gitops.Login{Reader: manifests.ID{Kind: "GitRepository", Namespace: "flux-system", Name: "fleet"}, URL: test.url}
			login.Auth.CABundle = server.CA()
			if test.password != "" {
				login.Secret = manifests.ID{Kind: "Secret", Namespace: "flux-system", Name: "key"}
				login.Auth.Username, login.Auth.Password = "git", test.password
			}
			w := newWorld(t)
			w.configure = func(o *Options) {
				o.Engine = loggingIn{w.engine, engine.New(engine.Options{}), login, git.Probed{URL: test.planned, Tip: strings.Repeat("a", 40)}}
			}
			w.replace()
			w.ready(nil)
			w.evaluate()
			found := w.planned().Status.Check.Findings
			switch {
			case strings.Contains(fmt.Sprint(found), "canary"):
				t.Errorf("the password is shown: %v", found)
			case test.says == "" && len(found) == 0:
			case len(found) != 1 || found[0].Severity != test.severity || !strings.Contains(found[0].Message, test.says):
				t.Errorf("found %+v, want %s %q", found, test.severity, test.says)
			}
		})
	}
}
