//go:build e2e

package deploy_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// overrides checks that an override requires a name, a reason and a right.
func (u *users) overrides() {
	with := func(user, reason string) client.Object {
		return runBy(user, func(s *v1beta1.RecoveryRunSpec) {
			s.Reason, s.Overrides = reason, []v1beta1.Override{v1beta1.OverrideHolds}
		})
	}
	u.tries("adam", with("adam", "the load test may end"), "")
	u.tries("adam", with("", "the load test may end"), "requestedBy")
	u.tries("adam", with("adam", " "), "reason")
	u.tries("otto", with("otto", "the load test may end"), "needs the verb override on recoveryplans in namespace fleet")
	const scheduler = "system:serviceaccount:" + deploy.Namespace + ":" + deploy.Scheduler
	u.tries(scheduler, with(scheduler, "it is late"), "needs the verb override")
}

func scheduleOf(cron string) *v1beta1.RecoverySchedule {
	return &v1beta1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "nightly"}, Spec: v1beta1.RecoveryScheduleSpec{
		PlanRef: &v1beta1.PlanReference{Name: "dev"}, Rebuild: &v1beta1.RebuildTimes{Cron: v1beta1.CronExpression(cron)},
	}}
}

func planWith(policy v1beta1.TeardownRule) *v1beta1.RecoveryPlan {
	return &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev"}, Spec: v1beta1.RecoveryPlanSpec{
		Source:   v1beta1.GitSource{URL: "https://git.example.com/fleet.git"},
		Cluster:  v1beta1.ClusterTemplate{Name: "dev", Path: "capi"},
		State:    []v1beta1.StatePath{{Path: "state"}},
		Teardown: v1beta1.TeardownPolicy{Policy: policy},
	}}
}

func signed[T client.Object](o T, user string) T {
	o.SetAnnotations(map[string]string{keys.AnnotationChangedBy: user})
	return o
}

// changes checks that changes of schedules, and of the teardown rules of plans, must have the name
// of the user who makes them.
func (u *users) changes() {
	const must = "must be the user who makes this change: adam"
	u.tries("adam", signed(scheduleOf("0 6 * * *"), "anna"), must)
	u.tries("adam", scheduleOf("0 6 * * *"), "") // users cannot approve the runs of this schedule
	u.tries("adam", signed(planWith(v1beta1.TeardownAllowed), "anna"), must)
	u.tries("adam", planWith(v1beta1.TeardownAllowed), "")
	u.tries("adam", planWith(v1beta1.TeardownNeedsApproval), must)

	adam, admin := u.as("adam"), u.as("")
	u.must(adam.Create(u.t.Context(), signed(scheduleOf("0 6 * * *"), "adam")))
	u.must(adam.Create(u.t.Context(), signed(planWith(v1beta1.TeardownNeedsApproval), "adam")))
	edits := func(what, text string, o client.Object, change func()) {
		u.t.Helper()
		u.refused(what, text, func(ctx context.Context) error {
			if err := admin.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
				return err
			}
			before := client.MergeFrom(o.DeepCopyObject().(client.Object)) // a patch, because an update would write durations in another format
			change()
			return admin.Patch(ctx, o, before, client.DryRunAll)
		})
	}
	schedule, plan := &v1beta1.RecoverySchedule{}, &v1beta1.RecoveryPlan{}
	schedule.Namespace, schedule.Name, plan.Namespace, plan.Name = "fleet", "nightly", "fleet", "dev"
	edits("another time, under the old name", "must be the user", schedule, func() { schedule.Spec.Rebuild.Cron = "0 7 * * *" })
	edits("another name alone", "must stay as it is", schedule, func() { signed(schedule, "anna") })
	edits("name removed", "must stay as it is", schedule, func() { schedule.Annotations = nil })
	edits("a label", "", schedule, func() { schedule.Labels = map[string]string{"a": "b"} })
	edits("weaker rules under the old name", "must be the user", plan, func() { plan.Spec.Teardown.Policy = v1beta1.TeardownAllowed })
	edits("weaker rules without a name", "must be the user", plan, func() {
		plan.Annotations, plan.Spec.Teardown.Policy = nil, v1beta1.TeardownAllowed
	})
	edits("another path", "", plan, func() { plan.Spec.State[0].Path = "other" })
	u.must(admin.Delete(u.t.Context(), schedule))
	u.must(admin.Delete(u.t.Context(), plan))
}

// inPlace checks that missing, weakened or warning-only policies are detected.
func (u *users) inPlace() {
	c, ctx := u.as(""), u.t.Context()
	says := func(text string) {
		u.t.Helper()
		why, err := admission.Unproven(ctx, u.as("system:serviceaccount:"+deploy.Namespace+":"+deploy.Planner), time.Time{})
		if err != nil || !strings.Contains(why, text) || text == "" && why != "" {
			u.t.Errorf("%q, %v; want %q", why, err, text)
		}
	}
	says("")
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: metav1.ObjectMeta{Name: "refloat-approver"}}
	u.must(c.Get(ctx, client.ObjectKeyFromObject(binding), binding))
	binding.Spec.ValidationActions = []admissionv1.ValidationAction{admissionv1.Warn}
	u.must(c.Update(ctx, binding))
	says("ValidatingAdmissionPolicyBinding refloat-approver differs from the one of this version")
	u.must(c.Delete(ctx, binding))
	says("ValidatingAdmissionPolicyBinding refloat-approver is missing")
	policy := &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: metav1.ObjectMeta{Name: "refloat-run-requester"}}
	u.must(c.Get(ctx, client.ObjectKeyFromObject(policy), policy))
	before := client.MergeFrom(policy.DeepCopy()) // the controller manager writes its status
	policy.Spec.MatchConstraints.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"guarded": "true"}}
	u.must(c.Patch(ctx, policy, before))
	says("ValidatingAdmissionPolicy refloat-run-requester differs from the one of this version")
	u.must(c.Delete(ctx, policy))
	u.must(testenv.Apply(ctx, u.config, built(u.t, ".")))
	says("")
}

// filledIn checks that the API server sets the user's name, if it supports mutating policies.
func (u *users) filledIn() {
	ctx, adam, admin := u.t.Context(), u.as("adam"), u.as("")
	u.must(testenv.Apply(ctx, u.config, built(u.t, "changed-by")))
	schedule, plan := scheduleOf("0 6 * * *"), planWith(v1beta1.TeardownNeedsApproval)
	testenv.Eventually(u.t, "the mutating policy", func() error {
		for _, probe := range []client.Object{schedule.DeepCopy(), plan.DeepCopy()} {
			if err := adam.Create(ctx, probe, client.DryRunAll); err != nil {
				return err
			}
			if probe.GetAnnotations()[keys.AnnotationChangedBy] == "" {
				return fmt.Errorf("%T names no user", probe)
			}
		}
		return nil
	})
	u.must(adam.Create(ctx, schedule))
	u.must(adam.Create(ctx, plan))
	by := func(o client.Object, what, want string) {
		u.t.Helper()
		if got := o.GetAnnotations()[keys.AnnotationChangedBy]; got != want {
			u.t.Errorf("%T, after %s: changed by %q, want %q", o, what, got, want)
		}
	}
	by(schedule, "its creation", "adam")
	by(plan, "its creation", "adam")
	patch := func(o client.Object, change func()) {
		u.t.Helper()
		before := client.MergeFrom(o.DeepCopyObject().(client.Object))
		change()
		u.must(admin.Patch(ctx, o, before))
	}
	patch(schedule, func() { signed(schedule, "anna").Labels = map[string]string{"a": "b"} })
	patch(plan, func() { plan.Spec.State[0].Path = "other" })
	by(schedule, "a label and a false name", "adam")
	by(plan, "another path", "adam")
	patch(schedule, func() { schedule.Spec.Suspend = true })
	patch(plan, func() { plan.Spec.Teardown.Policy = v1beta1.TeardownAllowed })
	me := schedule.Annotations[keys.AnnotationChangedBy]
	if me == "adam" || me == "" {
		u.t.Errorf("the administrator changed it, and it says %q", me)
	}
	by(plan, "weaker rules", me)
	before := client.MergeFrom(plan.DeepCopy())
	plan.Spec.Source.PromotedFrom = &v1beta1.PromotedFrom{Plan: "qa"}
	plan.Spec.Source.Ref = v1beta1.GitRef{Commit: strings.Repeat("a", 40)}
	u.must(adam.Patch(ctx, plan, before))
	by(plan, "a promoted commit", me)
	promotedByAdam := func(what string) {
		u.t.Helper()
		if got := plan.Annotations[keys.AnnotationPromotedBy]; got != "adam" {
			u.t.Errorf("after %s: promoted by %q, want adam", what, got)
		}
	}
	promotedByAdam("a promoted commit")
	patch(plan, func() { plan.Annotations, plan.Spec.Teardown.Policy = nil, v1beta1.TeardownNeedsApproval })
	promotedByAdam("stricter rules without annotations")
	plan = &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "copy"}, Spec: plan.Spec}
	u.must(adam.Create(ctx, plan, client.DryRunAll))
	by(plan, "its creation with a commit", "adam")
	promotedByAdam("its creation with a commit")
}
