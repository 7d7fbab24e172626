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
		if q.gone[i] || q.keeps(id) {
			continue
		}
		if by := q.override(id); by != nil && workloadOf(o, i) == nil {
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
