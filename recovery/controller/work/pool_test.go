package work

import (
	"context"
	"errors"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestEachNewReasonToWaitNotifies(t *testing.T) {
	notified := 0
	pool := NewPool(clocktesting.NewFakePassiveClock(time.Unix(1, 0)), func(do func()) { do() }, func(client.ObjectKey) { notified++ })
	pool.Begin(Key{}, client.ObjectKey{}, func(_ context.Context, tell func(Progress)) (any, error) {
		for _, waiting := range []string{"a", "b", "b"} {
			tell(Progress{Waiting: waiting})
		}
		if notified != 2 {
			t.Errorf("%d notifications, want 2", notified)
		}
		return true, nil
	})
}

func TestAnAttemptKnowsWhyTheLastOneFailed(t *testing.T) {
	pool := NewPool(clocktesting.NewFakePassiveClock(time.Unix(1, 0)), func(do func()) { do() }, func(client.ObjectKey) {})
	pool.Begin(Key{}, client.ObjectKey{}, func(context.Context, func(Progress)) (any, error) { return nil, errors.New("no route") })
	pool.Begin(Key{}, client.ObjectKey{}, func(context.Context, func(Progress)) (any, error) {
		if got := pool.Jobs(&v1beta1.RecoveryRun{}, "")[""].LastError; got != "no route" {
			t.Errorf("the second attempt has the last error %q", got)
		}
		return true, nil
	})
	if got := pool.Jobs(&v1beta1.RecoveryRun{}, "")[""].LastError; got != "" {
		t.Errorf("work that succeeded has the last error %q", got)
	}
}
