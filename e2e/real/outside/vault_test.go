//go:build real

package outside

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	vault = "http://127.0.0.1:8200/v1/"
	// reviewer lets Vault check the token of a client with that same token, so that it stores none.
	reviewer = `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: vault},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"},
  subjects: [{kind: ServiceAccount, name: default, namespace: default}]}`
)

// TestVault has a hook that configures the Kubernetes authentication of Vault from each announcement.
func TestVault(t *testing.T) {
	w, ctx, root := newWorld(t), t.Context(), []string{"X-Vault-Token", "root"}
	w.serve(vault+"sys/health", nil, "conda/bin/vault", "server", "-dev", "-dev-root-token-id=root", "-dev-no-store-token")
	must(t, call(ctx, vault+"sys/auth/kubernetes", fields{"type": "kubernetes"}, nil, root...))
	must(t, call(ctx, vault+"auth/kubernetes/role/shop", fields{"bound_service_account_names": "default", "bound_service_account_namespaces": "default"}, nil, root...))
	hook := httptest.NewServer(http.HandlerFunc(func(answer http.ResponseWriter, r *http.Request) {
		var m struct {
			Kind, Server, CACertificate, Issuer string
			JWKS                                struct{ Keys []any }
		}
		err := json.NewDecoder(r.Body).Decode(&m)
		if m.Kind == "Announce" {
			if !strings.HasPrefix(m.Issuer, "https://") || len(m.JWKS.Keys) == 0 {
				t.Errorf("the announcement has no issuer or no keys: %+v", m)
			}
			err = call(ctx, vault+"auth/kubernetes/config", fields{"kubernetes_host": m.Server, "kubernetes_ca_cert": m.CACertificate, "disable_local_ca_jwt": true}, nil, root...)
		}
		if err != nil {
			http.Error(answer, err.Error(), http.StatusBadGateway)
		}
	}))
	defer hook.Close()
	w.StartSandbox()
	w.repo.Commit(map[string]string{"cluster/cluster.yaml": strings.Replace(read(t, "testdata/cluster.yaml"), "runtime: Containers, ", "", 1), "state/vault.yaml": "---\n" + reviewer})
	login := func() error {
		token, err := w.cluster("dev").CoreV1().ServiceAccounts("default").CreateToken(ctx, "default", &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
		must(t, err)
		return call(ctx, vault+"auth/kubernetes/login", fields{"role": "shop", "jwt": token.Status.Token}, nil)
	}
	for morning, announce := range []bool{true, false, true} {
		if morning > 0 { // without a terminal, rebuild -f refuses to change a hub
			patch := w.Management().RESTClient().Patch(types.MergePatchType).AbsPath("/apis/refloat.dev/v1beta1/namespaces/default/recoveryplans/dev")
			must(t, patch.Body([]byte(`{"spec":{"hubs":null}}`)).Do(ctx).Error())
		}
		w.Must("rebuild", "-f", w.plan("dev", "state", fmt.Sprintf("hubs: [{name: vault, type: Hook, announce: %t, url: %q}]", announce, hook.URL)), "--confirm", "dev", "--again")
		err := login()
		if t.Logf("cluster %d, announce: %t, the error of the login: %v", morning+1, announce, err); (err == nil) != announce {
			t.Error("Vault must accept a new cluster only after its announcement")
		}
	}
	w.Must("drill", "dev")
	must(t, login())
}
