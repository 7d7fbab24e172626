package main

import (
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// setUpSchedules adds the schedule controller, with functions that check clusters for it.
func setUpSchedules(mgr ctrl.Manager, access roles, system string, maxActive int, wall clock.WithTicker) error {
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
		ClusterUID: clusterUID, Clock: wall, System: system, MaxActive: maxActive,
	})
}
