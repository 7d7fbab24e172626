package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// listedKind is a kind that get lists.
type listedKind struct {
	kind, plural string
	names        []string // besides plural
	list         func() client.ObjectList
	// header has the names of the columns that row returns, and wide those of -o wide.
	header, wide []string
	row          func(client.Object) (columns, wide []string)
	// rows replaces row for a kind whose columns depend on other objects of the namespace.
	rows func(ctx context.Context, c client.Reader, namespace string) (func(client.Object) (columns, wide []string), error)
	// problems prints what is wrong with a single object; nil prints nothing.
	problems func(context.Context, terminal, client.Reader, client.Object) error
	byAge    bool
}

var listedKinds = []*listedKind{
	{
		kind: "RecoveryPlan", plural: "plans", names: []string{"plan", "recoveryplan", "recoveryplans", "rplan"},
		list:   func() client.ObjectList { return &v1alpha1.RecoveryPlanList{} },
		header: []string{"NAME", "CLUSTER", "STATE", "RECOVERABLE", "LAST RUN", "RESULT", "RECOVERY TIME", "AGE"},
		wide:   []string{"PATH", "REPOSITORY"},
		rows:   planRows,
	},
	{
		kind: "RecoveryRun", plural: "runs", names: []string{"run", "recoveryrun", "recoveryruns", "rrun"},
		list:   func() client.ObjectList { return &v1alpha1.RecoveryRunList{} },
		header: []string{"NAME", "PLAN", "OPERATION", "PHASE", "SUCCEEDED", "REASON", "RECOVERY TIME", "AGE"},
		wide:   []string{"COMMIT", "REQUESTED BY"},
		row:    rowOf(runRow),
		byAge:  true,
	},
	{
		kind: "RecoverySchedule", plural: "schedules", names: []string{"schedule", "recoveryschedule", "recoveryschedules", "rsched"},
		list:   func() client.ObjectList { return &v1alpha1.RecoveryScheduleList{} },
		header: []string{"NAME", "ZONE", "READY", "PLANS", "NEXT TEARDOWN", "NEXT REBUILD", "NEXT DRILL", "LAST"},
		wide:   []string{"ZONE DATA"},
		row:    rowOf(scheduleRow), problems: sayScheduleProblems,
	},
	{
		kind: "Hold", plural: "holds", names: []string{"hold"},
		list:   func() client.ObjectList { return &v1alpha1.HoldList{} },
		header: []string{"NAME", "PLAN", "RUNS", "UNTIL", "REASON", "AGE"},
		row:    rowOf(holdRow),
	},
	{
		kind: "TeardownBudget", plural: "budgets", names: []string{"budget", "teardownbudget", "teardownbudgets", "rbudget"},
		list:   func() client.ObjectList { return &v1alpha1.TeardownBudgetList{} },
		header: []string{"NAME", "CLUSTERS", "DOWN", "MAX DOWN", "LAST HOUR", "MAX PER HOUR", "READY", "AGE"},
		row:    rowOf(budgetRow),
	},
	{
		kind: "FailoverPolicy", plural: "policies", names: []string{"policy", "failoverpolicy", "failoverpolicies", "fpol"},
		list:   func() client.ObjectList { return &v1alpha1.FailoverPolicyList{} },
		header: []string{"NAME", "PLAN", "MODE", "CLUSTER", "SIGNALS", "ARMED", "RUN"},
		row:    rowOf(policyRow),
	},
	{
		kind: "Notifier", plural: "notifiers", names: []string{"notifier"},
		list:   func() client.ObjectList { return &v1alpha1.NotifierList{} },
		header: []string{"NAME", "TYPE", "READY", "LAST SENT", "STATUS"},
		row:    rowOf(notifierRow),
	},
}

func listedKindOf(noun string) (*listedKind, error) {
	for _, k := range listedKinds {
		if noun == k.plural || slices.Contains(k.names, noun) {
			return k, nil
		}
	}
	return nil, usageError("unknown resource %q. Use: plans, runs, schedules, holds, budgets, policies, notifiers", noun)
}

func rowOf[T client.Object](row func(T) (columns, wide []string)) func(client.Object) (columns, wide []string) {
	return func(o client.Object) (columns, wide []string) {
		if typed, ok := o.(T); ok {
			return row(typed)
		}
		return nil, nil
	}
}

const none = "<none>"

func planRows(ctx context.Context, c client.Reader, namespace string) (func(client.Object) (columns, wide []string), error) {
	all, err := readOverview(ctx, c, namespace, time.Now())
	if err != nil {
		return nil, err
	}
	return rowOf(func(p *v1alpha1.RecoveryPlan) (columns, wide []string) {
		if cluster := all.Find(p.Namespace, p.Name); cluster != nil {
			return planRow(p, cluster.State)
		}
		return planRow(p, status.Unknown)
	}), nil
}

func planRow(p *v1alpha1.RecoveryPlan, state status.State) (columns, wide []string) {
	last := v1alpha1.LastRun{Name: none, Result: none, RecoveryTime: none}
	if p.Status.LastRun != nil {
		last = *p.Status.LastRun
	}
	return []string{
		p.Name, clusterOf(p), string(state),
		recoverable(p, time.Now()), last.Name, cmp.Or(string(last.Outcome), string(last.Result)), cmp.Or(recovery.WithLoss(last.RecoveryTime, last.LostWrites), none), age(p.CreationTimestamp.Time),
	}, []string{p.Spec.Cluster.Path, p.Spec.Source.URL}
}

// clusterOf returns the cluster of a plan, and the active one after a failover.
func clusterOf(p *v1alpha1.RecoveryPlan) string {
	if s := p.Status.Active; s != nil && s.Cluster != p.Spec.Cluster.Name {
		return fmt.Sprintf("%s (%s is active)", p.Spec.Cluster.Name, s.Cluster)
	}
	return p.Spec.Cluster.Name
}

func runRow(r *v1alpha1.RecoveryRun) (columns, wide []string) {
	took := none
	if d := recovery.RecoveryTime(r); d > 0 {
		took = recovery.WithLoss(text.Seconds(d), recovery.LostWrites(r.Status.Data))
	}
	succeeded, reason := "Unknown", none
	if c := meta.FindStatusCondition(r.Status.Conditions, v1alpha1.ConditionSucceeded); c != nil {
		succeeded, reason = string(c.Status), c.Reason
	}
	commit := none
	if p := r.Status.Pinned; p != nil && p.Commit != "" {
		commit = fmt.Sprintf("%.12s", p.Commit)
	}
	return []string{
		r.Name, r.Spec.PlanRef.Name, string(r.Spec.Operation), cmp.Or(string(r.Status.Phase), "Queued"), succeeded, reason, took, age(r.CreationTimestamp.Time),
	}, []string{commit, cmp.Or(r.Spec.RequestedBy, none)}
}

func holdRow(h *v1alpha1.Hold) (columns, wide []string) {
	plan, until := "<all>", none
	if h.Spec.PlanRef != nil {
		plan = h.Spec.PlanRef.Name
	}
	switch {
	case !h.InForce(time.Now()):
		until = "expired"
	case h.Spec.Until != nil:
		until = h.Spec.Until.Local().Format("2006-01-02 15:04 MST")
	}
	return []string{h.Name, plan, string(h.Spec.Runs), until, h.Spec.Reason, age(h.CreationTimestamp.Time)}, nil
}

func budgetRow(b *v1alpha1.TeardownBudget) (columns, wide []string) {
	most, hourly := none, none
	if b.Spec.MaxDown != nil {
		most = b.Spec.MaxDown.String()
	}
	if b.Spec.MaxPerHour != nil {
		hourly = strconv.Itoa(int(*b.Spec.MaxPerHour))
	}
	return []string{
		b.Name, strconv.Itoa(int(b.Status.Clusters)), strconv.Itoa(int(b.Status.Down)), most, strconv.Itoa(int(b.Status.LastHour)), hourly,
		statusOf(meta.IsStatusConditionTrue(b.Status.Conditions, v1alpha1.ConditionReady), meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ConditionReady) != nil),
		age(b.CreationTimestamp.Time),
	}, nil
}

func notifierRow(n *v1alpha1.Notifier) (columns, wide []string) {
	ready, message, sent := "Unknown", none, none
	if c := meta.FindStatusCondition(n.Status.Conditions, v1alpha1.ConditionReady); c != nil {
		ready, message = string(c.Status), c.Message
	}
	if at := n.Status.LastSentAt; at != nil {
		sent = age(at.Time)
	}
	return []string{n.Name, string(n.Spec.Type), ready, sent, message}, nil
}

func statusOf(isTrue, known bool) string {
	switch {
	case isTrue:
		return "True"
	case known:
		return "False"
	default:
		return "Unknown"
	}
}

func age(t time.Time) string { return duration.HumanDuration(time.Since(t)) }
