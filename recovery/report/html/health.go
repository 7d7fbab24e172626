package html

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

type healthView struct {
	*verdict.Health
	Class string
	// Changes has the newest first.
	Changes []changeRow
}

type changeRow struct{ At, Commit, Result, Class string }

func healthOf(h *verdict.Health) *healthView {
	if h == nil {
		return nil
	}
	v := &healthView{Health: h}
	switch h.Recoverable {
	case metav1.ConditionTrue:
		v.Class = "good"
	case metav1.ConditionFalse:
		v.Class = "bad"
	}
	for _, c := range slices.Backward(h.History) {
		row := changeRow{At: stamp(c.At.Time), Commit: c.Commit, Result: verdict.Describe(c), Class: "bad"}
		if c.BlockedBy == "" {
			row.Class = "good"
		}
		v.Changes = append(v.Changes, row)
	}
	return v
}
