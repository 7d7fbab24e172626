package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/simulation"
	"github.com/refloat-dev/refloat/schedules/simulation/show"
)

type simulateOptions struct {
	file     string
	calendar string
	from     string
	days     int
	output   outputFormat
	plans    []string
	expected time.Duration
	down     []string
	skipped  bool
	limits   queue.Limits
}

// maxDays limits a simulation to ten years.
const maxDays = 3660

func newSimulateCommand(t terminal, a *access) *cobra.Command {
	o := &simulateOptions{}
	cmd := &cobra.Command{
		Use:   "simulate SCHEDULE | -f FILE",
		Short: "Show what a schedule will do",
		Long: `Show when a schedule deletes and rebuilds clusters, with daylight saving time, holidays and
missed times.

A schedule in a file needs no cluster. The file can also contain plans, more schedules and the
ConfigMap with holidays.`,
		Example: `  refloat schedule simulate -f office-hours.yaml --from 2026-12-07 --days 7 --skipped
  refloat schedule simulate -f office-hours.yaml --calendar holidays.ics --plan dev-1 --plan dev-2 -o json`,
		Args: func(_ *cobra.Command, args []string) error {
			if (len(args) == 1) == (o.file != "") || len(args) > 1 {
				return usageError("give a schedule name or -f FILE")
			}
			return notFile(args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			var in *simulated
			var err error
			if o.file != "" {
				in, err = readSchedules(cmd.Context(), t, o)
			} else {
				in, err = fetchSchedule(cmd.Context(), t, a, args[0], o)
			}
			if err != nil {
				return err
			}
			return simulate(t, in, o, time.Now())
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.file, "filename", "f", "", "file with the schedule; - for standard input")
	flags.StringVar(&o.calendar, "calendar", "", ".ics file with holidays")
	flags.StringVar(&o.from, "from", "", "start date (2026-03-01) or time (2026-03-01T12:00:00Z); default now")
	flags.IntVar(&o.days, "days", 14, "number of days")
	o.output.addFlag(flags)
	flags.StringArrayVar(&o.plans, "plan", nil, "assume that this plan matches the schedule (repeatable)")
	durationVar(flags, &o.expected, "expected", 0, "assumed duration of a rebuild")
	flags.StringArrayVar(&o.down, "controller-down", nil, "assume that the controller is down: 2026-03-06T17:00/2026-03-09T06:00 (repeatable)")
	flags.BoolVar(&o.skipped, "skipped", false, "also show skipped times")
	addLimits(flags, &o.limits)
	return cmd
}

// simulated is the input of a simulation.
type simulated struct {
	schedules []simulation.Schedule
	// zone is the time zone of the first schedule. Dates in flags use it.
	zone *time.Location
}

func simulate(t terminal, in *simulated, o *simulateOptions, now time.Time) error {
	options, err := o.spans(in.zone, now)
	if err != nil {
		return err
	}
	for i := range in.schedules {
		for j := range in.schedules[i].Plans {
			if o.expected > 0 {
				in.schedules[i].Plans[j].Pace.Expected = o.expected
			}
		}
	}
	result, err := simulation.Run(in.schedules, options)
	if err != nil {
		return usageError("%w", err)
	}
	if !o.output.structured() {
		return show.Table(t.Out, result, o.skipped)
	}
	for _, text := range show.Warnings(result) { // the table includes them
		say(t.Err, "warning: %s", text)
	}
	return o.output.write(t.Out, show.Listed(result, o.skipped))
}

// spans returns the options of the simulation. Times without an offset are in zone.
func (o *simulateOptions) spans(zone *time.Location, now time.Time) (simulation.Options, error) {
	out := simulation.Options{Limits: schedules.Limits{Active: o.limits.Active, Provider: o.limits.Provider}}
	if o.days < 1 || o.days > maxDays {
		return out, usageError("--days must be between 1 and %[2]d, not %[1]d", o.days, maxDays)
	}
	from, err := instant(o.from, zone, now)
	if err != nil {
		return out, usageError("--from %w", err)
	}
	out.From, out.Until = from, from.AddDate(0, 0, o.days)
	for _, text := range o.down {
		begin, end, ok := strings.Cut(text, "/")
		if !ok {
			return out, usageError("--controller-down %q: write it as FROM/UNTIL", text)
		}
		var down simulation.Span
		if down.From, err = instant(begin, zone, now); err == nil {
			down.Until, err = instant(end, zone, now)
		}
		if err != nil {
			return out, usageError("--controller-down %w", err)
		}
		if !down.Until.After(down.From) {
			return out, usageError("--controller-down %q: the end must be after the start", text)
		}
		out.Outages = append(out.Outages, down)
	}
	slices.SortFunc(out.Outages, func(a, b simulation.Span) int { return a.From.Compare(b.From) })
	return out, nil
}

// instant parses a date, a local time or a time with an offset.
func instant(text string, zone *time.Location, now time.Time) (time.Time, error) {
	if text == "" {
		return now.In(zone).Truncate(time.Second), nil
	}
	for _, layout := range []string{"2006-01-02", "2006-01-02T15:04", "2006-01-02T15:04:05"} {
		if at, err := time.ParseInLocation(layout, text, zone); err == nil {
			return at, nil
		}
	}
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return at, fmt.Errorf("%q: write it as 2026-03-01, 2026-03-01T12:00 or 2026-03-01T12:00:00Z", text)
	}
	return at.In(zone), nil
}
