package nodes

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/internal/imagemirror"
)

func TestParseMirror(t *testing.T) {
	for value, want := range map[string]string{
		"docker.io=mirror.example.com":                  "docker.io https://mirror.example.com/v2",
		"*=127.0.0.1:5000":                              "_default http://127.0.0.1:5000/v2",
		"localhost:5000=localhost:5000":                 "localhost:5000 http://localhost:5000/v2",
		"quay.io=http://harbor.example.com/quay/cache/": "quay.io http://harbor.example.com/v2/quay/cache",
		"docker.io":                               "",
		"=mirror.example.com":                     "",
		"../etc=mirror.example.com":               "",
		"docker.io/library=mirror.example.com":    "",
		"docker.io=ftp://mirror.example.com":      "",
		"docker.io=https://me:canary@example.com": "",
	} {
		got := ""
		if m, err := imagemirror.Parse(value); err == nil {
			dir, content := hostsFile(m)
			got = dir + " " + strings.Split(content, `"`)[1]
		} else if strings.Contains(err.Error(), "canary") {
			t.Error(err)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", value, got, want)
		}
	}
}

func TestMissingProgramsAreNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	defer func(dirs []string) { adminDirs = dirs }(adminDirs)
	adminDirs = nil
	err := (&Settings{Egress: true}).FindPrograms()
	for _, want := range []string{"not installed: containerd, ", "apt-get install containerd runc iproute2 nftables ", " slirp4netns"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q is not in: %v", want, err)
		}
	}
}

func TestAssignSlots(t *testing.T) {
	var nodes []*corev1.Node
	for _, n := range [][2]string{{"a", ""}, {"b", "10.244.1.0/24"}, {"c", ""}, {"d", "10.244.3.0/24"}, {"foreign", "10.0.0.0/8"}} {
		nodes = append(nodes, &corev1.Node{Name: n[0], Spec: corev1.NodeSpec{PodCIDR: n[1]}})
	}
	if got, want := assignSlots(nodes), (map[string]slot{"a": 2, "b": 1, "c": 4, "d": 3}); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestPullProxy(t *testing.T) {
	answer := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, "registry", r.Header.Get("Proxy-Authorization"), ".")
	})
	secure, plain := httptest.NewTLSServer(answer), httptest.NewServer(answer)
	defer secure.Close()
	defer plain.Close()
	direct := func(*http.Request) (*url.URL, error) { return nil, nil }
	var chained atomic.Int32
	company := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		chained.Add(1)
		pullProxy(Settings{}, "company", direct).ServeHTTP(w, r)
	}))
	defer company.Close()
	through := func(s *httptest.Server, password string) func(*http.Request) (*url.URL, error) {
		return http.ProxyURL(&url.URL{Scheme: "http", Host: s.Listener.Addr().String(), User: url.UserPassword(proxyUser, password)})
	}
	offline := Settings{Offline: true, Mirrors: []imagemirror.Mirror{{To: secure.URL}}}
	for name, test := range map[string]struct {
		settings            Settings
		next                func(*http.Request) (*url.URL, error)
		password, url, want string
	}{
		"https":                   {Settings{}, direct, "right", secure.URL, "registry."},
		"http":                    {Settings{}, direct, "right", plain.URL, "registry."},
		"wrong password":          {Settings{}, direct, "wrong", secure.URL, "Proxy Authentication Required"},
		"nothing listens":         {Settings{}, direct, "right", "https://127.0.0.1:1", "connection refused"},
		"offline with a mirror":   {offline, direct, "right", secure.URL, "registry."},
		"offline":                 {offline, direct, "right", "https://quay.example", "offline and has no mirror for quay.example"},
		"proxy of the machine":    {Settings{}, through(company, "company"), "right", secure.URL, "registry."},
		"which refuses a request": {Settings{}, through(company, "canary"), "right", secure.URL, ": 407 Proxy Authentication Required"},
	} {
		proxy := httptest.NewServer(pullProxy(test.settings, "right", test.next))
		transport := secure.Client().Transport.(*http.Transport).Clone()
		transport.Proxy, transport.DisableKeepAlives = through(proxy, test.password), true
		if got := fetch(t, transport, test.url); !strings.Contains(got, test.want) || strings.Contains(got, "canary") {
			t.Errorf("%s: %q is not in: %s", name, test.want, got)
		}
		proxy.Close()
	}
	if chained.Load() != 2 {
		t.Errorf("the proxy of the machine got %d requests", chained.Load())
	}
}

func fetch(t *testing.T, transport http.RoundTripper, address string) string {
	request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	response, err := transport.RoundTrip(request)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}
