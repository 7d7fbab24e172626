package schedules

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

const scheduleUID = "0b2f9a52-6f0e-4d3a-9a39-1c2d3e4f5a6b"

// statusOf returns the status of n plans after a normal day, with an exception for every twentieth
// plan.
func statusOf(t *testing.T, n int) *v1beta1.RecoveryScheduleStatus {
	t.Helper()
	since := micro(at(t, "2026-11-01 00:00"))
	status := &v1beta1.RecoveryScheduleStatus{Since: &since}
	requested := func(plan string, d v1beta1.Direction, when string, late int) *v1beta1.HandledTime {
		due := Due{Operation: d, Nominal: cron.NominalOf(at(t, when)), Tick: at(t, when), Start: at(t, when)}
		return Decision{Due: due, Attempt: 1}.Requested(RunName(scheduleUID, plan, due, 1), due.Start.Add(time.Duration(late)*time.Millisecond)).Record()
	}
	for i, name := range planNames(n) {
		plan := v1beta1.ScheduledPlan{Name: name, UID: types.UID(fmt.Sprintf("%08x-6f0e-4d3a-9a39-1c2d3e4f5a6b", i))}
		plan.Teardown, plan.Rebuild = requested(name, "Teardown", "2026-11-30 20:00", 10+i%7), requested(name, "Rebuild", "2026-11-30 08:00", 20)
		plan.Notified = "2026-11-30T20:00"
		if i%20 == 0 {
			plan.Postponed = &v1beta1.Postponement{Operation: "Teardown", Nominal: "2026-11-30T20:00", Until: since, Reason: v1beta1.ReasonSnoozed, Message: "hold " + name + ": " + strings.Repeat("a demo ", 20)}
			plan.Teardown = done(t, "2026-11-27 20:00", "Skipped")
			plan.Teardown.Message = "hold " + name + ": " + strings.Repeat("a demo ", 20)
		}
		status.Plans = append(status.Plans, plan)
	}
	return status
}

func sizeOf(t *testing.T, v any) int {
	t.Helper()
	data, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return len(data)
}

// TestPackedStatus checks that the status of many plans is small and loses nothing.
func TestPackedStatus(t *testing.T) {
	for n, most := range map[int]int{1: 1 << 10, 9: 10 << 10, 1000: 200 << 10, MaxPlans: 1 << 20} {
		status := statusOf(t, n)
		whole, before := status.DeepCopy(), sizeOf(t, status)
		Pack(status, scheduleUID)
		size := sizeOf(t, status)
		t.Logf("%d plans: %d bytes, packed %d", n, before, size)
		if size > most {
			t.Errorf("the status of %d plans has %d bytes, want %d at most", n, size, most)
		}
		Unpack(status, scheduleUID)
		for i := range status.Plans {
			got, want := &status.Plans[i], &whole.Plans[i]
			if n > manyPlans {
				shorten(want)
			}
			for _, h := range []*v1beta1.HandledTime{got.Teardown, got.Rebuild, want.Teardown, want.Rebuild} {
				if h.Late != nil && h.Late.Duration <= 20*time.Millisecond {
					h.Late = &metav1.Duration{}
				}
			}
			if !equality.Semantic.DeepEqual(got, want) {
				t.Fatalf("%d plans: %+v, want %+v", n, got, want)
			}
		}
	}
	status := statusOf(t, 100)
	Pack(status, scheduleUID)
	packed := status.DeepCopy()
	Unpack(status, scheduleUID)
	Pack(status, scheduleUID)
	if !equality.Semantic.DeepEqual(status, packed) {
		t.Error("packing it again changes it, so it is written although nothing happened")
	}
}
