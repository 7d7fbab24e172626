package metricsauth

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestGuard(t *testing.T) {
	reviews, readers, clock := 0, "monitoring", clocktesting.NewFakeClock(time.Now())
	var tokensDown, accessDown error
	g := New(func(_ context.Context, r *authenticationv1.TokenReview, _ metav1.CreateOptions) (*authenticationv1.TokenReview, error) {
		reviews++
		group, valid := strings.CutPrefix(r.Spec.Token, "valid-")
		r.Status = authenticationv1.TokenReviewStatus{Authenticated: valid, User: authenticationv1.UserInfo{Username: "ana", Groups: []string{group}}}
		return r, tokensDown
	}, func(_ context.Context, r *authorizationv1.SubjectAccessReview, _ metav1.CreateOptions) (*authorizationv1.SubjectAccessReview, error) {
		r.Status.Allowed = slices.Contains(r.Spec.Groups, readers) && *r.Spec.NonResourceAttributes == authorizationv1.NonResourceAttributes{Verb: "get", Path: "/metrics"}
		return r, accessDown
	}, clock)
	handler, _ := g.Filter(logr.Discard(), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("figures")) }))
	ask := func(path, authorization string, status, wantReviews int) {
		t.Helper()
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
		r.Header.Set("Authorization", authorization)
		reviews = 0
		handler.ServeHTTP(w, r)
		if w.Code != status || reviews != wantReviews || strings.Contains(w.Body.String(), "figures") != (status == http.StatusOK) {
			t.Errorf("%s with %q: %d %q after %d reviews, want %d after %d", path, authorization, w.Code, w.Body, reviews, status, wantReviews)
		}
	}
	const reader = "Bearer valid-monitoring"
	ask("/metrics", "", http.StatusUnauthorized, 0)
	ask("/metrics", "Basic valid-monitoring", http.StatusUnauthorized, 0)
	ask("/metrics", "Bearer monitoring", http.StatusUnauthorized, 1)
	ask("/metrics", "Bearer valid-others", http.StatusForbidden, 1)
	ask("/metrics", "Bearer valid-others", http.StatusForbidden, 0)
	for _, down := range []*error{&tokensDown, &accessDown} {
		*down = errors.New("down")
		ask("/metrics", reader, http.StatusInternalServerError, 1)
		*down = nil
	}
	ask("/metrics", reader, http.StatusOK, 1)
	ask("/metrics", reader, http.StatusOK, 0)
	ask("/other", reader, http.StatusForbidden, 1)

	readers = "none"
	clock.Step(allowedFor + time.Second)
	ask("/metrics", reader, http.StatusForbidden, 1)

	for i := range 2 * cacheSize {
		ask("/metrics", "Bearer "+strconv.Itoa(i), http.StatusUnauthorized, 1)
	}
	if cached := len(g.decisions.Keys()); cached > cacheSize {
		t.Errorf("%d decisions are cached", cached)
	}
}
