package work

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Claims holds the epochs under which this process works on runs, and when it last wrote their
// progress. The next process claims the runs again.
type Claims struct {
	mu    sync.Mutex
	epoch map[types.UID]int64
	wrote map[types.UID]time.Time
	// unfenced names the cluster that a run deletes, if this process could not set that epoch on it yet.
	unfenced map[types.UID]string
	// lost holds the runs that another process took over, as they were last seen.
	lost map[types.UID]lost
}

type lost struct {
	version string
	since   time.Time
}

// NewClaims returns the claims of a process that owns no run.
func NewClaims() *Claims {
	return &Claims{
		epoch:    map[types.UID]int64{},
		wrote:    map[types.UID]time.Time{},
		unfenced: map[types.UID]string{},
		lost:     map[types.UID]lost{},
	}
}

// Of returns the epoch under which this process owns a run; 0 if it does not.
func (c *Claims) Of(run types.UID) int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.epoch[run]
}

// Set records that this process owns a run under an epoch.
func (c *Claims) Set(run types.UID, epoch int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.epoch[run] = epoch
}

// Forget removes everything about a run.
func (c *Claims) Forget(run types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.epoch, run)
	delete(c.wrote, run)
	delete(c.unfenced, run)
	delete(c.lost, run)
}

// Untended returns how long a run that another process took over from this one has not changed.
func (c *Claims) Untended(run *v1beta1.RecoveryRun, now time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if mine := c.epoch[run.UID]; mine == 0 || mine == run.Status.Epoch {
		delete(c.lost, run.UID)
		return 0
	}
	if c.lost[run.UID].version != run.ResourceVersion {
		c.lost[run.UID] = lost{run.ResourceVersion, now}
	}
	return now.Sub(c.lost[run.UID].since)
}

// SetUnfenced records that the epoch could not be set on a cluster.
func (c *Claims) SetUnfenced(run types.UID, cluster string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.unfenced[run] = cluster
}

// Unfenced reports whether the epoch still has to be set on a cluster.
func (c *Claims) Unfenced(run types.UID, cluster string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.unfenced[run] == cluster
}

// SetFenced records that the epoch is set on that cluster.
func (c *Claims) SetFenced(run types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.unfenced, run)
}

// MayWrite returns how long to delay a write of progress. If that is 0, the write counts as done.
func (c *Claims) MayWrite(run types.UID, now time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if last, ok := c.wrote[run]; ok && now.Sub(last) < progressEvery {
		return progressEvery - now.Sub(last)
	}
	c.wrote[run] = now
	return 0
}

// progressEvery is the minimum time between two writes that only update progress.
const progressEvery = time.Second
