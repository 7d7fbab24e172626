// Package request creates the runs and holds that users ask for. The command line and the web page
// both call it, with a client that has the rights of the user.
package request

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery/queue"
)

const (
	// maxPrefix leaves room for a suffix in the name of a run.
	maxPrefix = 200
	// lostAnswer limits the check whether a run exists after its creation got no answer.
	lostAnswer = 5 * time.Second
)

// UnansweredError means that a run may or may not have been created.
type UnansweredError struct {
	Run client.ObjectKey
	Err error
}

func (e *UnansweredError) Error() string {
	return fmt.Sprintf("the management cluster did not answer, and may have created run %s. "+
		"Check it before you start another one: refloat run watch %[1]s -n %s: %v",
		e.Run.Name, e.Run.Namespace, e.Err)
}

func (e *UnansweredError) Unwrap() error { return e.Err }

// Run creates a run of a plan, named PLAN-VERB-SUFFIX. It adds the plan and the user to spec, and the
// cluster of the plan unless spec names one.
func Run(
	ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, verb string, spec v1beta1.RecoveryRunSpec,
) (*v1beta1.RecoveryRun, error) {
	// The user name is only required for approvals and overrides.
	user, err := username.Ask(ctx, c)
	if err != nil && (plan.Spec.Teardown.Policy == v1beta1.TeardownNeedsApproval || len(spec.Overrides) > 0) {
		return nil, fmt.Errorf("ask the management cluster for your user name: %w", err)
	}
	spec.PlanRef, spec.RequestedBy = v1beta1.PlanReference{Name: plan.Name}, user
	spec.Expect.Cluster = cmp.Or(spec.Expect.Cluster, plan.Spec.Cluster.Name)
	// The name is chosen here, so that the run can be found if the answer gets lost.
	name := text.NamePrefix(plan.Name, maxPrefix) + "-" + verb + "-" + utilrand.String(5)
	run := &v1beta1.RecoveryRun{Namespace: plan.Namespace, Name: name, Spec: spec}
	if err := create(ctx, c, run); err != nil {
		return nil, err
	}
	return run, nil
}

// create creates the run. If no answer arrives, it checks whether the run exists. Sending the
// request again under another name could create two runs.
func create(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun) error {
	err := c.Create(ctx, run)
	var answer apierrors.APIStatus
	if err == nil || errors.As(err, &answer) || meta.IsNoMatchError(err) {
		return err
	}
	ask, cancel := context.WithTimeout(context.WithoutCancel(ctx), lostAnswer)
	defer cancel()
	switch asked := c.Get(ask, client.ObjectKeyFromObject(run), run); {
	case asked == nil:
		return nil
	case apierrors.IsNotFound(asked):
		return err
	}
	return &UnansweredError{Run: client.ObjectKeyFromObject(run), Err: err}
}

// Underway returns an unfinished run with the same operation for the plan; nil if there is none. A
// started run takes precedence over a queued one. Users who cannot list runs get nil, because the
// controller refuses a second deletion anyway.
func Underway(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan, operation v1beta1.Operation) *v1beta1.RecoveryRun {
	runs := &v1beta1.RecoveryRunList{}
	if err := c.List(ctx, runs, client.InNamespace(plan.Namespace), queue.Unfinished(), queue.Present()); err != nil {
		return nil
	}
	var found *v1beta1.RecoveryRun
	for i := range runs.Items {
		r := &runs.Items[i]
		if r.Status.StartedAt == nil && (r.Spec.Schedule != nil || r.Spec.Proposal != nil) {
			continue // a user does not have to wait for the same reason
		}
		if r.Spec.PlanRef.Name != plan.Name || r.Spec.Operation != operation || r.Spec.Cancel != nil || r.DeletionTimestamp != nil {
			continue
		}
		if found == nil || found.Status.StartedAt == nil && r.Status.StartedAt != nil {
			found = r
		}
	}
	return found
}
