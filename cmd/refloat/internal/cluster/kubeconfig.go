package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/kubeconfig"
	"github.com/refloat-dev/refloat/internal/forwarder"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

type kubeconfigOptions struct {
	file string
	port uint16
	stop bool
	// The written context uses these.
	dir                 string
	credential, forward bool
}

// NewKubeconfigCommand returns refloat kubeconfig.
func NewKubeconfigCommand(env cli.Env) *cobra.Command {
	o := &kubeconfigOptions{}
	cmd := &cobra.Command{
		Use: "kubeconfig PLAN|RUN", Short: "Write a kubectl context that survives rebuilds",
		Long: `Add the context refloat/NAMESPACE/PLAN to your kubeconfig, and print its name. It leads to the active
cluster of the plan, also after a rebuild or a failover. With the name of a drill, it leads to its copy.

You get the roles that spec.access of the plan gives to your groups on the management cluster, with
tokens that last ten minutes. kubectl runs Refloat to renew them. Refloat then starts a forwarder
on loopback, which follows the address and the CA of the cluster, and ends after ten idle minutes.`,
		Args: func(cmd *cobra.Command, args []string) error {
			if o.stop || o.forward {
				return cli.NoArgs(cmd, args)
			}
			return cli.OneArg("the name of a plan or a drill. List plans: refloat get plans")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), env, args) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.file, "output-file", "", "kubeconfig file to add the context to (default: the one in use)")
	flags.Uint16Var(&o.port, "port", 0, "port of the forwarder, for all of your contexts (default: the present one, or a free one)")
	flags.BoolVar(&o.stop, "stop", false, "stop the forwarder and delete the stored tokens")
	flags.StringVar(&o.dir, "state-dir", "", "directory of the forwarder")
	flags.BoolVar(&o.credential, "credential", false, "be the credential plugin")
	flags.BoolVar(&o.forward, "forward", false, "be the forwarder")
	for _, name := range []string{"state-dir", "credential", "forward"} {
		flags.Lookup(name).Hidden = true
	}
	return cmd
}

func (o *kubeconfigOptions) run(ctx context.Context, env cli.Env, args []string) error {
	if o.dir == "" {
		beside, err := sandbox.DefaultDir()
		if err != nil {
			return cli.UsageError("HOME and XDG_STATE_HOME are not set")
		}
		o.dir = filepath.Join(filepath.Dir(beside), "access")
	}
	if !o.stop && !o.forward && !o.credential {
		return o.write(ctx, env, args[0])
	}
	state, err := forwarder.Open(o.dir)
	switch {
	case errors.Is(err, fs.ErrNotExist) && o.stop:
		return nil
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("the key of this context is missing from %s. Write the context again with refloat kubeconfig", o.dir)
	case err != nil:
		return err
	case o.stop:
		if err := state.Stop(ctx); err != nil {
			return err
		}
		env.Say("the forwarder is stopped")
		return nil
	case o.forward:
		return state.Serve(ctx, kubeconfig.Idle, func() { env.Print("listening") })
	}
	return o.plugin(ctx, env, state, args[0])
}

// contextOf returns the context for a plan or a drill, and the name of the management cluster's context.
func contextOf(env cli.Env, state *forwarder.State, name string) (*kubeconfig.Context, string, error) {
	c, namespace, err := env.Connect()
	if err != nil {
		return nil, "", err
	}
	raw, err := env.Loader().RawConfig()
	if err != nil {
		return nil, "", env.Unusable(err)
	}
	management := cmp.Or(env.Context, raw.CurrentContext)
	used := cmp.Or(raw.Contexts[management], &clientcmdapi.Context{})
	if strings.HasPrefix(used.AuthInfo, "refloat/") {
		return nil, "", cli.UsageError("context %s is not that of a management cluster. Choose one with --context", management)
	}
	server := cmp.Or(raw.Clusters[used.Cluster], &clientcmdapi.Cluster{}).Server
	return &kubeconfig.Context{
		State: state, Management: c, Key: client.ObjectKey{Namespace: namespace, Name: name},
		Identity: fmt.Sprintf("%q %q %q %q", server, used.AuthInfo, env.User, env.Groups),
		Warn:     func(warning string) { env.Say("warning: %s", warning) },
	}, management, nil
}

func (o *kubeconfigOptions) write(ctx context.Context, env cli.Env, name string) error {
	state, err := forwarder.Create(ctx, o.dir, int(o.port))
	if err != nil {
		return fmt.Errorf("set up the forwarder: %w", err)
	}
	c, management, err := contextOf(env, state, name)
	if err != nil {
		return err
	}
	switch later, err := c.Renew(ctx); {
	case later:
		env.Say("warning: %v", err)
	case errors.Is(err, kubeconfig.ErrNotFound):
		return cli.UsageError("%w", err)
	case err != nil:
		return cli.Explain(err, "get access")
	}
	plugin, err := o.pluginConfig(env, management, c.Key)
	if err != nil {
		return err
	}
	files, use := clientcmd.NewDefaultPathOptions(), "--context "+c.Name()
	if files.LoadingRules.ExplicitPath = cmp.Or(o.file, env.Kubeconfig); files.IsExplicitFile() {
		use = "--kubeconfig " + files.GetExplicitFile() + " " + use
	}
	if err := c.Write(files, plugin); err != nil {
		return fmt.Errorf("write the kubeconfig: %w", err)
	}
	env.Print("%s", c.Name())
	env.Say("To see what you may do with it: kubectl %s auth can-i --list", use)
	return nil
}

// pluginConfig returns a command that finds the same management cluster from any directory, whatever context is current.
func (o *kubeconfigOptions) pluginConfig(env cli.Env, management string, key client.ObjectKey) (clientcmdapi.ExecConfig, error) {
	program, err := exec.LookPath(os.Args[0]) // a link stays valid after an upgrade, and its target may not
	if err != nil {
		program, err = os.Executable()
	}
	paths := append([]string{program}, env.Loader().ConfigAccess().GetLoadingPrecedence()...)
	for i := 0; i < len(paths) && err == nil; i++ {
		paths[i], err = filepath.Abs(paths[i])
	}
	if err != nil {
		return clientcmdapi.ExecConfig{}, fmt.Errorf("find the program and the kubeconfig: %w", err)
	}
	args := []string{"kubeconfig", key.Name, "--credential", "--namespace=" + key.Namespace, "--context=" + management, "--state-dir=" + o.dir}
	if env.User != "" {
		args = append(args, "--as="+env.User)
	}
	for _, group := range env.Groups {
		args = append(args, "--as-group="+group)
	}
	return clientcmdapi.ExecConfig{Command: paths[0], Args: args, Env: []clientcmdapi.ExecEnvVar{
		{Name: clientcmd.RecommendedConfigPathEnvVar, Value: strings.Join(paths[1:], string(filepath.ListSeparator))},
	}}, nil
}

func (o *kubeconfigOptions) plugin(ctx context.Context, env cli.Env, state *forwarder.State, name string) error {
	c, _, err := contextOf(env, state, name)
	if err != nil {
		return err
	}
	program, err := os.Executable()
	if err != nil {
		return err
	}
	forward := exec.CommandContext(context.WithoutCancel(ctx), program, "kubeconfig", "--forward", "--state-dir="+o.dir)
	credential, err := c.Credential(ctx, forward)
	if errors.Is(err, kubeconfig.ErrRepeated) {
		return cli.ErrFailed
	}
	if err != nil {
		return cli.Explain(err, "context "+c.Name())
	}
	return json.NewEncoder(env.Out).Encode(credential)
}
