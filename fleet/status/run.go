package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Run is the summary of an unfinished run.
type Run struct {
	Name      string            `json:"name"`
	Operation v1beta1.Operation `json:"operation"`
	// Phase is empty while the run is queued.
	Phase v1beta1.Phase `json:"phase,omitempty"`
	// Wave of Waves is being applied. Both are 0 in other phases.
	Wave          int32 `json:"wave,omitempty"`
	Waves         int32 `json:"waves,omitempty"`
	NeedsApproval bool  `json:"needsApproval,omitempty"`
}

func summaryOf(run *v1beta1.RecoveryRun) *Run {
	s := run.Status
	r := &Run{Name: run.Name, Operation: run.Spec.Operation, NeedsApproval: NeedsApproval(run)}
	if n := len(s.Phases); n > 0 { // also after the last phase, while the report is stored
		r.Phase = s.Phases[n-1].Name
	}
	if r.Phase == v1beta1.PhaseWaves && s.Progress != nil && s.Pinned != nil {
		r.Wave, r.Waves = s.Progress.Wave, s.Pinned.Waves
	}
	return r
}

// NeedsApproval reports whether a run waits for a second user.
func NeedsApproval(run *v1beta1.RecoveryRun) bool { return recovery.AwaitedDigest(run) != "" }

// String says what the run is doing: "rebuild: wave 2 of 5".
func (r *Run) String() string {
	operation := strings.ToLower(string(r.Operation))
	switch {
	case r.NeedsApproval:
		return operation + " waits for approval"
	case r.Phase == "":
		return operation + " is queued"
	case r.Wave > 0:
		return fmt.Sprintf("%s: wave %d of %d", operation, r.Wave, r.Waves)
	}
	return fmt.Sprintf("%s: phase %s", operation, r.Phase)
}

// Foremost returns the run that a user means when naming its plan: one that waits for approval,
// else one that has started, else the newest queued one, else the one that finished last. It
// returns nil if there are no runs.
func Foremost(runs []*v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	if len(runs) == 0 {
		return nil
	}
	return slices.MaxFunc(runs, func(a, b *v1beta1.RecoveryRun) int {
		if x, y := settledAt(a), settledAt(b); x != nil && y != nil {
			return cmp.Or(x.Compare(y.Time), cmp.Compare(a.Name, b.Name))
		}
		return cmp.Or(cmp.Compare(urgency(a), urgency(b)), a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
}

// settledAt returns since when a run has its result and does no work; otherwise nil.
func settledAt(run *v1beta1.RecoveryRun) *metav1.MicroTime {
	if recovery.Keeping(run) {
		return &recovery.Current(run).StartedAt
	}
	return run.Status.FinishedAt
}

func urgency(run *v1beta1.RecoveryRun) int {
	switch {
	case settledAt(run) != nil:
		return 0
	case run.Status.StartedAt == nil:
		return 1
	case !changesCluster(run):
		return 2
	case !NeedsApproval(run):
		return 3
	}
	return 4
}
