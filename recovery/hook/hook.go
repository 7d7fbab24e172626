// Package hook sends the messages of hubs and failovers to the HTTP endpoints that a plan names.
package hook

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
)

// Poster sends a message and returns the text of a successful answer, like httpclient.Post.
type Poster func(ctx context.Context, m httpclient.Message) (answer string, err error)

// Sender sends messages with the credentials of their hooks.
type Sender struct {
	// Secret reads a Secret in the namespace of a run. field is where the plan names it.
	Secret func(ctx context.Context, scope recovery.Scope, name, field string) (*corev1.Secret, error)
	Post   Poster
	Clock  clock.PassiveClock
}

// Request is one message to one hook.
type Request struct {
	Hook v1beta1.Hook
	// Field is where the plan has the hook.
	Field string
	// Key lets the receiver recognize a repeated message. It must be the same for every attempt, in every process.
	Key  string
	Body any
	// Guard returns an error if the message must no longer be sent.
	Guard func(context.Context) error
}

// Send sends a message, and returns the text of a successful answer.
func (s Sender) Send(ctx context.Context, scope recovery.Scope, r Request) (string, error) {
	credentials, err := s.Credentials(ctx, scope, r.Hook, r.Field)
	if err != nil {
		return "", err
	}
	m := httpclient.Message{
		URL: r.Hook.URL, Key: r.Key, Body: r.Body, Credentials: credentials, Timeout: recovery.HookTimeout(r.Hook), Now: s.Clock.Now(),
	}
	if err := r.Guard(ctx); err != nil { // as late as possible, because the process may freeze at any moment
		return "", err
	}
	return s.Post(ctx, m)
}

// Credentials reads the Secret of a hook. They are empty if it names none.
func (s Sender) Credentials(ctx context.Context, scope recovery.Scope, h v1beta1.Hook, field string) (httpclient.Credentials, error) {
	if h.SecretRef == nil {
		return httpclient.Credentials{}, nil
	}
	secret, err := s.Secret(ctx, scope, h.SecretRef.Name, field)
	if err != nil {
		return httpclient.Credentials{}, err
	}
	return httpclient.CredentialsOf(secret.Data), nil
}
