package point

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var keptNames = []v1beta1.KeptSecret{{Namespace: "shop", Name: "tls"}, {Namespace: "shop", Name: "state"}}

// keep saves Secrets that are written as NAME=VALUE.
func keep(t *testing.T, l *Library, q Query, at time.Time, secrets ...string) {
	t.Helper()
	var live []corev1.Secret
	for _, s := range secrets {
		name, value, _ := strings.Cut(s, "=")
		live = append(live, corev1.Secret{Namespace: "shop", Name: name, Data: map[string][]byte{"key": []byte(value)}})
	}
	must(t, l.AddSecrets(t.Context(), q, keptNames, live, at))
}

func wantKept(t *testing.T, l *Library, q Query, want string) {
	t.Helper()
	secrets, err := l.Secrets(t.Context(), q)
	var got []string
	for _, s := range secrets {
		got = append(got, s.Name+"="+string(s.Data["key"]))
	}
	if strings.Join(got, " ") != want || err != nil {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestNewestSecretsComeBack(t *testing.T) {
	l, store := newLibrary(t)
	q := Query{ID: shopID, Plan: shop}
	wantKept(t, l, q, "")
	keep(t, l, q, night(1), "tls=a", "state=1", "unlisted=x")
	keep(t, l, q, night(2), "tls=a", "state=1")
	if files := store.named(secretsPrefix); len(files) != 1 {
		t.Errorf("the same Secrets were stored again: %q", files)
	}
	keep(t, l, q, night(0), "state=2") // the clock went back, and the cluster lacks one
	wantKept(t, l, q, "tls=a state=2")
	wantKept(t, l, Query{ID: "fleet/other/1"}, "")

	keep(t, l, q, night(4), "tls=forged", "state=2")
	attacked := Query{ID: shopID, Plan: shop, CompromisedSince: night(3)}
	wantKept(t, l, attacked, "tls=a state=2")
	keep(t, l, attacked, night(5))
	wantKept(t, l, q, "tls=a state=2")
}

func TestDamagedSecretsGiveNoOlderOnes(t *testing.T) {
	l, store := newLibrary(t)
	q := Query{ID: shopID, Plan: shop}
	keep(t, l, q, night(1), "state=1")
	keep(t, l, q, night(2), "state=2")
	must(t, store.Put(t.Context(), store.named(secretsPrefix)[1], []byte("damaged")))
	if _, err := l.Secrets(t.Context(), q); !errors.Is(err, ErrUnusable) {
		t.Errorf("got %v", err)
	}
	keep(t, l, q, night(3), "state=1")
	wantKept(t, l, q, "state=1")
}

func TestOldSecretsArePruned(t *testing.T) {
	l, store := newLibrary(t)
	q := Query{ID: shopID, Plan: shop}
	for n, value := range []string{"1", "2", "3"} {
		keep(t, l, q, night(n), "state="+value)
	}
	for _, step := range []struct {
		Retention
		left int
	}{{Retention{Exempt: map[ID]bool{shopID: true}}, 3}, {Retention{Age: 100 * day}, 3}, {Retention{Count: 2}, 2}, {Retention{}, 1}} {
		must(t, l.Prune(t.Context(), step.Retention, night(50)))
		if files := store.named(secretsPrefix); len(files) != step.left {
			t.Errorf("%+v leaves %q", step.Retention, files)
		}
	}
	wantKept(t, l, q, "state=3")
}
