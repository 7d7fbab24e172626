package drill

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
)

// undone is why other policies must not allow outgoing connections. Policies of the network
// plugin are evaluated before NetworkPolicies, and a single policy that allows a connection is
// enough.
const undone = "it would override the drill's own policies"

// keepEgress removes the egress rules that do not pass from the spec of a policy. It reports
// whether it removed any.
func keepEgress(spec map[string]any, pass func(rule map[string]any) bool) bool {
	rules, _ := spec["egress"].([]any)
	var kept []any
	for _, r := range rules {
		if rule, _ := r.(map[string]any); pass(rule) {
			kept = append(kept, r)
		}
	}
	if len(kept) == len(rules) {
		return false
	}
	if spec["egress"] = kept; len(kept) == 0 {
		delete(spec, "egress")
	}
	return true
}

// only reports whether a map has at least one key and no keys other than these.
func only(m map[string]any, keys ...string) bool {
	for key := range m {
		if !slices.Contains(keys, key) {
			return false
		}
	}
	return len(m) > 0
}

// empty reports whether a policy has no rules left. Its kind does not allow that.
func empty(spec map[string]any, sections ...string) bool {
	return !slices.ContainsFunc(sections, func(s string) bool { return spec[s] != nil })
}

// ciliumPolicy handles spec and specs, because a policy can have either.
func ciliumPolicy(q *quarantine, i int) {
	if q.o.OpenEgress {
		return
	}
	o, changed := q.edit(i), false
	all, _ := o["specs"].([]any)
	var kept []any
	for _, s := range all {
		spec, _ := s.(map[string]any)
		went := keepEgress(spec, ciliumInside)
		changed = changed || went
		if !went || !ciliumEmpty(spec) {
			kept = append(kept, s)
		}
	}
	if len(kept) < len(all) {
		if o["specs"] = kept; len(kept) == 0 {
			delete(o, "specs")
		}
	}
	if spec := nested.Map(o, "spec"); keepEgress(spec, ciliumInside) {
		changed = true
		if ciliumEmpty(spec) {
			delete(o, "spec")
		}
	}
	switch {
	case !changed:
	case o["spec"] == nil && o["specs"] == nil:
		q.omit(i, "Egress", "it allows connections outside the cluster: "+undone)
	default:
		q.record(i, "Egress", "allows no connections outside the cluster", undone)
	}
}

func ciliumEmpty(spec map[string]any) bool {
	return empty(spec, "ingress", "ingressDeny", "egress", "egressDeny")
}

// ciliumEntities are the entities inside the cluster.
var ciliumEntities = []string{"cluster", "host", "remote-node", "kube-apiserver", "health", "init", "unmanaged", "ingress", "none"}

// ciliumInside reports whether a rule allows only connections inside the cluster. A rule
// without peers allows all destinations. Unknown fields are treated as outside.
func ciliumInside(rule map[string]any) bool {
	peers := 0
	for key, value := range rule {
		switch key {
		case "toPorts", "icmps", "authentication", "toRequires":
			continue
		case "toEndpoints", "toNodes":
		case "toEntities":
			entities, _ := value.([]any)
			for _, e := range entities {
				if name, _ := e.(string); !slices.Contains(ciliumEntities, strings.ToLower(name)) {
					return false
				}
			}
		default:
			return false
		}
		peers++
	}
	return peers > 0
}

// calicoPolicy sets spec.types if it is missing. Otherwise, a policy without rules would apply
// to incoming connections.
func calicoPolicy(q *quarantine, i int) {
	if q.o.OpenEgress {
		return
	}
	spec := nested.Map(q.edit(i), "spec")
	if !keepEgress(spec, calicoInside) {
		return
	}
	if spec["types"] == nil {
		types := []any{"Egress"}
		if spec["ingress"] != nil {
			types = append(types, "Ingress")
		}
		spec["types"] = types
	}
	q.record(i, "Egress", "allows no connections outside the cluster", undone)
}

// calicoInside reports whether a rule denies connections or only selects pods.
func calicoInside(rule map[string]any) bool {
	if action := strings.ToLower(nested.String(rule, "action")); action == "deny" || action == "log" {
		return true
	}
	to := nested.Map(rule, "destination")
	if api := nested.Map(to, "services"); nested.String(api, "name") == "kubernetes" && nested.String(api, "namespace") == "default" {
		return only(to, "services")
	}
	return only(to, "selector", "namespaceSelector", "serviceAccounts", "ports", "notPorts", "notSelector") &&
		(nested.String(to, "selector") != "" || nested.String(to, "namespaceSelector") != "" || len(nested.Map(to, "serviceAccounts")) > 0)
}

// outsideSet omits objects that only allow connections to external addresses or names: network
// sets that policies select, and policies for DNS names.
func outsideSet(q *quarantine, i int) {
	if !q.o.OpenEgress {
		q.omit(i, "Egress", "it allows addresses outside the cluster: "+undone)
	}
}

// adminPolicy handles cluster-wide policies, which are evaluated before NetworkPolicies.
func adminPolicy(q *quarantine, i int) {
	if q.o.OpenEgress {
		return
	}
	spec := nested.Map(q.edit(i), "spec")
	if !keepEgress(spec, adminInside) {
		return
	}
	if empty(spec, "ingress", "egress") {
		q.omit(i, "Egress", "it allows connections outside the cluster: "+undone)
		return
	}
	q.record(i, "Egress", "allows no connections outside the cluster", undone)
}

// adminInside reports whether a rule denies connections, passes the decision to
// NetworkPolicies, or only selects pods and nodes.
func adminInside(rule map[string]any) bool {
	switch strings.ToLower(nested.String(rule, "action")) {
	case "deny", "drop", "reject", "pass":
		return true
	}
	to, _ := rule["to"].([]any)
	return len(to) > 0 && !slices.ContainsFunc(to, func(p any) bool {
		peer, _ := p.(map[string]any)
		return !only(peer, "namespaces", "pods", "nodes", "podSelector", "namespaceSelector", "nodeSelector", "serviceAccount")
	})
}
