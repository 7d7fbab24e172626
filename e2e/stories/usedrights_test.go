//go:build e2e

package stories

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/deploy"
)

// usedRights waits for the end of the other tests, and returns the rights from deploy/ that the
// controller used in them. None of its requests may have been forbidden, unless a test withheld the right.
func usedRights(t *testing.T) map[string]bool {
	t.Helper()
	t.Parallel()
	unfinished.Wait()
	events := readAudit(t, filepath.Join(box.dir, "management"))
	rights := rightsOf(t)
	used := map[string]bool{}
	requests := 0
	for _, e := range events {
		account, ours := accountOf(e)
		if !ours {
			continue
		}
		requests++
		withheld := account == deploy.Destroyer && e.Verb == "list" && e.ObjectRef.APIGroup == withheldGroup
		if e.ResponseStatus.Code == http.StatusForbidden && !withheld {
			t.Errorf("%s may not %s %s", account, e.Verb, e.RequestURI)
		}
		for _, r := range rights {
			if r.covers(account, e) {
				used[r.String()] = true
			}
		}
	}
	if requests == 0 {
		t.Fatal("the audit log of the management plane has no request of the controller")
	}
	return used
}

func TestNoRightIsMissing(t *testing.T) { usedRights(t) }

// accountOf returns the account of Refloat that sent a request.
func accountOf(e auditEvent) (string, bool) {
	const prefix = "system:serviceaccount:" + deploy.Namespace + ":"
	name, ours := strings.CutPrefix(e.User.Username, prefix)
	if ours && e.As.Username != "" {
		name, ours = strings.CutPrefix(e.As.Username, prefix)
	}
	return name, ours
}

// right is one verb for one kind, or for every kind of a group.
type right struct {
	account, verb, group, resource string
}

func (r right) String() string {
	kind := r.resource
	if r.group != "" {
		kind += "." + r.group
	}
	return fmt.Sprintf("%s: %s %s", r.account, r.verb, kind)
}

// covers reports whether a request of an account needed the right. A request with impersonation
// also needs the right to impersonate.
func (r right) covers(account string, e auditEvent) bool {
	if r.verb == "impersonate" {
		return e.As.Username != ""
	}
	if r.account != account {
		return false
	}
	resource := e.ObjectRef.Resource
	if sub := e.ObjectRef.Subresource; sub != "" {
		resource += "/" + sub
	}
	return r.verb == e.Verb && (r.group == e.ObjectRef.APIGroup || r.group == "*") && (r.resource == resource || r.resource == "*" && e.ObjectRef.Subresource == "")
}

// rightsOf returns the rights of the accounts from deploy/. The names of an account's roles start
// with that of the account.
func rightsOf(t *testing.T) []right {
	t.Helper()
	objects, err := deploy.Access()
	if err != nil {
		t.Fatal(err)
	}
	var rights []right
	for _, o := range objects {
		if kind := o.GetKind(); kind != "Role" && kind != "ClusterRole" {
			continue
		}
		account := strings.Join(strings.SplitN(o.GetName(), "-", 3)[:2], "-")
		if !slices.Contains([]string{deploy.Controller, deploy.Planner, deploy.Applier, deploy.Destroyer, deploy.Scheduler}, account) {
			continue // it is for users
		}
		for _, rule := range rulesOf(t, o) {
			for _, verb := range rule.Verbs {
				for _, group := range rule.APIGroups {
					for _, resource := range rule.Resources {
						rights = append(rights, right{account, verb, group, resource})
					}
				}
			}
		}
	}
	return rights
}

func rulesOf(t *testing.T, o *unstructured.Unstructured) []rbacv1.PolicyRule {
	t.Helper()
	role := &rbacv1.ClusterRole{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, role); err != nil {
		t.Fatal(err)
	}
	return role.Rules
}

// withheldGroup has the kind of TestMissingRight. An evaluation that has checked its rights
// just before that test adds the kind, or revokes the right, still tries to list it.
const withheldGroup = "vmware.infrastructure.cluster.x-k8s.io"
