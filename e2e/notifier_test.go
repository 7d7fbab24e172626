package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/notifications"
)

// notified creates a Notifier for a plan. The function waits until its webhook has got events such
// as "Outage open", each once, and no others.
func notified(t *testing.T, plan string) func(want ...string) {
	t.Helper()
	got := make(chan string, 100)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e notifications.Event
		if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
			t.Error(err)
		}
		got <- fmt.Sprintf("%s %s", e.Type, e.State)
	}))
	t.Cleanup(server.Close)
	name := metav1.ObjectMeta{Namespace: "default", Name: "notify-" + plan}
	secret := &corev1.Secret{ObjectMeta: name, StringData: map[string]string{"url": server.URL, "key": "the-key"}}
	n := &v1alpha1.Notifier{ObjectMeta: name, Spec: v1alpha1.NotifierSpec{
		Type: v1alpha1.ReceiverWebhook, SecretRef: v1alpha1.LocalSecretReference{Name: name.Name}, PlanRef: &v1alpha1.PlanReference{Name: plan},
		// Whether a check of the plan falls into an outage depends on timing, so Unrecoverable is left out.
		Events: []v1alpha1.EventType{v1alpha1.EventOutage, v1alpha1.EventApprovalWaiting, v1alpha1.EventRunFailed, v1alpha1.EventFellBack, v1alpha1.EventRebuildLate},
	}}
	_, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().Secrets(name.Namespace).Create(t.Context(), secret, metav1.CreateOptions{})
	if err := errors.Join(err, managementClient(t).Create(t.Context(), n)); err != nil {
		t.Fatal(err)
	}
	return func(want ...string) {
		t.Helper()
		for limit := time.After(2 * time.Minute); len(want) > 0; {
			select {
			case e := <-got:
				i := slices.Index(want, e)
				if i < 0 {
					t.Fatalf("the webhook got %q, want %q", e, want)
				}
				want = slices.Delete(want, i, i+1)
			case <-limit:
				t.Fatalf("the webhook did not get %q", want)
			}
		}
	}
}
