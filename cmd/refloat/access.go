package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller"
)

// access has the flags for the connection to the management cluster, like kubectl.
type access struct {
	kubeconfig string
	context    string
	namespace  string
	// user and groups to impersonate.
	user   string
	groups []string
}

func (a *access) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&a.kubeconfig, "kubeconfig", "", "kubeconfig file (default: $KUBECONFIG, then ~/.kube/config)")
	flags.StringVar(&a.context, "context", "", "context of the kubeconfig")
	flags.StringVarP(&a.namespace, "namespace", "n", "", "namespace of plans and runs (default: that of the context)")
	flags.StringVar(&a.user, "as", "", "user to impersonate")
	flags.StringArrayVar(&a.groups, "as-group", nil, "group to impersonate (repeatable)")
}

func (a *access) loader() clientcmd.ClientConfig {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = a.kubeconfig
	overrides := &clientcmd.ConfigOverrides{CurrentContext: a.context}
	overrides.Context.Namespace = a.namespace
	overrides.AuthInfo.Impersonate, overrides.AuthInfo.ImpersonateGroups = a.user, a.groups
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides)
}

// home returns the namespace for commands without an explicit one.
func (a *access) home() (string, error) {
	unnamed := *a
	unnamed.namespace = ""
	namespace, _, err := unnamed.loader().Namespace()
	if err != nil {
		return "", a.unusable(err)
	}
	return namespace, nil
}

// config returns the connection to the management cluster.
func (a *access) config() (*rest.Config, error) {
	config, err := a.loader().ClientConfig()
	if err != nil {
		return nil, a.unusable(err)
	}
	config.UserAgent = "refloat"
	return config, nil
}

// unusable explains an error from loading the kubeconfig. client-go skips missing files of KUBECONFIG
// and then only reports that there is no configuration.
func (a *access) unusable(err error) error {
	named, from := a.kubeconfig, "--kubeconfig"
	files := []string{named}
	if named == "" {
		named, from = os.Getenv(clientcmd.RecommendedConfigPathEnvVar), clientcmd.RecommendedConfigPathEnvVar
		files = filepath.SplitList(named)
	}
	found := slices.ContainsFunc(files, func(file string) bool {
		_, err := os.Stat(file)
		return !errors.Is(err, fs.ErrNotExist)
	})
	switch {
	case named != "" && !found:
		return usageError("kubeconfig %s not found. Check %s, or start a local management cluster: refloat sandbox up", named, from)
	case !clientcmd.IsEmptyConfig(err):
		return usageError("read kubeconfig: %w", err)
	case named != "":
		return usageError("kubeconfig %s has no current context with a cluster. Choose one with --context", named)
	}
	return usageError("no management cluster: set KUBECONFIG or --kubeconfig, or start a local one with 'refloat sandbox up'")
}

// connect returns a client of the management cluster and the namespace to work in.
func (a *access) connect() (client.WithWatch, string, error) {
	config, err := a.config()
	if err != nil {
		return nil, "", err
	}
	namespace, _, err := a.loader().Namespace()
	if err != nil {
		return nil, "", a.unusable(err)
	}
	c, err := clientFor(config)
	return c, namespace, err
}

// plan connects to the management cluster and reads a plan.
func (a *access) plan(ctx context.Context, name string) (client.WithWatch, *v1beta1.RecoveryPlan, error) {
	c, namespace, err := a.connect()
	if err != nil {
		return nil, nil, err
	}
	plan, err := findPlan(ctx, c, namespace, name)
	return c, plan, err
}

// clientFor returns a client for a connection to the management cluster.
func clientFor(config *rest.Config) (client.WithWatch, error) {
	c, err := plainClient(config)
	if err != nil {
		return nil, err
	}
	return watching{capi.AnyVersion(c), c}, nil
}

func plainClient(config *rest.Config) (client.WithWatch, error) {
	scheme := runtime.NewScheme()
	if err := controller.AddToScheme(scheme); err != nil {
		return nil, err
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", config.Host, err)
	}
	return c, nil
}

// watching adds the watches of one client to another.
type watching struct {
	client.Client
	watches client.WithWatch
}

// Watch implements client.WithWatch.
func (w watching) Watch(ctx context.Context, list client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
	return w.watches.Watch(ctx, list, options...)
}

// onNamed returns the RunE of a command whose argument names an object of the management cluster.
func (a *access) onNamed(run func(context.Context, client.WithWatch, client.ObjectKey) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		c, namespace, err := a.connect()
		if err != nil {
			return err
		}
		return run(cmd.Context(), c, client.ObjectKey{Namespace: namespace, Name: args[0]})
	}
}
