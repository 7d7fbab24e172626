package chart

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	ocidigest "github.com/opencontainers/go-digest"

	"github.com/refloat-dev/refloat/internal/atomicfile"
	"github.com/refloat-dev/refloat/internal/diskcache"
)

// Cache stores archives, indexes and the output of templates in a directory, named by their digest. It checks the
// digest of each file that it reads. If the cache cannot be read or written, the work is done again.
type Cache struct {
	dir  string
	most int64
}

// NewCache returns the cache in a directory, which holds at most 512 MiB. With "", it stores nothing.
func NewCache(dir string) Cache { return Cache{dir: dir, most: 512 << 20} }

// archiveName matches only the files of the cache, because users can choose a directory that has others.
var archiveName = regexp.MustCompile(`^[0-9a-f]{64}\.(tgz|ref)$`)

func (c Cache) path(digest string) string {
	return filepath.Join(c.dir, ocidigest.Digest(digest).Encoded()+".tgz")
}

func (c Cache) get(digest string, limit int64) ([]byte, bool) {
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
	touch(name)
	return data, true
}

// touch marks a file as used, because Trim removes the least recently used files first.
func touch(name string) { _ = os.Chtimes(name, time.Time{}, time.Now()) }

// reference is the file that has a checksum, the digest for a key, and a note. The checksum also covers the key.
func (c Cache) reference(key string) string {
	return filepath.Join(c.dir, ocidigest.FromString(key).Encoded()+".ref")
}

// Remember stores data under a key. It ignores errors, because a full disk must not fail a rebuild.
func (c Cache) Remember(key, note string, data []byte) {
	if digest := digestOf(data); c.dir != "" && c.put(digest, data) == nil {
		entry := digest + " " + note
		_ = atomicfile.Write(c.reference(key), []byte(digestOf([]byte(key+entry))+" "+entry), os.Rename)
	}
}

// Recall returns what Remember got for a key; nothing if the cache lacks it.
func (c Cache) Recall(key string, limit int64) (note string, data []byte) {
	if c.dir == "" {
		return "", nil
	}
	content, _ := diskcache.Read(c.reference(key), 4*longestETag)
	checksum, entry, _ := strings.Cut(string(content), " ")
	digest, note, _ := strings.Cut(entry, " ")
	if checksum != digestOf([]byte(key+entry)) || ocidigest.Digest(digest).Validate() != nil {
		return "", nil
	}
	if data, _ = c.get(digest, limit); data == nil {
		return "", nil
	}
	touch(c.reference(key))
	return note, data
}

func (c Cache) put(digest string, data []byte) error {
	if _, stored := c.get(digest, c.most); stored || c.dir == "" || int64(len(data)) > c.most {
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
