package drill

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

type kindRule func(q *quarantine, i int)

// builtInRules are the rules for the kinds of Kubernetes. Those for other kinds are data in package kinds.
var builtInRules = map[schema.GroupKind]kindRule{
	{Kind: "Service"}:   service,
	{Kind: "Secret"}:    alertmanagerFile,
	{Kind: "ConfigMap"}: configMap,

	{Group: "networking.k8s.io", Kind: "NetworkPolicy"}: networkPolicy,
	{Group: "networking.k8s.io", Kind: "Ingress"}:       ingress,
	{Group: "extensions", Kind: "Ingress"}:              ingress,
}

// procedures are the changes that depend on the content of an object. The file of a product names them.
var procedures = map[string]kindRule{
	"adminPolicy":        adminPolicy,
	"alertmanagerConfig": alertmanagerConfig,
	"application":        application,
	"applicationSet":     applicationSet,
	"build":              build,
	"calicoPolicy":       calicoPolicy,
	"ciliumPolicy":       ciliumPolicy,
	"gateway":            gateway,
	"imageRegistry":      imageRegistry,
	"ingressController":  ingressController,
	"issuer":             issuer,
	"observeOnly":        observeOnly,
	"outsideSet":         outsideSet,
	"postgres":           postgres,
	"secretToCome":       secretToCome,
}

// bringsBack is why GitOps tools do not run in a drill.
const bringsBack = "it would restore what the drill changes"

// byKind applies the rules of each kind to the remaining objects.
func (q *quarantine) byKind() {
	for i, o := range q.objects {
		id := o.ID()
		if q.gone[i] || q.keeps(id) {
			continue
		}
		if by := q.override(id); by != nil && workloadOf(o, i) == nil {
			q.overridden(i, by)
			continue
		}
		q.unannounced(i)
		if q.meshed(i) {
			continue
		}
		if rule := builtInRules[id.GroupKind()]; rule != nil {
			rule(q, i)
		}
		switch known := kinds.Of(id.GroupKind()).Drill; {
		case (known == nil || (known.Set != nil || known.Remove != nil) && !known.AllowCredentials) && q.armed(i) != "":
			q.refuse(i, q.armed(i)+", and no drill rule covers it", disableOrKeep(id, Omit))
		case known != nil:
			q.byProduct(i, known)
		}
	}
}

// byProduct applies what the file of a product says.
func (q *quarantine) byProduct(i int, d *kinds.Drill) {
	if d.Omit {
		q.omit(i, d.Rule, d.Why)
		return
	}
	if q.merge(i, d.Set) {
		q.record(i, d.Rule, cmp.Or(d.Change, "is paused"), d.Why)
	}
	for _, r := range d.Remove {
		for _, field := range r.Fields {
			q.dropField(i, r.Rule, r.Why, field.Fields()...)
		}
	}
	if d.IgnoreHealth {
		q.rules(i).HealthIgnored = true
	}
	if procedure := procedures[d.Procedure]; procedure != nil {
		procedure(q, i)
	} else if d.Procedure != "" {
		q.refuse(i, fmt.Sprintf("has the unknown drill procedure %q", d.Procedure), "correct the file of its product in $"+kinds.Env)
	}
}

// merge sets all values of nested fields below a path, and reports whether this changed the object.
func (q *quarantine) merge(i int, fields map[string]any, path ...string) (changed bool) {
	for name, value := range fields {
		at := append(slices.Clone(path), name)
		if inner, isMap := value.(map[string]any); isMap {
			changed = q.merge(i, inner, at...) || changed
		} else {
			changed = q.set(i, runtime.DeepCopyJSONValue(value), at...) || changed
		}
	}
	return changed
}

// overridden applies an entry of spec.drill.overrides to an object without pods.
func (q *quarantine) overridden(i int, by *Override) {
	o, why := q.objects[i], by.why()
	switch {
	case by.Action == Omit:
		q.omit(i, byPlan, why)
	case by.Action == Suspend && builtin.Lookup(o.ID().GroupKind()) == nil:
		if q.set(i, true, "spec", "suspend") {
			q.record(i, byPlan, "is suspended", why)
		}
		q.rules(i).HealthIgnored = true
	case by.Action == ScaleToZero && nested.Map(o.Object, "spec")["replicas"] != nil:
		q.set(i, int64(0), "spec", "replicas")
		q.record(i, byPlan, "has 0 replicas", why)
	default:
		q.refuse(i, fmt.Sprintf("does not support action: %s in spec.drill.overrides of the plan", by.Action), "use action: Omit")
	}
}

// observeOnly keeps Crossplane from changing a resource, also if a user ends its pause.
func observeOnly(q *quarantine, i int) {
	if q.observes(i) {
		q.set(i, []any{"Observe"}, "spec", "managementPolicies")
	}
}

// observes reports whether the object's kind has spec.managementPolicies. This is only known if
// its definition is in the manifests.
func (q *quarantine) observes(i int) bool {
	by, defined := q.defined[q.objects[i].ID().GroupKind()]
	if !defined {
		return false
	}
	for _, v := range nested.Maps(q.objects[by].Object, "spec", "versions") {
		spec := nested.Map(v, "schema", "openAPIV3Schema", "properties", "spec", "properties", "managementPolicies")
		if nested.String(v, "name") == q.objects[i].GroupVersionKind().Version && spec != nil {
			return true
		}
	}
	return false
}
