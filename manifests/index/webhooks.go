package index

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Services returns the references of a webhook configuration or an APIService to the Services that answer for it.
func (it *Item) Services() []map[string]any {
	switch it.ID.GroupKind() {
	case APIService:
		return kinds.Path("service").Maps(it.Spec)
	case MutatingWebhooks, ValidatingWebhooks:
		return kinds.Path("webhooks.clientConfig.service").Maps(it.Raw)
	}
	return nil
}

// Interceptor describes the new objects that a webhook or an admission policy intercepts.
type Interceptor struct {
	// Rules are those for the operation CREATE.
	Rules               []map[string]any
	namespaces, objects labels.Selector // nil if invalid, which selects everything
}

// NewInterceptor combines rules with the namespaceSelector and objectSelector in a map. It returns false if one is invalid.
func NewInterceptor(rules []map[string]any, selectors map[string]any) (in Interceptor, valid bool) {
	for _, rule := range rules {
		if lists(rule, "operations", "CREATE") {
			in.Rules = append(in.Rules, rule)
		}
	}
	if in.namespaces, valid = manifests.ParseSelector(nested.Map(selectors, "namespaceSelector")); valid {
		in.objects, valid = manifests.ParseSelector(nested.Map(selectors, "objectSelector"))
	}
	return in, valid
}

// lists reports whether a list of a rule has the wildcard or one of the values.
func lists(rule map[string]any, key string, values ...string) bool {
	return slices.ContainsFunc(nested.Strings(rule, key), func(v string) bool { return v == "*" || slices.Contains(values, v) })
}

// Covers reports whether a rule names a resource. The version is not checked. With matchPolicy Equivalent, the default,
// all versions of a group match.
func (in Interceptor) Covers(group, resource string, namespaced bool) bool {
	otherScope := "Namespaced"
	if namespaced {
		otherScope = "Cluster"
	}
	return slices.ContainsFunc(in.Rules, func(rule map[string]any) bool {
		return lists(rule, "apiGroups", group) && lists(rule, "resources", "*/*", resource) && rule["scope"] != otherScope
	})
}

// Selects applies the selectors to an object with some labels, like the API server. For a Namespace, pass its own name.
// The namespaceSelector matches all other cluster-scoped objects.
func (x *Index) Selects(in Interceptor, namespace string, own labels.Set) bool {
	if in.objects != nil && !in.objects.Matches(own) {
		return false
	}
	if in.namespaces == nil || in.namespaces.Empty() || namespace == "" {
		return true
	}
	set := labels.Set{"kubernetes.io/metadata.name": namespace}
	if it := x.Find(Namespace, "", namespace); it != nil {
		set = labels.Merge(it.Labels, set)
	}
	return in.namespaces.Matches(set)
}

// Intercepted returns the positions of the items that match, or whose pods do. An item can occur more than once.
func (x *Index) Intercepted(in Interceptor) (positions []int) {
	var covered []schema.GroupKind
	for gk, items := range x.byKind {
		// The API server does not call webhooks for webhook configurations. Otherwise, a broken one could not be deleted.
		if !strings.HasSuffix(gk.Kind, "WebhookConfiguration") && in.Covers(gk.Group, x.Resource(gk), items[0].ID.Namespace != "") {
			covered = append(covered, gk)
		}
	}
	slices.SortFunc(covered, func(a, b schema.GroupKind) int { return strings.Compare(a.String(), b.String()) })
	for _, gk := range covered {
		for _, it := range x.byKind[gk] {
			namespace := it.ID.Namespace
			if gk == Namespace {
				namespace = it.ID.Name
			}
			if x.Selects(in, namespace, it.Labels) {
				positions = append(positions, it.At)
			}
		}
	}
	if in.Covers("", "pods", true) {
		for _, w := range x.Workloads {
			if x.Selects(in, w.ID.Namespace, w.PodLabels) {
				positions = append(positions, w.At)
			}
		}
	}
	return positions
}
