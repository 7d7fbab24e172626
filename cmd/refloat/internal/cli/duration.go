package cli

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/refloat-dev/refloat/internal/text"
)

// DurationVar adds a flag for a duration that can have days, such as 7d.
func DurationVar(flags *pflag.FlagSet, p *time.Duration, name string, value time.Duration, usage string) {
	*p = value
	flags.Var(durationFlag{(*model.Duration)(p)}, name, usage)
	if value == 0 {
		flags.Lookup(name).DefValue = "" // do not show 0 as default in the help
	}
}

// durationFlag reads what the fields of plans and schedules accept.
type durationFlag struct{ *model.Duration }

// Set implements pflag.Value.
func (f durationFlag) Set(s string) error {
	if d, err := time.ParseDuration(s); err == nil && d >= 0 {
		*f.Duration = model.Duration(d)
	} else if f.Duration.Set(s) != nil {
		return fmt.Errorf("%q is not a duration such as 90m, 1.5h or 1d12h", s)
	}
	return nil
}

// LocalTime returns a time for a sentence, in the time zone of the terminal: Dec 24 14:49 CET.
func LocalTime(t time.Time) string { return text.Time(t.Local()) }

// Age returns the time since t, as kubectl shows it.
func Age(t time.Time) string { return duration.HumanDuration(time.Since(t)) }
