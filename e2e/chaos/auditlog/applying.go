package auditlog

import (
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// gatesFirst checks that the write of the first object of a pair is answered before that of the
// second arrives.
func gatesFirst(h *history) []string {
	var out breaches
	for _, pair := range h.Before {
		done := h.firstWrite(pair[0])
		for _, e := range h.inside {
			if e.Key() == pair[1] {
				out.add(done != nil && !e.Received.Before(&done.Completed), "%s: %s was not there", e, pair[0])
			}
		}
	}
	return out
}

func (h *history) firstWrite(key string) *Event {
	for i, e := range h.inside {
		if e.Key() == key && e.ObjectRef.Subresource == "" {
			return &h.inside[i]
		}
	}
	return nil
}

// appliedOnce checks that each object has only one version after all writes. A repeated write
// without changes does not create a version. If the object has a generation, that is used, because
// other clients write the status.
func appliedOnce(h *history) []string {
	var out breaches
	versions := map[string]map[string]bool{}
	for _, e := range h.inside {
		version := e.version()
		if version == "" {
			continue
		}
		if versions[e.Key()] == nil {
			versions[e.Key()] = map[string]bool{}
		}
		versions[e.Key()][version] = true
		out.add(len(versions[e.Key()]) == 1, "%s changed it again", e)
	}
	return out
}

// version returns the version after a write. It is empty for subresources.
func (e Event) version() string {
	o := e.object()
	switch {
	case e.ObjectRef.Subresource != "":
		return ""
	case o.Generation > 0:
		return fmt.Sprintf("generation %d", o.Generation)
	}
	return o.ResourceVersion
}

// mostOnTheirWay is the maximum number of requests to a cluster that a process can have in flight
// when it is frozen. More requests mean that it continued to work.
const mostOnTheirWay = 4

// late reports whether a write after the end of the run may have been in flight since its process
// was frozen. The API server offers no fence against it. It is harmless, because it creates a paused
// Cluster, requests a token or does not change the object.
func (h *history) late(e Event) bool {
	end := h.ended()
	switch {
	case !h.Frozen || end.IsZero() || !e.after(end):
		return false
	case e.Server != Workload:
		return e.is("clusters") && e.Verb == "create" && e.paused()
	case e.is("serviceaccounts/token"):
		return true
	case e.Verb != "patch" || e.ObjectRef.Subresource != "":
		return false
	}
	var last *Event
	for i := range h.inside {
		if earlier := &h.inside[i]; earlier.before(e) && earlier.Key() == e.Key() && earlier.ObjectRef.Subresource == "" {
			last = earlier
		}
	}
	return last != nil && reflect.DeepEqual(last.content(), e.content())
}

// content returns the object after a write, without status and resourceVersion.
func (e Event) content() map[string]any {
	var o map[string]any
	if json.Unmarshal(e.ResponseObject, &o) != nil {
		return nil
	}
	delete(o, "status")
	if about, ok := o["metadata"].(map[string]any); ok {
		delete(about, "resourceVersion")
	}
	return o
}

// ended returns when the run got its result, or the zero time.
func (h *history) ended() time.Time {
	for _, s := range h.statuses {
		if s.run.Status.FinishedAt != nil {
			return s.Received.Time
		}
	}
	return time.Time{}
}

// recovered returns when the run recorded a complete match, or the zero time.
func (h *history) recovered() time.Time {
	for _, s := range h.statuses {
		if s.run.Status.RecoveredAt != nil {
			return s.Received.Time
		}
	}
	return time.Time{}
}

// verifiedByReads checks that each kind of the workloads was read after the last change and before
// the result of the verification, and that nothing was changed later.
func verifiedByReads(h *history) []string {
	var out breaches
	verdict := h.recovered()
	if verdict.IsZero() {
		return nil
	}
	var last time.Time
	for _, e := range h.inside {
		if e.after(verdict) {
			out.add(h.draining(e) || e.borrowed() || h.late(e), "%s: the cluster had been verified", e)
			continue
		}
		last = e.Received.Time
	}
	read := map[string]bool{}
	for _, e := range h.Events {
		if e.Server == Workload && (e.Verb == "get" || e.Verb == "list") && e.succeeded() && e.after(last) && !e.after(verdict) {
			read[e.ObjectRef.Resource] = true
		}
	}
	for _, key := range h.State {
		resource := resourceOf(key)
		if !read[resource] {
			out.add(false, "no %s were read between the last write and the verdict", resource)
			read[resource] = true
		}
	}
	return out
}

func resourceOf(key string) string {
	for i := range key {
		if key[i] == '/' {
			return key[:i]
		}
	}
	return key
}

func successIsVerified(h *history) []string {
	var out breaches
	for _, s := range h.statuses {
		if s.run.Status.FinishedAt == nil || s.run.Status.Failure != nil {
			continue
		}
		if h.Operation == v1beta1.OperationTeardown {
			out.add(len(h.deletes) > 0 && h.deletes[0].before(s.Event), "%s: the Cluster had not been deleted", s.Event)
			continue
		}
		v, p := s.run.Status.Verification, s.run.Status.Pinned
		complete := v != nil && p != nil && p.Objects > 0 && v.Matched+v.Skipped == p.Objects
		out.add(s.run.Status.RecoveredAt != nil && complete,
			"%s: recovered at %v, verification %+v, pinned %+v", s.Event, s.run.Status.RecoveredAt, v, p)
	}
	return out
}
