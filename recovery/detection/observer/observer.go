// Package observer watches one cluster from where this process runs and reports to a failover
// policy. It helps when only the network between the controller and the cluster is broken.
package observer

import (
	"context"
	"fmt"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detection"
	"github.com/refloat-dev/refloat/recovery/detection/probe"
)

// Observer watches the cluster of one policy.
type Observer struct {
	// Client accesses the management cluster. It writes one Lease.
	Client   client.Client
	Clusters probe.Clusters
	// Elsewhere gives access to the clusters of plans that name another management cluster.
	Elsewhere probe.Elsewhere
	Policy    client.ObjectKey
	// Name is the name of the observer in the policy.
	Name  string
	Clock clock.WithTicker
	// Tell is called when the observed state changes.
	Tell func(detection.Sighting)
}

type look struct {
	prober *probe.Prober

	mu    sync.Mutex
	inc   capi.Incarnation
	track detection.Track
	stop  func()
}

// Run observes and reports until the context ends. It returns an error when the policy does not
// exist or does not list the observer, because its reports would have no effect.
func (o *Observer) Run(ctx context.Context) error {
	l := &look{prober: probe.NewProber(o.Clock)}
	changed := make(chan struct{}, 1)
	defer func() { l.end() }()
	if err := o.listed(ctx); err != nil {
		return err
	}
	var last v1alpha1.SignalState
	for {
		seen, err := o.see(ctx, l, changed)
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil: // the last report expires and then counts as Unknown
			seen = detection.Sighting{Observer: o.Name, State: v1alpha1.SignalUnknown, Since: o.Clock.Now(), Message: err.Error()}
		}
		if seen.State != last {
			o.Tell(seen)
			last = seen.State
		}
		timer := o.Clock.NewTimer(detection.SightingEvery)
		select {
		case <-ctx.Done():
		case <-timer.C():
		case <-changed:
		}
		timer.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}

func (o *Observer) listed(ctx context.Context) error {
	policy := &v1alpha1.FailoverPolicy{}
	err := o.Client.Get(ctx, o.Policy, policy)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("FailoverPolicy %s not found in namespace %s", o.Policy.Name, o.Policy.Namespace)
	}
	if err != nil {
		return fmt.Errorf("read FailoverPolicy %s: %w", o.Policy, err)
	}
	for _, one := range policy.Spec.Observers {
		if one.Name == o.Name {
			return nil
		}
	}
	return fmt.Errorf("FailoverPolicy %s has no observer %s: add {name: %s} to its spec.observers", o.Policy.Name, o.Name, o.Name)
}

func (o *Observer) see(ctx context.Context, l *look, changed chan struct{}) (detection.Sighting, error) {
	ctx, cancel := context.WithTimeout(ctx, detection.SightingFresh)
	defer cancel()
	policy, plan := &v1alpha1.FailoverPolicy{}, &v1alpha1.RecoveryPlan{}
	if err := o.Client.Get(ctx, o.Policy, policy); err != nil {
		return detection.Sighting{}, fmt.Errorf("read FailoverPolicy %s: %w", o.Policy, err)
	}
	if err := o.Client.Get(ctx, client.ObjectKey{Namespace: policy.Namespace, Name: policy.Spec.PlanRef.Name}, plan); err != nil {
		return detection.Sighting{}, fmt.Errorf("read plan %s: %w", policy.Spec.PlanRef.Name, err)
	}
	clusters := o.Elsewhere.Of(plan, o.Clusters)
	obs, unreadable, err := l.prober.See(ctx, clusters, policy, plan)
	if err != nil {
		return detection.Sighting{}, err
	}
	if !obs.Exists {
		l.end()
		if unreadable == "" {
			unreadable = "the cluster does not exist"
		}
		return detection.Sighting{Observer: o.Name, State: v1alpha1.SignalUnknown, Since: o.Clock.Now(), Message: unreadable}, nil
	}
	l.begin(o, clusters, obs, changed)
	seen, pending := l.sighting(o)
	if pending { // the report of the previous process counts while it is fresh
		return seen, nil
	}
	return seen, o.write(ctx, seen, obs.UID)
}

// begin starts to probe an incarnation, unless it is already being probed.
func (l *look) begin(o *Observer, clusters probe.Clusters, seen capi.Observation, changed chan struct{}) {
	inc := seen.Incarnation
	if l.inc == inc {
		return
	}
	l.end()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	l.mu.Lock()
	l.inc, l.track = inc, detection.Track{}
	l.stop = func() { cancel(); <-done }
	l.mu.Unlock()
	asks := &probe.APIServer{
		Access:   probe.AccessTo(clusters, o.Client, seen),
		Interval: detection.DefaultInterval, Clock: o.Clock, Holder: "refloat-observer-" + o.Name,
		Report: func(r detection.Reading) {
			if l.take(r) {
				select {
				case changed <- struct{}{}:
				default:
				}
			}
		},
	}
	go func() {
		defer close(done)
		asks.Run(ctx)
	}()
}

// take stores a reading and reports whether its kind differs from the last one.
func (l *look) take(r detection.Reading) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.track
	l.track = before.Next(r)
	return before.Pending() || before.Last.Kind != r.Kind
}

func (l *look) sighting(o *Observer) (detection.Sighting, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := o.Clock.Now()
	s := l.track.Sample(o.Name, detection.Asking{Every: detection.DefaultInterval, Timeout: probe.Longest, Patience: detection.DefaultUnreachableAfter}, now)
	if s.Pending {
		s.Since, s.Message = now, "no result yet"
	}
	return detection.Sighting{Observer: o.Name, State: s.State, Since: s.Since, Message: s.Message}, s.Pending
}

func (l *look) end() {
	l.mu.Lock()
	stop := l.stop
	l.stop, l.inc = nil, capi.Incarnation{}
	l.mu.Unlock()
	if stop != nil {
		stop()
	}
}

func (o *Observer) write(ctx context.Context, seen detection.Sighting, cluster types.UID) error {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: o.Policy.Namespace, Name: detection.SightingName(o.Policy.Name, o.Name)}}
	err := o.Client.Get(ctx, client.ObjectKeyFromObject(lease), lease)
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("read Lease %s: %w", lease.Name, err)
	}
	found := err == nil
	detection.WriteSighting(lease, seen, cluster, o.Clock.Now().Truncate(time.Microsecond))
	if found {
		err = o.Client.Update(ctx, lease)
	} else {
		err = o.Client.Create(ctx, lease)
	}
	if err != nil {
		return fmt.Errorf("write Lease %s: %w", lease.Name, err)
	}
	return nil
}
