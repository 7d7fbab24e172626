package point

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery"
)

// A snapshot is stored like a point, with the objects of a cluster in place of those of Git. Point.Index is the object that
// lists the others. The Secrets are a file of their own, because a pack also carries the objects of expired snapshots.
const (
	secretsOfSnapshot = "secrets"
	censusOfSnapshot  = "census"
)

// AddSnapshot stores the objects of the cluster that a run deletes, reads them back, and returns the name of the snapshot.
// It notes in the preview what it leaves out.
func (k Keeper) AddSnapshot(ctx context.Context, scope recovery.Scope, run string, of *loss.Preview) (string, error) {
	id, err := k.PinID(ctx, scope.Old.Key(), scope.Old.Spec, nil)
	if err != nil {
		return "", err
	}
	p := Point{ID: id, Plan: scope.Old.Key(), Run: run, Time: of.At.UTC()}
	p.Spec.Source.URL = scope.Old.Spec.Source.URL
	objects := of.Objects
	if scope.Old.Spec.Teardown.Snapshot == v1beta1.SnapshotWithoutSecrets {
		objects = slices.DeleteFunc(slices.Clone(objects), loss.Saved.IsSecret)
		of.Notes = append(of.Notes, "the snapshot has no Secrets (spec.teardown.snapshot)")
	}
	if err := p.hold(objects); err != nil {
		return "", err
	}
	if of.Census != nil {
		if p.Inputs.Files[censusOfSnapshot], err = json.Marshal(of.Census); err != nil {
			return "", fmt.Errorf("encode what runs in the cluster: %w", err)
		}
	}
	return k.Points.Add(ctx, p)
}

// CheckRoom fails if the store is full or read-only. It writes a small blob, once for each time, which Prune deletes again.
func (k Keeper) CheckRoom(ctx context.Context, at time.Time) error {
	content, key := []byte(stamp(at)), k.Points.key
	signature := key.sign(forBlob, content)
	return k.Points.write(ctx, key.blobPrefix()+signature, forBlob, signature, content)
}

// LastCensus returns what ran in the last cluster that came up, and the name of its snapshot. It returns nil if that
// cluster has none, because it died.
func (k Keeper) LastCensus(ctx context.Context, side recovery.Side) (census loss.Census, name string, err error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	q, err := k.Query(ctx, side)
	if err != nil {
		return nil, "", err
	}
	entries, err := everything(ctx, k.Points, q.ID.inNames()+"-")
	if err != nil {
		return nil, "", err
	}
	slices.SortStableFunc(entries, func(a, b Entry) int { return strings.Compare(b.file.time, a.file.time) })
	i := slices.IndexFunc(entries, func(e Entry) bool {
		return e.census != "" || e.RanForReal() || e.Err != nil && e.file.prefix == snapshotPrefix
	})
	if i < 0 || entries[i].RanForReal() {
		return nil, "", nil
	}
	e := entries[i]
	if e.Err != nil {
		return nil, "", e.Err
	}
	content, err := k.Points.blob(ctx, e.census)
	if err == nil {
		err = json.Unmarshal(content, &census)
	}
	return census, e.Name, err
}

// hold makes a point the snapshot of some objects.
func (p *Point) hold(objects []loss.Saved) error {
	p.Inputs = &inputs.Content{Objects: map[string][]byte{}}
	add := func(content []byte) string {
		hash := digest(string(content))
		p.Inputs.Objects[hash] = content
		return hash
	}
	var secrets []loss.Saved
	var index strings.Builder
	for _, object := range objects {
		if object.IsSecret() {
			secrets = append(secrets, object)
			continue
		}
		content, err := json.Marshal(object)
		if err != nil {
			return fmt.Errorf("encode %s: %w", object.ID, err)
		}
		index.WriteString(add(content) + "\n")
	}
	p.Index = add([]byte(index.String()))
	content, err := json.Marshal(secrets)
	p.Inputs.Files = map[string][]byte{secretsOfSnapshot: content}
	return err
}

// held reverses hold. Its error does not quote an object.
func (p *Point) held() (objects []loss.Saved, err error) {
	err = json.Unmarshal(p.Inputs.Files[secretsOfSnapshot], &objects)
	for hash := range strings.FieldsSeq(string(p.Inputs.Objects[p.Index])) {
		var object loss.Saved
		err = cmp.Or(err, json.Unmarshal(p.Inputs.Objects[hash], &object))
		objects = append(objects, object)
	}
	if err != nil {
		return nil, fmt.Errorf("snapshot %s: %w", p.Name, errDamaged)
	}
	return objects, nil
}

// LastSnapshot stands for the newest snapshot of a cluster that came up, in a SnapshotQuery.
const LastSnapshot = "last"

// SnapshotQuery selects objects of a snapshot.
type SnapshotQuery struct {
	// Name is that of a snapshot or of the run that took it, or LastSnapshot. If it is empty, the snapshots are listed.
	Name string `json:"name,omitempty"`
	// All selects every object, and not only those that Git lacks.
	All bool `json:"all,omitempty"`
	// OnlyPublic leaves out Secrets, and other objects that may have credentials.
	OnlyPublic bool `json:"-"`
}

// selects reports whether a snapshot matches. A damaged one may be the last, so users must learn about it.
func (q SnapshotQuery) selects(e Entry) bool {
	if q.Name == LastSnapshot {
		return e.census != "" || e.Err != nil
	}
	return q.Name == e.Name || q.Name == e.Run
}

// Snapshots is the answer to a SnapshotQuery.
type Snapshots struct {
	// Found has the snapshots that match, the newest first. With a name, it has one.
	Found []v1beta1.RecoveryPoint `json:"found"`
	// Objects are the selected ones of that snapshot. Hidden counts those that OnlyPublic has left out.
	Objects []loss.Saved `json:"objects,omitempty"`
	Hidden  int          `json:"hidden,omitempty"`
}

// Snapshots reads the snapshots of a plan's cluster.
func (k Keeper) Snapshots(ctx context.Context, plan *v1beta1.RecoveryPlan, q SnapshotQuery) (s Snapshots, err error) {
	if k.Points == nil {
		return s, errors.New("the controller has no store, so it takes no snapshots")
	}
	of, err := k.Query(ctx, recovery.PlanScope(plan).Side)
	if err != nil {
		return s, err
	}
	entries, err := k.Points.list(ctx, snapshotPrefix, of.ID.inNames()+"-")
	if err != nil || q.Name == "" {
		for _, e := range entries {
			s.Found = append(s.Found, e.Listed())
		}
		return s, err
	}
	i := slices.IndexFunc(entries, q.selects)
	if i < 0 {
		return s, fmt.Errorf("plan %s has no snapshot %s. To list its snapshots: refloat loss %[1]s -n %[3]s --snapshots",
			plan.Name, text.Printable(q.Name, recovery.MaxWaiting), plan.Namespace)
	}
	p, err := k.Points.Load(ctx, entries[i])
	if err != nil {
		return s, err
	}
	objects, err := p.held()
	for _, object := range objects {
		switch {
		case !object.NotInGit && !q.All:
		case q.OnlyPublic && !object.Public:
			s.Hidden++
		default:
			s.Objects = append(s.Objects, object)
		}
	}
	s.Found = append(s.Found, entries[i].Listed())
	return s, err
}
