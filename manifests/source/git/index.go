package git

import (
	"bytes"
	"context"
	"crypto/sha1" //nolint:gosec // Git's own checksum of a pack; objects are hashed with collision detection
	"errors"
	"fmt"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/idxfile"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
)

// indexPack hashes every object of a pack and records its offset. The parser of go-git keeps each
// object in memory while it does this, so a large file needs several times its size. indexPack
// streams objects and keeps only the bases of deltas.
func indexPack(ctx context.Context, pack []byte, limits Limits) (*idxfile.MemoryIndex, error) {
	checksum, err := verifyChecksum(pack)
	if err != nil {
		return nil, err
	}
	x := &indexer{
		writer: new(idxfile.Writer), limits: limits,
		byOffset: map[int64][]delta{}, byHash: map[plumbing.Hash][]delta{},
		random: packfile.NewScanner(newPackFile(ctx, pack)),
	}
	if err := x.scan(packfile.NewScanner(newPackFile(ctx, pack))); err != nil {
		return nil, err
	}
	if err := x.resolve(); err != nil {
		return nil, err
	}
	if err := x.writer.OnFooter(checksum); err != nil {
		return nil, err
	}
	return x.writer.Index()
}

// verifyChecksum compares the pack with the hash at its end.
func verifyChecksum(pack []byte) (plumbing.Hash, error) {
	var checksum plumbing.Hash
	if len(pack) < len(checksum)+12 {
		return checksum, errors.New("the pack is malformed: it is too short")
	}
	body := pack[:len(pack)-len(checksum)]
	copy(checksum[:], pack[len(body):])
	if plumbing.Hash(sha1.Sum(body)) != checksum { //nolint:gosec // see the import
		return checksum, errors.New("the pack is damaged: its checksum does not match")
	}
	return checksum, nil
}

// delta is an object that is stored as the difference from another object.
type delta struct {
	offset int64
	crc    uint32
}

// base is a whole object, to which deltas may refer.
type base struct {
	offset int64
	hash   plumbing.Hash
	kind   plumbing.ObjectType
}

type indexer struct {
	writer   *idxfile.Writer
	limits   Limits
	random   *packfile.Scanner // for reading objects again in any order
	byOffset map[int64][]delta // offset of the base -> deltas
	byHash   map[plumbing.Hash][]delta
	bases    []base
	deltas   int
}

// scan reads the pack once from start to end and adds up the declared sizes before any delta is
// applied, because a few bytes of a delta can declare gigabytes.
func (x *indexer) scan(scanner *packfile.Scanner) error {
	_, count, err := scanner.Header()
	if err != nil {
		return fmt.Errorf("the pack is malformed: %w", err)
	}
	if int64(count) > int64(x.limits.Objects) {
		return fmt.Errorf("%d objects, more than %d: %w", count, x.limits.Objects, ErrLimit)
	}
	var total int64
	for range count {
		header, err := scanner.NextObjectHeader()
		if err != nil {
			return fmt.Errorf("the pack is malformed: %w", err)
		}
		if header.Length > x.limits.ExpandedBytes {
			return fmt.Errorf("an object of %d bytes, more than %d: %w", header.Length, x.limits.ExpandedBytes, ErrLimit)
		}
		size, err := x.object(scanner, header)
		if err != nil {
			return fmt.Errorf("the pack is malformed: %w", err)
		}
		if total += size; size > x.limits.ExpandedBytes || total > x.limits.ExpandedBytes {
			return fmt.Errorf("objects of more than %d bytes in all: %w", x.limits.ExpandedBytes, ErrLimit)
		}
	}
	return nil
}

// object records one object. For a complete object, it returns the size.
func (x *indexer) object(scanner *packfile.Scanner, header *packfile.ObjectHeader) (int64, error) {
	if !header.Type.IsDelta() {
		hasher := plumbing.NewHasher(header.Type, header.Length)
		_, crc, err := scanner.NextObject(hasher)
		if err != nil {
			return 0, err
		}
		hash := hasher.Sum()
		x.bases = append(x.bases, base{header.Offset, hash, header.Type})
		x.writer.Add(hash, uint64(header.Offset), crc)
		return header.Length, nil
	}
	var start bytes.Buffer
	_, crc, err := scanner.NextObject(&headWriter{buf: &start, left: 20})
	if err != nil {
		return 0, err
	}
	x.deltas++
	d := delta{header.Offset, crc}
	if header.Type == plumbing.OFSDeltaObject {
		x.byOffset[header.OffsetReference] = append(x.byOffset[header.OffsetReference], d)
	} else {
		x.byHash[header.Reference] = append(x.byHash[header.Reference], d)
	}
	return deltaTarget(&start)
}

// resolve applies every delta once, starting from the bases.
func (x *indexer) resolve() error {
	for _, b := range x.bases {
		if len(x.byOffset[b.offset]) == 0 && len(x.byHash[b.hash]) == 0 {
			continue
		}
		content, err := x.inflate(b.offset)
		if err != nil {
			return err
		}
		if err := x.descend(b, content, 0); err != nil {
			return err
		}
	}
	if x.deltas > 0 {
		return fmt.Errorf("the pack is malformed: the base of %d objects is not in it", x.deltas)
	}
	return nil
}

// maxDeltaChain is the longest chain that Git writes.
const maxDeltaChain = 4095

func (x *indexer) descend(b base, content []byte, depth int) error {
	if depth > maxDeltaChain {
		return fmt.Errorf("the pack is malformed: a chain of more than %d deltas", maxDeltaChain)
	}
	children := append(x.byOffset[b.offset], x.byHash[b.hash]...)
	delete(x.byOffset, b.offset)
	delete(x.byHash, b.hash)
	for _, d := range children {
		difference, err := x.inflate(d.offset)
		if err != nil {
			return err
		}
		built, err := packfile.PatchDelta(content, difference)
		if err != nil {
			return fmt.Errorf("the pack is malformed: %w", err)
		}
		x.deltas--
		child := plumbing.ComputeHash(b.kind, built)
		x.writer.Add(child, uint64(d.offset), d.crc)
		if err := x.descend(base{d.offset, child, b.kind}, built, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// inflate returns the decompressed data at an offset.
func (x *indexer) inflate(offset int64) ([]byte, error) {
	header, err := x.random.SeekObjectHeader(offset)
	if err != nil {
		return nil, fmt.Errorf("the pack is malformed: %w", err)
	}
	var content bytes.Buffer
	content.Grow(int(min(header.Length, 1<<20)))
	if _, _, err := x.random.NextObject(&content); err != nil {
		return nil, fmt.Errorf("the pack is malformed: %w", err)
	}
	return content.Bytes(), nil
}
