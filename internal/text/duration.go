package text

import (
	"fmt"
	"strings"
	"time"
)

// Duration returns d as people write it, without zero units at the end: 24h, 1h30m, 2m5s, 300ms, 0s.
func Duration(d time.Duration) string {
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return s
}

// Timestamp returns a time.Time or a metav1.Time in UTC, as in RFC 3339: 2025-12-24T13:49:00Z.
func Timestamp(t interface{ UTC() time.Time }) string { return t.UTC().Format(time.RFC3339) }

// Time returns t for a sentence, in its own time zone: Dec 24 14:49 CET.
func Time(t time.Time) string { return t.Format("Jan 2 15:04 MST") }

// Seconds formats a measured duration: in tenths of a second below one minute, else in whole seconds.
func Seconds(d time.Duration) string {
	if d >= time.Minute {
		return Duration(d.Round(time.Second))
	}
	return fmt.Sprintf("%.1fs", d.Seconds())
}
