package request

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
)

// developerCommands are those that the role refloat-developer is for.
var developerCommands = []string{"wake", "sleep", "snooze"}

// deniedByRBAC matches the user, verb, resource, group and namespace of a request that no role allows.
var deniedByRBAC = regexp.MustCompile(`User "(.*)" cannot (\w+) resource "(.*)" in API group "(.*?)"(?: in the namespace "(.*)")?`)

// WithRole returns the message of the error of a command or button. If the API server refused the user, it names the
// role to ask for. If the user did not choose the namespace and cannot read in it, it first suggests another one.
//
// Foreign text: the API server names the user, the verb and the namespace only in its message.
func WithRole(err error, command string, defaultNamespace bool) string {
	refusal, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || !apierrors.IsForbidden(refusal) {
		return err.Error()
	}
	instead := func(text string) string { return strings.Replace(err.Error(), refusal.Error(), text, 1) }
	if _, message, ok := strings.Cut(refusal.Error(), " denied request: "); ok && strings.Contains(refusal.Error(), "Policy 'refloat-") {
		return instead(message) // Refloat's policies name the role
	}
	found := deniedByRBAC.FindStringSubmatch(refusal.Error())
	if found == nil {
		return err.Error()
	}
	user, verb, resource, group, namespace := found[1], found[2], found[3], found[4], found[5]
	where, binding := "in namespace "+namespace, "RoleBinding"
	if namespace == "" {
		where, binding = "in the whole cluster", "ClusterRoleBinding"
	}
	roles, role := deploy.RolesThatMay(verb, group, resource), "a role with this right; Refloat has none"
	others := slices.DeleteFunc(slices.Clone(roles), func(name string) bool { return name == deploy.Developer })
	if slices.Contains(developerCommands, command) && slices.Contains(roles, deploy.Developer) {
		role = "the role " + deploy.Developer + ", and one to a Role with the verb wake on the plan"
	} else if len(others) > 0 {
		role = "the role " + others[0]
	}
	ask := ". Ask for a "
	reads := verb == "get" || verb == "list"
	if defaultNamespace && namespace != "" && reads && group == v1beta1.GroupVersion.Group {
		ask = ". The plan may be in another namespace: add -n NAMESPACE. Otherwise, ask for a "
	}
	return instead(fmt.Sprintf("%s cannot %s %s %s", user, verb, resource, where)) + ask + binding + " to " + role
}
