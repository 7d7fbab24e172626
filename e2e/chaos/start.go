package chaos

import (
	"context"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// startControllers starts the first controller. A shard comes before its coordinator, which would otherwise carry out
// a failover itself.
func (t *trial) startControllers(ctx context.Context) error {
	if err := t.startProcess(ctx); err != nil || !t.point.Fault.Sharded {
		return err
	}
	lease := client.ObjectKey{Namespace: t.namespace, Name: t.role().Lease()}
	if err := until(ctx, 20*time.Millisecond, func() bool { return t.client.Get(ctx, lease, &coordinationv1.Lease{}) == nil }); err != nil {
		return fmt.Errorf("wait for the Lease of the shard: %w", err)
	}
	return t.start(ctx, shard.Role{Shards: 1}, faultproxy.NewSequence(faultproxy.Fault{}))
}

// role is that of the controllers that get the fault.
func (t *trial) role() shard.Role {
	if t.point.Fault.Sharded {
		return shard.Role{Name: "0"}
	}
	return shard.Role{}
}

// startProcess starts another controller that gets the fault.
func (t *trial) startProcess(ctx context.Context) error { return t.start(ctx, t.role(), t.sequence) }

// start starts a controller with its own proxy.
func (t *trial) start(ctx context.Context, role shard.Role, faults *faultproxy.Sequence) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := len(t.processes) + 1
	upstream, err := t.management.user(fmt.Sprintf("refloat:%s:%d", t.namespace, n))
	if err != nil {
		return err
	}
	front, err := faultproxy.Listen(faultproxy.Options{
		Name:        auditlog.Management,
		Upstream:    upstream,
		Certificate: t.management.server,
		Sequence:    faults,
		Remember:    t.point.Fault.Kind == faultproxy.StaleReads,
	})
	if err != nil {
		return err
	}
	t.fronts = append(t.fronts, front)
	kubeconfig, err := t.management.kubeconfig(front.Address())
	if err != nil {
		return err
	}
	e := errand{Kubeconfig: kubeconfig, Namespace: t.namespace, CacheDir: t.cacheDir, Store: t.store(), Elect: t.point.Fault.Elect, Role: role}
	var p process
	if t.point.Fault.outside() || t.point.Bug != "" {
		if p, err = startChild(e, t.point.Bug, &t.log); err != nil {
			return err
		}
	} else {
		p = startTask(ctx, e, t.clock, &t.log)
	}
	if role.Coordinates() {
		t.processes = append([]process{p}, t.processes...) // faults hit the last one
	} else {
		t.processes = append(t.processes, p)
	}
	return nil
}
