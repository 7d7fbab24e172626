package controller

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

// These estimate the memory of work with manifests. docs/scale.md has the measurements.
const (
	// toRender is for manifests whose size is not known yet.
	toRender = 24 << 20
	// toConnect is for the connections and watches of a cluster.
	toConnect = 2 << 20
	// toApply and toCompare are how often the objects are in memory. A comparison also reads them from the cluster,
	// with their managedFields.
	toApply, toCompare = 1, 3
)

// admitted returns an action that starts its work only when the controller has memory for it. Until then, the limit of
// the phase is paused.
func (r *Reconciler) admitted(keyOf func(recovery.Observation) work.Key, start action) action {
	return func(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
		need := toRender
		if held, err := rendering.Held(r.work, o.Run.UID); err == nil {
			need = toConnect + toCompare*held.Packed.Size()
			if d.Action == recovery.Apply {
				need = toConnect + toApply*held.Packed.Size()
			}
		}
		switch {
		case !r.work.Admit(keyOf(o), o.Run, need):
			return nil // the next observation shows the wait
		case recovery.Unadmitted(o.Run): // the work computes its limits from the status
			return r.update(ctx, o, recovery.RecordAdmitted)
		}
		return start(ctx, o, d)
	}
}

// pausedInQueue returns a context for rendering. While a build waits for its turn, the limit of the phase is paused.
func pausedInQueue(ctx context.Context, tell func(work.Progress)) context.Context {
	var mu sync.Mutex
	waiting := 0
	return render.OnQueue(ctx, func(by int) {
		mu.Lock()
		defer mu.Unlock()
		if waiting += by; waiting == 0 {
			tell(work.Progress{})
			return
		}
		tell(work.Progress{Reason: v1alpha1.ReasonLargeBuild, Waiting: "its turn, because the controller builds one large kustomization at a time"})
	})
}

func ofPhase(o recovery.Observation) work.Key {
	return work.PhaseKey(o.Run.UID, recovery.Current(o.Run).Name)
}

func ofRun(key func(types.UID) work.Key) func(recovery.Observation) work.Key {
	return func(o recovery.Observation) work.Key { return key(o.Run.UID) }
}
