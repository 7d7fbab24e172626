package controller

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/notifications"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

var key = client.ObjectKey{Namespace: "fleet", Name: "team"}

// world has a Notifier for a webhook. Each reconcile is made by a new Reconciler, as after a restart.
type world struct {
	t     *testing.T
	c     client.WithWatch
	clock *clocktesting.FakePassiveClock
	url   string
	// writes is how many more updates of the status succeed; negative for all.
	writes int

	mu  sync.Mutex
	got []notifications.Event
	// answer returns the HTTP status for the nth request, starting with 1.
	answer func(nth int) int
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, clock: clocktesting.NewFakePassiveClock(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)), writes: -1}
	w.answer = func(int) int { return http.StatusOK }
	server := httptest.NewServer(http.HandlerFunc(func(to http.ResponseWriter, r *http.Request) {
		w.mu.Lock()
		defer w.mu.Unlock()
		var e notifications.Event
		if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
			t.Error(err)
		}
		w.got = append(w.got, e)
		to.WriteHeader(w.answer(len(w.got)))
	}))
	t.Cleanup(server.Close)
	w.url = server.URL + "/canary"
	scheme := runtime.NewScheme()
	w.must(errors.Join(corev1.AddToScheme(scheme), v1beta1.AddToScheme(scheme)))
	n := &v1beta1.Notifier{Namespace: key.Namespace, Name: key.Name}
	n.Spec = v1beta1.NotifierSpec{Type: v1beta1.ReceiverWebhook, SecretRef: v1beta1.LocalSecretReference{Name: "hook"}}
	w.c = fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(n).WithObjects(n, w.secret()).WithInterceptorFuncs(interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			if w.writes == 0 || ctx.Err() != nil {
				return errors.New("not written")
			}
			w.writes--
			return c.SubResource(sub).Update(ctx, o, opts...)
		},
	}).Build()
	return w
}

func (w *world) secret() *corev1.Secret {
	return &corev1.Secret{Namespace: key.Namespace, Name: "hook", Data: map[string][]byte{"url": []byte(w.url), "key": []byte("canary")}}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) failRuns(count int) {
	for i := range count {
		name := fmt.Sprint("run-", i)
		run := &v1beta1.RecoveryRun{Namespace: key.Namespace, Name: name, UID: types.UID(name)}
		run.Status.FinishedAt, run.Status.Failure = recovery.Micro(w.clock.Now()), &v1beta1.Failure{Reason: "TimedOut", Message: "the details"}
		w.must(w.c.Create(w.t.Context(), run))
	}
}

func (w *world) reconcile(ctx context.Context) (ctrl.Result, error) {
	cache := interceptor.NewClient(w.c, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		err := c.List(ctx, list, opts...)
		if runs, ok := list.(*v1beta1.RecoveryRunList); ok {
			for _, cached := range queue.Cached() {
				for i := range runs.Items {
					_, _ = cached.Transform(&runs.Items[i])
				}
			}
		}
		return err
	}})
	return (&Reconciler{Client: cache, Reader: w.c, Clock: w.clock}).Reconcile(ctx, ctrl.Request{NamespacedName: key})
}

// after reconciles after some time, and checks the total of requests and the next reconcile.
func (w *world) after(d time.Duration, requests int, again time.Duration) {
	w.t.Helper()
	w.clock.SetTime(w.clock.Now().Add(d))
	result, err := w.reconcile(w.t.Context())
	w.must(err)
	if got := len(w.requests()); got != requests || result.RequeueAfter != again {
		w.t.Fatalf("%d requests, again in %s; want %d and %s", got, result.RequeueAfter, requests, again)
	}
}

func (w *world) requests() []notifications.Event {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.got
}

func (w *world) ready(want string) {
	w.t.Helper()
	n := &v1beta1.Notifier{}
	w.must(w.c.Get(w.t.Context(), key, n))
	c := meta.FindStatusCondition(n.Status.Conditions, v1beta1.ConditionReady)
	if got := fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message); !strings.Contains(got, want) || strings.Contains(got, "canary") {
		w.t.Errorf("Ready is %q, want %q", got, want)
	}
}

func (w *world) annotate(value string) error {
	patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, keys.AnnotationTest, value)
	n := &v1beta1.Notifier{Namespace: key.Namespace, Name: key.Name}
	return w.c.Patch(w.t.Context(), n, client.RawPatch(types.MergePatchType, []byte(patch)))
}

func TestRestartsRepeatNothing(t *testing.T) {
	w := newWorld(t)
	w.failRuns(maxRequests + 2)
	w.after(0, maxRequests, time.Millisecond)
	w.after(0, maxRequests+2, 0)
	w.writes = 0 // nothing is left to write
	w.after(time.Hour, maxRequests+2, 0)
	w.ready("True Succeeded")
	if got := w.requests()[0].Message; !strings.HasPrefix(got, "the details. Run ") {
		t.Errorf("the message is %q", got)
	}
}

func TestEventsOfAFinishedRunHaveTheirDetails(t *testing.T) {
	w := newWorld(t)
	run := &v1beta1.RecoveryRun{Namespace: key.Namespace, Name: "morning", UID: "morning"}
	run.Status.FinishedAt, run.Status.Pinned = recovery.Micro(w.clock.Now()), &v1beta1.PinnedInputs{}
	recovery.SetCondition(run, w.clock.Now(), v1beta1.ConditionFromPoint, metav1.ConditionTrue, v1beta1.ReasonFellBack, "a bad commit")
	recovery.SetCondition(run, w.clock.Now(), v1beta1.ConditionRunsAsBefore, metav1.ConditionFalse, v1beta1.ReasonNotMatching, "no pods")
	w.must(w.c.Create(t.Context(), run))
	w.after(0, 2, 0)
	if got := fmt.Sprint(w.requests()); !strings.Contains(got, "a bad commit") || !strings.Contains(got, "no pods") {
		t.Errorf("the receiver got %s", got)
	}
}

func TestReceiverFails(t *testing.T) {
	w := newWorld(t)
	w.answer = func(nth int) int {
		if nth == 2 {
			return http.StatusForbidden
		}
		return http.StatusOK
	}
	w.failRuns(3)
	w.after(0, 2, 5*time.Second)
	w.ready("False Failed: the receiver answers 403 Forbidden")
	w.after(time.Second, 2, 4*time.Second)
	w.after(4*time.Second, 4, 0)
	w.ready("True Succeeded")
	if got := w.requests(); got[2].ID != got[1].ID || got[3].ID == got[0].ID {
		t.Errorf("it did not continue with the rejected event: %+v", got)
	}
}

// edit changes the spec of the Notifier.
func (w *world) edit(change func(*v1beta1.NotifierSpec)) {
	n := &v1beta1.Notifier{}
	w.must(w.c.Get(w.t.Context(), key, n))
	change(&n.Spec)
	n.Generation++ // the fake client does not count
	w.must(w.c.Update(w.t.Context(), n))
}

func TestRejectedRecipientIsInTheStatus(t *testing.T) {
	w := newWorld(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	w.must(err)
	defer l.Close()
	go func() {
		if conn, err := l.Accept(); err == nil {
			defer conn.Close()
			io.WriteString(conn, "220 ready\r\n250 hello\r\n250 sender\r\n550 canary\r\n250 recipient\r\n354 data\r\n250 sent\r\n221 bye\r\n")
			io.Copy(io.Discard, conn)
		}
	}()
	w.url = "smtp+insecure://" + l.Addr().String()
	w.must(w.c.Update(t.Context(), w.secret()))
	w.edit(func(s *v1beta1.NotifierSpec) {
		s.Type, s.Email = v1beta1.ReceiverEmail, &v1beta1.EmailAddresses{From: "r@example.com", To: []string{"left@example.com", "a@example.com"}}
	})
	w.failRuns(1)
	w.after(0, 0, 0)
	w.ready("True Warning: the last email did not reach all recipients: the mail server rejects the recipient left@example.com with code 550")
}

func TestStatusCannotBeWritten(t *testing.T) {
	w := newWorld(t)
	w.failRuns(1)
	for writes, requests := range []int{0, 1} { // the second is like a crash after the request
		w.writes = writes
		if _, err := w.reconcile(t.Context()); err == nil || len(w.requests()) != requests {
			t.Fatalf("with %d writes: %d requests, error %v", writes, len(w.requests()), err)
		}
	}
	w.writes = -1
	w.after(0, 1, attemptLasts)
	w.after(attemptLasts, 2, 0)
	if got := w.requests(); got[0].ID != got[1].ID {
		t.Error("the repeated event has another ID")
	}
}

func TestStopWhileSending(t *testing.T) {
	w := newWorld(t)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	w.answer = func(nth int) int {
		if nth == 2 {
			stop()
			return http.StatusServiceUnavailable
		}
		return http.StatusOK
	}
	w.failRuns(2)
	_, err := w.reconcile(ctx)
	w.must(err)
	w.after(0, 3, 0)
}

// TestChangeWhileSending checks that a conflict with a user does not repeat an event. The change
// requests a test, which is sent once for each value.
func TestChangeWhileSending(t *testing.T) {
	w := newWorld(t)
	w.answer = func(nth int) int {
		if nth == 1 && w.annotate("1") != nil {
			return http.StatusBadRequest
		}
		return http.StatusOK
	}
	w.failRuns(1)
	w.after(0, 1, 0)
	w.after(0, 2, 0)
	w.after(time.Hour, 2, 0)
	w.must(w.annotate("2"))
	w.after(0, 3, 0)
	if got := w.requests(); got[1].Type != notifications.EventTest || got[2].Type != notifications.EventTest {
		t.Errorf("it sent %+v", got)
	}
}

// TestNamespaceHasLimitedWorkers reconciles while other Notifiers of a namespace wait for their receivers.
func TestNamespaceHasLimitedWorkers(t *testing.T) {
	w := newWorld(t)
	w.failRuns(1)
	r := &Reconciler{Client: w.c, Reader: w.c, Clock: w.clock}
	check := func(requests int, again time.Duration) {
		t.Helper()
		result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})
		if got := len(w.requests()); err != nil || got != requests || result.RequeueAfter != again {
			t.Fatalf("%d requests, again in %s, %v; want %d and %s", got, result.RequeueAfter, err, requests, again)
		}
	}
	for range workersPerNamespace {
		r.busy.enter(key.Namespace)
		r.busy.enter("other")
	}
	check(0, gather)
	r.busy.leave(key.Namespace)
	for range workersPerNamespace { // each one frees its worker
		check(1, 0)
	}
}

func TestSecretIsCreatedLater(t *testing.T) {
	w := newWorld(t)
	w.must(w.c.Delete(t.Context(), w.secret()))
	w.after(0, 0, 5*time.Second)
	w.ready("False Invalid: read Secret hook")
	w.must(w.c.Create(t.Context(), w.secret()))
	w.after(5*time.Second, 0, 0)
	w.ready("True AsExpected")
}

// TestChangedNotifierGetsOpenEvents also checks that a failure in between does not lose them, and
// that past events are not repeated.
func TestChangedNotifierGetsOpenEvents(t *testing.T) {
	w := newWorld(t)
	policy := &v1beta1.FailoverPolicy{Namespace: key.Namespace, Name: "watch"}
	policy.Status.Outages = []v1beta1.Outage{{Since: *recovery.Micro(w.clock.Now())}}
	w.must(w.c.Create(t.Context(), policy))
	w.failRuns(1)
	w.after(0, 2, 0)
	w.edit(func(s *v1beta1.NotifierSpec) { s.SecretRef.Name = "other" })
	w.after(0, 2, 5*time.Second)
	other := w.secret()
	other.Name = "other"
	w.must(w.c.Create(t.Context(), other))
	w.after(5*time.Second, 3, 0)
	w.after(time.Hour, 3, 0)
	if got := w.requests()[2]; got.Type != v1beta1.EventOutage || got.State != notifications.Open {
		t.Errorf("it sent %+v", got)
	}
}

func TestLateRebuildOpensAndCloses(t *testing.T) {
	w := newWorld(t)
	run := &v1beta1.RecoveryRun{Namespace: key.Namespace, Name: "slow"}
	run.Spec.Operation, run.Spec.Schedule = v1beta1.OperationRebuild, &v1beta1.ScheduledTime{ReadyBy: new(metav1.NewTime(w.clock.Now().Add(time.Hour)))}
	w.must(w.c.Create(t.Context(), run))
	w.after(0, 0, time.Hour)
	w.after(time.Hour, 1, 0)
	w.must(w.c.Delete(t.Context(), run))
	w.after(0, 2, 0)
	w.after(0, 2, 0)
	if got := w.requests(); got[0].State != notifications.Open || got[1].State != notifications.Closed || got[0].ID != got[1].ID {
		t.Errorf("it sent %+v", got)
	}
}
