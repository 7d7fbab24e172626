package data

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// keepLonger is how long after the next rebuild a last backup should expire. It is the only copy of the last
	// writes, and a rebuild can fail or be put off for weeks.
	keepLonger = 30 * 24 * time.Hour
	// writeTimeout is how long a running cluster may refuse a write, while its writers are stopped.
	writeTimeout = time.Minute
	// maxVolumes and maxSaved are the limits of Backup.
	maxVolumes, maxSaved = 1024, 256 << 10
)

// BackUpOptions are the parameters of BackUp.
type BackUpOptions struct {
	// Attempt is the same for all calls until Resume, and differs from that of every other backup.
	Attempt string
	Next    Successor
	// NeededAt is when the backups will be restored at the latest.
	NeededAt time.Time
	// Memory is the one from before. Remember stores the new one.
	Memory   Memory
	Remember func(context.Context, Memory) error
}

// BackUp stops the writers, runs the proofs and takes a backup of each volume that Survey counts on. The writers
// stay stopped. It returns no record for a cluster that is Unfilled.
// The caller must have stopped Flux and Argo CD, and ctx must have a deadline.
func (c *Cluster) BackUp(ctx context.Context, p *Plan, o BackUpOptions) (*Record, error) {
	m := o.Memory
	if m.Unfilled {
		return nil, c.flush(ctx, p, o)
	}
	if !m.Exact || m.Attempt != o.Attempt {
		m = Memory{Exact: true, Attempt: o.Attempt, Stores: p.Stores(), Unrestored: m.Unrestored}
		l, err := c.quiesce(ctx, p, o.Next)
		if err != nil {
			return nil, err
		}
		if m.Last, err = c.backUpAll(ctx, p, l, o); err != nil {
			return nil, err
		}
		if err := c.stayedStopped(ctx, l); err != nil {
			return nil, err
		}
		for _, v := range l.volumes {
			m.Claims = append(m.Claims, v.claim.GetUID())
		}
		m.At = c.clock.Now()
		if err := o.Remember(ctx, m); err != nil {
			return nil, err
		}
	}
	return m.Last, c.cleanUp(ctx, false)
}

// flush takes the place of the backup in a cluster whose restore did not end. A database that has recovered can
// have got rows from clients that were not held, and the next cluster restores its whole archive.
func (c *Cluster) flush(ctx context.Context, p *Plan, o BackUpOptions) error {
	for _, s := range p.sources {
		unready := "it does not exist"
		err := c.await(ctx, stepLimit, func(v *view) (string, error) {
			for _, u := range v.list(named(s.Unstructured)) {
				variables := newTask(s, "", nil, nil).variables(v)
				variables["source"], unready = u.Object, ""
				return "", s.unreadable(s.tool.Unready.Into(&unready, variables))
			}
			return "", nil
		})
		if err == nil && s.tool.Database && !s.standby && unready == "" {
			_, err = c.backUp(ctx, s, nil, o)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Intact reports whether the cluster still has all claims of a last backup. A drain deletes them.
func (c *Cluster) Intact(ctx context.Context, m Memory) (bool, error) {
	v, left := c.view(ctx), 0
	for _, u := range v.list(query{kind: claimKind}) {
		if u.GetDeletionTimestamp() == nil && slices.Contains(m.Claims, u.GetUID()) {
			left++
		}
	}
	return left == len(m.Claims), v.err
}

// quiesce finds the data and stops its writers. It stops nothing if a backup could not start.
func (c *Cluster) quiesce(ctx context.Context, p *Plan, next Successor) (*live, error) {
	var l *live
	err := c.await(ctx, stepLimit, func(v *view) (_ string, err error) {
		if l, err = v.survey(p, next); err != nil {
			return "", err
		}
		return "", l.unready
	})
	if err != nil {
		return nil, err
	}
	return l, c.stopWriters(ctx, l)
}

func (c *Cluster) backUpAll(ctx context.Context, p *Plan, l *live, o BackUpOptions) (*Record, error) {
	record := &Record{StoppedAt: new(metav1.NewTime(c.clock.Now())), Backups: make([]Backup, len(l.sources))}
	var keys []string
	for _, s := range l.sources {
		keys = append(keys, keysOf(s, l.volumes)...)
	}
	if len(keys) > maxVolumes {
		return nil, failf("the cluster has %d volumes (limit %d)", len(keys), maxVolumes)
	}
	facts, err := c.prove(ctx, p, namespacesOf(keys), o.Attempt, stepLimit)
	if err != nil {
		return nil, err
	}
	for _, f := range facts {
		record.Proofs = append(record.Proofs, Proof{Name: f.name, Before: f.facts})
	}
	group, ctx := errgroup.WithContext(ctx)
	for i, s := range l.sources {
		group.Go(func() (err error) {
			record.Backups[i], err = c.backUp(ctx, s, l.volumes, o)
			return err
		})
	}
	record.Summary = fmt.Sprintf("backed up %s after the writers stopped", count(keys, l.sources))
	return record, group.Wait()
}

// backUp takes the backup of one source, and checks it volume by volume.
func (c *Cluster) backUp(ctx context.Context, s *source, volumes []*volume, o BackUpOptions) (none Backup, err error) {
	keys, name := keysOf(s, volumes), s.name(o.Attempt)
	t := newTask(s, name, keys, volumes)
	t.given["keep"], t.refusalTimeout = (o.NeededAt.Sub(c.clock.Now()) + keepLonger).Round(time.Hour).String(), writeTimeout
	var points []point
	if err = t.run(ctx, c, s.tool.BackUp); err == nil {
		err = t.read(ctx, c, s.tool.Points, &points)
	}
	if err != nil {
		return none, err
	}
	i := slices.IndexFunc(points, func(p point) bool { return p.Name == name })
	if i < 0 {
		return none, s.failf("backup %s did not succeed", name)
	}
	taken := points[i]
	switch missing := lacking(keys, taken.Volumes); {
	case len(missing) > 0:
		return none, s.failf("backup %s is complete, but lacks the data of %s", name, some(missing))
	case taken.Expires != nil && taken.Expires.Time.Before(o.NeededAt):
		return none, s.failf("backup %s expires at %s, before the next cluster can restore it", name, text.Timestamp(taken.Expires))
	case len(taken.Saved) > maxSaved:
		return none, s.failf("the description of backup %s has more than %d KiB", name, maxSaved>>10)
	}
	taken.Volumes = keys
	return taken.record(s), nil
}

// count returns a text such as "2 volumes and 1 database".
func count(keys []string, sources []*source) string {
	databases := len(slices.DeleteFunc(slices.Clone(sources), func(s *source) bool { return !s.tool.Database }))
	switch volumes := len(keys) - databases; {
	case databases == 0:
		return text.Count(volumes, "volume")
	case volumes > 0:
		return text.Count(volumes, "volume") + " and " + text.Count(databases, "database")
	}
	return text.Count(databases, "database")
}
