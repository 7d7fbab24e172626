package periodic

import (
	"context"
	"maps"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// news lets the plans of one repository share one request to Git for each interval. A check accepts the answer
// that a plan with the same source got since its own last one. No verdict gets older for that: when a check finds a
// new commit, all plans with the same source are checked at once.
type news struct {
	// plans is the cache; nil without a manager. trigger starts a check.
	plans   client.Reader
	trigger ctrlopts.Trigger

	mu    sync.Mutex
	known map[client.ObjectKey]planNews
	// asked has the latest result of since for each source.
	asked map[sourceIn]time.Time
}

type sourceIn struct {
	verdict.Source
	namespace string
}

type planNews struct {
	// changed is when something last asked for a check of the plan.
	changed time.Time
	// commit is the one that this process last found for the source of the plan. moved is true until the plan was
	// checked after that.
	commit string
	moved  bool
}

func (n *news) edit(plan client.ObjectKey, change func(*planNews)) planNews {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.known == nil {
		n.known = map[client.ObjectKey]planNews{}
	}
	known := n.known[plan]
	change(&known)
	n.known[plan] = known
	return known
}

func (n *news) changed(plan client.ObjectKey, at time.Time) {
	n.edit(plan, func(p *planNews) { p.changed = at })
}

func (n *news) forget(plan client.ObjectKey) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.known, plan)
}

// since returns the time after which an answer of the Git server counts for a check that begins now.
func (n *news) since(plan *v1beta1.RecoveryPlan, now time.Time) time.Time {
	since := n.edit(client.ObjectKeyFromObject(plan), func(p *planNews) { p.moved = false }).changed
	source := sourceIn{verdict.SourceOf(plan), plan.Namespace}
	n.mu.Lock()
	defer n.mu.Unlock()
	if last := plan.Status.Check; last != nil && last.CheckedAt != nil {
		// The status has whole seconds, and the last check may have asked in that second.
		if after := last.CheckedAt.Add(time.Second); after.After(since) && !verdict.Requested(plan) {
			if since = n.asked[source]; since.Before(after) || since.After(now) {
				since = now
			}
		}
	}
	if n.asked == nil {
		n.asked = map[sourceIn]time.Time{}
	}
	if since.After(n.asked[source]) {
		maps.DeleteFunc(n.asked, func(_ sourceIn, at time.Time) bool { return now.Sub(at).Abs() > 24*time.Hour })
		n.asked[source] = since
	}
	return since
}

// outdated reports whether another plan has found a new commit for this one.
func (n *news) outdated(plan *v1beta1.RecoveryPlan) bool {
	return n.edit(client.ObjectKeyFromObject(plan), func(*planNews) {}).moved
}

// found takes the commit of a check. If it is news, it wakes the other plans with the same source.
func (n *news) found(ctx context.Context, plan *v1beta1.RecoveryPlan, commit string) {
	if commit == "" || !n.learn(plan, commit, false) || n.plans == nil {
		return
	}
	all := &v1beta1.RecoveryPlanList{}
	ctrlopts.ListCached(ctx, n.plans, all, client.InNamespace(plan.Namespace))
	for i := range all.Items {
		other := &all.Items[i]
		last := other.Status.Check
		stale := last != nil && last.Commit != commit
		if verdict.SourceOf(other) == verdict.SourceOf(plan) && n.learn(other, commit, stale) && stale {
			n.trigger.Wake(client.ObjectKeyFromObject(other))
		}
	}
}

// learn stores the commit of a plan, and reports whether it was another one.
func (n *news) learn(plan *v1beta1.RecoveryPlan, commit string, stale bool) (isNews bool) {
	n.edit(client.ObjectKeyFromObject(plan), func(p *planNews) {
		if isNews = p.commit != commit; isNews {
			p.commit, p.moved = commit, stale
		}
	})
	return isNews
}
