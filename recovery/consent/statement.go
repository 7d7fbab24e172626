package consent

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// Statement has the consequences of a run.
type Statement struct {
	// Cluster is the one that the run replaces, and Fate what happens to it.
	Cluster string
	Fate    recovery.Fate
	// Undoes is true if a failover to that cluster is undone. Only the run knows whether it deletes the cluster then.
	Undoes bool
	// Compromised is true if the cluster is kept as evidence instead.
	Compromised bool
	// Next is the cluster that takes over; empty for a teardown. Exists is nil if it is unknown whether that runs.
	Next   string
	Exists *bool
	// Proof is the last successful rebuild, drill or failover of the next cluster; nil if there was none.
	Proof *v1beta1.LastRun
	// Volumes are those of the next cluster, and OldVolumes those of the other one in a failover; nil if they are unknown.
	Volumes, OldVolumes *v1beta1.Volumes
	// LastBackup is true if the run backs up the data before the deletion.
	LastBackup bool
}

// OfPlans returns the statement for a run that does not exist yet, as far as the last check tells. The
// two plans are the same unless it is a failover.
func OfPlans(from, to *v1beta1.RecoveryPlan, operation v1beta1.Operation, graceful bool) Statement {
	s := Statement{
		Cluster:    from.Spec.Cluster.Name,
		Fate:       recovery.Deleted,
		Proof:      LastProof(to),
		LastBackup: graceful && from.Spec.Data != nil,
	}
	if operation != v1beta1.OperationTeardown {
		s.Next = to.Spec.Cluster.Name
	}
	c := meta.FindStatusCondition(to.Status.Conditions, v1beta1.ConditionRecoverable)
	if r := to.Status.Check; r != nil && c != nil && c.ObservedGeneration == to.Generation {
		s.Volumes = r.Volumes
	}
	if r := from.Status.Check; r != nil && from.Name != to.Name {
		s.OldVolumes = r.Volumes
	}
	return s
}

// LastProof returns the last run that proves a plan; nil if there was none. It also asks the recovery points,
// because a plan that was renamed or restored has had no run.
func LastProof(plan *v1beta1.RecoveryPlan) *v1beta1.LastRun {
	if proof := plan.Status.LastProof(); proof != nil {
		return proof
	}
	for _, p := range plan.Status.Points {
		if p.Verified() && p.Rank != v1beta1.RankRan && p.Time != nil {
			return &v1beta1.LastRun{Name: p.Run, FinishedAt: *p.Time}
		}
	}
	return nil
}

// ForRun completes a statement with what the preflight of a run has recorded.
func (s Statement) ForRun(run *v1beta1.RecoveryRun) Statement {
	previous := run.Status.Previous
	s.Cluster = recovery.OutgoingTarget(run).Name
	s.Fate = recovery.IntentOf(run).Fate
	s.LastBackup = recovery.BacksUp(recovery.ScopeOf(run)) && previous != nil && previous.KubeSystemUID != ""
	if old := run.Status.Compromised; old != nil {
		s.Compromised = old.Name == s.Cluster
	}
	if target := run.Status.Target; target != nil {
		s.Next, s.Exists = target.Name, new(target.UID != "")
	}
	return s
}

// maxLine is the limit of RecoveryRunStatus.Consequences.
const maxLine = 4096

// Lines returns the statement: what is deleted, what takes over and when that was last proven, and what happens to the volumes.
func (s Statement) Lines() []string {
	lines := append([]string{s.aboutOld(), s.aboutNext() + " " + s.aboutProof()}, s.aboutVolumes()...)
	for i := range lines {
		lines[i] = text.Line(lines[i], maxLine)
	}
	return lines
}

func (s Statement) aboutOld() string {
	switch {
	case s.Compromised:
		return fmt.Sprintf("Cluster %s will be isolated and kept as evidence.", s.Cluster)
	case s.Fate == recovery.Fenced:
		return fmt.Sprintf("The fence hook will stop cluster %s. Refloat will not delete it.", s.Cluster)
	case s.Undoes:
		return fmt.Sprintf("Cluster %s will be deleted, unless the unfinished failover never touched it.", s.Cluster)
	case s.Fate == recovery.LeftAlone:
		return fmt.Sprintf("Cluster %s will stay as it is.", s.Cluster)
	}
	return fmt.Sprintf("Cluster %s will be deleted. This cannot be undone.", s.Cluster)
}

func (s Statement) aboutNext() string {
	switch {
	case s.Next == "":
		return "Nothing will replace it until the next rebuild."
	case s.Next == s.Cluster:
		return "A new cluster will replace it."
	case s.Exists == nil:
		return fmt.Sprintf("Cluster %s will take over, and will be created first if it does not exist.", s.Next)
	case *s.Exists:
		return fmt.Sprintf("Cluster %s exists and will take over.", s.Next)
	}
	return fmt.Sprintf("Cluster %s will take over, and has to be created first.", s.Next)
}

func (s Statement) aboutProof() string {
	if s.Proof == nil {
		return "Its plan has never been proven by a rebuild or drill."
	}
	return fmt.Sprintf("Its plan was last proven at %s, by run %s.", text.Timestamp(s.Proof.FinishedAt), s.Proof.Name)
}

func (s Statement) aboutVolumes() (lines []string) {
	if s.Volumes == nil {
		return []string{"Its volumes are not known, because the plan has not been checked. Without spec.data, all start empty."}
	}
	add := func(fate string, names []string) {
		which := "These"
		if len(names) > 1 { // a notification cuts a long list, so the count comes first
			which = fmt.Sprintf("These %d", len(names))
		}
		if len(names) > 0 {
			lines = append(lines, fmt.Sprintf("%s volumes %s: %s.", which, fate, strings.Join(names, ", ")))
		}
	}
	if s.Next != s.Cluster && s.Next != "" && ptr.Deref(s.Exists, true) {
		add("get no data from the old cluster", s.Volumes.Empty)
	} else {
		add("start empty, because Refloat restores nothing for them", s.Volumes.Empty)
	}
	if s.LastBackup && s.Fate == recovery.Deleted && !s.Compromised {
		add("are backed up first, and restored", s.Volumes.Restored)
	} else {
		add("come from their newest backup or replica, so later writes are lost", s.Volumes.Restored)
	}
	unlisted := s.Volumes.Unlisted
	if unlisted > 0 {
		fate := "are restored in the same way"
		if len(s.Volumes.Empty) == v1beta1.ListedVolumes {
			fate = "may get no data"
		}
		lines = append(lines, fmt.Sprintf("The list leaves out %s. Those %s.", text.Count(int(unlisted), "volume"), fate))
	}
	old := s.OldVolumes
	if old != nil && unlisted == 0 { // otherwise, the next cluster can have a volume that its lists lack
		next := slices.Concat(s.Volumes.Restored, s.Volumes.Empty)
		gone := slices.DeleteFunc(slices.Concat(old.Restored, old.Empty), func(name string) bool { return slices.Contains(next, name) })
		add("are only in the old cluster, and nothing replaces them", gone)
	}
	if old != nil && old.Unlisted+unlisted > 0 {
		lines = append(lines, "Refloat did not compare all volumes of the two clusters. Others may be only in the old one, and be lost.")
	}
	if len(lines) == 0 {
		return []string{"The manifests have no volumes to keep. Data on disposable volumes is not restored."}
	}
	return lines
}
