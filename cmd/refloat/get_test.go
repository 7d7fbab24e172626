package main

import (
	"bytes"
	"context"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestGetOfNothing checks that a wrong name is a usage error, as in other commands.
func TestGetOfNothing(t *testing.T) {
	for _, noun := range []string{"plans", "runs", "schedules", "budgets", "policies"} {
		for _, all := range []bool{false, true} {
			err := getOf(t, noun, terminal{}, managementOf(t, interceptor.Funcs{}), getOptions{namespace: map[bool]string{false: "fleet"}[all], name: "nope", all: all})
			if where := map[bool]string{false: `namespace "fleet"`, true: "any namespace"}[all]; exitCode(err) != exitUsage || !strings.Contains(err.Error(), `"nope" not found in `+where) {
				t.Errorf("get %s nope: %v", noun, err)
			}
		}
	}
}

// TestGetShowsActiveCluster checks the active cluster after a failover, and the policy that watches
// it.
func TestGetShowsActiveCluster(t *testing.T) {
	at := metav1.NewMicroTime(time.Now())
	plan := &v1alpha1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "prod"}}
	plan.Spec.Cluster.Name = "prod-eu"
	plan.Status.Active = &v1alpha1.ActiveStatus{Plan: "spare", Cluster: "prod-us", Epoch: 1, Since: at, Run: "over"}
	policy := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "prod"}}
	policy.Status.Signals = []v1alpha1.SignalStatus{{Name: "api", State: v1alpha1.SignalHealthy, Since: at}, {Name: "web", State: v1alpha1.SignalUnknown, Since: at}}
	policy.Status.Outage = &v1alpha1.Outage{Run: "withdrawn", OverAt: &at, Untouched: true}
	c := managementOf(t, interceptor.Funcs{}, plan, policy)
	for noun, want := range map[string]string{"plans": "prod-eu (prod-us is active)", "policies": "1 Unknown, 1 Healthy"} {
		var out bytes.Buffer
		if err := getOf(t, noun, terminal{Out: &out, Err: &out}, c, getOptions{namespace: "fleet"}); err != nil || !strings.Contains(out.String(), want) || strings.Contains(out.String(), "withdrawn") {
			t.Errorf("get %s: %v, want %q in:\n%s", noun, err, want, out.String())
		}
	}
}

func TestGetNotifiers(t *testing.T) {
	n := &v1alpha1.Notifier{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "team"}, Spec: v1alpha1.NotifierSpec{Type: v1alpha1.ReceiverSlack}}
	n.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "the receiver answers 403"}}
	var out bytes.Buffer
	err := getOf(t, "notifiers", terminal{Out: &out}, managementOf(t, interceptor.Funcs{}, n), getOptions{namespace: "fleet"})
	if got := strings.Join(strings.Fields(out.String()), " "); err != nil || !strings.HasSuffix(got, "team Slack False <none> the receiver answers 403") {
		t.Errorf("%v:\n%s", err, out.String())
	}
}

func getOf(t *testing.T, noun string, to terminal, c client.Reader, o getOptions) error {
	t.Helper()
	kind, err := listedKindOf(noun)
	if err != nil {
		t.Fatal(err)
	}
	return getObjects(t.Context(), to, c, kind, o)
}

// TestGetFormats checks the columns of -o wide, and that -o name can be passed to kubectl.
func TestGetFormats(t *testing.T) {
	run := &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev-1"}}
	run.Spec.RequestedBy = "ana"
	for format, want := range map[string]string{"wide": "REQUESTED BY", "name": "recoveryrun/dev-1\n", "text": "SUCCEEDED", "json": `"requestedBy": "ana"`} {
		var o getOptions
		if err := o.output.Set(format); err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		if err := getOf(t, "runs", terminal{Out: &out, Err: &out}, managementOf(t, interceptor.Funcs{}, run), o); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("-o %s: %v, want %q in:\n%s", format, err, want, out.String())
		}
	}
	if err := new(getFormat).Set("csv"); exitCode(err) != exitUsage {
		t.Errorf("-o csv: %v", err)
	}
}

// TestGetWatch checks that changes are printed after the list, in the same columns.
func TestGetWatch(t *testing.T) {
	run := &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev-1", UID: "1"}}
	c := managementOf(t, interceptor.Funcs{}, run)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	change := func() { // until the watch has reported one
		for i := 0; ctx.Err() == nil; i++ {
			live := &v1alpha1.RecoveryRun{}
			if c.Get(ctx, client.ObjectKeyFromObject(run), live) == nil {
				live.Status.Phase, live.Annotations = "Waves", map[string]string{"change": strconv.Itoa(i)}
				_ = c.Update(ctx, live)
			}
		}
	}
	out := &lines{each: func(n int) {
		if n == 1 {
			go change()
		} else {
			cancel()
		}
	}}
	kind, err := listedKindOf("runs")
	if err != nil {
		t.Fatal(err)
	}
	if err := watchObjects(ctx, terminal{Out: out, Err: out}, c, kind, getOptions{namespace: "fleet"}); err != nil || !strings.Contains(out.text.String(), "Queued") || !strings.Contains(out.text.String(), "Waves") {
		t.Errorf("%v:\n%s", err, out.text.String())
	}
}

// lines calls each after every write, with the number of writes.
type lines struct {
	text strings.Builder
	n    int
	each func(int)
}

func (l *lines) Write(p []byte) (int, error) {
	l.text.Write(p)
	l.n++
	l.each(l.n)
	return len(p), nil
}
