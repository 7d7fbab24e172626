package controller_test

import (
	"context"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect/controller"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
)

func init() { ctrl.SetLogger(logr.Discard()) }

// world is a management cluster with the controller, either in memory or with a real API server. The watched clusters
// are simulated: they only answer the requests of a prober, through a network that can be interrupted.
type world struct {
	t  *testing.T
	ns string
	c  client.WithWatch

	newManager func(ctrl.Options) ctrl.Manager
	serve      func(http.Handler) endpoint
	// sleep lets time pass. In memory, it returns when the controller has nothing left to do.
	sleep func(time.Duration)

	// options are those of the next controller that starts.
	options controller.Options
	// managed is set when the plans name another management cluster.
	managed *v1beta1.LocalSecretReference
	stop    func()

	mu       sync.Mutex
	clusters map[string]*cluster
}

// emptyWorld returns a world without a management cluster.
func emptyWorld(t *testing.T) *world {
	w := &world{t: t, clusters: map[string]*cluster{}, stop: func() {}}
	w.options.Clusters = func(*v1beta1.RecoveryPlan) probe.Clusters { return w }
	t.Cleanup(func() {
		w.stop()
		for _, c := range w.clusters {
			c.close()
		}
	})
	return w
}

func (w *world) newScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	w.must(corev1.AddToScheme(scheme))
	w.must(v1beta1.AddToScheme(scheme))
	return scheme
}

// start starts a controller without any readings, in the place of the one that runs.
func (w *world) start() {
	w.t.Helper()
	w.stop()
	mgr := w.newManager(ctrl.Options{
		Scheme:     w.c.Scheme(),
		Metrics:    server.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	w.must(controller.SetupWithManager(mgr, w.options))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	w.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			w.t.Errorf("the controller ended: %v", err)
		}
	})
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: w.ns, Name: name}
}

// plan creates a plan for a cluster.
func (w *world) plan(name, cluster string) *v1beta1.RecoveryPlan {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{ObjectMeta: w.named(name), Spec: v1beta1.RecoveryPlanSpec{
		Source:  v1beta1.GitSource{URL: "https://git.example.com/fleet.git"},
		Cluster: v1beta1.ClusterTemplate{Name: cluster, Path: "capi", ManagementClusterSecretRef: w.managed},
		State:   []v1beta1.StatePath{{Path: "state"}},
	}}
	w.must(w.c.Create(w.t.Context(), plan))
	return plan
}

// policy creates a policy with a new plan and cluster. change may be nil.
func (w *world) policy(name string, change func(*v1beta1.FailoverPolicySpec)) *v1beta1.FailoverPolicy {
	w.t.Helper()
	w.plan(name, name)
	w.mu.Lock()
	w.clusters[name] = newCluster(name, w.serve)
	w.mu.Unlock()
	signal := v1beta1.Signal{Name: "api", APIServer: &v1beta1.APIServerSignal{}, Interval: seconds(1), UnreachableAfter: seconds(3)}
	p := &v1beta1.FailoverPolicy{ObjectMeta: w.named(name), Spec: v1beta1.FailoverPolicySpec{
		PlanRef:   v1beta1.PlanReference{Name: name},
		Unhealthy: v1beta1.UnhealthyRule{For: seconds(1), RecoverFor: seconds(1), Signals: []v1beta1.Signal{signal}},
		Cooldown:  &v1beta1.Duration{},
	}}
	if change != nil {
		change(&p.Spec)
	}
	w.must(w.c.Create(w.t.Context(), p))
	return p
}

// healthyPolicy starts the controller, and returns the policy "prod" when it has seen its cluster alive.
func (w *world) healthyPolicy(change func(*v1beta1.FailoverPolicySpec)) *v1beta1.FailoverPolicy {
	w.t.Helper()
	w.start()
	p := w.policy("prod", change)
	w.until(p, "healthy", lives)
	return p
}

func failOverTo(plan string) func(*v1beta1.FailoverPolicySpec) {
	return func(s *v1beta1.FailoverPolicySpec) {
		s.StandbyRef = &v1beta1.PlanReference{Name: plan}
	}
}

func seconds(n int) *v1beta1.Duration {
	return &v1beta1.Duration{Duration: time.Duration(n) * time.Second}
}

// edit reads an object, calls change and writes the spec.
func (w *world) edit(o client.Object, change func()) {
	w.t.Helper()
	w.must(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		w.must(w.c.Get(w.t.Context(), client.ObjectKeyFromObject(o), o))
		change()
		return w.c.Update(w.t.Context(), o)
	}))
}

// until reads a policy into p until it satisfies ok. It checks the conditions of each status that it sees.
func (w *world) until(p *v1beta1.FailoverPolicy, what string, ok func(*v1beta1.FailoverPolicy) bool) {
	w.t.Helper()
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); {
		w.sleep(100 * time.Millisecond)
		now := &v1beta1.FailoverPolicy{}
		w.must(w.c.Get(w.t.Context(), client.ObjectKeyFromObject(p), now))
		*p = *now
		for _, c := range p.Status.Conditions {
			if c.Reason == "" || c.Message == "" || c.ObservedGeneration == 0 {
				w.t.Fatalf("a condition is incomplete: %+v", c)
			}
		}
		if ok(p) {
			return
		}
	}
	w.t.Fatalf("policy %s is not %s: %+v", p.Name, what, p.Status)
}

// has returns a check for a condition with a reason.
func has(kind, reason string) func(*v1beta1.FailoverPolicy) bool {
	return func(p *v1beta1.FailoverPolicy) bool {
		c := meta.FindStatusCondition(p.Status.Conditions, kind)
		return c != nil && c.Reason == reason
	}
}

func lives(p *v1beta1.FailoverPolicy) bool {
	return meta.IsStatusConditionTrue(p.Status.Conditions, v1beta1.ConditionClusterHealthy)
}

func requested(p *v1beta1.FailoverPolicy) bool {
	return p.Status.LastOutage() != nil && p.Status.LastOutage().Run != ""
}

func over(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage().OverAt != nil }

// runs returns all runs. It fails if their number is not want.
func (w *world) runs(want int) []v1beta1.RecoveryRun {
	w.t.Helper()
	list := &v1beta1.RecoveryRunList{}
	w.must(w.c.List(w.t.Context(), list, client.InNamespace(w.ns)))
	if len(list.Items) != want {
		w.t.Fatalf("%d runs, want %d: %+v", len(list.Items), want, list.Items)
	}
	return list.Items
}

// noRunFor fails if a run appears within the given time.
func (w *world) noRunFor(d time.Duration) {
	w.t.Helper()
	w.sleep(d)
	w.runs(0)
}

func (w *world) cluster(name string) *cluster {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.clusters[name]
}

func (w *world) set(name string, s state) { w.cluster(name).set(s) }

// Observe implements probe.Clusters.
func (w *world) Observe(_ context.Context, namespace, name string) (capi.Observation, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.clusters[name]
	if c == nil {
		return capi.Observation{}, nil
	}
	return capi.Observation{
		Namespace: namespace, Name: name, UID: types.UID("uid-" + name),
		Exists:      true,
		Initialized: true,
		Endpoint:    closedPort,
		Conditions:  c.conditions,
	}, nil
}

// Connect implements probe.Clusters.
func (w *world) Connect(_ context.Context, inc capi.Incarnation) (*rest.Config, error) {
	return w.cluster(inc.Name).access(), nil
}

// AssumeRole implements probe.Clusters.
func (w *world) AssumeRole(_ context.Context, admin *rest.Config, _ capi.Role) (*rest.Config, error) {
	return rest.CopyConfig(admin), nil
}
