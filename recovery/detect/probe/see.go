package probe

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

const (
	// seeTimeout is how long another management cluster has to answer. One that is down must not
	// delay the policies that watch other clusters.
	seeTimeout = 5 * time.Second
	// silentFor is how long a management cluster that did not answer is not asked again.
	silentFor = 5 * time.Second
	// forgetAfter is how long the record of a silent management cluster is kept without requests.
	forgetAfter = time.Hour
)

// Prober observes clusters for all policies of a process. Only one policy at a time checks whether
// a silent management cluster answers again. Otherwise its policies would use all workers, and the
// others would wait. Use NewProber to create one.
type Prober struct {
	clock clock.PassiveClock

	mu     sync.Mutex
	silent map[client.ObjectKey]silence
}

// silence is a management cluster that did not answer, by the Secret with its kubeconfig.
type silence struct {
	asked  time.Time
	asking bool
}

// NewProber returns an empty Prober.
func NewProber(c clock.PassiveClock) *Prober {
	return &Prober{clock: c, silent: map[client.ObjectKey]silence{}}
}

// See observes the cluster of a plan that a policy watches. If its management cluster is another
// one and does not answer, unreadable is the reason, and seen comes from the policy's status, because a
// region can fail with both clusters.
func (l *Prober) See(
	ctx context.Context, clusters Clusters, policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan,
) (seen capi.Observation, unreadable string, err error) {
	name, managed := plan.Spec.Cluster.Name, plan.Spec.Cluster.ManagementClusterSecretRef
	if managed == nil {
		seen, err = clusters.Observe(ctx, plan.Namespace, name)
		return seen, "", err
	}
	place := client.ObjectKey{Namespace: plan.Namespace, Name: managed.Name}
	if l.ask(place) {
		late := false
		seen, late, err = observe(ctx, clusters, plan.Namespace, name)
		silent := err != nil && (late || capi.Silent(err))
		l.recordSilence(place, silent)
		if !silent {
			return seen, "", err
		}
	}
	seen = capi.Observation{Namespace: plan.Namespace, Name: name}
	if last := policy.Status.Cluster; last != nil && last.Name == name {
		seen.Exists, seen.UID, seen.Endpoint, seen.Initialized = true, last.UID, last.Endpoint, true
	}
	return seen, fmt.Sprintf("the management cluster of Cluster %s (Secret %s) does not answer", name, managed.Name), nil
}

func observe(ctx context.Context, clusters Clusters, namespace, name string) (seen capi.Observation, late bool, err error) {
	bounded, cancel := context.WithTimeout(ctx, seeTimeout)
	defer cancel()
	seen, err = clusters.Observe(bounded, namespace, name)
	return seen, bounded.Err() != nil && ctx.Err() == nil, err
}

// ask reports whether to ask a management cluster. If it is silent, only one caller at a time asks.
func (l *Prober) ask(place client.ObjectKey) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, known := l.silent[place]
	if !known {
		return true
	}
	if s.asking && l.clock.Since(s.asked) < 2*seeTimeout || l.clock.Since(s.asked) < silentFor {
		return false
	}
	l.silent[place] = silence{asked: l.clock.Now(), asking: true}
	return true
}

func (l *Prober) recordSilence(place client.ObjectKey, silent bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.silent, place)
	if silent {
		l.silent[place] = silence{asked: l.clock.Now()}
	}
	maps.DeleteFunc(l.silent, func(_ client.ObjectKey, s silence) bool { return l.clock.Since(s.asked) > forgetAfter })
}
