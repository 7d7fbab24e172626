// Package metricsauth lets the API server decide who may read the metrics of the controller. The
// filter of controller-runtime does the same, but imports the API server's libraries.
package metricsauth

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/cache"
)

const (
	// At most this many decisions are cached, for this time.
	cacheSize  = 256
	allowedFor = time.Minute
	refusedFor = 10 * time.Second
	// reviewLimit limits both requests to the API server together.
	reviewLimit = 10 * time.Second
)

// Create is the method of a client of client-go that sends a review.
type Create[T any] func(context.Context, *T, metav1.CreateOptions) (*T, error)

// Guard authenticates requests by their bearer token, and authorizes them by their method and path.
type Guard struct {
	tokens    Create[authenticationv1.TokenReview]
	access    Create[authorizationv1.SubjectAccessReview]
	decisions *cache.LRUExpireCache
}

// New returns a Guard.
func New(tokens Create[authenticationv1.TokenReview], access Create[authorizationv1.SubjectAccessReview], clock cache.Clock) *Guard {
	return &Guard{tokens: tokens, access: access, decisions: cache.NewLRUExpireCacheWithClock(cacheSize, clock)}
}

// Filter passes allowed requests to next. It answers 401 without a valid token, 403 without the
// right, and 500 if the API server cannot be asked.
func (g *Guard) Filter(log logr.Logger, next http.Handler) (http.Handler, error) {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, err := g.decide(r)
		if err != nil {
			log.Error(err, "Cannot check a request for metrics")
			status = http.StatusInternalServerError
		}
		if status != http.StatusOK {
			http.Error(w, http.StatusText(status), status)
			return
		}
		next.ServeHTTP(w, r)
	}), nil
}

// decide returns the HTTP status for a request.
func (g *Guard) decide(r *http.Request) (int, error) {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if token = strings.TrimSpace(token); !strings.EqualFold(scheme, "Bearer") || token == "" {
		return http.StatusUnauthorized, nil
	}
	wanted := &authorizationv1.NonResourceAttributes{Verb: strings.ToLower(r.Method), Path: r.URL.Path}
	key := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", token, wanted.Verb, wanted.Path))
	cached, _ := g.decisions.Get(key)
	if status, ok := cached.(int); ok {
		return status, nil
	}
	status, err := g.review(r.Context(), token, wanted)
	if status == http.StatusOK {
		g.decisions.Add(key, status, allowedFor)
	} else if err == nil {
		g.decisions.Add(key, status, refusedFor)
	}
	return status, err
}

func (g *Guard) review(ctx context.Context, token string, wanted *authorizationv1.NonResourceAttributes) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, reviewLimit)
	defer cancel()
	who, err := g.tokens(ctx, &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}}, metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("review the token: %w", err)
	}
	if !who.Status.Authenticated {
		return http.StatusUnauthorized, nil
	}
	user, extra := who.Status.User, map[string]authorizationv1.ExtraValue{}
	for name, values := range user.Extra {
		extra[name] = authorizationv1.ExtraValue(values)
	}
	may, err := g.access(ctx, &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user.Username, UID: user.UID, Groups: user.Groups, Extra: extra, NonResourceAttributes: wanted,
	}}, metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("review the rights of %s: %w", user.Username, err)
	}
	if !may.Status.Allowed {
		return http.StatusForbidden, nil
	}
	return http.StatusOK, nil
}
