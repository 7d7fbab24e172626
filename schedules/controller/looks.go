package controller

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	looksAtOnce = 16
	lookTimeout = 20 * time.Second
	// lookLasts is how long a result is valid.
	lookLasts = time.Minute
)

// errLooking postpones the work on a plan until its cluster was checked.
var errLooking = errors.New("the check whether the cluster is in use has not finished")

// looks checks in the background whether clusters are in use. A check that hangs only delays the
// teardown of its own cluster.
type looks struct {
	look  func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error)
	now   func() time.Time
	done  func(client.ObjectKey)
	slots chan struct{}

	mu   sync.Mutex
	made map[lookKey]*looked
}

type lookKey struct {
	schedule client.ObjectKey
	plan     types.UID
}

type looked struct {
	nominal string
	over    bool
	at      time.Time
	reason  string
	err     error
}

func newLooks(
	look func(context.Context, *v1beta1.RecoveryPlan, v1beta1.InUsePolicy) (string, error),
	now func() time.Time,
	done func(client.ObjectKey),
) *looks {
	return &looks{look: look, now: now, done: done, slots: make(chan struct{}, looksAtOnce), made: map[lookKey]*looked{}}
}

// take returns and removes the result of the check for a scheduled time. While there is none, it
// returns errLooking, and done is called with the plan when the check has finished.
func (l *looks) take(schedule client.ObjectKey, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy, nominal string) (string, error) {
	key := lookKey{schedule, plan.UID}
	l.mu.Lock()
	defer l.mu.Unlock()
	known := l.made[key]
	fresh := known != nil && known.nominal == nominal
	if fresh && !known.over {
		return "", errLooking
	}
	if fresh && l.now().Sub(known.at).Abs() < lookLasts {
		delete(l.made, key)
		return known.reason, known.err
	}
	begun := &looked{nominal: nominal}
	l.made[key] = begun
	go l.make(plan.DeepCopy(), policy, begun)
	return "", errLooking
}

func (l *looks) make(plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy, into *looked) {
	l.slots <- struct{}{}
	ctx, cancel := context.WithTimeout(context.Background(), lookTimeout)
	reason, err := l.look(ctx, plan, policy)
	cancel()
	<-l.slots
	l.mu.Lock()
	into.over, into.at, into.reason, into.err = true, l.now(), reason, err
	l.mu.Unlock()
	l.done(client.ObjectKeyFromObject(plan))
}

func (l *looks) forget(schedule client.ObjectKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for key := range l.made {
		if key.schedule == schedule {
			delete(l.made, key)
		}
	}
}
