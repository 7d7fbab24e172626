package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	agecrypt "filippo.io/age"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/fleet/backup/store"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/controller/heartbeat"
)

// RestoreTimeout limits a restore, which continues when it is started again.
const RestoreTimeout = time.Hour

// Load opens a backup, or the newest one in a target, for the management cluster with the UID here. It
// also returns the address of the backup. The signature is not checked if author is nil.
func Load(
	ctx context.Context, path string, here types.UID, author *attestation.VerifyingKey, identities ...agecrypt.Identity,
) (*Backup, string, error) {
	file, path, err := store.Read(ctx, path, here, time.Now())
	if err != nil {
		return nil, "", fmt.Errorf("read the backup: %w", err)
	}
	b, err := Open(ctx, bytes.NewReader(file), author, identities...)
	if err != nil {
		return nil, "", fmt.Errorf("%s cannot be used: %w", path, err)
	}
	if store.Misnamed(path, b.TakenAt, b.Source.UID) {
		return nil, "", fmt.Errorf("%s is a copy of the backup of %s under another name. "+
			"Find out who wrote it, and name a backup: refloat management list", path, text.Time(b.TakenAt.Local()))
	}
	if b.Source.UID == here {
		return nil, "", fmt.Errorf("%s is a backup of this management cluster. Restore it into a new one", path)
	}
	return b, path, nil
}

// Restorer restores a backup, checks its clusters, and can take them over.
type Restorer struct {
	Into *Management
	// Unpause takes over the clusters that pass the check.
	Unpause bool
	// OldStopped is the user's statement that the controllers of the old management cluster have stopped.
	OldStopped bool
	// Say and Explain are the same as in Writer.
	Say     func(format string, args ...any)
	Explain func(err error, doing string) error
}

// Restored is the result of a Restorer.
type Restored struct {
	Clusters []Checked
	// Incomplete wraps ErrIncomplete if some objects were not restored.
	Incomplete error
}

// Run restores a backup. It can be repeated.
func (r *Restorer) Run(ctx context.Context, b *Backup) (Restored, error) {
	if r.Unpause && !r.OldStopped && r.Into.OldAnswers(ctx, b) {
		return Restored{}, fmt.Errorf("the old management cluster at %s still answers, and two must not manage the same clusters. "+
			"Stop it, or stop its Cluster API and Refloat controllers and add --old-controllers-stopped",
			b.Source.Server)
	}
	notes, incomplete := r.Into.Restore(ctx, b)
	if incomplete != nil && !errors.Is(incomplete, ErrIncomplete) {
		return Restored{}, r.Explain(incomplete, "restore")
	}
	for _, note := range notes {
		r.Say("note: %s", note)
	}
	checked, err := r.Into.Check(ctx, b)
	if err != nil {
		return Restored{}, r.Explain(err, "check the clusters")
	}
	if r.Unpause {
		err = r.takeOver(ctx, b, checked)
	}
	return Restored{Clusters: checked, Incomplete: incomplete}, err
}

// takeOver unpauses, unless the clusters say that the old management cluster still runs.
func (r *Restorer) takeOver(ctx context.Context, b *Backup, checked []Checked) error {
	r.Say("watching for up to %s whether the old management cluster still manages a cluster", text.Duration(heartbeat.Timeout))
	if err := r.Into.Listen(ctx, checked, clock.RealClock{}); err != nil {
		return r.Explain(err, "check the clusters")
	}
	if err := mayTakeOver(checked, r.OldStopped); err != nil {
		return err
	}
	return r.Explain(r.Into.Unpause(ctx, b, checked), "unpause")
}

// mayTakeOver returns why no cluster may be unpaused. The administrator of one cluster can fake that the
// old management cluster still runs, so oldStopped limits the effect to that cluster.
func mayTakeOver(checked []Checked, oldStopped bool) error {
	if oldStopped || len(checked) == 0 {
		return nil
	}
	if i := slices.IndexFunc(checked, func(c Checked) bool { return c.Contested }); i >= 0 {
		return fmt.Errorf("%s: %s, so nothing was unpaused. "+
			"Stop the Cluster API and Refloat controllers of the old management cluster, and repeat this command",
			checked[i].Name, checked[i].Problem)
	}
	if !slices.ContainsFunc(checked, func(c Checked) bool { return c.Problem == "" }) {
		return fmt.Errorf("no cluster can show that the old management cluster has stopped, so nothing was unpaused (%s: %s). "+
			"If it has, add --old-controllers-stopped", checked[0].Name, checked[0].Problem)
	}
	return nil
}
