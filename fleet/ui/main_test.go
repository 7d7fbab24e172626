//go:build e2e

package ui_test

import (
	"cmp"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/fleet/ui"
)

var plane *testenv.Plane

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(testenv.Main(m, &plane, testenv.Options{}))
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1beta1.AddToScheme, clusterv1.AddToScheme} {
		_ = add(s) // fails only for conflicting types
	}
	return s
}

func connect(config *rest.Config) (client.WithWatch, error) {
	return client.NewWithWatch(config, client.Options{Scheme: scheme()})
}

// installed installs the definitions and the roles once. No controller runs.
var installed = sync.OnceValue(func() error {
	ctx := context.Background()
	if err := testenv.InstallClusterAPI(ctx, plane.Config); err != nil {
		return err
	}
	for _, dir := range []string{"../../api/v1beta1/crds", "../../deploy/access"} {
		objects, err := testenv.Kustomize(dir)
		if err != nil {
			return err
		}
		if err := testenv.Apply(ctx, plane.Config, objects); err != nil {
			return err
		}
	}
	return nil
})

// eventually waits for a change that has no event, such as new rights in the API server.
func eventually(t testing.TB, what string, is func() bool) {
	t.Helper()
	if wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, testenv.Timeout, true, func(context.Context) (bool, error) { return is(), nil }) != nil {
		t.Fatalf("timed out waiting for %s", what)
	}
}

// seed creates the namespace of a fleet and its objects, with their status. It returns the client of
// an administrator.
func seed(t testing.TB, f *fleet) client.Client {
	t.Helper()
	must(t, installed())
	config := rest.CopyConfig(plane.Config)
	config.QPS = -1
	c, err := connect(config)
	must(t, err)
	eventually(t, "the definitions", func() bool {
		for _, list := range []client.ObjectList{
			&v1beta1.RecoveryPlanList{}, &v1beta1.RecoveryRunList{}, &v1beta1.RecoveryScheduleList{}, &v1beta1.HoldList{},
			&v1beta1.FailoverPolicyList{}, &v1beta1.RunApprovalList{}, &v1beta1.ClusterRecordList{},
		} {
			if c.List(t.Context(), list, client.Limit(1)) != nil {
				return false
			}
		}
		return true
	})
	must(t, c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: f.namespace}}))
	var all errgroup.Group
	all.SetLimit(8)
	for _, o := range f.objects {
		if r, ok := o.(*v1beta1.RecoveryRun); ok && r.Status.Failure != nil && r.Status.Target != nil { // for a retry
			must(t, all.Wait())
			plan := &v1beta1.RecoveryPlan{}
			must(t, c.Get(t.Context(), client.ObjectKey{Namespace: r.Namespace, Name: r.Spec.PlanRef.Name}, plan))
			r.Status.Pinned.PlanUID = plan.UID
		}
		all.Go(func() error {
			created := o.DeepCopyObject().(client.Object)
			if err := c.Create(t.Context(), created); err != nil {
				return err
			}
			switch o.(type) {
			case *v1beta1.RecoveryPlan, *v1beta1.RecoveryRun, *v1beta1.FailoverPolicy, *clusterv1.Cluster:
				o.SetResourceVersion(created.GetResourceVersion())
				o.SetUID(created.GetUID())
				return c.Status().Update(t.Context(), o)
			}
			return nil
		})
	}
	must(t, all.Wait())
	for _, o := range f.objects { // the API server chooses the UID of a Cluster
		if r, ok := o.(*v1beta1.ClusterRecord); ok && r.Spec.Incarnation.Rebuilt != nil {
			cluster, record := &clusterv1.Cluster{}, &v1beta1.ClusterRecord{}
			must(t, c.Get(t.Context(), client.ObjectKeyFromObject(r), cluster))
			must(t, c.Get(t.Context(), client.ObjectKeyFromObject(r), record))
			record.Spec.Incarnation.UID = cluster.UID
			must(t, c.Update(t.Context(), record))
			plan := &v1beta1.RecoveryPlan{}
			must(t, c.Get(t.Context(), client.ObjectKeyFromObject(r), plan))
			for _, entry := range r.Status.Schedules { // and that of a plan
				entry.PlanUID = plan.UID
				record.Status.Schedules = append(record.Status.Schedules, entry)
			}
			must(t, c.Status().Update(t.Context(), record))
		}
	}
	for _, o := range f.objects {
		link(t, c, o)
	}
	return c
}

// link gives an outage and a failed commit the UID that the API server has chosen.
func link(t testing.TB, c client.Client, o client.Object) {
	uid := func(name string, of client.Object) types.UID {
		must(t, c.Get(t.Context(), client.ObjectKey{Namespace: o.GetNamespace(), Name: name}, of))
		return of.GetUID()
	}
	switch o := o.(type) {
	case *v1beta1.FailoverPolicy:
		o.Status.LastOutage().ClusterUID = uid(o.Name, &clusterv1.Cluster{})
		must(t, c.Status().Update(t.Context(), o))
	case *v1beta1.ClusterRecord:
		if o.Spec.FailedCommit != nil {
			uid(o.Name, o)
			o.Spec.FailedCommit.ClusterUID = uid(o.Name, &clusterv1.Cluster{})
			must(t, c.Update(t.Context(), o))
		}
	}
}

// grant gives a user roles in a namespace, and waits until they apply.
func grant(t testing.TB, c client.Client, namespace, user string, roles ...string) *rest.Config {
	t.Helper()
	config := rest.CopyConfig(plane.Config)
	config.Impersonate.UserName = user
	as, err := connect(config)
	must(t, err)
	for _, role := range roles {
		must(t, c.Create(t.Context(), &rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, GenerateName: role + "-"},
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role}, Subjects: []rbacv1.Subject{{Kind: "User", Name: user}},
		}))
	}
	eventually(t, "the roles of "+user, func() bool {
		return !apierrors.IsForbidden(as.List(t.Context(), &v1beta1.RecoveryPlanList{}, client.InNamespace(namespace), client.Limit(1)))
	})
	return config
}

// tokenWith returns the token of a new service account with roles in a namespace.
func tokenWith(t testing.TB, c client.Client, namespace, account string, roles ...string) string {
	t.Helper()
	must(t, c.Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: account}}))
	if len(roles) > 0 {
		grant(t, c, namespace, "system:serviceaccount:"+namespace+":"+account, roles...)
	}
	answer, err := kubernetes.NewForConfigOrDie(plane.Config).CoreV1().ServiceAccounts(namespace).
		CreateToken(t.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	must(t, err)
	return answer.Status.Token
}

func options(config *rest.Config, namespace string) ui.Options {
	return ui.Options{Config: config, Connect: connect, Namespace: namespace, Clock: clocktesting.NewFakeClock(now)}
}

const key = "the-key"

// root is the secret path of a local page with that key.
var root = strings.TrimSuffix(strings.TrimPrefix(ui.LocalURL(&net.TCPAddr{}, key), "http://:0"), "/signin?key="+key)

// local returns a local page that takes paths without root.
func local(ctx context.Context, o ui.Options) http.Handler {
	page := ui.Local(ctx, o, key)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.URL.Path = root + r.URL.Path
		page.ServeHTTP(w, r)
	})
}

// answer is the response to one request.
type answer struct {
	status int
	header http.Header
	body   string
}

// send sends a GET request to localhost, or a POST request if there is a form. headers are pairs of
// a name and a value.
func send(t testing.TB, page http.Handler, path string, form url.Values, headers ...string) answer {
	t.Helper()
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://localhost:80"+path, nil)
	if form != nil {
		r.Method, r.Body = http.MethodPost, io.NopCloser(strings.NewReader(form.Encode()))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for i := 0; i < len(headers); i += 2 {
		if r.Header.Set(headers[i], headers[i+1]); headers[i] == "Host" {
			r.Host = headers[i+1]
		}
	}
	w := httptest.NewRecorder()
	page.ServeHTTP(w, r)
	return answer{w.Code, w.Header(), w.Body.String()}
}

func bearer(secret string, more ...string) []string {
	return append([]string{"Authorization", "Bearer " + secret}, more...)
}

var tags = regexp.MustCompile(`(\s|<[^>]*>)+`)

// text returns the answer without its tags.
func (a answer) text() answer {
	a.body = tags.ReplaceAllString(a.body, " ")
	return a
}

func (a answer) expect(t testing.TB, what string, status int, text string) {
	t.Helper()
	if a.status != status || !strings.Contains(a.body, text) {
		_, content, _ := strings.Cut(a.body, "<main")
		t.Errorf("%s: status %d, want %d with %q:\n%.2000s", what, a.status, status, text, cmp.Or(content, a.body))
	}
}
