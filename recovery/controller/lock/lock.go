// Package lock lets only one run at a time work on a cluster. The lock is a Lease with the name of the
// cluster, so it survives a restart.
package lock

import (
	"context"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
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

// annotationHolder is the name of the run whose UID is the holder of a Lease.
const annotationHolder = "refloat.dev/holder"

// Read returns the combined state of all locks that the run needs.
func (l *Locks) Read(ctx context.Context, o recovery.Observation) (recovery.Lock, error) {
	var locks []recovery.Lock
	for _, cluster := range failover.LockedClusters(o) {
		lock, err := l.readOne(ctx, o.Run, cluster)
		if err != nil {
			return recovery.Lock{}, err
		}
		locks = append(locks, lock)
	}
	return failover.AllLocks(locks), nil
}

// readOne reads who holds the lock of a cluster. Finished and deleted runs do not count, because they
// may not have released it.
func (l *Locks) readOne(ctx context.Context, run *v1alpha1.RecoveryRun, cluster string) (recovery.Lock, error) {
	lease, err := l.lease(ctx, run, cluster)
	if err != nil {
		return recovery.Lock{}, err
	}
	lock, err := l.holder(ctx, run, lease)
	lock.Cluster = cluster
	return lock, err
}

func (l *Locks) holder(ctx context.Context, run *v1alpha1.RecoveryRun, lease *coordinationv1.Lease) (recovery.Lock, error) {
	if lease == nil || lease.Spec.HolderIdentity == nil {
		return recovery.Lock{State: recovery.LockFree}, nil
	}
	if *lease.Spec.HolderIdentity == string(run.UID) {
		return recovery.Lock{State: recovery.LockMine}, nil
	}
	if lease.Annotations[annotationHolder] == "" {
		return recovery.Lock{State: recovery.LockUnreadable, Holder: lease.Namespace + "/" + lease.Name}, nil
	}
	other := &v1alpha1.RecoveryRun{}
	key := client.ObjectKey{Namespace: run.Namespace, Name: lease.Annotations[annotationHolder]}
	err := l.Reader.Get(ctx, key, other)
	if apierrors.IsNotFound(err) {
		return recovery.Lock{State: recovery.LockFree}, nil
	}
	if err != nil {
		return recovery.Lock{}, fmt.Errorf("read run %s, which holds Lease %s: %w", key, lease.Name, err)
	}
	if string(other.UID) != *lease.Spec.HolderIdentity || other.Status.FinishedAt != nil {
		return recovery.Lock{State: recovery.LockFree}, nil
	}
	return recovery.Lock{State: recovery.LockTaken, Holder: other.Name}, nil
}

func (l *Locks) lease(ctx context.Context, run *v1alpha1.RecoveryRun, cluster string) (*coordinationv1.Lease, error) {
	key := client.ObjectKey{Namespace: run.Namespace, Name: recovery.LockName(cluster)}
	return access.Optional(ctx, l.Reader, "Lease", key, &coordinationv1.Lease{})
}

// Take takes the first lock that the run does not hold, if it is free.
func (l *Locks) Take(ctx context.Context, o recovery.Observation) error {
	for _, cluster := range failover.LockedClusters(o) {
		lock, err := l.readOne(ctx, o.Run, cluster)
		if err != nil {
			return err
		}
		if lock.State != recovery.LockMine {
			return l.takeOne(ctx, o, cluster)
		}
	}
	return nil
}

// takeOne creates the Lease, or takes over one whose holder is gone. If several runs try, the API
// server lets only one succeed.
func (l *Locks) takeOne(ctx context.Context, o recovery.Observation, cluster string) error {
	run := o.Run
	lease, err := l.lease(ctx, run, cluster)
	if err != nil {
		return err
	}
	if lease == nil {
		lease = &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: run.Namespace, Name: recovery.LockName(cluster)}}
		setHolder(lease, run, o.Now)
		if err := l.Client.Create(ctx, lease); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create Lease %s: %w", lease.Name, err)
		}
		return nil
	}
	lock, err := l.holder(ctx, run, lease)
	if err != nil || lock.State != recovery.LockFree {
		return err
	}
	setHolder(lease, run, o.Now)
	if err := l.Client.Update(ctx, lease); err != nil {
		return fmt.Errorf("take over Lease %s: %w", lease.Name, err)
	}
	return nil
}

// Release deletes the Leases that this run holds. If the run continues, it notifies the waiting
// runs, which otherwise happens when the run ends.
func (l *Locks) Release(ctx context.Context, o recovery.Observation) error {
	waiting := &v1alpha1.RecoveryRunList{}
	if o.Run.Status.FinishedAt == nil {
		if err := l.Client.List(ctx, waiting, client.InNamespace(o.Run.Namespace), queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
			return fmt.Errorf("list the runs that wait for the lock of run %s: %w", o.Run.Name, err)
		}
	}
	for _, cluster := range failover.LockedClusters(o) {
		if err := l.releaseOne(ctx, o, cluster); err != nil {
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

func (l *Locks) releaseOne(ctx context.Context, o recovery.Observation, cluster string) error {
	lease, err := l.lease(ctx, o.Run, cluster)
	if err != nil || lease == nil || lease.Spec.HolderIdentity == nil || *lease.Spec.HolderIdentity != string(o.Run.UID) {
		return err
	}
	err = l.Client.Delete(ctx, lease, client.Preconditions{UID: &lease.UID, ResourceVersion: &lease.ResourceVersion})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("release Lease %s: %w", lease.Name, err)
	}
	return nil
}

// setHolder writes the holder into a Lease. The Lease is deleted with that run.
func setHolder(lease *coordinationv1.Lease, run *v1alpha1.RecoveryRun, now time.Time) {
	holder, at := string(run.UID), metav1.NewMicroTime(now)
	lease.Spec.HolderIdentity, lease.Spec.AcquireTime = &holder, &at
	metav1.SetMetaDataAnnotation(&lease.ObjectMeta, annotationHolder, run.Name)
	lease.OwnerReferences = []metav1.OwnerReference{access.OwnedByRun(run)}
}
