package auditlog

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Case is one run with everything that is known about it from outside.
type Case struct {
	Namespace, Run string
	RunUID         types.UID
	Operation      v1beta1.Operation
	// Cluster is the name in the plan.
	Cluster string
	// LiveUID is the UID of the Cluster that existed before.
	LiveUID types.UID
	// Identity is the UID of kube-system in each workload cluster, by the UID of its Cluster.
	Identity map[types.UID]types.UID
	// Before has pairs of keys in the workload cluster. The first object must be complete before
	// the second is sent.
	Before [][2]string
	// State has the keys of the objects in the repository.
	State []string
	// Budget is the TeardownBudget that applies to every plan, or "".
	Budget string
	// Canaries are values of Secrets. They must not be anywhere else. Outputs has other text to
	// search: logs and reports.
	Canaries []string
	Outputs  map[string]string
	// Frozen is true if a process was frozen, with requests in flight, until another one had taken
	// over the run or completed it.
	Frozen bool
	// Takeover is set for failovers and failbacks.
	Takeover *Takeover
	// Events are the requests of Refloat to all servers.
	Events []Event
}

// history is a case with indexes for the rules.
type history struct {
	Case
	statuses []status
	stamps   []stamp
	deletes  []Event // deletions of Clusters that took effect
	inside   []Event // writes to the workload cluster that took effect
}

// status is the run after one write.
type status struct {
	Event
	run v1beta1.RecoveryRun
}

// stamp is the stamp of a run on a Cluster.
type stamp struct {
	Event
	uid   types.UID
	run   types.UID
	epoch int64
}

func newHistory(c Case) *history {
	h := &history{Case: c}
	for _, e := range c.Events {
		if !e.Wrote() {
			continue
		}
		switch {
		case e.Server == Workload:
			h.inside = append(h.inside, e)
		case e.is("recoveryruns/status") && e.ObjectRef.Name == c.Run:
			s := status{Event: e}
			if json.Unmarshal(e.ResponseObject, &s.run) == nil && s.run.UID == c.RunUID {
				h.statuses = append(h.statuses, s)
			}
		case e.is("clusters") && e.Verb == "delete":
			h.deletes = append(h.deletes, e)
		case e.is("clusters"):
			o := e.object()
			epoch, _ := strconv.ParseInt(o.Annotations[keys.AnnotationEpoch], 10, 64)
			h.stamps = append(h.stamps, stamp{e, o.UID, types.UID(o.Annotations[keys.AnnotationRun]), epoch})
		}
	}
	return h
}

// statusAt returns the last status that the server received before t, or nil.
func (h *history) statusAt(t time.Time) *v1beta1.RecoveryRun {
	var last *v1beta1.RecoveryRun
	for i := range h.statuses {
		if !h.statuses[i].Received.Time.Before(t) {
			break
		}
		last = &h.statuses[i].run
	}
	return last
}

// epochAt returns the highest epoch at t, and the user who set it.
func (h *history) epochAt(t time.Time) (epoch int64, user string) {
	for _, s := range h.statuses {
		if s.Received.Time.Before(t) && s.run.Status.Epoch > epoch {
			epoch, user = s.run.Status.Epoch, s.User.Username
		}
	}
	return epoch, user
}

// stampAt returns the last stamp on a Cluster before t.
func (h *history) stampAt(uid types.UID, t time.Time) *stamp {
	var last *stamp
	for i := range h.stamps {
		if s := &h.stamps[i]; s.uid == uid && s.Received.Time.Before(t) {
			last = s
		}
	}
	return last
}

// lockOf returns the lock of the cluster that a request changes.
func (h *history) lockOf(e Event) string {
	if h.Takeover != nil && (e.Server == Workload || e.Server == Management && e.name() == h.Takeover.To) {
		return h.Takeover.To
	}
	return h.Cluster
}

// locks returns the locks that the run takes.
func (h *history) locks() []string {
	if h.Takeover != nil {
		return []string{h.Cluster, h.Takeover.To}
	}
	return []string{h.Cluster}
}

// holderAt returns the holder of a lock at t, or "".
func (h *history) holderAt(lock string, t time.Time) types.UID {
	var holder types.UID
	for _, e := range h.Events {
		if e.Server != Management || !e.Wrote() || !e.is("clusterrecords") || e.name() != lock || !e.Received.Time.Before(t) {
			continue
		}
		holder = ""
		if run := e.record().Holder; run != nil {
			holder = run.UID
		}
	}
	return holder
}

// outgoing returns the UID of the Cluster that a deletion removed: the one that had this name
// according to its last stamp, or the UID in the request.
func (h *history) outgoing(e Event) types.UID {
	if p := preconditionsOf(e); p != nil && p.UID != nil {
		return *p.UID
	}
	var last types.UID
	for _, s := range h.stamps {
		if s.name() == e.name() && s.before(e) {
			last = s.uid
		}
	}
	return last
}

// pinned returns the incarnation with a UID from a status.
func pinned(run *v1beta1.RecoveryRun, uid types.UID) *v1beta1.Incarnation {
	if run == nil {
		return nil
	}
	for _, inc := range []*v1beta1.Incarnation{run.Status.Previous, run.Status.Target} {
		if inc != nil && inc.UID == uid && uid != "" {
			return inc
		}
	}
	return nil
}

// toDelete returns the cluster that status.deletion is about.
func toDelete(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	if run.Spec.Operation == v1beta1.OperationDrill {
		return run.Status.Target
	}
	return run.Status.Previous
}

// deletionRecorded reports whether a status has the deletion of the Cluster with a UID.
func deletionRecorded(run *v1beta1.RecoveryRun, uid types.UID) bool {
	inc := pinned(run, uid)
	return inc != nil && inc == toDelete(run) && run.Status.Deletion.RequestedAt != nil
}

func phase(run *v1beta1.RecoveryRun, name v1beta1.Phase) *v1beta1.PhaseRecord {
	i := slices.IndexFunc(run.Status.Phases, func(p v1beta1.PhaseRecord) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	return &run.Status.Phases[i]
}

// byCAPI reports whether the group belongs to Cluster API or a provider.
func byCAPI(group string) bool {
	return group == "cluster.x-k8s.io" || strings.HasSuffix(group, ".cluster.x-k8s.io")
}

// record returns the ClusterRecord after a write. It is empty after a deletion.
func (e Event) record() v1beta1.ClusterRecordSpec {
	var record v1beta1.ClusterRecord
	if e.Verb == "delete" || json.Unmarshal(e.ResponseObject, &record) != nil {
		return v1beta1.ClusterRecordSpec{}
	}
	return record.Spec
}
