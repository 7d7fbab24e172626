package order

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// maxInterceptions limits the edges that webhooks add to a graph. Objects above the limit are
// applied without these edges, and rejected requests are retried.
const maxInterceptions = 1 << 20

// interceptor describes the objects that a webhook intercepts.
type interceptor struct {
	rules             []map[string]any
	namespaces, items labels.Selector // nil selects everything
}

// interceptions makes objects wait for the webhooks that change or can reject them. settle
// later drops the edges of objects that the webhook itself needs.
func (b *builder) interceptions(workloads []workload) {
	configurations := append(slices.Clone(b.byKind[mutatingKind]), b.byKind[validatingKind]...)
	if len(configurations) == 0 {
		return
	}
	m := newMatcher(b.set, workloads)
	budget := maxInterceptions
	b.intercepted = map[int][]int{}
	for _, c := range configurations {
		seen := map[int]bool{}
		for _, w := range nested.Maps(b.items[c].Unstructured.Object, "webhooks") {
			in, ok := readWebhook(w, b.items[c].id.GroupKind() == mutatingKind)
			if !ok {
				continue
			}
			matched := m.matches(in)
			if onlyCustom(b.items[c]) {
				b.intercepted[c] = append(b.intercepted[c], matched...)
			}
			for _, i := range matched {
				if seen[i] || budget == 0 || !b.canWait(i, c, in) {
					continue
				}
				seen[i] = true
				budget--
				b.prefer(i, c, Ready, interception, "webhook")
			}
		}
	}
	if budget == 0 {
		b.warn("webhooks match more than %d objects; the others do not wait for them", maxInterceptions)
	}
}

// canWait reports whether an item can wait for a webhook of configuration c. If an operator injects
// the CA, the webhook needs objects that no field refers to, such as the pods of that operator, and an
// edge could cause a deadlock. Then only the custom resources of groups that the webhook names wait.
// Without the edge, they would be applied before the webhook can set defaults or reject them.
func (b *builder) canWait(i, c int, in interceptor) bool {
	injector := kinds.CAInjector(b.items[c].Unstructured.GetAnnotations())
	if injector == nil || injector.CAGroup == "" {
		return true
	}
	gk := b.items[i].id.GroupKind()
	named := slices.ContainsFunc(in.rules, func(r map[string]any) bool { return slices.Contains(nested.Strings(r, "apiGroups"), gk.Group) })
	if !named || builtin.Lookup(gk) != nil {
		return false
	}
	return gk.Group != injector.CAGroup || !b.issued(b.items[c], injector.CAGroup)
}

// issued reports whether the CA of a webhook configuration comes from an object of a group, such as a
// Certificate, or from a Secret that an object creates. The webhook of cert-manager itself creates its own.
func (b *builder) issued(configuration item, group string) bool {
	for _, need := range kinds.Of(configuration.id.GroupKind()).Needs {
		for _, id := range need.IDs(configuration.Unstructured.Object, "") {
			if _, made := b.products.Maker(id); made || id.Group == group {
				return true
			}
		}
	}
	return false
}

// readWebhook returns false for a webhook that cannot affect new objects: one that only
// validates and has the failure policy Ignore, or one that does not intercept CREATE.
func readWebhook(w map[string]any, mutating bool) (interceptor, bool) {
	if !mutating && nested.String(w, "failurePolicy") == "Ignore" {
		return interceptor{}, false
	}
	in := interceptor{}
	for _, r := range nested.Maps(w, "rules") {
		if operations := nested.Strings(r, "operations"); slices.Contains(operations, "CREATE") || slices.Contains(operations, "*") {
			in.rules = append(in.rules, r)
		}
	}
	var ok bool
	if in.namespaces, ok = selectorAt(w, "namespaceSelector"); !ok {
		return in, false
	}
	in.items, ok = selectorAt(w, "objectSelector")
	return in, ok && len(in.rules) > 0
}

// selectorAt returns nil if the selector is missing or selects everything.
func selectorAt(w map[string]any, key string) (labels.Selector, bool) {
	raw, _ := w[key].(map[string]any)
	if len(raw) == 0 {
		return nil, true
	}
	return manifests.ParseSelector(raw)
}

func sees(rule map[string]any, gvk schema.GroupVersionKind, resource string, namespaced bool) bool {
	has := func(key string, values ...string) bool {
		return slices.ContainsFunc(nested.Strings(rule, key), func(v string) bool { return slices.Contains(values, v) })
	}
	if !has("apiGroups", "*", gvk.Group) || !has("resources", "*", "*/*", resource) {
		return false
	}
	// The version is not checked. With matchPolicy Equivalent, the default, all versions of a
	// group match. A rule for only another version is rare, and waiting for it is harmless.
	switch nested.String(rule, "scope") {
	case "Cluster":
		return !namespaced
	case "Namespaced":
		return namespaced
	}
	return true
}

// matcher finds the items that a webhook intercepts. A workload also matches if its pods do.
type matcher struct {
	set       *set
	kinds     []schema.GroupKind
	workloads []workload
}

var podGVK = schema.GroupVersionKind{Version: "v1", Kind: "Pod"}

func newMatcher(s *set, workloads []workload) *matcher {
	m := &matcher{set: s, workloads: workloads}
	for gk := range s.byKind {
		// The API server does not call webhooks for webhook configurations. Otherwise, a broken
		// one could not be deleted.
		if !strings.HasSuffix(gk.Kind, "WebhookConfiguration") {
			m.kinds = append(m.kinds, gk)
		}
	}
	slices.SortFunc(m.kinds, func(a, b schema.GroupKind) int { return strings.Compare(a.String(), b.String()) })
	return m
}

// matches returns the matching items. An item can occur more than once.
func (m *matcher) matches(in interceptor) []int {
	var out []int
	inNamespace := m.namespaceFilter(in.namespaces)
	for _, gk := range m.kinds {
		items := m.set.byKind[gk]
		first := m.set.items[items[0]]
		if !seen(in.rules, first.gvk, m.set.resource(gk), first.id.Namespace != "") {
			continue
		}
		for _, i := range items {
			if it := m.set.items[i]; inNamespace(it) && (in.items == nil || in.items.Matches(labels.Set(it.labels))) {
				out = append(out, i)
			}
		}
	}
	if !seen(in.rules, podGVK, "pods", true) {
		return out
	}
	for _, w := range m.workloads {
		if inNamespace(m.set.items[w.index]) && (in.items == nil || in.items.Matches(labels.Set(w.labels))) {
			out = append(out, w.index)
		}
	}
	return out
}

func seen(rules []map[string]any, gvk schema.GroupVersionKind, resource string, namespaced bool) bool {
	return slices.ContainsFunc(rules, func(r map[string]any) bool { return sees(r, gvk, resource, namespaced) })
}

// namespaceFilter applies a namespaceSelector like the API server: to the labels of the
// object's namespace, or of the object itself if it is a Namespace. Other cluster-scoped
// objects always match.
func (m *matcher) namespaceFilter(selector labels.Selector) func(item) bool {
	known := map[string]bool{}
	return func(it item) bool {
		name := it.id.Namespace
		if it.id.GroupKind() == namespaceKind {
			name = it.id.Name
		}
		if selector == nil || name == "" {
			return true
		}
		match, ok := known[name]
		if !ok {
			set := labels.Set{"kubernetes.io/metadata.name": name}
			if i := m.set.find(namespaceKind, "", name); i >= 0 {
				set = labels.Merge(labels.Set(m.set.items[i].labels), set)
			}
			match = selector.Matches(set)
			known[name] = match
		}
		return match
	}
}
