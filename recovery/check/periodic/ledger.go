package periodic

import (
	"context"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// ledgerLimit limits the check of a cluster that may be dead.
const ledgerLimit = 10 * time.Second

// recordLedger lists the external resources of the plan's cluster in its record. If the cluster cannot be read, the
// last known list stays valid.
func (r *Reconciler) recordLedger(ctx context.Context, plan *v1beta1.RecoveryPlan) error {
	bounded, cancel := context.WithTimeout(ctx, ledgerLimit)
	defer cancel()
	config, inc, _ := r.Live(bounded, plan)
	if config == nil {
		return nil
	}
	// If no run created the cluster, Refloat creates nothing in it unasked, not even a read-only
	// account.
	if made, _ := record.IdentityOf(bounded, r.Reader, inc); made == "" {
		return nil
	}
	found, err := r.Survey(bounded, engine.Target{Config: r.ReadOnly(bounded, config)}, drain.Mandate{})
	if err != nil {
		ctrl.LoggerFrom(ctx).V(1).Info("cannot list the external resources of the cluster", "reason", err.Error())
		return nil
	}
	return r.ChangeClusterRecord(ctx, plan.Namespace, inc.Name, func(known *v1beta1.ClusterRecordSpec) error {
		if known.Incarnation.UID == inc.UID {
			known.Incarnation.Ledger = teardown.NewLedger(found.Ledger, r.Clock.Now())
		}
		return nil
	})
}

// recordClusterUID keeps the UID of a Cluster on another management cluster in its record. Commands cannot read that
// Cluster, and the first failover of an imported one must not be refused because it names no UID.
func (r *Reconciler) recordClusterUID(ctx context.Context, plan *v1beta1.RecoveryPlan) {
	if plan.Spec.Cluster.ManagementClusterSecretRef == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, ledgerLimit)
	defer cancel()
	// The Cluster is read after the record, so the write fails if a run has begun since.
	err := r.ChangeClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name, func(known *v1beta1.ClusterRecordSpec) error {
		_, obs, err := r.ObservePlan(ctx, plan)
		if err == nil && obs.Exists && known.Holder == nil {
			known.SetClusterUID(obs.UID)
		}
		return err
	})
	if err != nil {
		ctrl.LoggerFrom(ctx).V(1).Info("cannot record the UID of the Cluster", "reason", err.Error())
	}
}
