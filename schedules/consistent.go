package schedules

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// Digest covers the fields that determine the scheduled times. When it changes, earlier times no
// longer count.
func Digest(spec *v1alpha1.RecoveryScheduleSpec) string {
	var times struct {
		Zone              string
		Teardown, Rebuild v1alpha1.CronExpression
		ReadyBy           v1alpha1.CronExpression
		Once              []v1alpha1.OneOff
		Mode              v1alpha1.ScheduleMode
		Drill             v1alpha1.CronExpression `json:",omitempty"`
	}
	times.Zone, times.Once, times.Mode = spec.TimeZone, spec.Once, spec.Mode
	if spec.Teardown != nil {
		times.Teardown = spec.Teardown.Cron
	}
	if spec.Drill != nil {
		times.Drill = spec.Drill.Cron
	}
	if spec.Rebuild != nil {
		times.Rebuild, times.ReadyBy = spec.Rebuild.Cron, spec.Rebuild.ReadyBy
	}
	text, err := json.Marshal(times)
	if err != nil {
		return "unknown" // a time after the year 9999
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// OnlyDrills reports whether a schedule contains neither teardowns nor rebuilds.
func OnlyDrills(spec *v1alpha1.RecoveryScheduleSpec) bool {
	return spec.Teardown == nil && spec.Rebuild == nil && !slices.ContainsFunc(spec.Once, func(one v1alpha1.OneOff) bool {
		return one.Operation != v1alpha1.DirectionDrill
	})
}

// Overlap returns a plan of a schedule that another schedule selects too, and the name of that
// schedule. Suspended schedules, and those that only drill, do not conflict.
func Overlap(schedule *v1alpha1.RecoverySchedule, all []v1alpha1.RecoverySchedule, plans []*v1alpha1.RecoveryPlan) (plan, other string) {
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
