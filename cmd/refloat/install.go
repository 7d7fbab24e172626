package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/deploy/install"
	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/decay/images"
)

// installerOptions are the flags that install and uninstall share.
type installerOptions struct {
	dryRun  bool
	timeout time.Duration
	changes int
	host    string
}

func (o *installerOptions) addFlags(flags *pflag.FlagSet) {
	flags.BoolVar(&o.dryRun, "dry-run", false, "check and list the changes, but make none")
	durationVar(flags, &o.timeout, "timeout", 5*time.Minute, "how long to wait for the controller and for each CRD")
}

func (o *installerOptions) connect(t terminal, a *access) (*install.Installer, error) {
	if o.timeout <= 0 {
		return nil, usageError("--timeout must be longer than 0")
	}
	config, err := a.config()
	if err != nil {
		return nil, err
	}
	config.QPS = -1 // the requests are sent one at a time
	config.WarningHandler = rest.NewWarningWriter(t.Err, rest.WarningWriterOptions{Deduplicate: true})
	c, err := client.NewWithWatch(config, client.Options{})
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", config.Host, err)
	}
	o.host = config.Host
	return &install.Installer{
		Client: c, DryRun: o.dryRun, Timeout: o.timeout,
		Say: func(message string) { say(t.Err, "%s", message) },
		Changed: func(object, change string) {
			if o.changes++; o.dryRun {
				change = "would be " + change
			}
			say(t.Out, "%s %s", object, change)
		},
	}, nil
}

// finish prints the result of a command.
func (o *installerOptions) finish(t terminal, result string) {
	if o.dryRun {
		result = fmt.Sprintf("dry run: %s would change on %s", text.Count(o.changes, "object"), o.host)
	}
	say(t.Err, "%s", result)
}

type installOptions struct {
	installerOptions
	given     deploy.Options
	flags     *pflag.FlagSet
	downgrade bool
	export    bool
}

func newInstallCommand(t terminal, a *access) *cobra.Command {
	o := &installOptions{}
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Install or upgrade Refloat on a management cluster",
		Long: `Install the controller, its accounts, the CRDs, the admission policies and a volume for recovery
points, and wait until the controller is ready. They go into the namespace refloat-system, or into an
existing one that --namespace names.

If Refloat is installed already, this upgrades it to the version of this program, and changes only the
options whose flags you give. The new controller continues unfinished runs.`,
		Example: `  refloat management install --image registry.example.com/refloat:v1.0.0 --dry-run
  refloat management install --watch-namespace fleet --gitops --arg=--require-approval
  refloat management install --export >refloat.yaml`,
		Args: noArgsOr("argument"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.given.Namespace = a.namespace
			if o.export {
				return o.print(t)
			}
			return o.run(cmd.Context(), t, a)
		},
	}
	flags := cmd.Flags()
	o.flags = flags
	o.addFlags(flags)
	flags.StringVar(&o.given.Image, "image", "", "image of the controller, of the same version as this program (default: that of the release)")
	flags.BoolVar(&o.downgrade, "allow-downgrade", false, "install over a later version")
	flags.BoolVar(&o.export, "export", false, "print the manifests as YAML; needs no cluster")
	flags.StringVar(&o.given.WatchNamespace, "watch-namespace", "", "the only namespace with plans; empty for all")
	flags.BoolVar(&o.given.AnyProvider, "any-provider", true, "give access to every kind in the API groups of Cluster API providers")
	flags.BoolVar(&o.given.GitOps, "gitops", false, "allow Refloat to suspend the Flux and Argo CD objects that apply your Clusters")
	flags.BoolVar(&o.given.ChangedBy, "changed-by", false, "let the API server record who changed a plan or a schedule (Kubernetes 1.36)")
	flags.BoolVar(&o.given.NetworkPolicy, "network-policy", true, "limit the connections of the controller with a NetworkPolicy")
	flags.BoolVar(&o.given.OpenShift, "openshift", false, "with --export: let OpenShift assign the group of the volumes. Without --export, it is detected")
	flags.StringArrayVar(&o.given.Args, "arg", nil, "flag for 'refloat management controller' (repeatable). Replaces the installed ones; --arg= removes them")
	return cmd
}

// options returns the installed options with the changes that the flags make.
func (o *installOptions) options(current *install.Installation) (deploy.Options, error) {
	want := o.given
	want.Args = slices.DeleteFunc(slices.Clone(want.Args), func(arg string) bool { return arg == "" })
	if err := checkControllerArgs(want.Args); err != nil {
		return want, err
	}
	if current != nil {
		want.Namespace = cmp.Or(want.Namespace, current.Namespace)
		for flag, keep := range map[string]func(){
			"watch-namespace": func() { want.WatchNamespace = current.WatchNamespace },
			"any-provider":    func() { want.AnyProvider = current.AnyProvider },
			"gitops":          func() { want.GitOps = current.GitOps },
			"changed-by":      func() { want.ChangedBy = current.ChangedBy },
			"network-policy":  func() { want.NetworkPolicy = current.NetworkPolicy },
			"arg":             func() { want.Args = current.Args },
		} {
			if !o.flags.Changed(flag) {
				keep()
			}
		}
	}
	if want.Image = cmp.Or(want.Image, install.DefaultImage(current, release.Version())); want.Image == "" {
		return want, usageError("--image is required, because this program is not from a release. To build an image: make image")
	}
	if err := images.CheckName(want.Image); err != nil {
		return want, usageError("--image %q %w", want.Image, err)
	}
	if _, err := deploy.Objects(want); err != nil {
		return want, usageError("%w", err)
	}
	return want, nil
}

// checkControllerArgs finds flags with which the controller would not start.
func checkControllerArgs(args []string) error {
	a := &access{}
	cmd := newControllerCommand(a)
	a.addFlags(cmd.Flags())
	if err := cmd.ParseFlags(args); err != nil {
		return usageError("--arg: %w", wrongFlag(cmd, err))
	}
	return nil
}

func (o *installOptions) print(t terminal) error {
	options, err := o.options(nil)
	if err != nil {
		return err
	}
	objects, err := deploy.Objects(options)
	if err != nil {
		return err
	}
	manifests, err := deploy.YAML(objects)
	if err == nil {
		_, err = t.Out.Write(manifests)
	}
	return err
}

func (o *installOptions) run(ctx context.Context, t terminal, a *access) error {
	installer, err := o.connect(t, a)
	if err != nil {
		return err
	}
	current, err := installer.Current(ctx)
	if err != nil {
		return err
	}
	options, err := o.options(current)
	if err != nil {
		return err
	}
	if current != nil {
		for _, arg := range current.Args {
			if !deploy.HasFlag(options.Args, arg) {
				say(t.Err, "warning: removing the controller flag %s, because no --arg names it", arg)
			}
		}
	}
	wanted := install.Installation{Options: options, Version: release.Version()}
	if err := installer.Apply(ctx, current, install.Request{Installation: wanted, AllowDowngrade: o.downgrade}); err != nil {
		return err
	}
	o.finish(t, fmt.Sprintf("Refloat %s is installed on %s with image %s", wanted.Version, o.host, wanted.Image))
	if current == nil && !o.dryRun {
		say(t.Err, "Recovery points are on a volume of this cluster, and are lost with it. Prefer a store outside of it, and keep a copy of their key:\n  %s", storeKeyCommand(cmp.Or(options.Namespace, deploy.Namespace)))
	}
	return nil
}
