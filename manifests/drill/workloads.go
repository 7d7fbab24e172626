package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// workload is an object that creates pods.
type workload struct {
	at int
	id manifests.ID
	// labels belong to the object, podLabels to its pods.
	labels, podLabels map[string]string
	annotations       map[string]string
	pod               map[string]any
	treatment         treatment
	product           *kinds.Controller
}

// workloadOf returns the workload of an object, or nil if it creates no pods. Custom resources
// with a pod template are also workloads.
func workloadOf(o manifests.Object, at int) *workload {
	id := o.ID()
	where, known := workloads.Path(id.GroupKind())
	if !known {
		where = []string{"spec", "template"}
	}
	template := nested.Map(o.Object, where...)
	pod := nested.Map(template, "spec")
	if !known && len(nested.Maps(pod, "containers")) == 0 {
		return nil
	}
	return &workload{
		at: at, id: id, labels: o.GetLabels(), podLabels: nested.StringMap(template, "metadata", "labels"),
		annotations: nested.StringMap(template, "metadata", "annotations"), pod: pod,
	}
}

func (w *workload) account() manifests.ID {
	return manifests.ID{Kind: "ServiceAccount", Namespace: w.id.Namespace, Name: workloads.ServiceAccount(w.pod)}
}

func (q *quarantine) workloads() {
	for _, w := range q.pods {
		w.product = productOf(w)
		if w.product != nil && w.product.InitializesNodes && q.o.MayInitialize != nil && q.o.OverrideOf(w.id) == nil {
			if !q.o.MayInitialize(q.objects[w.at]) {
				q.refuse(w.at, "could delete the routes of the real cluster, and nodes wait for it",
					"give it ${CLUSTER_NAME} or --configure-cloud-routes=false, or add "+entryFor(w.id, Keep)+
						" with a reason to spec.drill.overrides of the plan")
			}
			w.product = &kinds.Controller{
				Name:  w.product.Name,
				Drill: kinds.RunWithEgress,
				Why:   "nodes wait for it, and it leaves the real cluster alone",
			}
		}
		q.judge(w)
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

func (q *quarantine) judge(w *workload) {
	switch o := q.o.OverrideOf(w.id); {
	case o == nil:
	case o.Action == Keep:
		w.treatment = allowed
		if w.product != nil || q.credentials(w) != "" {
			q.record(w.at, "Allowed", "runs unchanged", o.why())
		}
		return
	default:
		q.neutralize(w, o.Action, byPlan, o.why())
		return
	}
	switch p := w.product; {
	case w.id.Kind == "CronJob":
		w.treatment = stopped
		q.suspend(w, "CronJob", "scheduled jobs do not run in drills")
	case peers(w) != "" && (p == nil || p.Drill != kinds.Stop):
		q.refuse(w.at, "would exchange routes with real routers ("+peers(w)+")", "")
	case p == nil:
		if why := q.credentials(w); why != "" {
			q.refusals = append(q.refusals, Refusal{Object: w.id, Origin: q.objects[w.at].Origin, Why: why, Action: q.stops(w)})
		}
	case p.Drill == kinds.Stop && slices.ContainsFunc(q.o.Restores, p.Handles.Match):
		q.record(w.at, "Data", "runs", "it restores the data")
	case p.Drill == kinds.Stop:
		q.neutralize(w, ScaleToZero, "KnownController", fmt.Sprintf("%s: %s", p.Name, p.Why))
		q.stoppedControllers[p.Name] = p
	case p.Drill == kinds.RemoveCredentials:
		w.treatment = disarmed
		q.record(w.at, "KnownController", "runs without cloud credentials", fmt.Sprintf("%s: %s", p.Name, p.Why))
	default:
		w.treatment = serves
		q.record(w.at, "KnownController", "runs unchanged", fmt.Sprintf("%s: %s", p.Name, p.Why))
	}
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
func (q *quarantine) stops(w *workload) Action {
	_, known := workloads.Path(w.id.GroupKind())
	if known || nested.Map(q.objects[w.at].Object, "spec")["replicas"] != nil {
		return ScaleToZero
	}
	return Omit
}

// neutralize stops a workload in a way that its kind supports.
func (q *quarantine) neutralize(w *workload, action Action, rule, why string) {
	w.treatment = stopped
	if w.product != nil && w.product.Drill == kinds.Stop {
		q.stoppedControllers[w.product.Name] = w.product
	}
	_, known := workloads.Path(w.id.GroupKind())
	switch {
	case action == Omit:
		q.omit(w.at, rule, why)
	case w.id.Group == "batch" || action == Suspend && !known:
		q.suspend(w, rule, why)
	case action == Suspend:
		q.refuse(w.at, "has no spec.suspend, so it does not support action: Suspend in spec.drill.overrides of the plan",
			"use action: ScaleToZero or Omit")
	case known || nested.Map(q.objects[w.at].Object, "spec")["replicas"] != nil:
		q.scaleToZero(w, rule, why)
	case rule == byPlan:
		q.refuse(w.at, "has no spec.replicas, so it does not support action: ScaleToZero in spec.drill.overrides of the plan",
			"use action: Omit, or Suspend if its kind has spec.suspend")
	default:
		q.omit(w.at, rule, why)
	}
}

// byPlan is the rule name for objects that spec.drill.overrides disables.
const byPlan = "Neutralized"

func (q *quarantine) refuse(i int, why, instead string) {
	o := q.objects[i]
	q.refusals = append(q.refusals, Refusal{Object: o.ID(), Origin: o.Origin, Why: why, Instead: instead})
}

// scaleToZero stops a workload. A DaemonSet gets a node selector that matches no node. Pods and
// Jobs are omitted, because the run would wait for them in vain.
func (q *quarantine) scaleToZero(w *workload, rule, why string) {
	switch w.id.Kind {
	case "Pod", "Job":
		q.omit(w.at, rule, why)
	case "DaemonSet":
		q.set(w.at, "nowhere", "spec", "template", "spec", "nodeSelector", keys.LabelDrill)
		q.record(w.at, rule, "runs on no node", why)
	default:
		q.set(w.at, int64(0), "spec", "replicas")
		q.record(w.at, rule, "has 0 replicas", why)
		q.heldDown(w)
	}
}

// suspend sets spec.suspend, which CronJobs and many custom kinds have. A Job is omitted,
// because the run would wait for it forever.
func (q *quarantine) suspend(w *workload, rule, why string) {
	if w.id.Kind == "Job" && w.id.Group == "batch" {
		q.omit(w.at, rule, why)
		return
	}
	if q.set(w.at, true, "spec", "suspend") {
		q.record(w.at, rule, "is suspended", why)
	}
}

// heldDown omits autoscalers that would scale a stopped workload up again.
func (q *quarantine) heldDown(w *workload) {
	for _, i := range q.scalers {
		o := q.objects[i]
		if o.GetNamespace() != w.id.Namespace || nested.String(o.Object, "spec", "scaleTargetRef", "name") != w.id.Name {
			continue
		}
		if kind := cmp.Or(nested.String(o.Object, "spec", "scaleTargetRef", "kind"), "Deployment"); kind == w.id.Kind {
			q.omit(i, "KnownController", fmt.Sprintf("it would scale %s, which is stopped", w.id))
		}
	}
}
