package repo

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

type simulateOptions struct {
	file     string
	calendar string
	from     string
	days     int
	output   cli.Format
	plans    []string
	skipped  bool
}

// maxDays limits a simulation to ten years.
const maxDays = 3660

// NewSimulateCommand returns refloat schedule simulate.
func NewSimulateCommand(env cli.Env) *cobra.Command {
	o := &simulateOptions{}
	cmd := &cobra.Command{
		Use:   "simulate SCHEDULE | -f FILE",
		Short: "Show what a schedule will do",
		Long: `Show when a schedule deletes and rebuilds clusters, with daylight saving time, holidays and holds.
The times are when runs are due. A run can start later if it waits in the queue.

A schedule in a file needs no cluster. The file can also contain plans, holds, more schedules and the
ConfigMap with holidays. With --plan FILE, Refloat also warns about CronJobs and backups that never
run, and about rate limits that run out.`,
		Args: func(_ *cobra.Command, args []string) error {
			if (len(args) == 1) == (o.file != "") || len(args) > 1 {
				return cli.UsageError("give a schedule name or -f FILE")
			}
			return cli.NotPath(args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := o.read(cmd.Context(), env, args)
			if err != nil {
				return err
			}
			if err := o.simulate(env, in, time.Now()); err != nil {
				return err
			}
			for _, plan := range o.plans {
				if err := o.readManifests(cmd.Context(), env, in, plan); err != nil {
					return err
				}
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.file, "filename", "f", "", "file with the schedule; - for standard input")
	flags.StringVar(&o.calendar, "calendar", "", ".ics file with holidays")
	flags.StringVar(&o.from, "from", "", "start date (2026-03-01) or time (2026-03-01T12:00:00Z); default now")
	flags.IntVar(&o.days, "days", 14, "number of days")
	o.output.AddFlag(flags)
	flags.StringArrayVar(&o.plans, "plan", nil, "file with a plan, whose repository is then read (repeatable)")
	flags.BoolVar(&o.skipped, "skipped", false, "also show skipped times")
	return cmd
}

// readManifests warns about what the schedules use up or never reach in the repository of a plan. For a stored
// plan, the simulation has repeated that from the last check.
func (o *simulateOptions) readManifests(ctx context.Context, env cli.Env, in []simulation.Schedule, file string) error {
	plan, err := cli.ReadPlanFile(file)
	if err != nil {
		return err
	}
	_, checked, err := (&lintOptions{file: file, plan: plan}).check(ctx, env)
	if err != nil {
		return err
	}
	env.Warn(checked.Warnings)
	if checked.Expanded == nil || checked.Report.Unchecked() != "" {
		env.Say("warning: not all manifests were read. To see why: refloat lint -f %s", file)
	}
	for _, s := range in {
		from, _ := instant(o.from, s.Timetable.Zone(), time.Now()) // the simulation has accepted it
		for _, finding := range check.UnderSchedule(s.Name, s.Timetable, checked.Objects, checked.Report.Findings, from) {
			env.Say("warning: %s", finding)
		}
	}
	return nil
}

// read returns the schedules of the file, or the one that args name.
func (o *simulateOptions) read(ctx context.Context, env cli.Env, args []string) ([]simulation.Schedule, error) {
	if o.file == "" {
		c, namespace, err := env.Connect()
		if err != nil {
			return nil, err
		}
		in, err := simulation.ReadCluster(ctx, c, client.ObjectKey{Namespace: namespace, Name: args[0]})
		if apierrors.IsNotFound(err) {
			return nil, cli.UsageError("schedule %q not found in namespace %q. List schedules: refloat get schedules", args[0], namespace)
		}
		if err != nil {
			return nil, cli.Explain(err, "simulate "+args[0])
		}
		all, err := o.compile(env, in)
		return all, cli.BadInput(err)
	}
	content, err := readAll(env, o.file)
	if err != nil {
		return nil, cli.BadInput(err)
	}
	in, err := simulation.ReadFile(o.file, content)
	if err != nil {
		return nil, cli.BadInput(err)
	}
	if len(in.Ignored) > 0 {
		env.Say("warning: the simulation ignores these kinds in %s: %s", o.file, strings.Join(text.Distinct(in.Ignored), ", "))
	}
	all, err := o.compile(env, in)
	if err != nil {
		return nil, cli.UsageError("%s: %w", o.file, err)
	}
	if err := in.Validate(ctx); err != nil {
		return nil, cli.UsageError("%s: %w", o.file, err)
	}
	return all, nil
}

// compile adds the files of --plan and --calendar to the input, and returns its schedules.
func (o *simulateOptions) compile(env cli.Env, in *simulation.Input) ([]simulation.Schedule, error) {
	for _, file := range o.plans {
		plan, err := cli.ReadPlanFile(file)
		if err != nil {
			return nil, err
		}
		plan.Namespace = in.Schedules[0].Namespace
		if !slices.ContainsFunc(in.Plans, func(known v1beta1.RecoveryPlan) bool { return known.Name == plan.Name }) {
			in.Plans = append(in.Plans, *plan)
		}
	}
	if o.calendar != "" {
		data, err := cli.ReadSmall(o.calendar)
		if err != nil {
			return nil, fmt.Errorf("--calendar: %w", err)
		}
		if in.Calendar, err = calendar.Parse(data); err != nil {
			return nil, fmt.Errorf("--calendar %s: %w", o.calendar, err)
		}
	}
	return in.Compile(env.Say)
}

// maxScheduleFile limits the size of standard input with schedules, plans and calendars.
const maxScheduleFile = 16 << 20

func readAll(env cli.Env, name string) ([]byte, error) {
	if name != "-" {
		return cli.ReadSmall(name)
	}
	data, err := io.ReadAll(io.LimitReader(env.In, maxScheduleFile+1))
	if err == nil && len(data) > maxScheduleFile {
		err = fmt.Errorf("standard input has more than %d bytes", maxScheduleFile)
	}
	return data, err
}

// simulate runs and prints a simulation. Dates in flags are in the time zone of the first schedule.
func (o *simulateOptions) simulate(env cli.Env, in []simulation.Schedule, now time.Time) error {
	if o.days < 1 || o.days > maxDays {
		return cli.UsageError("--days must be between 1 and %d, not %d", maxDays, o.days)
	}
	from, err := instant(o.from, in[0].Timetable.Zone(), now)
	if err != nil {
		return cli.UsageError("--from %w", err)
	}
	result, err := simulation.Run(in, simulation.Span{From: from, Until: from.AddDate(0, 0, o.days)})
	if err != nil {
		return cli.BadInput(err)
	}
	if !o.output.Structured() {
		return result.WriteTable(env.Out, o.skipped)
	}
	env.Warn(result.Warnings) // the table includes them
	return o.output.Write(env.Out, result.Listed(o.skipped))
}

// instant parses a date, a local time or a time with an offset.
func instant(value string, zone *time.Location, now time.Time) (time.Time, error) {
	if value == "" {
		return now.In(zone).Truncate(time.Second), nil
	}
	for _, layout := range []string{"2006-01-02", "2006-01-02T15:04", "2006-01-02T15:04:05"} {
		if at, err := time.ParseInLocation(layout, value, zone); err == nil {
			return at, nil
		}
	}
	at, err := time.Parse(time.RFC3339, value)
	if err != nil {
		return at, fmt.Errorf("%q: write it as 2026-03-01, 2026-03-01T12:00 or 2026-03-01T12:00:00Z", value)
	}
	return at.In(zone), nil
}
