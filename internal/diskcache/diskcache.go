// Package diskcache reads and trims directories of downloads, which several processes may share. The time of
// a file's last change is that of its last use.
package diskcache

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

// Read returns the content of a regular file, if it is not too large.
func Read(file string, limit int64) ([]byte, error) {
	info, err := os.Lstat(file)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Size() > limit {
		return nil, fs.ErrInvalid
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content := make([]byte, info.Size())
	_, err = io.ReadFull(f, content)
	return content, err
}

// abandonedAfter is the age at which an unfinished file is removed. No process writes for that long.
const abandonedAfter = time.Hour

// Trim removes the least recently used files until the rest fits the limit, and returns their paths. Only files count
// whose name below dir matches entries. It never removes keep. Errors are ignored, because they must not fail a fetch.
func Trim(dir string, entries *regexp.Regexp, limit int64, keep string) (removed []string) {
	type entry struct {
		fs.FileInfo
		path string
	}
	var all []entry
	var total int64
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return nil
		}
		path := filepath.Join(dir, name)
		switch info, err := d.Info(); {
		case err != nil: // another process has removed it
		case strings.HasPrefix(d.Name(), atomicfile.Prefix) && time.Since(info.ModTime()) > abandonedAfter:
			_ = os.Remove(path)
		case entries.MatchString(name):
			all = append(all, entry{info, path})
			total += info.Size()
		}
		return nil
	})
	slices.SortStableFunc(all, func(a, b entry) int { return a.ModTime().Compare(b.ModTime()) })
	for _, e := range all {
		if total > limit && e.path != keep && os.Remove(e.path) == nil {
			total -= e.Size()
			removed = append(removed, e.path)
		}
	}
	return removed
}
