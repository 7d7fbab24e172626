package hooks

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// HubBody is the JSON message that the hook of a hub receives. It has no credentials.
type HubBody struct {
	Kind      string    `json:"kind"` // Detach, Reattach, Announce or Register
	Hook      string    `json:"hook"`
	Namespace string    `json:"namespace"`
	Plan      string    `json:"plan"`
	Run       string    `json:"run"`
	RunUID    types.UID `json:"runUID"`
	Operation string    `json:"operation"`
	Cluster   string    `json:"cluster"`
	UID       types.UID `json:"uid"`
	// Endpoint of the API server, as Cluster API reports it; empty with Reattach.
	Endpoint string `json:"endpoint,omitempty"`
	// Identity is set only with Announce.
	hub.Identity
}

// CallHub calls the hook of a hub, if this process still owns the run.
func (c *Caller) CallHub(ctx context.Context, o recovery.Observation, task recovery.HubTask, identity hub.Identity) (string, error) {
	run := o.Run
	side, inc := task.Subject(run)
	m, err := c.HubMessage(ctx, run, *task.Hub.Hook, string(run.UID), HubBody{
		Kind: string(task.Step), Hook: task.Hub.Name, Namespace: run.Namespace, Plan: side.Plan, Run: run.Name, RunUID: run.UID,
		Operation: string(run.Spec.Operation), Cluster: inc.Name, UID: inc.UID, Endpoint: o.Cluster.Endpoint, Identity: identity,
	})
	if err != nil {
		return "", err
	}
	if err := c.OwnsRun(ctx, o); err != nil {
		return "", err
	}
	return c.Post(ctx, m)
}

// HubMessage returns the message for the hook of a hub, with its credentials. sender is the first
// part of its idempotency key.
func (c *Caller) HubMessage(
	ctx context.Context, run *v1beta1.RecoveryRun, hook v1beta1.Hook, sender string, body HubBody,
) (httpclient.Message, error) {
	m := httpclient.Message{
		URL:     hook.URL,
		Key:     fmt.Sprintf("%s/hub-%s-%s", sender, body.Hook, body.Kind),
		Body:    body,
		Timeout: recovery.HookTimeout(hook),
		Now:     c.Clock.Now(),
	}
	if ref := hook.SecretRef; ref != nil {
		s, err := c.Secret(ctx, run, ref.Name, "spec.hubs")
		if err != nil {
			return m, err
		}
		m.Credentials = httpclient.CredentialsOf(s.Data)
	}
	return m, nil
}
