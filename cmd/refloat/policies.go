package main

import (
	"net/http"

	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
	"github.com/refloat-dev/refloat/recovery/controller/recoverability"
	"github.com/refloat-dev/refloat/recovery/detection/controller"
	"github.com/refloat-dev/refloat/recovery/detection/probe"
)

// elsewhere returns a function that finds the clusters of plans on other management clusters.
func elsewhere(finder *management.Finder) probe.Elsewhere {
	return func(plan *v1alpha1.RecoveryPlan) probe.Clusters { return finder.Watch(management.PlaceOf(plan)) }
}

// setUpFailover adds the failover controller. It reads clusters as the planner, and creates runs as
// the scheduler.
func setUpFailover(mgr ctrl.Manager, access roles, system, reportsAddr string, wall clock.WithTicker) error {
	clusters, err := recoverycontroller.NewClusters(mgr, recoverycontroller.Options{Applier: access.applier, Destroyer: access.destroyer})
	if err != nil {
		return err
	}
	return controller.SetupWithManager(mgr, controller.Options{
		Access: access.scheduler, Clusters: clusters, Elsewhere: elsewhere(&management.Finder{Here: clusters, Reader: mgr.GetAPIReader()}),
		Clock: wall, System: system, WebhookAddr: reportsAddr,
		OtherWebhooks: map[string]http.Handler{recoverability.WebhookRoute: &recoverability.Webhook{Client: mgr.GetClient(), Reader: mgr.GetAPIReader(), Clock: wall}},
	})
}
