//go:build e2e

package ui_test

import (
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/ui"
)

// actions returns a valid form for each button of team.
func actions(namespace string) map[string]url.Values {
	return map[string]url.Values{
		"/plans/" + namespace + "/dev-eu/snooze":          {"until": {"2026-12-01T21:20:00Z"}, "reason": {"demo"}},
		"/plans/" + namespace + "/dev-us/wake":            {},
		"/plans/" + namespace + "/qa/drill":               {},
		"/runs/" + namespace + "/staging-rebuild/approve": {"digest": {"sha256:1"}, "cluster": {"staging"}},
		"/runs/" + namespace + "/prod-eu-outage/reject":   {"digest": {"sha256:2"}, "reason": {"it is alive"}},
	}
}

func views(namespace string) []string {
	return []string{
		"/", "/calendar", "/plans/" + namespace + "/prod-us", "/runs/" + namespace + "/preview-wake", "/runs/" + namespace + "/prod-us-drill-10/report",
	}
}

// written returns the number of holds, runs and approvals in a namespace.
func written(t *testing.T, c client.Client, namespace string) int {
	t.Helper()
	holds, runs, approvals := &v1beta1.HoldList{}, &v1beta1.RecoveryRunList{}, &v1beta1.RunApprovalList{}
	for _, list := range []client.ObjectList{holds, runs, approvals} {
		must(t, c.List(t.Context(), list, client.InNamespace(namespace)))
	}
	return len(holds.Items) + len(runs.Items) + len(approvals.Items)
}

// TestSharedPageHasNoRightsOfItsOwn gives the page the credentials and the cache of an administrator. Viewers must
// get only what their own tokens allow, also after another viewer has filled a cache.
func TestSharedPageHasNoRightsOfItsOwn(t *testing.T) {
	const namespace = "shared"
	c := seed(t, team(t, namespace))
	o := options(plane.Config, namespace)
	o.Cache = c
	page := ui.Shared(t.Context(), o)
	viewer, noRights := tokenWith(t, c, namespace, "viewer", "refloat-viewer"), tokenWith(t, c, namespace, "stranger")
	before := written(t, c, namespace)
	for _, path := range views(namespace) {
		send(t, page, path, nil, bearer(viewer)...).expect(t, "a viewer at "+path, http.StatusOK, "pr")
		send(t, page, path, nil, bearer(noRights)...).expect(t, "a stranger at "+path, http.StatusForbidden, "stranger")
		send(t, page, path, nil, bearer("wrong")...).expect(t, "a wrong token at "+path, http.StatusUnauthorized, "does not accept")
		send(t, page, path, nil, "Impersonate-User", "admin").expect(t, "no token at "+path, http.StatusUnauthorized, "Enter your token")
	}
	send(t, page, "/?namespace=", nil, bearer(viewer)...).expect(t, "all namespaces", http.StatusForbidden, "A namespace that you may read")
	for path, form := range actions(namespace) {
		if !strings.HasSuffix(path, "approve") { // service accounts are refused earlier
			send(t, page, path, form, bearer(viewer)...).expect(t, "a viewer at "+path, http.StatusForbidden, "cannot create")
		}
		send(t, page, path, form).expect(t, "no token at "+path, http.StatusUnauthorized, "")
	}
	if after := written(t, c, namespace); after != before {
		t.Errorf("%d objects were created", after-before)
	}

	send(t, page, "/signin?key="+viewer, nil).expect(t, "a token in the address", http.StatusUnauthorized, "")
	for next, want := range map[string]string{"/plans/shared/qa": "/plans/shared/qa", "//example.com": "/", `/runs/../\example.com`: "/"} {
		a := send(t, page, "/signin", url.Values{"token": {viewer}, "next": {next}})
		if cookie := a.header.Get("Set-Cookie"); a.header.Get("Location") != want || !strings.HasPrefix(cookie, "__Host-") || !strings.Contains(cookie, "HttpOnly; Secure") {
			t.Errorf("sign-in for %s: status %d, sent to %q", next, a.status, a.header.Get("Location"))
		}
	}
}

// TestLocalPage sends the requests of other sites and of other users of the machine, and then those
// of the user.
func TestLocalPage(t *testing.T) {
	const namespace = "local"
	c := seed(t, team(t, namespace))
	as := func(user string, roles ...string) http.Handler {
		return local(t.Context(), options(grant(t, c, namespace, user, roles...), namespace))
	}
	page, before := as("ana", "refloat-operator", "refloat-approver"), written(t, c, namespace)
	for _, path := range views(namespace) {
		send(t, page, path, nil, bearer(key, "Host", "rebound.example.com:80")...).expect(t, "DNS rebinding at "+path, http.StatusMisdirectedRequest, "")
		send(t, page, path, nil, bearer("guess")...).expect(t, "a wrong key at "+path, http.StatusUnauthorized, "")
		if a := send(t, page, path, nil, bearer(key)...); !strings.Contains(a.header.Get("Content-Security-Policy"), "frame-ancestors 'none'") {
			t.Errorf("another site can put %s in a frame", path)
		}
	}
	for path, form := range actions(namespace) {
		send(t, page, path, form).expect(t, "no key at "+path, http.StatusUnauthorized, "")
		send(t, page, path, form, bearer(key, "Sec-Fetch-Site", "cross-site")...).expect(t, "another site at "+path, http.StatusForbidden, "")
		send(t, page, path, form, bearer(key, "Sec-Fetch-Site", "same-site")...).expect(t, "another port at "+path, http.StatusForbidden, "")
		send(t, page, path, form, bearer(key, "Origin", "http://example.com")...).expect(t, "an old browser at "+path, http.StatusForbidden, "")
		send(t, page, path+"?"+form.Encode(), nil, bearer(key)...).expect(t, "a link to "+path, http.StatusMethodNotAllowed, "Nothing was changed")
	}
	const approve, snooze, refused = "/runs/local/staging-rebuild/approve", "/plans/local/dev-eu/snooze", http.StatusUnprocessableEntity
	valid := actions(namespace)[approve]
	const reject = "/runs/local/prod-eu-outage/reject"
	send(t, page, reject, url.Values{"digest": {"sha256:2"}, "reason": {" "}}, bearer(key)...).expect(t, "a rejection without a reason", refused, "needs a reason")
	send(t, page, "/runs/local/preview-wake/reject", url.Values{"reason": {"no"}}, bearer(key)...).expect(t, "a run that does not wait", refused, "refloat run cancel")
	send(t, page, approve, url.Values{"digest": {"sha256:0"}}, bearer(key)...).expect(t, "another digest", refused, "has changed")
	send(t, page, approve, url.Values{"digest": {"sha256:1"}, "cluster": {"qa"}}, bearer(key)...).expect(t, "another name", refused, "Type the name")
	send(t, as("ben@example.com", "refloat-approver"), approve, valid, bearer(key)...).expect(t, "the own run", refused, "requested the run")
	send(t, as("otto", "refloat-operator"), approve, valid, bearer(key)...).expect(t, "an operator", http.StatusForbidden, "cannot create")
	send(t, page, snooze, url.Values{"until": {"2026-12-02T13:00:00Z"}, "reason": {"demo"}}, bearer(key)...).expect(t, "beyond maxSnooze", refused, "at most 12h")
	send(t, page, snooze, url.Values{"until": {"2026-12-01T21:20:00Z"}}, bearer(key)...).expect(t, "no reason", refused, "needs a reason")
	send(t, page, "/plans/local/dev-eu/wake", url.Values{}, bearer(key)...).expect(t, "waking a running cluster", http.StatusSeeOther, "")
	send(t, page, "/plans/local/nope", nil, bearer(key)...).expect(t, "an unknown plan", http.StatusNotFound, "nope")
	if after := written(t, c, namespace); after != before {
		t.Fatalf("%d objects were created", after-before)
	}

	for path, form := range actions(namespace) {
		send(t, page, path, form, bearer(key, "Sec-Fetch-Site", "same-origin")...).expect(t, path, http.StatusSeeOther, "")
	}
	assertActions(t, c, namespace, "ana", "ana")
	eventually(t, "the snooze in the cached view", func() bool { return strings.Contains(send(t, page, "/", nil, bearer(key)...).body, "today 21:20") })
}

// assertActions checks that a user has woken dev-us and drilled qa, and that an approver has rejected the run of prod-eu
// and approved that of staging.
func assertActions(t *testing.T, c client.Client, namespace, user, approver string) {
	t.Helper()
	runs, approvals := &v1beta1.RecoveryRunList{}, &v1beta1.RunApprovalList{}
	must(t, c.List(t.Context(), runs, client.InNamespace(namespace)))
	must(t, c.List(t.Context(), approvals, client.InNamespace(namespace)))
	var got []string
	for _, r := range runs.Items {
		// A rebuild that names a UID could delete a cluster.
		if r.Spec.RequestedBy == user && r.Spec.Expect.ClusterUID == "" {
			got = append(got, string(r.Spec.Operation)+" "+r.Spec.Expect.Cluster)
		}
	}
	for _, a := range approvals.Items {
		if a.Spec.ApprovedBy == approver && (a.Spec.ExpiresAt != nil || a.Spec.Reason == "it is alive") {
			got = append(got, fmt.Sprint(a.Spec.RunRef.Name, " ", a.Spec.Digest, " rejected=", a.Spec.Rejected))
		}
	}
	const want = "Rebuild dev-us, Drill qa, prod-eu-outage sha256:2 rejected=true, staging-rebuild sha256:1 rejected=false"
	if got := strings.Join(got, ", "); got != want {
		t.Errorf("%s created %q, want %q", user, got, want)
	}
}

// TestKeyStaysWithLocalPage checks that a server of another user, on another port, gets no cookie
// unless it knows the secret path, and that only the printed address reveals that path.
func TestKeyStaysWithLocalPage(t *testing.T) {
	const namespace = "cookies"
	c := seed(t, team(t, namespace))
	page := ui.Local(t.Context(), options(grant(t, c, namespace, "ana", "refloat-operator", "refloat-approver"), namespace), key)
	signIn := send(t, page, root+"/signin?key="+key, nil)
	signIn.expect(t, "the printed address", http.StatusSeeOther, "")
	jar, err := cookiejar.New(nil)
	must(t, err)
	jar.SetCookies(&url.URL{Scheme: "http", Host: "localhost:80"}, (&http.Response{Header: signIn.header}).Cookies())
	if got := jar.Cookies(&url.URL{Scheme: "http", Host: "localhost:81", Path: "/"}); len(got) > 0 {
		t.Fatalf("another port gets %v", got)
	}
	own := jar.Cookies(&url.URL{Scheme: "http", Host: "localhost:80", Path: signIn.header.Get("Location")})
	if len(own) != 1 {
		t.Fatalf("the page gets %v", own)
	}
	links := regexp.MustCompile(`(?:href|src|action)="([^#"][^"]*)"`)
	for _, path := range append(views(namespace), "/runs/cookies/staging-rebuild", "/plans/cookies/nope", "/signin") {
		if a := send(t, page, path, nil); a.status != http.StatusNotFound || strings.Contains(fmt.Sprint(a), root) {
			t.Errorf("%s without the secret path: %v", path, a)
		}
		for _, link := range links.FindAllStringSubmatch(send(t, page, root+path, nil, "Cookie", own[0].String()).body, -1) {
			if !strings.HasPrefix(link[1], root+"/") {
				t.Errorf("%s has a link to %s", path, link[1])
			}
		}
	}
}

func TestFailedRebuildOffersTheLastPoint(t *testing.T) {
	const namespace = "offer"
	f := &fleet{namespace: namespace}
	f.plan("dev", "dev", false, 0, 0).Status.Points = []v1beta1.RecoveryPoint{{Name: "20261201T080000Z-0123abcd", Commit: "c0ffee0", Rank: v1beta1.RankRebuilt}}
	finish(toWaves(f.run("morning", "dev", v1beta1.OperationRebuild, time.Hour)), 0)
	page := local(t.Context(), options(grant(t, seed(t, f), namespace, "ana", "refloat-operator"), namespace))
	send(t, page, "/runs/offer/morning", nil, bearer(key)...).text().expect(t, "the failed run", http.StatusOK, "refloat rebuild dev -n offer --last-verified")
}

func TestStandbyListsTheFailoverToIt(t *testing.T) {
	const namespace = "standby"
	f := &fleet{namespace: namespace}
	f.plan("prod-eu", "prod", false, 0, 0)
	f.plan("prod-us", "prod", true, 0, 0)
	run := f.run("outage", "prod-eu", v1beta1.OperationFailover, time.Hour)
	run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "prod-us"}}
	finish(toWaves(run), 8*time.Minute)
	page := local(t.Context(), options(grant(t, seed(t, f), namespace, "ana", "refloat-viewer"), namespace))
	send(t, page, "/plans/standby/prod-us", nil, bearer(key)...).expect(t, "the standby", http.StatusOK, "/runs/standby/outage")
}

func TestFactsOfAPlan(t *testing.T) {
	const namespace = "facts"
	page := local(t.Context(), options(grant(t, seed(t, team(t, namespace)), namespace, "ana", "refloat-viewer"), namespace))
	for path, wants := range map[string][]string{
		"/": {"prod-eu Active", "prod-us Standby", "Saved by the nights since Nov 26 19:20 57.5 hours 69.00 EUR"},
		"/plans/facts/dev-eu": {
			"Repository https://git.example.com/fleet.git branch main", "a405b39113a4 at its rebuild, 6h ago", "7be01c55d27b in Git", "Kubernetes v1.36.3",
			"Provider AWSCluster Starts after qa", "refloat kubeconfig dev-eu -n facts", "Group developers gets the role edit in shop, search",
			"Rebuilt today 06:58, commit a405b39113a4", "57.5 hours since Nov 26 19:20", "69.00 EUR at 1.20 EUR an hour",
		},
		"/plans/facts/prod-eu":       {"prod-eu Active", "Paired with prod-us", "Failover policy prod-eu: a run of this policy would fail now"},
		"/runs/facts/prod-eu-outage": {"Policy prod-eu starts no other run for this outage"},
		"/plans/facts/dev-us":        {"Unknown while the cluster is down", "The plan gives no group access", "A night counts when the cluster returns"},
	} {
		a := send(t, page, path, nil, bearer(key)...).text()
		for _, want := range wants {
			a.expect(t, path, http.StatusOK, want)
		}
	}
}

// TestCacheOfTheController gives the page a cache with objects that the API server does not have. A viewer must see
// them only while the API server lets that viewer list their kind, and only if the cache has the whole answer.
func TestCacheOfTheController(t *testing.T) {
	const namespace, path = "cached", "/?namespace=cached"
	c, cached := seed(t, &fleet{namespace: namespace}), &fleet{namespace: namespace}
	cached.plan("only-cached", "dev", true, 0, 0)
	cached.hold("only-cached", "a private reason", time.Hour)
	cache, err := inMemory(cached, new(atomic.Int32)).Connect(nil)
	must(t, err)
	pageFor := func(only string) http.Handler {
		o := options(plane.Config, only)
		o.Cache = cache
		return ui.Shared(t.Context(), o)
	}
	must(t, c.Create(t.Context(), &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "only-plans"}, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{v1beta1.GroupVersion.Group}, Resources: []string{"recoveryplans"}, Verbs: []string{"list"}},
	}}))
	page, viewer := pageFor(""), bearer(tokenWith(t, c, namespace, "viewer", "refloat-viewer"))
	send(t, page, path, nil, viewer...).expect(t, "a viewer", http.StatusOK, "a private reason")
	send(t, page, "/?namespace=", nil, viewer...).expect(t, "all namespaces", http.StatusForbidden, "")
	send(t, pageFor("another"), path, nil, viewer...).expect(t, "a cache of another namespace", http.StatusOK, "No plans found")
	a := send(t, page, path, nil, bearer(tokenWith(t, c, namespace, "planner", "only-plans"))...)
	if a.expect(t, "a user who may list only plans", http.StatusOK, "only-cached"); strings.Contains(a.body, "a private reason") {
		t.Error("a user who may not list holds sees one")
	}
	must(t, c.DeleteAllOf(t.Context(), &rbacv1.RoleBinding{}, client.InNamespace(namespace)))
	eventually(t, "the end of the viewer's rights", func() bool { return send(t, page, path, nil, viewer...).status == http.StatusForbidden })
}
