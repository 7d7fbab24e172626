package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/fleet/backup/drill"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

// maxBackupAge is the age from which a backup fails a drill if objects changed since then.
const maxBackupAge = 48 * time.Hour

// managementDrill is refloat management drill.
type managementDrill struct {
	t      terminal
	access *access
	clock  clock.Clock

	version string
	output  outputFormat

	backups string
	keys    backupKeys
}

func newManagementDrillCommand(t terminal, a *access) *cobra.Command {
	d := &managementDrill{t: t, access: a, clock: clock.RealClock{}, version: assets.AnyVersion}
	cmd := &cobra.Command{
		Use:   "drill BACKUP|TARGET --identity KEYS --public-key FILE",
		Short: "Test a backup of the management cluster",
		Long: `Test a backup, or the newest one in a target. Refloat restores it into a temporary API server on
this machine, checks each cluster, and compares the backup with the management cluster. It only
reads from your clusters. Ctrl-C ends the drill.

Exit codes: 0 the drill succeeded; 1 it failed; 2 wrong usage.`,
		Args: oneArg("a backup, or a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error { return d.run(cmd.Context(), args[0]) },
	}
	flags := cmd.Flags()
	d.keys.addFlags(flags)
	versionVar(flags, &d.version, "the quickest to get")
	d.output.addFlag(flags)
	return cmd
}

func (d *managementDrill) run(ctx context.Context, backups string) error {
	if err := d.keys.read(); err != nil {
		return err
	}
	d.backups = backups
	if _, err := d.access.wholeCluster(); err != nil {
		return err
	}
	return d.once(ctx)
}

// once carries out one drill and prints its result.
func (d *managementDrill) once(ctx context.Context) error {
	result := &backup.Drill{StartedAt: d.clock.Now().UTC().Truncate(time.Millisecond)}
	limited, cancel := context.WithTimeout(ctx, restoreTimeout)
	defer cancel()
	plane := &drill.Plane{Connect: func(file string) (*backup.Management, error) { return (&access{kubeconfig: file}).wholeCluster() }}
	err := d.drill(limited, plane, result)
	notRemoved := plane.Remove(ctx)
	if ctx.Err() != nil {
		return cmp.Or(notRemoved, errors.New("interrupted"))
	}
	for _, err := range []error{err, notRemoved} {
		if err != nil {
			result.Passed, result.Problems = false, append(result.Problems, err.Error())
		}
	}
	if err := d.print(result); err != nil || result.Passed {
		return err
	}
	return &exitError{code: exitFailed} // the result has the reasons
}

// drill restores the backup into plane and fills in the result. It never unpauses.
func (d *managementDrill) drill(ctx context.Context, plane *drill.Plane, result *backup.Drill) error {
	live, err := d.readLive(ctx)
	if err != nil {
		return err
	}
	done := showStep(d.t.Err, "Empty cluster")
	err = plane.Start(ctx, d.t.say, d.version)
	if done(err); err != nil {
		return fmt.Errorf("start the temporary cluster: %w", err)
	}
	b, err := openBackup(ctx, d.t, plane.Management, d.backups, &d.keys)
	if err != nil {
		return err
	}
	checked, err := d.restore(ctx, plane, b, live, result)
	result.Compare(b, live, checked, maxBackupAge)
	return err
}

// readLive is the only use of the user's management cluster.
func (d *managementDrill) readLive(ctx context.Context) (*backup.Live, error) {
	m, err := d.access.wholeCluster()
	if err != nil {
		return nil, err
	}
	live, err := m.ReadLive(ctx)
	return live, explain(err, "read the management cluster")
}

func (d *managementDrill) restore(ctx context.Context, plane *drill.Plane, b *backup.Backup, live *backup.Live, result *backup.Drill) ([]backup.Checked, error) {
	done := showStep(d.t.Err, "Definitions")
	err := plane.Define(ctx, live, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("copy the definitions: %w", err)
	}
	began := d.clock.Now()
	done = showStep(d.t.Err, "Restore")
	result.Notes, err = plane.Management.Restore(ctx, b)
	if done(err); errors.Is(err, backup.ErrIncomplete) {
		result.Problems = append(result.Problems, withoutSecrets(err).Error())
	} else if err != nil {
		return nil, fmt.Errorf("restore into the temporary cluster: %w", withoutSecrets(err))
	}
	done = showStep(d.t.Err, "Check")
	checked, err := plane.Management.Check(ctx, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("check the clusters: %w", withoutSecrets(err))
	}
	result.RestoreTime = &metav1.Duration{Duration: d.clock.Since(began).Round(time.Millisecond)}
	return checked, nil
}

func (d *managementDrill) print(result *backup.Drill) error {
	if d.output.structured() {
		return d.output.write(d.t.Out, result)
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

func newSandboxCleanDrill() *cobra.Command {
	return &cobra.Command{
		Use:    "clean-drill DIR",
		Short:  "Remove the temporary cluster if 'management drill' is killed; started by that command",
		Hidden: true,
		Args:   oneArg("the directory of the drill"),
		RunE:   func(cmd *cobra.Command, args []string) error { return drill.Clean(cmd.Context(), args[0]) },
	}
}
