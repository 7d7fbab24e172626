package capi_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// TestIdentityOfControlPlanes reads Secrets as the kubeadm providers create them, and as users do
// for an external etcd.
func TestIdentityOfControlPlanes(t *testing.T) {
	owned := func(kind string) func(*corev1.Secret) {
		return func(s *corev1.Secret) {
			s.Type, s.Labels = clusterv1.ClusterSecretType, map[string]string{clusterv1.ClusterNameLabel: "dev"}
			s.OwnerReferences = []metav1.OwnerReference{{APIVersion: "controlplane.cluster.x-k8s.io/v1beta2", Kind: kind, Name: "dev", UID: "x", Controller: new(true), BlockOwnerDeletion: new(true)}}
		}
	}
	kubeadm := owned("KubeadmControlPlane")
	hand := func(kind corev1.SecretType) func(*corev1.Secret) { return func(s *corev1.Secret) { s.Type = kind } }
	keyless := func(next func(*corev1.Secret)) func(*corev1.Secret) {
		return func(s *corev1.Secret) { next(s); delete(s.Data, "tls.key") }
	}
	type secrets map[string]func(*corev1.Secret)
	for name, test := range map[string]struct {
		has     secrets
		kept    string
		refused string
	}{
		"KubeadmControlPlane": {secrets{"ca": kubeadm, "etcd": kubeadm, "proxy": kubeadm, "sa": kubeadm}, "ca etcd proxy sa", ""},
		"KubeadmConfig":       {secrets{"ca": owned("KubeadmConfig"), "etcd": owned("KubeadmConfig"), "proxy": owned("KubeadmConfig"), "sa": owned("KubeadmConfig")}, "ca etcd proxy sa", ""},
		"a corporate CA":      {secrets{"ca": hand(corev1.SecretTypeTLS), "etcd": kubeadm, "proxy": kubeadm, "sa": kubeadm}, "etcd proxy sa", ""},
		"external etcd, as documented": {secrets{"ca": kubeadm, "proxy": kubeadm, "sa": kubeadm, "etcd": keyless(hand(corev1.SecretTypeOpaque)), "apiserver-etcd-client": hand(corev1.SecretTypeTLS)},
			"ca proxy sa", ""},
		"external etcd, whose Secrets are deleted": {secrets{"ca": kubeadm, "proxy": kubeadm, "sa": kubeadm, "etcd": keyless(kubeadm), "apiserver-etcd-client": kubeadm},
			"apiserver-etcd-client ca etcd proxy sa", ""},
		"etcd without its key":       {secrets{"ca": kubeadm, "sa": kubeadm, "etcd": keyless(kubeadm)}, "", "Secret fleet/dev-etcd is missing, or has no tls.crt and tls.key"},
		"external etcd, without key": {secrets{"ca": kubeadm, "sa": kubeadm, "apiserver-etcd-client": keyless(kubeadm)}, "", "Secret fleet/dev-apiserver-etcd-client"},
		"a managed control plane":    {secrets{}, "", "Secret fleet/dev-ca is missing"},
		"a CA without its key":       {secrets{"ca": keyless(kubeadm), "sa": kubeadm}, "", "Secret fleet/dev-ca is missing, or has no"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			for purpose, as := range test.has {
				s := &corev1.Secret{Namespace: "fleet", Name: "dev-" + purpose, Data: map[string][]byte{"tls.crt": []byte("c"), "tls.key": []byte("k")}}
				as(s)
				if err := w.Store.Create(t.Context(), s); err != nil {
					t.Fatal(err)
				}
			}
			inc := capi.Incarnation{Namespace: "fleet", Name: "dev"}
			kept, err := w.Catalog().CAKeys(t.Context(), inc)
			var refused *capi.RefusedError
			if test.refused != "" {
				if !errors.As(err, &refused) || refused.Reason != "CAKeysUnknown" || !strings.Contains(err.Error(), test.refused) {
					t.Errorf("got %v, want %q", err, test.refused)
				}
				return
			}
			if got := strings.Join(slices.Sorted(maps.Keys(kept)), " "); err != nil || got != test.kept {
				t.Errorf("got %q and %v, want %q", got, err, test.kept)
			}
		})
	}
}

// keepingState returns a kubeadm cluster with an external etcd.
func keepingState(endpoint, prefix string, list bool) []template.Source {
	sources := fake.Sources("dev")
	var args any = map[string]any{"etcd-prefix": prefix}
	if list {
		args = []any{map[string]any{"name": "v", "value": "2"}, map[string]any{"name": "etcd-prefix", "value": prefix}}
	}
	sources[2].Object.Object["spec"] = map[string]any{"kubeadmConfigSpec": map[string]any{"clusterConfiguration": map[string]any{
		"etcd":      map[string]any{"external": map[string]any{"endpoints": []any{endpoint, "https://b:2379"}}},
		"apiServer": map[string]any{"extraArgs": args},
	}}}
	return sources
}

// TestEtcdElsewhere checks that neither a new cluster nor a drill may use the external etcd of an
// old one.
func TestEtcdElsewhere(t *testing.T) {
	for name, test := range map[string]struct {
		next    []template.Source
		refused bool
	}{
		"the same":          {keepingState("https://a:2379", "", false), true},
		"written otherwise": {keepingState("https://a:2379", "", true), true},
		"another one":       {keepingState("https://c:2379", "", false), false},
		"another prefix":    {keepingState("https://a:2379", "/2", true), false},
		"internal etcd":     {fake.Sources("dev"), false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			for i, sources := range [][]template.Source{keepingState("https://a:2379", "", false), test.next} {
				m, err := template.Parse(sources, "dev", "fleet")
				if err != nil {
					t.Fatal(err)
				}
				err = w.Checks().Obstacles(t.Context(), m)
				var input *template.InputError
				if refused := errors.As(err, &input) && strings.Contains(err.Error(), "cluster.yaml:20") && strings.Contains(err.Error(), "keeps the data of the old cluster"); refused != (i == 1 && test.refused) || !refused && err != nil {
					t.Errorf("manifests %d: %v", i, err)
				}
				if i == 0 {
					if _, err := w.Create(t.Context(), m, stamp); err != nil {
						t.Fatal(err)
					}
				}
			}
		})
	}
	for prefix, refused := range map[string]bool{"": true, "/live": true, "/dev-drill": false} {
		m, err := template.Parse(keepingState("https://a:2379", prefix, true), "dev", "fleet")
		if err != nil {
			t.Fatal(err)
		}
		if err := m.Rename("dev-drill").Isolated(""); (err != nil) != refused || err != nil && !strings.Contains(err.Error(), "must not share") {
			t.Errorf("a drill with prefix %q: %v", prefix, err)
		}
	}
}
