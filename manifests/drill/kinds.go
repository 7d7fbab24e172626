package drill

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// builtInRules are the rules for the standard kinds of Kubernetes. They are code so that no file of a user
// can replace them. The rules for other kinds are data in package kinds.
var builtInRules = map[schema.GroupKind]func(q *quarantine, i int){
	{Kind: "Service"}:   service,
	{Kind: "ConfigMap"}: monitoringConfig,

	{Group: "networking.k8s.io", Kind: "NetworkPolicy"}:   networkPolicy,
	{Group: "networking.k8s.io", Kind: "Ingress"}:         ingress,
	{Group: "extensions", Kind: "Ingress"}:                ingress,
	{Group: "gateway.networking.k8s.io", Kind: "Gateway"}: gateway,
}

// byKind applies the rules of each kind to the remaining objects.
func (q *quarantine) byKind() {
	for i, o := range q.objects {
		id := o.ID()
		if q.gone[i] || q.o.Keeps(id) {
			continue
		}
		if by := q.o.OverrideOf(id); by != nil && workloadOf(o, i) == nil {
			q.overridden(i, by)
			continue
		}
		if q.run(i, kinds.SharedSteps(id.GroupKind())...); q.gone[i] {
			continue
		}
		if rule := builtInRules[id.GroupKind()]; rule != nil {
			rule(q, i)
		}
		q.byProduct(i)
	}
}

// byProduct applies what the file of a product says about the kind of an object.
func (q *quarantine) byProduct(i int) {
	id := q.objects[i].ID()
	known := kinds.Of(id.GroupKind()).Drill
	if exempt := known != nil && (known.AllowCredentials || known.Omit && known.When == nil); !exempt {
		if why := q.armed(i, known == nil); why != "" {
			q.refuse(i, why+", and no drill rule covers it", disableOrKeep(id, Omit))
			return
		}
	}
	if known != nil {
		q.run(i, known.Step)
	}
}

// unknownKinds refuses a drill that can reach real systems while it has a custom kind about which nothing is known.
// Its operator could write to them. Each kind is named once.
func (q *quarantine) unknownKinds() {
	if q.o.Temporary || !q.o.OpenEgress && len(q.o.Destinations) == 0 {
		return
	}
	named := map[schema.GroupKind]bool{}
	for _, r := range q.refusals {
		named[r.Object.GroupKind()] = true
	}
	for i, o := range q.objects {
		id := o.ID()
		gk := id.GroupKind()
		if q.gone[i] ||
			named[gk] ||
			q.o.OverrideOf(id) != nil ||
			builtin.Lookup(gk) != nil ||
			workloadOf(o, i) != nil ||
			kinds.KnownInDrills(gk) {
			continue
		}
		named[gk] = true
		q.refuse(i, "has a kind without a drill rule, and spec.drill.egress lets its operator reach real systems",
			fmt.Sprintf("add {group: %s, kind: %s, action: Omit} to spec.drill.overrides of the plan, or use action: Keep and a reason",
				id.Group, id.Kind))
	}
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
