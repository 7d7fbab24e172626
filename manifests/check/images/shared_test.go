package images_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
)

// shared returns Registries that may connect to loopback, and their clock.
func shared(t *testing.T) (*images.Registries, *time.Time) {
	t.Setenv(httpclient.AllowEnv, "127.0.0.1/32")
	now := time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC)
	all := images.NewRegistries(func() time.Time { return now })
	all.SetTimeout(5 * time.Minute)
	return all, &now
}

func onNodes(architectures ...string) images.Query {
	return images.Query{Offline: true, Nodes: func() (all []images.Platform) {
		for _, a := range architectures {
			all = append(all, images.Platform{OS: "linux", Architecture: a})
		}
		return all
	}}
}

func TestOneRequestAnswersForAllPlatforms(t *testing.T) {
	r := newRegistry(t)
	all, _ := shared(t)
	asked := map[string]bool{}
	for _, c := range []struct {
		name, more string
		query      images.Query
		want       images.Status
	}{
		{"web:both", "", onNodes("amd64"), images.Available},
		{"web:both", "", onNodes("s390x"), images.WrongPlatform},
		{"web:both", "", onNodes("s390x", "arm64"), images.Available},
		{"web:both", "nodeSelector: {kubernetes.io/arch: s390x}", onNodes("s390x", "arm64"), images.WrongPlatform},
		{"web:both", "nodeSelector: {kubernetes.io/arch: arm64}", onNodes("s390x"), images.Available},
		{"web:both", "", onNodes(), images.Available},
		{"web:arm", "", onNodes("amd64"), images.Available}, // a single manifest does not name its platform
		{"web:none", "", onNodes(), images.NotFound},
		{"web:garbage", "", onNodes(), images.NotChecked},
		{"web:huge", "", onNodes(), images.NotChecked},
		{"broken:1", "", onNodes(), images.NoAnswer},
	} {
		asked[c.name] = true
		requests := len(asked)
		if asked["broken:1"] {
			requests += 2 // status 502 is retried
		}
		got := all.Check(t.Context(), images.Input{Objects: objects(t, pod("a", r.Listener.Addr().String()+"/"+c.name, c.more))}, c.query)[0]
		if got.Status != c.want || strings.Contains(got.Reason, password) || len(r.seen()) != requests {
			t.Errorf("%s with %q: %+v after %d requests, want %s after %d", c.name, c.more, got.Result, len(r.seen()), c.want, requests)
		}
	}
}

func TestCallersShareOnlyAnswersForTheSameCredentials(t *testing.T) {
	r := newRegistry(t)
	all, _ := shared(t)
	host := r.Listener.Addr().String()
	pods := objects(t, pod("a", host+"/private/web:1", "imagePullSecrets: [{name: pull}]"))
	with := func(password string) images.Status {
		secrets := map[manifests.ID]map[string][]byte{{Kind: "Secret", Namespace: "shop", Name: "pull"}: {".dockerconfigjson": []byte(login(host, password))}}
		return all.Check(t.Context(), images.Input{Objects: pods, Secrets: secrets}, onNodes())[0].Status
	}
	var callers sync.WaitGroup
	for range 8 {
		callers.Go(func() {
			if got := with(password); got != images.Available {
				t.Errorf("with the password: %s", got)
			}
		})
	}
	callers.Wait()
	if seen := r.seen(); len(seen) != 3 {
		t.Errorf("requests %q, want the challenge, the token and the manifest", seen)
	}
	if got := with("wrong"); got != images.NoAccess {
		t.Errorf("with another password: %s", got)
	}
}

func TestWhenARegistryIsAskedAgain(t *testing.T) {
	all, now := shared(t)
	var status, requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.Header().Set("Retry-After", "1800")
		w.WriteHeader(int(status.Load()))
		fmt.Fprint(w, "{}")
	}))
	defer server.Close()
	in := images.Input{Objects: objects(t, pod("a", server.Listener.Addr().String()+"/web:1", ""))}
	retry := images.Query{Retry: true}
	for i, step := range []struct {
		after    time.Duration
		status   int64
		query    images.Query
		requests int64
		want     images.Status
	}{
		{0, 200, images.Query{}, 1, images.Available},
		{23 * time.Hour, 404, retry, 0, images.Available},
		{time.Hour, 404, images.Query{}, 1, images.NotFound},
		{time.Minute, 200, images.Query{}, 0, images.NotFound},
		{time.Hour, 503, images.Query{}, 3, images.NotFound}, // an outage does not clear a blocker
		{0, 200, retry, 1, images.Available},
		{time.Hour, 503, images.Query{MaxAge: time.Minute}, 3, images.Available}, // and it does not create one
		{0, 503, images.Query{}, 0, images.Available},
		{25 * time.Hour, 429, images.Query{MaxAge: time.Minute}, 1, images.NoAnswer},
		{29 * time.Minute, 200, images.Query{MaxAge: time.Minute, Retry: true}, 0, images.NoAnswer},
		{time.Minute, 200, images.Query{MaxAge: time.Minute}, 1, images.Available},
	} {
		*now = now.Add(step.after)
		status.Store(step.status)
		got := all.Check(t.Context(), in, step.query)[0]
		if n := requests.Swap(0); got.Status != step.want || n != step.requests {
			t.Errorf("step %d: %+v after %d requests, want %s after %d", i, got.Result, n, step.want, step.requests)
		}
	}
}

func TestAMirrorWithoutAnImage(t *testing.T) {
	r := newRegistry(t)
	all, _ := shared(t)
	host, query := r.Listener.Addr().String(), r.mirror()
	for name, c := range map[string]struct {
		image, other string
		want         images.Status
	}{
		"the registry has it":                  {host + "/web:both", "nginx", images.Available},
		"the registry lacks it, too":           {host + "/web:none", "auto", images.NotFound},
		"the registry is down":                 {"127.0.0.1:1/web:both", "nginx", images.NotFound},
		"the mirror may have only charts":      {"127.0.0.1:1/web:both", "auto", images.NoAnswer},
		"offline, and it may have only charts": {"a.example.com/web:1", "auto", images.Offline},
	} {
		if got := all.Check(t.Context(), images.Input{Objects: objects(t, pod("a", c.image, ""), pod("b", c.other, ""))}, query)[0]; got.Status != c.want {
			t.Errorf("%s: %s: %+v, want %s", name, got.Name, got.Result, c.want)
		}
	}
}

func TestSharedRegistriesKeepNoAnswerOfACanceledCheckAndCannotReachLoopback(t *testing.T) {
	r := newRegistry(t)
	all := images.NewRegistries(func() time.Time { return time.Time{} })
	in := images.Input{Objects: objects(t, pod("a", r.Listener.Addr().String()+"/web:both", ""))}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	canceled, refused := all.Check(ctx, in, images.Query{})[0], all.Check(t.Context(), in, images.Query{})[0]
	if canceled.Status != images.NoAnswer || refused.Status != images.NotChecked || len(r.seen()) > 0 {
		t.Errorf("%+v, then %+v after %q", canceled.Result, refused.Result, r.seen())
	}
}
