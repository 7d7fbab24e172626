//go:build e2e

package stories

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/notifications"
)

// inbox has the messages that a receiver got, such as "Outage open".
type inbox struct {
	got chan message
}

type message struct {
	what, text string
	at         time.Time
}

// newInbox starts a server that converts each request to messages, and returns its address.
func newInbox(t *testing.T, read func(*json.Decoder) ([]message, error)) (*inbox, string) {
	t.Helper()
	in := &inbox{got: make(chan message, 100)}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		messages, err := read(json.NewDecoder(r.Body))
		if err != nil {
			t.Error(err)
		}
		for _, m := range messages {
			m.at = time.Now()
			in.got <- m
		}
	}))
	t.Cleanup(server.Close)
	return in, server.URL
}

// gets waits for these messages, each once and in any order, and fails at any other. It returns the first of want.
func (in *inbox) gets(t *testing.T, want ...string) (first message) {
	t.Helper()
	left := slices.Clone(want)
	for limit := time.After(testenv.Timeout); len(left) > 0; {
		select {
		case m := <-in.got:
			i := slices.Index(left, m.what)
			if i < 0 {
				t.Fatalf("the receiver got %q (%s), want %q", m.what, m.text, left)
			}
			t.Logf("message: %s: %s", m.what, m.text)
			if left = slices.Delete(left, i, i+1); m.what == want[0] {
				first = m
			}
		case <-limit:
			t.Fatalf("the receiver did not get %q", left)
		}
	}
	return first
}

// notified creates a Notifier with a webhook for a plan.
func notified(t *testing.T, plan string, more ...v1beta1.EventType) *inbox {
	t.Helper()
	in, url := newInbox(t, func(body *json.Decoder) ([]message, error) {
		var e notifications.Event
		err := body.Decode(&e)
		return []message{{what: fmt.Sprintf("%s %s", e.Type, e.State), text: e.Title + ". " + e.Message}}, err
	})
	// Whether a check of the plan falls into an outage depends on timing, so Unrecoverable is left out.
	notify(t, plan, v1beta1.ReceiverWebhook, url,
		append(more, v1beta1.EventOutage, v1beta1.EventApprovalWaiting, v1beta1.EventRunFailed, v1beta1.EventFellBack, v1beta1.EventRebuildLate)...)
	return in
}

func notify(t *testing.T, plan string, kind v1beta1.ReceiverType, url string, events ...v1beta1.EventType) {
	t.Helper()
	name := metav1.ObjectMeta{Namespace: "default", Name: strings.ToLower(string(kind)) + "-" + plan}
	secret := &corev1.Secret{ObjectMeta: name, StringData: map[string]string{"url": url, "key": "the-key"}}
	n := &v1beta1.Notifier{ObjectMeta: name, Spec: v1beta1.NotifierSpec{
		Type: kind, SecretRef: v1beta1.LocalSecretReference{Name: name.Name}, PlanRef: &v1beta1.PlanReference{Name: plan}, Events: events,
	}}
	c := managementClient(t)
	_, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().Secrets(name.Namespace).Create(t.Context(), secret, metav1.CreateOptions{})
	if err := errors.Join(err, c.Create(t.Context(), n)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { check(t, c.Delete(context.WithoutCancel(t.Context()), n)) })
}
