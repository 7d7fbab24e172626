package point

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// MaxInputs limits the inputs of a point, in bytes. They are in memory while a run uses them.
const MaxInputs = 1 << 30

// parallel is how many requests one operation sends to the store at a time.
const parallel = 8

// Files is the store. Package internal/store documents the methods.
type Files interface {
	Put(ctx context.Context, name string, file []byte) error
	Get(ctx context.Context, name string, limit int64) ([]byte, error)
	List(ctx context.Context, prefix string) ([]string, error)
	Delete(ctx context.Context, name string) error
	Address(name string) string
}

// locking is a store that may have S3 Object Lock.
type locking interface {
	Search(ctx context.Context, name string, limit int64, renew bool, accept func(file []byte) bool) (bool, error)
}

// Library has the recovery points and reports of all plans. It is safe for concurrent use.
type Library struct {
	files Files
	key   *Key
	// entries caches an Entry for each fileName. A name never gets another content.
	entries sync.Map
	// adding keeps Prune from deleting the blobs of a point that is being written.
	adding sync.RWMutex
	// reporting has a sync.Mutex for each plan, so that no two reports follow the same one.
	reporting sync.Map
	// unused are the blobs that no point named during the last Prune.
	unused map[string]bool
}

// New returns the library in a store.
func New(files Files, key *Key) *Library { return &Library{files: files, key: key} }

// InUse reports whether a store has points, of any key.
func InUse(ctx context.Context, files Files) (bool, error) {
	names, err := files.List(ctx, pointPrefix)
	return len(names) > 0, err
}

// Entry is a point in a listing.
type Entry struct {
	// These are as in Point. With Err, only Name is set.
	Name, Run, Commit     string
	Digest, ClusterDigest string
	ID                    ID
	// Repository is that of the plan at that time.
	Repository string
	Time       time.Time
	Rank       v1beta1.PointRank
	Simulated  bool
	Promoted   string
	Disproved  []string
	// Data is as in v1beta1.RecoveryPoint.
	Data v1beta1.PointData
	// Suspect is true if a later point says that the plan was compromised when this one was stored.
	Suspect bool
	// Err is why the point cannot be used. It wraps ErrUnusable.
	Err error

	// Cluster is the name at that time. With nameInGit, the ID has an earlier one.
	Cluster string

	file  fileName
	blobs []string
	plan  types.NamespacedName
	// census is the blob with what ran in the cluster of a snapshot; empty if that never came up.
	census string
	// compromisedSince is that of the plan at that time. All inputs of the point are older.
	compromisedSince time.Time
	// remembers is true if the point has Point.Data.
	remembers bool
	// decidesData is true if the point replaces what earlier ones say about the data.
	decidesData bool
}

// Listed returns the entry as the status of a plan has it, without Err.
func (e Entry) Listed() v1beta1.RecoveryPoint {
	p := v1beta1.RecoveryPoint{
		Name:      e.Name,
		Commit:    e.Commit,
		Rank:      e.Rank,
		Suspect:   e.Suspect,
		Run:       e.Run,
		Simulated: e.Simulated,
		Data:      e.Data,
	}
	if e.Err == nil {
		p.Time = new(metav1.NewTime(e.Time).Rfc3339Copy())
	}
	return p
}

// List returns the points of a cluster, the newest first. It reads no blobs.
func (l *Library) List(ctx context.Context, id ID) ([]Entry, error) {
	entries, err := l.list(ctx, pointPrefix, id.inNames()+"-")
	markSuspects(entries)
	return entries, err
}

// list returns the points or the snapshots of the clusters whose part of the name starts with owner.
func (l *Library) list(ctx context.Context, prefix, owner string) ([]Entry, error) {
	names, err := l.files.List(ctx, prefix+owner)
	if err != nil {
		return nil, fmt.Errorf("list the recovery points: %w", err)
	}
	var entries []Entry
	for _, name := range slices.Backward(names) {
		if file, ok := parseFileName(prefix, name); ok {
			entries = append(entries, Entry{Name: file.short(), file: file})
		}
	}
	return entries, each(ctx, len(entries), func(ctx context.Context, i int) error { return l.describe(ctx, &entries[i]) })
}

func (l *Library) describe(ctx context.Context, e *Entry) error {
	if known, ok := l.entries.Load(e.file); ok {
		*e = known.(Entry)
		return nil
	}
	m, err := l.manifest(ctx, e.file)
	if errors.Is(err, ErrUnusable) {
		e.Err = err
		return nil
	} else if err != nil {
		return err
	}
	e.Run, e.Commit, e.Time, e.Rank = m.Run, m.Commit, m.Time, m.Rank()
	e.Digest, e.ClusterDigest, e.Disproved = m.Digest, m.ClusterDigest, m.Disproved
	e.Simulated, e.Promoted, e.census = m.Simulated, m.Promoted, m.Files[censusOfSnapshot]
	e.ID, e.plan, e.Repository = m.ID, m.Plan, m.Spec.Source.URL
	e.Cluster, e.compromisedSince = m.Spec.Cluster.Name, m.CompromisedSince
	e.blobs, e.Data, e.remembers = m.blobs(), m.aboutData(), m.Data != nil
	e.decidesData = e.IsCopy() || m.Operation != "" && m.Operation != v1beta1.OperationDrill
	l.entries.Store(e.file, *e)
	return nil
}

// Load reads a point with all its blobs from the store, and checks their signatures.
func (l *Library) Load(ctx context.Context, e Entry) (*Point, error) {
	m, err := l.manifest(ctx, e.file)
	if err != nil {
		return nil, err
	}
	p := &m.Point
	p.Name, p.Inputs = e.Name, &inputs.Content{Files: map[string][]byte{}}
	names := slices.Collect(maps.Keys(m.Files))
	files := make([][]byte, len(names))
	packs, err := l.packs(ctx, m.Packs)
	if err == nil {
		err = each(ctx, len(names), func(ctx context.Context, i int) (err error) {
			files[i], err = l.blob(ctx, m.Files[names[i]])
			return err
		})
	}
	if err == nil {
		p.Setting, err = l.setting(ctx, m)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.file.title(), err)
	}
	for i, name := range names {
		p.Inputs.Files[name] = files[i]
	}
	p.Inputs.Objects = objectsIn(packs)
	return p, nil
}

func (l *Library) manifest(ctx context.Context, file fileName) (*manifest, error) {
	content, err := l.read(ctx, file.String(), forPoint, file.signature)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file.title(), err)
	}
	m := &manifest{}
	switch err := json.Unmarshal(content, m); {
	case m.Format > format:
		return nil, fmt.Errorf("%s: %w", file.title(), errNewer)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", file.title(), errDamaged)
	case fileNameOf(&m.Point, file.signature) != file:
		return nil, fmt.Errorf("%s: %w", file.title(), unusable("it is a renamed copy of a point of another cluster or time"))
	}
	return m, nil
}

func (l *Library) packs(ctx context.Context, signatures []string) ([]pack, error) {
	contents := make([][]byte, len(signatures))
	err := each(ctx, len(contents), func(ctx context.Context, i int) (err error) {
		contents[i], err = l.blob(ctx, signatures[i])
		return err
	})
	if err != nil {
		return nil, err
	}
	return readPacks(signatures, contents)
}

func (l *Library) blob(ctx context.Context, signature string) ([]byte, error) {
	for key := l.key; ; key = key.older {
		content, err := l.read(ctx, key.blobPrefix()+signature, forBlob, signature)
		if key.older == nil || !errors.Is(err, errMissing) {
			return content, err
		}
	}
}

// read returns the content of a file if it has the signature.
func (l *Library) read(ctx context.Context, name, purpose, signature string) ([]byte, error) {
	file, err := l.files.Get(ctx, name, limits[purpose].stored)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = fmt.Errorf("%s: %w", l.files.Address(name), errMissing)
	case errors.Is(err, fs.ErrInvalid):
		err = unusable(err.Error())
	case err != nil:
		return nil, err
	default:
		if file, err = l.key.open(file, purpose, signature); err == nil {
			return file, nil
		}
		err = fmt.Errorf("%s: %w", l.files.Address(name), err)
	}
	// Object Lock keeps the version that an attacker has overwritten or deleted.
	switch content, found, failed := l.search(ctx, name, purpose, signature, false); {
	case errors.Is(failed, fs.ErrInvalid): // err may say "another key", which would let Prune delete the blobs
		return nil, unusable(failed.Error())
	case found || failed != nil:
		return content, failed
	}
	return nil, err
}

// search returns the content of the locked version of a file that has the signature, and may renew its lock.
func (l *Library) search(ctx context.Context, name, purpose, signature string, renew bool) (content []byte, found bool, err error) {
	if files, ok := l.files.(locking); ok {
		found, err = files.Search(ctx, name, limits[purpose].stored, renew, func(file []byte) bool {
			var wrong error
			content, wrong = l.key.open(file, purpose, signature)
			return wrong == nil
		})
	}
	return content, found, err
}

// each calls do for the numbers below n, several at a time, and returns the first error.
func each(ctx context.Context, n int, do func(context.Context, int) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for i := range n {
		group.Go(func() error {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			return do(ctx, i)
		})
	}
	return group.Wait()
}
