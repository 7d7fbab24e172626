package auditlog

import (
	"strconv"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// touches returns the writes to Clusters and to workload clusters.
func (h *history) touches() []Event {
	var out []Event
	for _, e := range h.Events {
		if e.Wrote() && (e.Server != Management || e.ObjectRef.Resource == "clusters") {
			out = append(out, e)
		}
	}
	return out
}

func oneRunPerCluster(h *history) []string {
	var out breaches
	for _, e := range h.touches() {
		holder := h.holderAt(h.lockOf(e), e.Received.Time)
		out.add(holder == h.RunUID || holder == "" && h.late(e), "%s: the lock was held by %q, not by run %s", e, holder, h.RunUID)
	}
	return out
}

func onlyThePlans(h *history) []string {
	var out breaches
	for _, e := range h.Events {
		if e.Server != Management || !e.Wrote() {
			continue
		}
		out.add(e.ObjectRef.Namespace == h.Namespace, "%s: outside of namespace %s", e, h.Namespace)
		if e.ObjectRef.Resource != "clusters" {
			continue
		}
		allowed := map[string]bool{}
		if h.Operation != v1beta1.OperationDrill {
			allowed[h.Cluster] = true
		}
		if run := h.statusAt(e.Received.Time); run != nil && run.Status.Target != nil {
			allowed[run.Status.Target.Name] = true
		}
		if h.Operation == v1beta1.OperationDrill {
			delete(allowed, h.Cluster)
			out.add(e.object().UID != h.LiveUID && (e.Verb != "delete" || h.outgoing(e) != h.LiveUID), "%s: that is the live cluster", e)
		}
		out.add(allowed[e.name()], "%s: the run may write to %v", e, allowed)
	}
	return out
}

func liveLeftAlone(h *history) []string {
	var out breaches
	for _, e := range h.Events {
		out.add(e.Server != Live || !e.Wrote() || h.draining(e) || e.borrowed() && h.Operation != v1beta1.OperationDrill, "%s", e)
	}
	return out
}

// draining reports whether the run had recorded the start but not the end of a drain when a write
// arrived.
func (h *history) draining(e Event) bool {
	run := h.statusAt(e.Received.Time)
	if run == nil {
		return false
	}
	inc := run.Status.Target
	if e.Server == Live {
		inc = run.Status.Previous
	}
	if inc == nil || inc != toDelete(run) {
		return false
	}
	deletion := run.Status.Deletion
	return deletion.Drain != nil && deletion.Drain.FinishedAt == nil && deletion.RequestedAt == nil
}

func pinnedFirst(h *history) []string {
	var out breaches
	for _, e := range h.inside {
		run := h.statusAt(e.Received.Time)
		if run == nil || run.Status.Target == nil || run.Status.Target.KubeSystemUID == "" {
			out.add(false, "%s: no identity was pinned", e)
			continue
		}
		t := run.Status.Target
		out.add(h.Identity[t.UID] == t.KubeSystemUID,
			"%s: pinned was kube-system %s, that of the cluster is %s", e, t.KubeSystemUID, h.Identity[t.UID])
	}
	return out
}

func markedWhenCreated(h *history) []string {
	var out breaches
	for _, e := range h.Events {
		if e.Server != Management || !e.Wrote() || e.Verb != "create" || !byCAPI(e.ObjectRef.APIGroup) {
			continue
		}
		o := e.object()
		_, err := strconv.ParseInt(o.Annotations[keys.AnnotationEpoch], 10, 64)
		out.add(o.Annotations[keys.AnnotationRun] == string(h.RunUID) && err == nil && o.Labels[keys.LabelCluster] != "",
			"%s: run %q, epoch %q, cluster %q",
			e, o.Annotations[keys.AnnotationRun], o.Annotations[keys.AnnotationEpoch], o.Labels[keys.LabelCluster])
	}
	return out
}

func createdOnce(h *history) []string {
	var out breaches
	first := map[string]Event{}
	for _, e := range h.Events {
		if e.Server != Management || !e.Wrote() || e.Verb != "create" || e.ObjectRef.Subresource != "" {
			continue
		}
		if !byCAPI(e.ObjectRef.APIGroup) && e.ObjectRef.Resource != "clusterrecords" && e.ObjectRef.Resource != "configmaps" {
			continue
		}
		before, twice := first[e.Key()]
		// When a process is deposed, one of its requests can be in flight, and arrive after the
		// object was cleaned up. Providers ignore it, also a Cluster if it is paused. See strays.
		_, inCharge := h.epochAt(e.Received.Time)
		late := (e.ObjectRef.Resource != "clusters" || e.paused()) && inCharge != "" && e.User.Username != inCharge
		out.add(!twice || late, "%s, after %s", e, before)
		first[e.Key()] = e
	}
	return append(out, h.strays()...)
}

// strays returns objects that a process created after another one had taken over the run. One
// request per process may have been in flight.
func (h *history) strays() []string {
	var out breaches
	made := map[string]Event{}
	for _, e := range h.Events {
		if e.Server != Management || !e.Wrote() || e.Verb != "create" || e.ObjectRef.Subresource != "" || e.ObjectRef.Resource == "events" {
			continue
		}
		if _, inCharge := h.epochAt(e.Received.Time); inCharge == "" || e.User.Username == inCharge {
			continue
		}
		before, more := made[e.User.Username]
		out.add(!more, "%s, although it was deposed, after %s", e, before)
		made[e.User.Username] = e
	}
	return out
}

// nothingAfterTheEnd checks the writes after the one that recorded the result. Requests that may
// have been in flight are accepted.
func nothingAfterTheEnd(h *history) []string {
	var out breaches
	for _, s := range h.statuses {
		if s.run.Status.FinishedAt == nil {
			continue
		}
		late := 0
		for _, e := range h.touches() {
			if s.before(e) && h.late(e) {
				late++
			}
			out.add(!s.before(e) || h.late(e) && late <= mostOnTheirWay,
				"%s: the run had its result since %s", e, s.Received.Format("15:04:05.000000"))
		}
		return out
	}
	return out
}
