package controller_test

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules/tzdb"
)

// rezoned is the time zone whose rules these tests change.
const rezoned = "Antarctica/Troll"

// rezone restarts the controller with time zone data in which rezoned has a fixed offset.
func (w *world) rezone(version string, hours int32) {
	w.t.Helper()
	zone := []byte("TZif" + strings.Repeat("\x00", 16))
	for _, n := range []int32{0, 0, 0, 0, 1, 4, hours * 3600} {
		zone = binary.BigEndian.AppendUint32(zone, uint32(n))
	}
	dir := w.t.TempDir()
	w.must(os.Mkdir(filepath.Join(dir, filepath.Dir(rezoned)), 0o755))
	w.must(os.WriteFile(filepath.Join(dir, rezoned), append(zone, "\x00\x00FIX\x00"...), 0o600))
	w.must(os.WriteFile(filepath.Join(dir, "+VERSION"), []byte(version), 0o600))
	before := tzdb.Current()
	w.t.Cleanup(func() { tzdb.Use(before) })
	tzdb.Use(tzdb.Read(tzdb.Places{Own: []string{dir}, BuiltIn: true}))
	w.restart()
}

// zonedOffice is like office, in rezoned with the offset of UTC and with a short deadline.
func zonedOffice(t *testing.T) (*world, *v1alpha1.RecoverySchedule) {
	t.Helper()
	w := newWorld(t)
	w.rezone("9000a", 0)
	return w, w.office(func(s *v1alpha1.RecoveryScheduleSpec) {
		s.TimeZone, s.Teardown.Missed = rezoned, &v1alpha1.MissedPolicy{Deadline: "10m"}
		s.Teardown.Notice.Before = nil // the default
	})
}

func TestNewZoneDataMovesATeardownIntoThePast(t *testing.T) {
	w, s := zonedOffice(t)
	w.at("19:40", s)
	w.runs(0)
	w.rezone("9000b", 1)
	w.at("19:41", s)
	w.runs(0)
	w.condition(s, "TimeZoneSettled", metav1.ConditionFalse, "ZoneChanged", "time zone data 9000b (UTC+01:00 now)")
	if told := w.told(); !strings.Contains(told, "dev Warning ZoneChanged") || !strings.Contains(told, "will be deleted at 20:56") {
		t.Errorf("events: %s", told)
	}
	w.at("19:56", s)
	w.runs(1)
	w.outcome(s, v1alpha1.DirectionTeardown, "20:00", v1alpha1.OutcomeRequested)
	if s.Status.TimeZoneData != "9000b" || !s.Status.NextRebuild.Time.Equal(w.time("1 07:00")) {
		t.Errorf("status %+v", s.Status)
	}
	w.finish()
	w.down["dev"] = false // a user wakes it
	w.at("20:00", s)
	w.runs(1)
	if told := w.told(); strings.Contains(told, "ZoneChanged") {
		t.Errorf("the warning is repeated: %s", told)
	}
}

func TestNewZoneDataRepeatsNoTeardown(t *testing.T) {
	w, s := zonedOffice(t)
	w.at("20:00", s)
	w.finish()
	w.down["dev"] = false // a user wakes it
	w.rezone("9000b", -1)
	w.at("20:30", s)
	w.at("21:00", s)
	w.runs(1)
	w.at("1 21:00", s)
	w.runs(2)
}

func TestNewZoneDataRevivesNoMissedTeardown(t *testing.T) {
	w, s := zonedOffice(t)
	w.rezone("9000b", 1)
	w.at("20:30", s)
	w.runs(0)
	w.outcome(s, v1alpha1.DirectionTeardown, "20:00", v1alpha1.OutcomeMissed)
}
