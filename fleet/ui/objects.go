package ui

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/states"
)

const (
	// maxObjects limits the objects that the tree of a run lists, and maxPerWave those of one wave.
	maxObjects = 500
	maxPerWave = 100
)

// branch is a wave in the tree of a run.
type branch struct {
	Number int
	// Failed and Healthy are among Total. More is the number of objects that are not listed.
	Total, Failed, Healthy, More int
	Objects                      []report.Object
}

// treeOf returns the waves of a report with their objects, failures first. It changes the objects of the report.
func treeOf(r *report.Report) []branch {
	mismatches := mismatchesOf(r.Verification)
	var tree []branch
	for _, w := range r.Waves {
		b := branch{Number: w.Number, Total: len(w.Objects), Objects: w.Objects}
		for i := range b.Objects {
			o := &b.Objects[i]
			if later, ok := mismatches[o.ID]; ok {
				o.Failed, o.Status, o.Message = true, later.Status, later.Message
			} else if o.Failed { // one that timed out was last seen as Progressing
				o.Status = string(states.Failed)
			}
			if o.Failed {
				b.Failed++
			} else if o.Status == report.StatusHealthy {
				b.Healthy++
			}
		}
		slices.SortStableFunc(b.Objects, func(x, y report.Object) int { return cmp.Compare(concern(y), concern(x)) })
		tree = append(tree, b)
	}
	slices.SortStableFunc(tree, func(x, y branch) int { return cmp.Compare(y.Failed, x.Failed) })
	tree = tree[:min(len(tree), maxWaves)]
	left := maxObjects
	for i := range tree {
		b := &tree[i]
		listed := min(b.Total, maxPerWave, left)
		b.Objects, b.More = b.Objects[:listed], b.Total-listed
		left -= listed
	}
	return tree
}

// mismatchesOf returns what the verification found wrong, by ID. Such an object may have been healthy in its wave.
func mismatchesOf(v *report.Verification) map[string]report.Object {
	if v == nil {
		return nil
	}
	found := map[string]report.Object{}
	for _, list := range v.Details.Named() {
		if !list.Mismatch {
			continue
		}
		for _, f := range list.Findings {
			found[f.ID] = report.Object{Status: sentence(list.Name), Message: f.Detail}
		}
	}
	return found
}

func concern(o report.Object) int {
	switch {
	case o.Failed:
		return 2
	case o.Status != report.StatusHealthy:
		return 1
	}
	return 0
}
