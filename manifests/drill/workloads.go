package drill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// workload is an object that creates pods.
type workload struct {
	at int
	id manifests.ID
	// labels belong to the object, podLabels to its pods.
	labels, podLabels labels.Set
	annotations       labels.Set
	pod               map[string]any
	treatment         treatment
	product           *kinds.Controller
}

// workloadOf returns the workload of an object, or nil if it creates no pods. Custom resources
// with a pod template are also workloads.
func workloadOf(o manifests.Object, at int) *workload {
	where, known := workloads.Path(o.GroupKind())
	if !known {
		where = []string{"spec", "template"}
	}
	template := nested.Map(o.Object, where...)
	if !known && len(nested.Maps(template, "spec", "containers")) == 0 {
		return nil
	}
	return newWorkload(o, at, template)
}

// newWorkload returns the workload for a pod template of an object.
func newWorkload(o manifests.Object, at int, template map[string]any) *workload {
	return &workload{
		at: at, id: o.ID(), labels: o.GetLabels(), podLabels: nested.StringMap(template, "metadata", "labels"),
		annotations: nested.StringMap(template, "metadata", "annotations"), pod: nested.Map(template, "spec"),
	}
}

func (w *workload) account() manifests.ID {
	return manifests.NewID(index.ServiceAccount, w.id.Namespace, workloads.ServiceAccount(w.pod))
}

// triage decides how each workload runs in the drill, and knows afterwards which are stopped.
type triage struct {
	*draft
	access *cloudAccess
	pods   []*workload
	// inNamespace contains the workloads of each namespace.
	inNamespace map[string][]*workload
	// scalers are objects that change the replicas of a workload.
	scalers []int
	// stoppedControllers contains the products with a stopped controller.
	stoppedControllers map[string]*kinds.Controller
}

func newTriage(d *draft) *triage {
	t := &triage{
		draft: d, access: newCloudAccess(d),
		inNamespace: map[string][]*workload{}, stoppedControllers: map[string]*kinds.Controller{},
	}
	for i, o := range d.objects {
		if kind := o.GetKind(); kind == "HorizontalPodAutoscaler" || kind == "ScaledObject" {
			t.scalers = append(t.scalers, i)
		}
		if w := workloadOf(o, i); w != nil {
			t.pods = append(t.pods, w)
			t.inNamespace[w.id.Namespace] = append(t.inNamespace[w.id.Namespace], w)
		}
	}
	return t
}

func (t *triage) workloads() {
	for _, w := range t.pods {
		w.product = productOf(w)
		if w.product != nil && w.product.InitializesNodes && t.o.MayInitialize != nil && t.o.OverrideOf(w.id) == nil {
			if !t.o.MayInitialize(t.objects[w.at]) {
				t.refuse(w.at, "could delete the routes of the real cluster, and nodes wait for it",
					"give it ${CLUSTER_NAME} or --configure-cloud-routes=false, or add "+entryFor(w.id, Keep)+
						" with a reason to spec.drill.overrides of the plan")
			}
			w.product = &kinds.Controller{
				Name:  w.product.Name,
				Drill: kinds.RunWithEgress,
				Why:   "nodes wait for it, and it leaves the real cluster alone",
			}
		}
		t.judge(w)
	}
}

// productOf returns the known controller that a workload runs; nil if there is none.
func productOf(w *workload) *kinds.Controller {
	containers := workloads.Containers(w.pod)
	for _, c := range kinds.Controllers() {
		if c.Drill != "" && (c.HasLabels(w.labels) || c.HasLabels(w.podLabels) || slices.ContainsFunc(containers, c.HasContainer)) {
			return c
		}
	}
	return nil
}

func (t *triage) judge(w *workload) {
	switch o := t.o.OverrideOf(w.id); {
	case o == nil:
	case o.Action == Keep:
		w.treatment = allowed
		if w.product != nil || t.access.credentials(w) != "" {
			t.record(w.at, "Allowed", "runs unchanged", o.why())
		}
		return
	default:
		t.neutralize(w, o.Action, byPlan, o.why())
		return
	}
	switch p := w.product; {
	case w.id.Kind == "CronJob":
		w.treatment = stopped
		t.suspend(w, "CronJob", "scheduled jobs do not run in drills")
	case peers(w) != "" && (p == nil || p.Drill != kinds.Stop):
		t.refuse(w.at, "would exchange routes with real routers ("+peers(w)+")", "")
	case p == nil:
		why := t.access.credentials(w)
		if network := otherNetwork(w); why == "" && network != "" && !t.o.Temporary {
			why = "runs on " + network + ", where no NetworkPolicy applies"
		}
		if why != "" {
			t.refusals = append(t.refusals, Uncovered(w.id, t.objects[w.at].Origin, why, t.stops(w)))
		}
	case p.Drill == kinds.Stop && slices.ContainsFunc(t.o.Restores, p.Handles.Match):
		t.record(w.at, "Data", "runs", "it restores the data")
	case p.Drill == kinds.Stop:
		t.neutralize(w, ScaleToZero, "KnownController", p.Name+": "+p.Why)
	case p.Drill == kinds.RemoveCredentials:
		w.treatment = disarmed
		t.record(w.at, "KnownController", "runs without cloud credentials", p.Name+": "+p.Why)
	default:
		w.treatment = serves
		t.record(w.at, "KnownController", "runs unchanged", p.Name+": "+p.Why)
	}
}

// otherNetwork describes a network besides that of pods which a workload uses for an unknown purpose; empty if there is none.
func otherNetwork(w *workload) string {
	for _, key := range kinds.Collect(func(p *kinds.Product) []string { return p.NetworkAnnotations }) {
		if w.annotations[key] != "" {
			return "the network of its annotation " + key
		}
	}
	known := slices.ContainsFunc(kinds.Controllers(), func(c *kinds.Controller) bool {
		return c.UsesNodeNetwork && slices.ContainsFunc(workloads.Containers(w.pod), c.HasContainer)
	})
	if nested.Bool(w.pod, "hostNetwork") && !known {
		return "the network of its nodes"
	}
	return ""
}

// peers returns the first flag of a workload that names real routers, or an empty string.
func peers(w *workload) string {
	peering := kinds.Collect(func(p *kinds.Product) []string { return p.PeeringFlags })
	for _, c := range workloads.Containers(w.pod) {
		for _, arg := range kinds.CommandLine(c) {
			if name, _, _ := strings.Cut(arg, "="); slices.Contains(peering, name) {
				return name
			}
		}
	}
	return ""
}

// stops returns the action that stops a workload of this kind.
func (t *triage) stops(w *workload) Action {
	_, known := workloads.Path(w.id.GroupKind())
	if known || nested.Map(t.objects[w.at].Object, "spec")["replicas"] != nil {
		return ScaleToZero
	}
	return Omit
}

// neutralize stops a workload in a way that its kind supports.
func (t *triage) neutralize(w *workload, action Action, rule, why string) {
	w.treatment = stopped
	if w.product != nil && w.product.Drill == kinds.Stop {
		t.stoppedControllers[w.product.Name] = w.product
	}
	_, known := workloads.Path(w.id.GroupKind())
	switch {
	case action == Omit:
		t.omit(w.at, rule, why)
	case w.id.Group == "batch" || action == Suspend && !known:
		t.suspend(w, rule, why)
	case action == Suspend:
		t.refuse(w.at, "has no spec.suspend, so it does not support action: Suspend in spec.drill.overrides of the plan",
			"use action: ScaleToZero or Omit")
	case t.stops(w) == ScaleToZero:
		t.scaleToZero(w, rule, why)
	case rule == byPlan:
		t.refuse(w.at, "has no spec.replicas, so it does not support action: ScaleToZero in spec.drill.overrides of the plan",
			"use action: Omit, or Suspend if its kind has spec.suspend")
	default:
		t.omit(w.at, rule, why)
	}
}

// byPlan is the rule name for objects that spec.drill.overrides disables.
const byPlan = "Neutralized"

// scaleToZero stops a workload. A DaemonSet gets a node selector that matches no node. Pods and
// Jobs are omitted, because the run would wait for them in vain.
func (t *triage) scaleToZero(w *workload, rule, why string) {
	switch w.id.Kind {
	case "Pod", "Job":
		t.omit(w.at, rule, why)
	case "DaemonSet":
		t.set(w.at, "nowhere", "spec", "template", "spec", "nodeSelector", keys.LabelDrill)
		t.record(w.at, rule, "runs on no node", why)
	default:
		t.set(w.at, int64(0), "spec", "replicas")
		t.record(w.at, rule, "has 0 replicas", why)
		t.heldDown(w)
	}
}

// suspend sets spec.suspend, which CronJobs and many custom kinds have. A Job is omitted,
// because the run would wait for it forever.
func (t *triage) suspend(w *workload, rule, why string) {
	if w.id.Kind == "Job" && w.id.Group == "batch" {
		t.omit(w.at, rule, why)
		return
	}
	if t.set(w.at, true, "spec", "suspend") {
		t.record(w.at, rule, "is suspended", why)
	}
}

// heldDown omits autoscalers that would scale a stopped workload up again.
func (t *triage) heldDown(w *workload) {
	for _, i := range t.scalers {
		o := t.objects[i]
		if o.GetNamespace() != w.id.Namespace || nested.String(o.Object, "spec", "scaleTargetRef", "name") != w.id.Name {
			continue
		}
		if kind := cmp.Or(nested.String(o.Object, "spec", "scaleTargetRef", "kind"), "Deployment"); kind == w.id.Kind {
			t.omit(i, "KnownController", fmt.Sprintf("it would scale %s, which is stopped", w.id))
		}
	}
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

// disarm removes credentials from the environment of a workload's containers.
func (t *triage) disarm(w *workload) {
	for _, c := range workloads.Containers(t.editPod(w)) {
		all, _ := c["env"].([]any)
		kept := slices.DeleteFunc(slices.Clone(all), func(e any) bool {
			entry, _ := e.(map[string]any)
			return isCredentialName(nested.String(entry, "name"))
		})
		if len(kept) < len(all) {
			c["env"] = kept
		}
	}
}

// accounts removes cloud identities from ServiceAccounts, unless a workload that the plan
// allows or the cluster needs uses them. This includes unused ServiceAccounts, because an
// operator can assign them to new pods.
func (t *triage) accounts() {
	needed := map[manifests.ID]bool{}
	for _, w := range t.pods {
		if w.treatment == disarmed {
			t.disarm(w)
		}
		if w.treatment == allowed || w.treatment == serves {
			needed[w.account()] = true
		}
	}
	for i, o := range t.objects {
		id := o.ID()
		if id.GroupKind() != index.ServiceAccount || needed[id] || t.o.Keeps(id) {
			continue
		}
		for _, key := range identities {
			if t.drop(i, "metadata", "annotations", key) || t.drop(i, "metadata", "labels", key) {
				t.record(i, "CloudIdentity", "loses "+key, "no workload in the drill needs it")
			}
		}
	}
}

// armed returns why a drill must not have a custom resource from which an operator can create pods:
// they would have credentials or real data. It returns an empty string if they have neither, or if
// the operator is stopped. An object of a kind without a drill rule must not have access to a store either.
func (t *triage) armed(i int, unknown bool) string {
	o := t.objects[i]
	gk := o.GroupKind()
	if builtin.Lookup(gk) != nil || workloadOf(o, i) != nil {
		return ""
	}
	for _, p := range t.stoppedControllers {
		if p.Handles.Match(gk) {
			return ""
		}
	}
	if name := armedIn(o.Object); name != "" {
		return "has cloud credentials in " + name + " for its pods"
	}
	if field := storeOf(nested.Map(o.Object, "spec")); unknown && field != "" {
		return "could write to the store in " + field + " with its credentials"
	}
	for _, template := range workloads.Templates(o.Unstructured) {
		w := newWorkload(o, i, template)
		if why := t.access.credentials(w); why != "" {
			return why
		}
		for _, v := range nested.Maps(w.pod, "volumes") {
			if kind := inPod(v); kind != "" {
				return "mounts real data in volume " + nested.String(v, "name") + " (" + kind + ")"
			}
		}
	}
	return ""
}

// deadServices returns the Services whose pods all belong to stopped workloads. The value is
// one of these workloads.
func (t *triage) deadServices() map[manifests.ID]string {
	dead := map[manifests.ID]string{}
	for _, o := range t.objects {
		id := o.ID()
		selector := nested.StringMap(o.Object, "spec", "selector")
		if id.GroupKind() != index.Service || len(selector) == 0 {
			continue
		}
		by, alive := "", false
		for _, w := range t.inNamespace[id.Namespace] {
			switch {
			case w.id.Kind == "CronJob" || w.id.Kind == "Job" || !labels.ValidatedSetSelector(selector).Matches(w.podLabels):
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
func (t *triage) unanswered() {
	names := slices.Sorted(maps.Keys(t.stoppedControllers))
	// made has the controller that would create the CRD of a kind from another object, as Crossplane does.
	made := map[schema.GroupKind]string{}
	for _, o := range t.objects {
		for _, kind := range kinds.DefinedBy(o.Unstructured) {
			for _, name := range names {
				if t.stoppedControllers[name].Handles.Match(o.GroupKind()) {
					made[kind.Kind] = name
				}
			}
		}
	}
	for i, o := range t.objects {
		gk := o.GroupKind()
		// No override keeps it, because the rules of the drill would not reach the objects that it creates.
		if kinds.Of(gk).Restore != nil && !t.gone[i] {
			t.omit(i, "Data", "it would create objects that the drill cannot make harmless")
			t.warnings = append(t.warnings, fmt.Sprintf("the drill does not test the data of %s; "+
				"let the run restore it, with spec.data in the plan", o.ID()))
		}
		if t.gone[i] || t.o.Keeps(o.ID()) {
			continue
		}
		if name := made[gk]; name != "" {
			t.omit(i, "KnownController", name+" defines its kind and is stopped")
			continue
		}
		for _, name := range names {
			t.unansweredBy(i, gk, name)
		}
	}
}

func (t *triage) unansweredBy(i int, gk schema.GroupKind, name string) {
	switch {
	case !t.stoppedControllers[name].Handles.Match(gk) || t.gone[i]:
	case !t.given.HasCRD(gk):
		t.omit(i, "KnownController", name+" defines its kind and is stopped")
	case !t.objects[i].EffectiveRules().HealthIgnored:
		t.rules(i).HealthIgnored = true
		t.record(i, "KnownController", "is not checked for health", "its controller is stopped: "+name)
	}
}
