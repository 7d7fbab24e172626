package point

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// Add stores a point or a snapshot, reads each of its files back, and returns its name. If the plan already has it,
// Add only reads it back, so a process can repeat the call after a crash.
func (l *Library) Add(ctx context.Context, p Point) (string, error) {
	l.adding.RLock()
	defer l.adding.RUnlock()
	entries, err := l.list(ctx, p.prefix(), p.ID.inNames()+"-")
	if err != nil {
		return "", err
	}
	entries = slices.DeleteFunc(entries, func(e Entry) bool { return e.Err != nil })
	if i := slices.IndexFunc(entries, p.repeats); i >= 0 {
		if _, err := l.Load(ctx, entries[i]); !errors.Is(err, ErrUnusable) {
			return entries[i].Name, err
		}
	}
	m := &manifest{Format: format, Point: p}
	// A point must not carry the objects of a repository that the plan had before.
	if len(entries) == 0 || entries[0].Repository != p.Spec.Source.URL {
		entries = l.related(&p)
	}
	earlier, err := New(l.files, l.key.withoutOlder()).earlierPacks(ctx, entries)
	if err == nil {
		err = l.addBlobs(ctx, m, earlier)
	}
	if err == nil {
		err = l.renewLocks(ctx, m.blobs())
	}
	if err != nil {
		return "", err
	}
	content, err := json.Marshal(m)
	if err != nil {
		return "", fmt.Errorf("encode the recovery point: %w", err)
	}
	file := fileNameOf(&p, l.key.sign(forPoint, content))
	if err := l.write(ctx, file.String(), forPoint, file.signature, content); err != nil {
		return "", err
	}
	return file.short(), l.confirm(ctx, &Entry{Name: file.short(), file: file})
}

// confirm reads the blobs of a new point again. Until the point named them, Prune in another process could delete them.
func (l *Library) confirm(ctx context.Context, e *Entry) error {
	if err := l.describe(ctx, e); err != nil || e.Err != nil { // related now finds it
		return errors.Join(err, e.Err)
	}
	return each(ctx, len(e.blobs), func(ctx context.Context, i int) error {
		if _, err := l.blob(ctx, e.blobs[i]); err != nil {
			return fmt.Errorf("read back what was written: %w", err)
		}
		return nil
	})
}

func (p *Point) repeats(e Entry) bool {
	return e.Run == p.Run && e.Time.Equal(p.Time) && e.Commit == p.Commit && e.Rank == p.Rank()
}

// related returns the known points of the same namespace and repository, the newest first. The first point of a
// plan shares their packs.
func (l *Library) related(p *Point) (entries []Entry) {
	for _, known := range l.entries.Range {
		e := known.(Entry)
		if e.file.prefix == p.prefix() && e.plan.Namespace == p.Plan.Namespace && e.Repository == p.Spec.Source.URL {
			entries = append(entries, e)
		}
	}
	slices.SortFunc(entries, func(a, b Entry) int { return b.Time.Compare(a.Time) })
	return entries
}

// earlierPacks returns the packs of the newest point. If one is damaged it returns none, so that the
// objects are written again.
func (l *Library) earlierPacks(ctx context.Context, entries []Entry) ([]pack, error) {
	if len(entries) == 0 {
		return nil, nil
	}
	var packs []pack
	m, err := l.manifest(ctx, entries[0].file)
	if err == nil {
		packs, err = l.packs(ctx, m.Packs)
	}
	if errors.Is(err, ErrUnusable) {
		return nil, nil
	}
	return packs, err
}

// addBlobs stores the blobs of a point, and names them in its manifest.
func (l *Library) addBlobs(ctx context.Context, m *manifest, earlier []pack) error {
	kept := reuse(earlier, m.Inputs.Objects)
	packs, err := writePacks(kept, m.Inputs.Objects)
	if err != nil {
		return fmt.Errorf("pack the commits: %w", err)
	}
	blobs := map[string][]byte{}
	add := func(content []byte) string {
		signature := l.key.sign(forBlob, content)
		blobs[signature] = content
		return signature
	}
	m.Files = map[string]string{}
	for _, p := range kept {
		m.Packs = append(m.Packs, p.signature)
	}
	for _, content := range packs {
		m.Packs = append(m.Packs, add(content))
	}
	for name, content := range m.Inputs.Files {
		m.Files[name] = add(content)
	}
	setting, err := json.Marshal(m.Setting)
	if err != nil {
		return fmt.Errorf("encode the Secrets of the plan: %w", err)
	}
	m.SettingBlob = add(setting)
	signatures := slices.Collect(maps.Keys(blobs))
	return each(ctx, len(signatures), func(ctx context.Context, i int) error {
		return l.write(ctx, l.key.blobPrefix()+signatures[i], forBlob, signatures[i], blobs[signatures[i]])
	})
}

// renewLocks keeps shared blobs under Object Lock for as long as the point that is about to be written.
func (l *Library) renewLocks(ctx context.Context, signatures []string) error {
	return each(ctx, len(signatures), func(ctx context.Context, i int) error {
		_, _, err := l.search(ctx, l.key.blobPrefix()+signatures[i], forBlob, signatures[i], true)
		return err
	})
}

// write makes sure that the store returns content for a name. It replaces a file only if that is damaged.
func (l *Library) write(ctx context.Context, name, purpose, signature string, content []byte) error {
	if _, err := l.read(ctx, name, purpose, signature); !errors.Is(err, ErrUnusable) {
		return err
	}
	file, err := l.key.seal(purpose, content)
	if err != nil {
		return fmt.Errorf("encrypt %s: %w", name, err)
	}
	if limit := limits[purpose]; int64(len(content)) > limit.content || int64(len(file)) > limit.stored {
		return fmt.Errorf("a %s can have %d MiB, and %d MiB when it is compressed; this one has more",
			purpose, limit.content>>20, limit.stored>>20)
	}
	if err := l.files.Put(ctx, name, file); err != nil {
		return fmt.Errorf("write to the store: %w", err)
	}
	if _, err := l.read(ctx, name, purpose, signature); err != nil {
		return fmt.Errorf("read back what was written: %w", err)
	}
	return nil
}
