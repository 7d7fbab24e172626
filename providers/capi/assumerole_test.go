package capi_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/providers/capi"
)

func assumeRole(t *testing.T, admin *rest.Config, role capi.Role) kubernetes.Interface {
	t.Helper()
	began := time.Now()
	config, err := (&capi.Clusters{Clock: clock.RealClock{}}).Workloads().AssumeRole(t.Context(), admin, role)
	if err != nil {
		t.Fatalf("assume %s: %v", role, err)
	}
	t.Logf("lent %s within %s", role, time.Since(began).Round(time.Microsecond))
	return kubernetes.NewForConfigOrDie(config)
}

// TestLentAccess checks the rights of each role with a real API server.

func version(t *testing.T, admin kubernetes.Interface) string {
	t.Helper()
	account, err := admin.CoreV1().ServiceAccounts("kube-system").Get(t.Context(), "refloat-verifier", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return account.ResourceVersion
}

// may tries what each role needs, and what it must not do.
func may(t *testing.T, limited kubernetes.Interface, role capi.Role) {
	t.Helper()
	try := func(what string, allowed bool, err error) {
		t.Helper()
		if allowed && err != nil && !apierrors.IsNotFound(err) || !allowed && !apierrors.IsForbidden(err) {
			t.Errorf("%s: %s: %v, want allowed %v", role, what, err, allowed)
		}
	}
	ctx := t.Context()
	_, err := limited.CoreV1().Namespaces().Get(ctx, "kube-system", metav1.GetOptions{})
	try("read kube-system", true, err)
	try("read /readyz", true, limited.Discovery().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error())
	_, err = limited.CoreV1().Secrets("kube-system").List(ctx, metav1.ListOptions{})
	try("list Secrets", role != capi.RoleDestroyer, err)
	_, err = limited.CoreV1().ConfigMaps("default").Create(ctx, &corev1.ConfigMap{GenerateName: "a-"}, metav1.CreateOptions{})
	try("create a ConfigMap", role == capi.RoleApplier, err)
	try("delete a Service", role != capi.RoleVerifier, limited.CoreV1().Services("default").Delete(ctx, "none", metav1.DeleteOptions{}))
	try("delete a Namespace", role == capi.RoleApplier, limited.CoreV1().Namespaces().Delete(ctx, "none", metav1.DeleteOptions{}))
	_, err = limited.RbacV1().ClusterRoles().List(ctx, metav1.ListOptions{})
	try("list ClusterRoles", role != capi.RoleDestroyer, err)
}

// issuingServer starts an API server that has the verifier's account. give returns a token, or writes
// another answer. asked gets the credentials of every other request.
func issuingServer(t *testing.T, give func(http.ResponseWriter) string, asked func(credentials string)) *rest.Config {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		var answer any = &corev1.Namespace{APIVersion: "v1", Kind: "Namespace"}
		switch {
		case strings.HasSuffix(r.URL.Path, "/token"):
			token := give(w)
			if token == "" {
				return
			}
			answer = &authenticationv1.TokenRequest{
				APIVersion: "authentication.k8s.io/v1", Kind: "TokenRequest",
				Spec:   authenticationv1.TokenRequestSpec{ExpirationSeconds: ptr.To[int64](3600)},
				Status: authenticationv1.TokenRequestStatus{Token: token},
			}
		case strings.Contains(r.URL.Path, "/serviceaccounts/"):
			answer = &corev1.ServiceAccount{
				APIVersion: "v1", Kind: "ServiceAccount",
				Annotations: map[string]string{"refloat.dev/rights": capi.RightsDigest(capi.RoleVerifier)},
			}
		default:
			asked(r.Header.Get("Authorization"))
		}
		_ = json.NewEncoder(w).Encode(answer) // a client that disconnected reports its own error
	}))
	t.Cleanup(server.Close)
	return &rest.Config{Host: server.URL, BearerToken: "canary-admin", Insecure: true}
}

// TestLentTokensAreRenewed checks that a token is renewed when a fifth of its hour is left, and
// that the administrator's credentials are used only for tokens.
func TestLentTokensAreRenewed(t *testing.T) {
	tokens, asked := 0, ""
	admin := issuingServer(t, func(http.ResponseWriter) string {
		tokens++
		return fmt.Sprintf("token-%d", tokens)
	}, func(credentials string) { asked = credentials })
	for name, test := range map[string]struct {
		ago    time.Duration
		tokens int
	}{
		"young": {47 * time.Minute, 1},
		"old":   {49 * time.Minute, 2},
	} {
		tokens, asked = 0, ""
		clusters := &capi.Clusters{Clock: clocktesting.NewFakePassiveClock(time.Now().Add(-test.ago))}
		config, err := clusters.Workloads().AssumeRole(t.Context(), admin, capi.RoleVerifier)
		if err != nil {
			t.Fatal(err)
		}
		client := kubernetes.NewForConfigOrDie(config)
		for range 2 {
			if _, err := client.CoreV1().Namespaces().Get(t.Context(), "kube-system", metav1.GetOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		if want := fmt.Sprintf("Bearer token-%d", test.tokens); tokens != test.tokens || asked != want {
			t.Errorf("%s: %d tokens, the last request with %q: want %d and %q", name, tokens, asked, test.tokens, want)
		}
	}
}

// TestLostTokenRequests checks that lost requests are repeated, and refused ones are not.
func TestLostTokenRequests(t *testing.T) {
	for name, test := range map[string]struct {
		fail func(http.ResponseWriter)
		asks int
		ok   bool
	}{
		"connection broke": {func(http.ResponseWriter) { panic(http.ErrAbortHandler) }, 2, true}, //nolint:forbidigo // how a server drops a connection
		"server error":     {func(w http.ResponseWriter) { w.WriteHeader(http.StatusInternalServerError) }, 2, true},
		"denied":           {func(w http.ResponseWriter) { w.WriteHeader(http.StatusForbidden) }, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			asks := 0
			admin := issuingServer(t, func(w http.ResponseWriter) string {
				if asks++; asks == 1 {
					test.fail(w)
					return ""
				}
				return "token"
			}, func(string) {})
			config, err := (&capi.Clusters{Clock: clock.RealClock{}}).Workloads().AssumeRole(t.Context(), admin, capi.RoleVerifier)
			if err != nil {
				t.Fatal(err)
			}
			_, err = kubernetes.NewForConfigOrDie(config).CoreV1().Namespaces().Get(t.Context(), "kube-system", metav1.GetOptions{})
			if asks != test.asks || (err == nil) != test.ok {
				t.Errorf("%d requests for a token, then %v", asks, err)
			}
		})
	}
}
