//go:build e2e

package capi_test

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
)

func TestLentAccess(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	admin := kubernetes.NewForConfigOrDie(plane.Config)
	for _, role := range []capi.Role{capi.RoleApplier, capi.RoleVerifier, capi.RoleDestroyer} {
		t.Run(string(role), func(t *testing.T) {
			for range 2 { // the second call uses the existing account
				may(t, assumeRole(t, plane.Config, role), role)
			}
			account, err := admin.CoreV1().ServiceAccounts("kube-system").Get(t.Context(), string(role), metav1.GetOptions{})
			if err != nil || account.Labels[keys.LabelAccess] != "true" || ptr.Deref(account.AutomountServiceAccountToken, true) {
				t.Errorf("account %+v, %v", account, err)
			}
		})
	}
	t.Run("nothing is written twice", func(t *testing.T) {
		before := version(t, admin)
		assumeRole(t, plane.Config, capi.RoleVerifier)
		if after := version(t, admin); after != before {
			t.Errorf("the account changed from %s to %s", before, after)
		}
	})
	t.Run("rights of another version", func(t *testing.T) {
		role, err := admin.RbacV1().ClusterRoles().Get(t.Context(), "refloat:verifier", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		role.Rules = nil
		if _, err := admin.RbacV1().ClusterRoles().Update(t.Context(), role, metav1.UpdateOptions{}); err != nil {
			t.Fatal(err)
		}
		account, err := admin.CoreV1().ServiceAccounts("kube-system").Get(t.Context(), "refloat-verifier", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		account.Annotations["refloat.dev/rights"] = "of another version"
		if _, err := admin.CoreV1().ServiceAccounts("kube-system").Update(t.Context(), account, metav1.UpdateOptions{}); err != nil {
			t.Fatal(err)
		}
		may(t, assumeRole(t, plane.Config, capi.RoleVerifier), capi.RoleVerifier)
	})
	t.Run("deleting the account ends the access", func(t *testing.T) {
		limited := assumeRole(t, plane.Config, capi.RoleDestroyer)
		if err := admin.CoreV1().ServiceAccounts("kube-system").Delete(t.Context(), "refloat-destroyer", metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		_, err := limited.CoreV1().Services("").List(t.Context(), metav1.ListOptions{})
		if err == nil {
			t.Error("it still works")
		}
		may(t, assumeRole(t, plane.Config, capi.RoleDestroyer), capi.RoleDestroyer)
	})
}
