package helm

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	ocidigest "github.com/opencontainers/go-digest"

	"github.com/refloat-dev/refloat/internal/atomicfile"
	"github.com/refloat-dev/refloat/internal/diskcache"
)

// cache stores archives in a directory, named by their digest. It checks the digest of each file
// that it reads. If the cache cannot be read or written, the archive is downloaded again.
type cache struct {
	dir  string
	most int64
}

// archiveName matches only the files of the cache, because users can choose a directory that has others.
var archiveName = regexp.MustCompile(`^[0-9a-f]{64}\.tgz$`)

func (c cache) path(digest string) string {
	return filepath.Join(c.dir, ocidigest.Digest(digest).Encoded()+".tgz")
}

func (c cache) get(digest string, limit int64) ([]byte, bool) {
	if c.dir == "" {
		return nil, false
	}
	name := c.path(digest)
	data, err := diskcache.Read(name, limit)
	if err != nil {
		return nil, false
	}
	if digestOf(data) != digest {
		_ = os.Remove(name) // damaged: the next request downloads it again
		return nil, false
	}
	now := time.Now()
	_ = os.Chtimes(name, now, now) // Trim removes the least recently used files first
	return data, true
}

func (c cache) put(digest string, data []byte) error {
	if c.dir == "" || int64(len(data)) > c.most {
		return nil
	}
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return fmt.Errorf("cannot create the chart cache: %w", err)
	}
	if err := atomicfile.Write(c.path(digest), data, os.Rename); err != nil {
		return fmt.Errorf("cannot write to the chart cache: %w", err)
	}
	diskcache.Trim(c.dir, archiveName, c.most, c.path(digest))
	return nil
}
