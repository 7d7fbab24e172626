package helm

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	ocidigest "github.com/opencontainers/go-digest"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

// cache stores archives in a directory, named by their digest. It checks the digest of each file
// that it reads. If the cache cannot be read or written, the archive is downloaded again.
type cache struct {
	dir  string
	most int64
}

func (c cache) path(digest string) string {
	return filepath.Join(c.dir, ocidigest.Digest(digest).Encoded()+".tgz")
}

func (c cache) get(digest string, limit int64) ([]byte, bool) {
	if c.dir == "" {
		return nil, false
	}
	name := c.path(digest)
	info, err := os.Lstat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() > limit {
		return nil, false
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, false
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if err != nil || digestOf(data) != digest {
		_ = os.Remove(name) // damaged: the next request downloads it again
		return nil, false
	}
	now := time.Now()
	_ = os.Chtimes(name, now, now) // trim removes the least recently used files first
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
	c.trim(digest)
	return nil
}

// trim removes the least recently used files until the rest fits.
func (c cache) trim(keep string) {
	entries, err := os.ReadDir(c.dir)
	if err != nil {
		return
	}
	var files []fs.FileInfo
	var sum int64
	for _, e := range entries {
		name, isArchive := strings.CutSuffix(e.Name(), ".tgz")
		if _, err := hex.DecodeString(name); !isArchive || err != nil {
			continue
		}
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() {
			files = append(files, info)
			sum += info.Size()
		}
	}
	slices.SortFunc(files, func(a, b fs.FileInfo) int {
		return cmp.Or(a.ModTime().Compare(b.ModTime()), strings.Compare(a.Name(), b.Name()))
	})
	for _, f := range files {
		if sum <= c.most {
			return
		}
		if f.Name() == filepath.Base(c.path(keep)) {
			continue
		}
		if os.Remove(filepath.Join(c.dir, f.Name())) == nil {
			sum -= f.Size()
		}
	}
}
