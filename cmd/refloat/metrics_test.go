package main

import (
	"context"
	"crypto/tls"
	"net/http"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// metricsAreGuarded reads /metrics without credentials, as an account without the right, and as one
// with it.
func metricsAreGuarded(t *testing.T, config *rest.Config, address string) {
	t.Helper()
	api := kubernetes.NewForConfigOrDie(config)
	token := func(account string) string {
		t.Helper()
		answer, err := api.CoreV1().ServiceAccounts(deploy.Namespace).CreateToken(t.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return answer.Status.Token
	}
	_, err := api.RbacV1().ClusterRoleBindings().Create(t.Context(), &rbacv1.ClusterRoleBinding{
		Name: "metrics", RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "refloat-metrics-reader"},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: deploy.Namespace, Name: deploy.Scheduler}},
	}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	c := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} // it is self-signed
	answers := func(who, token string, want int) {
		t.Helper()
		last := 0
		err := wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
			request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/metrics", nil)
			if err != nil {
				return false, err
			}
			if token != "" {
				request.Header.Set("Authorization", "Bearer "+token)
			}
			response, err := c.Do(request)
			if err != nil {
				return false, nil // the server is not listening yet
			}
			last = response.StatusCode
			return last == want, response.Body.Close()
		})
		if err != nil {
			t.Errorf("/metrics for %s: status %d, want %d (%v)", who, last, want, err)
		}
	}
	answers("a user without a token", "", http.StatusUnauthorized)
	answers("an account without the right", token(deploy.Applier), http.StatusForbidden)
	answers("an account with the right", token(deploy.Scheduler), http.StatusOK)
}
