package destroyer

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// BusyOwnerTimeout is how long a suspended owner gets to finish applying. After that, its controller is
// down or only waits for health checks.
const BusyOwnerTimeout = 30 * time.Second

// suspendOwners suspends the Flux and Argo CD objects that would recreate the outgoing cluster.
func (d *Destroyer) suspendOwners(ctx context.Context, o recovery.Observation) error {
	inc := access.Incarnation(o.Run.Namespace, teardown.Replaced(o.Run))
	clusters, err := d.ClustersOf(ctx, o.Scope(), inc.Name)
	if err != nil {
		return err
	}
	all := slices.Clone(o.Run.Status.GitOpsOwners)
	for i, owner := range all {
		if !teardown.ToSuspend(o.Run, owner) {
			continue
		}
		ref := recovery.OwnerRef(owner)
		busy, err := clusters.GitOps().SuspendOwner(ctx, ref, inc, func(ctx context.Context) error { return d.OwnsRun(ctx, o) })
		if err != nil {
			return err
		}
		timer := work.Timer("suspend " + ref.String())
		if busy && d.Work.Elapsed(o.Run.UID, timer) < BusyOwnerTimeout {
			return &capi.NotReadyError{Reason: v1beta1.ReasonGitOpsOwner, Message: ref.String() + " is suspended, but may still be applying objects"}
		}
		all[i].Suspended = true
		d.Event(o.Run, v1beta1.ReasonGitOpsOwner, "%s is suspended, so that it leaves Cluster %s alone", ref, inc.Name)
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) { run.Status.GitOpsOwners = all })
}

// resumeOwners resumes the owners of clusters that exist, and records the outcome for each.
func (d *Destroyer) resumeOwners(ctx context.Context, o recovery.Observation) error {
	all := slices.Clone(o.Run.Status.GitOpsOwners)
	for i, owner := range all {
		ref, reason := recovery.OwnerRef(owner), v1beta1.ReasonGitOpsOwner
		clusters, err := d.ClustersOf(ctx, o.Scope(), owner.Cluster)
		if old := o.Run.Status.Compromised; o.Marked != "" || old != nil && old.Name == owner.Cluster {
			all[i].Outcome, err = "is not resumed, because a commit could delete the evidence. After the investigation: "+ref.ResumeCommand(), nil
		} else if err == nil {
			inc := capi.Incarnation{Namespace: o.Run.Namespace, Name: owner.Cluster}
			all[i].Outcome, err = clusters.GitOps().ResumeOwner(ctx, ref, inc, func(ctx context.Context) error { return d.OwnsRun(ctx, o) })
		}
		if err != nil {
			if d.Work.Elapsed(o.Run.UID, "resume owners") < teardown.ResumeTimeout {
				return err
			}
			reason = v1beta1.ReasonWarning
			all[i].Outcome = fmt.Sprintf("may still be suspended (%s); resume it only while Cluster %s exists: %s",
				text.Line(err.Error(), 200), owner.Cluster, ref.ResumeCommand())
		}
		d.Event(o.Run, reason, "%s %s", ref, all[i].Outcome)
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) { run.Status.GitOpsOwners = all })
}
