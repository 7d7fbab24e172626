// Package promotion finds the commits that a plan may take from the recovery points of another plan, writes
// one into its spec, and checks it in the store. A run needs only spec.source.ref.commit, and warns if no
// point proves that commit.
package promotion

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Candidate is a commit that the other plan was verified at.
type Candidate struct {
	Commit string `json:"commit"`
	// Points are the recovery points that count, the newest first.
	Points []string `json:"points,omitempty"`
	// VerifiedSeconds is how long the clusters of these points have existed since their verification.
	VerifiedSeconds int64 `json:"verifiedSeconds"`
	// Refused is why the commit cannot be promoted; empty if it can.
	Refused string `json:"refused,omitempty"`
}

// Candidates judges the commits in the status of the other plan, for a source with promotedFrom. record is that of its
// cluster, and running the UID of its Cluster. The commit whose point is the newest comes first; a drill does not move it up.
func Candidates(
	src v1beta1.GitSource, origin *v1beta1.RecoveryPlan, record v1beta1.ClusterRecordSpec, running types.UID, now time.Time,
) []Candidate {
	var all, uncounted []Candidate
	for _, p := range origin.Status.Points {
		if p.Rank == v1beta1.RankRendered || p.Time == nil {
			continue
		}
		if err := counts(p, src, origin.Spec.Source.URL); err != nil {
			uncounted = append(uncounted, Candidate{Commit: p.Commit, Refused: err.Error()})
			continue
		}
		c := Choose(all, p.Commit)
		if c == nil {
			all = append(all, Candidate{Commit: p.Commit})
			c = &all[len(all)-1]
		}
		c.Points = append(c.Points, p.Name)
		c.VerifiedSeconds += int64(verifiedFor(p, record.IncarnationOf(running), now) / time.Second)
	}
	for i := range all {
		all[i].Refused = refusal(all[i], src.PromotedFrom.VerifiedFor, record.FailedCommit)
	}
	for _, c := range uncounted {
		if Choose(all, c.Commit) == nil {
			all = append(all, c)
		}
	}
	return all
}

// counts returns why a point of a repository does not count for a promotion; nil if it does.
func counts(p v1beta1.RecoveryPoint, src v1beta1.GitSource, repository string) error {
	switch {
	case !engine.IsRepository(src, repository):
		return fmt.Errorf("recovery point %s is of another repository", p.Name)
	case p.Rank != v1beta1.RankRebuilt: // a drill changes the manifests
		return fmt.Errorf("recovery point %s is not of a verified rebuild", p.Name)
	case p.Suspect:
		return fmt.Errorf("recovery point %s was stored during an attack", p.Name)
	case p.FailedIn != "":
		return errors.New("it failed in run " + p.FailedIn)
	case p.Simulated && !src.PromotedFrom.AllowSimulated:
		return errors.New("its cluster was simulated; to accept that, set spec.source.promotedFrom.allowSimulated")
	}
	return nil
}

// verifiedFor returns how long the cluster of a point has existed since its verification; 0 if no run of the plan
// deleted it and it is gone, because its end is then unknown.
func verifiedFor(p v1beta1.RecoveryPoint, running v1beta1.KnownIncarnation, now time.Time) time.Duration {
	switch {
	case p.DeletedAt != nil:
		return max(p.DeletedAt.Sub(p.Time.Time), 0)
	case isOf(p, running):
		return max(now.Sub(p.Time.Time), 0)
	}
	return 0
}

// isOf reports whether a point is that of the rebuild that created a cluster.
func isOf(p v1beta1.RecoveryPoint, cluster v1beta1.KnownIncarnation) bool {
	made := cluster.Rebuilt
	return made != nil && p.Rank == v1beta1.RankRebuilt && p.Time != nil && made.At.Unix() == p.Time.Unix()
}

func refusal(c Candidate, need *v1beta1.Duration, failed *v1beta1.FailedCommit) string {
	switch has := time.Duration(c.VerifiedSeconds) * time.Second; {
	case failed != nil && failed.Commit == c.Commit:
		return "it failed in run " + failed.Run
	case need != nil && has < need.Duration:
		return fmt.Sprintf("it was verified for %s of %s", text.Duration(has), text.Duration(need.Duration))
	}
	return ""
}

// Choose returns the candidate with a commit, or without one the first that can be promoted; nil if
// there is none.
func Choose(all []Candidate, commit string) *Candidate {
	i := slices.IndexFunc(all, func(c Candidate) bool { return c.Commit == commit || commit == "" && c.Refused == "" })
	if i < 0 {
		return nil
	}
	return &all[i]
}

// RecordDeletion notes in a plan's status when a run deleted the cluster of a point. Call it while the ClusterRecord still
// has that cluster.
func RecordDeletion(ctx context.Context, a *access.Access, run *v1beta1.RecoveryRun) error {
	previous := run.Status.Previous
	if !recovery.DeletionRequested(run) {
		return nil
	}
	plan, err := a.PlanNamed(ctx, run.Namespace, recovery.OutgoingSide(run).Plan)
	if err != nil || plan == nil {
		return err
	}
	record, err := a.ClusterRecord(ctx, run.Namespace, previous.Name)
	i := slices.IndexFunc(plan.Status.Points, func(p v1beta1.RecoveryPoint) bool { return isOf(p, record.IncarnationOf(previous.UID)) })
	if i < 0 || plan.Status.Points[i].DeletedAt != nil {
		return err
	}
	plan.Status.Points[i].DeletedAt = new(metav1.NewTime(run.Status.Deletion.RequestedAt.Time).Rfc3339Copy())
	if err := a.Client.Status().Update(ctx, plan); err != nil {
		return fmt.Errorf("record the deletion in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}

// RecordFailure notes at the points in a plan's status that a finished run failed at their commit.
func RecordFailure(plan *v1beta1.RecoveryPlan, run *v1beta1.RecoveryRun) {
	failed := recovery.FailedCommitOf(run, run.Status.FinishedAt.Time)
	if failed == nil || recovery.FailsOver(run) { // that brings up the commit of another plan
		return
	}
	for i := range plan.Status.Points {
		if p := &plan.Status.Points[i]; p.Commit == failed.Commit {
			p.FailedIn = run.Name
		}
	}
}

// Prove returns why the store does not prove the promoted commit of a plan; nil if it does. The store returns
// only points with a valid signature, and each only for its own plan. points is nil without a store.
func Prove(ctx context.Context, points *point.Library, originID, ownID point.ID, src v1beta1.GitSource) error {
	from := src.PromotedFrom
	switch {
	case from.Point == "":
		return errors.New("spec.source.promotedFrom names no recovery point")
	case points == nil:
		return errors.New("the controller has no store")
	}
	originPoints, err := points.List(ctx, originID)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(originPoints, func(e point.Entry) bool { return e.Name == from.Point }); i >= 0 {
		return proves(originPoints[i], src)
	}
	// Retention deletes the points of the other plan. Then one of this plan vouches for the check that its run made.
	own, err := points.List(ctx, ownID)
	if err != nil || slices.ContainsFunc(own, func(e point.Entry) bool {
		return e.Promoted == from.Point && e.Commit == src.Ref.Commit && engine.IsRepository(src, e.Repository)
	}) {
		return err
	}
	return fmt.Errorf("plan %s has no recovery point %s", from.Plan, from.Point)
}

func proves(e point.Entry, src v1beta1.GitSource) error {
	switch {
	case e.Err != nil:
		return e.Err
	case e.Commit != src.Ref.Commit:
		return fmt.Errorf("recovery point %s is of commit %.12s", e.Name, e.Commit)
	}
	return counts(e.Listed(), src, e.Repository)
}
