package budget

import (
	"context"
	"fmt"
	"time"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// budgetEvery is how often the status of a budget is updated for users. Runs count for themselves.
const budgetEvery = time.Minute

// SetupWithManager adds the controller for the status of budgets to a manager.
func (r *Budgets) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		Named("teardownbudget").
		For(&v1beta1.TeardownBudget{}, ctrlopts.Edited).
		Complete(r)
}

// Reconcile updates the status of one budget.
func (r *Budgets) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	b := &v1beta1.TeardownBudget{}
	if err := r.Reader.Get(ctx, request.NamespacedName, b); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	before, now := b.Status.DeepCopy(), r.Clock.Now()
	if fault := consent.BudgetFault(b); fault != nil {
		consent.RecordBudgetFault(b, fault, now)
	} else {
		facts, err := r.Facts(ctx, b)
		if err != nil {
			return ctrl.Result{}, err
		}
		b.Status = consent.CountBudget(b, facts, now)
	}
	if apiequality.Semantic.DeepEqual(before, &b.Status) {
		return ctrl.Result{RequeueAfter: budgetEvery}, nil
	}
	if err := r.Client.Status().Update(ctx, b); err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
		return ctrl.Result{}, fmt.Errorf("update the status of TeardownBudget %s: %w", request.NamespacedName, err)
	}
	return ctrl.Result{RequeueAfter: budgetEvery}, nil
}
