package capi

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"golang.org/x/oauth2"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	rbacv1client "k8s.io/client-go/kubernetes/typed/rbac/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// accessFieldManager is the field manager of the accounts.
	accessFieldManager = "refloat-access"

	// tokenLife is the lifetime of a token. It is renewed after four fifths of it.
	tokenLife = time.Hour
	// rightsEvery and rightsWithin are the interval and the time limit of the check for new rights.
	// An API server applies new rights a moment after they were written, without an event.
	rightsEvery  = 10 * time.Millisecond
	rightsWithin = 10 * time.Second
	// tokenRequestTimeout is the time limit of one request for a token. Several of them fit into
	// probeTimeout.
	tokenRequestTimeout = 3 * time.Second
)

// AssumeRole returns access to a workload cluster as the service account of a role, which has fewer
// rights than the administrator of Connect. It creates the account if needed. Tokens are valid for
// an hour and are renewed. The administrator's credentials are used for nothing else. The caller
// must have checked that this is the right cluster.
func (w *Workloads) AssumeRole(ctx context.Context, admin *rest.Config, role Role) (*rest.Config, error) {
	return w.AssumeRoleWith(ctx, admin, role)
}

// AssumeRoleWith adds rules to those of the role.
func (w *Workloads) AssumeRoleWith(ctx context.Context, admin *rest.Config, role Role, more ...rbacv1.PolicyRule) (*rest.Config, error) {
	rights, ok := roles[role]
	if !ok {
		return nil, refusedf(v1beta1.ReasonInternalError, "unknown role %q", role)
	}
	rights = rights.with(more)
	access, err := probeClient(admin)
	if err != nil {
		return nil, err
	}
	l := &tokenIssuer{core: access.CoreV1(), role: role, rights: rights, life: tokenLife, now: w.clusters.Clock.Now}
	made, err := l.ensure(ctx, access.RbacV1())
	if err != nil {
		return nil, l.failed(admin, "create", err)
	}
	limited := rest.AnonymousClientConfig(admin)
	limited.QPS, limited.UserAgent = -1, "refloat"
	limited.WrapTransport = transport.Wrappers(limitAnswers(), transport.ResettableTokenSourceWrapTransport(transport.NewCachedTokenSource(l)))
	if !made {
		return limited, nil
	}
	if err := l.await(ctx, limited); err != nil {
		return nil, l.failed(admin, "use", err)
	}
	return limited, nil
}

// tokenIssuer creates one account and its tokens.
type tokenIssuer struct {
	// core is not a whole clientset, which takes 30 KiB, because the heartbeat keeps an issuer for each cluster.
	core   corev1client.CoreV1Interface
	role   Role
	rights rights
	life   time.Duration
	now    func() time.Time
}

func (l *tokenIssuer) failed(admin *rest.Config, verb string, err error) error {
	if wrong := unproven(err); wrong != nil {
		return wrong
	}
	return notReadyf(v1beta1.ReasonNoAnswer,
		"cannot %s the service account kube-system/%s at %s: %s", verb, l.role, admin.Host, oneLine(err.Error()))
}

// ensure creates the account with the rights of this version of Refloat, if needed. The account is
// written last, so if it exists, its rights exist, too.
func (l *tokenIssuer) ensure(ctx context.Context, rbac rbacv1client.RbacV1Interface) (made bool, err error) {
	digest := l.rights.digest(l.role)
	accounts := l.core.ServiceAccounts(metav1.NamespaceSystem)
	found, err := accounts.Get(ctx, string(l.role), metav1.GetOptions{})
	if err == nil && found.Annotations[keys.AnnotationRights] == digest {
		return false, nil
	}
	if err != nil && !apierrors.IsNotFound(err) {
		return false, err
	}
	labels := map[string]string{keys.LabelAccess: "true"}
	if len(l.rights.rules) > 0 {
		role := rbacv1ac.ClusterRole(l.role.clusterWide()).WithLabels(labels)
		for _, r := range l.rights.rules {
			role.WithRules(rbacv1ac.PolicyRule().WithAPIGroups(r.APIGroups...).WithResources(r.Resources...).
				WithResourceNames(r.ResourceNames...).WithVerbs(r.Verbs...))
		}
		if _, err := rbac.ClusterRoles().Apply(ctx, role, applyingAccess); err != nil {
			return false, err
		}
	}
	binding := rbacv1ac.ClusterRoleBinding(l.role.clusterWide()).WithLabels(labels).
		WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("ClusterRole").WithName(l.rights.bound(l.role))).
		WithSubjects(rbacv1ac.Subject().WithKind(rbacv1.ServiceAccountKind).WithName(string(l.role)).WithNamespace(metav1.NamespaceSystem))
	if _, err := rbac.ClusterRoleBindings().Apply(ctx, binding, applyingAccess); err != nil {
		return false, err
	}
	account := corev1ac.ServiceAccount(string(l.role), metav1.NamespaceSystem).WithLabels(labels).
		WithAnnotations(map[string]string{keys.AnnotationRights: digest}).WithAutomountServiceAccountToken(false)
	_, err = accounts.Apply(ctx, account, applyingAccess)
	return true, err
}

// await waits until the API server applies new rights.
func (l *tokenIssuer) await(ctx context.Context, limited *rest.Config) error {
	account, err := probeClient(limited)
	if err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, rightsEvery, rightsWithin, true, func(ctx context.Context) (bool, error) {
		review := &authorizationv1.SelfSubjectAccessReview{
			Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: l.rights.proof.DeepCopy()},
		}
		answer, err := account.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		if apierrors.IsUnauthorized(err) {
			return false, nil // the API server does not know the account yet
		}
		return err == nil && answer.Status.Allowed, err
	})
}

// Token implements oauth2.TokenSource.
func (l *tokenIssuer) Token() (*oauth2.Token, error) {
	ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
	defer cancel()
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(l.life / time.Second))}}
	asked := l.now()
	var answer *authenticationv1.TokenRequest
	// The client itself retries only reads when a connection breaks. A token request changes
	// nothing either, so a retry is safe.
	err := retry.OnError(retry.DefaultBackoff, undecided, func() (err error) {
		ctx, cancel := context.WithTimeout(ctx, tokenRequestTimeout)
		defer cancel()
		answer, err = l.core.ServiceAccounts(metav1.NamespaceSystem).CreateToken(ctx, string(l.role), request, metav1.CreateOptions{})
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("request a token for service account kube-system/%s: %w", l.role, err)
	}
	// The server may grant another lifetime than requested, and its clock may be wrong.
	granted := time.Duration(ptr.Deref(answer.Spec.ExpirationSeconds, 0)) * time.Second
	return &oauth2.Token{AccessToken: answer.Status.Token, Expiry: asked.Add(granted * 4 / 5)}, nil
}

// undecided reports whether the same request may succeed later.
func undecided(err error) bool {
	refusals := []func(error) bool{
		apierrors.IsUnauthorized, apierrors.IsForbidden, apierrors.IsNotFound, apierrors.IsBadRequest, apierrors.IsInvalid,
	}
	for _, decided := range refusals {
		if decided(err) {
			return false
		}
	}
	return true
}

// digest identifies the rights. It changes if a version of Refloat needs other rights.
func (r rights) digest(role Role) string {
	raw, err := json.Marshal(struct {
		Rules []rbacv1.PolicyRule
		Bound string
		Name  string
	}{r.rules, r.to, role.clusterWide()})
	if err != nil {
		return "" // not possible with plain strings
	}
	return text.Digest(raw)[:16]
}
