package fake_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/e2e/support/capi/conformance"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
)

func TestConformance(t *testing.T) {
	conformance.Conformance(t, func(t *testing.T) conformance.Target {
		return targetOf(fake.New(t, fake.Options{Clock: clock.RealClock{}}))
	})
}

func TestCascade(t *testing.T) {
	m := fake.New(t, fake.Options{Clock: clock.RealClock{}})
	conformance.Cascade(t, targetOf(m), m.Store)
}

func targetOf(m *fake.Management) conformance.Target {
	return conformance.Target{
		Clusters: m.Clusters(m.Store), Namespace: "fleet", Sources: fake.Sources,
		Timeout: 10 * time.Second, MinNodes: 1,
		// The fake changes only when it is settled, so two checks are enough.
		Await: func(ctx context.Context, what string, done func(context.Context) (bool, error)) error {
			for range 3 {
				if err := m.Settle(ctx); err != nil {
					return err
				}
				if ok, err := done(ctx); ok || err != nil {
					return err
				}
			}
			return fmt.Errorf("timed out waiting for %s", what)
		},
	}
}
