// Package lightfleet runs a large fleet on a small machine. The management cluster, the core controller of Cluster API,
// the controllers of the local provider, the Git server and Refloat are real. The workload clusters are those of
// package lightapi.
package lightfleet

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiruntime "k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet/lightapi"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controllers"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	localcrds "github.com/refloat-dev/refloat/providers/local/crds"
)

// Namespace has the plans.
const Namespace = "default"

// Fleet is a management cluster with a provider and a Git server.
type Fleet struct {
	// Client and Config are those of an administrator. Cache reads plans and runs without a request.
	Client client.Client
	Config *rest.Config
	Cache  client.Reader
	Git    *Git
	// Dir is removed by Stop.
	Dir string

	plane  *controlplane.Plane
	driver *driver
	exited chan error
	// olderAPI is true for a build whose plans and schedules have the fields of commit 36f0c755.
	olderAPI bool
	// stops are called in reverse order.
	stops []func() error
}

// Start starts a fleet without plans. definitions replace those of Refloat, for another build. Call Stop to end it.
func Start(ctx context.Context, definitions ...*apiextensionsv1.CustomResourceDefinition) (f *Fleet, err error) {
	binaries, err := assets.Get(ctx, assets.Options{})
	if err != nil {
		return nil, err
	}
	f = &Fleet{driver: &driver{planes: map[string]*plane{}, started: map[string]int{}}, exited: make(chan error, 1)}
	if f.Dir, err = os.MkdirTemp("", "lightfleet-"); err != nil {
		return nil, err
	}
	for _, step := range []func() error{
		func() error { return f.startManagement(ctx, binaries) },
		func() error { return f.install(ctx, definitions) },
		func() error { return f.startClusterAPI(ctx, binaries) },
		func() error { return f.startProvider(ctx) },
		func() error { return f.startGit(ctx) },
	} {
		if err := step(); err != nil {
			return nil, errors.Join(err, f.Stop())
		}
	}
	return f, nil
}

// Stop ends all processes, and removes all files.
func (f *Fleet) Stop() (err error) {
	for _, stop := range slices.Backward(f.stops) {
		err = errors.Join(err, stop())
	}
	return errors.Join(err, os.RemoveAll(f.Dir))
}

func (f *Fleet) startManagement(ctx context.Context, binaries assets.Binaries) error {
	done, err := testenv.EndsWithUs(f.Dir)
	if err != nil {
		return err
	}
	f.stops = append(f.stops, done)
	// Otherwise, reserved ports would be recorded in the user's state directory.
	if err := os.Setenv("XDG_STATE_HOME", filepath.Join(f.Dir, "state")); err != nil {
		return err
	}
	options := controlplane.Options{
		Dir:      filepath.Join(f.Dir, "plane"),
		Name:     "management",
		Role:     controlplane.Management,
		Binaries: binaries,
		Log:      logr.Discard(),
	}
	options.GOGC = 400 // the API server would otherwise take even more of the cores that the controller needs
	if f.plane, err = controlplane.Start(ctx, options); err != nil {
		return fmt.Errorf("start the management cluster: %w", err)
	}
	f.Config = f.plane.AdminConfig()
	f.Config.QPS = -1
	f.driver.builtin, err = lightapi.Learn(ctx, f.Config)
	return err
}

func (f *Fleet) install(ctx context.Context, other []*apiextensionsv1.CustomResourceDefinition) error {
	own, err := crds.All()
	core, coreErr := testenv.CoreDefinitions()
	local, localErr := localcrds.All()
	policies, policiesErr := admission.All()
	rights, rightsErr := deploy.Access()
	parts, partsErr := deploy.Parts()
	if err := errors.Join(err, coreErr, localErr, policiesErr, rightsErr, partsErr); err != nil {
		return err
	}
	if len(other) > 0 {
		own, policies = other, nil
	}
	for _, d := range other {
		if d.Spec.Names.Kind == "RecoveryPlan" {
			_, f.olderAPI = d.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["evaluate"]
		}
	}
	if err := clusterapi.Install(ctx, f.Config, slices.Concat(own, core, local)); err != nil {
		return err
	}
	return clusterapi.InstallRules(ctx, f.Config, slices.Concat(policies, rights, parts[deploy.PartShards]))
}

// startClusterAPI does not register its webhooks.
func (f *Fleet) startClusterAPI(ctx context.Context, binaries assets.Binaries) error {
	settings := clusterapi.Settings{CertDir: filepath.Join(f.Dir, "core"), Processors: runtime.GOMAXPROCS(0)}
	_, err := clusterapi.ServingCertificate(settings.CertDir)
	if err == nil {
		settings.WebhookPort, err = controlplane.ReservePort(ctx, settings.CertDir)
	}
	if err == nil {
		settings.Kubeconfig, err = f.kubeconfig(controlplane.Admin)
	}
	if err == nil {
		_, err = f.start(binaries.ClusterAPICore, clusterapi.Core.Arguments(settings)[1:], nil)
	}
	return err
}

func (f *Fleet) kubeconfig(user controlplane.User) (string, error) {
	text, err := f.plane.Kubeconfig(user)
	if err != nil {
		return "", err
	}
	file, err := os.CreateTemp(f.Dir, "kubeconfig-")
	if err != nil {
		return "", err
	}
	_, err = file.Write(text)
	return file.Name(), errors.Join(err, file.Close())
}

func (f *Fleet) startProvider(ctx context.Context) error {
	scheme := apiruntime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), controllers.AddToScheme(scheme), v1beta1.AddToScheme(scheme)); err != nil {
		return err
	}
	mgr, err := ctrl.NewManager(f.Config, ctrl.Options{Scheme: scheme, Metrics: server.Options{BindAddress: "0"}, Logger: logr.Discard()})
	if err != nil {
		return err
	}
	if f.Client, err = client.New(f.Config, client.Options{Scheme: scheme}); err != nil {
		return err
	}
	f.Cache = mgr.GetCache()
	options := controllers.Options{StateDir: filepath.Join(f.Dir, "provider"), Driver: f.driver, SkipNameValidation: true, Log: logr.Discard()}
	if err := controllers.SetupWithManager(ctx, mgr, options); err != nil {
		return err
	}
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(running) }()
	f.stops = append(f.stops, func() error {
		cancel()
		err := <-ended
		for _, dir := range slices.Collect(maps.Keys(f.driver.planes)) {
			err = errors.Join(err, f.driver.Purge(running, dir))
		}
		return err
	})
	if !mgr.GetCache().WaitForCacheSync(ctx) {
		return fmt.Errorf("start the provider: %w", ctx.Err())
	}
	return nil
}

// Created returns how many clusters of a name the provider has started.
func (f *Fleet) Created(name string) int {
	f.driver.mu.Lock()
	defer f.driver.mu.Unlock()
	return f.driver.started[name]
}

// HoldProvider keeps new clusters from starting until resume is called, which may be called again. Call it before Stop.
func (f *Fleet) HoldProvider() (resume func()) {
	f.driver.provisioning.Lock()
	return sync.OnceFunc(f.driver.provisioning.Unlock)
}
