package schedules

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules/cron"
)

const (
	// shared is how many plans must have the same record before it is stored only once.
	shared = 10
	// maxRecords limits the shared records of a status.
	maxRecords = 500
	// Schedules with more than manyPlans plans store only briefly bytes of each message, because
	// the API server limits an object to 1.5 MiB.
	manyPlans = 1000
	briefly   = 48
)

// Pack stores the records that many plans have in common only once. Names of runs are left out if
// they follow from the schedule's UID and the time.
func Pack(status *v1beta1.RecoveryScheduleStatus, schedule types.UID) {
	status.Records = nil
	if len(status.Plans) > manyPlans {
		for i := range status.Plans {
			shorten(&status.Plans[i])
		}
	}
	if len(status.Plans) < shared {
		return
	}
	keys := make([]recordKey, len(status.Plans))
	count := map[recordKey]int{}
	for i := range status.Plans {
		keys[i] = keyOf(schedule, &status.Plans[i])
		count[keys[i]]++
	}
	numbers := map[recordKey]int32{}
	for i, key := range keys {
		if count[key] < shared || key == (recordKey{}) {
			continue
		}
		plan := &status.Plans[i]
		if numbers[key] == 0 {
			if len(status.Records) == maxRecords {
				continue
			}
			status.Records = append(status.Records, common(plan.PlanRecord))
			numbers[key] = int32(len(status.Records)) //nolint:gosec // bounded
		}
		record := &status.Records[numbers[key]-1]
		latest(record.Teardown, plan.Teardown)
		latest(record.Rebuild, plan.Rebuild)
		latest(record.Drill, plan.Drill)
		plan.Record, plan.PlanRecord = numbers[key], v1beta1.PlanRecord{}
	}
}

// Unpack reverses Pack.
func Unpack(status *v1beta1.RecoveryScheduleStatus, schedule types.UID) {
	for i := range status.Plans {
		plan := &status.Plans[i]
		if n := int(plan.Record); n > 0 && n <= len(status.Records) {
			plan.PlanRecord = *status.Records[n-1].DeepCopy()
			named(schedule, plan.Name, v1beta1.DirectionTeardown, plan.Teardown)
			named(schedule, plan.Name, v1beta1.DirectionRebuild, plan.Rebuild)
			named(schedule, plan.Name, v1beta1.DirectionDrill, plan.Drill)
		}
		plan.Record = 0
	}
	status.Records = nil
}

// recordKey is equal for plans that can share a record.
type recordKey struct {
	teardown, rebuild, drill handledKey
	notified                 string
}

type handledKey struct {
	nominal string
	at      int64
	outcome v1beta1.HandledOutcome
	run     string // empty if it follows from the other fields
	tries   int32
	reason  string
	message string
}

func keyOf(schedule types.UID, plan *v1beta1.ScheduledPlan) recordKey {
	of := func(d v1beta1.Direction, h *v1beta1.HandledTime) handledKey {
		if h == nil {
			return handledKey{}
		}
		k := handledKey{h.Nominal, h.At.UnixMicro(), h.Outcome, h.Run, h.Attempts, h.Reason, h.Message}
		if h.Run == runOf(schedule, plan.Name, d, h) {
			k.run = ""
		}
		return k
	}
	return recordKey{
		of(v1beta1.DirectionTeardown, plan.Teardown),
		of(v1beta1.DirectionRebuild, plan.Rebuild),
		of(v1beta1.DirectionDrill, plan.Drill),
		plan.Notified,
	}
}

// runOf returns the name of the run for a handled time; empty without one.
func runOf(schedule types.UID, plan string, d v1beta1.Direction, h *v1beta1.HandledTime) string {
	nominal, err := cron.ParseNominal(h.Nominal)
	if err != nil || h.Outcome != v1beta1.OutcomeRequested {
		return ""
	}
	return RunName(schedule, plan, Due{Operation: d, Nominal: nominal}, h.Attempts)
}

func named(schedule types.UID, plan string, d v1beta1.Direction, h *v1beta1.HandledTime) {
	if h != nil {
		h.Run = runOf(schedule, plan, d, h)
	}
}

// common returns a record without the names of runs, which differ for each plan.
func common(record v1beta1.PlanRecord) v1beta1.PlanRecord {
	all := *record.DeepCopy()
	for _, h := range []*v1beta1.HandledTime{all.Teardown, all.Rebuild, all.Drill} {
		if h != nil {
			h.Run = ""
		}
	}
	return all
}

// latest keeps the larger delay.
func latest(all, one *v1beta1.HandledTime) {
	if all != nil && one.Late != nil && (all.Late == nil || one.Late.Duration > all.Late.Duration) {
		all.Late = &metav1.Duration{Duration: one.Late.Duration}
	}
}

func shorten(plan *v1beta1.ScheduledPlan) {
	for _, h := range []*v1beta1.HandledTime{plan.Teardown, plan.Rebuild, plan.Drill} {
		if h != nil {
			h.Message = text.Shorten(h.Message, briefly)
		}
	}
	if p := plan.Postponed; p != nil {
		p.Message = text.Shorten(p.Message, briefly)
	}
}

// Counted returns since when the times of a plan count.
func Counted(status *v1beta1.RecoveryScheduleStatus, plan *v1beta1.ScheduledPlan) time.Time {
	var since time.Time
	if status.Since != nil {
		since = status.Since.Time
	}
	if plan.Since != nil && plan.Since.After(since) {
		return plan.Since.Time
	}
	return since
}
