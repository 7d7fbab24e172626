package drill

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// backends removes webhooks and APIServices whose backend is stopped, because they would block
// all writes. It also removes webhooks outside of the cluster. Network policies do not block
// these, because the API server calls them.
func (q *quarantine) backends() {
	dead, away := q.deadServices(), q.outsideServices()
	for i, o := range q.objects {
		id := o.ID()
		if q.gone[i] || q.o.Keeps(id) {
			continue
		}
		switch id.GroupKind() {
		case schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "ValidatingWebhookConfiguration"},
			schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "MutatingWebhookConfiguration"}:
			q.webhooks(i, dead, away)
		case schema.GroupKind{Group: "apiregistration.k8s.io", Kind: "APIService"}:
			service := serviceAt(o.Object, "spec", "service")
			if by := dead[service]; by != "" {
				q.omit(i, "Webhook", by+" is its backend and is stopped")
			} else if away[service] {
				q.omit(i, "Webhook", service.String()+" is its backend and is outside the cluster")
			}
		case definitionKind:
			q.conversion(i, dead, away)
		}
	}
}

// conversion disables the conversion webhook of a custom kind if its backend is stopped or
// outside of the cluster.
func (q *quarantine) conversion(i int, dead map[manifests.ID]string, away map[manifests.ID]bool) {
	client := nested.Map(q.objects[i].Object, "spec", "conversion", "webhook", "clientConfig")
	service := serviceAt(client, "service")
	why := ""
	switch {
	case nested.String(client, "url") != "" || away[service]:
		why = "its webhook is outside the cluster"
	case dead[service] != "":
		why = dead[service] + " serves its webhook and is stopped"
	default:
		return
	}
	q.set(i, map[string]any{"strategy": "None"}, "spec", "conversion")
	q.record(i, "Webhook", "has no conversion webhook", why)
}

// webhooks removes such webhooks from a webhook configuration.
func (q *quarantine) webhooks(i int, dead map[manifests.ID]string, away map[manifests.ID]bool) {
	var kept []any
	var why []string
	all, _ := q.objects[i].Object["webhooks"].([]any)
	for _, entry := range all {
		hook, _ := entry.(map[string]any)
		service := serviceAt(hook, "clientConfig", "service")
		switch by := dead[service]; {
		case nested.String(hook, "clientConfig", "url") != "" || away[service]:
			why = append(why, nested.String(hook, "name")+" is outside the cluster")
		case by != "":
			why = append(why, fmt.Sprintf("%s needs %s, which is stopped", nested.String(hook, "name"), by))
		default:
			kept = append(kept, entry)
		}
	}
	switch {
	case len(why) == 0:
	case len(kept) == 0:
		q.omit(i, "Webhook", strings.Join(why, "; "))
	default:
		q.set(i, kept, "webhooks")
		q.record(i, "Webhook", fmt.Sprintf("loses %d of %d webhooks", len(why), len(all)), strings.Join(why, "; "))
	}
}

// outsideServices returns the Services that point to a name or address instead of pods.
func (q *quarantine) outsideServices() map[manifests.ID]bool {
	written := map[manifests.ID]bool{}
	for i, o := range q.objects {
		switch id := o.ID(); {
		case q.gone[i]:
		case id.GroupKind() == schema.GroupKind{Kind: "Endpoints"}:
			written[manifests.ID{Kind: "Service", Namespace: id.Namespace, Name: id.Name}] = true
		case id.GroupKind() == schema.GroupKind{Group: "discovery.k8s.io", Kind: "EndpointSlice"}:
			written[manifests.ID{Kind: "Service", Namespace: id.Namespace, Name: o.GetLabels()["kubernetes.io/service-name"]}] = true
		}
	}
	away := map[manifests.ID]bool{}
	for _, o := range q.objects {
		id := o.ID()
		if id.GroupKind() != (schema.GroupKind{Kind: "Service"}) || q.o.Keeps(id) {
			continue
		}
		externalName := nested.String(o.Object, "spec", "type") == "ExternalName"
		away[id] = externalName || written[id] && len(nested.StringMap(o.Object, "spec", "selector")) == 0
	}
	return away
}

func serviceAt(m map[string]any, path ...string) manifests.ID {
	ref := nested.Map(m, path...)
	return manifests.ID{Kind: "Service", Namespace: nested.String(ref, "namespace"), Name: nested.String(ref, "name")}
}

// deadServices returns the Services whose pods all belong to stopped workloads. The value is
// one of these workloads.
func (q *quarantine) deadServices() map[manifests.ID]string {
	dead := map[manifests.ID]string{}
	for _, o := range q.objects {
		id := o.ID()
		selector := nested.StringMap(o.Object, "spec", "selector")
		if id.Kind != "Service" || id.Group != "" || len(selector) == 0 {
			continue
		}
		by, alive := "", false
		for _, w := range q.inNamespace[id.Namespace] {
			switch {
			case w.id.Kind == "CronJob" || w.id.Kind == "Job" || !labels.ValidatedSetSelector(selector).Matches(labels.Set(w.podLabels)):
			case w.treatment == stopped:
				by = w.id.String()
			default:
				alive = true
			}
		}
		if by != "" && !alive {
			dead[id] = by
		}
	}
	return dead
}

// unanswered handles the objects of stopped controllers. It omits objects whose kind the
// controller would define. It ignores the health of the others.
func (q *quarantine) unanswered() {
	names := slices.Sorted(maps.Keys(q.stoppedControllers))
	// made has the controller that would create the CRD of a kind from another object, as Crossplane does.
	made := map[schema.GroupKind]string{}
	for _, o := range q.objects {
		for _, kind := range kinds.DefinedBy(o.Unstructured) {
			for _, name := range names {
				if q.stoppedControllers[name].Handles.Match(o.ID().GroupKind()) {
					made[kind.GroupKind] = name
				}
			}
		}
	}
	for i, o := range q.objects {
		gk := o.ID().GroupKind()
		// No override keeps it, because the rules of the drill would not reach the objects that it creates.
		if kinds.Of(gk).Restore != nil && !q.gone[i] {
			q.omit(i, "Data", "it would create objects that the drill cannot make harmless")
			q.warnings = append(q.warnings, fmt.Sprintf("the drill does not test the data of %s; "+
				"let the run restore it, with spec.data in the plan", o.ID()))
		}
		if q.gone[i] || q.o.Keeps(o.ID()) {
			continue
		}
		if name := made[gk]; name != "" {
			q.omit(i, "KnownController", name+" defines its kind and is stopped")
			continue
		}
		for _, name := range names {
			q.unansweredBy(i, gk, name)
		}
	}
}

func (q *quarantine) unansweredBy(i int, gk schema.GroupKind, name string) {
	_, defined := q.defined[gk]
	switch {
	case !q.stoppedControllers[name].Handles.Match(gk) || q.gone[i]:
	case !defined:
		q.omit(i, "KnownController", name+" defines its kind and is stopped")
	default:
		if r := q.objects[i].Rules; r == nil || !r.HealthIgnored {
			q.rules(i).HealthIgnored = true
			q.record(i, "KnownController", "is not checked for health", "its controller is stopped: "+name)
		}
	}
}

// unitsOf removes omitted objects from the units and makes each unit wait for the guards.
func (q *quarantine) unitsOf(units []manifests.Unit, guarded bool) []manifests.Unit {
	gone := func(id manifests.ID) bool {
		i, known := q.index[id]
		return known && q.gone[i]
	}
	out := slices.Clone(units)
	for n := range out {
		if gone(out[n].Definition) {
			out[n].Definition = manifests.ID{}
		}
		out[n].Ready.Objects = slices.DeleteFunc(slices.Clone(out[n].Ready.Objects), gone)
		if guarded && len(out[n].After) == 0 { // other units wait indirectly
			out[n].After = []manifests.Dependency{{Unit: UnitName, Reason: "the guards of a drill go before all objects"}}
		}
	}
	if guarded {
		out = append([]manifests.Unit{{Name: UnitName}}, out...)
	}
	return out
}

// dependsOn is the annotation that lists the dependencies of an object.
const dependsOn = "config.kubernetes.io/depends-on"

// unreferenced removes omitted objects from these annotations.
func (q *quarantine) unreferenced() {
	gone := map[string]bool{}
	for i := range q.gone {
		id := q.objects[i].ID()
		gone[strings.Join([]string{id.Group, "namespaces", id.Namespace, id.Kind, id.Name}, "/")] = true
		gone[strings.Join([]string{id.Group, id.Kind, id.Name}, "/")] = true
	}
	for i, o := range q.objects {
		text, found := o.GetAnnotations()[dependsOn]
		if !found || q.gone[i] || len(gone) == 0 {
			continue
		}
		refs := strings.Split(text, ",")
		kept := slices.DeleteFunc(slices.Clone(refs), func(ref string) bool { return gone[strings.TrimSpace(ref)] })
		switch {
		case len(kept) == len(refs):
			continue
		case len(kept) == 0:
			q.drop(i, "metadata", "annotations", dependsOn)
		default:
			q.annotate(i, dependsOn, strings.Join(kept, ","))
		}
		q.record(i, "Order", "waits for fewer objects", "the others are omitted")
	}
}
