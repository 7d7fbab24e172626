package controller

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// registerEvery is the pause between two attempts of a Registrar. The account for a hub may not
// watch.
const registerEvery = 2 * time.Second

// Registrar registers the running cluster of a plan with hubs, outside of a run.
type Registrar struct {
	access     *access.Access
	management *rest.Config
	plan       *v1beta1.RecoveryPlan
	workload   *rest.Config
	cluster    capi.Incarnation
	// again tells this registration from earlier ones of the same cluster.
	again string
	post  hook.Poster
}

// NewRegistrar connects to the cluster of a plan. management is the configuration of a user; nil in the controller.
func NewRegistrar(ctx context.Context, a *access.Access, management *rest.Config, plan *v1beta1.RecoveryPlan) (*Registrar, error) {
	plan = plan.DeepCopy()
	if err := a.ReadMarks(ctx, plan); err != nil {
		return nil, err
	}
	if plan.Status.Compromise != nil {
		return nil, fmt.Errorf("plan %s is marked as compromised, and a hub could deploy the attacker's commit. "+
			"When the repository is clean: refloat cluster release %[1]s",
			plan.Name)
	}
	r := &Registrar{access: a, management: management, plan: plan, again: text.Timestamp(a.Clock.Now()), post: httpclient.Post}
	var err error
	if r.workload, r.cluster, err = a.Live(ctx, plan); err != nil {
		return nil, err
	}
	if r.workload == nil {
		return nil, fmt.Errorf("cluster %s is not running. A rebuild creates and registers it: refloat rebuild %s",
			plan.Spec.Cluster.Name, plan.Name)
	}
	known, err := a.ClusterRecord(ctx, plan.Namespace, r.cluster.Name)
	if err != nil {
		return nil, err
	}
	if s := recovery.Suspended(plan, known.IncarnationOf(r.cluster.UID)); s != nil && s.ReleasedAt == nil {
		return nil, fmt.Errorf("GitOps is suspended in cluster %s, and a hub would deploy the newest commit. "+
			"To allow that: refloat cluster release %s", r.cluster.Name, plan.Name)
	}
	_, err = r.guard(ctx)
	return r, err
}

// Register tries until the hub has the cluster, refuses it, or its timeout ends. It calls waiting
// with each new reason for waiting.
func (r *Registrar) Register(ctx context.Context, h v1beta1.Hub, waiting func(string)) (result recovery.Answer, err error) {
	limit, last := recovery.RegisterTimeout(h), ""
	err = wait.PollUntilContextTimeout(ctx, registerEvery, limit, true, func(ctx context.Context) (done bool, err error) {
		if result, err = r.attempt(ctx, h); err == nil || recovery.AsFault(err) != nil {
			return true, err
		}
		// Shortly before the deadline, the rate limiter of a client fails. That must not hide the reason.
		deadline, _ := ctx.Deadline()
		late := last != "" && time.Until(deadline) < registerEvery
		if ctx.Err() == nil && !late && err.Error() != last {
			last = err.Error()
			waiting(last)
		}
		return false, nil
	})
	if wait.Interrupted(err) && ctx.Err() == nil {
		err = fmt.Errorf("timed out after %s: %s", text.Duration(limit), cmp.Or(last, "the hub did not answer"))
	}
	return result, err
}

func (r *Registrar) attempt(ctx context.Context, h v1beta1.Hub) (recovery.Answer, error) {
	cluster, err := r.guard(ctx)
	if err != nil {
		return recovery.Answer{}, err
	}
	caller := hub.Caller{Hooks: hook.Sender{Secret: r.access.Secret, Post: r.post, Clock: r.access.Clock}}
	return caller.Attempt(ctx, recovery.Scope{Namespace: r.plan.Namespace}, hub.Request{
		Step: v1beta1.CallRegister, Hub: h, Management: r.management, Plan: r.plan.Namespace + "/" + r.plan.Name,
		Cluster: r.cluster.Name, UID: r.cluster.UID, Endpoint: cluster.Endpoint, Again: r.again,
		Guard: func(ctx context.Context) error {
			_, err := r.guard(ctx)
			return err
		},
		Workload: func(context.Context) (*rest.Config, error) { return r.workload, nil },
	})
}

// guard observes the cluster. It returns a Fault if a run may have detached it, so that its pause
// stays.
func (r *Registrar) guard(ctx context.Context) (cluster capi.Observation, err error) {
	if err := idle(ctx, r.access, r.plan); err != nil {
		return cluster, err
	}
	_, cluster, err = r.access.ObservePlan(ctx, r.plan)
	if err == nil && (!cluster.Exists || cluster.UID != r.cluster.UID || !cluster.DeletingSince.IsZero()) {
		err = recovery.Faultf(v1beta1.ReasonClusterDeleted, "Cluster %s was deleted or replaced in the meantime", r.cluster)
	}
	return cluster, err
}

// usesHubs reports whether a run can call the hubs of a plan now. One that waits for a user cannot.
func usesHubs(run *v1beta1.RecoveryRun, plan string) bool {
	if !failover.Involves(run, plan) || run.Finished() || run.IsDrill() {
		return false
	}
	return recovery.PhaseOf(run) != v1beta1.PhaseApproval
}
