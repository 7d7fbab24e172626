package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/recoverability"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/simulation"
	"github.com/refloat-dev/refloat/schedules/simulation/input"
	"github.com/refloat-dev/refloat/schedules/simulation/show"
)

type simulateOptions struct {
	file     string
	calendar string
	from     string
	days     int
	output   outputFormat
	plans    []string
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
		Long: `Show when a schedule deletes and rebuilds clusters, with daylight saving time and holidays.

A schedule in a file needs no cluster. The file can also contain plans, more schedules and the
ConfigMap with holidays. With --plan FILE, Refloat also warns about CronJobs and backups that never
run, and about rate limits that run out.`,
		Example: `  refloat schedule simulate -f office-hours.yaml --from 2026-12-07 --days 7 --skipped
  refloat schedule simulate -f office-hours.yaml --calendar holidays.ics --plan dev-1 --plan dev-2 -o json`,
		Args: func(_ *cobra.Command, args []string) error {
			if (len(args) == 1) == (o.file != "") || len(args) > 1 {
				return usageError("give a schedule name or -f FILE")
			}
			return notFile(args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := o.read(cmd.Context(), t, a, args)
			if err != nil {
				return err
			}
			err = simulate(t, in, o, time.Now())
			for _, plan := range o.plans {
				if err == nil && isPlanFile(plan) {
					err = o.readManifests(cmd.Context(), t, in, plan)
				}
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.file, "filename", "f", "", "file with the schedule; - for standard input")
	flags.StringVar(&o.calendar, "calendar", "", ".ics file with holidays")
	flags.StringVar(&o.from, "from", "", "start date (2026-03-01) or time (2026-03-01T12:00:00Z); default now")
	flags.IntVar(&o.days, "days", 14, "number of days")
	o.output.addFlag(flags)
	flags.StringArrayVar(&o.plans, "plan", nil, "assume that this plan matches the schedule: a name, or a YAML file, whose repository is then read (repeatable)")
	flags.BoolVar(&o.skipped, "skipped", false, "also show skipped times")
	addLimits(flags, &o.limits)
	return cmd
}

// isPlanFile reports whether a value of --plan is a file, and not a name.
func isPlanFile(value string) bool {
	return strings.HasSuffix(value, ".yaml") || strings.HasSuffix(value, ".yml") || strings.Contains(value, "/")
}

// readManifests warns about what the schedules use up or never reach in the repository of a plan. For a stored
// plan, the simulation has repeated that from the last check.
func (o *simulateOptions) readManifests(ctx context.Context, t terminal, in []simulation.Schedule, file string) error {
	_, checked, err := (&lintOptions{file: file}).check(ctx, t)
	if err != nil {
		return err
	}
	if checked.Expanded == nil || checked.Report.Unchecked() != "" {
		say(t.Err, "warning: not all manifests were read. To see why: refloat lint -f %s", file)
	}
	for _, s := range in {
		from, _ := instant(o.from, s.Timetable.Zone(), time.Now()) // the simulation has accepted it
		for _, fault := range recoverability.UnderSchedule(s.Name, s.Timetable, checked.Objects, checked.Report.Findings, from) {
			say(t.Err, "warning: %s", fault.Message)
		}
	}
	return nil
}

// read returns the schedules of the file, or the one that args name.
func (o *simulateOptions) read(ctx context.Context, t terminal, a *access, args []string) ([]simulation.Schedule, error) {
	options, err := o.inputOptions(t)
	if err != nil {
		return nil, err
	}
	if o.file == "" {
		c, namespace, err := a.connect()
		if err != nil {
			return nil, err
		}
		return scheduleOf(ctx, c, client.ObjectKey{Namespace: namespace, Name: args[0]}, options, time.Now())
	}
	content, err := readAll(t, o.file)
	if err != nil {
		return nil, badInput(err)
	}
	in, err := input.FromFile(ctx, o.file, content, options)
	return in, badInput(err)
}

func (o *simulateOptions) inputOptions(t terminal) (input.Options, error) {
	options := input.Options{Plans: slices.Clone(o.plans), Say: t.say}
	for i, value := range o.plans {
		if isPlanFile(value) {
			plan, err := readPlanFile(value)
			if err != nil {
				return options, err
			}
			options.Plans[i] = plan.Name
		}
	}
	if o.calendar == "" {
		return options, nil
	}
	data, err := readSmall(o.calendar)
	if err != nil {
		return options, usageError("--calendar: %w", err)
	}
	if options.Calendar, err = calendar.Parse(data); err != nil {
		return options, usageError("--calendar %s: %w", o.calendar, err)
	}
	return options, nil
}

// maxScheduleFile limits the size of standard input with schedules, plans and calendars.
const maxScheduleFile = 16 << 20

func readAll(t terminal, name string) ([]byte, error) {
	if name != "-" {
		return readSmall(name)
	}
	data, err := io.ReadAll(io.LimitReader(t.In, maxScheduleFile+1))
	if err == nil && len(data) > maxScheduleFile {
		err = fmt.Errorf("standard input has more than %d bytes", maxScheduleFile)
	}
	return data, err
}

func scheduleOf(ctx context.Context, c client.Reader, key client.ObjectKey, o input.Options, now time.Time) ([]simulation.Schedule, error) {
	down := func(plan *v1alpha1.RecoveryPlan) bool {
		return apierrors.IsNotFound(c.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, &clusterv1.Cluster{}))
	}
	in, err := input.FromCluster(ctx, c, key, o, down, now)
	if _, ok := errors.AsType[input.InvalidError](err); ok {
		return nil, badInput(err)
	}
	return in, explain(err, "simulate "+key.Name)
}

// simulate runs and prints a simulation. Dates in flags are in the time zone of the first schedule.
func simulate(t terminal, in []simulation.Schedule, o *simulateOptions, now time.Time) error {
	options, err := o.spans(in[0].Timetable.Zone(), now)
	if err != nil {
		return err
	}
	result, err := simulation.Run(in, options)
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
