package controller

import (
	gocmp "cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/runtest"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

const namespace = "fleet"

var errKilled = errors.New("the process was killed")

// world is a management cluster with a controller that can be killed at any write and replaced by
// another one on the same store.
type world struct {
	t      testing.TB
	store  *fake.Management
	clock  *clocktesting.FakeClock
	engine *scripted
	drains *scriptedDrain
	r      *Reconciler
	// configure changes the options of the next controllers; may be nil.
	configure func(*Options)
	// assumeRole is that of the next controllers; may be nil.
	assumeRole func(context.Context, *rest.Config, capi.Role, ...rbacv1.PolicyRule) (*rest.Config, error)

	mu      sync.Mutex
	writes  int
	killAt  int  // the write at which the process crashes; 0 for never
	after   bool // whether that write still takes effect
	dead    bool
	fail    func(verb string, o client.Object) error // an error instead of a write
	creates map[string]int
	deletes map[types.UID]int
	// approver approves a run once when it asks; empty for no approval.
	approver string
	approved bool
	// posts are the messages to hooks, and hook answers them; nil answers 204.
	posts []httpclient.Message
	hook  func(httpclient.Message) (string, error)
	// applies counts requests that apply an object to the management cluster.
	applies int
	// beforeApply is called during such a request.
	beforeApply func()
	// far is another management cluster, nil if there is none. It does not answer while lost is
	// true.
	far  *fake.Management
	lost bool
	// ordered is true if the plan has spec.after, for which a run reads all runs of the cache.
	ordered bool
	// woken are the runs for which the controller was notified without a watch.
	woken []string
}

// post receives the calls of hooks.
func (w *world) post(_ context.Context, m httpclient.Message) (string, error) {
	if err := w.read(); err != nil {
		return "", err
	}
	w.posts = append(w.posts, m)
	if w.hook != nil {
		return w.hook(m)
	}
	return "204 No Content", nil
}

var admissionPolicies = sync.OnceValues(admission.All)

func newWorld(t testing.TB) *world {
	// The store stamps deletions with real time, so the clock begins there.
	w := &world{t: t, clock: clocktesting.NewFakeClock(time.Now().UTC().Truncate(time.Second)), creates: map[string]int{}, deletes: map[types.UID]int{}}
	w.store = fake.New(t, fake.Options{
		Clock: w.clock, StatusOf: []client.Object{&v1beta1.RecoveryRun{}, &v1beta1.RecoveryPlan{}, &v1beta1.TeardownBudget{}, &v1beta1.RecoverySchedule{}},
		Indexes: map[client.Object]map[string]client.IndexerFunc{
			&v1beta1.RecoveryRun{}: queue.Fields(), &v1beta1.RecoveryPlan{}: queue.PlanFields(),
			&v1beta1.ClusterRecord{}: {queue.FieldRecordSystem: func(o client.Object) []string {
				return []string{string(o.(*v1beta1.ClusterRecord).Spec.Incarnation.KubeSystemUID)}
			}},
		},
	})
	w.store.Store = interceptor.NewClient(w.store.Store, interceptor.Funcs{Create: w.createAsCommand})
	policies, err := admissionPolicies()
	w.must(err)
	for _, policy := range policies {
		w.must(w.store.Store.Create(t.Context(), policy.DeepCopy()))
	}
	w.engine = &scripted{w: w, objects: 3, digest: "digest", live: map[string]map[string]bool{}, wrote: map[string]int{}}
	w.drains = &scriptedDrain{w: w, survey: drain.Survey{Needed: true}, out: drain.Outcome{Complete: true}, stopped: map[string]bool{}}
	w.replace()
	return w
}

// createAsCommand gives a new run the UID of the present Cluster, as the commands do. A test that sets
// spec.expect.cluster or the UID gets the run that it wrote.
func (w *world) createAsCommand(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	run, ok := o.(*v1beta1.RecoveryRun)
	if ok && run.Spec.Expect.Cluster == "" && run.Spec.Expect.ClusterUID == "" {
		run.Spec.Expect.ClusterUID = w.uidOfOutgoing(ctx, c, run)
	}
	return c.Create(ctx, o, opts...)
}

func (w *world) uidOfOutgoing(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun) types.UID {
	plan := &v1beta1.RecoveryPlan{}
	if c.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.PlanRef.Name}, plan) != nil {
		return ""
	}
	if run.Spec.Failover != nil {
		active, _ := record.Active(ctx, c, plan)
		from, _ := record.Outgoing(plan.Name, active, run.Spec.Failover.To.Name)
		_ = c.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: from}, plan) // the run reports what is wrong
	}
	if plan.Spec.Cluster.ManagementClusterSecretRef != nil && w.far != nil {
		c = w.far.Store
	}
	cluster := &clusterv1.Cluster{}
	_ = c.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: plan.Spec.Cluster.Name}, cluster)
	return cluster.UID
}

// replace replaces the controller by one without any state.
func (w *world) replace() {
	w.mu.Lock()
	w.dead, w.killAt = false, 0
	w.mu.Unlock()
	c := interceptor.NewClient(w.store.Store, w.faults())
	o := Options{Clock: w.clock, Engine: w.engine, Drainer: w.drains, Post: w.post}.withDefaults()
	if w.configure != nil {
		w.configure(&o)
	}
	w.r = newReconciler(c, c, w.store.Clusters(c), o, &events.FakeRecorder{}, func(work func()) { work() }, func(run client.ObjectKey) { w.woken = append(w.woken, run.Name) })
	w.r.Clusters.Records = access.Records(c)
	w.r.Managements.Dial, w.r.AssumeRole = w.dial, w.assumeRole
}

// write passes one write on, kills the process at it, or lets it fail.
func (w *world) write(verb string, o client.Object, effect func() error) error {
	w.mu.Lock()
	if w.dead {
		w.mu.Unlock()
		return errKilled
	}
	w.writes++
	kill := w.writes == w.killAt
	w.dead = kill
	w.mu.Unlock()
	if kill && !w.after {
		return errKilled
	}
	if w.fail != nil && !kill {
		if err := w.fail(verb, o); err != nil {
			return err
		}
	}
	if err := effect(); err != nil {
		return err
	}
	w.count(verb, o)
	if kill {
		return errKilled
	}
	return nil
}

func (w *world) count(verb string, o client.Object) {
	if o == nil {
		return
	}
	run := o.GetAnnotations()[keys.AnnotationRun]
	switch {
	case verb == "create" && run != "":
		w.creates[fmt.Sprintf("%T %s %s of %s", o, o.GetObjectKind().GroupVersionKind().Kind, o.GetName(), run)]++
	case verb == "delete":
		if cluster, ok := o.(*clusterv1.Cluster); ok {
			w.deletes[cluster.UID]++
		}
	}
}

func (w *world) read() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.dead {
		return errKilled
	}
	return nil
}

func (w *world) faults() interceptor.Funcs {
	return interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			return errors.Join(w.read(), c.Get(ctx, k, o, opts...))
		},
		List: func(ctx context.Context, c client.WithWatch, o client.ObjectList, opts ...client.ListOption) error {
			_, runs := o.(*v1beta1.RecoveryRunList)
			if runs && !w.ordered && (&client.ListOptions{}).ApplyOptions(opts).FieldSelector == nil {
				w.t.Error("all runs are listed, of which there may be many that finished")
			}
			return errors.Join(w.read(), c.List(ctx, o, opts...))
		},
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			_, asks := o.(*authorizationv1.SelfSubjectRulesReview)
			if asks || len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0 {
				return errors.Join(w.read(), c.Create(ctx, o, opts...))
			}
			return w.write("create", o, func() error { return c.Create(ctx, o, opts...) })
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
			return w.write("update", o, func() error { return c.Update(ctx, o, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if p.Type() == types.ApplyPatchType { // the store cannot apply
				data, _ := p.Data(o)
				p = client.RawPatch(types.MergePatchType, data)
			}
			return w.write("patch", o, func() error { return c.Patch(ctx, o, p, opts...) })
		},
		// The store cannot apply, so it writes the whole object.
		Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
			if len((&client.ApplyOptions{}).ApplyOptions(opts).DryRun) > 0 {
				return errors.Join(w.read(), tried(ctx, c, o))
			}
			w.applies++
			if w.beforeApply != nil {
				w.beforeApply()
			}
			return w.write("apply", nil, func() error { return applied(ctx, c, o) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			if p := (&client.DeleteOptions{}).ApplyOptions(opts).Preconditions; p == nil || p.UID == nil || p.ResourceVersion == nil {
				w.t.Errorf("the deletion of %T %s is not bound to what was seen: %+v", o, o.GetName(), p)
			}
			return w.write("delete", o, func() error { return c.Delete(ctx, o, opts...) })
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return w.write("update status", o, func() error { return c.SubResource(sub).Update(ctx, o, opts...) })
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			return w.write("patch status", o, func() error { return c.SubResource(sub).Patch(ctx, o, p, opts...) })
		},
	}
}

func applied(ctx context.Context, c client.Client, o runtime.ApplyConfiguration) error {
	u := &unstructured.Unstructured{}
	raw, err := json.Marshal(o)
	if err == nil {
		err = json.Unmarshal(raw, u)
	}
	if err != nil {
		return err
	}
	live := u.DeepCopy()
	err = c.Get(ctx, client.ObjectKeyFromObject(u), live)
	if apierrors.IsNotFound(err) {
		return c.Create(ctx, u)
	}
	if u.GetResourceVersion() == "" {
		u.SetResourceVersion(live.GetResourceVersion())
	}
	if err != nil {
		return err
	}
	return c.Update(ctx, u)
}

// tried returns the version that an object would have after it is applied.
func tried(ctx context.Context, c client.Client, o runtime.ApplyConfiguration) error {
	u, ok := o.(interface {
		client.Object
		runtime.ApplyConfiguration
	})
	if !ok {
		return fmt.Errorf("%T is no object", o)
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(u.GetObjectKind().GroupVersionKind())
	err := c.Get(ctx, client.ObjectKeyFromObject(u), live)
	u.SetResourceVersion(live.GetResourceVersion())
	return client.IgnoreNotFound(err)
}

func (w *world) plan(change func(*v1beta1.RecoveryPlan)) {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{
		Namespace: namespace, Name: "plan",
		Spec: v1beta1.RecoveryPlanSpec{
			Source:           v1beta1.GitSource{URL: "https://git.example.com/fleet.git"},
			Cluster:          v1beta1.ClusterTemplate{Name: "dev", Path: "capi"},
			State:            []v1beta1.StatePath{{Path: "state"}},
			BootstrapSecrets: []v1beta1.BootstrapSecret{{SecretRef: v1beta1.LocalSecretReference{Name: "age"}, Namespace: "flux-system"}},
			Objective:        v1beta1.Objective{RecoveryTime: &v1beta1.Duration{Duration: time.Hour}},
		},
	}
	if change != nil {
		change(plan)
	}
	w.ordered = len(plan.Spec.After) > 0
	w.must(w.store.Store.Create(w.t.Context(), plan))
	w.must(w.store.Store.Create(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: "age", Data: map[string][]byte{"age.key": []byte("canary")}}))
}

func (w *world) requestRun(name string, operation v1beta1.Operation) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: name,
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: operation, Failover: takesOver(operation), Expect: expectedBy(operation)},
	}))
}

// existing creates a cluster as an earlier run would have.
func (w *world) existing(stamp capi.Stamp) capi.Incarnation {
	w.t.Helper()
	m, err := template.Parse(fake.Sources("dev"), "dev", namespace)
	w.must(err)
	inc, err := w.store.Clusters(w.store.Store).For("plan").Create(w.t.Context(), m, stamp)
	w.must(err)
	w.must(w.store.Settle(w.t.Context()))
	return inc
}

func (w *world) run(name string) *v1beta1.RecoveryRun {
	w.t.Helper()
	run := &v1beta1.RecoveryRun{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: name}, run))
	return run
}

// deleteFinishedRuns deletes the history, as a user who cleans up would. The garbage collector would delete the reports.
func (w *world) deleteFinishedRuns() {
	w.t.Helper()
	runs := &v1beta1.RecoveryRunList{}
	w.must(w.store.Store.List(w.t.Context(), runs))
	for _, run := range runs.Items {
		if !queue.HasWork(&run) {
			report := &corev1.ConfigMap{Namespace: run.Namespace, Name: run.Name + "-report"}
			w.must(w.store.Store.Delete(w.t.Context(), &run))
			w.must(client.IgnoreNotFound(w.store.Store.Delete(w.t.Context(), report)))
		}
	}
}

func (w *world) reconcile(name string) error {
	_, err := w.r.Reconcile(w.t.Context(), requestFor(name))
	return err
}

func requestFor(name string) ctrl.Request {
	return ctrl.Request{Namespace: namespace, Name: name}
}

// step reconciles once and lets Cluster API and the clock continue. A killed controller is
// replaced.
func (w *world) step(name string) {
	w.t.Helper()
	if err := w.reconcile(name); errors.Is(err, errKilled) || w.read() != nil {
		w.replace()
	}
	w.must(w.store.Settle(w.t.Context()))
	if w.far != nil {
		w.must(w.far.Settle(w.t.Context()))
	}
	if w.approver != "" && !w.approved {
		if run := w.run(name); run.Status.Approval != nil && run.Status.Approval.ApprovedAt == nil {
			w.approved = true
			w.approve(w.approver, run, nil)
		}
	}
	w.clock.Step(time.Second)
}

// until reconciles until the condition holds.
func (w *world) until(name, what string, holds func(*v1beta1.RecoveryRun) bool) *v1beta1.RecoveryRun {
	w.t.Helper()
	for range 100 {
		w.step(name)
		if run := w.run(name); holds(run) {
			return run
		}
	}
	w.t.Fatalf("run %s: waited in vain for %s: it waits for %+v, %+v", name, what, w.run(name).Status.Waiting, w.run(name).Status)
	return nil
}

// finish drives a run to its end and checks every rule of a finished one.
func (w *world) finish(name string) *v1beta1.RecoveryRun {
	w.t.Helper()
	run := w.until(name, "its end", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.FinishedAt != nil && len(run.Finalizers) == 0
	})
	for _, fault := range runtest.Lint(run) {
		w.t.Errorf("run %s: %s", name, fault)
	}
	for uid, n := range w.deletes {
		if n != 1 {
			w.t.Errorf("Cluster %s was deleted %d times", uid, n)
		}
	}
	for object, n := range w.creates {
		if n != 1 {
			w.t.Errorf("%s was created %d times", object, n)
		}
	}
	for object, n := range w.engine.wrote {
		if n != 1 {
			w.t.Errorf("%s was applied %d times", object, n)
		}
	}
	if slices.Contains(w.holders(), run.UID) {
		w.t.Errorf("run %s still holds a lock", name)
	}
	return run
}

func (w *world) report(run *v1beta1.RecoveryRun) *report.Report {
	w.t.Helper()
	held := &corev1.ConfigMap{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: recovery.ReportName(run)}, held))
	r, err := report.FromConfigMap(held)
	w.must(err)
	return r
}

func (w *world) clusters() []string {
	list := &clusterv1.ClusterList{}
	w.must(w.store.Store.List(w.t.Context(), list))
	names := []string{}
	for _, c := range list.Items {
		names = append(names, c.Name)
	}
	return names
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// scripted is an engine whose clusters are sets of names.
type scripted struct {
	w       *world
	objects int
	state   []manifests.Object // besides
	digest  string
	// commit is the one that the repository has; a row of the letter a when empty.
	commit string
	// clusterDigest is "cluster" when empty.
	clusterDigest string
	sources       func(name string) []template.Source // fake.Sources when nil

	renderErr, secretsErr, applyErr, verifyErr error
	verdict                                    *report.Verification
	verdicts                                   []*report.Verification // returned before verdict, one by one

	live  map[string]map[string]bool // by API server: the applied objects
	wrote map[string]int
	// suspensions and resumptions count the calls of Suspend and Resume that took effect.
	suspensions, resumptions int

	settings      engine.VerifySettings // settings of the last verification
	verifications int

	loss    *loss.Preview // what is lost with a cluster; nothing if nil
	lossErr error
	onLook  func()              // called before each check for losses
	asksFor engine.LossSettings // settings of the last preview
	looks   int                 // number of checks for losses

	record func(*unstructured.Unstructured) // changes what a switch applies

	origin report.Origin
	frozen []gitops.FrozenRelease
	pinned []source.Pin
	asked  engine.RenderRequest // request of the last rendering
	limits engine.ApplyLimits   // limits of the last apply

	drilled      []drill.Change
	renderings   int
	onRender     func(n int) error // called before each rendering, counted from 1
	probed       []git.Probed      // one remote that answers if nil
	findings     []lint.Finding
	rehearsal    validate.Result
	rehearseErr  error
	secrets      []engine.BootstrapSecret // those written last
	rehearsedOn  *rest.Config             // config of the last rehearsal
	panicsOnLint bool
}

func (s *scripted) Probe(_ context.Context, request engine.RenderRequest, _ time.Duration) ([]git.Probed, error) {
	if s.probed == nil {
		return []git.Probed{{URL: request.Source.URL, Tip: strings.Repeat("a", 40)}}, nil
	}
	return s.probed, nil
}

func (s *scripted) Lint(*engine.Rendered, v1beta1.RecoveryPlanSpec, time.Time) (*lint.Report, error) {
	if s.panicsOnLint {
		s.findings = s.findings[len(s.findings)+1:]
	}
	return &lint.Report{Findings: s.findings}, nil
}

func (s *scripted) Rehearse(_ context.Context, _ *engine.Rendered, present *rest.Config) (*validate.Result, error) {
	s.rehearsedOn = present
	return &s.rehearsal, s.rehearseErr
}

func (s *scripted) Render(_ context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	s.asked = request
	s.renderings++
	if s.onRender != nil {
		if err := s.onRender(s.renderings); err != nil {
			return nil, err
		}
	}
	if err := errors.Join(s.w.read(), s.renderErr); err != nil {
		return nil, s.renderErr
	}
	sources := fake.Sources
	if s.sources != nil {
		sources = s.sources
	}
	r := &engine.Rendered{
		Commit: gocmp.Or(s.commit, strings.Repeat("a", 40)), Digest: s.digest, ClusterDigest: gocmp.Or(s.clusterDigest, "cluster"), RebuildDigest: s.digest + "/" + gocmp.Or(s.clusterDigest, "cluster"), Waves: 2,
		ClusterPathDigest: gocmp.Or(s.clusterDigest, "cluster"), Cluster: sources(request.ClusterName),
		Frozen: s.frozen, Pins: s.pinned, Drilled: s.drilled, Origin: s.origin,
	}
	for i := range s.objects {
		u := &unstructured.Unstructured{}
		u.SetAPIVersion("v1")
		u.SetKind("ConfigMap")
		u.SetName(fmt.Sprintf("o%d", i))
		r.State = append(r.State, manifests.Object{Unstructured: u})
	}
	r.State = append(r.State, s.state...)
	for _, d := range request.Directories {
		if r.Directories == nil {
			r.Directories = map[string][]template.Source{}
		}
		r.Directories[d.Call] = s.directory(d)
	}
	return r, nil
}

// directory returns the objects of a switch: a DNS record that leads to the cluster.
func (s *scripted) directory(d failover.Directory) []template.Source {
	u := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "record"}, "data": map[string]any{"to": d.Cluster},
	}}
	if s.record != nil {
		s.record(u)
	}
	return []template.Source{{Object: u, From: d.Path + "/record.yaml"}}
}

func (s *scripted) WriteBootstrapSecrets(ctx context.Context, target engine.Target, secrets []engine.BootstrapSecret) error {
	if err := target.Guard(ctx); err != nil {
		return err
	}
	if s.secretsErr != nil {
		return s.secretsErr
	}
	return s.w.write("bootstrap Secrets", nil, func() error { s.secrets = secrets; return nil })
}

func (s *scripted) Apply(ctx context.Context, rendered *engine.Rendered, target engine.Target, limits engine.ApplyLimits, tell func(recovery.Activity)) ([]report.Object, error) {
	s.limits = limits
	if err := target.Guard(ctx); err != nil {
		return nil, err
	}
	live := s.live[target.Config.Host]
	if live == nil {
		live = map[string]bool{}
		s.live[target.Config.Host] = live
	}
	var objects []report.Object
	for _, o := range rendered.State {
		result := report.Object{ID: o.ID().String(), Wave: 1, Status: "Healthy", Adopted: live[o.GetName()]}
		if !result.Adopted {
			err := s.w.write("apply", nil, func() error {
				live[o.GetName()] = true
				s.wrote[target.Config.Host+" "+o.GetName()]++
				return nil
			})
			if err != nil {
				return objects, err
			}
		}
		objects = append(objects, result)
		tell(recovery.Activity{Progress: v1beta1.Progress{Total: int32(len(rendered.State)), Applied: int32(len(objects))}})
	}
	return objects, s.applyErr
}

func (s *scripted) Verify(ctx context.Context, rendered *engine.Rendered, target engine.Target, settings engine.VerifySettings, tell func(recovery.Activity)) (*engine.Verified, error) {
	if err := errors.Join(s.w.read(), target.Guard(ctx), s.verifyErr); err != nil {
		return nil, err
	}
	s.settings = settings
	s.verifications++
	if settings.StableFor > 0 {
		tell(recovery.Activity{Waiting: "objects to stay healthy"})
	}
	return &engine.Verified{Verification: s.verification(rendered, target)}, nil
}

func (s *scripted) Suspend(ctx context.Context, target engine.Target) error {
	if err := target.Guard(ctx); err != nil {
		return err
	}
	return s.w.write("suspend", nil, func() error { s.suspensions++; return nil })
}

func (s *scripted) Resume(ctx context.Context, target engine.Target, _ func(manifests.ID)) error {
	if err := target.Guard(ctx); err != nil {
		return err
	}
	return s.w.write("resume", nil, func() error { s.resumptions++; return nil })
}

func (s *scripted) Loss(_ context.Context, _ *engine.Rendered, _ engine.Target, settings engine.LossSettings) (*loss.Preview, error) {
	if s.onLook != nil {
		s.onLook()
	}
	if err := errors.Join(s.w.read(), s.lossErr); err != nil {
		return nil, err
	}
	s.asksFor, s.looks = settings, s.looks+1
	if s.loss == nil {
		return &loss.Preview{ClusterID: string(settings.ClusterID), At: settings.Rules.Now}, nil
	}
	p := *s.loss
	p.ClusterID, p.At = string(settings.ClusterID), settings.Rules.Now
	return &p, nil
}

func (s *scripted) verification(rendered *engine.Rendered, target engine.Target) *report.Verification {
	if len(s.verdicts) > 0 {
		first := s.verdicts[0]
		s.verdicts = s.verdicts[1:]
		return first
	}
	if s.verdict != nil {
		return s.verdict
	}
	n := 0
	for _, o := range rendered.State {
		if s.live[target.Config.Host][o.GetName()] {
			n++
		}
	}
	return &report.Verification{Rendered: len(rendered.State), Matched: n, Healthy: n, Missing: len(rendered.State) - n}
}

// outcomeOf returns the status of a run without what may differ between two equally successful
// runs.
func outcomeOf(run *v1beta1.RecoveryRun) v1beta1.RecoveryRunStatus {
	s := *run.Status.DeepCopy()
	s.Epoch = 0
	for _, inc := range []*v1beta1.Incarnation{s.Previous, s.Target} {
		if inc != nil {
			inc.UID, inc.KubeSystemUID, inc.Name = "", "", ""
		}
	}
	if s.Failover != nil {
		s.Failover.FromPlanUID, s.Failover.ToPlanUID = "", ""
	}
	for i := range s.Conditions {
		s.Conditions[i].Message = ""
	}
	for i := range s.Phases {
		s.Phases[i].Message = ""
	}
	return s
}

var sameOutcome = cmp.Options{
	cmpopts.IgnoreFields(v1beta1.RecoveryRunStatus{}, "ReportBytes"), // of a report that has times
	cmpopts.IgnoreTypes(metav1.Time{}, metav1.MicroTime{}, &metav1.Time{}, &metav1.MicroTime{}),
	// The name of the Secret with chart output depends on the process that wrote it.
	cmpopts.IgnoreFields(v1beta1.PinnedInputs{}, "PlanUID", "FrozenSecret"),
	cmpopts.SortSlices(func(a, b metav1.Condition) bool { return a.Type < b.Type }),
}
