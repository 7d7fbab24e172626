package index

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Workload is a pod template of an item.
type Workload struct {
	*Item
	// Pod is the spec in Template.
	Template, Pod map[string]any
	PodLabels     labels.Set
}

// podLabel is a label of pods in a namespace. Without a key, it stands for all pods there.
type podLabel struct{ namespace, key, value string }

func (x *Index) addWorkloads(it *Item) {
	for _, template := range workload.Templates(it.Unstructured) {
		w := &Workload{it, template, nested.Map(template, "spec"), nested.StringMap(template, "metadata", "labels")}
		x.Workloads = append(x.Workloads, w)
		all := podLabel{namespace: it.ID.Namespace}
		x.byLabel[all] = append(x.byLabel[all], w)
		for key, value := range w.PodLabels {
			l := podLabel{it.ID.Namespace, key, value}
			x.byLabel[l] = append(x.byLabel[l], w)
		}
	}
}

// Selected returns a new list of the workloads in a namespace whose pods match. The labels that the selector requires
// reduce the number of candidates.
func (x *Index) Selected(namespace string, selector labels.Selector, required labels.Set) []*Workload {
	candidates := x.byLabel[podLabel{namespace: namespace}]
	for key, value := range required {
		if with := x.byLabel[podLabel{namespace, key, value}]; len(with) < len(candidates) {
			candidates = with
		}
	}
	return slices.DeleteFunc(slices.Clone(candidates), func(w *Workload) bool { return !selector.Matches(w.PodLabels) })
}

// Backend returns the Service that a reference with a namespace and a name points to, or nil, and a new list of the
// workloads behind it. It excludes Jobs and CronJobs, because they do not run permanently.
func (x *Index) Backend(ref map[string]any) (*Item, []*Workload) {
	service := x.Find(Service, nested.String(ref, "namespace"), nested.String(ref, "name"))
	if service == nil {
		return nil, nil
	}
	required := nested.StringMap(service.Spec, "selector")
	if len(required) == 0 {
		return service, nil
	}
	selected := x.Selected(service.ID.Namespace, labels.ValidatedSetSelector(required), required)
	return service, slices.DeleteFunc(selected, func(w *Workload) bool { return w.ID.Group == "batch" })
}

// Account returns the ServiceAccount that the pods run as.
func (w *Workload) Account() manifests.ID {
	return w.Beside(ServiceAccount, workload.ServiceAccount(w.Pod))
}
