package chaos

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
)

// pointFirst is design rule 18.
const pointFirst = "point-before-deleted"

// pointStore is the directory with the recovery points of one trial.
type pointStore struct {
	Dir string
	Key []byte
}

func (t *trial) store() pointStore {
	return pointStore{Dir: filepath.Join(t.dir, "store-"+t.namespace), Key: t.storeKey}
}

func (s pointStore) open() (*point.Library, error) {
	files, err := store.Open(s.Dir)
	if err != nil {
		return nil, err
	}
	key, err := point.ParseKey(s.Key)
	return point.New(files, key), err
}

// load returns the points of a plan that are complete.
func (s pointStore) load(ctx context.Context, plan types.NamespacedName) (points []*point.Point, err error) {
	library, err := s.open()
	if err != nil {
		return nil, err
	}
	var id point.ID
	if clusters, _ := library.Clusters(ctx, point.Query{Plan: plan}, ""); len(clusters) > 0 { // otherwise the list is empty
		id = clusters[0].ID
	}
	entries, err := library.List(ctx, id)
	for _, e := range entries {
		p, failed := library.Load(ctx, e)
		if err = errors.Join(err, failed); failed == nil {
			points = append(points, p)
		}
	}
	return points, err
}

// asOf returns a copy with the files that were written before a time.
func (s pointStore) asOf(at time.Time) (pointStore, error) {
	then := pointStore{Dir: s.Dir + "-then", Key: s.Key}
	err := os.Mkdir(then.Dir, 0o700)
	for _, pattern := range []string{"*", "*/*"} {
		names, _ := fs.Glob(os.DirFS(s.Dir), pattern) // a store that is gone has none
		for _, name := range names {
			from, to := filepath.Join(s.Dir, name), filepath.Join(then.Dir, name)
			if info, gone := os.Stat(from); gone == nil && !info.IsDir() && info.ModTime().Before(at) {
				err = errors.Join(err, os.MkdirAll(filepath.Dir(to), 0o700), os.Link(from, to))
			}
		}
	}
	return then, err
}

// storedFirst returns a violation unless the store had a point when the API server got the deletion of the old
// cluster. That cluster answers, so this also holds for a failover that takes it for dead.
func (t *trial) storedFirst(ctx context.Context, events []auditlog.Event) []auditlog.Breach {
	side := sidesOf(t.point.Operation)
	i := slices.IndexFunc(events, func(e auditlog.Event) bool {
		return e.Verb == "delete" && e.Wrote() && e.ObjectRef.Resource == "clusters" && e.ObjectRef.Name == side.from
	})
	if i < 0 {
		return nil
	}
	var points []*point.Point
	then, err := t.store().asOf(events[i].Received.Time)
	if err == nil {
		points, err = then.load(ctx, types.NamespacedName{Namespace: t.namespace, Name: side.fromPlan})
	}
	if len(points) > 0 {
		return nil
	}
	return []auditlog.Breach{{Rule: pointFirst, What: errors.Join(fmt.Errorf("%s: no recovery point was stored", events[i]), err).Error()}}
}

// storedPoints describes the points at the end. Equal ones count once, because a deposed controller may
// store the same as its successor.
func (t *trial) storedPoints(ctx context.Context) (found []string) {
	plans := []string{planName}
	if takesOver(t.point.Operation) {
		plans = []string{sidesOf(t.point.Operation).fromPlan, sidesOf(t.point.Operation).toPlan}
	}
	for _, plan := range plans {
		points, err := t.store().load(ctx, types.NamespacedName{Namespace: t.namespace, Name: plan})
		if err != nil {
			found = append(found, err.Error())
		}
		for _, p := range points {
			found = append(found, fmt.Sprintf("plan %s, commit %s, rank %s", plan, p.Commit, p.Rank()))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// storedReports describes the reports at the end, and what is wrong with them.
func (t *trial) storedReports(ctx context.Context) (found []string) {
	library, err := t.store().open()
	if err != nil {
		return []string{err.Error()}
	}
	problems, err := library.Reports(ctx, point.ReportQuery{}, func(stored point.Report) error {
		r, err := report.FromJSON(stored.Content)
		if err == nil {
			found = append(found, fmt.Sprintf("%s of plan %s: %s", r.Operation, r.Plan, r.Result))
		}
		return err
	})
	if err := errors.Join(append(problems, err)...); err != nil {
		found = append(found, err.Error())
	}
	slices.Sort(found)
	return found
}

// storeGone puts a file in the place of the store's directory.
func storeGone(_ context.Context, t *trial) error {
	return errors.Join(os.RemoveAll(t.store().Dir), os.WriteFile(t.store().Dir, nil, 0o600))
}
