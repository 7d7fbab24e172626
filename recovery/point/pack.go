package point

import (
	"archive/tar"
	"bytes"
	"cmp"
	"errors"
	"io"
	"maps"
	"slices"
)

const (
	// packBytes is the size after which a new pack begins.
	packBytes = 16 << 20
	// maxSmallPacks is how many packs that are not full a point takes over from the one before. With more,
	// the smaller half is merged, so that a point never needs a request for each commit of the last year.
	maxSmallPacks = 16
)

// pack is a blob with objects of Git, as a tar archive.
type pack struct {
	signature string
	objects   map[string][]byte
}

// size returns the bytes of the objects that are also in wanted.
func (p pack) size(wanted map[string][]byte) (n int) {
	for hash := range p.objects {
		n += len(wanted[hash])
	}
	return n
}

// reuse chooses the packs of an earlier point that a point with the wanted objects takes over: those of which
// it needs at least half. It returns the objects that they lack.
func reuse(earlier []pack, wanted map[string][]byte) (kept []string, lacking map[string][]byte) {
	useful := slices.DeleteFunc(slices.Clone(earlier), func(p pack) bool { return 2*p.size(wanted) < p.size(p.objects) })
	slices.SortStableFunc(useful, func(a, b pack) int { return cmp.Compare(b.size(wanted), a.size(wanted)) })
	if full := slices.IndexFunc(useful, func(p pack) bool { return p.size(wanted) < packBytes/2 }); full >= 0 && len(useful)-full > maxSmallPacks {
		useful = useful[:full+maxSmallPacks/2]
	}
	lacking = maps.Clone(wanted)
	for _, p := range useful {
		kept = append(kept, p.signature)
		for hash := range p.objects {
			delete(lacking, hash)
		}
	}
	return kept, lacking
}

// writePacks returns new packs. The same objects give the same bytes.
func writePacks(objects map[string][]byte) (packs [][]byte, err error) {
	for hashes := slices.Sorted(maps.Keys(objects)); len(hashes) > 0; {
		var content bytes.Buffer
		archive := tar.NewWriter(&content)
		for ; len(hashes) > 0 && content.Len() < packBytes; hashes = hashes[1:] {
			object := objects[hashes[0]]
			if err := archive.WriteHeader(&tar.Header{Name: hashes[0], Size: int64(len(object)), Mode: 0o600}); err != nil {
				return nil, err
			}
			if _, err := archive.Write(object); err != nil {
				return nil, err
			}
		}
		if err := archive.Close(); err != nil {
			return nil, err
		}
		packs = append(packs, content.Bytes())
	}
	return packs, nil
}

func readPack(signature string, content []byte) (pack, error) {
	p, archive := pack{signature: signature, objects: map[string][]byte{}}, tar.NewReader(bytes.NewReader(content))
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return p, nil
		}
		if err == nil {
			p.objects[header.Name], err = io.ReadAll(archive)
		}
		if err != nil {
			return p, errDamaged
		}
	}
}
