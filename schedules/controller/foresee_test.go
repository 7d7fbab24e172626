package controller_test

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestLateForReadyBy checks that there is one warning when a cluster will not be ready in time,
// because its run is queued or was created late. The warning contains the expected delay.
func TestLateForReadyBy(t *testing.T) {
	ready := func(s *v1beta1.RecoveryScheduleSpec) {
		s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 8 * * *", Expected: &v1beta1.Duration{Duration: 30 * time.Minute}}
	}
	for name, test := range map[string]struct {
		times []string
		tells []string
	}{
		"in time":        {[]string{"1 7:25", "1 7:26"}, []string{"", ""}},
		"waits":          {[]string{"1 7:25", "1 7:40", "1 7:50"}, []string{"", "ready about 10m after", ""}},
		"requested late": {[]string{"1 7:50", "1 7:55"}, []string{"ready about 20m after", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			s := w.office(ready)
			w.at("20:00", s)
			w.finish()
			w.at("20:10", s)
			w.emitted()
			for i, at := range test.times {
				w.at(at, s)
				w.tells(test.tells[i])
			}
			w.runs(2)
		})
	}
}
