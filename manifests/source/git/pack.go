package git

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
)

// deltaCacheBytes limits the decompressed objects that are cached while a pack is read.
const deltaCacheBytes = 32 * cache.MiByte

// openPack checks a pack against the limits and verifies the hash of every object. The compressed
// bytes stay in memory. Objects are decompressed when they are read.
func openPack(ctx context.Context, pack []byte, limits Limits) (*store, error) {
	index, err := indexPack(ctx, pack, limits)
	if err != nil {
		return nil, err
	}
	// The objects are still read after ctx has ended, so the reader does not use ctx.
	file := packfile.NewPackfileWithCache(index, nil, newPackFile(context.Background(), pack),
		cache.NewObjectLRU(deltaCacheBytes), 0)
	const expansion = 8 // of manifests, in the reader's cache
	memory := 64<<10 + len(pack) + min(expansion*len(pack), int(deltaCacheBytes))
	return &store{packBytes: int64(len(pack)), bytes: memory, object: file.Get, size: func(h plumbing.Hash) (int64, error) {
		offset, err := file.FindOffset(h)
		if err != nil {
			return 0, err
		}
		return file.GetSizeByOffset(offset)
	}}, nil
}

// deltaTarget returns the size of the object that a delta creates. It is the second of the two
// variable-length numbers at the start.
func deltaTarget(start *bytes.Buffer) (int64, error) {
	if _, err := binary.ReadUvarint(start); err != nil {
		return 0, err
	}
	size, err := binary.ReadUvarint(start)
	return int64(min(size, math.MaxInt64)), err
}

// headWriter keeps the first bytes and discards the rest.
type headWriter struct {
	buf  *bytes.Buffer
	left int
}

func (w *headWriter) Write(p []byte) (int, error) {
	keep := min(w.left, len(p))
	w.buf.Write(p[:keep])
	w.left -= keep
	return len(p), nil
}

// packFile lets go-git read bytes in memory as a file.
type packFile struct {
	*bytes.Reader
	ctx context.Context
}

func newPackFile(ctx context.Context, pack []byte) *packFile {
	return &packFile{Reader: bytes.NewReader(pack), ctx: ctx}
}

var errReadOnly = errors.New("a pack in memory is read-only")

func (f *packFile) Read(p []byte) (int, error) {
	if f.ctx.Err() != nil {
		return 0, context.Cause(f.ctx)
	}
	return f.Reader.Read(p)
}

// WriteTo hides the method of the embedded reader, so that copying also checks ctx.
func (f *packFile) WriteTo(w io.Writer) (int64, error) {
	return io.Copy(w, struct{ io.Reader }{f})
}

func (f *packFile) Name() string              { return "pack" }
func (f *packFile) Write([]byte) (int, error) { return 0, errReadOnly }
func (f *packFile) Close() error              { return nil }
func (f *packFile) Lock() error               { return nil }
func (f *packFile) Unlock() error             { return nil }
func (f *packFile) Truncate(int64) error      { return errReadOnly }
