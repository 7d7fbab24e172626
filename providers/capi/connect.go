package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Workloads connects to the API servers of clusters, and makes sure that the right one answers.
type Workloads struct {
	clusters *Clusters
	catalog  *Catalog
}

const (
	// maxKubeconfig is the maximum size of a kubeconfig in bytes.
	maxKubeconfig = 256 << 10
	// probeTimeout bounds one request of Probe.
	probeTimeout = 10 * time.Second
	nodePage     = 500
)

// Connect returns the access to one incarnation from the kubeconfig Secret that Cluster API wrote.
// The provider controls this Secret. A kubeconfig that runs a program, reads a file, skips the
// check of the server or uses a proxy is a RefusedError. Nothing is sent to a cluster other than
// that of the incarnation: such a request fails with an IdentityChangedError or a RefusedError.
// Requests have no rate limit, so callers must set one.
func (w *Workloads) Connect(ctx context.Context, inc Incarnation) (*rest.Config, error) {
	obs, err := w.clusters.Observe(ctx, inc.Namespace, inc.Name)
	if err != nil {
		return nil, err
	}
	if !obs.Exists {
		return nil, &NotFoundError{Namespace: inc.Namespace, Name: inc.Name}
	}
	if obs.UID != inc.UID {
		return nil, &IdentityChangedError{Object: "Cluster " + inc.String(), Want: inc.UID, Got: obs.UID}
	}
	config, err := w.kubeconfig(ctx, inc)
	if err != nil {
		return nil, err
	}
	w.renewToken(config, inc)
	return config, w.addIdentityCheck(ctx, config, obs)
}

// kubeconfig reads the kubeconfig Secret of an incarnation.
func (w *Workloads) kubeconfig(ctx context.Context, inc Incarnation) (*rest.Config, error) {
	key := types.NamespacedName{Namespace: inc.Namespace, Name: secret.Name(inc.Name, secret.Kubeconfig)}
	holder := &corev1.Secret{}
	err := w.clusters.Client.Get(ctx, key, holder)
	if apierrors.IsNotFound(err) {
		return nil, notReadyf(v1beta1.ReasonNoKubeconfig, "Secret %s does not exist yet", key)
	}
	if err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", key, err)
	}
	if err := checkHolder(holder, inc); err != nil {
		return nil, err
	}
	if len(holder.Data[secret.KubeconfigDataName]) == 0 {
		return nil, notReadyf(v1beta1.ReasonNoKubeconfig, "Secret %s has no key %s yet", key, secret.KubeconfigDataName)
	}
	config, err := ParseKubeconfig(holder.Data[secret.KubeconfigDataName])
	if err != nil {
		return nil, refusedf(v1beta1.ReasonWrongKubeconfig, "Secret %s: %v", key, err)
	}
	return config, nil
}

// checkHolder returns an error unless the Secret belongs to this incarnation.
func checkHolder(holder *corev1.Secret, inc Incarnation) error {
	stale := func(format string, args ...any) error {
		return notReadyf(v1beta1.ReasonWrongKubeconfig, "Secret %s/%s: %s", holder.Namespace, holder.Name, fmt.Sprintf(format, args...))
	}
	if label := holder.Labels[clusterv1.ClusterNameLabel]; label != inc.Name {
		return stale("label %s is %q, not %q", clusterv1.ClusterNameLabel, label, inc.Name)
	}
	if holder.DeletionTimestamp != nil {
		return stale("is being deleted")
	}
	foreign := func(ref metav1.OwnerReference) bool {
		return ref.Kind == "Cluster" && strings.HasPrefix(ref.APIVersion, clusterv1.GroupVersion.Group+"/") && ref.UID != inc.UID
	}
	if slices.ContainsFunc(holder.OwnerReferences, foreign) {
		return stale("belongs to an earlier Cluster with this name")
	}
	return nil
}

// ParseKubeconfig builds the access from the current context of a kubeconfig. It uses only inline data.
// It refuses the same kubeconfigs as Connect. Its errors never contain anything from the kubeconfig.
func ParseKubeconfig(raw []byte) (*rest.Config, error) {
	if len(raw) > maxKubeconfig {
		return nil, fmt.Errorf("the kubeconfig has %d bytes; the maximum is %d", len(raw), maxKubeconfig)
	}
	kubeconfig, err := clientcmd.Load(raw)
	if err != nil {
		return nil, errors.New("the kubeconfig cannot be parsed") // the cause would quote the kubeconfig
	}
	current := kubeconfig.Contexts[kubeconfig.CurrentContext]
	if current == nil {
		return nil, errors.New("the kubeconfig has no current context")
	}
	cluster, user := kubeconfig.Clusters[current.Cluster], kubeconfig.AuthInfos[current.AuthInfo]
	if cluster == nil || user == nil {
		return nil, errors.New("the current context of the kubeconfig refers to a missing cluster or user")
	}
	if err := refuse(cluster, user); err != nil {
		return nil, err
	}
	return &rest.Config{
		Host: cluster.Server, BearerToken: user.Token, Username: user.Username, Password: user.Password,
		ServerName: cluster.TLSServerName, CAData: cluster.CertificateAuthorityData,
		CertData: user.ClientCertificateData, KeyData: user.ClientKeyData,
		QPS: -1, UserAgent: "refloat", WrapTransport: limitAnswers(),
	}, nil
}

func refuse(cluster *clientcmdapi.Cluster, user *clientcmdapi.AuthInfo) error {
	for _, check := range []struct {
		violated bool
		what     string
	}{
		{user.Exec != nil, "runs a program to log in (exec)"},
		{user.AuthProvider != nil, "uses an auth-provider plugin"},
		{
			user.ClientCertificate != "" || user.ClientKey != "" || user.TokenFile != "" || cluster.CertificateAuthority != "",
			"refers to files; use inline data",
		},
		{cluster.InsecureSkipTLSVerify, "does not verify the server certificate (insecure-skip-tls-verify)"},
		{cluster.ProxyURL != "", "uses a proxy (proxy-url)"},
		{
			user.Impersonate != "" || user.ImpersonateUID != "" || len(user.ImpersonateGroups) > 0 || len(user.ImpersonateUserExtra) > 0,
			"impersonates another user",
		},
		{!strings.HasPrefix(cluster.Server, "https://"), "has a server URL without https"},
		{strings.Contains(cluster.Server, "@"), "has credentials in the server URL, which is shown in messages"},
	} {
		if check.violated {
			return errors.New("the kubeconfig " + check.what)
		}
	}
	return nil
}

// Health is the answer of a workload cluster's API server.
type Health struct {
	// KubeSystemUID identifies the cluster from inside.
	KubeSystemUID types.UID
	// CreatedAt is when the kube-system namespace was created, by the clock of the cluster.
	CreatedAt time.Time
	// ReadyNodes is the number of Ready nodes, at most the requested number.
	ReadyNodes int
	// NotReady has the message of one node that is not Ready, if Probe saw one.
	NotReady string
	// Simulated is true if the cluster is marked as running no containers.
	Simulated bool
}

// Probe asks a workload cluster for /readyz, the kube-system namespace and its nodes, until
// minNodes of them are Ready. If the API server is not healthy, Probe returns a NotReadyError, with
// v1beta1.ReasonDenied if it refuses the credentials. Too few nodes are not an error.
func (w *Workloads) Probe(ctx context.Context, config *rest.Config, minNodes int) (Health, error) {
	access, err := probeClient(config)
	if err != nil {
		return Health{}, err
	}
	if err := access.CoreV1().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error(); err != nil {
		return Health{}, unready(config, "/readyz", err)
	}
	health, err := identify(ctx, config, access)
	if err != nil {
		return Health{}, err
	}
	health.ReadyNodes, health.NotReady, err = readyNodes(ctx, access, minNodes)
	if err != nil {
		return Health{}, unready(config, "nodes", err)
	}
	return health, nil
}

// Identify asks a workload cluster only for its identity. An API server that reports itself unready
// because of a single failed check may still have users. Errors are those of Probe.
func (w *Workloads) Identify(ctx context.Context, config *rest.Config) (Health, error) {
	access, err := probeClient(config)
	if err != nil {
		return Health{}, err
	}
	return identify(ctx, config, access)
}

func probeClient(config *rest.Config) (kubernetes.Interface, error) {
	bounded := rest.CopyConfig(config)
	bounded.Timeout = probeTimeout
	access, err := kubernetes.NewForConfig(bounded)
	if err != nil {
		return nil, notReadyf(v1beta1.ReasonWrongKubeconfig, "the kubeconfig has invalid credentials")
	}
	return access, nil
}

func identify(ctx context.Context, config *rest.Config, access kubernetes.Interface) (Health, error) {
	system, err := access.CoreV1().Namespaces().Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{})
	if err != nil {
		return Health{}, unready(config, "namespace kube-system", err)
	}
	simulated := system.Labels[keys.LabelSimulated] == "true"
	return Health{KubeSystemUID: system.UID, CreatedAt: system.CreationTimestamp.Time, Simulated: simulated}, nil
}

// Foreign text: /readyz of the API server answers with a list in plain text.
func unready(config *rest.Config, what string, err error) error {
	if wrong := unproven(err); wrong != nil {
		return wrong
	}
	if apierrors.IsUnauthorized(err) || apierrors.IsForbidden(err) {
		return notReadyf(v1beta1.ReasonDenied,
			"%s answers, but the credentials of its kubeconfig may not read %s: %s", config.Host, what, oneLine(err.Error()))
	}
	if failing := failedCheck.FindAllString(err.Error(), -1); len(failing) > 0 {
		return notReadyf(v1beta1.ReasonNoAnswer, "%s is not ready yet: %s", config.Host, strings.Join(failing, " "))
	}
	return notReadyf(v1beta1.ReasonNoAnswer, "%s does not answer the request for %s: %s", config.Host, what, oneLine(err.Error()))
}

// failedCheck matches one failed check in the answer of /readyz.
var failedCheck = regexp.MustCompile(`\[-\][\w/.-]+`)

// saysReady stands in for IsNodeReady of Cluster API. Its package imports all informers of client-go, which the linker would
// have to load for the tests of every package above this one.
func saysReady(c corev1.NodeCondition) bool {
	return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
}

func readyNodes(ctx context.Context, access kubernetes.Interface, enough int) (ready int, notReady string, err error) {
	next := ""
	for ready < enough {
		page, err := access.CoreV1().Nodes().List(ctx, metav1.ListOptions{Limit: nodePage, Continue: next})
		if err != nil {
			return 0, "", err
		}
		for i := range page.Items {
			if slices.ContainsFunc(page.Items[i].Status.Conditions, saysReady) {
				ready++
			} else if notReady == "" {
				notReady = whyNotReady(&page.Items[i])
			}
		}
		if next = page.Continue; next == "" {
			break
		}
	}
	return ready, notReady, nil
}

// whyNotReady returns "" if the node reports no reason.
func whyNotReady(node *corev1.Node) string {
	for _, c := range node.Status.Conditions {
		if why := cmp.Or(c.Message, c.Reason); c.Type == corev1.NodeReady && why != "" {
			return fmt.Sprintf("node %s is not Ready: %s", node.Name, oneLine(why))
		}
	}
	return ""
}
