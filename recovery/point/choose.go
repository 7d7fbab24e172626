package point

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Query says which points a run can use.
type Query struct {
	ID ID
	// Plan is the plan of that cluster now, for messages.
	Plan types.NamespacedName
	v1beta1.PointSelector
	// Newest ignores the ranks.
	Newest bool
	// Tried has a digest, a digest of a cluster path or a commit for each run that has just failed.
	Tried []string
	// TriedAt is when the last of them ended. A later point is newer evidence. With a zero time, there is none.
	TriedAt time.Time
	// CompromisedSince excludes the points with inputs of this time or later; zero for none.
	CompromisedSince time.Time
}

// Allows reports whether an entry that can be read matches.
func (q Query) Allows(e Entry) bool {
	if (e.Suspect || e.IsCopy()) && q.Name == "" || !e.Predates(q.CompromisedSince) {
		return false
	}
	early := q.Before == nil || e.Time.Before(q.Before.Time)
	return strings.HasPrefix(e.Commit, q.Commit) && early
}

// After returns the query for the time after one more failure.
func (q Query) After(failed string) Query {
	q.Tried, q.TriedAt = append(slices.Clip(q.Tried), failed), time.Time{}
	return q
}

// HasFailed reports whether the manifests of a point have just failed. Those that were rebuilt before get a second
// try, because the cause has probably passed, and other manifests would be older.
func (q Query) HasFailed(e Entry) bool {
	if !q.TriedAt.IsZero() && e.Time.After(q.TriedAt) {
		return false
	}
	failures := 0
	for _, tried := range q.Tried {
		if tried == e.Digest || tried == e.ClusterDigest || tried == e.Commit {
			failures++
		}
	}
	return failures > 1 || failures == 1 && e.Rank != v1beta1.RankRebuilt
}

// Predates reports whether all inputs of a point are older than an attack. It is true for a zero time.
func (e Entry) Predates(attack time.Time) bool {
	return attack.IsZero() || e.Time.Before(attack) || !e.compromisedSince.IsZero() && !e.compromisedSince.After(attack)
}

// markSuspects keeps the points of an attack from being chosen after the plan is released. entries has the
// points of one cluster, the newest first.
func markSuspects(entries []Entry) {
	var attack time.Time
	for i, e := range entries {
		entries[i].Suspect = !e.Predates(attack)
		if since := e.compromisedSince; !since.IsZero() && (attack.IsZero() || since.Before(attack)) {
			attack = since
		}
	}
}

// Candidates returns the points that a query allows, the best first. entries has the newest first.
func (q Query) Candidates(entries []Entry) (allowed []Entry) {
	for _, e := range entries {
		named := q.Name == "" || e.Name == q.Name
		if named && (e.Err != nil || q.Allows(e)) {
			allowed = append(allowed, e)
		}
	}
	return q.sorted(allowed)
}

// ranks has the best evidence first.
var ranks = []v1beta1.PointRank{v1beta1.RankRebuilt, v1beta1.RankDrilled, v1beta1.RankRan, v1beta1.RankRendered}

// sorted orders points that have the newest first: what the cluster ran last, then the others by rank, and at the end
// what has just failed.
func (q Query) sorted(entries []Entry) []Entry {
	rungs := make([][]Entry, len(ranks)+2)
	top := true // no point was found yet that the cluster has run
	for _, e := range entries {
		rung := 1 + slices.Index(ranks, e.Rank)
		switch {
		case e.Err != nil && top: // it may have been the best, so users must learn about it
		case e.Err != nil:
			rung = 1
		case q.HasFailed(e):
			// What ran before it has no better evidence, and can have the same fault. So that does not take its place.
			rung, top = len(ranks)+1, top && !e.RanForReal()
		case q.Newest, top && e.RanForReal():
			rung, top = 0, false
		}
		rungs[rung] = append(rungs[rung], e)
	}
	return slices.Concat(rungs...)
}

// RanForReal reports whether a cluster other than the copy of a drill has matched the point.
func (e Entry) RanForReal() bool { return e.Rank == v1beta1.RankRebuilt || e.Rank == v1beta1.RankRan }

// Choose loads the best point that the query allows. skipped is why a better one could not be
// used; nil if there was none. If no point can be used, the error wraps ErrUnusable. Other errors may pass,
// so they never lead to an older point.
func (l *Library) Choose(ctx context.Context, q Query) (p *Point, skipped, err error) {
	entries, err := l.List(ctx, q.ID)
	if err != nil {
		return nil, nil, err
	}
	for _, e := range q.Candidates(entries) {
		if err = e.Err; err == nil {
			p, err = l.Load(ctx, e)
		}
		if !errors.Is(err, ErrUnusable) {
			return p, skipped, err
		}
		skipped = cmp.Or(skipped, err)
	}
	if skipped != nil {
		return nil, nil, skipped
	}
	return nil, nil, &NoPointError{Query: q}
}

// NoPointError means that no point matches. It is an ErrUnusable.
type NoPointError struct{ Query Query }

func (e *NoPointError) Error() string {
	q := e.Query
	if !q.CompromisedSince.IsZero() && (q.Before == nil || q.Before.After(q.CompromisedSince)) {
		q.Before = &metav1.Time{Time: q.CompromisedSince}
	}
	return fmt.Sprintf("plan %s has no recovery point%s. To list its points: refloat get points %[1]s -n %[3]s",
		q.Plan.Name, describe(q.PointSelector), q.Plan.Namespace)
}

func (*NoPointError) Unwrap() error { return ErrUnusable }

func describe(s v1beta1.PointSelector) (text string) {
	if s.Name != "" {
		text += " " + s.Name
	}
	if s.Commit != "" {
		text += " of commit " + s.Commit
	}
	if s.Before != nil {
		text += " from before " + s.Before.UTC().Format(time.RFC3339)
	}
	return text
}
