package engine

import (
	"crypto/sha256"
	"encoding/json"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/recovery/data"
)

// verdicts are about renderings, so that one that is reused is not ordered and linted again.
type verdicts struct {
	orders  *memo.Cache[sharedKey, ordered]
	reports *memo.Cache[sharedKey, *lint.Report]
}

func newVerdicts() verdicts {
	const most, perItem = 16 << 20, 500
	return verdicts{
		orders: memo.New[sharedKey]("orders", most, func(o ordered, _ bool) int { return perItem * (1 + len(o.warnings)) }),
		reports: memo.New[sharedKey]("lint", most, func(r *lint.Report, _ bool) int {
			return perItem * (1 + len(r.Findings) + len(r.Ignored))
		}),
	}
}

// keyOf returns false if the inputs cannot be encoded.
func keyOf(inputs ...any) (sharedKey, bool) {
	text, err := json.Marshal(inputs)
	return sha256.Sum256(text), err == nil
}

// ordered is what a rendering tells about the graph of its objects.
type ordered struct {
	waves    int
	warnings []string
	stuck    error
}

// order checks that the objects can be ordered. plan may be nil.
func (e *engine) order(state *gitops.Result, request RenderRequest, plan *data.Plan, release string) (ordered, error) {
	key, keep := keyOf(state.Serial, state.Digest, request.BootstrapSecretNamespaces, request.KeptSecrets)
	keep = keep && !request.Data // the plan for the data needs the graph
	if known, found := e.orders.Get(key); found && keep {
		return known, nil
	}
	options := e.OrderOptions(request.BootstrapSecretNamespaces, request.KnownKinds, state.Units)
	options.Release = release
	graph, err := order.Build(state.Objects, options)
	if err == nil && plan != nil {
		err = plan.CheckOrder(graph)
	}
	if err != nil {
		return ordered{}, err
	}
	existing := append(gitops.IDs(request.BootstrapSecrets), request.KeptSecrets...)
	o := ordered{waves: len(graph.Waves), stuck: state.Private.ScrubError(graph.Stuck(existing))}
	for _, warning := range graph.Warnings {
		o.warnings = append(o.warnings, state.Private.Scrub(warning))
	}
	if keep {
		e.orders.Add(key, o)
	}
	return o, nil
}

// Lint implements Engine. Some rules depend on the date, so a report is kept for one day. It is not kept if a finding
// about an expiry can appear or change within that day.
func (e *engine) Lint(rendered *Rendered, plan v1beta1.RecoveryPlanSpec, now time.Time) (*lint.Report, error) {
	if rendered.expanded == nil {
		return e.lint(rendered, plan, now)
	}
	day := now.UTC().Format(time.DateOnly)
	key, keep := keyOf(rendered.expanded.Serial, rendered.Digest, rendered.Cluster, rendered.ignore, rendered.served, plan, day)
	if known, found := e.reports.Get(key); found && keep {
		return known, nil
	}
	report, err := e.lint(rendered, plan, now)
	near := func(e lint.Expiry) bool { return e.At.After(now) && e.At.Sub(now) <= lint.ExpiryNotice+24*time.Hour }
	if err == nil && keep && !slices.ContainsFunc(report.Expiries, near) {
		e.reports.Add(key, report)
	}
	return report, err
}
