package html

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/recovery/recoverability"
)

type healthView struct {
	*recoverability.Health
	Class string
	// Changes has the newest first.
	Changes []changeRow
}

type changeRow struct{ At, Commit, Result, Class string }

func healthOf(h *recoverability.Health) *healthView {
	if h == nil {
		return nil
	}
	v := &healthView{Health: h, Class: map[metav1.ConditionStatus]string{metav1.ConditionTrue: "good", metav1.ConditionFalse: "bad"}[h.Recoverable]}
	for _, c := range slices.Backward(h.History) {
		row := changeRow{At: stamp(c.At.Time), Commit: c.Commit, Result: recoverability.Describe(c), Class: "bad"}
		if c.Recoverable {
			row.Class = "good"
		}
		v.Changes = append(v.Changes, row)
	}
	return v
}
