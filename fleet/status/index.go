package status

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/schedules"
)

// index finds the objects of a plan without a search through all of them. A key without a name
// stands for all plans of its namespace.
type index struct {
	clusters       map[types.NamespacedName]*clusterv1.Cluster
	clustersHidden bool
	// runs, schedules and outages are by plan.
	runs      map[types.NamespacedName][]*v1beta1.RecoveryRun
	schedules map[types.NamespacedName][]*schedule
	outages   map[types.NamespacedName]*v1beta1.FailoverPolicy
	// takeovers has, by run, what a failover has applied to the cluster that took over. The record has that only for a rebuild.
	takeovers map[types.NamespacedName]*v1beta1.RebuiltCluster
	// records are by cluster.
	records map[types.NamespacedName]v1beta1.ClusterRecord
	// limited has, by plan, why its failover policy cannot do what it says.
	limited map[types.NamespacedName]string
	// unarmed has, by plan, why the rate limit keeps its failover policy from starting a run.
	unarmed map[types.NamespacedName]string
	// pairs are by plan.
	pairs map[types.NamespacedName]pairing
	// holds are by cluster, because runs respect the holds on all plans of a cluster.
	holds    map[types.NamespacedName][]schedules.Hold
	global   []*v1beta1.Hold
	warnings []string
}

func key(namespace, name string) types.NamespacedName {
	return types.NamespacedName{Namespace: namespace, Name: name}
}

func indexOf(in *Objects, now time.Time) *index {
	x := &index{
		clusters: map[types.NamespacedName]*clusterv1.Cluster{}, clustersHidden: slices.Contains(in.Hidden, clustersResource),
		runs: map[types.NamespacedName][]*v1beta1.RecoveryRun{}, schedules: map[types.NamespacedName][]*schedule{},
		outages: map[types.NamespacedName]*v1beta1.FailoverPolicy{}, holds: map[types.NamespacedName][]schedules.Hold{},
		limited: map[types.NamespacedName]string{}, unarmed: map[types.NamespacedName]string{}, pairs: map[types.NamespacedName]pairing{},
		records: map[types.NamespacedName]v1beta1.ClusterRecord{}, takeovers: map[types.NamespacedName]*v1beta1.RebuiltCluster{},
	}
	for _, resource := range in.Hidden {
		x.warnings = append(x.warnings, fmt.Sprintf("cannot list %s, so states and times may be missing or wrong. "+
			"The role refloat-viewer allows it", resource))
	}
	for i := range in.Clusters {
		x.clusters[key(in.Clusters[i].Namespace, in.Clusters[i].Name)] = &in.Clusters[i]
	}
	for i := range in.Records {
		x.records[key(in.Records[i].Namespace, in.Records[i].Name)] = in.Records[i]
	}
	for i := range in.Runs {
		run := &in.Runs[i]
		for _, plan := range slices.Compact([]string{run.Spec.PlanRef.Name, incoming(run)}) {
			x.runs[key(run.Namespace, plan)] = append(x.runs[key(run.Namespace, plan)], run)
		}
	}
	for i := range in.Failovers {
		if run := &in.Failovers[i]; run.Status.RecoveredAt != nil && run.Status.Pinned != nil {
			at := metav1.NewTime(run.Status.RecoveredAt.Time)
			x.takeovers[key(run.Namespace, run.Name)] = &v1beta1.RebuiltCluster{Commit: run.Status.Pinned.Commit, At: at}
		}
	}
	for i := range in.Policies {
		p := &in.Policies[i]
		if outage := cmp.Or(detect.Unresolved(p), detect.Current(p)); outage != nil {
			x.outages[key(p.Namespace, detect.PlanOf(p, outage))] = p
		}
		if meta.IsStatusConditionFalse(p.Status.Conditions, v1beta1.ConditionReady) && !p.Spec.Suspend {
			ready := meta.FindStatusCondition(p.Status.Conditions, v1beta1.ConditionReady)
			x.limited[key(p.Namespace, p.Spec.PlanRef.Name)] = "failover policy " + p.Name + ": " + ready.Message
		}
		armed := meta.FindStatusCondition(p.Status.Conditions, v1beta1.ConditionArmed)
		if armed != nil && armed.Reason == v1beta1.ReasonRateLimited {
			x.unarmed[key(p.Namespace, p.Spec.PlanRef.Name)] = "failover policy " + p.Name + " is not armed: " + armed.Message
		}
	}
	x.addHolds(in, now)
	x.addPairs(in)
	for i := range in.Schedules {
		s := &in.Schedules[i]
		x.addSchedule(s, in.Calendars[key(s.Namespace, s.Name)])
	}
	return x
}

// maxJitter is the limit of spec.jitter of a schedule.
const maxJitter = 6 * time.Hour

func (x *index) addHolds(in *Objects, now time.Time) {
	// A hold that begins later counts too, because it changes what schedules will do.
	counts := func(h *v1beta1.Hold) bool {
		hold := schedules.HoldOf(h)
		if hold.Wake { // its teardown may be still to come
			hold.Until = hold.Until.Add(maxJitter)
		}
		return h.DeletionTimestamp == nil && hold.Until.After(now)
	}
	clusterOf := make(map[types.NamespacedName]string, len(in.Plans))
	for i := range in.Plans {
		clusterOf[key(in.Plans[i].Namespace, in.Plans[i].Name)] = in.Plans[i].Spec.Cluster.Name
	}
	for i := range in.Holds {
		h := &in.Holds[i]
		on, known := key(h.Namespace, ""), true
		if ref := h.Spec.PlanRef; ref != nil {
			on.Name, known = clusterOf[key(h.Namespace, ref.Name)]
		}
		if known && counts(h) {
			x.holds[on] = append(x.holds[on], schedules.HoldOf(h))
		}
	}
	for i := range in.GlobalHolds {
		if h := &in.GlobalHolds[i]; h.Spec.PlanRef == nil && counts(h) {
			x.global = append(x.global, h)
		}
	}
}

// holdsOf returns the holds of a plan that still have an effect, the one that ends last first.
func (x *index) holdsOf(plan *v1beta1.RecoveryPlan) []schedules.Hold {
	holds := slices.Concat(x.holds[key(plan.Namespace, plan.Spec.Cluster.Name)], x.holds[key(plan.Namespace, "")])
	for _, h := range x.global {
		if h.Namespace != plan.Namespace {
			holds = append(holds, schedules.HoldOf(h))
		}
	}
	slices.SortStableFunc(holds, func(a, b schedules.Hold) int { return b.Until.Compare(a.Until) })
	return holds
}

func (x *index) addSchedule(object *v1beta1.RecoverySchedule, calendar schedules.Exceptions) {
	if object.Spec.Suspend || object.DeletionTimestamp != nil {
		return
	}
	name := key(object.Namespace, object.Name)
	s, err := compile(object, calendar)
	if err != nil {
		x.warnings = append(x.warnings, fmt.Sprintf("schedule %s is invalid: %v", name, err))
		return
	}
	if object.Spec.Calendar != nil && calendar == nil {
		x.warnings = append(x.warnings, fmt.Sprintf("the times of schedule %s ignore its calendar, which is a URL or cannot be read", name))
	}
	on := key(object.Namespace, "")
	if ref := object.Spec.PlanRef; ref != nil {
		on.Name = ref.Name
	}
	x.schedules[on] = append(x.schedules[on], s)
}

func (x *index) schedulesOf(plan *v1beta1.RecoveryPlan) []*schedule {
	all := slices.Concat(x.schedules[key(plan.Namespace, plan.Name)], x.schedules[key(plan.Namespace, "")])
	return slices.DeleteFunc(all, func(s *schedule) bool { return !s.selects(plan) })
}
