package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
)

func TestDurationFlags(t *testing.T) {
	for given, want := range map[string]time.Duration{
		"1d": 24 * time.Hour, "1d12h": 36 * time.Hour, "1.5h": 90 * time.Minute, "2": 0, "-1h": 0, "1.5d": 0, "90min": 0,
	} {
		var got time.Duration
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		DurationVar(flags, &got, "for", 0, "")
		err := flags.Set("for", given)
		if advised := err != nil && strings.Contains(err.Error(), "such as 90m"); got != want || advised != (want == 0) {
			t.Errorf("%s: %s, %v; want %s", given, got, err, want)
		}
	}
}
