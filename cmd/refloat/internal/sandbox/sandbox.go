// Package sandbox has the commands below refloat sandbox, which run a management cluster on this machine.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/fleet/backup/drill"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/jsonlog"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/try/workdir"
)

// NewCommand returns refloat sandbox with its subcommands.
func NewCommand(env cli.Env) *cobra.Command {
	cmd := cli.Noun("sandbox", "Run a management cluster and real control planes on this machine",
		newSandboxUp(env), newSandboxStatus(env), newSandboxDown(env), newSandboxBreak(env),
		newSandboxAssets(env), newSandboxRegistry(env), newSandboxSupervise(env), newSandboxCleanDrill())
	cmd.Long = `Run a management cluster on this machine: a Kubernetes control plane, Cluster API
and Refloat, with a provider whose clusters are real control planes too. Nodes and
pods are simulated, unless you set --nodes containers. The API servers listen on loopback only.`
	return cmd
}

// sandboxDir is the flag with the directory of the sandbox.
type sandboxDir string

func (d *sandboxDir) addFlag(flags *pflag.FlagSet) {
	flags.StringVar((*string)(d), "dir", "", "directory of the sandbox (default: refloat/sandbox in $XDG_STATE_HOME or ~/.local/state)")
}

func (d sandboxDir) resolve() (string, error) {
	dir := string(d)
	if dir == "" {
		var err error
		if dir, err = sandbox.DefaultDir(); err != nil {
			return "", cli.UsageError("%w", err)
		}
	}
	return filepath.Abs(dir)
}

// withKubeadm is the flag --with, which has one value so far.
type withKubeadm bool

func (w *withKubeadm) addFlag(flags *pflag.FlagSet) {
	const usage = "add `kubeadm`: KubeadmControlPlane, kubeadm bootstrap and the development provider of Cluster API"
	flags.Func("with", usage, func(value string) error {
		*w = value == "kubeadm"
		if !*w {
			return errors.New("use kubeadm")
		}
		return nil
	})
}

// VersionVar adds the flag for the version of a sandbox.
func VersionVar(flags *pflag.FlagSet, version *string, byDefault string) {
	flags.Func("kubernetes-version", "Kubernetes `version`, from 1.33 to 1.37 (default: "+byDefault+")", func(value string) error {
		*version = value
		_, err := assets.FullVersion(value)
		return err
	})
}

type sandboxUpOptions struct {
	with    withKubeadm
	nodes   NodeFlags
	dir     sandboxDir
	version string
	audit   bool
}

func newSandboxUp(env cli.Env) *cobra.Command {
	o := &sandboxUpOptions{}
	cmd := &cobra.Command{
		Use:   "up",
		Short: "Start the sandbox",
		Long: `Start the sandbox, also after a crash or a reboot. The first start downloads Kubernetes, Cluster API
and kwok. If that fails, or with REFLOAT_OFFLINE=1, it builds them, which takes about ten minutes.`,
		Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir, err := o.dir.resolve()
			if err != nil {
				return err
			}
			before, _ := sandbox.ReadSettings(dir) // a new sandbox has none
			if !cmd.Flags().Changed("audit") {
				o.audit = before.Audit // keep the setting when the sandbox is repaired
			}
			if kept := before.Nodes; kept != nil && !cmd.Flags().Changed("nodes") && !o.nodes.given() {
				o.nodes = NodeFlags{containers: true, Egress: kept.Egress, Mirrors: kept.Mirrors, ports: kept.Ports}
			}
			return o.run(cmd.Context(), env, dir)
		},
	}
	flags := cmd.Flags()
	o.dir.addFlag(flags)
	o.with.addFlag(flags)
	o.nodes.AddFlags(flags)
	VersionVar(flags, &o.version, assets.KubernetesVersion)
	flags.BoolVar(&o.audit, "audit", false, "keep an audit log of every API server; stays on until --audit=false")
	return cmd
}

// Options returns the options that all sandboxes have.
func Options(env cli.Env, dir, version string) (o sandbox.Options, err error) {
	program, err := os.Executable()
	if err != nil {
		return o, fmt.Errorf("find the program to run as controller: %w", err)
	}
	o = sandbox.Options{
		Controller: []string{program, "management", "controller", "--sandbox-dir", dir},
		Supervisor: []string{program, "sandbox", "supervise", "--dir", dir},
		Dir:        dir, Version: version, From: assets.Official(), ControllerUser: controllerUser(),
		Line: func(line string) { env.Say("  %s", line) },
	}
	if o.Definitions, err = crds.All(); err != nil {
		return o, err
	}
	if o.Rules, err = managementRules(); err != nil {
		return o, err
	}
	provider, err := helper.Find("refloat-sandbox")
	o.Provider = []string{provider, "--dir", dir}
	return o, err
}

func (o *sandboxUpOptions) run(ctx context.Context, env cli.Env, dir string) error {
	options, err := Options(env, dir, o.version)
	if err != nil {
		return err
	}
	if options.Nodes, err = o.nodes.Settings(assets.Offline()); err != nil {
		return err
	}
	options.Audit, options.Kubeadm = o.audit, bool(o.with)
	options.Progress = func(step string) func(error) { return ShowStep(env.Err, step) }
	began := time.Now()
	err = sandbox.Up(ctx, options)
	if errors.Is(err, context.Canceled) {
		env.Say("interrupted. To continue: refloat sandbox up. To remove everything: refloat sandbox down --purge")
		return cli.ErrFailed
	}
	if err != nil {
		return fmt.Errorf("sandbox up: %w", err)
	}
	settings, err := sandbox.ReadSettings(dir)
	if err != nil {
		return err
	}
	env.Say("the sandbox is up after %s, for clusters with Kubernetes %s; to use it:",
		text.Seconds(time.Since(began)), settings.Binaries.Version)
	return env.Result("export KUBECONFIG=%s", sandbox.Kubeconfig(dir))
}

// ShowStep prints the result and the duration of a step.
func ShowStep(w io.Writer, name string) func(error) {
	began := time.Now()
	return func(err error) {
		mark := "✔"
		if err != nil {
			mark = "✗"
		}
		cli.Line(w, "%s %-20s %7s", mark, name, text.Seconds(time.Since(began)))
	}
}

func newSandboxStatus(env cli.Env) *cobra.Command {
	var dir sandboxDir
	var output cli.Format
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show every part of the sandbox, and the clusters in it",
		Args:  cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			path, err := dir.resolve()
			if err != nil {
				return err
			}
			status, err := sandbox.Inspect(path)
			if err != nil {
				return err
			}
			if output.Structured() {
				err = output.Write(env.Out, status)
			} else {
				err = printSandbox(env.Out, status)
			}
			if err == nil {
				err = sandboxTrouble(env, status)
			}
			return err
		},
	}
	dir.addFlag(cmd.Flags())
	output.AddFlag(cmd.Flags())
	return cmd
}

// sandboxTrouble returns an error with the problem of a sandbox and the solution.
func sandboxTrouble(env cli.Env, s sandbox.Status) error {
	switch repair := "to fix it: refloat sandbox up"; {
	case s.Disk != "" && s.Supervised():
		env.Say("%s; then the sandbox continues", s.Disk)
	case s.Disk != "":
		env.Say("%s; %s then", s.Disk, repair)
	case !s.Components.Running():
		env.Say("some parts are not running; %s", repair)
	}
	if !s.Components.Running() {
		return cli.ErrFailed
	}
	return nil
}

func printSandbox(out io.Writer, s sandbox.Status) error {
	table := [][]string{{"CLUSTER", "COMPONENT", "PID", "STATE", "SINCE", "ADDRESS"}}
	rows := func(cluster, endpoint string, components []process.Status) {
		for _, c := range components {
			pid, state, since, address := "-", "stopped", "-", ""
			if c.Running {
				pid, state, since = fmt.Sprint(c.PID), "running", cli.Age(c.Since)
			}
			if c.Name == "kube-apiserver" {
				address = endpoint
			}
			table = append(table, []string{cluster, c.Name, pid, state, since, address})
		}
	}
	rows("(management)", s.Endpoint, s.Components)
	for _, c := range s.Clusters {
		rows(c.Name, c.Endpoint, c.Components)
	}
	return cli.WriteTable(out, table)
}

func newSandboxDown(env cli.Env) *cobra.Command {
	var dir sandboxDir
	var purge bool
	cmd := &cobra.Command{
		Use:   "down",
		Short: "Stop every process of the sandbox",
		Long: `Stop every process of the sandbox. 'refloat sandbox up' starts it again with its data; --purge
removes all files.`,
		Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			path, err := dir.resolve()
			if err != nil {
				return err
			}
			_, absent := os.Stat(path)
			if err := sandbox.Down(cmd.Context(), path, purge); err != nil {
				return fmt.Errorf("sandbox down: %w", err)
			}
			if errors.Is(absent, fs.ErrNotExist) && !purge {
				return cli.WithCode(cli.ExitFailed, fmt.Errorf("%w in %s", sandbox.ErrNone, path))
			}
			if purge {
				env.Say("the sandbox in %s is removed", path)
			} else {
				env.Say("the sandbox in %s is stopped. To start it again: refloat sandbox up", path)
			}
			return nil
		},
	}
	dir.addFlag(cmd.Flags())
	cmd.Flags().BoolVar(&purge, "purge", false, "remove all files, including those of the clusters")
	return cmd
}

func newSandboxAssets(env cli.Env) *cobra.Command {
	var with withKubeadm
	var nodes NodeFlags
	var version string
	cmd := &cobra.Command{
		Use:   "assets",
		Short: "Download or build the binaries that the sandbox runs",
		Args:  cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			b, err := assets.Get(cmd.Context(), assets.Options{
				Version: version, From: assets.Official(), Kubeadm: bool(with), Containers: nodes.containers,
				Progress: func(line string) { env.Say("%s", line) },
			})
			if err != nil {
				return err
			}
			paths := slices.Concat([]string{b.Kubernetes, b.ClusterAPICore, b.Kwok},
				slices.Sorted(maps.Values(b.Components)), slices.Sorted(maps.Values(b.Providers)), slices.Compact(slices.Sorted(maps.Values(b.Node))))
			return env.Result("%v", strings.TrimSpace(strings.Join(paths, "\n")))
		},
	}
	flags := cmd.Flags()
	with.addFlag(flags)
	nodes.addRuntimeFlag(flags)
	VersionVar(flags, &version, assets.KubernetesVersion)
	return cmd
}

func newSandboxSupervise(env cli.Env) *cobra.Command {
	var dir sandboxDir
	var temporary bool
	cmd := &cobra.Command{
		Use:    "supervise",
		Short:  "Keep the parts of the sandbox running; started by 'sandbox up'",
		Hidden: true,
		Args:   cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			path, err := dir.resolve()
			if err != nil {
				return err
			}
			log, err := jsonlog.Setup(false)
			if err != nil {
				return err
			}
			supervise := func(ctx context.Context) error { return sandbox.Supervise(ctx, path, log) }
			if temporary {
				return workdir.WhileClaimed(cmd.Context(), env.Say, filepath.Dir(path), supervise)
			}
			return supervise(cmd.Context())
		},
	}
	cmd.Flags().BoolVar(&temporary, "temporary", false, "for refloat try: remove the sandbox if that command is killed")
	dir.addFlag(cmd.Flags())
	return cmd
}

// controllerUser returns the user of the sandbox's controller: its service account, but with a
// certificate instead of a token.
func controllerUser() controlplane.User {
	return controlplane.User{
		Name:   cli.AccountName(deploy.Namespace, deploy.Controller),
		Groups: []string{"system:serviceaccounts", "system:serviceaccounts:" + deploy.Namespace},
	}
}

// managementRules returns the policies and roles of deploy/.
func managementRules() ([]*unstructured.Unstructured, error) {
	policies, err := admission.All()
	if err != nil {
		return nil, err
	}
	access, err := deploy.Access()
	if err != nil {
		return nil, err
	}
	gitOps, err := deploy.GitOps()
	return slices.Concat(policies, access, gitOps), err
}

func newSandboxCleanDrill() *cobra.Command {
	return &cobra.Command{
		Use:    "clean-drill DIR",
		Short:  "Remove the temporary cluster if 'management drill' is killed; started by that command",
		Hidden: true,
		Args:   cli.OneArg("the directory of the drill"),
		RunE:   func(cmd *cobra.Command, args []string) error { return drill.Clean(cmd.Context(), args[0]) },
	}
}
