//go:build e2e

package ui_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/report"
)

// view returns a view of a fleet without an API server.
func view(t *testing.T, f *fleet, path string) answer {
	return send(t, local(t.Context(), inMemory(f, new(atomic.Int32))), path, nil, bearer(key)...)
}

func TestOutageIsOnEveryView(t *testing.T) {
	f := &fleet{namespace: "o"}
	f.propose(f.plan("prod", "prod", true, 0, 0), "standby")
	f.plan("dev", "dev", true, 0, 0)
	f.run("other", "dev", v1beta1.OperationDrill, time.Minute)
	const banner = "Outage of prod Down since today 13:17 (3m ago) "
	for _, path := range []string{"/", "/calendar", "/plans/o/dev", "/runs/o/other"} {
		a := view(t, f, path)
		a.expect(t, path, http.StatusOK, `/runs/o/prod-outage">Review and approve the run</a>`)
		a.text().expect(t, path, http.StatusOK, banner)
	}
	f.objects = slices.DeleteFunc(f.objects, func(o client.Object) bool {
		if policy, ok := o.(*v1beta1.FailoverPolicy); ok {
			policy.Status.Outages[0].Run = ""
		}
		return o.GetName() == "prod-outage"
	})
	view(t, f, "/").text().expect(t, "without a run", http.StatusOK, banner+"Switch to the standby (needs the role refloat-operator): refloat failover prod -n o Copy")
}

func TestReplacedClusterIsNotRed(t *testing.T) {
	f := &fleet{namespace: "r"}
	old := f.plan("prod", "prod", true, 0, 0)
	f.propose(old, "standby")
	f.plan("standby", "prod", true, 0, 0)
	old.Status.Active = &v1beta1.ActiveStatus{Plan: "standby"}
	f.objects = slices.DeleteFunc(f.objects, func(o client.Object) bool {
		if policy, ok := o.(*v1beta1.FailoverPolicy); ok {
			policy.Status.Conditions = nil
		}
		return o.GetName() == "prod-outage"
	})
	for _, path := range []string{"/", "/plans/r/prod"} {
		a := view(t, f, path)
		a.expect(t, path, http.StatusOK, ">Replaced<")
		if red := regexp.MustCompile(`class="[^"]*(bad|outage).*`).FindString(a.body); red != "" {
			t.Errorf("%s has %s", path, red)
		}
	}
}

func TestOneClickStaysWithinTheLimitOfTheSchedule(t *testing.T) {
	f := &fleet{namespace: "s"}
	f.plan("dev", "dev", true, 0, 0)
	f.schedule("nights", "dev", "0 20 * * *", "0 8 * * *").Spec.Teardown.MaxSnooze = &v1beta1.Duration{Duration: 30 * time.Minute}
	view(t, f, "/plans/s/dev").expect(t, "the button", http.StatusOK, "Snooze until today 19:30")
}

func TestTreeHasWhatTheVerificationFound(t *testing.T) {
	f := &fleet{namespace: "v"}
	r := toWaves(f.run("run", "dev", v1beta1.OperationDrill, time.Hour))
	finish(r, 0)
	f.store(t, r, &report.Report{
		Waves: report.WavesOf([]report.Object{
			{Wave: 1, ID: "first", Status: "Healthy"}, {Wave: 2, ID: "fine", Status: "Healthy"}, {Wave: 2, ID: "late", Status: "Healthy"},
		}),
		Verification: &report.Verification{Details: report.Details{Unhealthy: []report.Finding{{ID: "late", Detail: "it crashed"}}}},
	})
	const want = "Wave 2 1 failed 1 of 2 healthy Unhealthy late it crashed Healthy fine Wave 1 1 of 1 healthy"
	view(t, f, "/runs/v/run").text().expect(t, "the tree", http.StatusOK, want)
}

func TestOldAdviceHasNoButtons(t *testing.T) {
	f := broken(t, "old")
	f.objects = slices.DeleteFunc(f.objects, func(o client.Object) bool { // the cluster works again
		_, record := o.(*v1beta1.ClusterRecord)
		return record
	})
	a := view(t, f, "/runs/old/shop-morning")
	a.text().expect(t, "the commands", http.StatusOK,
		"Then continue with this cluster: refloat run retry shop-morning -n old Copy Or recreate it: refloat rebuild shop -n old Copy")
	if strings.Contains(a.body, "/restore") || strings.Contains(a.body, "/retry") {
		t.Error("the page offers to repair a cluster that works")
	}
}

func TestRemedies(t *testing.T) {
	const (
		namespace            = "remedies"
		retry, restore, hold = "/runs/remedies/shop-morning/retry", "/plans/remedies/shop/restore", "/plans/remedies/shop/hold"
		refused              = http.StatusUnprocessableEntity
	)
	c, cluster := seed(t, broken(t, namespace)), &clusterv1.Cluster{}
	must(t, c.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "shop"}, cluster))
	as := func(user, role string) http.Handler {
		return local(t.Context(), options(grant(t, c, namespace, user, role), namespace))
	}
	page, viewer, uid := as("ana", "refloat-operator"), as("vic", "refloat-viewer"), string(cluster.UID)
	shown, before := send(t, page, "/runs/remedies/shop-morning", nil, bearer(key)...), written(t, c, namespace)
	for _, want := range []string{retry, restore, hold, uid, "Cluster shop will be deleted. This cannot be undone."} {
		shown.expect(t, "the failed run", http.StatusOK, want)
	}
	forms := map[string]url.Values{
		retry: {}, restore: {"uid": {uid}, "cluster": {"shop"}}, hold: {"until": {"2026-12-01T21:20:00Z"}, "reason": {"looking"}},
	}
	for path, form := range forms {
		send(t, viewer, path, form, bearer(key)...).expect(t, "a viewer at "+path, http.StatusForbidden, "to the role refloat-operator")
		send(t, page, path+"?"+form.Encode(), nil, bearer(key)...).expect(t, "a link to "+path, http.StatusMethodNotAllowed, "")
	}
	send(t, page, restore, url.Values{"uid": {uid}, "cluster": {"shp"}}, bearer(key)...).expect(t, "another name", refused, "Type the name")
	send(t, page, restore, url.Values{"uid": {"1"}, "cluster": {"shop"}}, bearer(key)...).expect(t, "another cluster", refused, "has changed")
	send(t, page, restore, url.Values{}, bearer(key)...).expect(t, "the form for a cluster that is down", refused, "has changed")
	if after := written(t, c, namespace); after != before {
		t.Fatalf("%d objects were created", after-before)
	}

	for path, form := range forms {
		send(t, page, path, form, bearer(key)...).expect(t, path, http.StatusSeeOther, "")
	}
	runs, holds := &v1beta1.RecoveryRunList{}, &v1beta1.HoldList{}
	must(t, c.List(t.Context(), runs, client.InNamespace(namespace)))
	must(t, c.List(t.Context(), holds, client.InNamespace(namespace)))
	var got []string
	for _, r := range runs.Items {
		if s := r.Spec; s.RequestedBy == "ana" {
			got = append(got, fmt.Sprintf("point=%t deletes=%s retry=%s", s.Point != nil, s.Expect.ClusterUID, s.Rebuild.RetryOf))
		}
	}
	for _, h := range holds.Items {
		got = append(got, "hold of "+h.Spec.Cluster)
	}
	if want := []string{"point=true deletes=" + uid + " retry=", "point=false deletes= retry=shop-morning", "hold of shop"}; !slices.Equal(got, want) {
		t.Errorf("created %q, want %q", got, want)
	}
}

func TestRunCountsTheWavesThatItLeavesOut(t *testing.T) {
	f := &fleet{namespace: "many"}
	r := toWaves(f.run("run", "dev", v1beta1.OperationDrill, time.Hour))
	finish(r, 10*time.Minute)
	r.Status.Pinned.Waves, r.Status.Target = 203, &v1beta1.Incarnation{Name: "dev", Simulated: true}
	var objects []report.Object
	for wave := range 203 {
		objects = append(objects, report.Object{Wave: wave + 1, ID: "web", Status: "Healthy"})
	}
	f.store(t, r, &report.Report{Waves: report.WavesOf(objects)})
	page := view(t, f, "/runs/many/run").text()
	for _, want := range []string{"and 3 more waves", "Wave 200 1 of 1 simulated Simulated web 3 more waves, see the report"} {
		page.expect(t, "the run", http.StatusOK, want)
	}
}
