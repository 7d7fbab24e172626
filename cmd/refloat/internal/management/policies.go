package management

import (
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
	"github.com/refloat-dev/refloat/recovery/detect/controller"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
)

// setUpFailover adds the failover controller. It reads clusters as the planner, and creates runs as
// the scheduler.
func (o *controllerOptions) setUpFailover(mgr ctrl.Manager, access roles) error {
	clusters, err := recoverycontroller.NewClusters(mgr, recoverycontroller.Options{Applier: access.applier, Destroyer: access.destroyer})
	if err != nil {
		return err
	}
	finder := &management.Finder{Here: clusters, Reader: mgr.GetAPIReader()}
	return controller.SetupWithManager(mgr, controller.Options{
		Access: access.scheduler, Clock: o.Clock, System: o.System,
		Clusters: func(plan *v1beta1.RecoveryPlan) probe.Clusters { return finder.Watch(management.PlaceOf(plan)) },
	})
}
