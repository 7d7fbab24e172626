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
	// Newest does not prefer verified points.
	Newest bool
	// Failed is a commit that does not come up. Its points are excluded, unless they were verified.
	Failed string
	// CompromisedSince excludes the points with inputs of this time or later; zero for none.
	CompromisedSince time.Time
}

// Allows reports whether an entry that can be read matches.
func (q Query) Allows(e Entry) bool {
	if (e.Suspect || e.IsCopy()) && q.Name == "" || !e.Predates(q.CompromisedSince) || q.excludes(e) {
		return false
	}
	early := q.Before == nil || e.Time.Before(q.Before.Time)
	return strings.HasPrefix(e.Commit, q.Commit) && early
}

func (q Query) excludes(e Entry) bool { return q.Failed != "" && e.Commit == q.Failed && !e.Verified }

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

// candidates returns the points that a query allows, the best first: verified ones before the others,
// then newer ones before older ones. entries has the newest first.
func candidates(entries []Entry, q Query) []Entry {
	var verified, others []Entry
	for _, e := range entries {
		switch {
		case q.Name != "" && e.Name != q.Name:
		case e.Err != nil:
			verified = append(verified, e) // it may have been the best, so users must learn about it
		case !q.Allows(e):
		case e.Verified || q.Newest:
			verified = append(verified, e)
		default:
			others = append(others, e)
		}
	}
	return slices.Concat(verified, others)
}

// Choose loads the best point that the query allows. skipped is why a better one could not be
// used; nil if there was none. If no point can be used, the error wraps ErrUnusable. Other errors may pass,
// so they never lead to an older point.
func (l *Library) Choose(ctx context.Context, q Query) (p *Point, skipped, err error) {
	entries, err := l.List(ctx, q.ID)
	if err != nil {
		return nil, nil, err
	}
	for _, e := range candidates(entries, q) {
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
