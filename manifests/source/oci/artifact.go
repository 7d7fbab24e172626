// Package oci unpacks gzip-compressed archives from OCI registries to a file tree in memory. Paths
// in an archive cannot leave the tree. Limits apply to the real size, whatever the headers declare.
package oci

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// ErrLimit is wrapped if an archive exceeds Limits.
var ErrLimit = errors.New("limit exceeded")

// Limits are the limits for an archive. Zero values mean the defaults.
type Limits struct {
	// Bytes limits the decompressed size, including headers. Default 100 MiB.
	Bytes int64
	// Entries limits the entries of all types. Default 50,000.
	Entries int
}

// Unpacked is the content of an archive.
type Unpacked struct {
	Files *tree.Tree
	// Bytes is the size of all files.
	Bytes int64
	// Links is the number of links, which are skipped, as in Flux. First is the name of the first
	// one.
	Links int
	First string
}

// Unpack unpacks an archive.
func Unpack(data []byte, limits Limits) (*Unpacked, error) {
	limits.Bytes = cmp.Or(limits.Bytes, 100<<20)
	limits.Entries = cmp.Or(limits.Entries, 50_000)
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, errors.New("the layer is not a gzip archive")
	}
	u := &unpacker{limits: limits, files: map[string][]byte{}}
	// One extra byte distinguishes an archive that is too large from one that ends.
	u.bounded = &io.LimitedReader{R: unzipped, N: limits.Bytes + 1}
	r := tar.NewReader(u.bounded)
	for {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return u.done()
		}
		if err != nil {
			err = damaged(err)
		} else {
			err = u.entry(header, r)
		}
		if u.bounded.N <= 0 {
			return nil, u.tooLarge()
		}
		if err != nil {
			return nil, err
		}
	}
}

type unpacker struct {
	limits  Limits
	bounded *io.LimitedReader
	files   map[string][]byte
	out     Unpacked
	entries int
}

func (u *unpacker) tooLarge() error {
	return fmt.Errorf("the archive expands to more than %d bytes: %w", u.limits.Bytes, ErrLimit)
}

func (u *unpacker) entry(header *tar.Header, content io.Reader) error {
	if u.entries++; u.entries > u.limits.Entries {
		return fmt.Errorf("the archive contains more than %d entries: %w", u.limits.Entries, ErrLimit)
	}
	if header.Typeflag == tar.TypeXGlobalHeader {
		return nil
	}
	name := path.Clean(strings.TrimRight(header.Name, "/"))
	if !fs.ValidPath(name) {
		return fmt.Errorf("the archive contains %q, a path outside of it", shown(header.Name))
	}
	switch header.Typeflag {
	case tar.TypeDir:
		return nil
	case tar.TypeSymlink, tar.TypeLink:
		if u.out.Links++; u.out.Links == 1 {
			u.out.First = shown(name)
		}
		return nil
	case tar.TypeReg, tar.TypeGNUSparse:
		return u.file(name, content)
	}
	return fmt.Errorf("the archive contains %q, which is neither a file nor a directory", shown(name))
}

// file reads a file up to the remaining limit and ignores the size in its header, because a sparse
// file declares content that the archive does not contain.
func (u *unpacker) file(name string, content io.Reader) error {
	left := u.limits.Bytes - u.out.Bytes
	data, err := io.ReadAll(io.LimitReader(content, left+1))
	if int64(len(data)) > left {
		return u.tooLarge()
	}
	if err != nil {
		return damaged(err)
	}
	u.out.Bytes += int64(len(data))
	u.files[name] = data
	return nil
}

func (u *unpacker) done() (*Unpacked, error) {
	// The archive may end before the stream, which has its checksum at the end.
	if _, err := io.Copy(io.Discard, u.bounded); err != nil {
		return nil, damaged(err)
	}
	if u.bounded.N <= 0 {
		return nil, u.tooLarge()
	}
	u.out.Files = tree.Over(nil, u.files)
	if u.out.Files.Len() != len(u.files) {
		return nil, errors.New("the archive contains a file and a directory with the same name")
	}
	return &u.out, nil
}

func damaged(err error) error { return fmt.Errorf("the archive is damaged: %s", shown(err.Error())) }

// shown makes untrusted text safe for a message.
func shown(s string) string { return text.Printable(s, 200) }
