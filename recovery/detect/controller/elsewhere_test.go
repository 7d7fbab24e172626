package controller_test

import (
	"context"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
)

// far is another management cluster, which can stop answering.
type far struct {
	*world
	silent atomic.Bool
}

func (f *far) answer() error {
	if f.silent.Load() {
		return &capi.NotReadyError{Reason: v1beta1.ReasonManagementSilent, Message: "no answer"}
	}
	return nil
}

func (f *far) Observe(ctx context.Context, namespace, name string) (capi.Observation, error) {
	if err := f.answer(); err != nil {
		return capi.Observation{}, err
	}
	return f.world.Observe(ctx, namespace, name)
}

func (f *far) Connect(ctx context.Context, inc capi.Incarnation) (*rest.Config, error) {
	if err := f.answer(); err != nil {
		return nil, err
	}
	return f.world.Connect(ctx, inc)
}

// TestRegionLost checks that a cluster that fails together with its management cluster is found
// dead, even by a controller that started afterwards.
func TestRegionLost(t *testing.T) {
	for name, restart := range map[string]bool{"same controller": false, "new controller": true} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, w *world) {
				w.managed = &v1beta1.LocalSecretReference{}
				w.managed.Name = "far"
				region := &far{world: w}
				w.options.Clusters = func(*v1beta1.RecoveryPlan) probe.Clusters { return region }
				p := w.healthyPolicy(nil)
				if c := p.Status.Cluster; c == nil || c.UID != "uid-prod" {
					t.Errorf("what is remembered of the cluster: %+v", c)
				}
				region.silent.Store(true)
				late := w.policy("late", nil)
				w.until(late, "not known", has(v1beta1.ConditionClusterHealthy, "ManagementSilent"))
				w.set("prod", refused)
				if restart {
					w.start()
				}
				w.until(p, "requested", requested)
				region.silent.Store(false)
				w.until(late, "healthy", lives)
			})
		})
	}
}
