package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/crds"
	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Options configure Up.
type Options struct {
	// Dir is the directory of the sandbox. It is created with mode 0700.
	Dir string
	// Version and From are as in assets.Options. An existing sandbox keeps its version.
	Version string
	From    *assets.Sources
	// Definitions are installed in addition to those of Cluster API and of the local provider.
	Definitions []*apiextensionsv1.CustomResourceDefinition
	// Rules are admission policies, accounts and their rights. They are installed after the
	// definitions.
	Rules []*unstructured.Unstructured
	// ControllerUser is the user in the controller's kubeconfig. Without a name, there is no such
	// kubeconfig. See ControllerKubeconfig.
	ControllerUser controlplane.User
	// Controller and Provider are command lines with absolute paths. Both programs must accept
	// --health-addr and serve /readyz there.
	Controller, Provider []string
	// Supervisor is the command line of a program that calls Supervise.
	Supervisor []string
	// Audit enables the audit log of the management cluster.
	Audit bool
	// Untrusted keeps the manifests of plans from reaching servers on this machine.
	Untrusted bool
	// Kubeadm adds the kubeadm providers and the development provider of the Cluster API project. A
	// sandbox keeps them, because their webhooks stay registered.
	Kubeadm bool
	// Nodes lets clusters run containers. Once a sandbox has it, it is required.
	Nodes *nodes.Settings
	// Progress is called when a step starts. It returns a function that is called with the result
	// of the step. It can be nil.
	Progress func(step string) (done func(error))
	// Line is called with lines for users during long steps. It can be nil.
	Line func(string)
}

// Up starts or repairs the sandbox, and returns when the controller is ready. Parts that run with
// the right settings are kept.
func Up(ctx context.Context, o Options) error {
	_, err := start(ctx, o, (*upper).steps)
	return err
}

// start claims the directory of a sandbox, and carries out some steps.
func start(ctx context.Context, o Options, steps func(*upper) []step) (*upper, error) {
	dir, err := process.Canonical(o.Dir)
	if err != nil {
		return nil, err
	}
	if err := controlplane.CheckDiskFor(dir, o.Nodes != nil); err != nil {
		return nil, err
	}
	l := layout(dir)
	if err := l.claim(); err != nil {
		return nil, err
	}
	lock, err := filelock.Acquire(ctx, l.lock(), func() { o.line("Waiting for another 'sandbox up' or 'sandbox down' in " + dir) })
	if err != nil {
		return nil, fmt.Errorf("start the sandbox: %w", err)
	}
	defer lock.Release()
	u := &upper{options: o, parts: parts{layout: l}}
	for _, s := range steps(u) {
		if err := o.step(s.name, func() error { return s.do(ctx) }); err != nil {
			return nil, err
		}
	}
	return u, nil
}

func (o Options) line(text string) {
	if o.Line != nil {
		o.Line(text)
	}
}

func (o Options) step(name string, do func() error) error {
	done := func(error) {}
	if o.Progress != nil {
		done = o.Progress(name)
	}
	err := do()
	done(err)
	return err
}

// upper is the state of one call of Up.
type upper struct {
	options Options
	parts   parts
	plane   *controlplane.Plane
}

type step struct {
	name string
	do   func(context.Context) error
}

func (u *upper) steps() []step {
	return []step{
		{"Programs", u.programs},
		{"Management plane", u.management},
		{"Definitions", u.definitions},
		{"Cluster API", u.upstream},
		{"Refloat controller", u.controller},
		{"Local provider", u.provider},
		{"Supervisor", u.supervisor},
	}
}

func (u *upper) programs(ctx context.Context) error {
	before, _ := ReadSettings(u.parts.layout.dir()) // a new sandbox has none
	kubeadm := u.options.Kubeadm || len(before.Binaries.Providers) > 0
	has, wanted := before.Binaries.Version, u.options.Version
	if has != "" && wanted != "" && !assets.Fits(has, wanted) {
		return fmt.Errorf("the sandbox has Kubernetes %s. For %s, use another --dir, or first run: refloat sandbox down --purge", has, wanted)
	}
	containers := u.options.Nodes
	if containers == nil && before.Nodes != nil {
		return errors.New("the sandbox runs containers. Use --nodes containers, or first run: refloat sandbox down --purge")
	}
	if containers != nil {
		if err := cmp.Or(nodes.Check(), containers.FindPrograms()); err != nil {
			return err
		}
	}
	binaries, err := assets.Get(ctx, assets.Options{
		Version: cmp.Or(has, wanted), From: u.options.From, Kubeadm: kubeadm, Containers: containers != nil,
		Progress: u.options.line,
	})
	if err != nil {
		return err
	}
	// A supervisor with older settings would revert the following changes.
	if err := u.parts.layout.stop(ctx, Supervisor, stopGrace); err != nil {
		return err
	}
	u.parts.settings = Settings{
		Binaries:   binaries,
		Controller: u.options.Controller,
		Provider:   u.options.Provider,
		Audit:      u.options.Audit,
		Untrusted:  u.options.Untrusted,
		Nodes:      containers,
	}
	return u.parts.layout.writeSettings(u.parts.settings)
}

func (u *upper) management(ctx context.Context) (err error) {
	if u.plane, err = controlplane.Start(ctx, u.parts.management()); err != nil {
		return fmt.Errorf("start the management plane: %w", err)
	}
	if err := u.plane.KeepKubeconfig(u.parts.layout.kubeconfig(), controlplane.Admin); err != nil {
		return err
	}
	if u.options.ControllerUser.Name == "" {
		return nil
	}
	return u.plane.KeepKubeconfig(u.parts.layout.controllerKubeconfig(), u.options.ControllerUser)
}

func (u *upper) definitions(ctx context.Context) error {
	all, err := crds.All()
	if err != nil {
		return err
	}
	all = append(all, u.options.Definitions...)
	for _, c := range u.parts.settings.upstream() {
		webhook, err := u.parts.webhook(ctx, c)
		if err != nil {
			return err
		}
		own, err := c.Definitions(webhook)
		if err != nil {
			return err
		}
		all = append(all, own...)
	}
	if err := clusterapi.Install(ctx, u.plane.AdminConfig(), all); err != nil {
		return err
	}
	return clusterapi.InstallRules(ctx, u.plane.AdminConfig(), u.options.Rules)
}

func (u *upper) upstream(ctx context.Context) error {
	for _, c := range u.parts.settings.upstream() {
		webhook, err := u.parts.webhook(ctx, c)
		if err != nil {
			return err
		}
		part, err := u.parts.upstream(ctx, c)
		if err != nil {
			return err
		}
		if err := u.parts.start(ctx, part); err != nil {
			return err
		}
		if err := c.RegisterWebhooks(ctx, u.plane.AdminConfig(), webhook); err != nil {
			return err
		}
	}
	return nil
}

func (u *upper) provider(ctx context.Context) error {
	provider, err := u.parts.provider(ctx)
	if err != nil {
		return err
	}
	return u.parts.start(ctx, provider)
}

func (u *upper) controller(ctx context.Context) error {
	controller, err := u.parts.controller(ctx)
	if err != nil {
		return err
	}
	return u.parts.start(ctx, controller)
}

func (u *upper) supervisor(ctx context.Context) error {
	argv := u.options.Supervisor
	_, _, err := process.Start(ctx, u.parts.layout.dir(), process.Spec{
		Name: Supervisor, Path: argv[0], Args: argv, Env: u.parts.environment(), Inputs: digestOf(u.parts.layout.settings()),
	}, time.Now())
	return err
}

// stop stops one process of the sandbox, if it runs.
func (l layout) stop(ctx context.Context, name string, grace time.Duration) error {
	r, err := process.Find(l.dir(), name)
	if errors.Is(err, process.ErrNotRunning) {
		return nil
	}
	if err != nil {
		return err
	}
	return r.Stop(ctx, grace)
}

// digestOf returns the digest of a file, or "" if it cannot be read.
func digestOf(path string) string {
	data, err := os.ReadFile(path)
	if err != nil {
		return ""
	}
	return text.Digest(data)
}
