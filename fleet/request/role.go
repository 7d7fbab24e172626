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
	"github.com/refloat-dev/refloat/internal/text"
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
	said := refusal.Error()
	if _, message, ok := strings.Cut(said, " denied request: "); ok && strings.Contains(said, "Policy 'refloat-") {
		return strings.Replace(err.Error(), said, message, 1) // Refloat's policies name the role
	}
	found := deniedByRBAC.FindStringSubmatch(said)
	if found == nil {
		return err.Error()
	}
	d := denial{user: found[1], verb: found[2], resource: found[3], group: found[4], namespace: found[5]}
	where, binding := "in namespace "+d.namespace, "RoleBinding"
	if d.namespace == "" {
		where, binding = "in the whole cluster", "ClusterRoleBinding"
	}
	ask := "Ask"
	if defaultNamespace && d.looksForPlan() {
		ask = "The plan may be in another namespace: add -n NAMESPACE. Otherwise, ask"
	}
	message := strings.Replace(err.Error(), said, fmt.Sprintf("%s cannot %s %s %s", d.user, d.verb, d.resource, where), 1)
	return fmt.Sprintf("%s. %s for a %s to %s", message, ask, binding, d.roleFor(command))
}

// denial is a request that no role of the user allows.
type denial struct{ user, verb, resource, group, namespace string }

// looksForPlan reports whether the request reads objects of Refloat in one namespace.
func (d denial) looksForPlan() bool {
	reads := d.verb == "get" || d.verb == "list"
	return reads && d.namespace != "" && d.group == v1beta1.GroupVersion.Group
}

// roleFor names the least role that allows the request and is meant for the command.
func (d denial) roleFor(command string) string {
	roles := deploy.RolesThatMay(d.verb, d.group, d.resource)
	if slices.Contains(developerCommands, command) && slices.Contains(roles, deploy.Developer) {
		return "the role " + deploy.Developer + ", and one to a Role with the verb wake on the plan"
	}
	if others := text.Without(roles, deploy.Developer); len(others) > 0 {
		return "the role " + others[0]
	}
	return "a role with this right; Refloat has none"
}
