package failover

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Access reads the plan and the clusters of a run.
type Access interface {
	// OwnsRun returns an error if this process no longer owns the run.
	OwnsRun(context.Context, recovery.Observation) error
	Plan(context.Context, *v1beta1.RecoveryRun) (*v1beta1.RecoveryPlan, error)
	ClustersOf(ctx context.Context, scope recovery.Scope, cluster string) (*capi.Clusters, error)
}

// Caller checks and calls the hooks of spec.failover. A hook is an HTTP endpoint, or a directory that is applied to
// the management cluster.
type Caller struct {
	Access
	Hooks hook.Sender
	// Clusters accesses the management cluster that has the run.
	Clusters *capi.Clusters
	// Target returns access to the cluster that users are sent to.
	Target func(context.Context, recovery.Observation) (*rest.Config, error)
	// Directories returns the rendered directories of a run, by the name of their call.
	Directories func(run types.UID) (map[string][]template.Source, error)
}

// Message is the JSON message that an HTTP hook receives.
type Message struct {
	Kind      string    `json:"kind"` // Fence or Switch
	Hook      string    `json:"hook"`
	Namespace string    `json:"namespace"`
	Plan      string    `json:"plan"`
	Run       string    `json:"run"`
	RunUID    types.UID `json:"runUID"`
	Operation string    `json:"operation"` // Drill in a rehearsal
	Reason    string    `json:"reason,omitempty"`
	// Epoch of the active cluster in its ClusterRecord. A receiver that has seen a higher one does nothing.
	Epoch int64       `json:"epoch"`
	From  messageSide `json:"from"`
	To    messageSide `json:"to"`
}

type messageSide struct {
	Plan    string    `json:"plan"`
	Cluster string    `json:"cluster"`
	UID     types.UID `json:"uid,omitempty"`
	// Endpoint of the API server, as Cluster API reports it.
	Endpoint string `json:"endpoint,omitempty"`
	// LoadBalancers has the host names or IP addresses of Services, by namespace/name. Only the target of a switch has it.
	LoadBalancers map[string][]string `json:"loadBalancers,omitempty"`
}

// Call makes one attempt of a call, if this process still owns the run. Failure is a Fault, unless a user was
// already asked and may be fixing the hook or its Secret: then the call is repeated.
func (c *Caller) Call(ctx context.Context, o recovery.Observation, call recovery.Call) (recovery.Answer, error) {
	send := c.post
	if call.Apply != "" {
		send = c.applyDirectory
	}
	message, err := send(ctx, o, call)
	if err != nil && recovery.AskedUnfenced(o.Run) {
		return recovery.Answer{}, errors.New(err.Error())
	}
	if refusal, ok := errors.AsType[httpclient.Refusal](err); ok {
		err = recovery.Faultf(v1beta1.ReasonHookFailed, "%s: %s", call, refusal)
	}
	return recovery.Answer{Message: message}, err
}

func (c *Caller) post(ctx context.Context, o recovery.Observation, call recovery.Call) (string, error) {
	if recovery.Isolated(o.Run) != nil { // otherwise Cluster API would replace the machines that the hook cuts off
		if _, _, err := c.pauseCompromised(ctx, o); err != nil {
			return "", err
		}
	}
	message := c.messageOf(ctx, o.Run, call)
	if call.Step == v1beta1.CallSwitch {
		var err error
		if message.To.LoadBalancers, err = c.loadBalancers(ctx, o); err != nil { // many receivers do not need them, and users wait
			ctrl.LoggerFrom(ctx).Error(err, "cannot read the addresses of load balancers; the switch hook gets none")
		}
	}
	return c.Hooks.Send(ctx, o.Scope(), hook.Request{
		Hook: *call.Hook, Field: fieldOf(call), Key: keyOf(o.Run, call), Body: message,
		Guard: func(ctx context.Context) error { return c.OwnsRun(ctx, o) },
	})
}

func fieldOf(call recovery.Call) string { return "spec.failover, " + call.String() }

// keyOf returns the idempotency key of a call. The last attempt of a waived fence has that of the earlier ones.
func keyOf(run *v1beta1.RecoveryRun, call recovery.Call) string {
	if call.Step == v1beta1.CallFence {
		call.Name = recovery.FenceName
	}
	return fmt.Sprintf("%s/%s", run.UID, call.Name)
}

func (c *Caller) messageOf(ctx context.Context, run *v1beta1.RecoveryRun, call recovery.Call) Message {
	m := Message{
		Kind:      string(call.Step),
		Hook:      call.Name,
		Namespace: run.Namespace,
		Plan:      run.Spec.PlanRef.Name,
		Run:       run.Name,
		RunUID:    run.UID,
		Operation: string(run.Spec.Operation),
		Reason:    run.Spec.Reason,
		From:      c.describe(ctx, run, recovery.OutgoingSide(run), teardown.Replaced(run)),
		To:        c.describe(ctx, run, recovery.IncomingSide(run), run.Status.Target),
	}
	switch {
	case run.Status.Failover != nil:
		m.Epoch = run.Status.Failover.ActiveEpoch
	case recovery.Rehearses(run):
		m.Plan = run.Spec.Drill.Rehearses.Name
		m.From = messageSide{Plan: m.Plan, Cluster: run.Status.Pinned.FromPlan.Cluster.Name}
	default: // the plan replaces its own cluster after an attack
		if plan, err := c.Plan(ctx, run); err == nil && plan != nil && plan.Status.Active != nil {
			m.Epoch = plan.Status.Active.Epoch
		}
	}
	return m
}

// describe returns one side of a message. inc is nil if that side has no cluster.
func (c *Caller) describe(ctx context.Context, run *v1beta1.RecoveryRun, of recovery.Side, inc *v1beta1.Incarnation) messageSide {
	if inc == nil {
		return messageSide{Plan: of.Plan, Cluster: of.Cluster}
	}
	side := messageSide{Plan: of.Plan, Cluster: inc.Name, UID: inc.UID}
	if inc.UID == "" {
		return side
	}
	// The message is valid without the address, and the other cluster may be unreachable.
	clusters, err := c.ClustersOf(ctx, recovery.ScopeOf(run), inc.Name)
	if err != nil {
		return side
	}
	if seen, err := clusters.Observe(ctx, run.Namespace, inc.Name); err == nil && seen.UID == inc.UID {
		side.Endpoint = seen.Endpoint
	}
	return side
}

// CheckSecrets checks that the Secret of every hook exists, because after the fence it is too late.
func (c *Caller) CheckSecrets(ctx context.Context, run *v1beta1.RecoveryRun) error {
	calls := recovery.SwitchCalls(run)
	if fence := recovery.FenceCall(run); fence != nil {
		calls = append([]recovery.Call{*fence}, calls...)
	}
	for _, call := range calls {
		if call.Hook == nil {
			continue
		}
		if _, err := c.Hooks.Credentials(ctx, recovery.ScopeOf(run), *call.Hook, fieldOf(call)); err != nil {
			return err
		}
	}
	return nil
}

// KeepCompromised pauses the compromised Cluster of a run, and takes it away from its plan.
func (c *Caller) KeepCompromised(ctx context.Context, o recovery.Observation) error {
	clusters, old, err := c.pauseCompromised(ctx, o)
	if err != nil {
		return err
	}
	return clusters.KeepAsEvidence(ctx, old)
}

func (c *Caller) pauseCompromised(ctx context.Context, o recovery.Observation) (*capi.Clusters, capi.Incarnation, error) {
	pinned := recovery.Isolated(o.Run)
	old := capi.Incarnation{Namespace: o.Run.Namespace, Name: pinned.Name, UID: pinned.UID}
	clusters, err := c.ClustersOf(ctx, o.Scope(), old.Name)
	if err != nil {
		return nil, old, err
	}
	if err := c.OwnsRun(ctx, o); err != nil {
		return nil, old, err
	}
	return clusters, old, clusters.Pause(ctx, old)
}
