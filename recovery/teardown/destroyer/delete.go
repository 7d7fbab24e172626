package destroyer

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/decide"
	"github.com/refloat-dev/refloat/recovery/report"
)

// outgoingManifests returns the cluster path of the cluster that a run deletes; nil for a failover,
// which has only that of the incoming cluster, and for the cleanup, which must work without Git.
func (d *Destroyer) outgoingManifests(run *v1beta1.RecoveryRun) (*template.Manifests, error) {
	if recovery.CleaningUp(run) || recovery.FailsOver(run) {
		return nil, nil
	}
	m, err := rendering.Held(d.Work, run.UID)
	if err != nil {
		return nil, err
	}
	return m.Cluster, nil
}

// adopt makes sure that the objects of the cluster path are deleted with the Cluster.
func (d *Destroyer) adopt(ctx context.Context, o recovery.Observation) error {
	m, err := d.outgoingManifests(o.Run)
	if err != nil || m == nil {
		return err
	}
	clusters, err := d.ClustersOf(ctx, o.Scope(), o.Cluster.Name)
	if err != nil {
		return err
	}
	return clusters.Adopt(ctx, m, o.Cluster.Observation)
}

// recordServer stores the API server of the cluster that a run deletes. The temporary name of a drill has no facts.
func (d *Destroyer) recordServer(ctx context.Context, o recovery.Observation) error {
	if o.Run.IsDrill() || recovery.Outgoing(o.Run).KubeSystemUID == "" {
		return nil
	}
	clusters, err := d.ClustersOf(ctx, o.Scope(), o.Cluster.Name)
	if err != nil {
		return err
	}
	server, err := clusters.Workloads().APIServer(ctx, o.Cluster.Incarnation)
	if server == nil {
		return err
	}
	return d.FactsOf(o.Run.Namespace, o.Cluster.Name).RecordServer(ctx, server)
}

// recordDependents stores what runs must wait for after the Cluster is gone.
func (d *Destroyer) recordDependents(ctx context.Context, o recovery.Observation) error {
	clusters, err := d.ClustersOf(ctx, o.Scope(), o.Cluster.Name)
	if err != nil {
		return err
	}
	found := clusters.Catalog().Dependents(ctx, o.Cluster.Incarnation)
	return d.FactsOfDeleted(o.Run, o.Cluster.Name).RecordDependents(ctx, o.Cluster.Name, found)
}

// recordDelete records the deletion before it is sent.
func (d *Destroyer) recordDelete(ctx context.Context, o recovery.Observation) error {
	if err := d.adopt(ctx, o); err != nil {
		return err
	}
	if err := d.recordServer(ctx, o); err != nil {
		return err
	}
	if err := d.recordDependents(ctx, o); err != nil {
		return err
	}
	var names []string
	var holds []report.Hold
	for _, h := range consent.Overridden(o) {
		names = append(names, h.Name)
		holds = append(holds, report.Hold{Name: h.Name, Reason: h.Spec.Reason, Until: h.Spec.Until})
	}
	if len(holds) > 0 {
		if err := d.History.StoreInterim(ctx, o.Run, func(r *report.Report) { r.HoldsOverridden = holds }); err != nil {
			d.Event(o.Run, v1beta1.ReasonWarning, "the run continues, but its report lacks the reasons of the holds: %v", err)
		}
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		run.Status.Deletion.RequestedAt = recovery.Micro(now)
		if len(names) > 0 {
			run.Status.OverriddenHolds = names
		}
	})
}

// delete sends the deletion of a Cluster, or deletes what is left of one that no longer exists.
func (d *Destroyer) delete(ctx context.Context, o recovery.Observation, decision recovery.Decision) error {
	inc := access.Incarnation(o.Run.Namespace, recovery.Outgoing(o.Run))
	clusters, err := d.ClustersOf(ctx, o.Scope(), inc.Name)
	if err != nil {
		return err
	}
	if decision.Action == recovery.Discard {
		return clusters.Discard(ctx, inc, access.StampOf(o))
	}
	m, err := d.outgoingManifests(o.Run)
	if err != nil {
		return err
	}
	clusters.Confirm = func(ctx context.Context) error { return d.stillDecided(ctx, o, decision.Action) }
	return clusters.Delete(ctx, inc, access.StampOf(o), m)
}

// stillDecided observes a run again, and returns an error unless its next action is the same. A user may have placed a
// hold or cancelled the run meanwhile.
func (d *Destroyer) stillDecided(ctx context.Context, before recovery.Observation, decided recovery.Action) error {
	o, err := d.Observer.Read(ctx, client.ObjectKeyFromObject(before.Run))
	if err == nil && (o.Run.UID != before.Run.UID || decide.Next(o).Action != decided) {
		return &capi.NotReadyError{
			Reason:  v1beta1.ReasonConflict,
			Message: "something changed before Refloat could delete Cluster " + before.Cluster.Name,
		}
	}
	return err
}
