//go:build e2e

package deploy_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// people are the users, each with one role in the namespace fleet.
var people = map[string]string{
	"vera": "refloat-viewer", "otto": "refloat-operator", "anna": "refloat-approver", "adam": "refloat-administrator",
	"victor": "view", "ed": "edit", "ada": "admin",
}

// TestUsers checks the roles and policies with a real API server.
func TestUsers(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	if err := testenv.Apply(t.Context(), plane.Config, built(t, ".")); err != nil {
		t.Fatal(err)
	}
	u := &users{t: t, config: plane.Config, scheme: runtime.NewScheme()}
	u.must(clientgoscheme.AddToScheme(u.scheme))
	u.must(v1beta1.AddToScheme(u.scheme))
	u.bind()
	t.Run("roles", func(t *testing.T) { u.on(t).roles() })
	t.Run("names", func(t *testing.T) { u.on(t).names() })
	t.Run("requests", func(t *testing.T) { u.on(t).requests() })
	t.Run("holds", func(t *testing.T) { u.on(t).holds() })
	t.Run("developers", func(t *testing.T) { u.on(t).developers() })
	t.Run("durations", func(t *testing.T) { u.on(t).durations() })
	t.Run("hubs", func(t *testing.T) { u.on(t).hubs() })
	t.Run("only suspends", func(t *testing.T) { u.on(t).onlySuspends() })
	t.Run("overrides", func(t *testing.T) { u.on(t).overrides() })
	t.Run("who changed what", func(t *testing.T) { u.on(t).changes() })
	t.Run("policies in place", func(t *testing.T) { u.on(t).inPlace() })
	t.Run("filled in by the API server", func(t *testing.T) { u.on(t).filledIn() })
}

type users struct {
	t      *testing.T
	config *rest.Config
	scheme *runtime.Scheme
}

func (u *users) on(t *testing.T) *users { return &users{t, u.config, u.scheme} }

func (u *users) must(err error) {
	u.t.Helper()
	if err != nil {
		u.t.Fatal(err)
	}
}

// as returns the client of a user, or of the administrator if the name is empty.
func (u *users) as(name string) client.Client {
	u.t.Helper()
	config := rest.CopyConfig(u.config)
	if name != "" {
		config.Impersonate = rest.ImpersonationConfig{UserName: name, Groups: []string{"system:authenticated"}}
	}
	c, err := client.New(config, client.Options{Scheme: u.scheme})
	u.must(err)
	return c
}

func (u *users) bind() {
	u.t.Helper()
	api := kubernetes.NewForConfigOrDie(u.config)
	for _, namespace := range []string{"fleet", "other"} {
		u.must(u.as("").Create(u.t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}))
	}
	for user, role := range people {
		_, err := api.RbacV1().RoleBindings("fleet").Create(u.t.Context(), &rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: user}, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
			Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: user}},
		}, metav1.CreateOptions{})
		u.must(err)
	}
}

// roles checks the rights of each role. All roles can read. The table lists who can do more.
func (u *users) roles() {
	runs, plans := []string{"otto", "adam"}, []string{"adam"}
	for _, q := range []struct {
		verbs, resources string
		who              []string
	}{
		{"get list watch", "recoveryplans recoveryruns recoveryschedules failoverpolicies holds notifiers planrequests runapprovals teardownbudgets", []string{"vera", "otto", "anna", "adam", "victor", "ed", "ada"}},
		{"create update patch", "recoveryruns holds", runs},
		{"create", "planrequests", []string{"vera", "otto", "anna", "adam", "victor", "ed", "ada"}},
		{"update patch delete", "planrequests planrequests/status", nil},
		{"delete", "holds", runs},
		{"delete", "recoveryruns", plans},
		{"create update patch delete", "recoveryplans recoveryschedules failoverpolicies notifiers teardownbudgets", plans},
		{"override", "recoveryplans", plans},
		{"create delete", "runapprovals", []string{"anna"}},
		{"update patch", "recoveryruns/status recoveryplans/status recoveryschedules/status clusterrecords clusterrecords/status runapprovals", nil},
	} {
		for verb := range strings.FieldsSeq(q.verbs) {
			for resource := range strings.FieldsSeq(q.resources) {
				for user := range people {
					u.may(user, verb, resource, "fleet", slices.Contains(q.who, user))
					u.may(user, verb, resource, "other", false)
				}
			}
		}
	}
}

// may repeats the check until the answer is as expected, because the API server applies new rights
// with a delay.
func (u *users) may(user, verb, resource, namespace string, allowed bool) {
	u.t.Helper()
	api := kubernetes.NewForConfigOrDie(u.config).AuthorizationV1().SubjectAccessReviews()
	resource, sub, _ := strings.Cut(resource, "/")
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, ResourceAttributes: &authorizationv1.ResourceAttributes{
		Verb: verb, Group: v1beta1.GroupVersion.Group, Resource: resource, Subresource: sub, Namespace: namespace,
	}}}
	err := wait.PollUntilContextTimeout(u.t.Context(), 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		answer, err := api.Create(ctx, review, metav1.CreateOptions{})
		return err == nil && answer.Status.Allowed == allowed, err
	})
	if err != nil {
		u.t.Errorf("%s may %s %s/%s in namespace %s: want %v (%v)", user, verb, resource, sub, namespace, allowed, err)
	}
}

// refused repeats a write until its error contains the text, or until it succeeds if the text is
// empty, because the API server applies new policies with a delay.
func (u *users) refused(what, text string, write func(context.Context) error) {
	u.t.Helper()
	var last error
	err := wait.PollUntilContextTimeout(u.t.Context(), 100*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		last = write(ctx)
		return text == "" && last == nil || text != "" && last != nil && strings.Contains(last.Error(), text), nil
	})
	if err != nil {
		u.t.Errorf("%s: %v, want %q", what, last, text)
	}
}

func (u *users) tries(user string, o client.Object, text string) {
	u.t.Helper()
	c := u.as(user)
	u.refused(fmt.Sprintf("%s creates %T", user, o), text, func(ctx context.Context) error {
		return c.Create(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll)
	})
}

func runBy(user string, change func(*v1beta1.RecoveryRunSpec)) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "run"}, Spec: v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationTeardown, RequestedBy: user,
	}}
	if change != nil {
		change(&run.Spec)
	}
	return run
}

// names checks that runs and approvals must have the name of the user who creates them.
func (u *users) names() {
	approval := func(by string) client.Object {
		return &v1beta1.RunApproval{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "yes"}, Spec: v1beta1.RunApprovalSpec{
			RunRef: v1beta1.RunReference{Name: "run"}, Digest: "sha256:0", ApprovedBy: by,
		}}
	}
	ofSchedule := func(s *v1beta1.RecoveryRunSpec) {
		s.Schedule = &v1beta1.ScheduledTime{Name: "nightly", UID: "uid", Authors: []string{"anna"}, Nominal: "2026-12-01T20:00", Due: metav1.NowMicro()}
	}
	const scheduler = "system:serviceaccount:" + deploy.Namespace + ":" + deploy.Scheduler
	u.tries("otto", runBy("anna", nil), "must be the user who creates the run, otto")
	u.tries("otto", runBy("otto", nil), "")
	u.tries("otto", runBy("otto", ofSchedule), "only the controller can set spec.schedule")
	u.tries(scheduler, runBy(scheduler, ofSchedule), "")
	u.tries("anna", approval("otto"), "must be the user who creates the approval, anna")
	u.tries("anna", approval("anna"), "")
	u.tries("otto", approval("otto"), "forbidden")
}

// requests checks that no user can ask as another user or group, and that only some roles can ask for a change.
func (u *users) requests() {
	request := func(kind v1beta1.RequestType, user string, groups ...string) client.Object {
		return &v1beta1.PlanRequest{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "request"}, Spec: v1beta1.PlanRequestSpec{
			PlanRef: v1beta1.PlanReference{Name: "dev"}, Type: kind, User: user, Groups: groups, Recipient: "age1" + strings.Repeat("q", 58),
		}}
	}
	u.tries("vera", request(v1beta1.RequestCredentials, "adam"), "must be the user who creates the request, vera")
	u.tries("vera", request(v1beta1.RequestCredentials, "vera", "system:authenticated", "sre"), "can only have groups of the user")
	u.tries("vera", request(v1beta1.RequestCredentials, "vera", "system:authenticated"), "")
	lasting := request(v1beta1.RequestLoss, "vera")
	lasting.SetFinalizers([]string{"example.com/keep"})
	u.tries("vera", lasting, "cannot have finalizers")
	u.tries("vera", request(v1beta1.RequestRegister, "vera"), "needs the role refloat-operator")
	u.tries("otto", request(v1beta1.RequestRegister, "otto"), "")
	u.tries("vera", request(v1beta1.RequestSnapshot, "vera"), "needs the role refloat-operator")
	u.tries("otto", request(v1beta1.RequestSnapshot, "otto"), "")
	u.tries("adam", request(v1beta1.RequestSnapshotWithSecrets, "adam"), "needs the right to read the Secrets")
	for _, kind := range []v1beta1.RequestType{
		v1beta1.RequestRelease, v1beta1.RequestPreviewPromotion, v1beta1.RequestMarkCompromised, v1beta1.RequestRestore,
	} {
		u.tries("otto", request(kind, "otto"), "needs the role refloat-administrator")
		u.tries("adam", request(kind, "adam"), "")
	}
}
