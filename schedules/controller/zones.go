package controller

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules/tzdb"
)

// zoneState records the version of the time zone data, and warns about the schedule's zone.
func (p *pass) zoneState() {
	status, name := &p.schedule.Status, p.table.Zone().String()
	version := tzdb.Current().OriginOf(name).Version
	if version != status.TimeZoneData && status.Timetable != "" {
		// A time that passed while the controller was down must not get a new deadline.
		since := p.now
		for _, next := range []*metav1.Time{status.NextTeardown, status.NextRebuild, status.NextDrill} {
			if next != nil {
				since = deadline.Earlier(since, next.Time)
			}
		}
		status.TimeZoneDataSince = new(metav1.NewTime(since.UTC().Truncate(time.Second)))
	}
	status.TimeZoneData = version
	warnings := tzdb.Current().WarningsOf(name, p.now)
	if len(warnings) == 0 {
		p.condition(conditionZone, true, v1alpha1.ReasonSettled, "no changes of "+name+" are known")
		return
	}
	var messages []string
	for _, w := range warnings {
		messages = append(messages, w.Message)
	}
	reason, message := warnings[0].Reason, text.Shorten(strings.Join(messages, "; "), maxNote)
	if p.condition(conditionZone, false, reason, message) {
		p.news = append(p.news, func() {
			p.Recorder.Eventf(p.schedule, nil, corev1.EventTypeWarning, reason, "Schedule", "%s", message)
		})
	}
}
