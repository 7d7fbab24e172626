package management

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	sandboxcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/sandbox"
	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/fleet/backup/drill"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

// managementDrill is refloat management drill.
type managementDrill struct {
	cli.Env

	version string
	output  cli.Format

	keys backupKeys
}

func newManagementDrillCommand(env cli.Env) *cobra.Command {
	d := &managementDrill{Env: env, version: assets.AnyVersion}
	cmd := &cobra.Command{
		Use:   "drill BACKUP|TARGET --identity KEYS --public-key FILE",
		Short: "Test a backup of the management cluster",
		Long: `Test a backup, or the newest one in a target. Refloat restores it into a temporary API server on
this machine, checks each cluster, and compares the backup with the management cluster. It only
reads from your clusters. Ctrl-C ends the drill.

Exit codes: 0 the drill succeeded; 1 it failed; 2 wrong usage.`,
		Args: cli.OneArg("a backup, or a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error { return d.run(cmd.Context(), args[0]) },
	}
	flags := cmd.Flags()
	d.keys.addFlags(flags)
	sandboxcmd.VersionVar(flags, &d.version, "the quickest to get")
	d.output.AddFlag(flags)
	return cmd
}

func (d *managementDrill) run(ctx context.Context, backups string) error {
	if err := d.keys.read(); err != nil {
		return err
	}
	live, err := wholeCluster(d.Access)
	if err != nil {
		return err
	}
	result, err := (&drill.Drill{
		Live: live, Version: d.version, Say: d.Say, Explain: cli.Explain, Mask: cli.WithoutSecrets,
		Connect: managementAt,
		Open: func(ctx context.Context, m *backup.Management) (*backup.Backup, error) {
			return openBackup(ctx, d.Env, m, backups, &d.keys)
		},
		Step: func(name string) func(error) { return sandboxcmd.ShowStep(d.Err, name) },
	}).Run(ctx)
	if err != nil {
		return err
	}
	if err := d.printResult(result); err != nil || result.Passed {
		return err
	}
	return cli.ErrFailed // the result has the reasons
}

func (d *managementDrill) printResult(result *backup.Drill) error {
	if d.output.Structured() {
		return d.output.Write(d.Out, result)
	}
	for _, c := range result.Clusters {
		if c.Problem == "" {
			d.Print("%s: would be adopted", c.Name)
		} else {
			d.Print("%s: would not be adopted: %s", c.Name, c.Problem)
		}
	}
	for _, note := range result.Notes {
		d.Print("note: %s", note)
	}
	for _, problem := range result.Problems {
		d.Print("problem: %s", problem)
	}
	verdict := "✗ drill failed"
	if result.Passed {
		verdict = "✔ drill succeeded"
	}
	if result.RestoreTime != nil {
		verdict += fmt.Sprintf(": %d of %s would be adopted; restore time %s; backup of %s", result.Adopted(),
			text.Count(len(result.Clusters), "cluster"), text.Seconds(result.RestoreTime.Duration), cli.LocalTime(result.Backup.TakenAt))
	}
	d.Print("%s", verdict)
	return nil
}
