// Package promotion finds the commits that a plan may take from another plan, and writes one into its
// spec. A run needs only spec.source.ref.commit, and warns if that commit does not qualify.
package promotion

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Evidence is what is known about the plan that commits come from.
type Evidence struct {
	Plan *v1alpha1.RecoveryPlan
	// Runs are all runs of the namespace, because those of other plans can delete the cluster, too.
	Runs []v1alpha1.RecoveryRun
	// Reports are those of the plan, by the UID of their run.
	Reports map[types.UID]*report.Report
	// Live is the UID of the plan's Cluster; empty if there is none.
	Live types.UID
}

// Candidate is a commit that the other plan created a cluster from.
type Candidate struct {
	Commit string `json:"commit"`
	// Run is the last run that verified the commit, or else the last one that tried.
	Run string `json:"run"`
	// VerifiedSeconds is how long verified clusters ran the commit since its last failure.
	VerifiedSeconds int64 `json:"verifiedSeconds"`
	// Refused is why the commit cannot be promoted; empty if it can.
	Refused string `json:"refused,omitempty"`

	at       time.Time
	verified bool
}

// Candidates judges the commits of the other plan for a source with promotedFrom. The commit that was
// verified last comes first.
func Candidates(ctx context.Context, src v1alpha1.GitSource, e Evidence, now time.Time) ([]Candidate, error) {
	key, err := attestation.ParseVerifyingKey([]byte(src.PromotedFrom.PublicKey))
	if err != nil {
		return nil, fmt.Errorf("spec.source.promotedFrom.publicKey: %w", err)
	}
	j := &judge{Evidence: e, src: src, key: key, now: now, commits: map[string]*Candidate{}, counted: map[types.UID]bool{}}
	for _, run := range e.ownRuns() {
		j.add(ctx, run)
	}
	var all []Candidate
	for _, c := range j.commits {
		c.Refused = j.refusal(c)
		all = append(all, *c)
	}
	slices.SortFunc(all, func(a, b Candidate) int { return cmp.Or(b.at.Compare(a.at), cmp.Compare(a.Commit, b.Commit)) })
	return all, nil
}

// ownRuns returns the runs of the plan that pinned a commit, the oldest first. A failover brings up
// the commit of another plan.
func (e Evidence) ownRuns() (own []*v1alpha1.RecoveryRun) {
	for i := range e.Runs {
		run := &e.Runs[i]
		if p := run.Status.Pinned; p != nil && p.PlanUID == e.Plan.UID && p.Commit != "" && run.Status.StartedAt != nil && !recovery.FailsOver(run) {
			own = append(own, run)
		}
	}
	slices.SortFunc(own, func(a, b *v1alpha1.RecoveryRun) int { return a.Status.StartedAt.Compare(b.Status.StartedAt.Time) })
	return own
}

// lastMissing returns the number of the last report of the plan that no longer exists; 0 if all do.
// Its run may have been a failure or a teardown, so no verification before it counts.
func (e Evidence) lastMissing() int64 {
	if e.Plan.Status.Reports == nil {
		return 0
	}
	present := map[int64]bool{}
	for _, r := range e.Reports {
		if r.Chain != nil && r.Chain.Of(e.Plan) {
			present[r.Chain.Sequence] = true
		}
	}
	n := e.Plan.Status.Reports.Sequence
	for n > 0 && present[n] {
		n--
	}
	return n
}

type judge struct {
	Evidence
	src     v1alpha1.GitSource
	key     *attestation.VerifyingKey
	now     time.Time
	commits map[string]*Candidate
	// counted are the clusters whose time was added.
	counted map[types.UID]bool
}

func (j *judge) add(ctx context.Context, run *v1alpha1.RecoveryRun) {
	commit := run.Status.Pinned.Commit
	tried := &Candidate{Commit: commit, Run: run.Name, at: run.Status.StartedAt.Time}
	if gates.FailedCommitOf(run, j.now) != nil {
		tried.Refused = "it failed in run " + run.Name
		j.commits[commit] = tried
		return
	}
	// A drill changes the manifests, and its cluster is deleted at once.
	if run.Spec.Operation != v1alpha1.OperationRebuild || run.Status.RecoveredAt == nil || run.Status.Target == nil {
		return
	}
	c, cluster := j.commits[commit], run.Status.Target.UID
	at, why := j.attested(ctx, run)
	switch {
	case c != nil && c.verified && (why != "" || j.counted[cluster]):
		return
	case why != "":
		tried.Refused = fmt.Sprintf("run %s does not count: %s", run.Name, why)
		j.commits[commit] = tried
		return
	case c == nil || !c.verified:
		c = tried
	}
	c.Run, c.at, c.verified = run.Name, at, true
	c.VerifiedSeconds += int64(j.lived(cluster, commit, at) / time.Second)
	j.commits[commit], j.counted[cluster] = c, true
}

// attested returns the signed time of a run's verification, or why it does not count.
func (j *judge) attested(ctx context.Context, run *v1alpha1.RecoveryRun) (at time.Time, why string) {
	r := j.Reports[run.UID]
	switch {
	case r == nil || r.Chain == nil:
		return at, "it has no final report"
	case r.Chain.Sequence <= j.lastMissing():
		return at, "the report of a later run is missing; rebuild plan " + j.Plan.Name
	case len(r.Attestation) == 0:
		return at, "it has no attestation; set spec.verify.attestation of plan " + j.Plan.Name
	}
	s, err := attestation.Open(ctx, r.Attestation, j.key)
	if err != nil {
		return at, err.Error()
	}
	return s.Predicate.FinishedAt, j.mismatch(s.Predicate, run)
}

// mismatch returns why a signed statement does not prove the run's commit; empty if it does.
func (j *judge) mismatch(p attestation.Predicate, run *v1alpha1.RecoveryRun) string {
	switch {
	case p.Verdict != attestation.Matches:
		return "its attestation says that the cluster differed"
	case p.Plan != j.Plan.Name || p.Cluster.Namespace != j.Plan.Namespace:
		return fmt.Sprintf("its attestation is about plan %q", p.Cluster.Namespace+"/"+p.Plan)
	case p.Cluster.Name != j.Plan.Spec.Cluster.Name: // the operation is not signed, but a drill has another name
		return fmt.Sprintf("its attestation is about cluster %q", p.Cluster.Name)
	case p.Run != run.Name || !j.sameCluster(p.Cluster, run):
		return "its attestation is about another run"
	case !engine.IsRepository(j.src, p.Repository.URL):
		return fmt.Sprintf("its attestation is about repository %q", p.Repository.URL)
	case p.Repository.Commit != run.Status.Pinned.Commit:
		return fmt.Sprintf("its attestation is about commit %.12s", p.Repository.Commit)
	case p.Cluster.Simulated && !j.src.PromotedFrom.AllowSimulated:
		return "its cluster was simulated; to accept that, set spec.source.promotedFrom.allowSimulated"
	}
	return ""
}

// sameCluster reports whether a statement is about the cluster of a run. A restore of the management
// cluster gives the Cluster another UID, but not its kube-system namespace.
func (j *judge) sameCluster(signed attestation.Cluster, run *v1alpha1.RecoveryRun) bool {
	target, chain := run.Status.Target, j.Reports[run.UID].Chain
	restored := chain.PlanUID != j.Plan.UID && chain.Of(j.Plan)
	return signed.UID == string(target.UID) || restored && signed.KubeSystemUID != "" && signed.KubeSystemUID == string(target.KubeSystemUID)
}

// lived returns how long a cluster ran a commit after its verification; 0 if no run deleted it and it
// is gone, because its end is then unknown.
func (j *judge) lived(cluster types.UID, commit string, verified time.Time) time.Duration {
	end, known := j.now, cluster == j.Live
	for i := range j.Runs {
		if at, ok := retriedPast(&j.Runs[i], cluster, commit); ok && at.After(verified) && at.Before(end) {
			end = at
		}
		p := j.Runs[i].Status.Previous
		if p == nil || p.UID != cluster || p.DeleteRequestedAt == nil {
			continue
		}
		if known = true; p.DeleteRequestedAt.Time.Before(end) {
			end = p.DeleteRequestedAt.Time
		}
	}
	if !known {
		return 0
	}
	return max(end.Sub(verified), 0)
}

// retriedPast returns when a retry began to apply another commit to a cluster.
func retriedPast(run *v1alpha1.RecoveryRun, cluster types.UID, commit string) (at time.Time, ok bool) {
	s := &run.Status
	if run.Spec.RetryOf == "" || s.Target == nil || s.Target.UID != cluster || s.Pinned == nil || s.Pinned.Commit == commit || s.StartedAt == nil {
		return at, false
	}
	return s.StartedAt.Time, true
}

func (j *judge) refusal(c *Candidate) string {
	failed, need := j.Plan.Status.FailedCommit, j.src.PromotedFrom.VerifiedFor
	has := time.Duration(c.VerifiedSeconds) * time.Second
	switch {
	case !c.verified:
		return c.Refused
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
