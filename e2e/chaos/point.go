package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Point is one operation with one fault at one write.
type Point struct {
	Operation v1beta1.Operation
	Fault     Fault
	// At is the number of the write, starting with 1. For a Storm, it is the seed. 0 means no
	// fault.
	At int
	// Every repeats the fault at every nth write after At. 0 means once.
	Every int
	// Where is the kind of the write, such as DELETE.clusters, or PUT.recoveryruns/status.3 for the
	// third one of its kind. Then At is the number of this write in a run without faults. The
	// numbers of two runs can differ slightly.
	Where string
	// Bug is the seeded bug of the controllers. It needs a build with bugs.
	Bug string
}

// String returns the point in the format of the command line.
func (p Point) String() string {
	if p.Fault.Name == "" {
		return fmt.Sprintf("%s:none", p.Operation)
	}
	if p.Where != "" {
		return fmt.Sprintf("%s:%s:%s", p.Operation, p.Fault.Name, p.Where)
	}
	if p.Every > 0 {
		return fmt.Sprintf("%s:%s:%d+%d", p.Operation, p.Fault.Name, p.At, p.Every)
	}
	return fmt.Sprintf("%s:%s:%d", p.Operation, p.Fault.Name, p.At)
}

// plan returns the plan for the proxies.
func (p Point) plan() faultproxy.Plan {
	if p.Fault.Kind == faultproxy.Storm {
		return faultproxy.Fault{Kind: faultproxy.Storm, At: 1, Seed: uint64(p.At)}
	}
	if p.Where != "" {
		return newPlaced(p)
	}
	return faultproxy.Fault{Kind: p.Fault.Kind, At: p.At, Every: p.Every}
}

// Result is the result of a point.
type Result struct {
	Point
	// Hit describes the first write with the fault. It is empty if the run ended earlier.
	Hit string
	// Hits is the number of writes with the fault.
	Hits     int
	Breaches []auditlog.Breach
	// Writes of the controllers, in order.
	Writes []faultproxy.Request
	Took   time.Duration
	// Resumed is the time from a kill to the first write of the next controller. It is 0 if there
	// was no kill or no further write.
	Resumed time.Duration
	// Log of the controllers, if the point failed.
	Log string
}

// Rules of the harness itself, in addition to those for the audit logs.
const (
	endsInTime = "ends-in-time"
	goesOn     = "goes-on-after-a-kill"
	sameEnd    = "same-end"
	completes  = "failed-can-be-completed"
	runsOn     = "no-machine-runs-on"
	onlyOnce   = "a-request-acts-once"
	leftAlone  = "what-is-not-ours-stays"

	namesProveNothing = "names-prove-nothing"
)

// pointTimeout is the time limit of one point. Time limits of the run itself are longer, so that a
// run that hangs is detected.
const (
	pointTimeout = 90 * time.Second
	bugTimeout   = 40 * time.Second
	// usualRun is the duration of the longest run without faults on two idle cores.
	usualRun = 3 * time.Second
)

// limit returns the time limit of a point. It is longer on a busy machine, on which runs without
// faults are also slow.
func (w *World) limit(p Point) time.Duration {
	limit := pointTimeout
	if p.Bug != "" {
		limit = bugTimeout
	}
	return w.scaledTimeout(limit)
}

// scaledTimeout adjusts a time limit to the speed of this machine.
func (w *World) scaledTimeout(limit time.Duration) time.Duration {
	return time.Duration(float64(limit) * max(1, w.longest.Seconds()/usualRun.Seconds()))
}

// resumeLimit is the time limit for the next controller to continue after a kill.
const resumeLimit = leaderLease + 2*time.Second

// resumed returns a violation if that took too long.
func (w *World) resumed(took time.Duration) []auditlog.Breach {
	if limit := w.scaledTimeout(resumeLimit); took > limit {
		return []auditlog.Breach{{
			Rule: goesOn,
			What: fmt.Sprintf("the next controller wrote first %s after the kill; the limit is %s", took, limit),
		}}
	}
	return nil
}

// trial is the state of a point while it runs.
type trial struct {
	*lane
	point     Point
	namespace string
	cacheDir  string
	source    string // the repository
	sequence  *faultproxy.Sequence
	lifecycle *lifecycle
	receiver  *receiver
	clock     *offsetClock
	log       transcript

	mu        sync.Mutex
	fronts    []*faultproxy.Front
	processes []process
	pending   sync.WaitGroup
	trouble   error // of the harness itself
	killed    time.Time
}

// run runs a point and checks its result.
func (l *lane) run(ctx context.Context, p Point) Result {
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, l.limit(p))
	defer cancel()
	t := &trial{
		lane:      l,
		point:     p,
		namespace: fmt.Sprintf("chaos-%05d-x", l.points.Add(1)),
		sequence:  faultproxy.NewSequence(p.plan()),
		clock:     &offsetClock{},
		source:    l.repository,
	}
	t.cacheDir = filepath.Join(l.dir, "cache", t.namespace)
	result := Result{Point: p}
	found, err := t.carryOut(ctx)
	result.Breaches = found
	if err != nil {
		result.Breaches = append(result.Breaches, auditlog.Breach{Rule: "harness", What: err.Error()})
	}
	if hits := t.sequence.Hits(); len(hits) > 0 {
		result.Hit, result.Hits = fmt.Sprintf("%s (write %d)", hits[0].Request, hits[0].K), len(hits)
	}
	result.Writes, result.Took = t.sequence.Writes(), time.Since(began)
	t.mu.Lock()
	defer t.mu.Unlock()
	if at, again := t.sequence.FirstAfter(t.killed); again && !t.killed.IsZero() {
		result.Resumed = at.Sub(t.killed)
		result.Breaches = append(result.Breaches, t.resumed(result.Resumed)...)
	}
	if len(result.Breaches) > 0 {
		result.Log = t.log.String()
	}
	return result
}

func (t *trial) carryOut(ctx context.Context) ([]auditlog.Breach, error) {
	marks, err := t.marks()
	if err != nil {
		return nil, err
	}
	defer func() {
		for _, m := range marks {
			m.Close()
		}
	}()
	ctx, end := context.WithCancel(ctx)
	var played sync.WaitGroup
	defer played.Wait()
	defer end()
	run, err := t.prepare(ctx, &played)
	defer func() { t.stopAll(); t.receiver.close() }()
	if err != nil {
		return nil, fmt.Errorf("prepare: %w", err)
	}
	t.sequence.Do(t.onKill, t.onFreeze, t.onEvent(ctx))
	if err := t.startControllers(ctx); err != nil {
		return nil, err
	}
	finished, hung := t.await(ctx, run)
	// Thaw frozen processes, so that their requests can do harm, and then stop everything.
	t.thawAll()
	t.pending.Wait()
	t.settle(ctx)
	t.stopAll()
	if t.trouble != nil {
		return nil, t.trouble
	}
	// Runs that hang are checked, too.
	found, err := t.judge(context.WithoutCancel(ctx), marks, finished)
	if hung != nil {
		return append(found, auditlog.Breach{Rule: endsInTime, What: hung.Error()}), err
	}
	if err != nil {
		return found, err
	}
	more, err := t.again(ctx, finished)
	if err != nil {
		return append(found, more...), err
	}
	repeated, err := t.repeat(ctx, finished)
	return append(append(found, more...), repeated...), err
}

// prepare creates a namespace with the cluster of an earlier run, a plan and a run.
func (t *trial) prepare(ctx context.Context, played *sync.WaitGroup) (*v1beta1.RecoveryRun, error) {
	if err := errors.Join(
		os.MkdirAll(t.store().Dir, 0o700),
		t.client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.namespace}}),
	); err != nil {
		return nil, err
	}
	t.lifecycle = &lifecycle{client: t.client, namespace: t.namespace, live: t.live, new: t.plane, sequence: t.sequence,
		fronts:   map[types.UID]*faultproxy.Front{},
		identity: map[types.UID]types.UID{},
		stopped:  map[types.UID]time.Time{},
		steady:   map[types.UID]bool{},
		machines: t.point.Operation == v1beta1.OperationDrill}
	played.Go(func() { t.lifecycle.run(ctx) })
	if err := t.prepareSource(ctx); err != nil {
		return nil, err
	}
	name := sidesOf(t.point.Operation).from
	sources, err := clusterSources(name)
	if err != nil {
		return nil, err
	}
	m, err := template.Parse(sources, name, t.namespace)
	if err != nil {
		return nil, err
	}
	all := &capi.Clusters{Client: t.client, Reader: t.client, Destroyer: t.client, Clock: t.clock}
	clusters := all.For(sidesOf(t.point.Operation).fromPlan)
	inc, err := clusters.Create(ctx, m, capi.Stamp{Run: earlier, Epoch: 1})
	if err != nil {
		return nil, err
	}
	err = until(ctx, 20*time.Millisecond, func() bool {
		obs, err := clusters.Observe(ctx, t.namespace, name)
		ok, _ := obs.Available()
		return err == nil && ok
	})
	if err != nil {
		t.lifecycle.mu.Lock()
		defer t.lifecycle.mu.Unlock()
		return nil, fmt.Errorf("the first cluster did not become available: %w (the played Cluster API: %w)", err, t.lifecycle.last)
	}
	system, err := t.live.system(ctx)
	if err != nil {
		return nil, err
	}
	if err := clusters.Pin(ctx, inc, system); err != nil { // as the run that creates a cluster does
		return nil, err
	}
	return t.requestRun(ctx, clusters)
}

// await waits until the run has ended and its finalizers are removed.
func (t *trial) await(ctx context.Context, run *v1beta1.RecoveryRun) (*v1beta1.RecoveryRun, error) {
	live := run.DeepCopy()
	ended := func() bool { return live.Status.FinishedAt != nil && len(live.Finalizers) == 0 }
	err := until(ctx, 100*time.Millisecond, func() bool { // another try after an error
		events, err := t.client.Watch(ctx, &v1beta1.RecoveryRunList{}, client.InNamespace(run.Namespace))
		if err != nil {
			return false
		}
		defer events.Stop()
		for event := range events.ResultChan() {
			if seen, ok := event.Object.(*v1beta1.RecoveryRun); ok && seen.Name == run.Name {
				if live = seen; ended() {
					return true
				}
			}
		}
		return false
	})
	if err != nil {
		waiting := "nothing"
		if live.Status.Waiting != nil {
			waiting = live.Status.Waiting.For
		}
		return live, fmt.Errorf("the run did not end: phase %s, waiting for %s, failure %+v", live.Status.Phase, waiting, live.Status.Failure)
	}
	return live, nil
}

// settle waits for a moment, so that thawed processes and asynchronous work can continue.
func (t *trial) settle(ctx context.Context) {
	moment := 20 * time.Millisecond
	if t.point.Fault.Kind == faultproxy.Freeze {
		moment = time.Second
	}
	timer := time.NewTimer(moment)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}

func (t *trial) thawAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range t.processes {
		p.thaw()
	}
	for _, f := range t.fronts {
		f.Thaw()
	}
	if f := t.lifecycle.workload(); f != nil {
		f.Thaw()
	}
	if t.receiver != nil {
		t.receiver.front.Thaw()
	}
}

func (t *trial) stopAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range t.processes {
		p.stop()
	}
	for _, f := range t.fronts {
		f.Close()
	}
	t.processes, t.fronts = nil, nil
}

// marks returns the current ends of the audit logs.
func (t *trial) marks() ([]*auditlog.Mark, error) {
	var out []*auditlog.Mark
	for server, p := range map[string]*plane{auditlog.Management: t.management, auditlog.Live: t.live, auditlog.Workload: t.plane} {
		m, err := auditlog.Here(server, p.auditLog())
		if err != nil {
			return out, err
		}
		out = append(out, m)
	}
	return out, nil
}

// fail records an error of the harness itself.
func (t *trial) fail(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.trouble = errors.Join(t.trouble, err)
}

func brief(s string, limit int) string { return text.Shorten(strings.TrimSpace(s), limit) }
