package ui

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
	"github.com/refloat-dev/refloat/recovery/states"
)

const (
	// maxListed limits the runs in the table of a plan, maxPoints its recovery points, and maxHolds its holds.
	maxListed = 10
	maxPoints = 5
	maxHolds  = 5
)

type planDetails struct {
	status.Details
	// MorePoints is the number of recovery points that are left out.
	MorePoints int
	Savings    *status.Savings
	Row        row
	Holds      []status.Hold
	Days       []day
	Chart      *html.Chart
	Runs       []pastRun
}

type pastRun struct {
	Name, Path, By string
	Operation      v1beta1.Operation
	State          states.State
	At             time.Time
	Took           time.Duration
}

func planView(v *visit) error {
	key, err := v.key()
	if err != nil {
		return err
	}
	o, err := v.overview(key.Namespace)
	if err != nil {
		return err
	}
	c := o.Find(key.Namespace, key.Name)
	if c == nil {
		return apierrors.NewNotFound(v1beta1.GroupVersion.WithResource("recoveryplans").GroupResource(), key.Name)
	}
	details := planDetails{Details: c.Details(), Row: row{c, v.now}, Holds: c.Holds[:min(len(c.Holds), maxHolds)]}
	if more := len(details.Points) - maxPoints; more > 0 {
		details.Points, details.MorePoints = details.Points[:maxPoints], more
	}
	if details.Days, err = v.days(o, []*status.Cluster{c}); err != nil {
		return err
	}
	runs := &v1beta1.RecoveryRunList{}
	err = v.viewer.client.List(v.ctx, runs, client.InNamespace(key.Namespace), queue.OfPlan(key.Name), queue.Present())
	if err != nil && !apierrors.IsForbidden(err) { // the overview warns about that
		return err
	}
	details.Savings = status.SavingsOf(c)
	failovers, err := status.FailoversOfOthers(v.ctx, v.viewer.client, key)
	if err != nil && !apierrors.IsForbidden(err) {
		return err
	}
	runs.Items = append(runs.Items, failovers...)
	details.Runs = latest(runs.Items)
	recoveries := slices.DeleteFunc(runs.Items, func(r v1beta1.RecoveryRun) bool { return r.IsTeardown() })
	history := report.HistoryOf(recoveries, key.Name, v.now.AddDate(0, 0, 1), report.MaxHistory) // clocks can differ
	objective := 0.0
	if c.Objective != nil {
		objective = c.Objective.Seconds()
	}
	details.Chart = html.ChartOf(report.TrendOf(history), objective, v.now.Location())
	return v.show(http.StatusOK, "plan", page{
		Title:    key.Name,
		Tab:      "clusters",
		Refresh:  refreshEvery,
		Overview: o,
		Body:     details,
	})
}

// latest returns the last runs, the newest first.
func latest(runs []v1beta1.RecoveryRun) []pastRun {
	all := make([]pastRun, len(runs))
	for i := range runs {
		run := &runs[i]
		all[i] = pastRun{
			Name: run.Name, Path: runPath(run), By: requester(run), Operation: run.Spec.Operation,
			State: recovery.StateOf(run), At: run.CreationTimestamp.Time, Took: recovery.RecoveryTime(run),
		}
		if started := run.Status.StartedAt; started != nil {
			all[i].At = started.Time
		}
	}
	slices.SortFunc(all, func(a, b pastRun) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.Name, b.Name)) })
	return all[:min(len(all), maxListed)]
}

func requester(run *v1beta1.RecoveryRun) string {
	switch s := run.Spec; {
	case s.Schedule != nil:
		return "schedule " + s.Schedule.Name
	case s.Proposal != nil:
		return "policy " + s.Proposal.Name
	}
	return run.Spec.RequestedBy
}
