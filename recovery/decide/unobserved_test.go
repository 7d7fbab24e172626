package decide

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func blind(lasts time.Duration) change {
	return func(o *recovery.Observation) {
		o.Cluster, o.UnobservedFor = recovery.Cluster{Silent: "no route to host"}, lasts
	}
}

func outranked(o *recovery.Observation) { o.MoreUrgent = "failover" }

func TestUnobserved(t *testing.T) {
	recorded := func(o *recovery.Observation) { o.Run.Status.Deletion.RequestedAt = recovery.Micro(t0) }
	registering := func(o *recovery.Observation) { recovery.Current(o.Run).Name = v1beta1.PhaseRegister }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"nothing else":           {in(rebuilding, v1beta1.PhaseWaves, blind(0)), recovery.Wait, "an answer"},
		"cancelled":              {in(rebuilding, v1beta1.PhaseWaves, blind(0), cancelled), recovery.Fail, "wrong cluster"},
		"deleted":                {in(tearingDown, v1beta1.PhaseTeardown, blind(0), deleted), recovery.Fail, "the run was deleted"},
		"lock lost":              {in(rebuilding, v1beta1.PhaseWaves, blind(0), lock(recovery.LockTaken)), recovery.Fail, "other took the lock"},
		"lock not read":          {in(rebuilding, v1beta1.PhaseWaves, blind(0), lock(recovery.LockUnknown)), recovery.Wait, "an answer"},
		"a deletion on its way":  {in(tearingDown, v1beta1.PhaseTeardown, blind(0), recorded, cancelled), recovery.Wait, "an answer"},
		"a deletion long ago":    {in(tearingDown, v1beta1.PhaseTeardown, blind(recovery.SilenceTimeout), recorded, cancelled), recovery.Fail, "is being deleted: no route to host"},
		"a deletion before":      {in(rebuilding, v1beta1.PhaseWaves, blind(0), recorded, cancelled), recovery.Fail, "the old Cluster dev was deleted"},
		"a deletion not sent":    {in(tearingDown, v1beta1.PhaseTeardown, recorded, cancelled), recovery.Fail, "cancelled: wrong cluster"},
		"a drill that blocks":    {in(drilling, v1beta1.PhaseWaves, blind(0), outranked), recovery.Fail, "more urgent"},
		"a cleanup that blocks":  {in(drilling, v1beta1.PhaseCleanup, blind(0), outranked), recovery.ReleaseLock, ""},
		"a cleanup is never cut": {in(drilling, v1beta1.PhaseCleanup, blind(0), cancelled, deleted), recovery.Wait, "an answer"},
		"Register waits":         {in(rebuilding, v1beta1.PhaseVerify, registering, blind(time.Minute)), recovery.Wait, "an answer"},
		"Register ends":          {in(rebuilding, v1beta1.PhaseVerify, registering, blind(registerReadTimeout)), recovery.Fail, "for an answer"},
		"not taken over yet":     {in(rebuilding, v1beta1.PhaseWaves, blind(0), cancelled, func(o *recovery.Observation) { o.Claimed = 0 }), recovery.Claim, ""},
		"taken over":             {in(rebuilding, v1beta1.PhaseWaves, blind(0), cancelled, func(o *recovery.Observation) { o.Run.Status.Epoch = 9 }), recovery.Rest, ""},
	} {
		d := Unobserved(test.o, "an answer")
		message := d.Waiting
		if d.Failure != nil {
			message = d.Failure.Message
		}
		if step(d) != test.want || !strings.Contains(message, test.says) {
			t.Errorf("%s: %+v says %q, want %s and %q", name, d, message, test.want, test.says)
		}
	}
}

// TestUnobservedClusterIsNotTouched checks every phase, in time and late, while its cluster cannot be
// read.
func TestUnobservedClusterIsNotTouched(t *testing.T) {
	harmless := map[recovery.Action]bool{recovery.Wait: true, recovery.Fail: true, recovery.MarkLate: true, recovery.ReleaseLock: true}
	for _, operation := range []v1beta1.Operation{rebuilding, tearingDown, drilling} {
		for _, phase := range recovery.Sequence(in(operation, "").Run) {
			for _, age := range []time.Duration{0, 24 * time.Hour} {
				for _, change := range []change{func(*recovery.Observation) {}, requested, cancelled, deleted, outranked} {
					o := in(operation, phase, change, blind(age))
					o.Now = o.Now.Add(age)
					d := Unobserved(o, "an answer")
					if late := WhenLate(o, d); late != nil {
						d = *late
					}
					if !harmless[d.Action] || phase == v1beta1.PhaseCleanup && d.Action == recovery.Fail {
						t.Errorf("%s in %s after %s: %+v", operation, phase, age, d)
					}
				}
			}
		}
	}
}
