package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/notifications"
)

// notifier creates a Notifier for a webhook that passes on the events for the plan none.
func notifier(t *testing.T, c client.Client) <-chan notifications.Event {
	t.Helper()
	got := make(chan notifications.Event, 100)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e notifications.Event
		if err := json.NewDecoder(r.Body).Decode(&e); err != nil || r.Header.Get("Refloat-Signature") == "" {
			t.Errorf("a request with the header %v: %v", r.Header, err)
		}
		got <- e
	}))
	t.Cleanup(server.Close)
	name := metav1.ObjectMeta{Namespace: "fleet", Name: "team"}
	for _, o := range []client.Object{
		&corev1.Secret{ObjectMeta: name, StringData: map[string]string{"url": server.URL, "key": "the-key"}},
		&v1beta1.Notifier{ObjectMeta: name, Spec: v1beta1.NotifierSpec{
			Type: v1beta1.ReceiverWebhook, SecretRef: v1beta1.LocalSecretReference{Name: name.Name}, PlanRef: &v1beta1.PlanReference{Name: "none"},
		}},
	} {
		if err := c.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	return got
}

// failureIsSent waits until the Notifier has recorded a delivery. The webhook must have got the
// failed run, once.
func failureIsSent(t *testing.T, c client.WithWatch, run *v1beta1.RecoveryRun, got <-chan notifications.Event) {
	t.Helper()
	w, err := c.Watch(t.Context(), &v1beta1.NotifierList{}, client.InNamespace(run.Namespace))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	n, limit := &v1beta1.Notifier{}, time.After(testenv.Timeout)
	for len(n.Status.Sent) == 0 {
		select {
		case e := <-w.ResultChan():
			if now, ok := e.Object.(*v1beta1.Notifier); ok {
				n = now
			}
		case <-limit:
			t.Fatalf("the notifier sent nothing within a minute: %+v", n.Status)
		}
	}
	if len(got) != 1 || !meta.IsStatusConditionTrue(n.Status.Conditions, v1beta1.ConditionReady) {
		t.Fatalf("%d requests, status %+v", len(got), n.Status)
	}
	if e := <-got; e.Type != v1beta1.EventRunFailed || e.Run != run.Name || e.ID != n.Status.Sent[0] || !strings.Contains(e.Message, run.Status.Failure.Message) {
		t.Errorf("the webhook got %+v", e)
	}
}
