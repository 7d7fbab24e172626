package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	agecrypt "filippo.io/age"
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/backup"
	"github.com/refloat-dev/refloat/recovery/backup/store"
	"github.com/refloat-dev/refloat/recovery/controller"
)

const (
	// backupSpacing is the least time between two backups with --watch.
	backupSpacing = 10 * time.Second
	// backupTimeout limits one backup. It is also the longest time that --watch relies on watches.
	backupTimeout = 10 * time.Minute
	// restoreTimeout limits a restore, which continues when it is started again.
	restoreTimeout = time.Hour
)

func newManagementCommand(t terminal, a *access) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "management",
		Short: "Back up and restore the management cluster",
		Long: `Workload clusters keep running when their management cluster is lost. With a backup, a new
management cluster takes them over without recreating them.`,
		Args: noArgsOr("command"),
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newBackupCommand(t, a), newListBackupsCommand(t), newRestoreCommand(t, a))
	return cmd
}

// wholeCluster connects to the management cluster for a backup or a restore.
func (a *access) wholeCluster() (*backup.Management, error) {
	if a.namespace != "" {
		return nil, usageError("a backup has all namespaces; remove --namespace")
	}
	config, err := a.config()
	if err != nil {
		return nil, err
	}
	if err := rest.LoadTLSFiles(config); err != nil {
		return nil, a.unusable(err)
	}
	config.QPS = -1                           // the package limits concurrent requests
	config.WarningHandler = rest.NoWarnings{} // they are about objects that the old cluster accepted
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), controller.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", config.Host, err)
	}
	return &backup.Management{Client: c, Server: config.Host, CA: config.CAData, Clock: clock.RealClock{}}, nil
}

type backupWriter struct {
	t          terminal
	from       *backup.Management
	to         *store.Store
	recipients []agecrypt.Recipient
	keep       int
	progress   backupProgress
}

func newBackupCommand(t terminal, a *access) *cobra.Command {
	o, w, watch := &caExport{}, &backupWriter{t: t}, false
	cmd := &cobra.Command{
		Use:   "backup --to TARGET --recipient age1…",
		Short: "Back up the management cluster, encrypted with age",
		Long: `Write the objects of Cluster API and Refloat and their Secrets to a new file, encrypted with age.
Nothing is paused or changed. You need the right to read Secrets in all namespaces.

` + backupTargets,
		Args: noArgsOr("argument"),
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if o.to == "" {
				return usageError("--to is required: a directory, or an s3://, oci:// or Git URL")
			}
			if w.to, err = store.Open(o.to); err != nil {
				return usageError("--to: %w", err)
			}
			if w.keep < 1 {
				return usageError("--keep must be at least 1")
			}
			if w.recipients, err = o.read(); err != nil {
				return err
			}
			if w.from, err = a.wholeCluster(); err != nil {
				return err
			}
			if watch {
				return w.watch(cmd.Context())
			}
			ctx, cancel := context.WithTimeout(cmd.Context(), backupTimeout)
			defer cancel()
			return w.write(ctx)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.to, "to", "", "directory or URL for the backups")
	flags.StringArrayVar(&o.recipients, "recipient", nil, "age public key that can open the backups (repeatable)")
	flags.StringVar(&o.recipientsFile, "recipients-file", "", "file with age public keys, one per line")
	flags.StringVar(&o.keyFile, "identity", "", "file with age private keys (AGE-SECRET-KEY-1…) that can open the backups")
	flags.BoolVar(&watch, "watch", false, "keep running, and write a backup after each change")
	flags.IntVar(&w.keep, "keep", 100, "number of newest backups to keep, in addition to 24 hourly and 30 daily ones")
	return cmd
}

// write writes a backup, unless it equals the last one and that one is recent.
func (w *backupWriter) write(ctx context.Context) error {
	b, err := w.from.Take(ctx)
	if err != nil {
		return explain(err, "read the management cluster")
	}
	digest, err := b.Digest()
	if err != nil || !w.progress.due(digest, b.TakenAt) {
		return err
	}
	file, err := b.Seal(w.recipients)
	if err != nil {
		return err
	}
	added, err := w.to.Add(ctx, b.TakenAt, b.Source.UID, file)
	if err != nil {
		return fmt.Errorf("write the backup: %w", err)
	}
	w.progress.digest, w.progress.takenAt = digest, b.TakenAt
	say(w.t.Err, "saved %s", text.Count(len(b.Objects), "object"))
	say(w.t.Out, "%s", w.to.Address(added.Name))
	if err := w.to.Prune(ctx, added, w.keep); err != nil {
		say(w.t.Err, "warning: old backups were not deleted: %v", err)
	}
	return nil
}

// watch writes backups until ctx ends. After the first one, it tries again for a while if one fails.
func (w *backupWriter) watch(ctx context.Context) error {
	for {
		spacing := time.After(backupSpacing)
		err := w.writeAndWait(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if w.progress.givesUp(err, w.from.Clock.Now()) {
			return err
		}
		if err != nil {
			say(w.t.Err, "warning: %v; trying again", err)
		}
		select {
		case <-spacing:
		case <-ctx.Done():
			return nil
		}
	}
}

// writeAndWait writes a backup and waits for the next change.
func (w *backupWriter) writeAndWait(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, backupTimeout)
	defer cancel()
	changed, err := w.from.Changed(ctx)
	if err != nil {
		return explain(err, "watch the management cluster")
	}
	if err := w.write(ctx); err != nil {
		return err
	}
	select {
	case <-changed:
	case <-ctx.Done():
	}
	return nil
}

type restoreOptions struct {
	keyFile             string
	unpause, oldStopped bool
}

func newRestoreCommand(t terminal, a *access) *cobra.Command {
	o := &restoreOptions{}
	cmd := &cobra.Command{
		Use:   "restore BACKUP|TARGET --identity KEYS",
		Short: "Restore a backup into an empty management cluster",
		Long: `Restore a backup, or the newest one in a target, and compare each Cluster with the cluster
that runs. Install Cluster API, its providers and Refloat first. Clusters, schedules and policies
stay paused until you add --unpause. Runs from the backup never continue.

If the command is interrupted, run it again.`,
		Args: oneArg("a backup, or a directory or URL with backups"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.keyFile == "" {
				return usageError("--identity is required: the file with the private age key (AGE-SECRET-KEY-1…)")
			}
			keys, err := readAgeKeys(o.keyFile)
			if err != nil {
				return err
			}
			m, err := a.wholeCluster()
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(cmd.Context(), restoreTimeout)
			defer cancel()
			b, err := openBackup(ctx, t, m, args[0], slices.Collect(maps.Values(keys)))
			if err != nil {
				return err
			}
			return o.restore(ctx, t, m, b)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.keyFile, "identity", "", "file with the private age keys (AGE-SECRET-KEY-1…)")
	flags.BoolVar(&o.unpause, "unpause", false, "unpause the Clusters that pass the check, and resume schedules and policies")
	flags.BoolVar(&o.oldStopped, "old-controllers-stopped", false, "unpause although the API server of the old management cluster answers")
	return cmd
}

func openBackup(ctx context.Context, t terminal, m *backup.Management, path string, keys []agecrypt.Identity) (*backup.Backup, error) {
	here, err := m.UID(ctx)
	if err != nil {
		return nil, explain(err, "identify the management cluster")
	}
	file, path, err := store.Read(ctx, path, here, time.Now())
	if err != nil {
		return nil, usageError("read the backup: %w", err)
	}
	b, err := backup.Open(bytes.NewReader(file), keys...)
	if err != nil {
		return nil, usageError("%s cannot be used: %w", path, err)
	}
	if b.Source.UID == here {
		return nil, usageError("%s is a backup of this management cluster. Restore it into a new one", path)
	}
	say(t.Err, "%s has %s of %s, taken %s ago", path, text.Count(len(b.Objects), "object"), b.Source.Server, text.Duration(max(m.Clock.Since(b.TakenAt), 0).Round(time.Second)))
	return b, nil
}

func (o *restoreOptions) restore(ctx context.Context, t terminal, m *backup.Management, b *backup.Backup) error {
	if o.unpause && !o.oldStopped && m.OldAnswers(ctx, b) {
		return fmt.Errorf("the old management cluster at %s still answers, and two must not manage the same clusters. Stop it, or stop its Cluster API and Refloat controllers and add --old-controllers-stopped", b.Source.Server)
	}
	notes, err := m.Restore(ctx, b)
	if err != nil {
		return explain(err, "restore")
	}
	for _, note := range notes {
		say(t.Err, "note: %s", note)
	}
	checked, err := m.Check(ctx, b)
	if err != nil {
		return explain(err, "check the clusters")
	}
	if o.unpause {
		if err := m.Unpause(ctx, b, checked); err != nil {
			return explain(err, "unpause")
		}
	}
	return o.report(t, checked)
}

func (o *restoreOptions) report(t terminal, checked []backup.Checked) error {
	problems := 0
	for _, c := range checked {
		switch {
		case c.Problem != "":
			problems++
			say(t.Out, "%s: not managed: %s", c.Name, c.Problem)
		case c.Paused && !o.unpause:
			say(t.Out, "%s: paused; matches the backup", c.Name)
		default:
			say(t.Out, "%s: managed", c.Name)
		}
	}
	if !o.unpause {
		say(t.Err, "make sure that the old management cluster cannot come back, then repeat this command with --unpause")
	}
	if problems > 0 {
		return fmt.Errorf("the check failed for %s. Fix the cause and repeat this command, or remove spec.paused from the Cluster yourself", text.Count(problems, "cluster"))
	}
	return nil
}
