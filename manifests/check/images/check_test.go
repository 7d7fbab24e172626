package images_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/opencontainers/go-digest"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
)

const password = "canary-7f"

// registry serves documents by path. Repositories below private/ need a token for the password.
type registry struct {
	*httptest.Server
	documents map[string]string
	mu        sync.Mutex
	requests  []string
}

func newRegistry(t *testing.T) *registry {
	t.Helper()
	r := &registry{documents: map[string]string{}}
	amd, arm := r.image("web", "amd", "amd64"), r.image("web", "arm", "arm64")
	entry := func(d digest.Digest, arch string) string {
		return fmt.Sprintf(`{"digest":%q,"platform":{"os":"linux","architecture":%q}}`, d, arch)
	}
	r.add("web/manifests/", "both", `{"manifests":[`+entry(amd, "amd64")+","+entry(arm, "arm64")+`]}`)
	r.add("web/manifests/", "only-arm", `{"manifests":[`+entry(arm, "arm64")+`]}`)
	r.add("web/manifests/", "odd", `{"manifests":[`+entry(arm, "arm64")+","+entry(arm, password+"\n")+`]}`)
	r.add("web/manifests/", "garbage", password)
	r.add("web/manifests/", "huge", strings.Repeat(" ", 5<<20)+r.documents["/v2/web/manifests/amd"])
	r.image("private/web", "1", "amd64")
	r.image("hub/library/nginx", "latest", "amd64")
	r.Server = httptest.NewServer(r)
	t.Cleanup(r.Close)
	return r
}

func (r *registry) add(dir, tag, document string) digest.Digest {
	d := digest.FromString(document)
	r.documents["/v2/"+dir+tag], r.documents["/v2/"+dir+d.String()] = document, document
	return d
}

func (r *registry) image(repository, tag, arch string) digest.Digest {
	return r.add(repository+"/manifests/", tag, fmt.Sprintf(`{"config":{"digest":%q}}`, digest.FromString(arch)))
}

func (r *registry) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	path := request.URL.Path
	r.mu.Lock()
	r.requests = append(r.requests, request.Method+" "+request.URL.RequestURI())
	r.mu.Unlock()
	_, given, _ := request.BasicAuth()
	document, exists := r.documents[path]
	switch {
	case path == "/token":
		fmt.Fprintf(w, `{"token":"%t"}`, given == password)
	case strings.HasPrefix(path, "/v2/hangs/"):
		<-request.Context().Done()
	case strings.HasPrefix(path, "/v2/limited/"):
		w.WriteHeader(http.StatusTooManyRequests)
	case strings.HasPrefix(path, "/v2/broken/"):
		http.Error(w, `{"errors":[{"code":"X","message":"`+password+`"}]}`, http.StatusBadGateway)
	case strings.HasPrefix(path, "/v2/moved/"):
		http.Redirect(w, request, "http://169.254.169.254/", http.StatusFound)
	case strings.HasPrefix(path, "/v2/private/") && request.Header.Get("Authorization") != "Bearer true":
		w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+request.Host+`/token"`)
		w.WriteHeader(http.StatusUnauthorized)
	case !exists:
		w.WriteHeader(http.StatusNotFound)
	default:
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Content-Length", strconv.Itoa(len(document)))
		w.Header().Set("Docker-Content-Digest", digest.FromString(document).String())
		fmt.Fprint(w, document)
	}
}

func (r *registry) seen() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.requests)
}

func login(address, password string) string {
	return fmt.Sprintf(`{"auths":{%q:{"auth":%q}}}`, address, base64.StdEncoding.EncodeToString([]byte("me:"+password)))
}

func TestCheck(t *testing.T) {
	r := newRegistry(t)
	all, _ := shared(t)
	host := r.Listener.Addr().String()
	secret := func(name, config string) string {
		return fmt.Sprintf("apiVersion: v1, kind: Secret, metadata: {name: %s}, data: {.dockerconfigjson: %s}", name, base64.StdEncoding.EncodeToString([]byte(config)))
	}
	texts := []string{
		secret("good", login("https://"+host+"/v2/", password)), secret("bad", login(host, "wrong")),
		secret("star", login(strings.Replace(host, "127", "*", 1)+"/private", password)),
		secret("sealed", "") + ", sops: {mac: x}",
		secret("port", login("127.0.0.1:1", password)), secret("path", login(host+"/other", password)),
		secret("wide", login("*", password)),
		"apiVersion: v1, kind: ServiceAccount, metadata: {name: puller}, imagePullSecrets: [{name: good}]",
	}
	private := host + "/private/web:1"
	cases := []struct {
		image, more string
		status      images.Status
		reason      string
	}{
		{host + "/web:both", "", images.Available, ""},
		{host + "/web:amd", "", images.Available, ""},
		{host + "/web:only-arm", "", images.WrongPlatform, "only for linux/arm64"},
		{host + "/web:only-arm", "nodeSelector: {kubernetes.io/arch: arm64}", images.Available, ""},
		{host + "/web:only-arm", `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:
			[{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [arm64]}]}]}}}`, images.Available, ""},
		{host + "/web:both", "nodeSelector: {kubernetes.io/os: windows}", images.WrongPlatform, "linux/amd64, linux/arm64"},
		{host + "/web:odd", "", images.Available, ""}, // a platform that cannot be read may fit
		{host + "/web:none", "", images.NotFound, "does not have"},
		{host + "/web:garbage", "", images.NotChecked, "malformed"},
		{host + "/web:huge", "", images.NotChecked, "too large"},
		{host + "/broken:1", "", images.NoAnswer, "502"},
		{host + "/moved:1", "", images.NotChecked, "not allowed"},
		{"example.org/web:1", "", images.Offline, ""},
		{"ko://web", "", images.InvalidName, "URL scheme"},
		{"auto", "", images.Skipped, "Istio"},
		{private, "", images.NoAccess, "requires credentials"},
		{private, "imagePullSecrets: [{name: good}]", images.Available, ""},
		{private, "imagePullSecrets: [{name: star}]", images.Available, ""},
		{private, "imagePullSecrets: [{name: bootstrap}]", images.Available, ""},
		{private, "imagePullSecrets: [{name: bad}, {name: good}]", images.Available, ""},
		{private, "imagePullSecrets: [{name: port}, {name: path}, {name: wide}]", images.NoAccess, "requires credentials"},
		{private, "serviceAccountName: puller", images.Available, ""},
		{private, "serviceAccountName: puller, imagePullSecrets: [{name: bad}]", images.NoAccess, "refuses the credentials"},
		{private, "imagePullSecrets: [{name: sealed}]", images.NotChecked, "Secret shop/sealed"},
		{private, "imagePullSecrets: [{name: elsewhere}]", images.NotChecked, "Secret shop/elsewhere"},
		{private + "0", "imagePullSecrets: [{name: good}, {name: bad}]", images.NotFound, "does not have"},
	}
	for i, c := range cases {
		texts = append(texts, pod(fmt.Sprint("p", i), c.image, c.more))
	}
	found := all.Check(t.Context(), images.Input{Objects: objects(t, texts...), Secrets: map[manifests.ID]map[string][]byte{
		{Kind: "Secret", Namespace: "shop", Name: "bootstrap"}: {
			".dockercfg": []byte(`{"` + host + `":{"username":"me","password":"` + password + `"}}`),
		},
	}}, onNodes("amd64"))
	results := map[string]images.Result{}
	for _, image := range found {
		for _, u := range image.UsedBy {
			results[u.Object.Name] = image.Result
		}
	}
	for i, c := range cases {
		if got := results[fmt.Sprint("p", i)]; got.Status != c.status || !strings.Contains(got.Reason, c.reason) || strings.Contains(got.Reason, password) {
			t.Errorf("%s with %q: %+v, want %s: %s", c.image, c.more, got, c.status, c.reason)
		}
	}
	if got, want := results["p0"].Digest, digest.FromString(r.documents["/v2/web/manifests/both"]).String(); got != want {
		t.Errorf("digest %s, want that of the index, %s", got, want)
	}
}

// mirror returns a query that asks only this registry, for all images.
func (r *registry) mirror() images.Query {
	return images.Query{Offline: true, Mirror: func(repository string) (images.Copy, bool) {
		_, name, _ := strings.Cut(repository, "/")
		return images.Copy{Repository: r.Listener.Addr().String() + "/hub/" + name, PlainHTTP: true}, true
	}}
}

func TestAnImageWithTwoNamesNeedsOneRequest(t *testing.T) {
	r := newRegistry(t)
	all, _ := shared(t)
	pods := objects(t, pod("a", "nginx", ""), pod("b", "nginx", ""), pod("c", "docker.io/library/nginx:latest", ""))
	found := all.Check(t.Context(), images.Input{Objects: pods}, r.mirror())
	if len(found) != 2 || found[1].Status != images.Available || len(found[1].UsedBy) != 2 {
		t.Errorf("%+v", found)
	}
	if diff := cmp.Diff([]string{"GET /v2/hub/library/nginx/manifests/latest?ns=docker.io"}, r.seen()); diff != "" {
		t.Error(diff)
	}
}

func TestASilentRegistryGetsFewRequests(t *testing.T) {
	for repository, timeout := range map[string]time.Duration{"hangs": 50 * time.Millisecond, "limited": 5 * time.Minute} {
		r := newRegistry(t)
		var pods []string
		for i := range 20 {
			pods = append(pods, pod(fmt.Sprint("p", i), fmt.Sprintf("%s/%s:%d", r.Listener.Addr(), repository, i), ""))
		}
		all, _ := shared(t)
		all.SetTimeout(timeout)
		for _, image := range all.Check(t.Context(), images.Input{Objects: objects(t, pods...)}, onNodes()) {
			if image.Status != images.NoAnswer {
				t.Errorf("%s: %+v", image.Name, image.Result)
			}
		}
		if requests := r.seen(); len(requests) > 8 {
			t.Errorf("%s: %d requests", repository, len(requests))
		}
	}
}

func TestManifestsCannotReachLoopback(t *testing.T) {
	r := newRegistry(t)
	status := func(image string, query images.Query) images.Status {
		in := images.Input{Objects: objects(t, pod("a", image, ""))}
		return images.NewRegistries(time.Now).Check(t.Context(), in, query)[0].Status
	}
	direct := status(r.Listener.Addr().String()+"/web:amd", images.Query{})
	mirrored := status("nginx", r.mirror())
	if direct != images.NotChecked || mirrored != images.NotChecked || len(r.seen()) > 0 {
		t.Errorf("%s, %s after %q", direct, mirrored, r.seen())
	}
}
