package render

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// deduplicate sorts objects by ID and version and keeps each ID once. Identical duplicates are
// common with shared bases. Different objects with the same ID are an error, because they would
// overwrite each other on the cluster.
func (r *renderer) deduplicate(all []manifests.Object) ([]manifests.Object, error) {
	type keyed struct {
		id  manifests.ID
		obj manifests.Object
	}
	sorted := make([]keyed, len(all))
	for i, o := range all {
		sorted[i] = keyed{o.ID(), o}
	}
	slices.SortStableFunc(sorted, func(a, b keyed) int {
		return cmp.Or(a.id.Compare(b.id), strings.Compare(a.obj.GetAPIVersion(), b.obj.GetAPIVersion()),
			strings.Compare(a.obj.Origin.File, b.obj.Origin.File), cmp.Compare(a.obj.Origin.Line, b.obj.Origin.Line))
	})
	var faults []error
	kept := all[:0:0]
	for i, k := range sorted {
		if i == 0 || sorted[i-1].id != k.id {
			kept = append(kept, k.obj)
			continue
		}
		first := kept[len(kept)-1]
		same, err := Equal(first, k.obj)
		if err != nil {
			return nil, err
		}
		if !same {
			fault := manifests.Problemf(manifests.DuplicateObject, k.obj.Origin,
				"%s is defined twice with different content, at %s and at %s: keep one, or use a path that contains only one",
				k.id, r.location(first), r.location(k.obj))
			faults = append(faults, &fault)
			continue
		}
		r.warnings.addf("%s is defined twice, identically, at %s and at %s", k.id, r.location(first), r.location(k.obj))
	}
	return kept, joined(faults)
}

// Equal reports whether two objects have the same content.
func Equal(a, b manifests.Object) (bool, error) {
	x, err := canonical(a)
	if err != nil {
		return false, err
	}
	y, err := canonical(b)
	return bytes.Equal(x, y), err
}

// canonical returns an object as JSON with sorted keys.
func canonical(o manifests.Object) ([]byte, error) {
	text, err := json.Marshal(o.Object)
	if err != nil {
		return nil, ErrorAt(o.Origin, nil, "%s cannot be written as JSON: %v", o.ID(), err)
	}
	return text, nil
}

// Digest returns the digest of sorted objects. The length precedes each object, so that different
// lists of objects never have the same bytes.
func Digest(objects []manifests.Object) (string, error) {
	sum := sha256.New()
	for _, o := range objects {
		text, err := canonical(o)
		if err != nil {
			return "", err
		}
		sum.Write(binary.BigEndian.AppendUint64(nil, uint64(len(text))))
		sum.Write(text)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}
