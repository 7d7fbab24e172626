package git

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"

	"github.com/refloat-dev/refloat/internal/atomicfile"
	"github.com/refloat-dev/refloat/internal/diskcache"
)

const (
	recordSuffix = ".json"
	tagSuffix    = ".tag"
	// maxRecordBytes and maxTagBytes limit the size of cached files. maxTags limits the tags
	// of one commit.
	maxRecordBytes = 16 << 10
	maxTagBytes    = 1 << 20
	maxTags        = 1000
)

// record contains when and from where a commit was fetched, without credentials.
type record struct {
	From      string    `json:"from"`
	FetchedAt time.Time `json:"fetchedAt"`
}

func (c packCache) commitRecord(commit plumbing.Hash) (record, bool) {
	content, err := diskcache.Read(c.file(commit, recordSuffix), maxRecordBytes)
	var r record
	if err != nil || json.Unmarshal(content, &r) != nil {
		return record{}, false
	}
	r.From = printable(r.From)
	return r, true
}

func (c packCache) saveRecord(got fetched) error {
	content, err := json.Marshal(record{From: got.from, FetchedAt: got.at})
	if err != nil {
		return err
	}
	return atomicfile.Write(c.file(got.commit, recordSuffix), content, os.Rename)
}

// saveTags stores the tag objects next to their commit, so that their signatures can be verified
// again.
func (c packCache) saveTags(got fetched) error {
	for _, raw := range got.tags {
		name := fmt.Sprintf("%s.%s%s", got.commit, plumbing.ComputeHash(plumbing.TagObject, raw), tagSuffix)
		if err := atomicfile.Write(filepath.Join(c.folder(), name), raw, os.Rename); err != nil {
			return err
		}
	}
	return nil
}

// loadTags returns the stored tags of a commit. It skips those whose content does not match the
// hash in their name.
func (c packCache) loadTags(commit plumbing.Hash) [][]byte {
	if c.dir == "" {
		return nil
	}
	names := inFolder(c.folder(), commit.String()+".*"+tagSuffix)
	var tags [][]byte
	for _, name := range names[:min(len(names), maxTags)] {
		raw, err := diskcache.Read(name, maxTagBytes)
		if err != nil {
			continue
		}
		hash := plumbing.ComputeHash(plumbing.TagObject, raw)
		if strings.HasSuffix(name, "."+hash.String()+tagSuffix) {
			tags = append(tags, raw)
		}
	}
	return tags
}

// removeBeside removes the files that belong to a removed pack.
func removeBeside(pack string) {
	base := strings.TrimSuffix(pack, packSuffix)
	_ = os.Remove(base + recordSuffix)
	for _, tag := range inFolder(filepath.Dir(pack), filepath.Base(base)+".*"+tagSuffix) {
		_ = os.Remove(tag)
	}
}

// inFolder lists the files that match a pattern. Special characters in the name of the folder have
// no effect.
func inFolder(folder, pattern string) []string {
	names, _ := fs.Glob(os.DirFS(folder), pattern) // it fails only for an invalid pattern
	for i, name := range names {
		names[i] = filepath.Join(folder, name)
	}
	return names
}
