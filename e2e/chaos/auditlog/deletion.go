package auditlog

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func preconditionsOf(e Event) *metav1.Preconditions {
	var o metav1.DeleteOptions
	if len(e.RequestObject) == 0 || json.Unmarshal(e.RequestObject, &o) != nil {
		return nil
	}
	return o.Preconditions
}

// deletesAreBound checks every deletion that reached the server, with any result.
func deletesAreBound(h *history) []string {
	var out breaches
	for _, e := range h.Events {
		out.add(e.Verb != "deletecollection", "%s", e)
		if e.Verb != "delete" {
			continue
		}
		p := preconditionsOf(e)
		out.add(p != nil && p.UID != nil && *p.UID != "", "%s names no UID", e)
		out.add(p != nil && p.ResourceVersion != nil && *p.ResourceVersion != "", "%s names no resourceVersion", e)
	}
	return out
}

func oneDelete(h *history) []string {
	var out breaches
	first := map[types.UID]Event{}
	for _, e := range h.deletes {
		uid := h.outgoing(e)
		before, twice := first[uid]
		out.add(!twice, "%s, after %s", e, before)
		first[uid] = e
	}
	return out
}

func stampedFirst(h *history) []string {
	var out breaches
	for _, e := range h.deletes {
		s := h.stampAt(h.outgoing(e), e.Received.Time)
		if s == nil || s.run != h.RunUID {
			out.add(false, "%s: the Cluster did not carry the mark of run %s", e, h.RunUID)
		}
	}
	return out
}

func recordedFirst(h *history) []string {
	var out breaches
	for _, e := range h.deletes {
		out.add(deletionRecorded(h.statusAt(e.Received.Time), h.outgoing(e)), "%s: the run had not recorded it", e)
	}
	return out
}

// deposedNeverDeletes checks that the stamp on the Cluster and the sender of a deletion match the
// process that had the run when the server received it.
func deposedNeverDeletes(h *history) []string {
	var out breaches
	for _, e := range h.deletes {
		if h.fencing(e) {
			continue
		}
		epoch, user := h.epochAt(e.Received.Time)
		out.add(user == e.User.Username, "%s: epoch %d had been taken by %s", e, epoch, user)
		if s := h.stampAt(h.outgoing(e), e.Received.Time); s != nil && s.run == h.RunUID {
			out.add(s.epoch == epoch, "%s: the mark was of epoch %d, the run was in epoch %d", e, s.epoch, epoch)
		}
	}
	return out
}

// fencing reports whether a recorded deletion arrived after a successor had claimed the run, but
// before its fence. The successor decides nothing before the fence, so it finds the deletion in
// progress. The old process was not deposed yet.
func (h *history) fencing(e Event) bool {
	epoch, user := h.epochAt(e.Received.Time)
	mark := h.stampAt(h.outgoing(e), e.Received.Time)
	if user == e.User.Username || mark == nil || mark.run != h.RunUID || mark.epoch != epoch-1 {
		return false
	}
	claimed := false
	for _, s := range h.statuses {
		switch {
		case !s.Received.Time.Before(e.Received.Time):
		case s.run.Status.Epoch == epoch && claimed:
			return false // the successor had already continued
		case s.run.Status.Epoch == epoch:
			if !deletionRecorded(&s.run, h.outgoing(e)) {
				return false
			}
			claimed = true
		case s.run.Status.Epoch == epoch-1 && s.User.Username != e.User.Username:
			return false // the run did not belong to this process before, either
		}
	}
	return claimed
}

func provenFirst(h *history) []string {
	var out breaches
	for _, e := range h.deletes {
		run := h.statusAt(e.Received.Time)
		if run == nil || run.Status.Pinned == nil {
			out.add(false, "%s: nothing was recorded before", e)
			continue
		}
		p, preflight := run.Status.Pinned, phase(run, v1beta1.PhasePreflight)
		out.add(p.Commit != "" && p.RenderDigest != "" && p.ClusterDigest != "" && p.Objects > 0,
			"%s: pinned were commit %q, digests %q and %q, %d objects", e, p.Commit, p.RenderDigest, p.ClusterDigest, p.Objects)
		out.add(preflight != nil && preflight.FinishedAt != nil, "%s: Preflight had not ended", e)
		alive := run.Status.Previous != nil && run.Status.Previous.KubeSystemUID != ""
		out.add(len(run.Status.Blockers) == 0 || !alive || run.Spec.Ignores(v1beta1.OverrideUnrecoverable),
			"%s: the run knew that the cluster cannot be rebuilt: %v", e, run.Status.Blockers)
	}
	return out
}

func nothingDeletedInside(h *history) []string {
	var out breaches
	for _, e := range h.inside {
		out.add(e.Verb != "delete" && e.Verb != "deletecollection" || h.draining(e), "%s", e)
	}
	return out
}
