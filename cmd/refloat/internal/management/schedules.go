package management

import (
	ctrl "sigs.k8s.io/controller-runtime"

	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// setUpSchedules adds the schedule controller, with functions that check clusters for it.
func (o *controllerOptions) setUpSchedules(mgr ctrl.Manager, access roles) error {
	options := recoverycontroller.Options{Applier: access.applier, Destroyer: access.destroyer}
	inUse, err := recoverycontroller.NewInUse(mgr, options)
	if err != nil {
		return err
	}
	clusterUID, err := recoverycontroller.NewClusterUID(mgr, options)
	if err != nil {
		return err
	}
	return controller.SetupWithManager(mgr, controller.Options{
		Access: access.scheduler, InUse: inUse, Elsewhere: record.NewReplaced(mgr.GetAPIReader()),
		ClusterUID: clusterUID, Clock: o.Clock, System: o.System, MaxActive: o.MaxActive,
	})
}
