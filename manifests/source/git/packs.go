package git

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/go-git/go-git/v5/plumbing"

	"github.com/refloat-dev/refloat/internal/atomicfile"
	"github.com/refloat-dev/refloat/internal/diskcache"
	"github.com/refloat-dev/refloat/internal/text"
)

// packCache stores one pack per commit in DIR/<hash of the URL>/<commit>.pack, the tags that point
// to it, and a record of the fetch. Files are renamed into place, so they are either complete or
// missing. The name determines the content of packs and tags. Processes can therefore share the
// directory without a lock. At worst, two of them write the same bytes.
type packCache struct {
	dir, url string
	limits   Limits
	// memory has the packs that were opened last; it may be nil.
	memory *Memory
}

const packSuffix = ".pack"

var packName = regexp.MustCompile(`\.pack$`)

func (c packCache) folder() string {
	return filepath.Join(c.dir, text.Digest(c.url)[:32])
}

func (c packCache) file(commit plumbing.Hash, suffix string) string {
	return filepath.Join(c.folder(), commit.String()+suffix)
}

// load returns the objects of a commit, or nil if it must be fetched. It verifies the hash of every
// object and removes damaged packs.
func (c packCache) load(ctx context.Context, commit plumbing.Hash, budget *budget) *store {
	if c.dir == "" {
		return nil
	}
	file := c.file(commit, packSuffix)
	// The cache removes the least recently used packs first.
	now := time.Now()
	if os.Chtimes(file, now, now) == nil && c.memory != nil {
		if st, found := c.memory.commits.Get(file); found && st.packBytes <= c.limits.PackBytes {
			budget.bytes -= st.packBytes
			return st
		}
	}
	pack, err := diskcache.Read(file, c.limits.PackBytes)
	if err != nil {
		return nil
	}
	var st *store
	err = recovered(func() error {
		if st, err = openPack(ctx, pack, c.limits); err != nil {
			return err
		}
		return st.complete(ctx, commit, c.limits)
	})
	if err != nil {
		if ctx.Err() == nil && !errors.Is(err, ErrLimit) {
			_ = os.Remove(file)
		}
		return nil
	}
	budget.bytes -= int64(len(pack))
	c.opened(file, st)
	return st
}

func (c packCache) opened(file string, st *store) {
	if c.memory != nil {
		c.memory.commits.Add(file, st)
	}
}

// save stores a commit's pack, its tags and its record, and then removes old entries.
func (c packCache) save(got fetched) error {
	if c.dir == "" {
		return nil
	}
	if err := os.MkdirAll(c.folder(), 0o700); err != nil {
		return err
	}
	file := c.file(got.commit, packSuffix)
	if err := atomicfile.Write(file, got.pack, os.Rename); err != nil {
		return err
	}
	if err := c.saveTags(got); err != nil {
		return err
	}
	if err := c.saveRecord(got); err != nil {
		return err
	}
	c.opened(file, got.store)
	for _, pack := range diskcache.Trim(c.dir, packName, c.limits.CacheBytes, file) {
		removeBeside(pack)
	}
	return nil
}
