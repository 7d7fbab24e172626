package order

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// uninitialized is the taint of a node until its cloud controller manager has seen it.
const uninitialized = "node.cloudprovider.kubernetes.io/uninitialized"

// enablesNodes reports whether a workload may be the pod network or the cloud controller manager. These run on the network of
// nodes that are not usable yet. So do agents for metrics, logs and storage, but those mount other directories of the node.
func enablesNodes(w *index.Workload) bool {
	if !nested.Bool(w.Pod, "hostNetwork") || w.ID.Group != "apps" {
		return false
	}
	isAgent := len(hostPaths.Strings(w.Pod)) > 0 && !installsNetwork(w)
	return tolerates(w, uninitialized) || !isAgent && (tolerates(w, corev1.TaintNodeNotReady) || tolerates(w, ""))
}

const hostPaths kinds.Path = "volumes.hostPath.path"

// installsNetwork reports whether a workload writes a network plugin to its nodes, or is a known one.
func installsNetwork(w *index.Workload) bool {
	isKnown := func(c *kinds.Controller) bool { return c.PodNetwork && c.RunsIn(w.Unstructured) }
	hasPlugins := func(dir string) bool { return strings.Contains(dir, "/cni") }
	return slices.ContainsFunc(hostPaths.Strings(w.Pod), hasPlugins) || slices.ContainsFunc(kinds.Controllers(), isKnown)
}

// tolerates reports whether the pods name a taint that keeps them from being scheduled. The empty key stands for all.
func tolerates(w *index.Workload, key string) bool {
	return slices.ContainsFunc(nested.Maps(w.Pod, "tolerations"), func(t map[string]any) bool {
		return nested.String(t, "key") == key && t["effect"] != string(corev1.TaintEffectNoExecute)
	})
}

// needs reports whether the pods of a workload start only after those of one that enables nodes.
func needs(w, enabler *index.Workload) bool {
	runsEarly := tolerates(enabler, uninitialized) && (tolerates(w, uninitialized) || tolerates(w, ""))
	return !nested.Bool(w.Pod, "hostNetwork") && !runsEarly
}

// nodesFirst applies what makes nodes usable before all other pods. Weaker edges, such as those of webhooks, give way to that.
func nodesFirst(s *set, g *draft, declared *declaredOrder) {
	for _, first := range s.forNodes {
		for _, w := range s.Workloads {
			if needs(w, first) && declared.whyBefore(w.At, first.At) == "" {
				g.prefer(w.At, first.At, Applied, network, "makes nodes usable")
			}
		}
	}
}

// lateNetwork finds a declared order in which all pod networks, or all cloud controller managers, wait for other pods. That is
// only a warning, because the cluster may come with its own.
func (o *declaredOrder) lateNetwork(out [][]int) {
	awaitedBy := func(first *index.Workload) int {
		return slices.IndexFunc(o.Workloads, func(w *index.Workload) bool {
			return needs(w, first) && startsPods(w.Item) && o.whyBefore(w.At, first.At) != "" && o.graph.awaits(first.At, w.At, out)
		})
	}
	// Many agents tolerate all taints. They may come first, but that is too little for a finding.
	likely := slices.DeleteFunc(slices.Clone(o.forNodes), func(w *index.Workload) bool {
		return !installsNetwork(w) && !tolerates(w, uninitialized) && !tolerates(w, corev1.TaintNodeNotReady)
	})
	for _, alike := range text.Group(likely, func(w *index.Workload) bool { return tolerates(w, uninitialized) }) {
		if slices.ContainsFunc(alike, func(w *index.Workload) bool { return awaitedBy(w) < 0 }) {
			continue
		}
		first, w := alike[0], o.Workloads[awaitedBy(alike[0])]
		p := manifests.Warningf("%s can never become ready if nodes need %s, because %s", w.Where(), first.Where(), o.whyBefore(w.At, first.At))
		p.Object, p.Missing, p.Severity = w.ID, first.ID, manifests.Warning
		o.graph.deadlocks = append(o.graph.deadlocks, p)
	}
}
