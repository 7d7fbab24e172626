package shard

import (
	"context"
	"strconv"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/ctrlopts"
)

var up = ctrlopts.Gauge("refloat_shard_up",
	"1 if a controller renews the Lease of the shard, otherwise 0.",
	"shard")

const (
	// lookEvery is the time between two reads of a Lease. No event shows that its holder has stopped.
	lookEvery = 2 * time.Second
	// takeover is the time that a standby gets after the Lease has expired.
	takeover = 3 * time.Second
)

// Leases tells the coordinator which shards have no controller. If it errs, a run only changes its controller.
type Leases struct {
	// Reader reads the Leases in Namespace from the API server.
	Reader    client.Reader
	Namespace string
	Role      Role
	Clock     clock.WithTicker
	// Changed is called when a shard loses its controller, or gets one.
	Changed func(context.Context)

	mu   sync.Mutex
	seen map[string]renewal
}

// renewal is the last change of a Lease. As in leader election, its age is measured on the own clock.
type renewal struct {
	version string
	at      time.Time
	down    bool
}

// Down reports whether a shard is known to have no controller.
func (l *Leases) Down(name string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.seen[name].down
}

// Start implements manager.Runnable.
func (l *Leases) Start(ctx context.Context) error {
	ticker := l.Clock.NewTicker(lookEvery)
	defer ticker.Stop()
	for {
		for n := range l.Role.Shards {
			l.look(ctx, strconv.Itoa(n))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
	}
}

func (l *Leases) look(ctx context.Context, name string) {
	bounded, cancel := context.WithTimeout(ctx, 5*lookEvery)
	defer cancel()
	lease := &coordinationv1.Lease{}
	key := client.ObjectKey{Namespace: l.Namespace, Name: Role{Name: name}.Lease()}
	if err := l.Reader.Get(bounded, key, lease); client.IgnoreNotFound(err) != nil {
		ctrl.Log.Error(err, "cannot read the Lease of a shard", "shard", name)
		return
	}
	l.mu.Lock()
	if l.seen == nil {
		l.seen = map[string]renewal{}
	}
	before := l.seen[name]
	now := before.next(lease, l.Clock.Now())
	l.seen[name] = now
	l.mu.Unlock()
	up.WithLabelValues(name).Set(ctrlopts.Flag(!now.down))
	if now.down != before.down {
		l.Changed(ctx)
	}
}

// next takes the Lease as it is now, which is empty if it does not exist.
func (r renewal) next(lease *coordinationv1.Lease, now time.Time) renewal {
	if lease.ResourceVersion != r.version {
		r.version, r.at = lease.ResourceVersion, now
	}
	lasts := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
	r.down = lease.ResourceVersion == "" || now.Sub(r.at) > lasts+takeover
	return r
}
