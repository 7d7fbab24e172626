package git

import (
	"crypto/sha256"
	"fmt"
	"hash"
	"maps"
	"slices"
	"sync"
	"unique"

	"github.com/go-git/go-git/v5/plumbing"
)

// read is one look at a path. Many renderings look at the same paths, so each is in memory once.
type read struct {
	name string
	// follow is true if a symbolic link at the end was followed, and open if more than the type and size counted.
	follow, open bool
}

// recorder collects reads. A nil recorder collects nothing.
type recorder struct {
	mu     sync.Mutex
	all    map[unique.Handle[read]]bool
	commit bool
}

func (r *recorder) note(name, op string, follow bool) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all[unique.Make(read{name, follow, op != "stat"})] = true
}

// Recording returns a copy of the snapshot that records each look at its files, for Reads.
func (s *Snapshot) Recording() *Snapshot {
	t, isCommit := s.FS.(*tree)
	if !isCommit {
		return s
	}
	s, t = new(*s), new(*t)
	t.reads = &recorder{all: map[unique.Handle[read]]bool{}}
	s.FS, s.reads = t, t.reads
	return s
}

// UsesCommit records that a result depends on the hash of the commit, and not only on its files.
func (s *Snapshot) UsesCommit() {
	if r := s.reads; r != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.commit = true
	}
}

// Reads are the parts of a commit that a result depends on: the files that were read, the names in the directories
// that were listed, and the paths that were missing.
type Reads struct {
	all    []unique.Handle[read]
	digest [sha256.Size]byte
	// commit is where they were read, and exact is true if no other commit can stand in for it.
	commit plumbing.Hash
	exact  bool
}

// Reads returns what was read so far from the result of Recording; nil for other snapshots.
func (s *Snapshot) Reads() *Reads {
	t, isCommit := s.FS.(*tree)
	if !isCommit || s.reads == nil {
		return nil
	}
	s.reads.mu.Lock()
	defer s.reads.mu.Unlock()
	r := &Reads{all: slices.Collect(maps.Keys(s.reads.all)), commit: t.commit, exact: s.reads.commit}
	r.digest = t.digest(r.all)
	return r
}

// SameIn reports whether the same reads would get the same answers from a snapshot. It reads no file, because Git
// has the hash of each.
func (r *Reads) SameIn(s *Snapshot) bool {
	t, isCommit := s.FS.(*tree)
	return isCommit && (t.commit == r.commit || !r.exact && t.digest(r.all) == r.digest)
}

// Size estimates the memory that r takes, in bytes.
func (r *Reads) Size() int { return 16 * len(r.all) }

func (t *tree) digest(all []unique.Handle[read]) (digest [sha256.Size]byte) {
	sum := sha256.New()
	for _, r := range all {
		t.answer(sum, r.Value())
		sum.Write([]byte{0})
	}
	sum.Sum(digest[:0])
	return digest
}

// answer writes what a read can learn.
func (t *tree) answer(to hash.Hash, r read) {
	n, err := t.resolve(r.name, r.follow)
	var entries []node
	if err == nil && n.isDir() && r.open {
		entries, err = t.entries(n.hash)
	}
	switch {
	case err != nil:
		fmt.Fprintf(to, "error %q", err)
	case n.isDir():
		fmt.Fprint(to, "directory")
		for _, e := range entries {
			fmt.Fprintf(to, " %q %d", e.name, e.mode)
		}
	default:
		fmt.Fprintf(to, "file %d %x", n.mode, n.hash[:])
	}
}
