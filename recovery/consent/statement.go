// Package consent words what a user agrees to (design rule 23). The prompt of a command, refloat run approve,
// refloat why, the web page and the notifications all show the same Statement.
package consent

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// Statement has the consequences of a run.
type Statement struct {
	// Cluster is the one that the run replaces, and Fate what happens to it.
	Cluster string
	Fate    recovery.Fate
	// Compromised is true if the cluster is kept as evidence instead.
	Compromised bool
	// Next is the cluster that takes over; empty for a teardown. Exists is true if it runs already.
	Next   string
	Exists bool
	// Proof is the last successful rebuild, drill or failover of the next cluster; nil if there was none.
	Proof *v1alpha1.LastRun
	// Volumes are those of the next cluster; nil if they are unknown.
	Volumes *v1alpha1.Volumes
	// LastBackup is true if the run backs up the data before the deletion.
	LastBackup bool
}

// OfPlans returns the statement for a run that does not exist yet, as far as the last evaluation tells. The
// two plans are the same unless it is a failover.
func OfPlans(from, to *v1alpha1.RecoveryPlan, operation v1alpha1.Operation, graceful bool) Statement {
	s := Statement{
		Cluster:    from.Spec.Cluster.Name,
		Fate:       recovery.Deleted,
		Proof:      recovery.LastDrill(to),
		LastBackup: graceful && from.Spec.Data != nil,
	}
	if operation != v1alpha1.OperationTeardown {
		s.Next = to.Spec.Cluster.Name
	}
	c := meta.FindStatusCondition(to.Status.Conditions, v1alpha1.ConditionRecoverable)
	if r := to.Status.Recoverability; r != nil && c != nil && c.ObservedGeneration == to.Generation {
		s.Volumes = r.Volumes
	}
	return s
}

// OfRun returns the statement of a run after its preflight. proof and volumes are as in Statement.
func OfRun(run *v1alpha1.RecoveryRun, proof *v1alpha1.LastRun, volumes *v1alpha1.Volumes) Statement {
	previous := run.Status.Previous
	s := Statement{
		Cluster:    recovery.OutgoingTarget(run).Name,
		Fate:       recovery.IntentOf(run).Fate,
		Proof:      proof,
		Volumes:    volumes,
		LastBackup: recovery.BacksUp(run) && previous != nil && previous.KubeSystemUID != "",
	}
	if old := run.Status.Compromised; old != nil {
		s.Compromised = old.Name == s.Cluster
	}
	if target := run.Status.Target; target != nil {
		s.Next, s.Exists = target.Name, target.UID != ""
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
		return fmt.Sprintf("Cluster %s is isolated and kept as evidence.", s.Cluster)
	case s.Fate == recovery.Fenced:
		return fmt.Sprintf("The fence hook stops cluster %s. Refloat does not delete it.", s.Cluster)
	case s.Fate == recovery.LeftAlone:
		return fmt.Sprintf("Cluster %s stays as it is.", s.Cluster)
	}
	return fmt.Sprintf("Cluster %s is deleted. This cannot be undone.", s.Cluster)
}

func (s Statement) aboutNext() string {
	switch {
	case s.Next == "":
		return "Nothing replaces it until the next rebuild."
	case s.Next == s.Cluster:
		return "A new cluster replaces it."
	case s.Exists:
		return fmt.Sprintf("Cluster %s exists and takes over.", s.Next)
	}
	return fmt.Sprintf("Cluster %s takes over, and has to be created first.", s.Next)
}

func (s Statement) aboutProof() string {
	if s.Proof == nil {
		return "Its plan was never rebuilt or drilled."
	}
	return fmt.Sprintf("Its plan was last proven at %s, by run %s.", s.Proof.FinishedAt.UTC().Format(time.RFC3339), s.Proof.Name)
}

func (s Statement) aboutVolumes() (lines []string) {
	if s.Volumes == nil {
		return []string{"Its volumes are not known, because the plan has not been checked. Without spec.data, all start empty."}
	}
	add := func(fate string, names []string) {
		if len(names) > 0 {
			lines = append(lines, fmt.Sprintf("These volumes %s: %s.", fate, strings.Join(names, ", ")))
		}
	}
	if s.Exists {
		add("get no data from the old cluster", s.Volumes.Empty)
	} else {
		add("start empty, because Refloat restores nothing for them", s.Volumes.Empty)
	}
	if s.LastBackup && s.Fate == recovery.Deleted && !s.Compromised {
		add("are backed up first, and restored", s.Volumes.Restored)
	} else {
		add("come from their newest backup or replica, so later writes are lost", s.Volumes.Restored)
	}
	if len(lines) == 0 {
		return []string{"The manifests have no volumes to keep."}
	}
	return lines
}
