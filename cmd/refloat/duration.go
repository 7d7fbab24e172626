package main

import (
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/internal/text"
)

// durationVar adds a flag for a duration that can have days, such as 7d.
func durationVar(flags *pflag.FlagSet, p *time.Duration, name string, value time.Duration, usage string) {
	*p = value
	flags.Var((*model.Duration)(p), name, usage)
	if value == 0 {
		flags.Lookup(name).DefValue = "" // do not show 0 as default in the help
	}
}

// localTime returns a time for a sentence, in the time zone of the terminal: Dec 24 14:49 CET.
func localTime(t time.Time) string { return text.Time(t.Local()) }
