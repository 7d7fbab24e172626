package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/fleet/backup"
)

// maxBackupAge is the age from which a backup fails a drill if objects changed since then.
const maxBackupAge = 48 * time.Hour

// Drill tests a backup: it restores it into a Plane, and compares it with the management cluster. All fields
// are required.
type Drill struct {
	// Live is the user's management cluster. The drill only reads from it.
	Live *backup.Management
	// Version is that of Kubernetes for the Plane.
	Version string
	// Connect is the same as in Plane.
	Connect func(*rest.Config) (*backup.Management, error)
	// Open returns the backup to restore into a cluster.
	Open func(context.Context, *backup.Management) (*backup.Backup, error)
	// Step announces a step, and returns the function that takes its result.
	Step func(name string) func(error)
	// Say and Explain are the same as in backup.Writer.
	Say     func(format string, args ...any)
	Explain func(err error, doing string) error
	// Mask removes credentials from an error of an API server.
	Mask func(error) error
}

// Run carries out the drill. It returns an error only if it is interrupted. The others are problems in the result.
func (d *Drill) Run(ctx context.Context) (*backup.Drill, error) {
	result := &backup.Drill{StartedAt: d.Live.Clock.Now().UTC().Truncate(time.Millisecond)}
	limited, cancel := context.WithTimeout(ctx, backup.RestoreTimeout)
	defer cancel()
	plane := &Plane{Connect: d.Connect}
	err := d.drill(limited, plane, result)
	notRemoved := plane.Remove(ctx)
	if ctx.Err() != nil {
		return nil, cmp.Or(notRemoved, errors.New("interrupted"))
	}
	for _, err := range []error{err, notRemoved} {
		if err != nil {
			result.Passed, result.Problems = false, append(result.Problems, err.Error())
		}
	}
	return result, nil
}

// drill restores the backup into plane and fills in the result. It never unpauses.
func (d *Drill) drill(ctx context.Context, plane *Plane, result *backup.Drill) error {
	live, err := d.Live.ReadLive(ctx)
	if err != nil {
		return d.Explain(err, "read the management cluster")
	}
	done := d.Step("Empty cluster")
	err = plane.Start(ctx, d.Say, d.Version)
	if done(err); err != nil {
		return fmt.Errorf("start the temporary cluster: %w", err)
	}
	b, err := d.Open(ctx, plane.Management)
	if err != nil {
		return err
	}
	checked, err := d.restore(ctx, plane, b, live, result)
	result.Compare(b, live, checked, maxBackupAge)
	return err
}

func (d *Drill) restore(
	ctx context.Context, plane *Plane, b *backup.Backup, live *backup.Live, result *backup.Drill,
) ([]backup.Checked, error) {
	done := d.Step("Definitions")
	err := plane.Define(ctx, live, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("copy the definitions: %w", err)
	}
	began := d.Live.Clock.Now()
	done = d.Step("Restore")
	result.Notes, err = plane.Management.Restore(ctx, b)
	if done(err); errors.Is(err, backup.ErrIncomplete) {
		result.Problems = append(result.Problems, d.Mask(err).Error())
	} else if err != nil {
		return nil, fmt.Errorf("restore into the temporary cluster: %w", d.Mask(err))
	}
	done = d.Step("Check")
	checked, err := plane.Management.Check(ctx, b)
	if done(err); err != nil {
		return nil, fmt.Errorf("check the clusters: %w", d.Mask(err))
	}
	result.RestoreTime = &metav1.Duration{Duration: d.Live.Clock.Since(began).Round(time.Millisecond)}
	return checked, nil
}
