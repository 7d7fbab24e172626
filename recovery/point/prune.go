package point

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Retention says how long points stay. A point is deleted only if both limits allow it.
type Retention struct {
	// Count is how many of the newest points of each cluster stay.
	Count int
	// Age is how long each point stays.
	Age time.Duration
	// Exempt are clusters whose points all stay.
	Exempt map[ID]bool
}

// expired returns the points of one cluster that may be deleted. entries has the newest first. The newest verified
// point of each rank stays, and the one that Recall needs. A copy does not count, and goes with the point before it. Each point
// that cannot be read stays and does not count, so forged files push nothing out.
func (r Retention) expired(entries []Entry, now time.Time) (old []Entry) {
	count, decided := 0, false
	kept := map[v1beta1.PointRank]bool{v1beta1.RankRendered: true}
	for _, e := range entries {
		if e.Err != nil || r.Exempt[e.ID] {
			continue
		}
		newestOfRank := !kept[e.Rank] && !e.Suspect // it would no longer be suspect once the later points are gone
		last := newestOfRank || e.remembers && !decided
		kept[e.Rank] = kept[e.Rank] || newestOfRank
		decided = decided || e.decidesData
		if count >= max(r.Count, 1) && now.Sub(e.Time) > r.Age && !last {
			old = append(old, e)
		}
		if !e.IsCopy() {
			count++
		}
	}
	return old
}

// Prune deletes the expired points and snapshots of all clusters. It deletes a blob if none has named it in this call and in
// the one before, which leaves another process time to finish a point. It stops at the first error.
func (l *Library) Prune(ctx context.Context, r Retention, now time.Time) error {
	all, err := everything(ctx, l, "")
	if err != nil {
		return err
	}
	byCluster := map[string][]Entry{}
	for _, e := range all {
		group := e.file.prefix + e.file.owner
		byCluster[group] = append(byCluster[group], e)
	}
	for _, entries := range byCluster {
		markSuspects(entries)
		if err := l.pruneCluster(ctx, entries, r.expired(entries, now)); err != nil {
			return err
		}
	}
	return errors.Join(l.pruneSecrets(ctx, r, now), l.pruneBlobs(ctx))
}

// everything is Library.list for all files that name blobs: the snapshots, and then the points.
func everything(ctx context.Context, l *Library, owner string) ([]Entry, error) {
	points, err := l.list(ctx, pointPrefix, owner)
	if err != nil {
		return nil, err
	}
	snapshots, err := l.list(ctx, snapshotPrefix, owner)
	return append(snapshots, points...), err
}

// pruneCluster deletes old points, unless the best of those that stay is damaged.
func (l *Library) pruneCluster(ctx context.Context, entries, old []Entry) error {
	if len(old) == 0 {
		return nil
	}
	readable := slices.DeleteFunc(slices.Clone(entries), func(e Entry) bool { return e.Err != nil })
	if _, err := l.Load(ctx, Query{}.sorted(readable)[0]); errors.Is(err, ErrUnusable) {
		return nil
	} else if err != nil {
		return err
	}
	for _, e := range slices.Backward(old) { // a point must not outlive the later one that makes it suspect
		if err := l.files.Delete(ctx, e.file.String()); err != nil {
			return fmt.Errorf("delete %s: %w", e.file.title(), err)
		}
		l.entries.Delete(e.file)
	}
	return nil
}

// sweepLimit limits how long runs wait for pruneBlobs. The next call deletes what is left.
const sweepLimit = 30 * time.Second

func (l *Library) pruneBlobs(ctx context.Context) error {
	l.adding.Lock()
	defer l.adding.Unlock()
	ctx, cancel := context.WithTimeout(ctx, sweepLimit)
	defer cancel()
	before := l.unused
	l.unused = nil
	var names []string
	for key := l.key; key != nil; key = key.older {
		ofKey, err := l.files.List(ctx, key.blobPrefix())
		if err != nil {
			return fmt.Errorf("list the blobs: %w", err)
		}
		names = append(names, ofKey...)
	}
	points, err := everything(ctx, l, "")
	if err != nil {
		return err
	}
	used := map[string]bool{}
	for _, e := range points {
		if e.Err != nil && !errors.Is(e.Err, errOtherKey) {
			return fmt.Errorf("no blobs are deleted until this point is repaired or deleted, because it may need them: %w", e.Err)
		}
		for _, signature := range e.blobs {
			used[signature] = true
		}
	}
	l.unused = map[string]bool{}
	unused := slices.DeleteFunc(names, func(name string) bool { return used[name[strings.LastIndex(name, "-")+1:]] })
	for _, name := range unused {
		l.unused[name] = true
	}
	return each(ctx, len(unused), func(ctx context.Context, i int) error {
		if !before[unused[i]] {
			return nil
		}
		return l.files.Delete(ctx, unused[i])
	})
}

// Forget deletes the kept Secrets, CA keys, snapshots and points of a cluster. The points go last, so that a user can repeat the
// call after an error. Prune deletes their blobs later. Reports stay.
func Forget(ctx context.Context, l *Library, id ID) error {
	own := id.inNames() + "-"
	caKeys := secretsPrefix + caQuery(id).ID.inNames() + "-"
	for _, prefix := range []string{caKeys, secretsPrefix + own, snapshotPrefix + own, pointPrefix + own} {
		names, err := l.files.List(ctx, prefix)
		for _, name := range names {
			if err == nil { // a point must not outlive the later one that makes it suspect
				err = l.files.Delete(ctx, name)
			}
		}
		if err == nil {
			names, err = l.files.List(ctx, prefix)
		}
		if err != nil {
			return fmt.Errorf("delete from the store: %w", err)
		}
		if len(names) > 0 {
			return fmt.Errorf("the store still has %s; if Object Lock protects it, try again when that has ended", l.files.Address(names[0]))
		}
	}
	return nil
}
