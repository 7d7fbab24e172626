package schedules

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Digest covers the fields that determine the scheduled times. When it changes, earlier times no
// longer count.
func Digest(spec *v1beta1.RecoveryScheduleSpec) string {
	var teardown, rebuild, readyBy, drill v1beta1.CronExpression
	if spec.Teardown != nil {
		teardown = spec.Teardown.Cron
	}
	if spec.Rebuild != nil {
		rebuild, readyBy = spec.Rebuild.Cron, spec.Rebuild.ReadyBy
		if spec.Rebuild.Replace { // a queued run must not delete a cluster after this was removed
			rebuild += " replace"
		}
	}
	if spec.Drill != nil {
		drill = spec.Drill.Cron
	}
	return text.Digest(fmt.Sprintf("%q %q %q %q %q", spec.TimeZone, teardown, rebuild, readyBy, drill))[:16]
}

// OnlyDrills reports whether a schedule contains neither teardowns nor rebuilds.
func OnlyDrills(spec *v1beta1.RecoveryScheduleSpec) bool {
	return spec.Teardown == nil && spec.Rebuild == nil
}

// Overlap returns a plan of a schedule that another schedule selects too, and the name of that
// schedule. Suspended schedules, and those that only drill, do not conflict.
func Overlap(schedule *v1beta1.RecoverySchedule, all []v1beta1.RecoverySchedule, plans []*v1beta1.RecoveryPlan) (plan, other string) {
	if OnlyDrills(&schedule.Spec) {
		return "", ""
	}
	for i := range all {
		o := &all[i]
		if o.Name == schedule.Name || o.Spec.Suspend || o.DeletionTimestamp != nil || OnlyDrills(&o.Spec) {
			continue
		}
		selects, err := Selector(&o.Spec)
		if err != nil {
			continue
		}
		for _, p := range plans {
			if selects(p) {
				return p.Name, o.Name
			}
		}
	}
	return "", ""
}
