package management

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/backup/store"
)

const backupTargets = `A target is a directory or s3://BUCKET/PREFIX. The credentials for S3 come from the environment
variables of AWS, or from the role of the pod or machine. For other servers, set AWS_ENDPOINT_URL.`

func newListBackupsCommand(env cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "list TARGET",
		Short: "List the backups in a target",
		Long: `Print the address of each backup, the oldest first. A name has the time in UTC and the UID of
the management cluster. 'refloat management restore' accepts each address. Needs no cluster and no key.

` + backupTargets,
		Args: cli.OneArg("a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := store.Open(args[0])
			if err != nil {
				return cli.UsageError("%w", err)
			}
			entries, err := s.List(cmd.Context())
			if err != nil {
				return fmt.Errorf("list the backups: %w", err)
			}
			if len(entries) == 0 {
				env.Say("%s has no backups", s.Address(""))
			}
			for _, e := range entries {
				env.Print("%s", s.Address(e.Name))
			}
			return nil
		},
	}
}
