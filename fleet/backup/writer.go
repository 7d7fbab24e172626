package backup

import (
	"context"
	"fmt"
	"time"

	agecrypt "filippo.io/age"

	"github.com/refloat-dev/refloat/fleet/backup/store"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
)

const (
	// backupSpacing is the least time between two backups of Watch.
	backupSpacing = 10 * time.Second
	// backupTimeout limits one backup. It is also the longest time that Watch relies on watches.
	backupTimeout = 10 * time.Minute
	// backupRefresh is the age at which Watch writes an unchanged backup again. This finds expired
	// credentials before a change needs them, and lets users alert on the age of the newest backup.
	backupRefresh = time.Hour
	// backupRetryTimeout is how long Watch tries again. Then it exits, because monitoring notices a
	// process that restarts, and does not notice a warning.
	backupRetryTimeout = 5 * time.Minute
)

// backupProgress decides when Watch writes and when it exits.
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

// givesUp records the result of an attempt, and reports whether Watch must exit.
func (p *backupProgress) givesUp(err error, now time.Time) bool {
	if err == nil {
		p.failingSince = time.Time{}
		return false
	}
	if p.failingSince.IsZero() {
		p.failingSince = now
	}
	return p.digest == "" || now.Sub(p.failingSince) >= backupRetryTimeout
}

// Writer writes signed and encrypted backups to a store. All fields are required.
type Writer struct {
	From       *Management
	To         *store.Store
	Recipients []agecrypt.Recipient
	Key        *attestation.SigningKey
	// Keep is the number of newest backups to keep, besides the hourly and daily ones.
	Keep int
	// Written receives the address of each backup, and Say the messages for the user.
	Written func(address string)
	Say     func(format string, args ...any)
	// Explain words an error of the management cluster for the user.
	Explain func(err error, doing string) error

	progress backupProgress
}

// Once writes one backup.
func (w *Writer) Once(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, backupTimeout)
	defer cancel()
	return w.write(ctx)
}

// write writes a backup, unless it equals the last one and that one is recent.
func (w *Writer) write(ctx context.Context) error {
	b, err := w.From.Take(ctx)
	if err != nil {
		return w.Explain(err, "read the management cluster")
	}
	digest, err := b.Digest()
	if err != nil || !w.progress.due(digest, b.TakenAt) {
		return err
	}
	file, err := b.Seal(ctx, w.Key, w.Recipients)
	if err != nil {
		return err
	}
	added, err := w.To.Add(ctx, b.TakenAt, b.Source.UID, file)
	if err != nil {
		return fmt.Errorf("write the backup: %w", err)
	}
	w.progress.digest, w.progress.takenAt = digest, b.TakenAt
	w.Say("saved %s", text.Count(len(b.Objects), "object"))
	for _, namespace := range b.Unsettled {
		w.Say("warning: objects in namespace %q were created or deleted during every read, so a restore leaves its Clusters paused", namespace)
	}
	w.Written(w.To.Address(added.Name))
	if err := w.To.Prune(ctx, added, w.Keep); err != nil {
		w.Say("warning: old backups were not deleted: %v", err)
	}
	return nil
}

// Watch writes backups until ctx ends. After the first one, it tries again for a while if one fails.
func (w *Writer) Watch(ctx context.Context) error {
	for {
		spacing := time.After(backupSpacing)
		err := w.writeAndWait(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if w.progress.givesUp(err, w.From.Clock.Now()) {
			return err
		}
		if err != nil {
			w.Say("warning: %v; trying again", err)
		}
		select {
		case <-spacing:
		case <-ctx.Done():
			return nil
		}
	}
}

// writeAndWait writes a backup and waits for the next change.
func (w *Writer) writeAndWait(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, backupTimeout)
	defer cancel()
	changed, err := w.From.Changed(ctx)
	if err != nil {
		return w.Explain(err, "watch the management cluster")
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
