// Package rebuild decides the phases of a new cluster, from Provision to Verify. OnTarget checks that the Cluster is
// still the one that the run created. It is pure. Package rebuilder carries the decisions out.
package rebuild

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
)

const (
	// JobApply applies the waves, and restores the data.
	JobApply recovery.Job = "Apply"
	// JobVerify compares the cluster with the manifests.
	JobVerify recovery.Job = "Verify"
	// JobAsBefore compares a verified cluster with the one that ran before.
	JobAsBefore recovery.Job = "RunsAsBefore"
)

// Provision creates the Cluster and waits for its control plane.
func Provision(o recovery.Observation) recovery.Decision {
	if o.Run.Status.Target.UID == "" {
		return recovery.WithManifests(o, func() recovery.Decision { return recovery.Decision{Action: recovery.Create} })
	}
	if ok, why := o.Cluster.Reachable(); !ok {
		return OnTarget(o, awaitCluster(o, why))
	}
	return OnTarget(o, recovery.Decision{Action: recovery.Advance, Message: fmt.Sprintf("Cluster %s has a control plane", o.Cluster.Name)})
}

// TroubleEvery is how often a run that waits for a new cluster looks for errors of the provider, whose objects it
// does not watch.
const TroubleEvery = 30 * time.Second

// awaitCluster waits for Cluster API to work on the Cluster.
func awaitCluster(o recovery.Observation, what string) recovery.Decision {
	d := recovery.Decision{Action: recovery.Wait, Waiting: what, Again: cmp.Or(forSecret(o), TroubleEvery)}
	if o.Cluster.Trouble != "" {
		d.Waiting += "; " + o.Cluster.Trouble
	}
	if o.Cluster.Paused {
		d.Reason = v1beta1.ReasonClusterPaused
	}
	return d
}

// forSecret returns when to check again for the kubeconfig, because its Secret is not watched. All
// other changes show on the Cluster.
func forSecret(o recovery.Observation) time.Duration {
	if o.Cluster.Initialized && !o.Cluster.Kubeconfig {
		return recovery.LookAgain
	}
	return 0
}

// OnTarget returns a decision if the pinned Cluster still exists and is not being deleted. Otherwise it fails the run.
func OnTarget(o recovery.Observation, d recovery.Decision) recovery.Decision {
	target := o.Run.Status.Target
	switch {
	case !o.Cluster.Exists:
		return recovery.Failedf(o, v1beta1.ReasonClusterDeleted,
			"Cluster %s/%s was deleted during the run by a user or another tool", o.Run.Namespace, target.Name)
	case o.Cluster.UID != target.UID:
		return recovery.Failed(o, recovery.IdentityChanged(o, target))
	case !o.Cluster.DeletingSince.IsZero():
		return recovery.Failedf(o, v1beta1.ReasonClusterDeleted,
			"Cluster %s/%s is being deleted by a user or another tool", o.Run.Namespace, target.Name)
	}
	return d
}

// Secrets writes the Secrets that Git cannot contain. Kept ones must fit the manifests.
func Secrets(o recovery.Observation) recovery.Decision {
	write := func() recovery.Decision { return recovery.Decision{Action: recovery.WriteBootstrapSecrets} }
	if len(o.Run.Status.Pinned.Plan.KeptSecrets) == 0 {
		return write()
	}
	return recovery.WithManifests(o, write)
}

// Bootstrap waits until the API server answers and enough nodes are Ready, and then announces the cluster.
func Bootstrap(o recovery.Observation) recovery.Decision {
	target, health := o.Run.Status.Target, o.Cluster.Health
	want := recovery.MinReadyNodes(o.Run.Status.Pinned.Plan)
	switch {
	case health == nil && o.Cluster.HealthErr != nil:
		if fault := recovery.AsFault(o.Cluster.HealthErr); fault != nil {
			return recovery.Failed(o, fault)
		}
		waiting := fmt.Sprintf("the API server of %s (%v)", target.Name, o.Cluster.HealthErr)
		return recovery.Decision{Action: recovery.Wait, Waiting: waiting, Again: lookSoon(o)}
	case health == nil:
		return recovery.Decision{Action: recovery.Wait, Waiting: fmt.Sprintf("the API server of %s", target.Name), Again: lookSoon(o)}
	case target.KubeSystemUID == "":
		return recovery.Decision{Action: recovery.PinSystem}
	case health.KubeSystemUID != target.KubeSystemUID:
		return recovery.Failedf(o, v1beta1.ReasonIdentityChanged,
			"the kubeconfig of Cluster %s/%s connects to a different cluster than before (kube-system UID %s, not %s)",
			o.Run.Namespace, target.Name, health.KubeSystemUID, target.KubeSystemUID)
	case health.ReadyNodes < want:
		return awaitNodes(o, want)
	}
	if d := hub.Announce(o); d != nil {
		return *d
	}
	return recovery.Decision{Action: recovery.Advance, Message: "the API server answers, " + nodesReady(health.ReadyNodes)}
}

func nodesReady(n int) string {
	if n == 1 {
		return "1 node is Ready"
	}
	return fmt.Sprintf("%d nodes are Ready", n)
}

// nodesHintAfter is how long nodes may take before the message names a common cause.
const nodesHintAfter = time.Minute

func awaitNodes(o recovery.Observation, want int) recovery.Decision {
	d := recovery.Decision{Action: recovery.Wait, Again: lookSoon(o)}
	d.Waiting = fmt.Sprintf("%s of %s to be Ready, %d are", text.Count(want, "node"), o.Run.Status.Target.Name, o.Cluster.Health.ReadyNodes)
	if why := o.Cluster.Health.NotReady; why != "" {
		d.Waiting += "; " + why
	}
	if o.Now.Sub(recovery.Current(o.Run).StartedAt.Time) > nodesHintAfter {
		d.Reason = v1beta1.ReasonNodesLate
		d.Waiting += "; if the pod network is installed from Git, set spec.cluster.ready.minReadyNodes of the plan to 0"
	}
	return d
}

// lookSoon returns when to check a new cluster again. It checks often at first, because what is
// missing then mostly takes a moment.
func lookSoon(o recovery.Observation) time.Duration {
	return min(max(o.Now.Sub(recovery.Current(o.Run).StartedAt.Time)/8, recovery.LookAgain/10), recovery.LookAgain)
}

// Waves applies the workloads.
func Waves(o recovery.Observation) recovery.Decision {
	if o.Jobs[JobApply].State == recovery.WorkNone {
		return recovery.WithManifests(o, JobApply.Start)
	}
	return JobApply.Await(o, "the manifests to be applied")
}

// markTimeout is how long a verified run tries, at least once, to set the condition on the
// Cluster. The cluster is recovered either way.
const markTimeout = time.Minute

// Verification compares the cluster with the manifests and marks the Cluster as applied.
func Verification(o recovery.Observation) recovery.Decision {
	if o.Run.Status.RecoveredAt != nil {
		if meta.IsStatusConditionTrue(o.Cluster.Conditions, v1beta1.ConditionGitStateApplied) {
			return afterRecount(o, recovery.Verdict(o.Run))
		}
		if o.Run.Status.Waiting != nil && !o.Now.Before(o.Run.Status.RecoveredAt.Add(markTimeout)) {
			return afterRecount(o, fmt.Sprintf("%s; the condition %s could not be set on Cluster %s",
				recovery.Verdict(o.Run), v1beta1.ConditionGitStateApplied, o.Run.Status.Target.Name))
		}
		return recovery.Decision{Action: recovery.MarkApplied}
	}
	if o.Jobs[JobVerify].State == recovery.WorkNone {
		// Manifests can be applied before all nodes exist, but a cluster is not recovered until
		// Cluster API calls it available.
		if ok, why := o.Cluster.Available(); !ok {
			return awaitCluster(o, why)
		}
		return recovery.WithManifests(o, JobVerify.Start)
	}
	return JobVerify.Await(o, "the comparison of the cluster with Git")
}

// afterRecount ends the verification when the cluster was compared with the old one. A failover does that at its end, because
// users wait for the switch. So does a run with hubs, because they deliver their workloads only after the registration.
func afterRecount(o recovery.Observation, message string) recovery.Decision {
	later := recovery.FailsOver(o.Run) || recovery.Registers(o.Run) && o.Run.Spec.Operation != v1beta1.OperationDrill
	if RecountDue(o) && !later {
		return Recount(o)
	}
	return recovery.Decision{Action: recovery.Advance, Message: message}
}

// RecountDue reports whether a run has yet to compare its verified cluster with the one that ran before.
func RecountDue(o recovery.Observation) bool {
	s := o.Run.Status
	return o.HasStore && s.RecoveredAt != nil && s.Failure == nil && !JobAsBefore.Done(o.Run)
}

// Recount makes that comparison.
func Recount(o recovery.Observation) recovery.Decision {
	return JobAsBefore.Await(o, "the comparison with the cluster that ran before")
}
