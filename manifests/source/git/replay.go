package git

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/go-git/go-git/v5/plumbing"

	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// find returns the requested commit, from the recorded inputs if they are replayed, and records it.
func (f *fetch) find(ctx context.Context) (got fetched, warnings []string, err error) {
	if f.Inputs.Replays() {
		got, err = f.replayed()
	} else {
		got, warnings, err = f.findRemote(ctx)
	}
	if err != nil || f.Inputs == nil {
		return got, warnings, err
	}
	f.Inputs.AddCommit(got.commit.String(), got.store.reader(got.commit, f.Limits))
	if len(got.tags) > 0 {
		_, err = f.Inputs.File(tagsName(got.commit), func() ([]byte, error) { return json.Marshal(got.tags) })
	}
	return got, warnings, err
}

func tagsName(commit plumbing.Hash) string { return "the tags of commit " + commit.String() }

// replayed returns a recorded commit, with the tags that a check of signatures needs.
func (f *fetch) replayed() (fetched, error) {
	got := fetched{commit: f.want.commit, ref: f.want.String(), from: f.main().display, store: replayStore(f.Inputs)}
	if _, found := f.Inputs.Object(got.commit.String()); !found {
		what := "commit " + got.commit.String()
		if got.commit.IsZero() {
			what = f.want.key()
		}
		return got, fmt.Errorf("repository %s: %s %w", f.main().display, what, inputs.ErrMissing)
	}
	tags, err := f.Inputs.File(tagsName(got.commit), nil)
	if err == nil {
		err = json.Unmarshal(tags, &got.tags)
	}
	if f.verifier.needsTag() && (err != nil || !f.want.leads(got.tags)) {
		return got, fmt.Errorf("repository %s: a signed tag of commit %s %w", f.main().display, got.commit, inputs.ErrMissing)
	}
	return got, nil
}

// reader reads the objects of a commit. The first byte of each is its type.
func (s *store) reader(commit plumbing.Hash, limits Limits) inputs.Reader {
	return func(ctx context.Context, add func(string, []byte) error) error {
		objects, err := s.reachable(ctx, commit, limits)
		if err != nil {
			return err
		}
		for _, o := range objects {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			content, err := s.read(o.kind, o.hash, limits.PackBytes)
			if err != nil {
				return fmt.Errorf("read object %s of commit %s: %w", o.hash, commit, err)
			}
			if err := add(o.hash.String(), append([]byte{byte(o.kind)}, content...)); err != nil {
				return err
			}
		}
		return nil
	}
}

// replayStore returns a store with the objects that reader wrote.
func replayStore(from *inputs.Set) *store {
	return &store{
		object: func(hash plumbing.Hash) (plumbing.EncodedObject, error) {
			raw, _ := from.Object(hash.String())
			if len(raw) == 0 {
				return nil, plumbing.ErrObjectNotFound
			}
			o := &plumbing.MemoryObject{}
			o.SetType(plumbing.ObjectType(raw[0]))
			_, err := o.Write(raw[1:])
			return o, err
		},
		size: func(hash plumbing.Hash) (int64, error) {
			raw, _ := from.Object(hash.String())
			if len(raw) == 0 {
				return 0, plumbing.ErrObjectNotFound
			}
			return int64(len(raw) - 1), nil
		},
	}
}
