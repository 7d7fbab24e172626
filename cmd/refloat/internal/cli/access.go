package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/baseline"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller"
)

// Access has the global flags. Most are for the connection to the management cluster, like those of kubectl.
type Access struct {
	Kubeconfig string
	Context    string
	Namespace  string
	// User and Groups to impersonate.
	User   string
	Groups []string
	// Details is the value of -v.
	Details bool
}

// AddFlags adds the global flags.
func (a *Access) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&a.Kubeconfig, "kubeconfig", "", "kubeconfig file (default: $KUBECONFIG, then ~/.kube/config)")
	flags.StringVar(&a.Context, "context", "", "context of the kubeconfig")
	flags.StringVarP(&a.Namespace, "namespace", "n", "", "namespace of plans and runs (default: that of the context)")
	flags.StringVar(&a.User, "as", "", "user to impersonate")
	flags.StringArrayVar(&a.Groups, "as-group", nil, "group to impersonate (repeatable)")
	flags.BoolVarP(&a.Details, "verbose", "v", false, "show details")
}

// Loader returns the kubeconfig with the overrides of the flags.
func (a *Access) Loader() clientcmd.ClientConfig {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = a.Kubeconfig
	overrides := &clientcmd.ConfigOverrides{CurrentContext: a.Context}
	overrides.Context.Namespace = a.Namespace
	overrides.AuthInfo.Impersonate, overrides.AuthInfo.ImpersonateGroups = a.User, a.Groups
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides)
}

// Home returns the namespace for commands without an explicit one.
func (a *Access) Home() (string, error) {
	unnamed := *a
	unnamed.Namespace = ""
	return unnamed.CurrentNamespace()
}

// CurrentNamespace returns the namespace of --namespace, or else that of the context.
func (a *Access) CurrentNamespace() (string, error) {
	namespace, _, err := a.Loader().Namespace()
	if err != nil {
		return "", a.Unusable(err)
	}
	return namespace, nil
}

// Config returns the connection to the management cluster.
func (a *Access) Config() (*rest.Config, error) {
	config, err := a.Loader().ClientConfig()
	if err != nil {
		return nil, a.Unusable(err)
	}
	config.UserAgent = "refloat"
	return config, nil
}

// Unusable explains an error from loading the kubeconfig. client-go skips missing files of KUBECONFIG
// and then only reports that there is no configuration.
func (a *Access) Unusable(err error) error {
	named, from := a.Kubeconfig, "--kubeconfig"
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
		return UsageError("kubeconfig %s not found. Check %s, or start a local management cluster: refloat sandbox up", named, from)
	case !clientcmd.IsEmptyConfig(err):
		return UsageError("read kubeconfig: %w", err)
	case named != "":
		return UsageError("kubeconfig %s has no current context with a cluster. Choose one with --context", named)
	}
	return UsageError("no management cluster: set KUBECONFIG or --kubeconfig, or start a local one with 'refloat sandbox up'")
}

// Connect returns a client of the management cluster and the namespace to work in.
func (a *Access) Connect() (client.WithWatch, string, error) {
	config, err := a.Config()
	if err != nil {
		return nil, "", err
	}
	namespace, err := a.CurrentNamespace()
	if err != nil {
		return nil, "", err
	}
	c, err := ClientFor(config)
	return c, namespace, err
}

// Plan connects to the management cluster and reads a plan.
func (a *Access) Plan(ctx context.Context, name string) (client.WithWatch, *v1beta1.RecoveryPlan, error) {
	c, namespace, err := a.Connect()
	if err != nil {
		return nil, nil, err
	}
	plan, err := FindPlan(ctx, c, namespace, name)
	return c, plan, err
}

// ClientFor returns a client for a connection to the management cluster.
func ClientFor(config *rest.Config) (client.WithWatch, error) {
	c, err := PlainClient(config)
	if err != nil {
		return nil, err
	}
	return capi.AnyVersion(c), nil
}

// PlainClient is ClientFor without the conversion between versions of Cluster API.
func PlainClient(config *rest.Config) (client.WithWatch, error) {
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

// OnNamed returns the RunE of a command whose argument names an object of the management cluster.
func (a *Access) OnNamed(run func(context.Context, client.WithWatch, client.ObjectKey) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		c, namespace, err := a.Connect()
		if err != nil {
			return err
		}
		return run(cmd.Context(), c, client.ObjectKey{Namespace: namespace, Name: args[0]})
	}
}

// FindPlan returns the named plan.
func FindPlan(ctx context.Context, c client.Client, namespace, name string) (*v1beta1.RecoveryPlan, error) {
	plan := &v1beta1.RecoveryPlan{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, plan); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, UsageError("plan %q not found in namespace %q. List plans: refloat get plans -A", name, namespace)
		}
		return nil, Explain(err, "read the plan")
	}
	return plan, nil
}

// SelectPlans returns the selected plans, sorted by name. It fails if there are none.
func SelectPlans(ctx context.Context, c client.Client, namespace string, selector labels.Selector) ([]v1beta1.RecoveryPlan, error) {
	ctx, cancel := context.WithTimeout(ctx, baseline.Timeout)
	defer cancel()
	list := &v1beta1.RecoveryPlanList{}
	if err := c.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, Explain(err, "list plans")
	}
	if len(list.Items) == 0 && !selector.Empty() {
		return nil, UsageError("no plans in namespace %q match %s. List their labels: kubectl get recoveryplans -n %[1]s --show-labels",
			namespace, selector)
	}
	if len(list.Items) == 0 {
		return nil, UsageError("no plans found in namespace %q. List plans: refloat get plans -A", namespace)
	}
	slices.SortFunc(list.Items, func(a, b v1beta1.RecoveryPlan) int { return strings.Compare(a.Name, b.Name) })
	return list.Items, nil
}

// WatchFrom watches an object from the version that was read. Otherwise, a change in between would be missed.
func WatchFrom(ctx context.Context, c client.WithWatch, kind client.ObjectList, o client.Object) (watch.Interface, error) {
	return c.Watch(ctx, kind, &client.ListOptions{
		Namespace:     o.GetNamespace(),
		FieldSelector: fields.OneTermEqualSelector("metadata.name", o.GetName()),
		Raw:           &metav1.ListOptions{ResourceVersion: o.GetResourceVersion()},
	})
}

// AccountName returns the user name of a service account.
func AccountName(namespace, account string) string {
	return fmt.Sprintf("system:serviceaccount:%s:%s", namespace, account)
}
