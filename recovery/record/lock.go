package record

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Locks reads, takes and releases the locks of runs.
type Locks struct {
	*access.Access
	// Notify wakes a run that may wait for a lock.
	Notify func(run client.ObjectKey)
}

// Read returns the combined state of all locks that the run needs.
func (l *Locks) Read(ctx context.Context, o recovery.Observation) (recovery.Lock, error) {
	var locks []recovery.Lock
	for _, cluster := range failover.LockedClusters(o) {
		record, err := l.ClusterRecord(ctx, o.Run.Namespace, cluster)
		if err != nil {
			return recovery.Lock{}, err
		}
		lock, err := l.state(ctx, o.Run, record.Holder)
		if err != nil {
			return recovery.Lock{}, err
		}
		lock.Cluster = cluster
		locks = append(locks, lock)
	}
	return failover.AllLocks(locks), nil
}

// state returns what a holder means for a run. Finished and deleted runs do not count, because they
// may not have released their lock.
func (l *Locks) state(ctx context.Context, run *v1beta1.RecoveryRun, holder *v1beta1.RunIdentity) (recovery.Lock, error) {
	if holder == nil {
		return recovery.Lock{State: recovery.LockFree}, nil
	}
	if holder.UID == run.UID {
		return recovery.Lock{State: recovery.LockMine}, nil
	}
	other, err := FindRun(ctx, l.Reader, run.Namespace, *holder)
	if err != nil {
		return recovery.Lock{}, err
	}
	if other == nil || other.Finished() {
		return recovery.Lock{State: recovery.LockFree}, nil
	}
	return recovery.Lock{State: recovery.LockTaken, Holder: other.Name}, nil
}

// FindRun reads a run that a record names; nil if it is gone.
func FindRun(ctx context.Context, reader client.Reader, namespace string, id v1beta1.RunIdentity) (*v1beta1.RecoveryRun, error) {
	run, err := access.Optional[v1beta1.RecoveryRun](ctx, reader, "run", namespace, id.Name)
	if run == nil || run.UID != id.UID {
		return nil, err
	}
	return run, nil
}

// Take takes the first lock that the run does not hold, if it is free. If several runs try, the API
// server lets only one succeed.
func (l *Locks) Take(ctx context.Context, o recovery.Observation) error {
	for _, cluster := range failover.LockedClusters(o) {
		var lock recovery.Lock
		err := l.ChangeClusterRecord(ctx, o.Run.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) (err error) {
			lock, err = l.state(ctx, o.Run, record.Holder)
			if lock.State == recovery.LockFree {
				record.Holder = &v1beta1.RunIdentity{Name: o.Run.Name, UID: o.Run.UID}
			}
			return err
		})
		if err != nil || lock.State != recovery.LockMine {
			return err
		}
	}
	return nil
}

// Release frees the locks that this run holds. If the run continues, it notifies the waiting
// runs, which otherwise happens when the run ends.
func (l *Locks) Release(ctx context.Context, o recovery.Observation) error {
	waiting := &v1beta1.RecoveryRunList{}
	if !o.Run.Finished() {
		if err := l.Client.List(ctx, waiting, client.InNamespace(o.Run.Namespace), queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
			return fmt.Errorf("list the runs that wait for the lock of run %s: %w", o.Run.Name, err)
		}
	}
	for _, cluster := range failover.LockedClusters(o) {
		err := l.ChangeClusterRecord(ctx, o.Run.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
			if record.Holder == nil || record.Holder.UID != o.Run.UID {
				return nil
			}
			if o.Run.IsDrill() && !o.Run.Finished() { // it only keeps or deletes its copy
				if err := AddCommit(ctx, l.Access, record, o.Run, o.Now); err != nil {
					return err
				}
			}
			record.Holder = nil
			return nil
		})
		if err != nil {
			return err
		}
	}
	for i := range waiting.Items {
		if s := waiting.Items[i].Status; s.StartedAt == nil && s.FinishedAt == nil {
			l.Notify(client.ObjectKeyFromObject(&waiting.Items[i]))
		}
	}
	return nil
}
