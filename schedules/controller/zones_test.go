package controller_test

import (
	"encoding/binary"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// rezoned is the time zone whose rules the test changes.
const rezoned = "Antarctica/Troll"

// rezone restarts the controller with time zone data in which rezoned has a fixed offset.
func (w *world) rezone(hours int32) {
	w.t.Helper()
	zone := []byte("TZif" + strings.Repeat("\x00", 16))
	for _, n := range []int32{0, 0, 0, 0, 1, 4, hours * 3600} {
		zone = binary.BigEndian.AppendUint32(zone, uint32(n))
	}
	dir := w.t.TempDir()
	w.must(os.CopyFS(dir, fstest.MapFS{rezoned: {Data: append(zone, "\x00\x00FIX\x00"...)}}))
	w.t.Setenv("ZONEINFO", dir)
	w.restart()
}

func TestNewZoneDataRepeatsNoTeardown(t *testing.T) {
	w := newWorld(t)
	w.rezone(0)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) { s.TimeZone = rezoned })
	w.at("20:00", s)
	w.finish()
	w.down["dev"] = false // a user wakes it
	w.rezone(-1)
	w.at("20:30", s)
	w.at("21:00", s)
	w.at("1 20:00", s)
	w.runs(1)
	w.at("1 21:00", s)
	w.runs(2)
}
