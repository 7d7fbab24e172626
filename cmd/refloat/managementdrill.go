package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// managementDrill is refloat drill --management.
type managementDrill struct {
	t      terminal
	access *access
	// shared has --output and --report-dir.
	shared *runOptions
	clock  clock.Clock

	enabled             bool
	version, cron, zone string
	maxAge              time.Duration

	backups string
	keys    backupKeys
}

// addManagementDrill adds --management to the drill command.
func addManagementDrill(cmd *cobra.Command, t terminal, a *access, shared *runOptions) {
	d := &managementDrill{t: t, access: a, shared: shared, clock: clock.RealClock{}, version: assets.AnyVersion}
	cmd.Use += " | --management BACKUPS --identity KEYS --public-key FILE"
	cmd.Long += `

With --management, test the newest backup of 'refloat management backup' instead. Refloat restores
it into a temporary API server on this machine, checks each cluster, and compares the backup with
the management cluster. It only reads from your clusters. Ctrl-C ends this drill. Its report is JSON.`
	flags := cmd.Flags()
	flags.BoolVar(&d.enabled, "management", false, "test a backup of the management cluster")
	d.keys.addFlags(flags, "with --management: ")
	durationVar(flags, &d.maxAge, "max-age", 48*time.Hour, "with --management: fail if the backup is older and objects changed since then")
	flags.StringVar(&d.cron, "cron", "", `with --management: keep running, and repeat the drill at these times, such as "0 6 * * 1"`)
	flags.StringVar(&d.zone, "time-zone", "UTC", "time zone of --cron")
	versionVar(flags, &d.version, "the quickest to get")
	flags.Lookup("kubernetes-version").Usage = "with --management: " + flags.Lookup("kubernetes-version").Usage

	planArgs, planDrill := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if d.enabled {
			return d.checkUsage(cmd, args)
		}
		if name := firstSet(cmd, "identity", "public-key", "insecure-ignore-signature", "max-age", "cron", "time-zone", "kubernetes-version"); name != "" {
			return usageError("--%s needs --management", name)
		}
		return planArgs(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if d.enabled {
			return d.run(cmd.Context(), args[0])
		}
		return planDrill(cmd, args)
	}
}

// firstSet returns the first of these flags that the user set; "" if there is none.
func firstSet(cmd *cobra.Command, names ...string) string {
	if i := slices.IndexFunc(names, cmd.Flags().Changed); i >= 0 {
		return names[i]
	}
	return ""
}

func (d *managementDrill) checkUsage(cmd *cobra.Command, args []string) error {
	switch name := firstSet(cmd, "filename", "reason", "detach", "timeout", "namespace"); {
	case name != "":
		return usageError("--%s is for the drill of a plan; remove it or --management", name)
	case len(args) != 1:
		return usageError("drill --management takes one argument: a backup, or the location of the backups")
	case d.cron == "" && cmd.Flags().Changed("time-zone"):
		return usageError("--time-zone needs --cron")
	}
	return nil
}

func (d *managementDrill) run(ctx context.Context, backups string) error {
	times, err := parseDrillTimes(d.cron, d.zone)
	if err != nil {
		return err
	}
	if err := d.keys.read(); err != nil {
		return err
	}
	d.backups = backups
	if _, err := d.access.wholeCluster(); err != nil {
		return err
	}
	if dir := d.shared.reportDir; dir != "" {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return usageError("--report-dir: %w", err)
		}
	}
	if d.cron == "" {
		return d.once(ctx)
	}
	return d.repeat(ctx, times, d.once)
}

// drillTimes is the timetable of --cron.
type drillTimes struct {
	expression cron.Expression
	zone       *time.Location
}

func parseDrillTimes(expression, zone string) (times drillTimes, err error) {
	if expression == "" {
		return times, nil
	}
	if times.expression, err = cron.Parse(expression); err != nil {
		return times, usageError("--cron: %w", err)
	}
	if times.zone, err = cron.LoadZone(zone); err != nil {
		return times, usageError("--time-zone: %w", err)
	}
	return times, nil
}

// repeat drills now, so that a mistake shows at once, and then at each time until ctx ends.
func (d *managementDrill) repeat(ctx context.Context, times drillTimes, drill func(context.Context) error) error {
	for ctx.Err() == nil {
		err := drill(ctx)
		if err != nil && !errors.Is(err, errDrillFailed) { // the result has those reasons
			say(d.t.Err, "warning: %v", err)
		}
		if ctx.Err() != nil {
			break
		}
		next, found := times.expression.Next(times.zone, d.clock.Now())
		if !found {
			return err
		}
		say(d.t.Err, "next drill: %s", text.Time(next.At))
		for ctx.Err() == nil && d.clock.Now().Before(next.At) {
			select {
			case <-d.clock.After(min(next.At.Sub(d.clock.Now()), time.Minute)): // timers stop while a machine is suspended
			case <-ctx.Done():
			}
		}
	}
	return nil
}

// errDrillFailed prints nothing, because the result has the reasons.
var errDrillFailed = &exitError{code: exitFailed}

// once carries out one drill and prints its result.
func (d *managementDrill) once(ctx context.Context) error {
	result := &backup.Drill{StartedAt: d.clock.Now().UTC().Truncate(time.Millisecond)}
	limited, cancel := context.WithTimeout(ctx, restoreTimeout)
	defer cancel()
	plane := &drillPlane{}
	err := d.drill(limited, plane, result)
	notRemoved := plane.remove(ctx)
	if ctx.Err() != nil {
		return cmp.Or(notRemoved, errors.New("interrupted"))
	}
	for _, err := range []error{err, notRemoved} {
		if err != nil {
			result.Passed, result.Problems = false, append(result.Problems, err.Error())
		}
	}
	if err := errors.Join(d.print(result), d.save(result)); err != nil || result.Passed {
		return err
	}
	return errDrillFailed
}

// drill restores the backup into plane and fills in the result. It never unpauses.
func (d *managementDrill) drill(ctx context.Context, plane *drillPlane, result *backup.Drill) error {
	live, err := d.readLive(ctx)
	if err != nil {
		return err
	}
	done := showStep(d.t.Err, "Empty cluster")
	err = plane.start(ctx, d.t, d.version)
	if done(err); err != nil {
		return fmt.Errorf("start the temporary cluster: %w", err)
	}
	b, err := openBackup(ctx, d.t, plane.management, d.backups, &d.keys)
	if err != nil {
		return err
	}
	checked, err := d.restore(ctx, plane, b, live, result)
	result.Compare(b, live, checked, d.maxAge)
	return err
}

// readLive is the only use of the user's management cluster.
func (d *managementDrill) readLive(ctx context.Context) (*backup.Live, error) {
	m, err := d.access.wholeCluster() // for each drill, because credentials are renewed
	if err != nil {
		return nil, err
	}
	live, err := m.ReadLive(ctx)
	return live, explain(err, "read the management cluster")
}

func (d *managementDrill) restore(ctx context.Context, plane *drillPlane, b *backup.Backup, live *backup.Live, result *backup.Drill) ([]backup.Checked, error) {
	done := showStep(d.t.Err, "Definitions")
	err := plane.define(ctx, live, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("copy the definitions: %w", err)
	}
	began := d.clock.Now()
	done = showStep(d.t.Err, "Restore")
	result.Notes, err = plane.management.Restore(ctx, b)
	if done(err); errors.Is(err, backup.ErrIncomplete) {
		result.Problems = append(result.Problems, withoutSecrets(err).Error())
	} else if err != nil {
		return nil, fmt.Errorf("restore into the temporary cluster: %w", withoutSecrets(err))
	}
	done = showStep(d.t.Err, "Check")
	checked, err := plane.management.Check(ctx, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("check the clusters: %w", withoutSecrets(err))
	}
	result.RestoreTime = &metav1.Duration{Duration: d.clock.Since(began).Round(time.Millisecond)}
	return checked, nil
}

func (d *managementDrill) print(result *backup.Drill) error {
	if d.shared.output == "yaml" && d.cron != "" {
		say(d.t.Out, "---")
	}
	if d.shared.output.structured() {
		return d.shared.output.write(d.t.Out, result)
	}
	for _, c := range result.Clusters {
		if c.Problem == "" {
			say(d.t.Out, "%s: would be adopted", c.Name)
		} else {
			say(d.t.Out, "%s: would not be adopted: %s", c.Name, c.Problem)
		}
	}
	for _, note := range result.Notes {
		say(d.t.Out, "note: %s", note)
	}
	for _, problem := range result.Problems {
		say(d.t.Out, "problem: %s", problem)
	}
	verdict := "✗ drill failed"
	if result.Passed {
		verdict = "✔ drill succeeded"
	}
	if result.RestoreTime != nil {
		verdict += fmt.Sprintf(": %d of %s would be adopted; restore time %s; backup of %s", result.Adopted(),
			text.Count(len(result.Clusters), "cluster"), text.Seconds(result.RestoreTime.Duration), localTime(result.Backup.TakenAt))
	}
	say(d.t.Out, "%s", verdict)
	return nil
}

// save writes the result to --report-dir.
func (d *managementDrill) save(result *backup.Drill) error {
	if d.shared.reportDir == "" {
		return nil
	}
	var content bytes.Buffer
	file := filepath.Join(d.shared.reportDir, "management-drill-"+result.StartedAt.Format("20060102T150405Z")+".json")
	if err := cmp.Or(outputFormat("json").write(&content, result), writeWhole(file, content.Bytes())); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	say(d.t.Err, "report: %s", file)
	return nil
}
