package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/fleet/backup/drill"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

// managementDrill is refloat management drill.
type managementDrill struct {
	terminal

	version string
	output  outputFormat

	keys backupKeys
}

func newManagementDrillCommand(env terminal) *cobra.Command {
	d := &managementDrill{terminal: env, version: assets.AnyVersion}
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
	live, err := wholeCluster(d.access)
	if err != nil {
		return err
	}
	result, err := (&drill.Drill{
		Live: live, Version: d.version, Say: d.say, Explain: explain, Mask: withoutSecrets,
		Connect: func(file string) (*backup.Management, error) { return wholeCluster(&access{kubeconfig: file}) },
		Open: func(ctx context.Context, m *backup.Management) (*backup.Backup, error) {
			return openBackup(ctx, d.terminal, m, backups, &d.keys)
		},
		Step: func(name string) func(error) { return showStep(d.Err, name) },
	}).Run(ctx)
	if err != nil {
		return err
	}
	if err := d.printResult(result); err != nil || result.Passed {
		return err
	}
	return errFailed // the result has the reasons
}

func (d *managementDrill) printResult(result *backup.Drill) error {
	if d.output.structured() {
		return d.output.write(d.Out, result)
	}
	for _, c := range result.Clusters {
		if c.Problem == "" {
			d.print("%s: would be adopted", c.Name)
		} else {
			d.print("%s: would not be adopted: %s", c.Name, c.Problem)
		}
	}
	for _, note := range result.Notes {
		d.print("note: %s", note)
	}
	for _, problem := range result.Problems {
		d.print("problem: %s", problem)
	}
	verdict := "✗ drill failed"
	if result.Passed {
		verdict = "✔ drill succeeded"
	}
	if result.RestoreTime != nil {
		verdict += fmt.Sprintf(": %d of %s would be adopted; restore time %s; backup of %s", result.Adopted(),
			text.Count(len(result.Clusters), "cluster"), text.Seconds(result.RestoreTime.Duration), localTime(result.Backup.TakenAt))
	}
	d.print("%s", verdict)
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
