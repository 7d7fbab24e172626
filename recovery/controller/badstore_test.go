package controller

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// stored returns the files of the store that match a pattern.
func (w *storing) stored(pattern string) []string {
	files, err := filepath.Glob(filepath.Join(w.dir, pattern))
	w.must(err)
	return files
}

func (w *storing) lose(pattern string) {
	for _, file := range w.stored(pattern) {
		w.must(os.RemoveAll(file))
	}
}

func TestCheckWarnsOfAStoreThatHasLostItsFiles(t *testing.T) {
	w := newStoring(t, nil)
	warns := func() bool { return strings.Contains(fmt.Sprint(w.checked("plan")), "no usable recovery point") }
	if warns() {
		t.Error("a new plan has the warning")
	}
	w.verifiedAndDown()
	w.lose("*")
	if !warns() || len(w.checked("plan").Blocking()) > 0 {
		t.Errorf("refloat check: %+v", w.checked("plan"))
	}
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "dev", func(record *v1beta1.ClusterRecordSpec) error {
		record.SetClusterUID("of-a-failed-rebuild")
		return nil
	}))
	if !warns() {
		t.Error("a failed rebuild hides the warning")
	}
}

func TestFailedMorningSaysWhyItDidNotFallBack(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.lose("blob-*")
	w.breakCommit()
	w.failsWith(w.start("run", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonStateInvalid, "state/all.yaml", "cannot fall back", "it is missing")
}

func TestForgedFilesPushNoPointOutOfTheList(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	plan := strings.Split(strings.TrimPrefix(w.stored("point-*/*")[0], w.dir), "-")[1]
	for i := range 40 {
		w.must(os.WriteFile(filepath.Join(w.dir, fmt.Sprintf("point-%s-29990101T0000%02d.000Z-%032d", plan, i, 0)), nil, 0o600))
	}
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	points := w.planNow().Status.Points
	if !slices.ContainsFunc(points, func(p v1beta1.RecoveryPoint) bool { return p.Run == "first" }) || points[0].Problem == "" {
		t.Errorf("the points are %+v", points)
	}
}
