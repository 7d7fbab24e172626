package controller

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

// TestRequestsAreDeleted also checks that a request gets no credentials if no policy has checked its groups.
func TestRequestsAreDeleted(t *testing.T) {
	scheme := runtime.NewScheme()
	key, err := age.GenerateX25519Identity()
	if err != nil || AddToScheme(scheme) != nil {
		t.Fatal(err)
	}
	clock := clocktesting.NewFakeClock(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	request := func(name string, age time.Duration) *v1beta1.PlanRequest {
		return &v1beta1.PlanRequest{
			Namespace: "fleet", Name: name, CreationTimestamp: metav1.NewTime(clock.Now().Add(-age)),
			Spec: v1beta1.PlanRequestSpec{Type: v1beta1.RequestCredentials, Groups: []string{"sre"}, Recipient: key.Recipient().String()},
		}
	}
	fresh, stale := request("fresh", 0), request("stale", time.Hour)
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(fresh, stale).WithStatusSubresource(fresh).Build()
	r := &requests{Access: &access.Access{Client: c, Reader: c, Clock: clock}}
	gone := func(o *v1beta1.PlanRequest) bool {
		if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(o)}); err != nil {
			t.Fatal(err)
		}
		return apierrors.IsNotFound(c.Get(t.Context(), client.ObjectKeyFromObject(o), o))
	}
	if !gone(stale) {
		t.Error("a request for which no user waits is kept")
	}
	for range 2 {
		if gone(fresh) {
			t.Fatal("the answer was deleted at once")
		}
	}
	plain, err := age.Decrypt(bytes.NewReader(fresh.Status.Answer), key)
	if err != nil {
		t.Fatal(err)
	}
	var answer planrequest.Answer
	packed, _ := io.ReadAll(plain)
	if err := pack.Unpack(packed, &answer); err != nil || !strings.Contains(answer.Error, "ValidatingAdmissionPolicy refloat-requests is missing") {
		t.Errorf("answer %+v, %v", answer, err)
	}
	clock.Step(answerKept)
	if !gone(fresh) {
		t.Error("the answered request is kept")
	}
}
