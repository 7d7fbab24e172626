package observe

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
)

const (
	// reviveLook limits the check whether an old cluster is alive again. It is most likely dead,
	// and other runs wait for the worker.
	reviveLook = 5 * time.Second
	// reviveGap is the maximum time between two answers for the cluster to count as alive
	// throughout.
	reviveGap = 20 * time.Second
	// alive is the time for which an old cluster that could not be fenced has answered.
	alive work.Timer = "alive"
)

// revived checks whether the old cluster of a failover is alive again, right before the next
// attempt to stop it. Only then is the result used, and checking a silent cluster takes long.
func (r *Observer) revived(ctx context.Context, o *recovery.Observation) {
	if !failover.MayRevive(o.Run) {
		return
	}
	whole := o.Revived.Why != ""
	if !whole && failover.FenceAttempt(*o) == recovery.WorkNone {
		bounded, cancel := context.WithTimeout(ctx, reviveLook)
		defer cancel()
		o.Revived.Why, whole = r.oldSide(bounded, o.Run)
	}
	if !whole {
		r.Work.Reset(o.Run.UID, alive)
		return
	}
	o.Revived.Since, _ = r.Work.Streak(o.Run.UID, alive, o.Now, o.Now, reviveGap)
}

// oldSide returns how the old cluster of a failover answers. If its management cluster did not
// answer at the start, the cluster is not pinned: it is read but never touched.
func (r *Observer) oldSide(ctx context.Context, run *v1beta1.RecoveryRun) (why string, whole bool) {
	previous, nodes := run.Status.Previous, recovery.MinReadyNodes(run.Status.Pinned.FromPlan)
	old := recovery.ScopeOf(run).Old
	named, pinned := old.Spec.Cluster.ManagementClusterSecretRef, old.ManagementUID
	clusters, _, err := r.Managements.Find(ctx, management.Place{Namespace: run.Namespace, Named: named, UID: pinned})
	if err != nil {
		return "", false
	}
	inc := access.Incarnation(run.Namespace, previous)
	if inc.UID == "" {
		obs, err := clusters.Observe(ctx, run.Namespace, previous.Name)
		if err != nil || !obs.Exists {
			return "", false
		}
		inc = obs.Incarnation
	}
	return r.answersWith(ctx, clusters, inc, nodes)
}

// outage checks whether the outage that caused a run is over, before the run deletes anything.
func (r *Observer) outage(ctx context.Context, o *recovery.Observation, phase v1beta1.Phase) error {
	intent := recovery.IntentOf(o.Run)
	if proposal := o.Run.Spec.Proposal; proposal != nil {
		policy, err := access.Optional[v1beta1.FailoverPolicy](ctx, r.Reader, "FailoverPolicy", o.Run.Namespace, proposal.Name)
		if err != nil {
			return err
		}
		o.OutageOver = consent.OutageOver(&o.Run.Spec, policy)
		if recovery.Deletes(phase) && o.OutageOver == "" && !consent.Leaves(o.Run) && intent.Dead() {
			o.OutageOver = r.answers(ctx, o.Run)
		}
		o.Revived.Why = failover.SeenAlive(&o.Run.Spec, policy)
	} else if intent.Old == recovery.DeadIfSilent && !recovery.FenceBegan(o.Run) && recovery.Deletes(phase) {
		bounded, cancel := context.WithTimeout(ctx, reviveLook)
		defer cancel()
		o.OutageOver = r.answers(bounded, o.Run)
	}
	r.revived(ctx, o)
	return nil
}

// answers returns how a cluster answers that is about to be deleted as dead; empty if it does not.
// It asks again because this process may have been frozen since the last check.
func (r *Observer) answers(ctx context.Context, run *v1beta1.RecoveryRun) string {
	previous := run.Status.Previous
	if !previous.HasCluster() {
		return ""
	}
	clusters, obs, err := r.Observe(ctx, recovery.ScopeOf(run), previous.Name)
	if err != nil || obs.UID != previous.UID {
		return ""
	}
	config, err := access.ConnectAnyway(ctx, clusters, obs)
	if err != nil {
		return ""
	}
	// An API server that reports itself as not ready may still have users, so it only has to
	// identify itself.
	_, err = clusters.Workloads().Identify(ctx, config)
	return describeAnswer(err)
}

// describeAnswer returns how an API server answered, given the error of a request; empty if the cluster that
// was declared dead does not answer.
func describeAnswer(err error) string {
	switch {
	case err == nil:
		return "its API server answers"
	case access.Denied(err):
		return "its API server answers, but rejects the credentials of its kubeconfig"
	}
	return "" // also if it lost its data and answers as another cluster
}

// answersWith returns how a cluster answers, and whether it has enough Ready nodes. why is empty if
// it does not answer, or answers as another cluster.
func (r *Observer) answersWith(ctx context.Context, clusters *capi.Clusters, inc capi.Incarnation, nodes int) (why string, whole bool) {
	config, err := clusters.Workloads().Connect(ctx, inc)
	if err != nil {
		return "", false
	}
	health, err := clusters.Workloads().Probe(ctx, config, nodes)
	if err != nil {
		return describeAnswer(err), false
	}
	if health.ReadyNodes < nodes {
		return fmt.Sprintf("its API server answers, with %d of %d nodes Ready", health.ReadyNodes, nodes), false
	}
	return describeAnswer(nil), true
}
