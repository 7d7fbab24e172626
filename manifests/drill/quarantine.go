package drill

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Apply returns the objects for a drill. It does not modify the given objects. The error is a
// *RefusedError.
func Apply(objects []manifests.Object, units []manifests.Unit, o Options) (*Result, error) {
	q := newQuarantine(objects, o)
	q.workloads()
	q.bootstrapSecrets()
	if len(q.refusals) > 0 {
		return nil, &RefusedError{Refusals: q.refusals}
	}
	q.accounts()
	q.byKind()
	q.unknownKinds()
	if len(q.refusals) > 0 {
		return nil, &RefusedError{Refusals: q.refusals}
	}
	q.unused()
	q.routes()
	q.storage()
	q.backends()
	q.unanswered()
	q.withoutNodePools()
	q.withoutStorageClasses()
	q.withoutRestores()
	q.withoutFlux(units)
	guards := q.guards()
	return q.result(q.unitsOf(units, len(guards) > 0), append(guards, q.egress()...)), nil
}

// treatment is what happens to a workload in the drill. With the zero value, it runs unchanged.
type treatment int

const (
	// allowed: runs unchanged, because the plan keeps it.
	allowed treatment = iota + 1
	// serves: runs unchanged, because the cluster needs it.
	serves
	// disarmed: runs without credentials.
	disarmed
	// stopped: has no pods.
	stopped
)

// quarantine is the state of one call of Apply.
type quarantine struct {
	o       Options
	objects []manifests.Object
	// copied objects can be modified.
	copied map[int]bool
	index  map[manifests.ID]int
	// gone objects are omitted from the drill.
	gone     map[int]bool
	pods     []*workload
	changes  map[int][]Change
	refusals []Refusal
	warnings []string
	// stoppedControllers contains the products with a stopped controller.
	stoppedControllers map[string]*kinds.Controller
	// defined contains the custom kinds and the index of their CustomResourceDefinition.
	defined map[schema.GroupKind]int
	// inNamespace contains the workloads of each namespace.
	inNamespace map[string][]*workload
	// scalers are objects that change the replicas of a workload.
	scalers []int
	// classes are IngressClasses and GatewayClasses.
	classes []int
}

func newQuarantine(objects []manifests.Object, o Options) *quarantine {
	q := &quarantine{
		o: o, objects: slices.Clone(objects), copied: map[int]bool{}, gone: map[int]bool{}, index: map[manifests.ID]int{},
		changes:            map[int][]Change{},
		stoppedControllers: map[string]*kinds.Controller{},
		defined:            map[schema.GroupKind]int{},
		inNamespace:        map[string][]*workload{},
	}
	for i, obj := range q.objects {
		q.index[obj.ID()] = i
		if obj.ID().GroupKind() == definitionKind {
			definedKind := schema.GroupKind{
				Group: nested.String(obj.Object, "spec", "group"),
				Kind:  nested.String(obj.Object, "spec", "names", "kind"),
			}
			q.defined[definedKind] = i
		}
		if kind := obj.GetKind(); kind == "HorizontalPodAutoscaler" || kind == "ScaledObject" {
			q.scalers = append(q.scalers, i)
		} else if kind == "IngressClass" || kind == "GatewayClass" {
			q.classes = append(q.classes, i)
		}
		if w := workloadOf(obj, i); w != nil {
			q.pods = append(q.pods, w)
			q.inNamespace[w.id.Namespace] = append(q.inNamespace[w.id.Namespace], w)
		}
	}
	return q
}

var definitionKind = schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}

// unused warns about patterns in the plan that match no object. They can be typos, so that
// something runs that should be stopped.
func (q *quarantine) unused() {
	for i, entry := range q.o.Overrides {
		found := slices.ContainsFunc(q.objects, func(o manifests.Object) bool { return entry.Matches(o.ID()) }) ||
			slices.ContainsFunc(slices.Collect(maps.Keys(q.o.BootstrapSecrets)), entry.Matches) || slices.ContainsFunc(q.o.Elsewhere, entry.Matches)
		if !found {
			q.warnings = append(q.warnings, fmt.Sprintf("spec.drill.overrides[%d] of the plan matches no object", i))
		}
	}
}

// edit returns a copy of the object that can be modified.
func (q *quarantine) edit(i int) map[string]any {
	if !q.copied[i] {
		q.objects[i].Unstructured = q.objects[i].DeepCopy()
		q.copied[i] = true
	}
	return q.objects[i].Object
}

func (q *quarantine) record(i int, rule, change, why string) {
	o := q.objects[i]
	q.changes[i] = append(q.changes[i], Change{Object: o.ID(), Origin: o.Origin.String(), Rule: rule, Change: change, Why: why})
}

func (q *quarantine) omit(i int, rule, why string) {
	if !q.gone[i] {
		q.gone[i] = true
		q.record(i, rule, "is omitted", why)
	}
}

// set sets a field and reports whether this changed the object. It does nothing if a parent
// field is not a map. The API server reports such an object.
func (q *quarantine) set(i int, value any, path ...string) bool {
	was, found, err := unstructured.NestedFieldNoCopy(q.objects[i].Object, path...)
	if err != nil || found && reflect.DeepEqual(was, value) {
		return false
	}
	at := q.edit(i)
	for _, field := range path[:len(path)-1] {
		if at[field] == nil { // also if the field is null
			at[field] = map[string]any{}
		}
		next, ok := at[field].(map[string]any)
		if !ok {
			return false
		}
		at = next
	}
	at[path[len(path)-1]] = value
	return true
}

// drop removes a field and reports whether it existed.
func (q *quarantine) drop(i int, path ...string) bool {
	_, found, err := unstructured.NestedFieldNoCopy(q.objects[i].Object, path...)
	if err != nil || !found {
		return false
	}
	unstructured.RemoveNestedField(q.edit(i), path...)
	return true
}

func (q *quarantine) annotate(i int, key, value string) {
	q.set(i, value, "metadata", "annotations", key)
}

// rules returns rules that can be modified.
func (q *quarantine) rules(i int) *manifests.Rules {
	q.objects[i].Rules = new(q.objects[i].EffectiveRules())
	return q.objects[i].Rules
}

func (q *quarantine) result(units []manifests.Unit, extra []manifests.Object) *Result {
	r := &Result{Units: units, Warnings: q.warnings}
	q.unreferenced()
	for i, o := range q.objects {
		if !q.gone[i] {
			r.Objects = append(r.Objects, o)
		}
		r.Changes = append(r.Changes, q.changes[i]...)
	}
	for _, o := range extra {
		r.Objects = append(r.Objects, o)
		r.Changes = append(r.Changes, Change{Object: o.ID(), Rule: "Guard", Change: "is added", Why: purpose(o)})
	}
	slices.SortStableFunc(r.Objects, func(a, b manifests.Object) int {
		return cmp.Or(a.ID().Compare(b.ID()), cmp.Compare(a.GetAPIVersion(), b.GetAPIVersion()))
	})
	return r
}
