package request

import (
	"errors"
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestRefusalNamesTheRole(t *testing.T) {
	const (
		runs = `User "vera" cannot create resource "recoveryruns" in API group "refloat.dev" in the namespace "fleet"`
		ask  = "start: vera cannot create recoveryruns in namespace fleet. Ask for a RoleBinding to the role "
	)
	for _, test := range []struct{ command, answer, want string }{
		{"wake", runs, ask + "refloat-developer, and one to a Role with the verb wake on the plan"},
		{"teardown", runs, ask + "refloat-operator"},
		{
			"status", `User "vera" cannot list resource "recoveryplans" in API group "refloat.dev" at the cluster scope`,
			"start: vera cannot list recoveryplans in the whole cluster. Ask for a ClusterRoleBinding to the role refloat-viewer",
		},
		{
			"import", `User "vera" cannot get resource "secrets" in API group "" in the namespace "fleet"`,
			"start: vera cannot get secrets in namespace fleet. Ask for a RoleBinding to a role with this right; Refloat has none",
		},
		{"drill", "ValidatingAdmissionPolicy 'refloat-holds' with binding 'refloat-holds' denied request: ask Otto", "start: ask Otto"},
		{"drill", "exceeded quota", `start: things "it" is forbidden: exceeded quota`},
	} {
		err := fmt.Errorf("start: %w", apierrors.NewForbidden(schema.GroupResource{Resource: "things"}, "it", errors.New(test.answer)))
		if got := WithRole(err, test.command, true); got != test.want {
			t.Errorf("%s:\n got %s\nwant %s", test.command, got, test.want)
		}
	}
}

func TestRefusalSuggestsAnotherNamespace(t *testing.T) {
	const (
		answer  = `User "dana" cannot list resource "recoveryplans" in API group "refloat.dev" in the namespace "default"`
		refused = "dana cannot list recoveryplans in namespace default. "
		role    = " for a RoleBinding to the role refloat-viewer"
	)
	err := apierrors.NewForbidden(schema.GroupResource{Resource: "recoveryplans"}, "", errors.New(answer))
	for defaultNamespace, want := range map[bool]string{
		true:  refused + "The plan may be in another namespace: add -n NAMESPACE. Otherwise, ask" + role,
		false: refused + "Ask" + role,
	} {
		if got := WithRole(err, "status", defaultNamespace); got != want {
			t.Errorf("\n got %s\nwant %s", got, want)
		}
	}
}
