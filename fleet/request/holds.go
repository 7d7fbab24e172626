package request

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/schedules"
)

// endedHoldsStay is how long the hold of a snooze, wake or sleep is kept after its end, which a late schedule still needs.
const endedHoldsStay = 7 * 24 * time.Hour

// Hold creates a hold in the name of the user, who may then end it without the right to override holds.
func Hold(ctx context.Context, c client.Client, hold *v1beta1.Hold) error {
	if user, err := username.Ask(ctx, c); err == nil { // otherwise, admission decides
		metav1.SetMetaDataAnnotation(&hold.ObjectMeta, keys.AnnotationChangedBy, user)
	}
	return c.Create(ctx, hold)
}

func timedHold(plan *v1beta1.RecoveryPlan, prefix string, until time.Time, reason string) *v1beta1.Hold {
	spec := v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: plan.Name}, Until: &metav1.Time{Time: until}, Reason: reason}
	return &v1beta1.Hold{Namespace: plan.Namespace, GenerateName: prefix, Spec: spec}
}

// hold creates a timedHold, and deletes the user's old ones for the plan. So they do not pile up, and the controller needs no
// right to delete holds.
func (a *agenda) hold(ctx context.Context, c client.Client, now time.Time, hold *v1beta1.Hold) error {
	if err := Hold(ctx, c, hold); err != nil {
		return err
	}
	old := func(h schedules.Hold) bool { return (h.Delays() || h.Sleep) && now.Sub(h.Until) > endedHoldsStay }
	_ = a.deleteOwn(ctx, c, hold.Spec.PlanRef.Name, schedules.HoldOf(hold).Author, old) // they do no harm
	return nil
}

// deleteOwn deletes the chosen holds of a user for a plan, also from the agenda. An unknown user has none.
func (a *agenda) deleteOwn(ctx context.Context, c client.Client, plan, user string, chosen func(schedules.Hold) bool) error {
	var kept []v1beta1.Hold
	for _, hold := range a.holds.Items {
		h, ref := schedules.HoldOf(&hold), hold.Spec.PlanRef
		own := user != "" && h.Author == user && ref != nil && ref.Name == plan
		if !own || !chosen(h) {
			kept = append(kept, hold)
		} else if err := deleteHold(ctx, c, &hold); err != nil {
			return err
		}
	}
	a.holds.Items = kept
	return nil
}

func deleteHold(ctx context.Context, c client.Client, hold *v1beta1.Hold) error {
	if err := c.Delete(ctx, hold, client.Preconditions{UID: &hold.UID}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete hold %s: %w", hold.Name, err)
	}
	return nil
}
