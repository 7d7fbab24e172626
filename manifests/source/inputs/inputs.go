// Package inputs records everything that a rendering reads from the network, so that a later
// rendering can read the same without any server.
package inputs

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
)

// ErrMissing means that a replayed rendering asked for something that was not recorded.
var ErrMissing = errors.New("is not in the recovery point")

// Content is what a rendering read. It can contain Secrets.
type Content struct {
	// Files are charts, artifacts and remote files, by a description of the request.
	Files map[string][]byte
	// Objects are those of Git, by their hash. Two commits have most of them in common.
	Objects map[string][]byte
}

// Reader passes objects to add, until that returns an error.
type Reader func(ctx context.Context, add func(hash string, object []byte) error) error

// Set records the inputs of one rendering. It is safe for concurrent use. A nil Set records nothing
// and replays nothing.
type Set struct {
	replayed *Content

	mu      sync.Mutex
	files   map[string][]byte
	readers map[string]Reader
}

// New returns an empty Set. If replayed is not nil, the rendering reads only from it.
func New(replayed *Content) *Set {
	return &Set{replayed: replayed, files: map[string][]byte{}, readers: map[string]Reader{}}
}

// Replays reports whether the rendering must not use the network.
func (s *Set) Replays() bool { return s != nil && s.replayed != nil }

// File returns and records the file that name describes. Unless the Set replays, fetch gets it. The
// name must not contain credentials. A missing file is an error that wraps ErrMissing.
func (s *Set) File(name string, fetch func() ([]byte, error)) (file []byte, err error) {
	if s.Replays() {
		var found bool
		if file, found = s.replayed.Files[name]; !found {
			return nil, fmt.Errorf("%s %w", name, ErrMissing)
		}
	} else if file, err = fetch(); err != nil {
		return nil, err
	}
	if s != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.files[name] = file
	}
	return file, nil
}

// Object returns a replayed object of Git.
func (s *Set) Object(hash string) ([]byte, bool) {
	if !s.Replays() {
		return nil, false
	}
	object, found := s.replayed.Objects[hash]
	return object, found
}

// AddCommit records a commit. Its objects stay compressed until Collect calls read.
func (s *Set) AddCommit(hash string, read Reader) {
	if s != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.readers[hash] = read
	}
}

// Collect returns what the sets recorded. It fails if that is more than limit bytes.
func Collect(ctx context.Context, limit int, sets ...*Set) (*Content, error) {
	all, readers := &Content{Files: map[string][]byte{}, Objects: map[string][]byte{}}, map[string]Reader{}
	for _, s := range sets {
		if s != nil {
			s.mu.Lock()
			maps.Copy(all.Files, s.files)
			maps.Copy(readers, s.readers)
			s.mu.Unlock()
		}
	}
	size := 0
	for _, file := range all.Files {
		size += len(file)
	}
	add := func(hash string, object []byte) error {
		if _, known := all.Objects[hash]; !known {
			all.Objects[hash], size = object, size+len(object)
		}
		if size > limit {
			return fmt.Errorf("the commits and charts have more than %d MiB uncompressed; move large files out of the repository", limit>>20)
		}
		return nil
	}
	for _, read := range readers {
		if err := read(ctx, add); err != nil {
			return nil, err
		}
	}
	return all, nil
}
