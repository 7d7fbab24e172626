package capi

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// UserAccountPrefix starts the name of the service account of a user.
	UserAccountPrefix = "refloat-user-"
	// UserTokenLife is the lifetime of the token of a user. An API server grants no shorter one.
	UserTokenLife = 10 * time.Minute
)

// Grant is one role that a plan gives to one group. Without a namespace, it applies to the whole cluster.
type Grant struct{ Group, ClusterRole, Namespace string }

// Grants returns the entries of spec.access, one for each namespace.
func Grants(access []v1beta1.GroupAccess) (grants []Grant) {
	for _, a := range access {
		if len(a.Namespaces) == 0 {
			grants = append(grants, Grant{a.Group, a.ClusterRole, ""})
		}
		for _, namespace := range a.Namespaces {
			grants = append(grants, Grant{a.Group, a.ClusterRole, namespace})
		}
	}
	return grants
}

// User is a user of the management cluster, with the roles that a plan gives to the user's groups.
type User struct {
	Name, Plan string
	Grants     []Grant
}

var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// account returns a name that shows the user in audit logs. It depends on the grants, so that a token
// never gains rights after it was issued.
func (u User) account() string {
	readable := notInNames.ReplaceAllString(strings.ToLower(u.Name), "-")
	return fmt.Sprintf("%s%.28s-%s", UserAccountPrefix, readable, shortDigest(u))
}

func shortDigest(v any) string { return fmt.Sprintf("%.10x", sha256.Sum256(fmt.Appendf(nil, "%q", v))) }

// UserToken creates the service account of a user with its bindings, and returns a token for
// UserTokenLife. The notes name grants that have no effect. The caller must have checked that this is
// the right cluster.
func (w *Workloads) UserToken(ctx context.Context, admin *rest.Config, u User) (token string, notes []string, err error) {
	access, err := probeClient(admin)
	if err != nil {
		return "", nil, err
	}
	l := &tokenIssuer{core: access.CoreV1(), role: Role(u.account()), life: UserTokenLife, now: w.clusters.Clock.Now}
	account := corev1ac.ServiceAccount(u.account(), metav1.NamespaceSystem).WithLabels(map[string]string{keys.LabelAccess: "true"}).
		WithAnnotations(map[string]string{keys.AnnotationUser: u.Name}).WithAutomountServiceAccountToken(false)
	if _, err := access.CoreV1().ServiceAccounts(metav1.NamespaceSystem).Apply(ctx, account, applyingAccess); err != nil {
		return "", nil, l.failed(admin, "create", err)
	}
	issued, err := l.Token()
	if err != nil {
		return "", nil, l.failed(admin, "use", err)
	}
	limited := rest.AnonymousClientConfig(admin)
	limited.BearerToken, limited.WrapTransport = issued.AccessToken, limitAnswers()
	for _, g := range u.Grants {
		proof, err := bind(ctx, access, u, g)
		if apierrors.IsNotFound(err) || apierrors.HasStatusCause(err, "NamespaceTerminating") {
			notes = append(notes, fmt.Sprintf("group %s does not get the role %s: %s", g.Group, g.ClusterRole, oneLine(err.Error())))
			continue
		}
		if err == nil && proof != nil {
			l.rights.proof = *proof
			err = l.await(ctx, limited)
		}
		if err != nil {
			return "", nil, l.failed(admin, "give a role to", err)
		}
	}
	return issued.AccessToken, notes, nil
}

var applyingAccess = metav1.ApplyOptions{FieldManager: accessFieldManager, Force: true}

// bind gives a role to the account of a user. It returns an action that the role allows; nil if there is none.
func bind(ctx context.Context, access kubernetes.Interface, u User, g Grant) (*authorizationv1.ResourceAttributes, error) {
	rbac, name := access.RbacV1(), u.account()+"."+shortDigest(g)
	role, err := rbac.ClusterRoles().Get(ctx, g.ClusterRole, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	labels := map[string]string{keys.LabelAccess: "true"}
	annotations := map[string]string{keys.AnnotationUser: u.Name, keys.AnnotationGroup: g.Group, keys.AnnotationGrantedBy: u.Plan}
	ref := rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("ClusterRole").WithName(g.ClusterRole)
	subject := rbacv1ac.Subject().WithKind(rbacv1.ServiceAccountKind).WithName(u.account()).WithNamespace(metav1.NamespaceSystem)
	if g.Namespace == "" {
		binding := rbacv1ac.ClusterRoleBinding(name).WithLabels(labels).WithAnnotations(annotations).WithRoleRef(ref).WithSubjects(subject)
		_, err = rbac.ClusterRoleBindings().Apply(ctx, binding, applyingAccess)
	} else {
		binding := rbacv1ac.RoleBinding(name, g.Namespace).WithLabels(labels).WithAnnotations(annotations).WithRoleRef(ref).WithSubjects(subject)
		_, err = rbac.RoleBindings(g.Namespace).Apply(ctx, binding, applyingAccess)
	}
	for _, r := range role.Rules {
		if len(r.Resources) > 0 && len(r.ResourceNames) == 0 {
			resource, sub, _ := strings.Cut(r.Resources[0], "/")
			return &authorizationv1.ResourceAttributes{
				Namespace:   g.Namespace,
				Verb:        r.Verbs[0],
				Group:       r.APIGroups[0],
				Resource:    resource,
				Subresource: sub,
			}, err
		}
	}
	return nil, err
}

// RevokeUsers deletes the bindings that UserToken created for a plan, except those for the grants that it still has.
func RevokeUsers(ctx context.Context, admin *rest.Config, plan string, kept []Grant) error {
	access, err := probeClient(admin)
	if err != nil {
		return err
	}
	rbac, ours := access.RbacV1(), metav1.ListOptions{LabelSelector: keys.LabelAccess}
	revoked := func(o metav1.ObjectMeta, ref rbacv1.RoleRef) bool {
		grant := Grant{o.Annotations[keys.AnnotationGroup], ref.Name, o.Namespace}
		return o.Annotations[keys.AnnotationGrantedBy] == plan && !slices.Contains(kept, grant)
	}
	everywhere, err := rbac.ClusterRoleBindings().List(ctx, ours)
	if err != nil {
		return fmt.Errorf("list the ClusterRoleBindings at %s: %w", admin.Host, err)
	}
	namespaced, err := rbac.RoleBindings("").List(ctx, ours)
	if err != nil {
		return fmt.Errorf("list the RoleBindings at %s: %w", admin.Host, err)
	}
	for _, b := range everywhere.Items {
		if revoked(b.ObjectMeta, b.RoleRef) {
			err = errors.Join(err, client.IgnoreNotFound(rbac.ClusterRoleBindings().Delete(ctx, b.Name, metav1.DeleteOptions{})))
		}
	}
	for _, b := range namespaced.Items {
		if revoked(b.ObjectMeta, b.RoleRef) {
			err = errors.Join(err, client.IgnoreNotFound(rbac.RoleBindings(b.Namespace).Delete(ctx, b.Name, metav1.DeleteOptions{})))
		}
	}
	return err
}
