package drill

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// builtInRules are the rules for the standard kinds of Kubernetes. They are code so that no file of a user
// can replace them. The rules for other kinds are data in package kinds.
var builtInRules = map[schema.GroupKind]func(d *draft, i int){
	index.Service:   service,
	index.ConfigMap: monitoringConfig,

	index.NetworkPolicy:                                   networkPolicy,
	index.Ingress:                                         ingress,
	{Group: "extensions", Kind: "Ingress"}:                ingress,
	{Group: "gateway.networking.k8s.io", Kind: "Gateway"}: gateway,
}

// byKind applies the rules of each kind to the remaining objects.
func byKind(d *draft, t *triage) {
	for i, o := range d.objects {
		id := o.ID()
		if d.gone[i] || d.o.Keeps(id) {
			continue
		}
		if by := d.o.OverrideOf(id); by != nil && workloadOf(o, i) == nil {
			overridden(d, i, by)
			continue
		}
		if runSteps(d, i, kinds.SharedSteps(id.GroupKind())...); d.gone[i] {
			continue
		}
		if rule := builtInRules[id.GroupKind()]; rule != nil {
			rule(d, i)
		}
		byProduct(d, t, i)
	}
}

// byProduct applies what the file of a product says about the kind of an object.
func byProduct(d *draft, t *triage, i int) {
	id := d.objects[i].ID()
	known := kinds.Of(id.GroupKind()).Drill
	if exempt := known != nil && (known.AllowCredentials || known.Omit && known.When == nil); !exempt {
		if why := t.armed(i, known == nil); why != "" {
			if d.o.Temporary { // the user has no plan that could have an override
				d.omit(i, "CloudIdentity", "it "+why)
			} else {
				d.refuse(i, why+", and no drill rule covers it", disableOrKeep(id, Omit))
			}
			return
		}
	}
	if known != nil {
		runSteps(d, i, known.Step)
	}
}

// unknownKinds refuses a drill that can reach real systems while it has a custom kind about which nothing is known.
// Its operator could write to them. Each kind is named once.
func unknownKinds(d *draft) {
	if d.o.Temporary || !d.o.OpenEgress && len(d.o.Destinations) == 0 {
		return
	}
	named := map[schema.GroupKind]bool{}
	for _, r := range d.refusals {
		named[r.Object.GroupKind()] = true
	}
	for i, o := range d.objects {
		id := o.ID()
		gk := id.GroupKind()
		if d.gone[i] ||
			named[gk] ||
			d.o.OverrideOf(id) != nil ||
			builtin.Lookup(gk) != nil ||
			workloadOf(o, i) != nil ||
			kinds.KnownInDrills(gk) {
			continue
		}
		named[gk] = true
		d.refuse(i, "has a kind without a drill rule, and spec.drill.egress lets its operator reach real systems",
			fmt.Sprintf("add {group: %s, kind: %s, action: Omit} to spec.drill.overrides of the plan, or use action: Keep and a reason",
				id.Group, id.Kind))
	}
}

// overridden applies an entry of spec.drill.overrides to an object without pods.
func overridden(d *draft, i int, by *Override) {
	o, why := d.objects[i], by.why()
	switch {
	case by.Action == Omit:
		d.omit(i, byPlan, why)
	case by.Action == Suspend && builtin.Lookup(o.GroupKind()) == nil:
		if d.set(i, true, "spec", "suspend") {
			d.record(i, byPlan, "is suspended", why)
		}
		d.rules(i).HealthIgnored = true
	case by.Action == ScaleToZero && nested.Map(o.Object, "spec")["replicas"] != nil:
		d.set(i, int64(0), "spec", "replicas")
		d.record(i, byPlan, "has 0 replicas", why)
	default:
		d.refuse(i, fmt.Sprintf("does not support action: %s in spec.drill.overrides of the plan", by.Action), "use action: Omit")
	}
}
