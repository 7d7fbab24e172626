package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/schedules"
)

// The alerts in deploy/alerts use these metrics.
var (
	timesTotal = ctrlopts.Counter("refloat_schedule_times_total",
		"Scheduled times, by outcome.",
		"namespace", "schedule", "operation", "outcome")
	lateness = ctrlopts.Metrics.NewHistogram(prometheus.HistogramOpts{
		Name: "refloat_schedule_lateness_seconds", Help: "How late runs of schedules were created.",
		Buckets: []float64{.1, .25, .5, 1, 2.5, 5, 15, 60, 300, 1800, 7200},
	})
	wanted = ctrlopts.Gauge("refloat_schedule_plan_wanted_up",
		"1 if the schedule wants the plan's cluster up, 0 if it wants it down.",
		"namespace", "schedule", "plan")
	found = ctrlopts.Gauge("refloat_schedule_plan_up",
		"1 if the plan's cluster is up, 0 otherwise.",
		"namespace", "schedule", "plan")
	held = ctrlopts.Gauge("refloat_schedule_plan_postponed",
		"1 if a run of the plan is delayed by a hold, by the queue, by another run or because the cluster is in use.",
		"namespace", "schedule", "plan")
	next = ctrlopts.Gauge("refloat_schedule_next_timestamp_seconds",
		"Next time of the schedule.",
		"namespace", "schedule", "operation")
	savedSeconds = ctrlopts.Counter("refloat_schedule_saved_seconds_total",
		"How long clusters of the schedule were down, counted when they return.",
		"namespace", "schedule")
	savedMoney = ctrlopts.Counter("refloat_schedule_saved_money_total",
		"What that time would have cost at spec.hourlyPrice of the plans.",
		"namespace", "schedule", "currency")
)

func observeHandled(s *v1beta1.RecoverySchedule, handledTime schedules.Handled) {
	timesTotal.WithLabelValues(s.Namespace, s.Name, string(handledTime.Due.Operation), string(handledTime.Outcome)).Inc()
	if !handledTime.At.IsZero() {
		lateness.Observe(handledTime.At.Sub(handledTime.Due.Start).Seconds())
	}
}

func observeNews(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan, news schedules.News) {
	for _, t := range news.Missed {
		timesTotal.WithLabelValues(s.Namespace, s.Name, string(t.Operation), string(t.Outcome)).Inc()
	}
	// Adding 0 creates the series, so that increase() includes the first night.
	savedSeconds.WithLabelValues(s.Namespace, s.Name).Add(news.Downtime.Seconds())
	if price, currency := schedules.Price(plan); currency != "" {
		savedMoney.WithLabelValues(s.Namespace, s.Name, currency).Add(price * news.Downtime.Hours())
	}
}

func (p *planPass) observePlan() {
	seen, labels := &p.seen, []string{p.schedule.Namespace, p.schedule.Name, p.plan.Name}
	if want, ok := p.table.Holding(seen.Now, seen.Since, seen.Pace); ok {
		wanted.WithLabelValues(labels...).Set(ctrlopts.Flag(want == v1beta1.DirectionRebuild))
	} else {
		wanted.DeleteLabelValues(labels...)
	}
	found.WithLabelValues(labels...).Set(ctrlopts.Flag(seen.State == schedules.Up))
	held.WithLabelValues(labels...).Set(ctrlopts.Flag(seen.Excused()))
}

func (u upcoming) observe(s *v1beta1.RecoverySchedule) {
	for _, d := range []v1beta1.Direction{v1beta1.DirectionTeardown, v1beta1.DirectionRebuild, v1beta1.DirectionDrill} {
		if at := u[d]; at.IsZero() {
			next.DeleteLabelValues(s.Namespace, s.Name, string(d))
		} else {
			next.WithLabelValues(s.Namespace, s.Name, string(d)).Set(float64(at.Unix()))
		}
	}
}

// unobservePlan removes the metrics of a plan that is no longer selected.
func unobservePlan(schedule client.ObjectKey, plan string) {
	for _, g := range []*prometheus.GaugeVec{wanted, found, held} {
		g.DeleteLabelValues(schedule.Namespace, schedule.Name, plan)
	}
}

// unobserve removes the metrics of a schedule that was deleted, is invalid or is suspended. The
// last values would be wrong.
func unobserve(namespace, name string) {
	labels := prometheus.Labels{"namespace": namespace, "schedule": name}
	for _, g := range []*prometheus.GaugeVec{wanted, found, held, next} {
		g.DeletePartialMatch(labels)
	}
}
