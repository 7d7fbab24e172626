package order

import (
	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
)

// label is a label in a namespace. It is the key of labelIndex.
type label struct{ namespace, key, value string }

// labelIndex finds workloads by the labels of their pods.
type labelIndex struct {
	set         *set
	workloads   []workload
	byLabel     map[label][]int // indexes into workloads
	byNamespace map[string][]int
}

func newLabelIndex(s *set, workloads []workload) *labelIndex {
	x := &labelIndex{set: s, workloads: workloads, byLabel: map[label][]int{}, byNamespace: map[string][]int{}}
	for n, w := range workloads {
		namespace := s.items[w.index].id.Namespace
		x.byNamespace[namespace] = append(x.byNamespace[namespace], n)
		for k, v := range w.labels {
			l := label{namespace: namespace, key: k, value: v}
			x.byLabel[l] = append(x.byLabel[l], n)
		}
	}
	return x
}

// matching returns the items in a namespace whose pods match. The required labels reduce the
// number of candidates.
func (x *labelIndex) matching(namespace string, selector labels.Selector, required map[string]string) []int {
	candidates := x.byNamespace[namespace]
	for k, v := range required {
		if with := x.byLabel[label{namespace: namespace, key: k, value: v}]; len(with) < len(candidates) {
			candidates = with
		}
	}
	var out []int
	for _, n := range candidates {
		if w := x.workloads[n]; selector.Matches(labels.Set(w.labels)) {
			out = append(out, w.index)
		}
	}
	return out
}

// behind returns the workloads behind a Service of the set. It excludes Jobs and CronJobs,
// because they do not run permanently.
func (x *labelIndex) behind(service int) []int {
	it := x.set.items[service]
	raw := nested.Map(it.Unstructured.Object, "spec", "selector")
	required := labels.Set{}
	for k, v := range raw {
		text, _ := v.(string)
		required[k] = text
	}
	if len(required) == 0 {
		return nil
	}
	var out []int
	for _, i := range x.matching(it.id.Namespace, required.AsSelectorPreValidated(), required) {
		if x.set.items[i].id.Group != "batch" {
			out = append(out, i)
		}
	}
	return out
}
