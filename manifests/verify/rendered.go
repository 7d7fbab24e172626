package verify

import (
	"maps"
	"math"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// CompareRendered compares two sets of manifests without a cluster. It uses only Name, Objects and
// Confidential of the sides.
func CompareRendered(a, b Side, allowed Allowances) *Pair {
	p := &pairing{Pair: Pair{A: Member{Name: a.Name}, B: Member{Name: b.Name}}}
	texts, both := redact.Union(a.Confidential, b.Confidential), map[manifests.ID][2]map[string]any{}
	for i, side := range []Side{a, b} {
		for _, o := range side.Objects {
			objects := both[o.ID()]
			objects[i] = o.Object
			both[o.ID()] = objects
			if o.GetKind() == "Secret" {
				texts.AddSecret(o.Unstructured)
			}
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(both), manifests.ID.Compare) {
		switch inA, inB := both[id][0], both[id][1]; {
		case inB == nil:
			p.add(Difference{ID: id.String(), OnlyIn: a.Name, Reason: allowed.Reason(id, "")})
		case inA == nil:
			p.add(Difference{ID: id.String(), OnlyIn: b.Name, Reason: allowed.Reason(id, "")})
		default:
			d, byReason := differ{most: math.MaxInt}, map[string][]Field{}
			d.walk(nil, inA, inB)
			found := leaves(d.found)
			hide(found, texts, inA, inB)
			for _, f := range found {
				reason := allowed.Reason(id, pathOf(f.path))
				byReason[reason] = append(byReason[reason], fieldOf(id, f))
			}
			p.addFields(id, byReason)
		}
	}
	p.Compared, p.Identical = len(both), len(p.Differences) == 0
	return &p.Pair
}
