// Package runmetrics exports metrics about runs. It reads them from the cache for each scrape, so no
// series outlives its run.
package runmetrics

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// readTimeout limits how long a scrape waits for the cache.
const readTimeout = 5 * time.Second

var awaitingApproval = prometheus.NewDesc("refloat_run_awaiting_approval",
	"1 while a run waits for approval. The label policy names the FailoverPolicy that proposed it, if any.",
	[]string{"namespace", "plan", "run", "policy"}, nil)

var lostWrites = prometheus.NewDesc("refloat_plan_lost_writes_seconds",
	"The time whose writes the last successful rebuild, drill or failover lost, for the worst volume. "+
		"+Inf if unknown. Absent if it restored no data.",
	[]string{"namespace", "plan", "operation"}, nil)

// Collector collects the metrics of runs.
type Collector struct{ cache client.Reader }

// New returns a Collector for a cache with the indexes of queue.Index.
func New(cache client.Reader) *Collector { return &Collector{cache} }

// Start exports the metrics until the context ends. A manager calls it only on the leader.
func (c *Collector) Start(ctx context.Context) error {
	if err := metrics.Registry.Register(c); err != nil {
		return fmt.Errorf("register the metrics of runs: %w", err)
	}
	defer metrics.Registry.Unregister(c)
	<-ctx.Done()
	return nil
}

// Describe implements prometheus.Collector.
func (*Collector) Describe(to chan<- *prometheus.Desc) {
	to <- awaitingApproval
	to <- lostWrites
}

// Collect implements prometheus.Collector.
func (c *Collector) Collect(to chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), readTimeout)
	defer cancel()
	c.collectLoss(ctx, to)
	runs := &v1beta1.RecoveryRunList{}
	if err := c.cache.List(ctx, runs, queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
		to <- prometheus.NewInvalidMetric(awaitingApproval, err)
		return
	}
	for i := range runs.Items {
		run, policy := &runs.Items[i], ""
		if recovery.AwaitedDigest(run) == "" {
			continue
		}
		if run.Spec.Proposal != nil {
			policy = run.Spec.Proposal.Name
		}
		to <- prometheus.MustNewConstMetric(awaitingApproval, prometheus.GaugeValue, 1, run.Namespace, run.Spec.PlanRef.Name, run.Name, policy)
	}
}

func (c *Collector) collectLoss(ctx context.Context, to chan<- prometheus.Metric) {
	plans := &v1beta1.RecoveryPlanList{}
	if err := c.cache.List(ctx, plans, client.UnsafeDisableDeepCopy); err != nil {
		to <- prometheus.NewInvalidMetric(lostWrites, err)
		return
	}
	for i := range plans.Items {
		plan, seconds := &plans.Items[i], math.Inf(1) // an alert on any limit also fires for an unknown loss
		last := plan.Status.LastProof()
		if last == nil || !last.Restored {
			continue
		}
		if last.LostWrites != nil {
			seconds = last.LostWrites.Seconds()
		}
		to <- prometheus.MustNewConstMetric(lostWrites, prometheus.GaugeValue, seconds, plan.Namespace, plan.Name, string(last.Operation))
	}
}
