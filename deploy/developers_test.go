//go:build e2e

package deploy_test

import (
	"context"
	"strings"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
)

// developers checks a user with the role refloat-developer for plan dev, beside plan prod. Only she has it: the table of
// roles() asks RBAC alone, which does not know the limits.
func (u *users) developers() {
	admin, dana := u.as(""), []rbacv1.Subject{{Kind: "User", Name: "dana"}}
	rule := rbacv1.PolicyRule{
		APIGroups: []string{"refloat.dev"}, Resources: []string{"recoveryplans"}, ResourceNames: []string{"dev"}, Verbs: []string{"wake"},
	}
	for _, o := range []client.Object{
		&rbacv1.Role{Namespace: "fleet", Name: "dev", Rules: []rbacv1.PolicyRule{rule}},
		&rbacv1.RoleBinding{Namespace: "fleet", Name: "dev", Subjects: dana, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "dev"}},
		&rbacv1.RoleBinding{Namespace: "fleet", Name: "dana", Subjects: dana, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: deploy.Developer}},
	} {
		u.must(admin.Create(u.t.Context(), o))
	}
	u.developerRuns()
	u.developerHolds()
	for _, resource := range []string{"recoveryruns", "holds", "recoveryplans", "recoveryschedules"} {
		u.may("dana", "update", resource, "fleet", false)
		u.may("dana", "patch", resource, "fleet", false)
		u.may("dana", "deletecollection", resource, "fleet", false)
	}
	u.may("dana", "create", "runapprovals", "fleet", false)
	for kind, says := range map[v1beta1.RequestType]string{
		v1beta1.RequestCredentials: "", v1beta1.RequestRegister: "refloat-operator", v1beta1.RequestSnapshot: "refloat-operator",
	} {
		u.tries("dana", &v1beta1.PlanRequest{Namespace: "fleet", Name: "request", Spec: v1beta1.PlanRequestSpec{
			PlanRef: v1beta1.PlanReference{Name: "dev"}, Type: kind, User: "dana", Recipient: "age1" + strings.Repeat("q", 58),
		}}, says)
	}
}

func (u *users) developerRuns() {
	type run = v1beta1.RecoveryRun
	of := func(plan, verb string, operation v1beta1.Operation) *run {
		return &run{Namespace: "fleet", Name: plan + "-" + verb + "-x7k2p", Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: plan}, Operation: operation, RequestedBy: "dana", Expect: v1beta1.Expectation{Cluster: plan},
		}}
	}
	const other, only = "dana cannot wake, sleep or snooze plan prod", "the role refloat-operator"
	sleep, last := of("dev", "sleep", v1beta1.OperationTeardown), of("dev", "wake", v1beta1.OperationRebuild)
	sleep.Spec.Expect.ClusterUID, last.Spec.Point = "uid", &v1beta1.PointSelector{}
	u.tries("dana", of("dev", "wake", v1beta1.OperationRebuild), "")
	u.tries("dana", sleep, "")
	u.tries("dana", last, "")
	u.tries("dana", of("prod", "wake", v1beta1.OperationRebuild), other)
	u.tries("dana", of("prod", "sleep", v1beta1.OperationTeardown), other)
	u.tries("dana", of("dev", "teardown", v1beta1.OperationTeardown), only)
	u.tries("dana", of("dev", "wake", v1beta1.OperationTeardown), only)
	u.tries("dana", of("dev", "sleep", v1beta1.OperationRebuild), only)
	u.tries("dana", of("dev", "wake", v1beta1.OperationDrill), only)
	for _, change := range []func(*run){
		func(r *run) { r.Spec.Expect.ClusterUID = "uid" },
		func(r *run) { r.Spec.Expect.State = v1beta1.ExpectUnreachable },
		func(r *run) { r.Spec.Rebuild.RetryOf = "failed" },
		func(r *run) { r.Spec.Point = &v1beta1.PointSelector{Commit: strings.Repeat("a", 40)} },
		func(r *run) { r.Spec.RequestedBy = "" }, // she could approve it
		func(r *run) { r.Name = "prod-wake-x7k2p" },
		func(r *run) { r.Labels = map[string]string{keys.LabelPast: "Rebuild"} },
		func(r *run) { r.Finalizers = []string{"example.com/keep"} },
		func(r *run) {
			r.Spec.Operation, r.Spec.Failover = v1beta1.OperationFailover, &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "prod"}}
		},
	} {
		wake := of("dev", "wake", v1beta1.OperationRebuild)
		change(wake)
		u.tries("dana", wake, only)
	}
	sleep.Spec.Overrides, sleep.Spec.Reason = []v1beta1.Override{v1beta1.OverrideLoss}, "hurry"
	u.tries("dana", sleep, "is forbidden")
}

func (u *users) developerHolds() {
	type hold = v1beta1.Hold
	of := func(user, plan, verb string) *hold {
		return &hold{
			Namespace: "fleet", GenerateName: plan + "-" + verb + "-", Annotations: map[string]string{keys.AnnotationChangedBy: user},
			Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: plan}, Until: &metav1.Time{Time: time.Now().Add(time.Hour)}, Reason: "demo"},
		}
	}
	u.tries("dana", of("dana", "dev", "snooze"), "")
	u.tries("dana", of("dana", "dev", "wake"), "")
	u.tries("dana", of("dana", "dev", "sleep"), "")
	u.tries("dana", of("dana", "prod", "sleep"), "dana cannot wake, sleep or snooze plan prod")
	u.tries("dana", of("dana", "prod", "snooze"), "dana cannot wake, sleep or snooze plan prod")
	u.tries("dana", of("dana", "prod", "wake"), "dana cannot wake, sleep or snooze plan prod")
	for _, change := range []func(*hold){
		func(h *hold) { h.Spec.PlanRef = nil },
		func(h *hold) { h.Spec.Cluster = "prod" },
		func(h *hold) { h.Spec.Runs = v1beta1.HoldAutomatic },
		func(h *hold) { h.Spec.Until = nil },
		func(h *hold) { h.Spec.Until.Time = time.Now().AddDate(0, 0, 8) },
		func(h *hold) { h.GenerateName = "dev-" },
		func(h *hold) { h.Finalizers = []string{"example.com/keep"} },
	} {
		snooze := of("dana", "dev", "snooze")
		change(snooze)
		u.tries("dana", snooze, "the role refloat-operator")
	}
	for user, says := range map[string]string{"dana": "", "otto": "the hold of another user"} {
		snooze := of(user, "dev", "snooze")
		u.must(u.as(user).Create(u.t.Context(), snooze))
		u.refused("dana ends the snooze of "+user, says, func(ctx context.Context) error { return u.as("dana").Delete(ctx, snooze) })
		u.must(client.IgnoreNotFound(u.as("").Delete(u.t.Context(), snooze)))
	}
}
