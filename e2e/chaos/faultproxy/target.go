package faultproxy

import (
	"net/http"
	"net/url"
	"strings"
)

// Target is the object of a request, from its path.
type Target struct {
	Group, Resource, Namespace, Name, Subresource string
}

// String returns group/resource/name/subresource.
func (t Target) String() string {
	var parts []string
	for _, p := range []string{t.Resource, t.Name, t.Subresource} {
		if p != "" {
			parts = append(parts, p)
		}
	}
	return strings.Join(parts, "/")
}

// TargetOf parses a path of the Kubernetes API. Other paths have no resource.
func TargetOf(path string) Target {
	parts := strings.Split(strings.Trim(path, "/"), "/")
	var t Target
	switch {
	case len(parts) >= 3 && parts[0] == "api":
		parts = parts[2:]
	case len(parts) >= 4 && parts[0] == "apis":
		t.Group, parts = parts[1], parts[3:]
	default:
		return Target{}
	}
	// status and finalize are the only subresources of a namespace. Everything else after its name
	// is a resource.
	if len(parts) >= 3 && parts[0] == "namespaces" && parts[2] != "status" && parts[2] != "finalize" {
		t.Namespace, parts = parts[1], parts[2:]
	}
	t.Resource = parts[0]
	if len(parts) > 1 {
		t.Name = parts[1]
	}
	if len(parts) > 2 {
		t.Subresource = strings.Join(parts[2:], "/")
	}
	return t
}

// Counts reports whether a request is a write that gets a number. Some writes do not: Events are
// sent in no fixed order, dry runs and access reviews change nothing, and a leader renews its Lease
// periodically.
func Counts(method string, u *url.URL) bool {
	switch method {
	case http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete:
	default:
		return false
	}
	t := TargetOf(u.Path)
	switch {
	case t.Resource == "" || t.Resource == "events" || u.Query().Get("dryRun") != "":
		return false
	case t.Group == "authentication.k8s.io" || t.Group == "authorization.k8s.io":
		return false
	}
	return t.Resource != "leases" || !strings.HasSuffix(t.Name, LeaderLease)
}

// LeaderLease is the name of the controller's leader Lease, and the end of that of a shard.
const LeaderLease = "controller.refloat.dev"

// isWatch reports whether a request is a watch.
func isWatch(r *http.Request) bool {
	if r.Method != http.MethodGet {
		return false
	}
	watch := r.URL.Query().Get("watch")
	return watch != "" && watch != "false" && watch != "0"
}
