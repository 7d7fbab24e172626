// Package status tells for each plan whether its cluster is up, until when, and what needs
// attention. `refloat status` and the web page all show it.
//
// Read lists the objects. Build is a pure function of them.
package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/states"
	"github.com/refloat-dev/refloat/schedules"
)

// Objects are the inputs of an overview. Build does not change them.
type Objects struct {
	Plans    []v1beta1.RecoveryPlan
	Clusters []clusterv1.Cluster
	// Runs are the unfinished runs.
	Runs []v1beta1.RecoveryRun
	// Failovers are the recent ones, finished or not.
	Failovers []v1beta1.RecoveryRun
	Schedules []v1beta1.RecoverySchedule
	Records   []v1beta1.ClusterRecord
	Holds     []v1beta1.Hold
	// GlobalHolds are the holds in the namespace of the controller.
	GlobalHolds []v1beta1.Hold
	Policies    []v1beta1.FailoverPolicy
	// Calendars has the calendars that could be read, by schedule.
	Calendars map[types.NamespacedName]schedules.Exceptions
	// Hidden lists the resources that the user may not list, or that are not installed.
	Hidden []string
}

// Overview is the state of all clusters at one time.
type Overview struct {
	// Clusters are sorted by namespace and plan.
	Clusters []Cluster `json:"clusters"`
	// Warnings say why the overview may be incomplete.
	Warnings []string `json:"warnings,omitempty"`

	now time.Time
}

// Cluster is the state of the cluster of one plan.
type Cluster struct {
	Namespace string       `json:"namespace"`
	Plan      string       `json:"plan"`
	Name      string       `json:"cluster"`
	State     states.State `json:"state"`
	// Reason explains the states Outage, Unhealthy and Unknown.
	Reason string `json:"reason,omitempty"`
	// Gone is true if the cluster does not exist, and no run is creating it.
	Gone bool `json:"-"`
	// Outage is nil unless a failover policy reports one.
	Outage *Outage `json:"outage,omitempty"`
	// Commit is the one that a rebuild or a failover has applied to the cluster; empty if there was none.
	Commit string `json:"commit,omitempty"`
	// Point is the recovery point that the cluster was rebuilt from instead of Git.
	Point string `json:"point,omitempty"`
	// Suspended is set while Flux, Argo CD and hubs deploy nothing to the cluster.
	Suspended *v1beta1.SuspendedCluster `json:"suspended,omitempty"`
	// Next is when a schedule ends the state; nil if none does.
	Next *Change `json:"next,omitempty"`
	// Run is the unfinished run that matters most.
	Run   *Run   `json:"run,omitempty"`
	Holds []Hold `json:"holds,omitempty"`
	// PolicyProblem is why the failover policy of the plan cannot do what it says.
	PolicyProblem string `json:"policyProblem,omitempty"`
	// Unarmed is set while the rate limit keeps that policy from starting a run. It says until when.
	Unarmed string `json:"unarmed,omitempty"`
	// Role is empty unless the plan is one of a failover pair. Partners are the other plans.
	Role     Role     `json:"role,omitempty"`
	Partners []string `json:"partners,omitempty"`
	// ActiveFor is the plan whose cluster this one replaces after a failover.
	ActiveFor string `json:"activeFor,omitempty"`
	// ActivePlan is the plan whose cluster replaces this one after a failover.
	ActivePlan  string                 `json:"activePlan,omitempty"`
	Recoverable metav1.ConditionStatus `json:"recoverable"`
	// WhyUnknown is why Recoverable is Unknown.
	WhyUnknown string `json:"whyUnknown,omitempty"`
	// RecoverableUntil is the next expiry after which a rebuild fails; nil if none is known.
	RecoverableUntil *v1beta1.Expiry `json:"recoverableUntil,omitempty"`
	// Blockers lists blockers first, then warnings.
	Blockers []v1beta1.Finding `json:"blockers,omitempty"`
	LastRun  *v1beta1.LastRun  `json:"lastRun,omitempty"`
	// LastDrill is the last drill or rebuild that succeeded.
	LastDrill *v1beta1.LastRun  `json:"lastDrill,omitempty"`
	Objective *v1beta1.Duration `json:"objective,omitempty"`

	plan      *v1beta1.RecoveryPlan
	live      *clusterv1.Cluster
	schedules []*schedule
	rebuilt   *v1beta1.RebuiltCluster
	scheduled v1beta1.ClusterRecordStatus
	holds     []schedules.Hold
}

// Hold is a hold that is in force.
type Hold struct {
	Name   string `json:"name"`
	Reason string `json:"reason"`
	// Until is zero if the hold has no end.
	Until time.Time `json:"until,omitzero"`
}

// Build returns the overview at a time.
func Build(in *Objects, now time.Time) *Overview {
	x := indexOf(in, now)
	o := &Overview{Clusters: make([]Cluster, 0, len(in.Plans)), Warnings: x.warnings, now: now}
	for i := range in.Plans {
		o.Clusters = append(o.Clusters, x.cluster(&in.Plans[i], now))
	}
	slices.SortFunc(o.Clusters, func(a, b Cluster) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Plan, b.Plan))
	})
	return o
}

// Find returns the cluster of a plan; nil if the plan does not exist.
func (o *Overview) Find(namespace, plan string) *Cluster {
	i, ok := slices.BinarySearchFunc(o.Clusters, plan, func(c Cluster, plan string) int {
		return cmp.Or(cmp.Compare(c.Namespace, namespace), cmp.Compare(c.Plan, plan))
	})
	if !ok {
		return nil
	}
	return &o.Clusters[i]
}

func (x *index) cluster(plan *v1beta1.RecoveryPlan, now time.Time) Cluster {
	c := Cluster{
		Namespace: plan.Namespace, Plan: plan.Name, Name: plan.Spec.Cluster.Name, LastRun: plan.Status.LastRun(),
		LastDrill: plan.Status.LastProof(), Objective: plan.Spec.Objective.RecoveryTime,
		PolicyProblem: x.limited[key(plan.Namespace, plan.Name)], plan: plan, schedules: x.schedulesOf(plan), holds: x.holdsOf(plan),
	}
	record := x.records[key(plan.Namespace, c.Name)]
	c.scheduled = record.Status
	runs := x.runs[key(plan.Namespace, plan.Name)]
	c.State, c.Reason = x.state(plan, runs)
	c.Gone = x.gone(plan) && c.State != states.Starting
	run := Foremost(runs)
	if run != nil {
		c.Run = summaryOf(run)
	}
	c.live = x.clusters[key(plan.Namespace, c.Name)]
	if c.live != nil {
		known := record.Spec.IncarnationOf(c.live.UID)
		c.rebuilt, c.Suspended = cmp.Or(x.takeovers[key(plan.Namespace, known.Run)], known.Rebuilt), recovery.Suspended(plan, known)
	} else if c.State == states.Unknown { // the next check removes it if the cluster is gone
		c.Suspended = recovery.Suspended(plan, record.Spec.Incarnation)
	}
	if c.rebuilt != nil {
		c.Commit, c.Point = c.rebuilt.Commit, c.rebuilt.Point
	}
	c.ActivePlan, c.ActiveFor = plan.FailedOverTo(), x.pairs[key(plan.Namespace, plan.Name)].activeFor
	if c.ActivePlan != "" && c.State.Level() == states.Bad { // a fenced cluster is not expected to work
		c.State, c.Reason = states.Replaced, ""
	}
	if c.ActivePlan == "" { // a policy follows the active cluster
		c.Unarmed = cmp.Or(x.unarmed[key(plan.Namespace, plan.Name)], x.unarmed[key(plan.Namespace, c.ActiveFor)])
	}
	c.Outage = x.outageOf(&c, run)
	c.Role, c.Partners = x.role(&c)
	health := verdict.HealthOf(plan, now)
	c.Recoverable, c.WhyUnknown, c.RecoverableUntil, c.Blockers = health.Recoverable, health.Why, health.Until, health.Blockers
	for _, h := range c.holds {
		if h.From.After(now) || !h.Until.After(now) || h.Sleep { // a sleep protects nothing, and shows in the next change
			continue
		}
		hold := Hold{Name: h.Name, Reason: h.Reason}
		if !h.Until.Equal(schedules.Forever) {
			hold.Until = h.Until.UTC()
		}
		c.Holds = append(c.Holds, hold)
	}
	if !slices.ContainsFunc(runs, changesCluster) { // otherwise the run decides, not the schedule
		c.Next = c.next(now)
	}
	return c
}

// Problem returns the most urgent reason why the cluster needs attention; empty if it needs none.
func (c *Cluster) Problem() string {
	switch {
	case c.Run != nil && c.Run.NeedsApproval:
		return c.Run.String()
	case c.State.Level() == states.Bad:
		return c.Reason
	case c.Suspended != nil:
		return c.whySuspended()
	case c.plan != nil && c.plan.Status.Compromise != nil:
		return "marked as compromised; when the repository is clean, an administrator runs: refloat cluster release " + c.Plan
	case c.State == states.Up && c.Point != "":
		return "rebuilt from recovery point " + c.Point + ", not from Git"
	case c.Recoverable == metav1.ConditionFalse && len(c.Blockers) > 0:
		return c.whyUnrecoverable()
	case !c.busy() && needsLook(c.LastRun):
		return fmt.Sprintf("the last %s %s", strings.ToLower(string(c.LastRun.Operation)), states.State(c.LastRun.Result).Verb())
	}
	return c.PolicyProblem
}

// needsLook reports whether the last run did not do its job. A drill that was interrupted has left nothing undone.
func needsLook(last *v1beta1.LastRun) bool {
	if last == nil || last.Operation == v1beta1.OperationDrill && last.Result == v1beta1.ResultInterrupted {
		return false
	}
	return last.Result != v1beta1.ResultSucceeded
}

// whySuspended says at which commit GitOps is suspended, and what ends that.
func (c *Cluster) whySuspended() string {
	s := c.Suspended
	suspended := fmt.Sprintf("GitOps is suspended at commit %.12s", s.Commit)
	switch {
	case s.AfterAttack:
		return suspended + " after an attack; when the repository is clean, an administrator runs: refloat cluster release " + c.Plan
	case s.ReleasedAt != nil:
		return "GitOps is being resumed; " + cmp.Or(s.Message, "a newer commit has passed refloat check")
	}
	return suspended + " of a recovery point; " + cmp.Or(s.Message, "a newer commit must pass refloat check")
}

// busy reports whether a run is at work. A drill that keeps its copy is not.
func (c *Cluster) busy() bool { return c.Run != nil && c.Run.Phase != v1beta1.PhaseKeep }

// whyUnrecoverable names the first blocker, and the way around one that is about the commit.
func (c *Cluster) whyUnrecoverable() string {
	first := c.Blockers[0]
	ofCommit := first.Check == verdict.CheckGit || first.Check == verdict.CheckRendering
	if ofCommit && c.plan != nil && slices.ContainsFunc(c.plan.Status.Points, v1beta1.RecoveryPoint.Verified) {
		return "cannot be rebuilt from Git, but has a recovery point: " + recovery.CauseFirst(first.Message)
	}
	return "cannot be rebuilt: " + recovery.CauseFirst(first.Message)
}

// Note returns the most important fact about the cluster besides its state; empty if there is none.
func (c *Cluster) Note() string {
	switch {
	case c.Run != nil && (c.busy() || c.Problem() == ""):
		return c.Run.String()
	case c.Problem() != "":
		return c.Problem()
	case c.ActivePlan != "" && c.LastRun != nil && c.LastRun.Operation == v1beta1.OperationFailover && c.LastRun.Point != "":
		return "failed over to plan " + c.ActivePlan + ", from recovery point " + c.LastRun.Point
	case c.ActivePlan != "":
		return "failed over to plan " + c.ActivePlan
	case len(c.Holds) > 0:
		return "held: " + c.Holds[0].Reason
	case c.ActiveFor != "" && c.Commit != "":
		return fmt.Sprintf("active for plan %s, at commit %.12s", c.ActiveFor, c.Commit)
	case c.ActiveFor != "":
		return "active for plan " + c.ActiveFor
	}
	return c.Reason
}

// RecoveryTime returns how long the last successful drill or rebuild took; 0 if there was none.
func (c *Cluster) RecoveryTime() time.Duration {
	if c.LastDrill == nil {
		return 0
	}
	return c.LastDrill.RecoveryTime.Duration
}

// MissedObjective reports whether that took longer than the objective of the plan.
func (c *Cluster) MissedObjective() bool {
	return c.Objective != nil && c.RecoveryTime() > c.Objective.Duration
}
