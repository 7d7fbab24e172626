package main

import (
	"bufio"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/deploy/install"
)

// purgeWord confirms the deletion of all objects in this API group.
const purgeWord = "refloat.dev"

func newUninstallCommand(t terminal, a *access) *cobra.Command {
	var o installerOptions
	var removal install.Removal
	var confirmed string
	cmd := &cobra.Command{
		Use: "uninstall", Short: "Remove Refloat from a management cluster",
		Long: `Remove the controller with its accounts and roles. The command refuses while a run is unfinished.

It deletes no cluster, no namespace and no recovery point. Clusters that are down stay down. Plans,
schedules, runs, reports and kept CA keys stay for the next installation, unless you use --purge.`,
		Args: noArgsOr("argument"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			removal.Namespace = a.namespace
			installer, err := o.connect(t, a)
			if err == nil && removal.Purge && !o.dryRun {
				err = confirmPurge(t, o.host, confirmed)
			}
			if err != nil {
				return err
			}
			if err := installer.Uninstall(cmd.Context(), removal); err != nil {
				return err
			}
			result := "Refloat is removed from " + o.host + ". Clusters, namespaces and recovery points were not changed"
			if o.changes == 0 {
				result = "nothing to remove on " + o.host
			}
			if !removal.Purge {
				result += ". To delete plans, runs and CRDs too: refloat management uninstall --purge"
			}
			o.finish(t, result)
			return nil
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&removal.Purge, "purge", false, "also delete the CRDs with all plans, schedules, runs, reports and kept CA keys")
	flags.StringVar(&confirmed, "confirm", "", "skip the prompt of --purge; must be "+purgeWord)
	flags.BoolVar(&removal.AbandonRuns, "abandon-runs", false, "do not refuse unfinished runs. Their clusters may stay deleted or half built")
	o.addFlags(flags)
	return cmd
}

func confirmPurge(t terminal, host, given string) error {
	const effect = "deletes all plans, schedules, runs, reports and kept CA keys"
	if given == "" && t.interactive() {
		fmt.Fprintf(t.Err, "This %s on %s. Type %q to continue: ", effect, host, purgeWord)
		given, _ = bufio.NewReader(t.In).ReadString('\n') // a partial answer does not match
		if strings.TrimSpace(given) != purgeWord {
			return usageError("cancelled; nothing was changed")
		}
		return nil
	}
	if given != purgeWord {
		return usageError("--purge %s on %s. Confirm with --confirm %s", effect, host, purgeWord)
	}
	return nil
}
