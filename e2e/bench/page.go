package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

const (
	// beforeSharedCache is the commit that the web page is compared with.
	beforeSharedCache = "4fa74079"
	pageClusters      = 1000
)

// benchPage measures how long the first viewer of a new controller waits for the list of clusters. The controller
// does not lead, so that it serves the page and does not work on the plans.
func benchPage(ctx context.Context, out io.Writer, s settings) (err error) {
	s.older = beforeSharedCache
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	var fleets []*fleet
	var tokens []string
	defer func() {
		for _, f := range fleets {
			err = errors.Join(err, f.stop(context.WithoutCancel(ctx)))
		}
	}()
	for _, v := range compared { // each has its own kinds
		f, err := startFleet(ctx, v)
		if err != nil {
			return err
		}
		fleets = append(fleets, f)
		token, err := f.viewer(ctx)
		if err := errors.Join(err, f.forPage(ctx)); err != nil {
			return err
		}
		tokens = append(tokens, token)
	}
	var times [2][]float64
	for n := range 2 * s.rounds {
		took, err := fleets[n%2].firstView(ctx, compared[n%2], tokens[n%2])
		if err != nil {
			return err
		}
		times[n%2] = append(times[n%2], took.Seconds()*1000)
	}
	now, older := slices.Sorted(slices.Values(times[0]))[s.rounds/2], slices.Sorted(slices.Values(times[1]))[s.rounds/2]
	figure(out, "page.1000_viewer_first_view_ms", now, "ms")
	figure(out, "page.1000_older_viewer_first_view_ms", older, "ms")
	figure(out, "page.1000_viewer_first_view_speedup", older/now, "x")
	return nil
}

// viewer returns the token of an account with the role refloat-viewer.
func (f *fleet) viewer(ctx context.Context) (string, error) {
	roles, err := testenv.Kustomize("../../deploy/access")
	if err != nil {
		return "", err
	}
	name := metav1.ObjectMeta{Namespace: scheduleload.Namespace, Name: "viewer"}
	account, request := &corev1.ServiceAccount{ObjectMeta: name}, &authenticationv1.TokenRequest{}
	err = errors.Join(testenv.Apply(ctx, f.Config, roles), f.Client.Create(ctx, account), f.Client.Create(ctx, &rbacv1.RoleBinding{
		ObjectMeta: name, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "refloat-viewer"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: name.Namespace, Name: name.Name}},
	}), f.Client.SubResource("token").Create(ctx, account, request))
	return request.Status.Token, err
}

// forPage creates the Lease of another leader, and the plans on 20 schedules.
func (f *fleet) forPage(ctx context.Context) error {
	if err := clusterv1.AddToScheme(f.Client.Scheme()); err != nil {
		return err
	}
	var all errgroup.Group
	all.SetLimit(8)
	all.Go(func() error {
		return f.Client.Create(ctx, &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "controller.refloat.dev"},
			Spec: coordinationv1.LeaseSpec{
				HolderIdentity:       new("another"),
				LeaseDurationSeconds: new(int32(3600)),
				RenewTime:            new(metav1.NowMicro()),
			},
		})
	})
	for i := range 20 {
		s := scheduleload.Schedule(fmt.Sprint("team-", i), "0 20 * * 1-5")
		s.Spec.PlanRef, s.Spec.PlanSelector = nil, &metav1.LabelSelector{MatchLabels: map[string]string{"team": s.Name}}
		s.Spec.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 8 * * 1-5"}
		all.Go(func() error { return f.Client.Create(ctx, s) })
	}
	for i := range pageClusters {
		all.Go(func() error { return f.evaluatedPlan(ctx, i) })
	}
	return all.Wait()
}

// evaluatedPlan creates a plan with a status. Two of three have a cluster.
func (f *fleet) evaluatedPlan(ctx context.Context, i int) error {
	now := metav1.Now()
	holds := func(kind string) []metav1.Condition {
		return []metav1.Condition{{Type: kind, Status: metav1.ConditionTrue, Reason: kind, ObservedGeneration: 1, LastTransitionTime: now}}
	}
	plan := scheduleload.Plan(fmt.Sprintf("dev-%04d", i))
	plan.Labels = map[string]string{"team": fmt.Sprint("team-", i%20)}
	if err := f.Client.Create(ctx, plan); err != nil {
		return err
	}
	plan.Status = v1beta1.RecoveryPlanStatus{
		Conditions: holds(v1beta1.ConditionRecoverable), Check: &v1beta1.CheckStatus{CheckedAt: &now},
		LastRuns: []v1beta1.LastRun{{
			Proves:       true,
			Name:         "drill",
			Operation:    v1beta1.OperationDrill,
			Result:       v1beta1.ResultSucceeded,
			RecoveryTime: metav1.Duration{Duration: 8 * time.Minute},
			FinishedAt:   now,
		}},
	}
	if err := f.Client.Status().Update(ctx, plan); err != nil || i%3 == 0 {
		return err
	}
	cluster := &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: plan.Namespace, Name: plan.Name},
		Spec:       clusterv1.ClusterSpec{Paused: new(false)},
	}
	if err := f.Client.Create(ctx, cluster); err != nil {
		return err
	}
	cluster.Status.Conditions = holds(clusterv1.ClusterAvailableCondition)
	return f.Client.Status().Update(ctx, cluster)
}

// firstView starts a controller, waits until its page listens, and measures the first request to it.
func (f *fleet) firstView(ctx context.Context, v version, token string) (took time.Duration, err error) {
	free, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	address := free.Addr().String()
	_ = free.Close()
	c, err := f.run(ctx, v, "--leader-elect=true", "--ui-addr", address)
	if err != nil {
		return 0, err
	}
	defer func() { _, stopped := c.stop(); err = errors.Join(err, stopped) }()
	err = wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, startLimit, true, func(ctx context.Context) (bool, error) {
		connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
		return err == nil && connection.Close() == nil, nil
	})
	if err != nil {
		return 0, fmt.Errorf("wait for the page of %s: %w", v.refloat, err)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/?namespace="+scheduleload.Namespace, nil)
	if err != nil {
		return 0, err
	}
	request.Header.Set("Authorization", "Bearer "+token)
	browser := &http.Client{
		Timeout:   time.Minute,
		Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}, // it is self-signed
	}
	start := time.Now()
	response, err := browser.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	took = time.Since(start)
	page := string(body)
	if err == nil && (!strings.Contains(page, fmt.Sprint("of ", pageClusters)) || !strings.Contains(page, "<b>666</b> Up")) {
		err = fmt.Errorf("the page of %s does not show all clusters: %s: %.3000s", v.refloat, response.Status, page)
	}
	return took, err
}
