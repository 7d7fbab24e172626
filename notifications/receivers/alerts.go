package receivers

import (
	"maps"
	"path"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/notifications"
)

// onceLasts is how long Alertmanager shows an event that has no end.
const onceLasts = time.Hour

// pagerDuty returns an event of the Events API v2.
func pagerDuty(e notifications.Event, routingKey string) object {
	body := object{"routing_key": routingKey, "dedup_key": "refloat-" + e.ID, "event_action": "trigger"}
	if e.State == notifications.Closed {
		body["event_action"] = "resolve"
	}
	if e.URL != "" {
		body["links"] = []object{{"href": e.URL, "text": linkText(e)}}
	}
	body["payload"] = object{
		"summary": e.Title, "severity": e.Severity, "source": path.Join("refloat", e.Namespace, e.Plan), "timestamp": e.Time,
		"group": e.Namespace, "class": e.Type,
		"custom_details": present(map[string]string{
			"message": e.Message, "command": e.Command, "run": e.Run, "schedule": e.Schedule, "policy": e.Policy,
		}),
	}
	return body
}

// alerts returns alerts of the Alertmanager API v2. The labels identify an alert, so they contain
// only fields that the end of an event also has.
func alerts(events []notifications.Event, now time.Time) []object {
	now = now.UTC()
	list := make([]object, 0, len(events))
	for _, e := range events {
		starts, ends := e.Time, now
		switch {
		case e.Type == v1beta1.EventWatchdog: // all are one alert, which ends when three are missing
			e.ID, ends = "", now.Add(3*notifications.WatchdogEvery)
		case e.State == notifications.Once:
			starts, ends = now, now.Add(onceLasts)
		case e.State == notifications.Open:
			ends = now.Add(4 * notifications.Refresh)
		}
		if starts.After(now) { // clocks differ, and Alertmanager rejects an end before the start
			starts = now
		}
		list = append(list, object{
			"startsAt": starts, "endsAt": ends,
			"labels": present(map[string]string{
				"alertname": "Refloat" + string(e.Type), "severity": e.Severity, "namespace": e.Namespace, "plan": e.Plan, "event": e.ID,
			}),
			"annotations": present(map[string]string{
				"summary": e.Title, "description": e.Message, "command": e.Command, "run": e.Run, "schedule": e.Schedule, "policy": e.Policy,
				"url": e.URL,
			}),
		})
	}
	return list
}

// present removes empty values.
func present(m map[string]string) map[string]string {
	maps.DeleteFunc(m, func(_, value string) bool { return value == "" })
	return m
}
