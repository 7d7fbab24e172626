package auditlog

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Takeover has the additional data of a failover. Case.Cluster is active before it and is replaced
// by another one.
type Takeover struct {
	// Record is the name of the ClusterRecord with the active plan.
	Record           string
	FromPlan, ToPlan string
	// To is the cluster that takes over.
	To string
	// FoundEpoch is the epoch of the record before the run.
	FoundEpoch int64
	// Stopped is when a deleted cluster stopped responding, by the UID of its Cluster.
	Stopped map[types.UID]time.Time
	// Users is the ConfigMap that the switch applies.
	Users string
	// Calls that the receiver of the hooks got, in order.
	Calls []Call
}

// Call is one call of a hook, as received.
type Call struct {
	Hook, Key string
	Raw       []byte
	Message   struct {
		Kind     string
		RunUID   types.UID
		Epoch    int64
		From, To struct {
			Cluster string
			UID     types.UID
		}
	}
	Received time.Time
}

// record is the record of the active plan after one write.
type record struct {
	Event
	holder, pending string
	pendingRun      types.UID
	done            string
	epoch           int64
}

// records returns the changes of the active role in order. Other writes to the record, such as its lock, do not count.
func (h *history) records() []record {
	var out []record
	var last v1beta1.ActiveRole
	for _, e := range h.Events {
		if h.Takeover == nil || e.Server != Management || !e.Wrote() || !e.is("clusterrecords") || e.name() != h.Takeover.Record {
			continue
		}
		now := ptr.Deref(e.record().Active, v1beta1.ActiveRole{})
		asFound := len(out) == 0 && now.Epoch == h.Takeover.FoundEpoch && now.Pending.Plan == "" && now.Plan != h.Takeover.ToPlan
		if !asFound && !equality.Semantic.DeepEqual(now, last) {
			out = append(out, record{
				Event: e, holder: now.Plan, pending: now.Pending.Plan, pendingRun: now.Pending.Run.UID, done: now.Run, epoch: now.Epoch,
			})
		}
		last = now
	}
	return out
}

// recordIsLawful checks that the run increases the epoch of the record once, before it deletes
// anything of the old cluster, and changes the active plan once.
func recordIsLawful(h *history) []string {
	var out breaches
	t := h.Takeover
	if t == nil {
		return nil
	}
	began, ended := false, false
	for _, r := range h.records() {
		out.add(r.holder == t.FromPlan || r.holder == t.ToPlan, "%s: plan %q is active", r.Event, r.holder)
		out.add(r.epoch == t.FoundEpoch+1, "%s: epoch %d, it was %d before the run", r.Event, r.epoch, t.FoundEpoch)
		open := r.holder == t.FromPlan && r.pending == t.ToPlan && r.pendingRun == h.RunUID
		run := h.statusAt(r.Received.Time)
		failed := run != nil && run.Status.Failure != nil
		switch {
		case !began:
			out.add(open, "%s: it begins with plan %q serving and %q pending for run %q", r.Event, r.holder, r.pending, r.pendingRun)
			began = true
		case !ended && open && failed: // it records how far it got, for the run that completes or undoes it
		case !ended:
			out.add(r.holder == t.ToPlan && r.pending == "" && r.done == h.Run,
				"%s: then plan %q is active, %q pending, ended by run %q", r.Event, r.holder, r.pending, r.done)
			ended = true
		default:
			out.add(false, "%s: the transition had ended", r.Event)
		}
	}
	for _, e := range h.deletes {
		records := h.records()
		out.add(len(records) > 0 && records[0].before(e), "%s: the record did not say before that another plan takes over", e)
	}
	return out
}

// oneServes checks that the old cluster is gone, according to the provider, before anything is
// written to the new one and before anything sends users there.
func oneServes(h *history) []string {
	var out breaches
	if h.Takeover == nil {
		return nil
	}
	stopped := h.Takeover.Stopped[h.LiveUID]
	for _, s := range h.sendings() {
		out.add(!stopped.IsZero() && stopped.Before(s.at), "%s: Cluster %s was still there", s.what, h.Cluster)
		run := h.statusAt(s.at)
		fenced := run != nil && run.Status.Failover != nil && run.Status.Failover.Fence == v1beta1.FenceDone
		ready := fenced && run.Status.RecoveredAt != nil
		out.add(ready, "%s: the run had not recorded that the old side is fenced and the new one verified", s.what)
	}
	for _, e := range h.inside {
		out.add(!stopped.IsZero() && stopped.Before(e.Received.Time),
			"%s: written into the new cluster while Cluster %s was still there", e, h.Cluster)
	}
	return append(out, h.ledRight()...)
}

// ledRight checks that only the process that has the run sends users to a cluster, and that the old
// cluster is not marked as active.
func (h *history) ledRight() []string {
	var out breaches
	led := map[string]bool{} // by the user of the process
	for _, e := range h.Events {
		switch {
		case e.Server != Management || !e.Wrote():
		case h.leadsUsers(e):
			// A late request is accepted until the successor has sent users to a cluster itself.
			_, inCharge := h.epochAt(e.Received.Time)
			out.add(e.User.Username == inCharge || !led[inCharge], "%s: the run had been taken over by %s, which led users since", e, inCharge)
			led[e.User.Username] = true
		case e.is("clusters") && e.object().UID == h.LiveUID:
			out.add(e.object().Annotations[keys.AnnotationActive] != "true", "%s: the old cluster is marked as active", e)
		}
	}
	return out
}

// leadsUsers reports whether a request applies the directory of the switch.
func (h *history) leadsUsers(e Event) bool {
	return e.is("configmaps") && e.name() == h.Takeover.Users
}

// sending is anything that sends users to the new cluster.
type sending struct {
	what string
	at   time.Time
}

func (h *history) sendings() []sending {
	var out []sending
	for _, c := range h.Takeover.Calls {
		out = append(out, sending{"call of hook " + c.Hook + " at " + c.Received.Format("15:04:05.000000"), c.Received})
	}
	for _, r := range h.records() {
		if r.holder == h.Takeover.ToPlan {
			out = append(out, sending{r.String(), r.Received.Time})
		}
	}
	for _, e := range h.Events {
		marked := e.is("clusters") && e.object().UID != h.LiveUID && e.object().Annotations[keys.AnnotationActive] == "true"
		if e.Server == Management && e.Wrote() && (marked || h.leadsUsers(e)) {
			out = append(out, sending{e.String(), e.Received.Time})
		}
	}
	return out
}

// hooksActOnce checks that all calls of a hook have the same message and key, that the run recorded
// the call before, and that it still waits for an answer.
func hooksActOnce(h *history) []string {
	var out breaches
	if h.Takeover == nil {
		return nil
	}
	first, keys, stray := map[string]Call{}, map[string]string{}, false
	for _, c := range h.Takeover.Calls {
		at := c.Received.Format("15:04:05.000000")
		out.add(c.Key != "" && (keys[c.Key] == "" || keys[c.Key] == c.Hook),
			"hook %s at %s: key %q is that of hook %s", c.Hook, at, c.Key, keys[c.Key])
		keys[c.Key] = c.Hook
		was, before := first[c.Hook]
		out.add(!before || was.Key == c.Key && string(was.Raw) == string(c.Raw),
			"hook %s at %s: it got another message before (key %s, then %s)", c.Hook, at, was.Key, c.Key)
		if !before {
			first[c.Hook] = c
		}
		m := c.Message
		thisSwitch := m.Kind == "Switch" && m.RunUID == h.RunUID && m.Epoch == h.Takeover.FoundEpoch+1
		out.add(thisSwitch && m.From.UID == h.LiveUID && m.To.Cluster == h.Takeover.To,
			"hook %s at %s: %s of run %s at epoch %d, from %s to %s", c.Hook, at, m.Kind, m.RunUID, m.Epoch, m.From.Cluster, m.To.Cluster)
		if !h.waitsFor("switch-"+c.Hook, c.Received) && h.Frozen && before && !stray {
			stray = true // sent before the process was frozen; the receiver knows the key
			continue
		}
		out.add(h.waitsFor("switch-"+c.Hook, c.Received), "hook %s at %s: the run did not wait for its answer", c.Hook, at)
	}
	return out
}

// waitsFor reports whether the run had recorded the call of a hook without an answer.
func (h *history) waitsFor(name string, at time.Time) bool {
	run := h.statusAt(at)
	if run == nil || run.Status.Failover == nil || run.Status.FinishedAt != nil {
		return false
	}
	return slices.ContainsFunc(run.Status.Calls, func(c v1beta1.CallRecord) bool { return c.Name == name && c.Outcome == "" })
}

// failoverIsDefinite compares the result with the record. After a success, the new plan must be
// active. After a failure, the record must name the active plan, and its cluster must exist.
func failoverIsDefinite(h *history) []string {
	var out breaches
	t := h.Takeover
	if t == nil {
		return nil
	}
	for _, s := range h.statuses {
		if s.run.Status.FinishedAt == nil {
			continue
		}
		var last record
		for _, r := range h.records() {
			if r.before(s.Event) {
				last = r
			}
		}
		f := s.run.Status.Failover
		if s.run.Status.Failure == nil {
			committed := f != nil && f.ActiveEpoch == last.epoch && recovery.Entered(&s.run, v1beta1.PhaseCommit) != nil
			out.add(last.holder == t.ToPlan && last.pending == "" && committed,
				"%s: the run succeeded, and the record has %q as active at epoch %d, pending %q",
				s.Event, last.holder, last.epoch, last.pending)
			continue
		}
		gone := !t.Stopped[h.LiveUID].IsZero() && t.Stopped[h.LiveUID].Before(s.Received.Time)
		out.add(!gone || last.pending == t.ToPlan && last.pendingRun == h.RunUID,
			"%s: the run failed after Cluster %s was deleted, and the record has %q as active, pending %q",
			s.Event, h.Cluster, last.holder, last.pending)
		out.add(last.holder != t.ToPlan || last.pending != "", "%s: the run failed, and the record has plan %s as active", s.Event, t.ToPlan)
	}
	return out
}
