package data

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// recordLabel is the value of keys.LabelData on the ConfigMap with the result of a restore. It stays in the cluster, so
// that no later call restores over data that the workloads have changed since.
const recordLabel = "record"

// RestoreOptions are the parameters of Restore.
type RestoreOptions struct {
	// Attempt is a DNS label that is the same for all calls for this cluster, and differs for every other one.
	Attempt string
	Memory  Memory
	// Always fails if there is no backup, also for the first cluster.
	Always bool
	// StoppedAt is when writes stopped, unless Memory is exact.
	StoppedAt time.Time
	// Promote makes the standby databases writable. With Exists, nothing else is done.
	Promote, Exists bool
	// Older allows the newest backups that there are, if the last ones cannot be restored.
	Older bool
	// Outdated is true if the manifests can be older than the cluster that had the data, as those of a recovery point.
	Outdated bool
	// Shared is true if the cluster that had the data may still run.
	Shared bool
	// Release is called for a database that has its data. Its manifest can be applied from then on.
	Release func(manifests.ID)
	// Filled is called before anything can write to the data. It gets Memory.Unrestored for the new cluster.
	Filled func(ctx context.Context, unrestored []Backup) error
}

// Restore fills the volumes and databases of a new cluster, and runs the proofs. The caller applies the manifests
// at the same time, except those of Plan.Held. ctx must have a deadline.
func (c *Cluster) Restore(ctx context.Context, p *Plan, o RestoreOptions) (*Record, error) {
	kept := object(configMapKind, metav1.NamespaceSystem, "refloat-data-"+o.Attempt)
	kept.SetLabels(map[string]string{keys.LabelData: recordLabel})
	var record *Record
	err := c.await(ctx, stepLimit, func(v *view) (string, error) {
		for _, u := range v.list(named(kept)) {
			if json.Unmarshal([]byte(nested.String(u.Object, "data", recordLabel)), &record) != nil || record == nil {
				return "", failf("ConfigMap %s with the result of the restore is damaged; rebuild the cluster", key(kept))
			}
		}
		return "", nil
	})
	if err == nil && record == nil {
		if record, err = c.restore(ctx, p, o); err == nil {
			err = c.keep(ctx, kept, record)
		}
	}
	if err == nil {
		err = errors.Join(o.Filled(ctx, record.Unrestored), c.cleanUp(ctx, true))
		record.Unrestored = nil
	} else if _, final := errors.AsType[*Error](err); final {
		// A schedule would back up the pods that hold the volumes, and a retry would find the failed Job.
		bounded, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
		defer cancel()
		_ = c.cleanUp(bounded, false) // the first error says more
	}
	return record, err
}

func (c *Cluster) keep(ctx context.Context, kept *unstructured.Unstructured, record *Record) error {
	raw, err := json.Marshal(record)
	if err != nil {
		return err
	}
	kept.Object["data"] = map[string]any{recordLabel: string(raw)}
	return c.await(ctx, stepLimit, func(*view) (string, error) {
		if err := c.guard(ctx); err != nil {
			return "", err
		}
		return "", c.create(ctx, kept)
	})
}

func (c *Cluster) restore(ctx context.Context, p *Plan, o RestoreOptions) (*Record, error) {
	var chosen []choice
	pending := o.Memory.pending() // the summary names an expired backup for a last time
	if !o.Exists {
		var found map[*source][]point
		var err error
		o.Memory.Unrestored = usable(o.Memory.Unrestored, nil, c.clock.Now())
		if chosen, found, err = c.fill(ctx, p, &o); err != nil {
			return nil, err
		}
		pending = p.withAbsent(pending, o, found)
	}
	for _, s := range p.sources {
		if !s.standby || !o.Promote {
			continue
		}
		if err := newTask(s, s.name(o.Attempt), nil, nil).run(ctx, c, s.tool.Promote); err != nil {
			return nil, err
		}
		chosen = append(chosen, choice{s, point{Volumes: keysOf(s, nil)}})
	}
	var keys []string
	for _, one := range chosen {
		keys = append(keys, one.Volumes...)
	}
	facts, err := c.prove(ctx, p, namespacesOf(keys), o.Attempt, 0)
	if err != nil {
		return nil, err
	}
	record, err := result(chosen, facts, o)
	if err == nil {
		p.addGaps(record, o, pending, c.clock.Now())
	}
	return record, err
}

// fill chooses the backups and restores them. What needs no bucket to be chosen starts at once, so that a
// database does not wait for another tool. found has all backups in the buckets.
func (c *Cluster) fill(ctx context.Context, p *Plan, options *RestoreOptions) (chosen []choice, found map[*source][]point, err error) {
	o := *options
	group, ctx := errgroup.WithContext(ctx)
	started := map[*source]bool{}
	start := func(chosen []choice) {
		chosen = slices.DeleteFunc(slices.Clone(chosen), func(one choice) bool { return started[one.source] })
		for _, one := range chosen {
			started[one.source] = true
			group.Go(func() error { return c.restoreOne(ctx, p, one, o) })
		}
	}
	latest := slices.DeleteFunc(slices.Clone(p.sources), func(s *source) bool { return !s.tool.Latest })
	early := &Plan{part: true, volumes: p.volumes, sources: latest}
	if chosen, err := early.choose(o.Memory, nil, o.Always); err == nil {
		start(chosen)
	}
	group.Go(func() (err error) {
		if found, err = c.open(ctx, p); err == nil {
			options.Memory.Exact = o.Memory.Exact && !o.Memory.overtaken(found)
			chosen, err = p.choose(options.Memory, found, o.Always)
			if err != nil && o.Older && options.Memory.Exact {
				options.Memory.Exact, options.StoppedAt = false, o.Memory.At
				chosen, err = p.choose(options.Memory, found, o.Always)
			}
		}
		start(chosen)
		return err
	})
	err = group.Wait()
	return chosen, found, err
}

// open lists the backups in the buckets. The sources of one tool take turns, because opening may restart it.
func (c *Cluster) open(ctx context.Context, p *Plan) (map[*source][]point, error) {
	found := map[*source][]point{}
	for _, s := range p.sources {
		if len(s.tool.Open) == 0 {
			continue
		}
		var points []point
		t := newTask(s, "", nil, nil)
		if err := t.run(ctx, c, s.tool.Open); err != nil {
			return nil, err
		}
		if err := t.read(ctx, c, s.tool.Points, &points); err != nil {
			return nil, err
		}
		// The tool deletes an expired backup at any moment, also while it is being restored.
		found[s] = slices.DeleteFunc(points, func(p point) bool { return p.Expires != nil && p.Expires.Time.Before(c.clock.Now()) })
	}
	return found, nil
}

// restoreOne restores one backup, and checks it volume by volume.
func (c *Cluster) restoreOne(ctx context.Context, p *Plan, one choice, o RestoreOptions) error {
	s := one.source
	if o.Shared && s.tool.Exclusive != "" {
		return s.failf("it cannot be restored while the old cluster may still run, because %s", s.tool.Exclusive)
	}
	var volumes []*volume
	for _, k := range one.Volumes {
		if v := p.volume(k); v != nil && !s.tool.Database {
			volumes = append(volumes, v)
		}
	}
	t := newTask(s, s.name(append([]string{o.Attempt}, one.Volumes...)...), one.Volumes, volumes)
	var saved any
	if len(one.Saved) > 0 && json.Unmarshal(one.Saved, &saved) != nil {
		return s.failf("the description of backup %s is damaged", one.Name)
	}
	t.given["point"] = map[string]any{"name": one.Name, "saved": saved}
	var restored []string
	err := c.createNamespaces(ctx, namespacesOf(one.Volumes))
	if err == nil {
		err = t.run(ctx, c, s.tool.Restore)
	}
	if err == nil {
		err = t.read(ctx, c, s.tool.Restored, &restored)
	}
	if missing := lacking(one.Volumes, restored); err == nil && len(missing) > 0 {
		return s.failf("the restore has ended, but did not fill %s", some(missing))
	}
	if err == nil && s.tool.Database && o.Release != nil {
		o.Release(s.ID())
	}
	return err
}

// createNamespaces does not wait for the manifests, because a namespace can be ordered after a held object. The
// API server refuses pods until the default account exists.
func (c *Cluster) createNamespaces(ctx context.Context, names []string) error {
	return c.await(ctx, stepLimit, func(v *view) (waiting string, err error) {
		for _, name := range names {
			if len(v.list(named(object(accountKind, name, "default")))) == 0 && v.err == nil {
				if err := c.guard(ctx); err != nil {
					return "", err
				}
				waiting, err = "namespace "+name, errors.Join(err, c.create(ctx, object(namespaceKind, "", name)))
			}
		}
		return waiting, err
	})
}
