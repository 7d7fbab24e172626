package hub

import (
	"cmp"
	"context"
	"fmt"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
)

// importTokenLife is the lifetime of the token with which a hub installs its agent.
const importTokenLife = time.Hour

var applying = metav1.ApplyOptions{FieldManager: "refloat-access", Force: true}

// credentials let a hub reach the new cluster. They are never those of Cluster API, which cannot be
// revoked and may expire within minutes.
type credentials struct {
	server, serverName string
	ca                 []byte
	token              string
}

func (c credentials) kubeconfig(name string) ([]byte, error) {
	return clientcmd.Write(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{name: {Server: c.server, TLSServerName: c.serverName, CertificateAuthorityData: c.ca}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{name: {Token: c.token}},
		Contexts:       map[string]*clientcmdapi.Context{name: {Cluster: name, AuthInfo: name}},
		CurrentContext: name,
	})
}

// tokenSource returns a token of an account in the new cluster.
type tokenSource func(context.Context, kubernetes.Interface, *corev1.ServiceAccount) (string, error)

// credentials creates the account of the hub in the new cluster, if needed.
func (s *session) credentials(ctx context.Context, issue tokenSource) (credentials, error) {
	config, err := s.Workload(ctx)
	if err != nil {
		return credentials{}, err
	}
	cluster, err := kubernetes.NewForConfig(config)
	if err != nil {
		return credentials{}, fmt.Errorf("connect to Cluster %s: %w", s.Cluster, err)
	}
	name, labels := manifests.HubAccountPrefix+s.Hub.Name, map[string]string{keys.LabelAccess: "true"}
	if err := s.bind(ctx, cluster, name, cmp.Or(s.Hub.ClusterRole, "cluster-admin")); err != nil {
		return credentials{}, err
	}
	account, err := cluster.CoreV1().ServiceAccounts(metav1.NamespaceSystem).Apply(ctx,
		corev1ac.ServiceAccount(name, metav1.NamespaceSystem).WithLabels(labels).WithAutomountServiceAccountToken(false), applying)
	if err != nil {
		return credentials{}, fmt.Errorf("create ServiceAccount kube-system/%s in Cluster %s: %w", name, s.Cluster, err)
	}
	token, err := issue(ctx, cluster, account)
	if err != nil {
		return credentials{}, fmt.Errorf("get a token for ServiceAccount kube-system/%s in Cluster %s: %w", name, s.Cluster, err)
	}
	return credentials{server: config.Host, serverName: config.ServerName, ca: config.CAData, token: token}, nil
}

// bind gives the account of the hub a role. The API server accepts a binding to a role that does not
// exist, and refuses to change the role of a binding.
func (s *session) bind(ctx context.Context, cluster kubernetes.Interface, name, role string) error {
	if _, err := cluster.RbacV1().ClusterRoles().Get(ctx, role, metav1.GetOptions{}); apierrors.IsNotFound(err) {
		return fmt.Errorf("ClusterRole %q (spec.hubs) does not exist in Cluster %s; add it to Git, or name another", role, s.Cluster)
	} else if err != nil {
		return fmt.Errorf("read ClusterRole %s in Cluster %s: %w", role, s.Cluster, err)
	}
	bindings := cluster.RbacV1().ClusterRoleBindings()
	old, err := bindings.Get(ctx, name, metav1.GetOptions{})
	if err == nil && old.RoleRef.Name != role && old.Labels[keys.LabelAccess] != "" {
		err = bindings.Delete(ctx, name, *metav1.NewPreconditionDeleteOptions(string(old.UID)))
	}
	if err == nil || apierrors.IsNotFound(err) {
		_, err = bindings.Apply(ctx, rbacv1ac.ClusterRoleBinding(name).WithLabels(map[string]string{keys.LabelAccess: "true"}).
			WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("ClusterRole").WithName(role)).
			WithSubjects(rbacv1ac.Subject().WithKind(rbacv1.ServiceAccountKind).WithNamespace(metav1.NamespaceSystem).WithName(name)), applying)
	}
	if err != nil {
		return fmt.Errorf("create ClusterRoleBinding %s in Cluster %s: %w", name, s.Cluster, err)
	}
	return nil
}

// lastingToken returns a token that is valid until its Secret or its account is deleted.
func lastingToken(ctx context.Context, cluster kubernetes.Interface, account *corev1.ServiceAccount) (string, error) {
	secret, err := cluster.CoreV1().Secrets(account.Namespace).Apply(ctx, corev1ac.Secret(account.Name, account.Namespace).
		WithType(corev1.SecretTypeServiceAccountToken).WithAnnotations(map[string]string{corev1.ServiceAccountNameKey: account.Name}).
		WithOwnerReferences(metav1ac.OwnerReference().
			WithAPIVersion("v1").WithKind("ServiceAccount").WithName(account.Name).WithUID(account.UID)), applying)
	if err != nil {
		return "", err
	}
	if token := secret.Data[corev1.ServiceAccountTokenKey]; len(token) > 0 {
		return string(token), nil
	}
	return "", fmt.Errorf("the controller manager has not filled Secret %s yet", secret.Name)
}

// importToken returns a token that expires soon.
func importToken(ctx context.Context, cluster kubernetes.Interface, account *corev1.ServiceAccount) (string, error) {
	request := &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(importTokenLife / time.Second))},
	}
	answer, err := cluster.CoreV1().ServiceAccounts(account.Namespace).CreateToken(ctx, account.Name, request, metav1.CreateOptions{})
	if err != nil {
		return "", err
	}
	return answer.Status.Token, nil
}
