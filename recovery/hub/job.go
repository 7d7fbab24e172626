package hub

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hook"
)

const (
	// attemptTimeout limits one attempt on an API server.
	attemptTimeout = 30 * time.Second
	// field is where a plan has its hubs.
	field = "spec.hubs"
)

// Caller reaches hubs with the Secrets in the namespace of their plan.
type Caller struct {
	Hooks hook.Sender
	// OwnsRun returns an error if this process no longer owns a run, and Target returns access to the run's new
	// cluster. Only Call needs them.
	OwnsRun func(context.Context, recovery.Observation) error
	Target  func(context.Context, recovery.Observation) (*rest.Config, error)
}

// Message is the JSON message that the hook of a hub receives. It has no credentials.
type Message struct {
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
	Identity
}

// Call makes one attempt of a run's call, within its limit.
func (c Caller) Call(ctx context.Context, o recovery.Observation, call recovery.Call) (recovery.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, call.Limit)
	defer cancel()
	run := o.Run
	side, cluster := recovery.OutgoingSide(run), cmp.Or(recovery.Isolated(run), run.Status.Previous)
	forNewCluster := call.Step == v1beta1.CallAnnounce || call.Step == v1beta1.CallRegister
	if forNewCluster {
		side, cluster = recovery.IncomingSide(run), run.Status.Target
	}
	answer, err := c.Attempt(ctx, recovery.ScopeOf(run), Request{
		Step: call.Step, Hub: *call.Hub, Plan: run.Namespace + "/" + side.Plan,
		Cluster: cluster.Name, UID: cluster.UID, Endpoint: o.Cluster.Endpoint,
		Guard:    func(ctx context.Context) error { return c.OwnsRun(ctx, o) },
		Workload: func(ctx context.Context) (*rest.Config, error) { return c.Target(ctx, o) },
	})
	if fault := recovery.AsFault(err); fault != nil && forNewCluster {
		return answer, errors.New(fault.Message) // a user may fix it within the limit
	}
	return answer, err
}

// Attempt is like Do, for a hub of any kind and a request without Kubeconfig. Outside of a run, scope has only its namespace.
func (c Caller) Attempt(ctx context.Context, scope recovery.Scope, r Request) (answer recovery.Answer, err error) {
	if r.Hub.URL != "" {
		return c.callHook(ctx, scope, r)
	}
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	if r.Kubeconfig, err = c.kubeconfig(ctx, scope, r.Hub); err != nil {
		return answer, err
	}
	return Do(ctx, r)
}

// Check is like the function Check, for a hub of any kind and a request without Kubeconfig. It calls no hook.
func (c Caller) Check(ctx context.Context, scope recovery.Scope, r Request) (checked Checked, err error) {
	if r.Hub.URL != "" {
		_, err := c.Hooks.Credentials(ctx, scope, hookOf(r.Hub), field)
		return checked, err
	}
	if r.Kubeconfig, err = c.kubeconfig(ctx, scope, r.Hub); err != nil {
		return checked, err
	}
	return Check(ctx, r)
}

// kubeconfig reads the kubeconfig of a hub. With the rights of the controller, a plan could change the
// registrations of other teams.
func (c Caller) kubeconfig(ctx context.Context, scope recovery.Scope, hub v1beta1.Hub) ([]byte, error) {
	if hub.SecretRef == nil {
		return nil, refused("secretRef is required")
	}
	name := hub.SecretRef.Name
	secret, err := c.Hooks.Secret(ctx, scope, name, field)
	if err != nil {
		return nil, err
	}
	const key = "value"
	if len(secret.Data[key]) == 0 {
		return nil, refused("Secret %s/%s (%s) has no kubeconfig in key %s", scope.Namespace, name, field, key)
	}
	return secret.Data[key], nil
}

func hookOf(hub v1beta1.Hub) v1beta1.Hook {
	return v1beta1.Hook{URL: hub.URL, SecretRef: hub.SecretRef, Timeout: hub.Timeout}
}

func (c Caller) callHook(ctx context.Context, scope recovery.Scope, r Request) (answer recovery.Answer, err error) {
	m := Message{
		Kind: string(r.Step), Hook: r.Hub.Name, Namespace: scope.Namespace, Plan: path.Base(r.Plan),
		Run: scope.Run, RunUID: scope.RunUID, Operation: string(scope.Operation),
		Cluster: r.Cluster, UID: r.UID, Endpoint: r.Endpoint,
	}
	if r.Step == v1beta1.CallAnnounce {
		if m.Identity, err = identityOf(ctx, r.Workload); err != nil {
			return answer, err
		}
	}
	sender := string(scope.RunUID)
	if r.Again != "" {
		sender = fmt.Sprintf("%s/%s", r.UID, r.Again)
	}
	key := fmt.Sprintf("%s/hub-%s-%s", sender, r.Hub.Name, r.Step)
	status, err := c.Hooks.Send(ctx, scope, hook.Request{Hook: hookOf(r.Hub), Field: field, Key: key, Body: m, Guard: r.Guard})
	return recovery.Answer{Message: "the hook answered " + status}, err
}
