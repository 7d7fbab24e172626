package detect_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// dead returns the observation at second now of a cluster that has refused connections since second
// 0.
func dead(now int) detect.Observation {
	return detect.Observation{
		Now: at(now), Policy: &v1beta1.FailoverPolicy{Spec: v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverPropose}},
		Cluster: "uid", From: at(-1000), Samples: []detect.Sample{sample(v1beta1.SignalFailing, 0)},
	}
}

func alive(now, since int) detect.Observation {
	o := dead(now)
	o.Samples = []detect.Sample{sample(v1beta1.SignalHealthy, since)}
	return o
}

func outage(o detect.Observation, attempts int32) detect.Observation {
	o.Policy.Status.Outages = []v1beta1.Outage{{ClusterUID: "uid", Since: metav1.NewMicroTime(at(0)), ConfirmedAt: metav1.NewMicroTime(at(12)), Attempts: attempts}}
	return o
}

func requestedAt(o detect.Observation, second int, run detect.Run) detect.Observation {
	last := metav1.NewMicroTime(at(second))
	o.Policy.Status.LastRequestedAt, o.Run = &last, &run
	return o
}

// before adds an earlier outage that is over.
func before(o detect.Observation, untouched bool) detect.Observation {
	o = outage(o, 1)
	over := metav1.NewMicroTime(at(60))
	o.Policy.Status.LastOutage().OverAt, o.Policy.Status.LastOutage().Untouched = &over, untouched
	o.Policy.Status.LastOutage().ResolvedAt = &over
	return o
}

func with(o detect.Observation, change func(*detect.Observation)) detect.Observation {
	change(&o)
	return o
}

func TestDecide(t *testing.T) {
	untouched, working := detect.Run{Name: "r", Untouched: true}, detect.Run{Name: "r"}
	proposed := detect.Run{Name: "r", Untouched: true, AwaitsApproval: true}
	failed, succeeded := detect.Run{Name: "r", Finished: true}, detect.Run{Name: "r", Finished: true, Succeeded: true}
	for name, c := range map[string]struct {
		o      detect.Observation
		want   detect.Action
		armed  string // reason
		health metav1.ConditionStatus
		again  int // second; 0 for never
	}{
		"alive":                {alive(100, 0), detect.Rest, "Watching", metav1.ConditionTrue, 0},
		"dead, not for long":   {dead(11), detect.Rest, "Watching", metav1.ConditionUnknown, 12},
		"dead for long enough": {dead(12), detect.Confirm, "Watching", metav1.ConditionUnknown, 0},
		"as the policy says": {with(dead(3), func(o *detect.Observation) {
			o.Policy.Spec.Unhealthy.For = &v1beta1.Duration{Duration: 3 * time.Second}
		}), detect.Confirm, "Watching", metav1.ConditionUnknown, 0},
		"counts from the planned downtime":    {with(dead(100), func(o *detect.Observation) { o.UpFrom = at(95) }), detect.Rest, "Watching", metav1.ConditionUnknown, 107},
		"a barrier":                           {with(dead(100), func(o *detect.Observation) { o.Barrier = detect.Barrier{Reason: "Held", Message: "m"} }), detect.Confirm, "Held", metav1.ConditionUnknown, 0},
		"the breaker":                         {with(dead(100), func(o *detect.Observation) { o.Breaker.Since = at(50) }), detect.Confirm, "BreakerOpen", metav1.ConditionUnknown, 105},
		"suspended":                           {with(dead(100), func(o *detect.Observation) { o.Policy.Spec.Suspend = true }), detect.Rest, "Suspended", metav1.ConditionUnknown, 0},
		"planned downtime":                    {with(dead(100), func(o *detect.Observation) { o.Planned = true }), detect.Rest, "Watching", metav1.ConditionUnknown, 0},
		"the Cluster vanished":                {with(dead(100), func(o *detect.Observation) { o.Cluster, o.Vanished = "", "uid" }), detect.Confirm, "NoCluster", metav1.ConditionUnknown, 0},
		"no cluster":                          {with(dead(100), func(o *detect.Observation) { o.Cluster = "" }), detect.Rest, "NoCluster", metav1.ConditionUnknown, 0},
		"no plan":                             {with(dead(100), func(o *detect.Observation) { o.Problem, o.ProblemReason = "none", "PlanNotFound" }), detect.Rest, "PlanNotFound", metav1.ConditionUnknown, 0},
		"all signals unknown":                 {with(dead(100), func(o *detect.Observation) { o.Samples = []detect.Sample{sample(v1beta1.SignalUnknown, 0)} }), detect.Rest, "Watching", metav1.ConditionUnknown, 0},
		"cooling down, confirmed":             {requestedAt(dead(100), 50, failed), detect.Confirm, "RateLimited", metav1.ConditionUnknown, 0},
		"cooling down, its run did nothing":   {requestedAt(before(dead(200), true), 50, detect.Run{}), detect.Confirm, "RateLimited", metav1.ConditionUnknown, 0},
		"cooled down, its run did nothing":    {requestedAt(before(dead(350), true), 50, detect.Run{}), detect.Confirm, "Watching", metav1.ConditionUnknown, 0},
		"cooling down, its run did something": {requestedAt(before(dead(350), false), 50, detect.Run{}), detect.Confirm, "RateLimited", metav1.ConditionUnknown, 0},
		"an outage starts a run":              {outage(dead(12), 0), detect.Request, "Watching", metav1.ConditionFalse, 0},
		"an outage behind a barrier": {with(outage(dead(12), 0), func(o *detect.Observation) { o.Barrier = detect.Barrier{Reason: "RunInProgress"} }),
			detect.Rest, "RunInProgress", metav1.ConditionFalse, 0},
		"the breaker opens, and another run waits": {with(requestedAt(outage(dead(20), 1), 12, untouched), func(o *detect.Observation) {
			o.Barrier = detect.Barrier{Reason: "RunInProgress"}
			o.Breaker.Since = at(15)
		}), detect.Rest, "BreakerOpen", metav1.ConditionFalse, 22},
		"an outage behind the breaker":       {with(outage(dead(12), 0), func(o *detect.Observation) { o.Breaker.Since = at(1) }), detect.Rest, "BreakerOpen", metav1.ConditionFalse, 17},
		"the run waits":                      {requestedAt(outage(dead(20), 1), 12, untouched), detect.Rest, "RunInProgress", metav1.ConditionFalse, 22},
		"the proposal waits":                 {requestedAt(outage(dead(20), 1), 12, proposed), detect.Rest, "ApprovalRequired", metav1.ConditionFalse, 22},
		"the last proposal waits for hours":  {requestedAt(outage(dead(9999), 2), 12, proposed), detect.Rest, "ApprovalRequired", metav1.ConditionFalse, 10001},
		"the run works":                      {requestedAt(outage(dead(20), 1), 12, working), detect.Rest, "RunInProgress", metav1.ConditionFalse, 22},
		"it failed; not again at once":       {requestedAt(outage(dead(3611), 1), 12, failed), detect.Rest, "RateLimited", metav1.ConditionFalse, 3612},
		"it failed; again":                   {requestedAt(outage(dead(3612), 1), 12, failed), detect.Request, "Watching", metav1.ConditionFalse, 0},
		"attempts are used up":               {requestedAt(outage(dead(9999), 2), 12, failed), detect.Rest, "RateLimited", metav1.ConditionFalse, 0},
		"it succeeded, and yet":              {requestedAt(outage(dead(9999), 1), 12, succeeded), detect.Rest, "Watching", metav1.ConditionFalse, 0},
		"alive again, not for long":          {requestedAt(outage(alive(59, 30), 1), 12, untouched), detect.Rest, "RunInProgress", metav1.ConditionFalse, 60},
		"alive again: withdraw":              {requestedAt(outage(alive(60, 30), 1), 12, untouched), detect.Withdraw, "", metav1.ConditionFalse, 0},
		"withdrawn: over":                    {requestedAt(outage(alive(60, 30), 1), 12, detect.Run{Untouched: true, Cancelled: true}), detect.End, "", metav1.ConditionFalse, 0},
		"alive again, no run started":        {outage(alive(60, 30), 0), detect.End, "", metav1.ConditionFalse, 0},
		"alive again, the run has started":   {requestedAt(outage(alive(60, 30), 1), 12, working), detect.End, "", metav1.ConditionFalse, 0},
		"not dead, not alive: no run":        {with(outage(dead(60), 0), func(o *detect.Observation) { o.Samples = []detect.Sample{sample(v1beta1.SignalSilent, 50)} }), detect.Rest, "Watching", metav1.ConditionFalse, 0},
		"a barrier that went a moment ago":   {with(outage(dead(100), 0), func(o *detect.Observation) { o.From = at(95) }), detect.Rest, "Watching", metav1.ConditionFalse, 107},
		"a breaker that closed a moment ago": {with(outage(dead(100), 0), func(o *detect.Observation) { o.Breaker.Thawed = at(95) }), detect.Rest, "Watching", metav1.ConditionFalse, 107},
		"a barrier that ends by itself": {with(dead(100), func(o *detect.Observation) {
			o.Barrier = detect.Barrier{Reason: "Held", Message: "m", Until: at(200)}
		}), detect.Confirm, "Held", metav1.ConditionUnknown, 200},
		"the run was cancelled":             {requestedAt(outage(dead(9999), 1), 12, detect.Run{Name: "r", Finished: true, Cancelled: true}), detect.Rest, "CalledOff", metav1.ConditionFalse, 0},
		"the run was deleted":               {requestedAt(outage(dead(9999), 1), 12, *detect.Recall(&v1beta1.Outage{Run: "r"})), detect.Rest, "CalledOff", metav1.ConditionFalse, 0},
		"suspended with an open proposal":   {with(requestedAt(outage(dead(20), 1), 12, untouched), func(o *detect.Observation) { o.Policy.Spec.Suspend = true }), detect.Withdraw, "", metav1.ConditionUnknown, 0},
		"a problem with an open proposal":   {with(requestedAt(outage(dead(20), 1), 12, untouched), func(o *detect.Observation) { o.Problem, o.ProblemReason = "none", "PlanNotFound" }), detect.Withdraw, "", metav1.ConditionUnknown, 0},
		"the cluster was replaced":          {with(outage(dead(60), 1), func(o *detect.Observation) { o.Cluster = "other" }), detect.End, "", metav1.ConditionFalse, 0},
		"unknown whether it exists, outage": {with(outage(dead(60), 1), func(o *detect.Observation) { o.Cluster, o.Samples, o.Unreadable = "", nil, "silent" }), detect.Rest, "ManagementSilent", metav1.ConditionUnknown, 0},
		"unknown whether it exists":         {with(dead(60), func(o *detect.Observation) { o.Cluster, o.Samples, o.Unreadable = "", nil, "silent" }), detect.Rest, "ManagementSilent", metav1.ConditionUnknown, 0},
		"the cluster was deleted":           {with(outage(dead(60), 1), func(o *detect.Observation) { o.Cluster = "" }), detect.End, "", metav1.ConditionUnknown, 0},
	} {
		t.Run(name, func(t *testing.T) {
			d := detect.Decide(c.o)
			if d.Action != c.want || d.Armed.Reason != c.armed || d.Healthy.Status != c.health {
				t.Errorf("%s, armed %s, healthy %s; want %s, %s, %s", d.Action, d.Armed.Reason, d.Healthy.Status, c.want, c.armed, c.health)
			}
			// A cooldown ends by itself. Attempts that are used up need a user.
			if c.armed == v1beta1.ReasonRateLimited && strings.Contains(d.Armed.Message, "spec.maxAttempts") != (name == "attempts are used up") {
				t.Errorf("it is not armed because %s", d.Armed.Message)
			}
			if c.again == 0 != d.Again.IsZero() && d.Action == detect.Rest || c.again != 0 && !d.Again.Equal(at(c.again)) {
				t.Errorf("again at %s, want second %d", d.Again, c.again)
			}
			if d.Action != detect.Rest && d.Message == "" {
				t.Error("it does not say why")
			}
			if d.Healthy.Reason == "" || d.Armed.Type != "" && d.Armed.Reason == "" {
				t.Errorf("conditions without reason: %+v %+v", d.Healthy, d.Armed)
			}
		})
	}
}

func TestRunNames(t *testing.T) {
	names := map[string]bool{}
	for _, plan := range []string{"a", strings.Repeat("long-", 60)} {
		for _, policy := range []string{"p", "q"} {
			for attempt := range int32(3) {
				name := detect.RunName("uid-"+"x", "c", plan+policy, t0, attempt)
				if names[name] || len(name) > 253 {
					t.Errorf("%q comes twice or is too long", name)
				}
				names[name] = true
			}
		}
	}
	if name := detect.RunName("p", "c", "a", t0, 1); !strings.HasPrefix(name, "a-outage-20261129t030000-") {
		t.Errorf("the name is %s", name)
	}
}
