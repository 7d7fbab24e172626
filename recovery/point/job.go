package point

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/data"
)

const (
	// WriteTimeout is how long a run waits for the store to take something.
	WriteTimeout = 2 * time.Minute
	// readTimeout is short, because a new cluster waits for it.
	readTimeout = 10 * time.Second
)

// Keeper connects runs with the store. The ClusterRecord tells it which files are those of a cluster, and which must exist.
type Keeper struct {
	*access.Access
	// Points is nil without a store.
	Points *Library
	// Warn reports a problem that does not stop a run. Only the methods that say "warns" need it.
	Warn func(run *v1beta1.RecoveryRun, message string)
}

// RecordOf returns the record of a plan's cluster. If that has no identity in the store yet, the result has the one that
// it will get.
func (k Keeper) RecordOf(ctx context.Context, plan types.NamespacedName, spec v1beta1.RecoveryPlanSpec) (v1beta1.ClusterRecordSpec, error) {
	record, err := k.ReadClusterRecord(ctx, plan.Namespace, spec.Cluster.Name)
	if err == nil {
		record.Spec.Compromise, err = access.MarkOf(ctx, k.Access, plan.Namespace, spec.Cluster, record.Spec)
	}
	if err == nil && record.Spec.StoreID == "" && spec.Cluster.NameInGit != "" {
		var former v1beta1.ClusterRecordSpec
		former, err = access.FormerRecord(ctx, k.Access, plan)
		inherit(&record.Spec, former)
	}
	switch id := record.Spec.StoreID; {
	case err != nil:
	case id == "": // without a record, the ID has to match nothing
		record.Spec.StoreID = string(NewID(plan.Namespace, record.Name, cmp.Or(record.UID, uuid.NewUUID())))
	case !strings.HasPrefix(id, plan.Namespace+"/"):
		err = recovery.Faultf(v1beta1.ReasonPointUnusable,
			"spec.storeID of ClusterRecord %s/%s is not that of a cluster in its namespace; remove the field", plan.Namespace, record.Name)
	}
	return record.Spec, err
}

// inherit gives a record without an identity in the store that of another one, and what the store must have for it.
func inherit(record *v1beta1.ClusterRecordSpec, from v1beta1.ClusterRecordSpec) {
	if record.StoreID == "" {
		record.StoreID, record.KeptSecrets, record.CAKeysSavedAt = from.StoreID, from.KeptSecrets, from.CAKeysSavedAt
	}
}

// PinID writes the identity of a plan's cluster into its record, and returns it. It comes before each write to the
// store, or the files would be lost when a restore gives the record another UID. change may change more of the record.
func (k Keeper) PinID(
	ctx context.Context, plan types.NamespacedName, spec v1beta1.RecoveryPlanSpec, change func(*v1beta1.ClusterRecordSpec),
) (id ID, err error) {
	known, err := k.RecordOf(ctx, plan, spec)
	if err != nil {
		return "", err
	}
	err = k.ChangeClusterRecord(ctx, plan.Namespace, spec.Cluster.Name, func(record *v1beta1.ClusterRecordSpec) error {
		if record.StoreID == "" { // from now on, only this record counts
			record.Compromise = cmp.Or(record.Compromise, known.Compromise)
		}
		inherit(record, known)
		id = ID(record.StoreID)
		if change != nil {
			change(record)
		}
		return nil
	})
	return id, err
}

// Query returns the query for the best recovery point of a plan.
func (k Keeper) Query(ctx context.Context, side recovery.Side) (Query, error) {
	record, err := k.RecordOf(ctx, side.Key(), side.Spec)
	q := Query{ID: ID(record.StoreID), Plan: side.Key(), CompromisedSince: side.CompromisedSince}
	if failed := record.FailedCommit; failed != nil {
		q.Tried, q.TriedAt = failed.Tried, failed.FinishedAt.Time
	}
	return q, err
}

// ChoosePoint is Library.Choose. If no point can be used, the error is a Fault.
func (k Keeper) ChoosePoint(ctx context.Context, q Query) (p *Point, skipped, err error) {
	if k.Points == nil {
		return nil, nil, recovery.Faultf(v1beta1.ReasonPointUnusable, "the controller has no store for recovery points")
	}
	p, skipped, err = k.Points.Choose(ctx, q)
	if errors.Is(err, ErrUnusable) {
		return nil, nil, recovery.Faultf(v1beta1.ReasonPointUnusable, "%v", err)
	}
	return p, skipped, err
}

// AddPoint stores a point under the identity of its cluster, and returns its name.
func (k Keeper) AddPoint(ctx context.Context, p Point) (name string, err error) {
	if p.ID, err = k.PinID(ctx, p.Plan, p.Spec, nil); err != nil {
		return "", err
	}
	return k.Points.Add(ctx, p)
}

// AddVerified stores the point that a run has verified, and the Secrets and CA keys of its cluster. It only warns
// about these copies, because they are for a failure of the cluster.
func (k Keeper) AddVerified(ctx context.Context, run *v1beta1.RecoveryRun, p Point) (name string, err error) {
	target, drill := run.Status.Target, run.IsDrill()
	p.Verified, p.Operation, p.Restored = true, run.Spec.Operation, run.Status.Data
	p.Simulated = target != nil && target.Simulated
	if from := p.Spec.Source.PromotedFrom; from != nil && run.Status.Pinned.Unpromoted == "" {
		p.Promoted = from.Point
	}
	if !drill && p.Spec.Data != nil {
		if p.Data, err = k.FactsOf(run.Namespace, recovery.IncomingSide(run).Cluster).DataMemory(ctx); err != nil {
			return "", err
		}
	}
	if !drill && target != nil {
		err = k.KeepSecrets(ctx, recovery.ScopeOf(run), *target)
		if p.Spec.Cluster.CA == v1beta1.CAKeep {
			err = errors.Join(err, k.SaveCAKeys(ctx, recovery.ScopeOf(run), target))
		}
		if err != nil {
			k.Warn(run, err.Error())
		}
	}
	return k.AddPoint(ctx, p)
}

// StoreData copies what is known of the data of the old cluster to the store. It only warns, because the preflight
// has read a point back.
func (k Keeper) StoreData(ctx context.Context, run *v1beta1.RecoveryRun) {
	if k.Points == nil || recovery.OutgoingPlan(run).Data == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, WriteTimeout)
	defer cancel()
	m, err := k.FactsOf(run.Namespace, recovery.OutgoingSide(run).Cluster).DataMemory(ctx)
	var q Query
	if err == nil {
		q, err = k.Query(ctx, recovery.ScopeOf(run).Old)
	}
	if err == nil && m != nil && !m.Unfilled {
		err = k.Points.AddData(ctx, q, run.Name, *m, k.Clock.Now())
	}
	if err != nil {
		k.Warn(run, "the state of the last backup was not stored in a recovery point, so only this management cluster knows it: "+err.Error())
	}
}

// RecallData brings what is known of the data of a cluster up to the recovery points, because the management cluster
// may have been lost or restored. If the store fails, it only warns, unless the cluster could then start empty.
func (k Keeper) RecallData(ctx context.Context, run *v1beta1.RecoveryRun, cluster string, mayBeFirst bool) error {
	known, err := k.FactsOf(run.Namespace, cluster).DataMemory(ctx)
	if err != nil || k.Points == nil {
		return err
	}
	q, err := k.Query(ctx, recovery.ScopeOf(run).Old)
	if err != nil {
		return err
	}
	bounded, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	switch stored, err := k.Points.Recall(bounded, q, known); {
	case err != nil && known == nil && mayBeFirst:
		return fmt.Errorf("look for the last backup of cluster %s in the recovery points: %w", cluster, err)
	case err != nil:
		k.Warn(run, "the recovery points were not searched for a newer last backup: "+err.Error())
	case stored != nil:
		return k.FactsOf(run.Namespace, cluster).ChangeDataMemory(ctx, *stored, func(m *data.Memory) { *m = *stored })
	}
	return nil
}

// Prune deletes expired points. It keeps all points of compromised plans: only an old one is clean, and the later ones
// are evidence.
func (k Keeper) Prune(ctx context.Context, r Retention) error {
	plans := &v1beta1.RecoveryPlanList{}
	if err := k.Client.List(ctx, plans, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the plans: %w", err)
	}
	namespaces := map[string]bool{} // the controller may have no rights in others
	marked := map[types.NamespacedName]bool{}
	for _, plan := range plans.Items {
		namespaces[plan.Namespace] = true
		marked[client.ObjectKeyFromObject(&plan)] = plan.Status.Compromise != nil
	}
	entries, err := k.Points.list(ctx, pointPrefix, "")
	if err != nil {
		return err
	}
	r.Exempt = map[ID]bool{}
	for _, e := range entries {
		if marked[e.plan] { // its record may have lost the mark
			r.Exempt[e.ID] = true
		}
	}
	for namespace := range namespaces {
		page := &v1beta1.ClusterRecordList{}
		err := k.Pages(ctx, namespace, page, func() {
			for _, record := range page.Items {
				if record.Spec.Compromise != nil {
					r.Exempt[ID(record.Spec.StoreID)] = true
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return k.Points.Prune(ctx, r, k.Clock.Now())
}
