package controller_test

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"iter"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/e2e/scheduleload"
	"github.com/refloat-dev/refloat/e2e/testenv"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/providers/capi"
	recoverycontroller "github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/detection/controller"
	"github.com/refloat-dev/refloat/recovery/queue"
)

var plane *testenv.Plane

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	_ = flag.Set("test.parallel", "6") // these tests mostly wait; the command line overrides it
	os.Exit(testenv.Main(m, &plane, testenv.Options{}))
}

// world is a real management cluster with the controller. The watched clusters are simulated: they
// only answer the requests of a prober, through a network that can be interrupted.
type world struct {
	t      *testing.T
	ns     string
	c      client.WithWatch
	scheme *runtime.Scheme

	// managed is set when the plans name another management cluster.
	managed *v1alpha1.ManagementCluster

	mu       sync.Mutex
	clusters map[string]*cluster
	stop     func()
}

// install installs the CRDs of Refloat and Cluster API once for all tests.
var install = sync.OnceValue(func() error {
	if _, err := scheduleload.New(context.Background(), plane.Config); err != nil {
		return err
	}
	return testenv.InstallClusterAPI(context.Background(), plane.Config)
})

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, clusters: map[string]*cluster{}, scheme: runtime.NewScheme()}
	w.must(recoverycontroller.AddToScheme(w.scheme))
	w.must(install())
	access := rest.CopyConfig(plane.Config)
	access.QPS = -1
	c, err := client.NewWithWatch(access, client.Options{Scheme: w.scheme})
	w.must(err)
	w.c = c
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "failover-"}}
	w.must(w.c.Create(t.Context(), ns))
	w.ns = ns.Name
	t.Cleanup(func() {
		if w.stop != nil {
			w.stop()
		}
		for _, c := range w.clusters {
			c.close()
		}
	})
	return w
}

func (w *world) start(change func(*controller.Options)) {
	w.t.Helper()
	if w.stop != nil {
		w.stop()
	}
	skip := true
	access := rest.CopyConfig(plane.Config)
	access.QPS = -1
	o := controller.Options{Clusters: w}
	if change != nil {
		change(&o)
	}
	mgr, err := ctrl.NewManager(access, ctrl.Options{
		Scheme: w.scheme, Metrics: server.Options{BindAddress: "0"}, Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{w.ns: {}, cmp.Or(o.System, w.ns): {}}}, Controller: config.Controller{SkipNameValidation: &skip},
	})
	w.must(err)
	w.must(queue.Index(w.t.Context(), mgr.GetFieldIndexer()))
	w.must(controller.SetupWithManager(mgr, o))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	w.stop = func() {
		cancel()
		if err := <-done; err != nil {
			w.t.Errorf("the controller ended: %v", err)
		}
		w.stop = nil
	}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// policy creates a policy with a new plan and cluster.
func (w *world) policy(name string, change func(*v1alpha1.FailoverPolicySpec)) *v1alpha1.FailoverPolicy {
	w.t.Helper()
	plan := scheduleload.Plan(name)
	plan.Namespace, plan.Spec.Cluster.Name, plan.Spec.Cluster.ManagementCluster = w.ns, name, w.managed
	w.must(w.c.Create(w.t.Context(), plan))
	w.mu.Lock()
	w.clusters[name] = newCluster(name)
	w.mu.Unlock()
	p := &v1alpha1.FailoverPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: name},
		Spec: v1alpha1.FailoverPolicySpec{
			PlanRef: v1alpha1.PlanReference{Name: name},
			Unhealthy: v1alpha1.UnhealthyRule{
				For: seconds(1), RecoverFor: seconds(1),
				Signals: []v1alpha1.Signal{{Name: "api", APIServer: &v1alpha1.APIServerSignal{Interval: seconds(1), UnreachableAfter: seconds(3)}}},
			},
			Cooldown: &metav1.Duration{},
		},
	}
	if change != nil {
		change(&p.Spec)
	}
	w.must(w.c.Create(w.t.Context(), p))
	return p
}

func seconds(n int) *metav1.Duration {
	return &metav1.Duration{Duration: time.Duration(n) * time.Second}
}

// until waits until a policy satisfies ok. It checks the conditions of each status that it sees.
func (w *world) until(p *v1alpha1.FailoverPolicy, what string, ok func(*v1alpha1.FailoverPolicy) bool) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
	defer cancel()
	for e := range w.events(ctx, &v1alpha1.FailoverPolicyList{}, client.MatchingFields{"metadata.name": p.Name}) {
		now, is := e.Object.(*v1alpha1.FailoverPolicy)
		if !is {
			continue
		}
		for _, c := range now.Status.Conditions {
			if c.Reason == "" || c.Message == "" || c.ObservedGeneration == 0 {
				w.t.Errorf("condition %+v", c)
			}
		}
		if *p = *now; ok(now) {
			return
		}
	}
	w.t.Fatalf("policy %s is not %s: %+v", p.Name, what, p.Status)
}

// has returns a check for a condition with a reason.
func has(kind, reason string) func(*v1alpha1.FailoverPolicy) bool {
	return func(p *v1alpha1.FailoverPolicy) bool {
		c := meta.FindStatusCondition(p.Status.Conditions, kind)
		return c != nil && c.Reason == reason
	}
}

// runs returns all runs. It fails if their number is not want.
func (w *world) runs(want int) []v1alpha1.RecoveryRun {
	w.t.Helper()
	list := &v1alpha1.RecoveryRunList{}
	w.must(w.c.List(w.t.Context(), list, client.InNamespace(w.ns)))
	if len(list.Items) != want {
		w.t.Fatalf("%d runs, want %d", len(list.Items), want)
	}
	return list.Items
}

// noRunFor fails if a run appears within the given time.
func (w *world) noRunFor(d time.Duration) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), d)
	defer cancel()
	for e := range w.events(ctx, &v1alpha1.RecoveryRunList{}) {
		if run, ok := e.Object.(*v1alpha1.RecoveryRun); ok {
			w.t.Fatalf("run %s was requested: %s", run.Name, run.Spec.Reason)
		}
	}
}

// events returns the objects of the namespace, and then their changes until ctx ends. A busy API server
// closes watches that fall behind, so it starts them again.
func (w *world) events(ctx context.Context, kind client.ObjectList, options ...client.ListOption) iter.Seq[watch.Event] {
	return func(yield func(watch.Event) bool) {
		for more := true; more; {
			events, err := w.c.Watch(ctx, kind, append(options, client.InNamespace(w.ns))...)
			if err != nil && ctx.Err() != nil {
				return
			}
			w.must(err)
			for e := range events.ResultChan() {
				if more = yield(e); !more {
					break
				}
			}
			events.Stop()
		}
	}
}

// Observe implements controller.Clusters.
func (w *world) Observe(_ context.Context, namespace, name string) (capi.Observation, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.clusters[name]
	if c == nil {
		return capi.Observation{}, nil
	}
	seen := c.seen
	seen.Endpoint = c.server.Listener.Addr().String()
	seen.Exists, seen.Incarnation = true, capi.Incarnation{Namespace: namespace, Name: name, UID: c.uid}
	return seen, nil
}

// Connect implements controller.Clusters.
func (w *world) Connect(_ context.Context, inc capi.Incarnation) (*rest.Config, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.clusters[inc.Name].access(), nil
}

// AssumeRole implements controller.Clusters.
func (w *world) AssumeRole(_ context.Context, admin *rest.Config, _ capi.Role) (*rest.Config, error) {
	return rest.CopyConfig(admin), nil
}

func (w *world) set(name string, s state) {
	w.mu.Lock()
	c := w.clusters[name]
	w.mu.Unlock()
	c.set(s)
}

// state is the state of the network to a cluster, or of its API server.
type state int32

const (
	up state = iota
	// refused means that connections are refused.
	refused
	// cut means that packets are dropped.
	cut
	// slow means that answers take seconds.
	slow
	// crawling means that answers take almost as long as the timeout.
	crawling
	// starting means that post-start hooks have not finished.
	starting
)

// answersAfter returns how long a server takes to answer in a state.
func (s state) answersAfter() time.Duration {
	switch s {
	case slow:
		return 2 * time.Second
	case crawling:
		return 9 * time.Second
	case up, refused, cut, starting:
	}
	return 0
}

// cluster simulates the parts of a cluster that a prober uses.
type cluster struct {
	name   string
	uid    types.UID
	seen   capi.Observation
	server *httptest.Server
	state  atomic.Int32
	leases atomic.Int32
	ended  chan struct{}

	mu    sync.Mutex
	conns map[net.Conn]bool
}

func newCluster(name string) *cluster {
	c := &cluster{name: name, uid: types.UID("uid-" + name), seen: capi.Observation{Initialized: true}, ended: make(chan struct{}), conns: map[net.Conn]bool{}}
	c.server = httptest.NewUnstartedServer(c)
	c.server.EnableHTTP2 = true
	c.server.Config.ErrorLog = nil
	c.server.StartTLS()
	return c
}

func (c *cluster) close() {
	close(c.ended)
	c.server.CloseClientConnections()
	c.server.Close()
}

func (c *cluster) set(s state) {
	c.state.Store(int32(s))
	if s != refused && s != cut {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.conns {
		_ = conn.Close()
	}
	c.conns = map[net.Conn]bool{}
}

func (c *cluster) access() *rest.Config {
	return &rest.Config{Host: c.server.URL, TLSClientConfig: rest.TLSClientConfig{CAData: authority(c.server)}, QPS: -1, Dial: c.dial}
}

func (c *cluster) dial(ctx context.Context, network, address string) (net.Conn, error) {
	switch state(c.state.Load()) {
	case refused:
		return nil, &net.OpError{Op: "dial", Net: network, Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}
	case cut:
		select {
		case <-ctx.Done():
		case <-c.ended:
		}
		return nil, &net.OpError{Op: "dial", Net: network, Err: os.ErrDeadlineExceeded}
	case up, slow, crawling, starting:
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, network, address)
	if err == nil {
		c.mu.Lock()
		c.conns[conn] = true
		c.mu.Unlock()
	}
	return conn, err
}

// ServeHTTP answers like an API server.
func (c *cluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	now := state(c.state.Load())
	if takes := now.answersAfter(); takes > 0 {
		timer := time.NewTimer(takes)
		defer timer.Stop()
		select {
		case <-timer.C:
		case <-r.Context().Done():
			return
		case <-c.ended:
			return
		}
	}
	w.Header().Set("Content-Type", "application/json")
	switch {
	case r.URL.Path == "/readyz" && now == starting:
		http.Error(w, "[+]etcd ok\n[-]poststarthook/rbac/bootstrap-roles failed: reason withheld\nreadyz check failed", http.StatusInternalServerError)
	case r.URL.Path == "/readyz":
		fmt.Fprint(w, "ok")
	case r.URL.Query().Get("watch") != "":
		w.WriteHeader(http.StatusOK)
		_ = http.NewResponseController(w).Flush()
		select {
		case <-r.Context().Done():
		case <-c.ended:
		}
	case strings.HasSuffix(r.URL.Path, "/namespaces/kube-system"):
		fmt.Fprintf(w, `{"kind":"Namespace","apiVersion":"v1","metadata":{"name":"kube-system","uid":"system-%s"}}`, c.name)
	case strings.Contains(r.URL.Path, "/leases/"):
		c.leases.Add(1)
		_ = json.NewEncoder(w).Encode(map[string]any{"kind": "Lease", "apiVersion": "coordination.k8s.io/v1", "metadata": map[string]any{"name": "refloat-probe"}})
	default:
		w.WriteHeader(http.StatusNotFound)
	}
}
