package runmetrics

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/providers/capi"
)

var cachedObjects = ctrlopts.Gauge("refloat_cached_objects",
	"Number of objects of the management cluster that this process watches.",
	"kind")

func init() { //nolint:gochecknoinits // the registry of controller-runtime is global
	metrics.Registry.MustRegister(memo.Metrics()...)
}

// Caches counts the objects in the cache of a manager whose number grows with the fleet.
func Caches(mgr ctrl.Manager) error {
	for kind, o := range map[string]client.Object{
		"RecoveryPlan": &v1beta1.RecoveryPlan{}, "RecoveryRun": &v1beta1.RecoveryRun{}, "Cluster": capi.ClusterMetadata(mgr.GetRESTMapper()),
	} {
		informer, err := mgr.GetCache().GetInformer(context.Background(), o)
		if meta.IsNoMatchError(err) { // the controllers wait for the kind, and say so
			continue
		}
		if count := cachedObjects.WithLabelValues(kind); err == nil {
			_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
				AddFunc:    func(any) { count.Inc() },
				DeleteFunc: func(any) { count.Dec() },
			})
		}
		if err != nil {
			return fmt.Errorf("count the cached objects of kind %s: %w", kind, err)
		}
	}
	return nil
}
