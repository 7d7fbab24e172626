package management

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// setUpSchedules adds the schedule controller, with functions that check clusters for it.
func (o *controllerOptions) setUpSchedules(mgr ctrl.Manager, access roles) error {
	a, err := recoverycontroller.NewAccess(mgr, recoverycontroller.Options{Applier: access.applier, Destroyer: access.destroyer})
	if err != nil {
		return err
	}
	inUse := func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error) {
		return recoverycontroller.InUse(ctx, a, plan, policy)
	}
	clusterUID := recoverycontroller.NewClusterUID(a, mgr.GetCache())
	return controller.SetupWithManager(mgr, controller.Options{
		Access: access.scheduler, InUse: inUse, Elsewhere: record.NewReplaced(mgr.GetAPIReader()),
		ClusterUID: clusterUID, Clock: o.Clock, System: o.System, MaxActive: o.MaxActive,
	})
}
