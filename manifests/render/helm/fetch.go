package helm

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/manifests/inputs"
)

// Fetcher downloads charts from repositories. It reads each index once. Create a new Fetcher for
// each run, so that the run sees a consistent version of each repository. It is safe for concurrent
// use.
type Fetcher struct {
	// CacheDir stores archives by digest; "" disables the cache.
	CacheDir string
	Limits   Limits
	// Seen avoids downloads of files that are in CacheDir; it may be nil.
	Seen *Seen
	// Inputs records the archives and layers, or replays them; it may be nil.
	Inputs *inputs.Set

	// indexes has an *index for each repository and set of credentials.
	indexes    sync.Map
	indexLocks memo.Locks[string]
}

// maxCacheBytes limits the size of Fetcher.CacheDir.
const maxCacheBytes = 512 << 20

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
	limits := f.Limits.withDefaults()
	ctx, cancel := context.WithTimeoutCause(ctx, limits.FetchTime, errFetchTime)
	defer cancel()
	manifest, downloaded := ref.Manifest, false
	data, err := f.Inputs.File(ref.InputName, func() (data []byte, err error) {
		if ref.Digest != "" {
			if data, ok := f.cache().get(ref.Digest, limits.ArchiveBytes); ok {
				return data, nil
			}
		}
		downloaded = true
		data, manifest, err = f.download(ctx, r, limits)
		return data, err
	})
	if err != nil {
		return nil, err
	}
	if got := digestOf(data); ref.Digest != "" && got != ref.Digest {
		return nil, &DigestError{Repository: r.display, Name: ref.Name, Version: ref.Version, Want: ref.Digest, Got: got}
	}
	fetched, err := r.fetched(data, manifest, limits)
	if err == nil && downloaded {
		_ = f.cache().put(fetched.Pinned.Digest, data) // a full disk must not fail a rebuild
	}
	return fetched, err
}

// download returns an archive, and the digest of its manifest if it is from a registry.
func (f *Fetcher) download(ctx context.Context, r *address, limits Limits) (data []byte, manifest string, err error) {
	c, err := newClient(r.ref.Auth)
	if err != nil {
		return nil, "", err
	}
	defer c.close()
	if r.url.Scheme == "oci" {
		return f.fetchOCI(ctx, r, c, limits)
	}
	data, err = f.fetchHTTP(ctx, r, c, limits)
	return data, "", err
}

// fetched reads an archive. The version is that of its Chart.yaml.
func (r *address) fetched(data []byte, manifest string, limits Limits) (*Fetched, error) {
	c, err := FromArchive(data, limits)
	if err != nil {
		return nil, fmt.Errorf("chart %s of %s: %w", printable(r.ref.Name), r.display, err)
	}
	return &Fetched{Chart: c, Pinned: Pinned{
		Repository: r.display, Name: r.ref.Name, Version: c.Version, Digest: digestOf(data), Manifest: manifest,
		PlainHTTP: r.ref.PlainHTTP,
	}}, nil
}

func (f *Fetcher) cache() cache {
	return cache{dir: f.CacheDir, most: maxCacheBytes}
}
