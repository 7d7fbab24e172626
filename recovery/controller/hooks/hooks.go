// Package hooks calls the hooks of a failover, which fence the old cluster and send users to the new
// one. A hook is an HTTP endpoint, or a directory that is applied to the management cluster.
package hooks

import (
	"cmp"
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// Caller checks and calls hooks.
type Caller struct {
	*access.Access
	Post Poster
	// Work has the rendered directories of each run.
	Work *work.Pool
}

// Poster sends a message to a hook and returns the text of a successful answer, like
// httpclient.Post.
type Poster func(ctx context.Context, m httpclient.Message) (answer string, err error)

// Body is the JSON message that an HTTP hook receives.
type Body struct {
	Kind      string    `json:"kind"` // Fence or Switch
	Hook      string    `json:"hook"`
	Namespace string    `json:"namespace"`
	Plan      string    `json:"plan"`
	Run       string    `json:"run"`
	RunUID    types.UID `json:"runUID"`
	Operation string    `json:"operation"` // Drill in a rehearsal
	Reason    string    `json:"reason,omitempty"`
	// Epoch of the active-cluster record. A receiver that has seen a higher one does nothing.
	Epoch int64    `json:"epoch"`
	From  hookSide `json:"from"`
	To    hookSide `json:"to"`
}

type hookSide struct {
	Plan    string    `json:"plan"`
	Cluster string    `json:"cluster"`
	UID     types.UID `json:"uid,omitempty"`
	// Endpoint of the API server, as Cluster API reports it.
	Endpoint string `json:"endpoint,omitempty"`
}

// Call calls a hook, if this process still owns the run. Failure is a Fault, unless a user was
// already asked and may be fixing the hook: then the call is repeated.
func (c *Caller) Call(ctx context.Context, o recovery.Observation, call *recovery.Call) (string, error) {
	if call.Apply != "" {
		if err := c.OwnsRun(ctx, o); err != nil {
			return "", err
		}
		return c.applyDirectory(ctx, o, call)
	}
	m := httpclient.Message{
		URL: call.Hook.URL, Key: call.Key(o.Run), Body: c.bodyOf(ctx, o.Run, call), Timeout: recovery.HookTimeout(call.Hook), Now: c.Clock.Now(),
	}
	if ref := call.Hook.SecretRef; ref != nil {
		s, err := c.Secret(ctx, o.Run, ref.Name, "spec.failover, hook "+call.Name)
		if err != nil && recovery.AskedUnfenced(o.Run) {
			return "", errors.New(err.Error()) // a user may be fixing it, and a Fault would end the attempts
		}
		if err != nil {
			return "", err
		}
		m.Credentials = httpclient.CredentialsOf(s.Data)
	}
	if err := c.OwnsRun(ctx, o); err != nil { // as late as possible, because the process may freeze at any moment
		return "", err
	}
	answer, err := c.Post(ctx, m)
	if refused, ok := errors.AsType[httpclient.Refusal](err); ok && !recovery.AskedUnfenced(o.Run) {
		return "", recovery.Faultf(v1beta1.ReasonHookFailed, "hook %s: %s", call.Name, refused)
	}
	return answer, err
}

func (c *Caller) bodyOf(ctx context.Context, run *v1beta1.RecoveryRun, call *recovery.Call) Body {
	f, from := recovery.Hooked(run), run.Status.Previous
	if old := recovery.Isolated(run); old != nil && run.Status.Rehearsal == nil { // the plan replaces its own cluster
		f, from = &v1beta1.FailoverRecord{From: recovery.OutgoingSide(run), To: recovery.IncomingSide(run)}, old
		f.From.Cluster = old.Name
		if plan, err := c.Plan(ctx, run); err == nil && plan != nil && plan.Status.Active != nil {
			f.Epoch = plan.Status.Active.Epoch
		}
	}
	side := func(s v1beta1.FailoverSide, inc *v1beta1.Incarnation) hookSide {
		if inc == nil {
			return hookSide{Plan: s.Plan, Cluster: s.Cluster}
		}
		h := hookSide{Plan: s.Plan, Cluster: inc.Name, UID: inc.UID}
		if inc.UID == "" {
			return h
		}
		// The message is valid without the address, and the other cluster may be unreachable.
		if _, obs, err := c.Observe(ctx, run, inc.Name); err == nil && obs.UID == inc.UID {
			h.Endpoint = obs.Endpoint
		}
		return h
	}
	return Body{
		Kind:      call.Kind,
		Hook:      call.Name,
		Namespace: run.Namespace,
		Plan:      cmp.Or(run.Spec.Drill.Rehearses, &run.Spec.PlanRef).Name,
		Run:       run.Name,
		RunUID:    run.UID,
		Operation: string(run.Spec.Operation),
		Reason:    run.Spec.Reason,
		Epoch:     f.Epoch,
		From:      side(f.From, from),
		To:        side(f.To, run.Status.Target),
	}
}

// CheckSecrets checks that the Secret of every hook exists, because after the fence it is too late.
func (c *Caller) CheckSecrets(ctx context.Context, run *v1beta1.RecoveryRun) error {
	for _, call := range failover.AllCalls(run.Status.Failover) {
		if ref := call.Hook.SecretRef; ref != nil {
			if _, err := c.Secret(ctx, run, ref.Name, "spec.failover, hook "+call.Name); err != nil {
				return err
			}
		}
	}
	return nil
}
