package main

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/fleet/backup/store"
)

const (
	// backupRefresh is the age at which --watch writes an unchanged backup again. This finds expired
	// credentials before a change needs them, and lets users alert on the age of the newest backup.
	backupRefresh = time.Hour
	// backupPatience is how long --watch tries again. Then it exits, because monitoring notices a
	// process that restarts, and does not notice a warning.
	backupPatience = 5 * time.Minute
)

const backupTargets = `Targets, and where their credentials come from:
  DIR
  s3://BUCKET/PREFIX      the AWS environment, profile or role; AWS_ENDPOINT_URL for other servers
  oci://HOST/REPOSITORY   'docker login', or DOCKER_CONFIG`

// backupProgress decides when --watch writes and when it exits.
type backupProgress struct {
	// digest and takenAt are those of the last backup that was written.
	digest  string
	takenAt time.Time
	// failingSince is zero if the last attempt succeeded.
	failingSince time.Time
}

// due reports whether a backup must be written.
func (p *backupProgress) due(digest string, now time.Time) bool {
	return digest != p.digest || now.Sub(p.takenAt) >= backupRefresh
}

// givesUp records the result of an attempt, and reports whether --watch must exit.
func (p *backupProgress) givesUp(err error, now time.Time) bool {
	if err == nil {
		p.failingSince = time.Time{}
		return false
	}
	if p.failingSince.IsZero() {
		p.failingSince = now
	}
	return p.digest == "" || now.Sub(p.failingSince) >= backupPatience
}

func newListBackupsCommand(t terminal) *cobra.Command {
	return &cobra.Command{
		Use:   "list TARGET",
		Short: "List the backups in a target",
		Long: `Print the address of each backup, the oldest first. A name has the time in UTC and the UID of
the management cluster. 'refloat management restore' accepts each address. Needs no cluster and no key.

` + backupTargets,
		Args: oneArg("a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := store.Open(args[0])
			if err != nil {
				return usageError("%w", err)
			}
			entries, err := s.List(cmd.Context())
			if err != nil {
				return fmt.Errorf("list the backups: %w", err)
			}
			if len(entries) == 0 {
				say(t.Err, "%s has no backups", s.Address(""))
			}
			for _, e := range entries {
				say(t.Out, "%s", s.Address(e.Name))
			}
			return nil
		},
	}
}
