package chart

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// Fetcher downloads charts from repositories. It reads each index once. Create a new Fetcher for
// each run, so that the run sees a consistent version of each repository. It is safe for concurrent
// use.
type Fetcher struct {
	// CacheDir stores archives by digest; "" disables the cache.
	CacheDir string
	Limits   Limits
	// Inputs records the archives and layers, or replays them; it may be nil.
	Inputs *inputs.Set

	// indexes has an *index for each repository and set of credentials.
	indexes    sync.Map
	indexLocks memo.Locks[string]
}

var errFetchTime = errors.New("fetching the chart took too long")

// Fetched is a chart and the pin to get it again.
type Fetched struct {
	Chart  *Chart
	Pinned Pinned
}

// Fetch returns a chart. If Digest is set and the archive is in the cache, it does not use the
// network. Errors are *manifests.UnreachableError, *NotFoundError, *DigestError, *InvalidError,
// or wrap ErrLimit, inputs.ErrMissing or the cause of ctx.
func (f *Fetcher) Fetch(ctx context.Context, ref Ref) (*Fetched, error) {
	r, err := newAddress(ref)
	if err != nil {
		return nil, err
	}
	got, err := f.read(ctx, r)
	if err != nil {
		return nil, err
	}
	if ref.Digest != "" && got.Digest != ref.Digest {
		return nil, &DigestError{Repository: r.display, Name: ref.Name, Version: ref.Version, Want: ref.Digest, Got: got.Digest}
	}
	c, err := FromArchive(got.Data, f.Limits)
	if err != nil {
		return nil, fmt.Errorf("chart %s of %s: %w", printable(ref.Name), r.display, err)
	}
	f.keep(got)
	if r.keep != nil {
		r.keep()
	}
	return &Fetched{Chart: c, Pinned: Pinned{Version: c.Version, Digest: got.Digest, Manifest: got.Manifest}}, nil
}

// read returns the archive of a chart or the layer of an artifact: from a replay, from the cache or from the server.
func (f *Fetcher) read(ctx context.Context, r *address) (_ *Layer, err error) {
	limits := f.Limits.withDefaults()
	ctx, cancel := context.WithTimeoutCause(ctx, limits.FetchTime, errFetchTime)
	defer cancel()
	got := &Layer{Manifest: r.ref.Manifest} // only a download tells it, so the other two rely on the pin
	got.Data, err = f.Inputs.File(r.ref.InputName, func() (data []byte, err error) {
		if r.pinned() {
			if data, ok := NewCache(f.CacheDir).get(r.ref.Digest, limits.ArchiveBytes); ok {
				return data, nil
			}
		}
		got.downloaded = true
		data, got.Manifest, err = f.download(ctx, r, limits)
		return data, err
	})
	got.Digest = digestOf(got.Data)
	return got, err
}

// pinned reports whether the cache can answer without the server. The result for an artifact needs its manifest too.
func (r *address) pinned() bool {
	return r.ref.Digest != "" && (r.what != artifacts || r.ref.Manifest != "")
}

// keep stores a download in the cache, after the caller has checked it.
func (f *Fetcher) keep(got *Layer) {
	if got.downloaded {
		_ = NewCache(f.CacheDir).put(got.Digest, got.Data) // a full disk must not fail a rebuild
	}
}
