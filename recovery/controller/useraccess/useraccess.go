// Package useraccess gives users the roles of spec.access in the cluster of a plan, and takes them away
// when the plan changes.
package useraccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/internal/forwarder"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/record"
)

const askForAccess = "Ask an administrator to add one of your groups to spec.access. List them: kubectl auth whoami"

// Issuer issues and revokes the access of users.
type Issuer struct{ *access.Access }

// granted returns the roles that a plan gives to the groups of a user. It is an error if there are none.
func granted(plan *v1beta1.RecoveryPlan, user string, groups []string) ([]capi.Grant, error) {
	var named []string
	grants := slices.DeleteFunc(capi.Grants(plan.Spec.Access), func(g capi.Grant) bool {
		named = append(named, g.Group)
		return !slices.Contains(groups, g.Group)
	})
	switch {
	case len(named) == 0:
		return nil, fmt.Errorf("plan %s gives no group access to its cluster. %s", plan.Name, askForAccess)
	case len(grants) == 0:
		return nil, fmt.Errorf("user %s is in none of the groups that plan %s gives access to (%s). %s",
			user, plan.Name, strings.Join(text.Distinct(named), ", "), askForAccess)
	}
	return grants, nil
}

// Issue returns credentials for the active cluster of a plan, or for the copy of its drill if one is named.
// The caller must have checked the user and the groups.
//
// The roles come from the plan that the cluster belongs to. Any operator can fail over to any plan, and must not
// take the roles of another cluster along.
func (i Issuer) Issue(
	ctx context.Context, plan *v1beta1.RecoveryPlan, request v1beta1.PlanRequestSpec, drill string,
) (a planrequest.Answer, err error) {
	var admin *rest.Config
	var unavailable error
	if drill == "" {
		admin, plan, unavailable = i.activeCluster(ctx, plan)
		a.Cluster = plan.Spec.Cluster.Name
	} else {
		admin, a.Cluster, unavailable = i.drillCopy(ctx, plan, drill)
	}
	grants, err := granted(plan, request.User, request.Groups)
	if err != nil || unavailable != nil {
		return planrequest.Answer{Denied: err != nil}, cmp.Or(err, unavailable)
	}
	token, notes, err := i.Clusters.Workloads().UserToken(ctx, admin, capi.User{Name: request.User, Plan: plan.Name, Grants: grants})
	if err != nil {
		return a, err
	}
	a.Credentials = forwarder.Upstream{Server: admin.Host, ServerName: admin.ServerName, CA: admin.CAData, Token: token}
	a.Lifetime, a.Warnings = capi.UserTokenLife, notes
	ctrl.LoggerFrom(ctx).Info("issued credentials", "user", request.User, "groups", request.Groups, "plan", plan.Name, "cluster", a.Cluster)
	return a, nil
}

// candidates returns the plan whose cluster is active for a plan. During a failover, the incoming one follows.
func (i Issuer) candidates(ctx context.Context, plan *v1beta1.RecoveryPlan) (plans []*v1beta1.RecoveryPlan, err error) {
	active, err := record.Active(ctx, i.Reader, plan)
	if err != nil || active == nil {
		return []*v1beta1.RecoveryPlan{plan}, err
	}
	for _, name := range text.Without([]string{active.Plan, active.Pending.Plan}, "") {
		other, err := i.PlanNamed(ctx, plan.Namespace, name)
		if err != nil {
			return nil, err
		}
		if other != nil {
			plans = append(plans, other)
		}
	}
	if len(plans) == 0 {
		return nil, fmt.Errorf("plan %s, whose cluster is active in place of that of plan %s, does not exist. Create it again",
			active.Plan, plan.Name)
	}
	return plans, nil
}

// activeCluster connects to the first candidate that exists. It returns that plan, also with an error. A failover
// that waits for its commit may have deleted the old cluster already.
func (i Issuer) activeCluster(ctx context.Context, plan *v1beta1.RecoveryPlan) (*rest.Config, *v1beta1.RecoveryPlan, error) {
	plans, err := i.candidates(ctx, plan)
	if err != nil {
		return nil, plan, err
	}
	for _, p := range plans {
		admin, _, err := i.Live(ctx, p)
		if err != nil {
			return nil, p, fmt.Errorf("cluster %s is not available: %w. Details: refloat why %s -n %s",
				p.Spec.Cluster.Name, err, plan.Name, plan.Namespace)
		}
		if admin != nil {
			return admin, p, nil
		}
	}
	return nil, plans[0], fmt.Errorf("cluster %s is not running. To start it: refloat wake %s -n %s",
		plans[0].Spec.Cluster.Name, plans[0].Name, plan.Namespace)
}

// hasCopy reports whether a run is a drill of the plan that has created and identified its copy, and is not deleting it.
func hasCopy(run *v1beta1.RecoveryRun, plan string) bool {
	return run.IsDrill() && run.Spec.PlanRef.Name == plan && run.Status.Pinned != nil &&
		run.Status.Target != nil && run.Status.Target.KubeSystemUID != "" && recovery.Entered(run, v1beta1.PhaseCleanup) == nil
}

func (i Issuer) drillCopy(ctx context.Context, plan *v1beta1.RecoveryPlan, name string) (*rest.Config, string, error) {
	run := &v1beta1.RecoveryRun{}
	if err := i.Reader.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: name}, run); err != nil {
		return nil, "", fmt.Errorf("read run %s: %w", name, err)
	}
	none := fmt.Errorf("run %s has no running copy of plan %s. Details: refloat why %[1]s -n %[3]s", name, plan.Name, plan.Namespace)
	if !hasCopy(run, plan.Name) {
		return nil, "", none
	}
	unchanged := *i.Access // the credentials of Cluster API create accounts, as they do for Refloat's own
	unchanged.AssumeRole = nil
	target, err := unchanged.Target(ctx, run)
	if _, gone := errors.AsType[*capi.NotFoundError](err); gone {
		return nil, "", none
	}
	if err != nil {
		return nil, "", fmt.Errorf("the copy of run %s is not available: %w", name, err)
	}
	return target.Config, run.Status.Target.Name, nil
}

// SetupWithManager adds the controller that revokes roles. It sees only changes while it runs. After any
// other, the tokens expire.
func (i Issuer) SetupWithManager(mgr ctrl.Manager) error {
	changed := predicate.Funcs{
		CreateFunc: ctrlopts.NotOnCreate,
		UpdateFunc: ctrlopts.Updates(func(was, is *v1beta1.RecoveryPlan) bool {
			return len(was.Spec.Access) > 0 && !equality.Semantic.DeepEqual(was.Spec.Access, is.Spec.Access)
		}),
	}
	const workers = 8
	return ctrl.NewControllerManagedBy(mgr).Named("useraccess").For(&v1beta1.RecoveryPlan{}, builder.WithPredicates(changed)).
		WithOptions(ctrlopts.New(workers, time.Second, capi.UserTokenLife)).Complete(i)
}

// Reconcile deletes the bindings that a plan no longer grants, in its cluster and in the copies of its drills.
func (i Issuer) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	plan, err := i.PlanNamed(ctx, request.Namespace, request.Name)
	if err != nil || plan == nil {
		return ctrl.Result{}, err
	}
	kept := capi.Grants(plan.Spec.Access)
	admin, _, err := i.Live(ctx, plan)
	if admin != nil {
		err = capi.RevokeUsers(ctx, admin, plan.Name, kept)
	}
	errs := []error{err}
	drills, err := i.RunsThat(ctx, plan.Namespace, func(run *v1beta1.RecoveryRun) bool { return hasCopy(run, plan.Name) }, queue.Unfinished())
	for _, run := range drills {
		admin, _, err := i.drillCopy(ctx, plan, run.Name)
		if err == nil {
			err = capi.RevokeUsers(ctx, admin, plan.Name, kept)
		}
		errs = append(errs, err)
	}
	return ctrl.Result{}, errors.Join(append(errs, err)...)
}
