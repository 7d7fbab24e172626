package point

import (
	"context"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/data"
)

func (p *Point) aboutData() v1beta1.PointData {
	switch {
	case p.Restored != nil && p.Restored.Restored:
		return v1beta1.PointRestored
	case p.Verified || p.Data == nil:
		return ""
	case p.Data.Exact:
		return v1beta1.PointBackedUp
	}
	return v1beta1.PointOutdated
}

// IsCopy reports whether AddData stored the point. Such a point is chosen only by its name.
func (e Entry) IsCopy() bool { return e.remembers && e.Rank == v1beta1.RankRendered }

// AddData records a last backup, or that writes went on after the one that the store knows. It copies the newest
// point that q allows, so no manifests enter the store that a preflight has not let in.
func (l *Library) AddData(ctx context.Context, q Query, run string, m data.Memory, now time.Time) error {
	if m.Exact {
		now = m.At // a repeated call stores nothing
	} else {
		entries, err := l.List(ctx, q.ID)
		i := slices.IndexFunc(entries, func(e Entry) bool { return e.decidesData })
		if err != nil || i < 0 || entries[i].Data != v1beta1.PointBackedUp {
			return err
		}
	}
	q.Newest = true
	p, _, err := l.Choose(ctx, q)
	if err != nil {
		return err
	}
	p.Verified, p.Operation, p.Simulated, p.Promoted, p.Restored = false, "", false, "", nil
	p.Disproved = nil
	p.Run, p.Time, p.Data, p.CompromisedSince = run, now.UTC(), &m, q.CompromisedSince.UTC()
	_, err = l.Add(ctx, *p)
	return err
}

// Recall returns what the points know of the data of a cluster; nil if that is nothing, or not newer than known,
// which can be nil. It passes over the points of an attack and those that cannot be read, but an earlier backup is
// then not exact.
func (l *Library) Recall(ctx context.Context, q Query, known *data.Memory) (*data.Memory, error) {
	entries, err := l.List(ctx, q.ID)
	entries = slices.DeleteFunc(entries, func(e Entry) bool { return e.Err == nil && !e.decidesData })
	i := slices.IndexFunc(entries, func(e Entry) bool { return e.Err == nil && !e.Suspect && e.Predates(q.CompromisedSince) })
	if err != nil || i < 0 {
		return nil, err
	}
	p, err := l.manifest(ctx, entries[i].file)
	if err != nil || p.Data == nil {
		return nil, err
	}
	m := p.Data
	m.Exact = m.Exact && i == 0 && !p.Verified
	if known == nil || known.At.Before(m.At) || known.Exact && !m.Exact && known.At.Before(p.Time) {
		return m, nil
	}
	return nil, nil
}
