package management_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
)

const canary = "canary-7f3a"

// kubeconfig returns a kubeconfig with the given fields of its cluster and its user.
func kubeconfig(cluster, user string) string {
	return `{"apiVersion": "v1", "kind": "Config", "current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
"clusters": [{"name": "c", "cluster": {` + cluster + `}}], "users": [{"name": "u", "user": {` + user + `}}]}`
}

// TestUnsafeKubeconfigs checks that unsafe kubeconfigs are refused with one sentence that names the
// Secret and quotes nothing.
func TestUnsafeKubeconfigs(t *testing.T) {
	const server, token = `"server": "https://far.invalid:6443"`, `"token": "` + canary + `"`
	for name, test := range map[string]struct{ content, says string }{
		"none":           {"", "no kubeconfig in key value"},
		"no YAML":        {"{" + canary, "cannot be parsed"},
		"no context":     {"{}", "no current context"},
		"program":        {kubeconfig(server, `"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "`+canary+`", "interactiveMode": "Never"}`), "runs a program"},
		"plugin":         {kubeconfig(server, `"auth-provider": {"name": "`+canary+`"}`), "auth-provider"},
		"token file":     {kubeconfig(server, `"tokenFile": "/`+canary+`"`), "refers to files"},
		"authority file": {kubeconfig(server+`, "certificate-authority": "/`+canary+`"`, token), "refers to files"},
		"unchecked":      {kubeconfig(server+`, "insecure-skip-tls-verify": true`, token), "does not verify the server certificate"},
		"proxy":          {kubeconfig(server+`, "proxy-url": "http://`+canary+`"`, token), "proxy"},
		"plain http":     {kubeconfig(`"server": "http://far.invalid"`, token), "without https"},
		"password":       {kubeconfig(`"server": "https://me:`+canary+`@far.invalid"`, token), "credentials in the server URL"},
		"impersonation":  {kubeconfig(server, token+`, "as": "`+canary+`"`), "impersonates"},
		"bad authority":  {kubeconfig(server+`, "certificate-authority-data": "Y2FuYXJ5LTdmM2E="`, token), "invalid certificate or key"},
	} {
		t.Run(name, func(t *testing.T) {
			m := fake.New(t, fake.Options{Clock: clock.RealClock{}})
			held := &corev1.Secret{Namespace: "fleet", Name: "far", Data: map[string][]byte{"value": []byte(test.content)}}
			if err := m.Store.Create(t.Context(), held); err != nil {
				t.Fatal(err)
			}
			_, _, err := (&management.Finder{Here: m.Clusters(m.Store), Reader: m.Store}).Find(t.Context(), far())
			if recovery.AsFault(err) == nil || !strings.Contains(err.Error(), test.says) || !strings.Contains(err.Error(), "Secret fleet/far") {
				t.Errorf("got %v, want a fault of Secret fleet/far that says %q", err, test.says)
			}
			if err != nil && (strings.Contains(err.Error(), canary) || strings.Contains(err.Error(), "\n")) {
				t.Errorf("quotes the content, or takes more than a line: %v", err)
			}
		})
	}
}

func far() management.Place {
	return management.Place{Namespace: "fleet", Named: &v1beta1.LocalSecretReference{Name: "far"}}
}

// TestFind checks that management clusters are identified by their UID for each request.
func TestFind(t *testing.T) {
	here, there := fake.New(t, fake.Options{Clock: clock.RealClock{}}), fake.New(t, fake.Options{Clock: clock.RealClock{}, System: "there"})
	leads, dials := there, 0
	f := &management.Finder{Here: here.Clusters(here.Store), Reader: here.Store, Dial: func([]byte) (*capi.Clusters, error) {
		dials++
		return leads.Clusters(leads.Store), nil
	}}
	if found, uid, err := f.Find(t.Context(), management.Place{Namespace: "fleet"}); found != f.Here || uid != "" || err != nil {
		t.Errorf("a plan without: %v, %q, %v", found, uid, err)
	}
	at := far()
	if _, _, err := f.Find(t.Context(), at); err == nil || !strings.Contains(err.Error(), "does not exist") {
		t.Errorf("without the Secret: %v", err)
	}
	held := &corev1.Secret{Namespace: "fleet", Name: "far", Data: map[string][]byte{"value": []byte("a")}}
	if err := here.Store.Create(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if found, uid, err := f.Find(t.Context(), at); err != nil || uid != "there" || found == f.Here {
			t.Errorf("found %q, %v", uid, err)
		}
	}
	if dials != 1 {
		t.Errorf("%d connections for one kubeconfig", dials)
	}
	at.UID = "another"
	if _, _, err := f.Find(t.Context(), at); recovery.AsFault(err) == nil || !strings.Contains(err.Error(), "a different management cluster") {
		t.Errorf("one that is not the pinned one: %v", err)
	}
	at.UID, leads = "", here
	held.Data["value"] = []byte("b")
	if err := here.Store.Update(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	if _, _, err := f.Find(t.Context(), at); recovery.AsFault(err) == nil || !strings.Contains(err.Error(), "the management cluster of the plan itself") {
		t.Errorf("the one that holds the plan: %v", err)
	}
}
