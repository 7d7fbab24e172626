package ui

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
)

func planPath(namespace, name string) string { return "/plans/" + namespace + "/" + name }

func runPath(run *v1beta1.RecoveryRun) string { return "/runs/" + run.Namespace + "/" + run.Name }

func (v *visit) reason() string { return strings.TrimSpace(v.r.PostFormValue("reason")) }

// protected returns the plan and the end of a hold or snooze.
func (v *visit) protected() (*v1beta1.RecoveryPlan, time.Time, error) {
	until, err := time.Parse(time.RFC3339, v.r.PostFormValue("until"))
	if err != nil || !until.After(v.now) || v.reason() == "" {
		return nil, until, request.RefusedError("a hold or snooze needs a reason and an end in the future")
	}
	plan := &v1beta1.RecoveryPlan{}
	return plan, until, v.get(plan)
}

func hold(v *visit) error {
	plan, until, err := v.protected()
	if err != nil {
		return err
	}
	h := &v1beta1.Hold{Namespace: plan.Namespace, GenerateName: plan.Name + "-"}
	h.Spec = v1beta1.HoldSpec{
		PlanRef: &v1beta1.PlanReference{Name: plan.Name},
		Cluster: plan.Spec.Cluster.Name,
		Until:   &metav1.Time{Time: until},
		Reason:  v.reason(),
	}
	if err := request.Hold(v.ctx, v.viewer.client, h); err != nil {
		return err
	}
	return v.redirect(planPath(plan.Namespace, plan.Name), "you created hold "+h.Name)
}

func snooze(v *visit) error {
	plan, until, err := v.protected()
	if err != nil {
		return err
	}
	done, err := request.Snooze(v.ctx, v.viewer.client, v.now, until, v.reason(), plan)
	if err != nil {
		return err
	}
	return v.redirect(planPath(plan.Namespace, plan.Name), done[0].Message)
}

func wake(v *visit) error {
	plan := &v1beta1.RecoveryPlan{}
	if err := v.get(plan); err != nil {
		return err
	}
	run, created, err := request.Wake(v.ctx, v.viewer.client, plan, v.reason(), nil)
	switch {
	case err != nil:
		return err
	case run == nil:
		return v.redirect(planPath(plan.Namespace, plan.Name), fmt.Sprintf("cluster %s is already running", plan.Spec.Cluster.Name))
	case !created:
		return v.redirect(runPath(run), "this run is already starting the cluster")
	}
	return v.redirect(runPath(run), "")
}

func drill(v *visit) error {
	plan := &v1beta1.RecoveryPlan{}
	if err := v.get(plan); err != nil {
		return err
	}
	return v.start(plan, "drill", v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationDrill})
}

// start creates a run with the reason of the form, and shows it.
func (v *visit) start(plan *v1beta1.RecoveryPlan, verb string, spec v1beta1.RecoveryRunSpec) error {
	spec.Reason = v.reason()
	run, err := request.Run(v.ctx, v.viewer.client, plan, verb, spec)
	if err != nil {
		return err
	}
	return v.redirect(runPath(run), "")
}

// reviewed returns the run that the viewer has read.
func (v *visit) reviewed() (*v1beta1.RecoveryRun, error) {
	run := &v1beta1.RecoveryRun{}
	if err := v.get(run); err != nil {
		return nil, err
	}
	// The run may have been created again, with another commit, since the viewer read the page.
	if asked := run.Status.Approval; asked != nil && asked.Digest != v.r.PostFormValue("digest") {
		return nil, request.RefusedError("the run has changed since you opened it. Review it again")
	}
	return run, nil
}

func approve(v *visit) error {
	run, err := v.reviewed()
	if err != nil {
		return err
	}
	consent := request.Consent{Reason: v.reason(), Expires: v.now.Add(request.ApprovalLifetime)}
	consent.Confirm = func(cluster string) error {
		if v.r.PostFormValue("cluster") != cluster {
			return request.RefusedError("the run was not approved. Type the name of the cluster that it deletes: " + cluster)
		}
		return nil
	}
	if _, err := request.Approve(v.ctx, v.viewer.client, run, consent); err != nil {
		return err
	}
	return v.redirect(runPath(run), "you approved this run")
}

func reject(v *visit) error {
	run, err := v.reviewed()
	if err != nil {
		return err
	}
	if _, err := request.Reject(v.ctx, v.viewer.client, run, v.reason()); err != nil {
		return err
	}
	return v.redirect(runPath(run), "you rejected this run")
}
