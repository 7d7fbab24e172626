// Package management has the commands below refloat management, which install, run, back up and restore Refloat.
package management

import (
	"context"
	"errors"
	"fmt"
	"time"

	agecrypt "filippo.io/age"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/fleet/backup/store"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
)

// NewCommand returns refloat management with its subcommands.
func NewCommand(env cli.Env) *cobra.Command {
	cmd := cli.Noun("management", "Install, back up and restore the management cluster",
		newManifestsCommand(env), newStoreKeyCommand(env), newControllerCommand(env),
		newBackupCommand(env), newListBackupsCommand(env), newRestoreCommand(env), newManagementDrillCommand(env))
	cmd.Long = `The management cluster runs Cluster API and the controller of Refloat. Workload clusters keep
running when it is lost. With a backup, a new management cluster takes them over without
recreating them.`
	return cmd
}

// wholeCluster connects to the management cluster for a backup or a restore.
func wholeCluster(a *cli.Access) (*backup.Management, error) {
	if a.Namespace != "" {
		return nil, cli.UsageError("a backup has all namespaces; remove --namespace")
	}
	config, err := a.Config()
	if err != nil {
		return nil, err
	}
	if err := rest.LoadTLSFiles(config); err != nil {
		return nil, a.Unusable(err)
	}
	return managementAt(config)
}

func managementAt(config *rest.Config) (*backup.Management, error) {
	config.QPS = -1                           // the package limits concurrent requests
	config.WarningHandler = rest.NoWarnings{} // they are about objects that the old cluster accepted
	c, err := cli.PlainClient(config)
	if err != nil {
		return nil, err
	}
	return &backup.Management{Client: c, Server: config.Host, CA: config.CAData, Clock: clock.RealClock{}}, nil
}

func newBackupCommand(env cli.Env) *cobra.Command {
	public, watch, signingKey := &recipientsFlag{}, false, ""
	w := &backup.Writer{Say: env.Say, Explain: cli.Explain, Written: func(address string) { env.Print("%s", address) }}
	cmd := &cobra.Command{
		Use:   "backup TARGET --recipient age1… --signing-key FILE",
		Short: "Back up the management cluster, encrypted with age",
		Long: `Write the objects of Cluster API and Refloat and their Secrets to a new file, signed, and
encrypted with age.
Nothing is paused or changed. You need the right to read Secrets in all namespaces.

` + backupTargets,
		Args: cli.OneArg("a directory or an s3:// URL"),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if w.To, err = store.Open(args[0]); err != nil {
				return cli.UsageError("target: %w", err)
			}
			if w.Keep < 1 {
				return cli.UsageError("--keep-newest must be at least 1")
			}
			if w.Recipients, err = public.read(); err != nil {
				return err
			}
			if signingKey == "" {
				return cli.UsageError("--signing-key is required, because anyone can encrypt a file for you. " +
					"Create one: openssl genpkey -algorithm ed25519 -out key.pem")
			}
			if w.Key, err = cli.ParseFile("--signing-key", signingKey, cli.MaxSmallFile, attestation.ParseSigningKey); err != nil {
				return err
			}
			if w.From, err = wholeCluster(env.Access); err != nil {
				return err
			}
			if watch {
				return w.Watch(cmd.Context())
			}
			return w.Once(cmd.Context())
		},
	}
	flags := cmd.Flags()
	public.add(flags)
	flags.StringVar(&signingKey, "signing-key", "", "file with the private key that signs the backups (PEM; Ed25519 or ECDSA P-256)")
	flags.BoolVarP(&watch, "watch", "w", false, "keep running, and write a backup after each change")
	flags.IntVar(&w.Keep, "keep-newest", 100, "number of newest backups to keep, in addition to 24 hourly and 30 daily ones")
	return cmd
}

// backupKeys open a backup and check who wrote it.
type backupKeys struct {
	identityFile, publicFile string
	unchecked                bool

	identities []agecrypt.Identity
	// author is nil if the signature is not checked.
	author *attestation.VerifyingKey
}

func (k *backupKeys) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&k.identityFile, "identity", "", "file with the private age keys (AGE-SECRET-KEY-1…)")
	flags.StringVar(&k.publicFile, "public-key", "", "file with the public key that belongs to --signing-key of the backup")
	flags.BoolVar(&k.unchecked, "insecure-ignore-signature", false, "accept a backup from any author")
}

func (k *backupKeys) read() error {
	keys, err := readAgeKeys(k.identityFile)
	if err != nil {
		return err
	}
	k.identities = keys
	if k.unchecked {
		return nil
	}
	if k.publicFile == "" {
		return cli.UsageError("--public-key is required: the file with the public key that belongs to --signing-key of the backup")
	}
	k.author, err = cli.ParseFile("--public-key", k.publicFile, cli.MaxSmallFile, attestation.ParseVerifyingKey)
	return err
}

type restoreOptions struct {
	keys                backupKeys
	unpause, oldStopped bool
}

func newRestoreCommand(env cli.Env) *cobra.Command {
	o := &restoreOptions{}
	cmd := &cobra.Command{
		Use:   "restore BACKUP|TARGET --identity KEYS --public-key FILE",
		Short: "Restore a backup into an empty management cluster",
		Long: `Restore a backup, or the newest one in a target, and compare each Cluster with the cluster
that runs. Install Cluster API, its providers and Refloat first. Clusters, schedules and policies
stay paused until you add --unpause. Runs from the backup never continue.

If the command is interrupted, run it again.`,
		Args: cli.OneArg("a backup, or a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.keys.read(); err != nil {
				return err
			}
			m, err := wholeCluster(env.Access)
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(cmd.Context(), backup.RestoreTimeout)
			defer cancel()
			b, err := openBackup(ctx, env, m, args[0], &o.keys)
			if err != nil {
				return err
			}
			return o.restore(ctx, env, m, b)
		},
	}
	flags := cmd.Flags()
	o.keys.addFlags(flags)
	flags.BoolVar(&o.unpause, "unpause", false, "unpause the Clusters that pass the check, and resume schedules and policies")
	flags.BoolVar(&o.oldStopped, "old-controllers-stopped", false, "unpause although the API server of the old management cluster answers")
	return cmd
}

func openBackup(ctx context.Context, env cli.Env, m *backup.Management, path string, keys *backupKeys) (*backup.Backup, error) {
	here, err := m.UID(ctx)
	if err != nil {
		return nil, cli.Explain(err, "identify the management cluster")
	}
	b, path, err := backup.Load(ctx, path, here, keys.author, keys.identities...)
	if err != nil {
		return nil, cli.UsageError("%w", err)
	}
	env.Say("%s has %s of %s, taken %s ago",
		path, text.Count(len(b.Objects), "object"), b.Source.Server, text.Duration(max(m.Clock.Since(b.TakenAt), 0).Round(time.Second)))
	return b, nil
}

func (o *restoreOptions) restore(ctx context.Context, env cli.Env, m *backup.Management, b *backup.Backup) error {
	restored, err := (&backup.Restorer{Into: m, Unpause: o.unpause, OldStopped: o.oldStopped, Say: env.Say, Explain: cli.Explain}).Run(ctx, b)
	if err != nil {
		return err
	}
	return errors.Join(cli.WithoutSecrets(restored.Incomplete), o.report(env, restored.Clusters))
}

func (o *restoreOptions) report(env cli.Env, checked []backup.Checked) error {
	problems := 0
	for _, c := range checked {
		switch {
		case c.Problem != "":
			problems++
			env.Print("%s: not managed: %s", c.Name, c.Problem)
		case c.Paused && !o.unpause:
			env.Print("%s: paused; matches the backup", c.Name)
		default:
			env.Print("%s: managed", c.Name)
		}
	}
	if !o.unpause {
		env.Say("make sure that the old management cluster cannot come back, then repeat this command with --unpause")
	}
	if problems > 0 {
		return fmt.Errorf("the check failed for %s. Fix the cause and repeat this command, or remove spec.paused from the Cluster yourself",
			text.Count(problems, "cluster"))
	}
	return nil
}
