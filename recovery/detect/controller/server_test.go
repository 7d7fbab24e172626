//go:build e2e

package controller_test

import (
	"context"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/recovery/queue"
)

var plane *testenv.Plane

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, &plane, testenv.Options{Bare: true})) }

// install installs the CRDs of Refloat and Cluster API once for all tests.
var install = sync.OnceValue(func() error {
	if _, err := scheduleload.New(context.Background(), plane.Config); err != nil {
		return err
	}
	return testenv.InstallClusterAPI(context.Background(), plane.Config)
})

// newRealWorld returns a world in a new namespace of a real API server, with real time and real connections.
func newRealWorld(t *testing.T) *world {
	t.Helper()
	w := emptyWorld(t)
	w.must(install())
	access := rest.CopyConfig(plane.Config)
	access.QPS = -1
	c, err := client.NewWithWatch(access, client.Options{Scheme: w.newScheme()})
	w.must(err)
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "failover-"}}
	w.must(c.Create(t.Context(), ns))
	w.ns, w.c, w.sleep, w.options.Access = ns.Name, c, time.Sleep, access //nolint:forbidigo // signals must fail for a real time
	w.newManager = func(o ctrl.Options) ctrl.Manager {
		o.Cache.DefaultNamespaces = map[string]cache.Config{w.ns: {}}
		mgr, err := ctrl.NewManager(access, o)
		w.must(err)
		w.must(queue.Index(t.Context(), mgr.GetFieldIndexer()))
		return mgr
	}
	w.serve = func(handler http.Handler) endpoint {
		server := httptest.NewUnstartedServer(handler)
		server.EnableHTTP2 = true
		server.StartTLS()
		t.Cleanup(func() {
			w.stop() // Close waits for the watch of the probe
			server.Close()
		})
		ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
		return endpoint{
			config:  rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{CAData: ca}},
			connect: func() (net.Conn, error) { return net.Dial("tcp", server.Listener.Addr().String()) },
		}
	}
	return w
}

// TestWithAPIServer checks that an API server accepts each kind of run and status that the controller writes, and
// refuses invalid policies.
func TestWithAPIServer(t *testing.T) {
	scenarios := map[string]func(*testing.T, *world){
		"a proposal is withdrawn": proposeAndWithdraw,
		"a failover":              failOverToStandby,
		"a run is repeated":       repeatAfterTheOutage,
		"invalid policies":        refuseInvalidPolicies,
	}
	for name, scenario := range scenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(t, newRealWorld(t))
		})
	}
}

func refuseInvalidPolicies(t *testing.T, w *world) {
	type spec = v1beta1.FailoverPolicySpec
	signal := func(s v1beta1.Signal) func(*spec) {
		s.Name = "s"
		return func(p *spec) { p.Unhealthy.Signals = []v1beta1.Signal{s} }
	}
	twoKinds := v1beta1.Signal{APIServer: &v1beta1.APIServerSignal{}, Condition: "RemoteConnectionProbe"}
	for name, c := range map[string]struct {
		change func(*spec)
		says   string
	}{
		"standby is the primary": {failOverTo("prod"), "must be different plans"},
		"more than all signals":  {func(s *spec) { s.Unhealthy.Quorum = 2 }, "quorum must be 1"},
		"a signal of no kind":    {signal(v1beta1.Signal{}), "set exactly one"},
		"a signal of two kinds":  {signal(twoKinds), "set exactly one"},
		"credentials in the URL": {signal(v1beta1.Signal{HTTP: &v1beta1.HTTPSignal{URL: "https://a:b@c"}}), "without credentials"},
		"dead within no time":    {func(s *spec) { s.Unhealthy.For = &v1beta1.Duration{} }, "at least 1s"},
		"an unknown mode":        {func(s *spec) { s.Mode = "Maybe" }, "spec.mode"},
	} {
		bad := &v1beta1.FailoverPolicy{ObjectMeta: w.named("bad"), Spec: spec{PlanRef: v1beta1.PlanReference{Name: "prod"}}}
		c.change(&bad.Spec)
		err := w.c.Create(t.Context(), bad, client.DryRunAll)
		if !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want an error with %q", name, err, c.says)
		}
	}
}
