//go:build real

package stories

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset/typed/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"
)

// TestMissingRight installs a kind of a provider that the destroyer may not list. The run must fail
// before it deletes a Cluster, because it could not see which objects remain.
func TestMissingRight(t *testing.T) {
	const name, sentence = "reef", "system:serviceaccount:refloat-system:refloat-destroyer may not list providerserviceaccounts.vmware.infrastructure.cluster.x-k8s.io in namespace default"
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n"})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	before := clusterUID(t, name)

	access := box.management(t)
	withoutAnyKind(t, kubernetes.NewForConfigOrDie(access))
	definitions := apiextensions.NewForConfigOrDie(access).CustomResourceDefinitions()
	kind := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal([]byte(definition(withheldGroup, "v1beta2", "ProviderServiceAccount")), kind); err != nil {
		t.Fatal(err)
	}
	if _, err := definitions.Create(t.Context(), kind, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx := context.WithoutCancel(t.Context())
		if err := definitions.Delete(ctx, kind.Name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			t.Error(err)
		}
		// While discovery lists the kind, the runs of the next test miss the same right.
		server := kubernetes.NewForConfigOrDie(access).Discovery()
		err := wait.PollUntilContextTimeout(ctx, pollInterval, time.Minute, true, func(context.Context) (bool, error) {
			groups, err := server.ServerGroups()
			return err == nil && !slices.ContainsFunc(groups.Groups, func(g metav1.APIGroup) bool { return g.Name == kind.Spec.Group }), err
		})
		if err != nil {
			t.Errorf("wait until %s is gone: %v", kind.Name, err)
		}
	})
	eventually(t, "the kind to be served", func(ctx context.Context) (bool, error) {
		live, err := definitions.Get(ctx, kind.Name, metav1.GetOptions{})
		return err == nil && apihelpers.IsCRDConditionTrue(live, apiextensionsv1.Established), err
	})

	if out := box.run(t, "check", name, "-n", "default", "--now"); out.code != 1 || !strings.Contains(out.stdout, sentence) {
		t.Errorf("check: exit code %d\n%s%s", out.code, out.stdout, out.stderr)
	}
	for _, operation := range []string{"rebuild", "teardown", "drill"} {
		args := []string{operation, name, "-n", "default"}
		if operation != "drill" {
			args = append(args, "--confirm", name)
		}
		if out := box.run(t, args...); out.code != 1 || !strings.Contains(out.stdout+out.stderr, sentence) {
			t.Errorf("%s: exit code %d\n%s%s", operation, out.code, out.stdout, out.stderr)
		}
	}
	if after := clusterUID(t, name); after != before {
		t.Fatalf("Cluster %s was replaced: UID %s, not %s", name, after, before)
	}

	role := &rbacv1.ClusterRole{
		ObjectMeta: metav1.ObjectMeta{Name: "refloat-destroyer-vmware", Labels: map[string]string{"refloat.dev/aggregate-to-destroyer": "true"}},
		Rules:      []rbacv1.PolicyRule{{APIGroups: []string{kind.Spec.Group}, Resources: []string{"*"}, Verbs: []string{"list"}}},
	}
	roles := kubernetes.NewForConfigOrDie(access).RbacV1().ClusterRoles()
	if _, err := roles.Create(t.Context(), role, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := roles.Delete(context.WithoutCancel(t.Context()), role.Name, metav1.DeleteOptions{}); err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the right to be given", func(context.Context) (bool, error) {
		return box.run(t, "check", name, "-n", "default", "--now").code == 0, nil
	})
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}

// withoutAnyKind takes the right to list every kind from the destroyer until the test ends, as anyProvider: false does.
func withoutAnyKind(t *testing.T, kube kubernetes.Interface) {
	t.Helper()
	roles := kube.RbacV1().ClusterRoles()
	role, err := roles.Get(t.Context(), "refloat-destroyer-any-provider", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	all, anyGroup := role.Rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.APIGroups, "*") }
	role.Rules = slices.DeleteFunc(slices.Clone(all), anyGroup)
	if role, err = roles.Update(t.Context(), role, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		role.Rules = all
		if _, err := roles.Update(context.WithoutCancel(t.Context()), role, metav1.UpdateOptions{}); err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the right to be taken", func(ctx context.Context) (bool, error) {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               "system:serviceaccount:refloat-system:refloat-destroyer",
			ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: "list", Resource: "pods", Namespace: "default"},
		}}
		answer, err := kube.AuthorizationV1().SubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		return err == nil && !answer.Status.Allowed, err
	})
}
