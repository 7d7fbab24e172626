package controller

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// TestRegistrarCallsHook checks the message, and that none is sent during a run or after the deletion.
func TestRegistrarCallsHook(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "127.0.0.1/32,::1/128")
	calls := make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var b hub.Message
		json.NewDecoder(r.Body).Decode(&b)
		calls <- fmt.Sprintln(b.Kind, b.Hook, b.Plan, b.UID, r.Header.Get("Authorization"), r.Header.Get("Idempotency-Key"))
	}))
	defer server.Close()
	h := v1beta1.Hub{Name: "cmdb", Type: "Hook", URL: server.URL, SecretRef: &v1beta1.LocalSecretReference{Name: "cmdb"}}
	w := newWorld(t)
	w.plan(func(*v1beta1.RecoveryPlan) {}) // without the hub, so that the teardown does not call it
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{Namespace: namespace, Name: "cmdb", Data: map[string][]byte{"token": []byte("abc")}}))
	r := &Registrar{access: w.r.Access, plan: w.planned(), cluster: w.existing(earlier), again: "now", post: httpclient.Post}

	result, err := r.Register(t.Context(), h, func(reason string) { t.Log(reason) })
	w.must(err)
	if got, want := <-calls, fmt.Sprintf("Register cmdb plan %s Bearer abc %[1]s/now/hub-cmdb-Register\n", r.cluster.UID); got != want || !strings.Contains(result.Message, "200") {
		t.Errorf("the hook got %q, want %q; result %+v", got, want, result)
	}

	stops := func(reason string) {
		t.Helper()
		_, err := r.attempt(t.Context(), h)
		if fault := recovery.AsFault(err); fault == nil || fault.Reason != reason || len(calls) > 0 {
			t.Errorf("error %v after %d calls, want %s and none", err, len(calls), reason)
		}
	}
	w.requestRun("down", v1beta1.OperationTeardown)
	stops("RunInProgress")
	w.succeeds("down")
	stops("ClusterDeleted")
}

func TestRunsThatUseHubs(t *testing.T) {
	for name, c := range map[string]struct {
		plan      string
		operation v1beta1.Operation
		phase     v1beta1.Phase
		finished  bool
		want      bool
	}{
		"queued":              {plan: "dev", operation: v1beta1.OperationTeardown, want: true},
		"draining":            {plan: "dev", operation: v1beta1.OperationRebuild, phase: v1beta1.PhaseTeardown, want: true},
		"waits for approval":  {plan: "dev", operation: v1beta1.OperationRebuild, phase: v1beta1.PhaseApproval},
		"drill":               {plan: "dev", operation: v1beta1.OperationDrill, phase: v1beta1.PhaseWaves},
		"finished":            {plan: "dev", operation: v1beta1.OperationRebuild, finished: true},
		"run of another plan": {plan: "other", operation: v1beta1.OperationRebuild, phase: v1beta1.PhaseTeardown},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: c.plan}, Operation: c.operation}}
		if c.phase != "" {
			run.Status.Phases = []v1beta1.PhaseRecord{{Name: c.phase}}
		}
		if c.finished {
			run.Status.FinishedAt = &metav1.MicroTime{}
		}
		if got := usesHubs(run, "dev"); got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}
