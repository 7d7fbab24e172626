package git

import (
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
)

func TestUnionLocksItsStores(t *testing.T) {
	shared := &store{}
	checkLocked := func() {
		if shared.mu.TryLock() {
			shared.mu.Unlock()
			t.Error("a store was read without its lock")
		}
	}
	shared.size = func(plumbing.Hash) (int64, error) {
		checkLocked()
		return 0, nil
	}
	shared.object = func(plumbing.Hash) (plumbing.EncodedObject, error) {
		checkLocked()
		empty := &plumbing.MemoryObject{}
		empty.SetType(plumbing.BlobObject)
		return empty, nil
	}
	if _, err := union([]*store{shared, shared}).read(plumbing.BlobObject, plumbing.ZeroHash, 1); err != nil {
		t.Fatal(err)
	}
}
