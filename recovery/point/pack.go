package point

import (
	"bytes"
	"encoding/binary"
	"io"
	"maps"
	"slices"

	"github.com/klauspost/compress/zstd"
)

const (
	// packBytes is the size after which a new pack begins.
	packBytes = 16 << 20
	// maxSmallPacks is how many packs after the last full one a point takes over from the one before. With
	// more, some are merged, so that a point never needs a request for each commit of the last year.
	maxSmallPacks = 8
	// maxDictionary limits the earlier objects that a pack is compressed with, in bytes.
	maxDictionary = 4 << 20
	// maxComparisons limits the search for these objects.
	maxComparisons = 1 << 20
)

// pack is a blob with objects of Git. The packs of a point are in order: each is compressed with objects of
// those before it as the dictionary, so that a changed file or directory takes little more than the change.
//
// The blob has the number of these objects, the position of each among the sorted hashes of the earlier packs,
// and a frame of zstd. The frame has the hash and the content of each object, each after its length.
type pack struct {
	signature string
	// stored is the length of the blob.
	stored  int
	objects map[string][]byte
}

// size returns the bytes of the objects, and of those among them that are not wanted.
func (p pack) size(wanted map[string][]byte) (all, unwanted int) {
	for hash, object := range p.objects {
		if all += len(object); wanted[hash] == nil {
			unwanted += len(object)
		}
	}
	return all, unwanted
}

// reuse returns the first packs of an earlier point, which a point with the wanted objects takes over.
func reuse(earlier []pack, wanted map[string][]byte) []pack {
	// Unwanted objects take memory while a point is in use.
	allowed, _ := pack{objects: wanted}.size(wanted)
	allowed += packBytes
	small, lean, unwanted := 0, 0, 0
	for i, p := range earlier {
		all, more := p.size(wanted)
		if all >= packBytes {
			small = i + 1
		}
		if unwanted += more; unwanted <= allowed/2 {
			lean = i + 1
		}
	}
	switch {
	case unwanted > allowed:
		return earlier[:lean]
	case len(earlier)-small <= maxSmallPacks:
		return earlier
	}
	// A pack is merged once those after it have outgrown it, so that each object is written only a few times.
	from, later := small+maxSmallPacks/2, 0
	for i := len(earlier) - 1; i >= small; i-- {
		if earlier[i].stored < later {
			from = i
		}
		later += earlier[i].stored
	}
	return earlier[:from]
}

func objectsIn(packs []pack) map[string][]byte {
	all := map[string][]byte{}
	for _, p := range packs {
		maps.Copy(all, p.objects)
	}
	return all
}

// writePacks returns the packs that follow the kept ones. The same arguments give the same bytes.
func writePacks(kept []pack, wanted map[string][]byte) (packs [][]byte, err error) {
	known := objectsIn(kept)
	lacking := slices.DeleteFunc(slices.Sorted(maps.Keys(wanted)), func(hash string) bool { _, has := known[hash]; return has })
	for len(lacking) > 0 {
		n, size := 0, 0
		for ; n < len(lacking) && size < packBytes; n++ {
			size += len(wanted[lacking[n]])
		}
		content, err := writePack(known, wanted, lacking[:n])
		if err != nil {
			return nil, err
		}
		for _, hash := range lacking[:n] {
			known[hash] = wanted[hash]
		}
		packs, lacking = append(packs, content), lacking[n:]
	}
	return packs, nil
}

func writePack(known, wanted map[string][]byte, hashes []string) ([]byte, error) {
	var plain, dictionary []byte
	for _, hash := range hashes {
		plain = append(binary.AppendUvarint(plain, uint64(len(hash))), hash...)
		plain = append(binary.AppendUvarint(plain, uint64(len(wanted[hash]))), wanted[hash]...)
	}
	sorted := slices.Sorted(maps.Keys(known))
	positions := earlierVersions(sorted, known, wanted, hashes)
	content := binary.AppendUvarint(nil, uint64(len(positions)))
	for _, i := range positions {
		content, dictionary = binary.AppendUvarint(content, uint64(i)), append(dictionary, known[sorted[i]]...)
	}
	var options []zstd.EOption
	if len(dictionary) > 0 { // the default level forgets the start of a large dictionary
		options = append(options,
			zstd.WithEncoderDictRaw(0, dictionary), zstd.WithWindowSize(2*maxDictionary), zstd.WithEncoderLevel(zstd.SpeedBetterCompression))
	}
	encoder, err := newEncoder(options...)
	if err != nil {
		return nil, err
	}
	return encoder.EncodeAll(plain, content), encoder.Close()
}

// earlierVersions returns positions in sorted: for each new object, the most similar one that is no longer wanted.
// Objects have no paths, so it takes the one with the longest equal start and end.
func earlierVersions(sorted []string, known, wanted map[string][]byte, hashes []string) (positions []int) {
	var replaced []int
	for i, hash := range sorted {
		if wanted[hash] == nil {
			replaced = append(replaced, i)
		}
	}
	if len(replaced) == 0 {
		return nil
	}
	size := 0
	for _, hash := range hashes[:min(len(hashes), maxComparisons/len(replaced))] {
		best, most := 0, 0
		for _, i := range replaced {
			if n := equalEnds(known[sorted[i]], wanted[hash]); n > most {
				best, most = i, n
			}
		}
		if object := known[sorted[best]]; most > 0 && size+len(object) <= maxDictionary && !slices.Contains(positions, best) {
			positions, size = append(positions, best), size+len(object)
		}
	}
	return positions
}

func equalEnds(a, b []byte) int {
	start, end, shorter := 0, 0, min(len(a), len(b))
	for start < shorter && a[start] == b[start] {
		start++
	}
	for start+end < shorter && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return start + end
}

// readPacks decodes the blobs of a point's packs.
func readPacks(signatures []string, contents [][]byte) ([]pack, error) {
	packs, known := make([]pack, len(contents)), map[string][]byte{}
	for i, content := range contents {
		objects, err := readPack(known, bytes.NewBuffer(content))
		if err != nil {
			return nil, errDamaged
		}
		packs[i] = pack{signature: signatures[i], stored: len(content), objects: objects}
		maps.Copy(known, objects)
	}
	return packs, nil
}

func readPack(known map[string][]byte, content *bytes.Buffer) (map[string][]byte, error) {
	var dictionary []byte
	sorted := slices.Sorted(maps.Keys(known))
	count, err := binary.ReadUvarint(content)
	if err != nil {
		return nil, err
	}
	for range count {
		i, err := binary.ReadUvarint(content)
		if err != nil || i >= uint64(len(sorted)) {
			return nil, errDamaged
		}
		dictionary = append(dictionary, known[sorted[i]]...)
	}
	decoder, err := zstd.NewReader(nil,
		zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxFile), zstd.WithDecoderDictRaw(0, dictionary))
	if err != nil {
		return nil, err
	}
	defer decoder.Close()
	plain, err := decoder.DecodeAll(content.Bytes(), nil)
	objects := map[string][]byte{}
	for rest := bytes.NewBuffer(plain); err == nil && rest.Len() > 0; {
		var hash []byte
		if hash, err = nextField(rest); err == nil {
			objects[string(hash)], err = nextField(rest)
		}
	}
	return objects, err
}

func nextField(rest *bytes.Buffer) ([]byte, error) {
	n, err := binary.ReadUvarint(rest)
	if err != nil || n > uint64(rest.Len()) {
		return nil, io.ErrUnexpectedEOF
	}
	return slices.Clip(rest.Next(int(n))), nil
}
