package periodic

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/shard"
)

const (
	// maxPush limits the body of a webhook, in bytes. GitHub sends up to 25 MB.
	maxPush = 25 << 20
	// maxHeaders limits its headers, in bytes.
	maxHeaders = 16 << 10
	// requestTimeout limits one request.
	requestTimeout = 10 * time.Second
)

// Webhook starts a check of the plans that name a Secret in spec.check.webhookSecretRef. It does not parse
// the body: the repository says what has changed, so a request that is forged or repeated only costs a look at it.
type Webhook struct {
	// Client reads all plans from a cache, and Reader reads from the API server.
	Client client.Client
	Reader client.Reader
	Clock  clock.PassiveClock
}

// Server returns the server for a manager. A standby listens, too, because a Git server does not send a push again.
func (h *Webhook) Server(address string) *manager.Server {
	mux := http.NewServeMux()
	mux.Handle("POST /git/{namespace}/{secret}", h)
	return &manager.Server{
		Name: "git-webhook",
		Server: &http.Server{
			Addr: address, Handler: mux, MaxHeaderBytes: maxHeaders,
			ReadTimeout: requestTimeout, WriteTimeout: requestTimeout, IdleTimeout: requestTimeout,
		},
		ShutdownTimeout: new(time.Second),
	}
}

// ServeHTTP implements http.Handler. Callers without the token do not learn whether a plan names the Secret.
func (h *Webhook) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	ctx, key := request.Context(), client.ObjectKey{Namespace: request.PathValue("namespace"), Name: request.PathValue("secret")}
	plans, err := h.plansOf(ctx, key)
	secret := &corev1.Secret{}
	if len(plans) > 0 {
		err = client.IgnoreNotFound(h.Reader.Get(ctx, key, secret))
	}
	if err == nil && !authentic(request.Header, http.MaxBytesReader(w, request.Body, maxPush), secret.Data["token"]) {
		http.Error(w,
			"the request is not signed with the key \"token\" of a Secret that a plan names in spec.check.webhookSecretRef",
			http.StatusUnauthorized)
		return
	}
	for _, plan := range plans {
		if err == nil {
			err = h.hurry(ctx, plan)
		}
	}
	if err != nil {
		ctrl.Log.Error(err, "cannot start a check for a webhook", "secret", key.String())
		http.Error(w, "the management cluster does not answer; send the request again", http.StatusServiceUnavailable)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

// authentic checks the token that GitLab sends, or the signature of GitHub, Gitea, Forgejo and Bitbucket.
func authentic(header http.Header, body io.Reader, token []byte) bool {
	if token = []byte(strings.TrimSpace(string(token))); len(token) == 0 {
		return false
	}
	if given := header.Get("X-Gitlab-Token"); given != "" {
		return hmac.Equal([]byte(given), token)
	}
	signature := hmac.New(sha256.New, token)
	if _, err := io.Copy(signature, body); err != nil {
		return false
	}
	want := []byte("sha256=" + hex.EncodeToString(signature.Sum(nil)))
	return slices.ContainsFunc([]string{"X-Hub-Signature-256", "X-Hub-Signature"}, func(name string) bool {
		return hmac.Equal([]byte(header.Get(name)), want)
	})
}

// plansOf returns the plans that name a Secret, but of those with the same source and shard only two. If one of them
// finds a new commit, it wakes the others. The second is for when a run keeps the first from being checked. A plan
// without an interval is not woken, so it is always returned.
func (h *Webhook) plansOf(ctx context.Context, secret client.ObjectKey) (plans []client.ObjectKey, err error) {
	all := &v1beta1.RecoveryPlanList{}
	if err := h.Client.List(ctx, all, client.InNamespace(secret.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	type group struct {
		verdict.Source
		shard string
	}
	taken := map[group]int{}
	for i := range all.Items {
		plan := &all.Items[i]
		ref, last, of := plan.Spec.Check.WebhookSecretRef, plan.Status.Check, group{verdict.SourceOf(plan), shard.Of(plan)}
		if ref == nil || ref.Name != secret.Name || taken[of] >= 2 && verdict.Every(plan) > 0 {
			continue
		}
		if plans = append(plans, client.ObjectKeyFromObject(plan)); last != nil && last.NextAt != nil && last.Commit != "" {
			taken[of]++ // a plan that does not render finds no commit
		}
	}
	return plans, nil
}

// hurry writes to the status, because another process may check the plan.
func (h *Webhook) hurry(ctx context.Context, key client.ObjectKey) error {
	return client.IgnoreNotFound(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		plan := &v1beta1.RecoveryPlan{}
		if err := h.Reader.Get(ctx, key, plan); err != nil || !verdict.Hurry(plan, h.Clock.Now()) {
			return err
		}
		return h.Client.Status().Update(ctx, plan)
	}))
}
