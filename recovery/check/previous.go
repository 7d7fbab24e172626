package check

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// PreviousCluster finds the cluster that the run has to delete, and refuses the run if it may not; nil if
// there is no such cluster.
func (c *Checker) PreviousCluster(
	ctx context.Context, run *v1beta1.RecoveryRun, plan v1beta1.RecoveryPlanSpec,
) (*v1beta1.Incarnation, error) {
	clusters, obs, err := c.Observe(ctx, recovery.ScopeOf(run), plan.Cluster.Name)
	if err != nil {
		return nil, err
	}
	deletes := recovery.IntentOf(run).Deletes()
	if deletes {
		if err := c.hasRights(ctx, clusters, run.Namespace, nil); err != nil {
			return nil, err
		}
	}
	if err := c.ownCluster(ctx, recovery.ScopeOf(run), obs); err != nil {
		return nil, err
	}
	if !obs.Exists {
		return c.remainder(ctx, clusters, obs.Incarnation)
	}
	switch {
	case deletes && plan.Teardown.Policy == v1beta1.TeardownForbidden:
		return nil, recovery.Faultf(v1beta1.ReasonTeardownForbidden,
			"the plan forbids deleting Cluster %s (spec.teardown.policy)", obs.Incarnation).
			WithRemedy("to allow the deletion, set spec.teardown.policy of the plan to Allowed or NeedsApproval")
	case deletes:
		if err := c.mayDelete(ctx, run, plan, obs); err != nil {
			return nil, err
		}
	}
	inc := &v1beta1.Incarnation{Name: obs.Name, UID: obs.UID}
	answer, err := c.identifyPrevious(ctx, clusters, run, obs)
	inc.KubeSystemUID = answer.uid
	if run.Status.Failover != nil {
		run.Status.Failover.FromAlive = answer.alive != ""
	}
	if err != nil || !deletes && !recovery.FailsOver(run) || answer.never {
		return inc, err
	}
	found := teardown.LossFound{Unreadable: answer.missing, Silent: true, Going: !obs.DeletingSince.IsZero()}
	return inc, teardown.JudgeAnswer(run, obs.Name, answer.alive, found, answer.silent)
}

// asExpected refuses a run at once if the Cluster is not the one that its request names. The gates ask the same before
// anything changes, so this check leaves errors to the next one.
func asExpected(ctx context.Context, s *Subject) []Finding {
	run := s.run
	bounded, cancel := context.WithTimeout(ctx, lookAtOld(run))
	defer cancel()
	_, obs, _ := s.Observe(bounded, s.scope(), recovery.OutgoingSide(run).Cluster)
	fault := consent.JudgeExpectation(run, obs.UID)
	if fault == nil {
		return nil
	}
	// Commands take the UID from the record if they cannot read the Cluster.
	err := s.ChangeClusterRecord(ctx, run.Namespace, obs.Name, func(record *v1beta1.ClusterRecordSpec) error {
		record.SetClusterUID(obs.UID)
		return nil
	})
	if err != nil {
		return failure(err)
	}
	return failure(fault)
}

// mayDelete refuses to delete a Cluster that is paused, or protected by another plan.
func (c *Checker) mayDelete(ctx context.Context, run *v1beta1.RecoveryRun, plan v1beta1.RecoveryPlanSpec, obs capi.Observation) error {
	if err := notPaused(obs); err != nil {
		return err
	}
	sharing, err := c.SharingPlans(ctx, run.Namespace, recovery.OutgoingSide(run).Plan, plan.Cluster.Name)
	if err != nil {
		return err
	}
	if fault := consent.JudgeSharingPlans(sharing, plan.Teardown.Policy); fault != nil {
		return fault
	}
	return nil
}

func notPaused(obs capi.Observation) error {
	if obs.Paused && obs.DeletingSince.IsZero() {
		return recovery.Faultf(v1beta1.ReasonClusterPaused,
			"Cluster %s is paused, so Cluster API does not delete it; unpause it first", obs.Incarnation)
	}
	return nil
}

// answer is how the cluster that a run has to delete answered.
type answer struct {
	// uid of the kube-system namespace, if the cluster returned it.
	uid types.UID
	// alive is how the API server answered. If it is empty, missing is what happened instead, and
	// silent for how long.
	alive, missing string
	silent         time.Duration
	// never is true if there is no kubeconfig, so it never became a cluster.
	never bool
}

// identifyPrevious refuses to delete the management cluster, and returns how the cluster answers. It
// also refuses what it cannot check, unless the Cluster never had a kubeconfig and has another
// address.
func (c *Checker) identifyPrevious(
	ctx context.Context, clusters *capi.Clusters, run *v1beta1.RecoveryRun, obs capi.Observation,
) (answer, error) {
	inc := obs.Incarnation
	if err := clusters.Workloads().RefuseHome(ctx, inc); err != nil {
		return answer{}, err
	}
	config, err := access.ConnectAnyway(ctx, clusters, obs)
	if access.LacksKubeconfig(err) {
		return answer{never: true}, c.NeverManagement(ctx, clusters, inc.Namespace, &rest.Config{Host: obs.Endpoint}, "")
	}
	if err != nil {
		return answer{}, err
	}
	a, seen, err := c.identified(ctx, clusters, config, obs.Endpoint, run)
	if err != nil {
		return answer{}, err
	}
	return a, c.NeverManagement(ctx, clusters, inc.Namespace, config, seen)
}

// identified returns how the cluster that a run has to delete answers. seen is the identity that
// answered, even if it has changed: a cluster that lost its data is as dead as a silent one. If a
// user declared it dead, the kubeconfig also has to name its endpoint, because a wrong kubeconfig
// makes a working cluster look dead.
func (c *Checker) identified(
	ctx context.Context, clusters *capi.Clusters, config *rest.Config, endpoint string, run *v1beta1.RecoveryRun,
) (a answer, seen types.UID, err error) {
	intent := recovery.IntentOf(run)
	bounded, cancel := context.WithTimeout(ctx, lookAtOld(run))
	defer cancel()
	began := c.Clock.Now()
	health, err := clusters.Workloads().Identify(bounded, config)
	changed, lost := errors.AsType[*capi.IdentityChangedError](err)
	switch {
	case err == nil:
		return answer{uid: health.KubeSystemUID, alive: "its API server answers"}, health.KubeSystemUID, nil
	case lost && intent.Dead() && (recovery.FailsOver(run) || intent.Old == recovery.FoundDead || leadsTo(config, endpoint)):
		return answer{missing: err.Error()}, changed.Got, nil
	case recovery.AsFault(err) != nil || ctx.Err() != nil:
		return answer{}, "", err
	case access.Denied(err):
		return answer{alive: err.Error()}, "", nil
	case intent.Dead():
		if err := staleAddress(ctx, clusters, config, endpoint, lookAtOld(run)); err != nil {
			return answer{}, "", err
		}
	}
	return answer{missing: err.Error(), silent: c.Work.Silence(run.UID, true, began)}, "", nil
}

// staleAddress returns a Fault if a cluster that is silent at the address of its kubeconfig answers at its
// endpoint. The certificate there must be from the same CA, so the credentials go to no other cluster.
func staleAddress(ctx context.Context, clusters *capi.Clusters, config *rest.Config, endpoint string, limit time.Duration) error {
	if endpoint == "" || leadsTo(config, endpoint) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	there := rest.CopyConfig(config)
	there.Host = "https://" + endpoint
	if _, err := clusters.Workloads().Identify(ctx, there); err != nil && !access.Denied(err) {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonWrongKubeconfig,
		"the cluster is not dead: it answers at its endpoint %s, but its kubeconfig names %s; nothing was deleted. "+
			"Correct the kubeconfig Secret, or delete it so that Cluster API recreates it",
		endpoint, config.Host)
}

// leadsTo reports whether a kubeconfig names the endpoint of a Cluster, which is host:port.
func leadsTo(config *rest.Config, endpoint string) bool {
	server, err := url.Parse(config.Host)
	return err == nil && endpoint != "" && server.Host == endpoint
}

// lost records that the management cluster of a cluster that was declared dead did not answer. The
// run does not touch that Cluster, even if it comes back.
func (s *Subject) lost(err error) {
	s.run.Status.Failover.FromManagementUID = ""
	s.Previous = &v1beta1.Incarnation{Name: recovery.OutgoingSide(s.run).Cluster}
	s.Notes = append(s.Notes, fmt.Sprintf("Cluster %s can only be fenced by a hook or manually: %v", s.Previous.Name, err))
}

// remainder finds objects of an earlier run that failed before it created a Cluster, or before all of a deleted one was gone.
func (c *Checker) remainder(ctx context.Context, clusters *capi.Clusters, inc capi.Incarnation) (*v1beta1.Incarnation, error) {
	dependents, err := c.FactsOf(inc.Namespace, inc.Name).Dependents(ctx, inc.Name)
	if err != nil {
		return nil, err
	}
	items, err := clusters.Catalog().Leftovers(ctx, inc, dependents)
	if err != nil {
		return nil, err
	}
	for _, item := range items {
		if item.Made || item.Goes() {
			return &v1beta1.Incarnation{Name: inc.Name}, nil
		}
	}
	return nil, nil
}
