package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/refloat-dev/refloat/internal/ctrlopts"
	controlplanev1 "github.com/refloat-dev/refloat/providers/local/api/controlplane/v1alpha1"
	infrav1 "github.com/refloat-dev/refloat/providers/local/api/infrastructure/v1alpha1"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controllers/inmemory"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Options configure the provider. StateDir and Binaries are required.
type Options struct {
	// StateDir contains the data of all clusters. Two running providers must not share it.
	StateDir string
	// Binaries are the programs of the control planes.
	Binaries assets.Binaries
	// Nodes is the process that runs the nodes of a cluster with containers. Without a path, such
	// clusters do not start.
	Nodes process.Spec
	// AuditPolicy is an audit.k8s.io/v1 Policy for every cluster. With nil, there is no audit log.
	AuditPolicy []byte
	// InMemory has the addresses of the in-memory clusters of the development provider. It is used if
	// Binaries has that provider.
	InMemory inmemory.Hosts
	// Driver replaces the real control planes, and then Binaries may be empty. It is for benchmarks.
	Driver fleet.Driver
	// SkipNameValidation allows a second manager with the same controllers in one process, for
	// tests.
	SkipNameValidation bool
	// Log is the logger of the fleet and its helpers. Reconcilers use the logger of the manager.
	Log logr.Logger
}

// AddToScheme registers the kinds that the controllers read and write.
func AddToScheme(scheme *runtime.Scheme) error {
	return errors.Join(
		corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme),
		infrav1.AddToScheme(scheme), controlplanev1.AddToScheme(scheme),
	)
}

// SetupWithManager adds the provider to a manager. The scheme of the manager must include
// AddToScheme.
func SetupWithManager(ctx context.Context, mgr ctrl.Manager, o Options) error {
	// This client reads single Secrets by name. A cache would contain all of them.
	direct, err := ctrlopts.Direct(mgr, nil)
	if err != nil {
		return fmt.Errorf("set up the local provider: %w", err)
	}
	if o.Driver == nil {
		o.Driver = &fleet.Real{Binaries: o.Binaries, Nodes: o.Nodes, AuditPolicy: o.AuditPolicy, Log: o.Log}
	}
	planes := fleet.New(fleet.Options{StateDir: o.StateDir, Log: o.Log, Driver: o.Driver})
	if err := mgr.Add(planes); err != nil {
		return fmt.Errorf("set up the local provider: %w", err)
	}
	c := mgr.GetClient()
	options := controller.Options{MaxConcurrentReconciles: 10, SkipNameValidation: new(o.SkipNameValidation)}
	err = ctrl.NewControllerManagedBy(mgr).
		For(&infrav1.LocalCluster{}, builder.WithPredicates(predicates.ResourceIsNotExternallyManaged(mgr.GetScheme(), ctrl.LoggerFrom(ctx)))).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(fromCluster(localClusterKind)), ctrlopts.Edited).
		Watches(&controlplanev1.LocalControlPlane{}, handler.EnqueueRequestsFromMapFunc(fromSibling(c, localClusterKind))).
		WatchesRawSource(planeEvents(planes, c, localClusterKind)).
		WithOptions(options).
		Complete(&clusterReconciler{client: c, direct: direct, planes: planes})
	if err != nil {
		return fmt.Errorf("set up LocalClusters: %w", err)
	}
	version := cmp.Or(o.Binaries.Version, assets.KubernetesVersion)
	err = ctrl.NewControllerManagedBy(mgr).
		For(&controlplanev1.LocalControlPlane{}).
		Owns(&corev1.Secret{}, builder.OnlyMetadata, builder.MatchEveryOwner).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(fromCluster(localControlPlaneKind)), ctrlopts.Edited).
		Watches(&infrav1.LocalCluster{}, handler.EnqueueRequestsFromMapFunc(fromSibling(c, localControlPlaneKind)), ctrlopts.Edited).
		WatchesRawSource(planeEvents(planes, c, localControlPlaneKind)).
		WithOptions(options).
		Complete(&controlPlaneReconciler{client: c, direct: direct, planes: planes, clock: clock.RealClock{}, version: version})
	if err != nil {
		return fmt.Errorf("set up LocalControlPlanes: %w", err)
	}
	if o.Binaries.Providers[assets.DevInfrastructure] == "" {
		return nil
	}
	return inmemory.Setup(ctx, mgr, planes, o.InMemory, clock.RealClock{})
}
