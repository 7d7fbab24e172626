package check

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// clusterAccepted is clusterCreatable for a run. If a webhook would not accept an existing object
// again, that is a blocker and not an error: it protects only a cluster that may work.
func (c *Checker) clusterAccepted(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	err := c.clusterCreatable(ctx, run, f)
	// A teardown may be what relieves a quota, so a user can override that, too.
	fault := recovery.AsFault(err)
	if deniedAgain(err) || fault != nil && fault.Reason == v1beta1.ReasonQuotaExceeded && run.Spec.Operation == v1beta1.OperationTeardown {
		f.again = err
		return nil
	}
	return err
}

// clusterCreatable checks that the management cluster accepts the manifests, that Refloat has the rights to
// create and delete the cluster, and that no foreign objects are in its place.
func (c *Checker) clusterCreatable(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	m := f.Manifests.Cluster
	clusters, err := c.ClustersOf(ctx, run, m.Name)
	if err != nil {
		return err
	}
	if err := c.hasRights(ctx, clusters, run.Namespace, m); err != nil {
		return err
	}
	again := clusters.Checks().Preflight(ctx, m)
	if again != nil && !deniedAgain(again) {
		return again
	}
	checks := clusters.Checks()
	return cmp.Or(m.UsesParts(), checks.Obstacles(ctx, m), checks.SecretsStay(ctx, m), checks.HasRoom(ctx, m, freed(run, f)), again)
}

// freed returns what is deleted before the new cluster is created, on the same management cluster.
func freed(run *v1beta1.RecoveryRun, f *Findings) proof.Deletion {
	if !equality.Semantic.DeepEqual(recovery.OutgoingPlan(run).Cluster.ManagementCluster, run.Status.Pinned.Plan.Cluster.ManagementCluster) {
		return nil
	}
	return f.deletion
}

// records are the rights for what a run writes besides its cluster: its lock, its report and its
// status.
var records = []capi.Right{
	capi.RightTo("clusterrecords.refloat.dev", "get", "create", "update"),
	capi.RightTo("configmaps", "get", "create", "update"),
	capi.RightTo("secrets", "get"),
	capi.RightTo("recoveryruns/status.refloat.dev", "update"),
}

// hasRights checks all rights that a run needs later, when its cluster is gone. Without manifests it
// checks only those for the deletion.
func (c *Checker) hasRights(ctx context.Context, clusters *capi.Clusters, namespace string, m *template.Manifests) error {
	if err := capi.Allowed(ctx, c.Client, namespace, records); err != nil {
		return err
	}
	return clusters.Checks().Entitled(ctx, namespace, m)
}

// noLeftovers refuses a run whose new manifests request what an earlier cluster may still use. The
// cluster of a retry exists and may use it itself, so there it only adds notes.
func (c *Checker) noLeftovers(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if run.Spec.Operation == v1beta1.OperationTeardown {
		return nil
	}
	incoming, outgoing := recovery.IncomingSide(run), recovery.OutgoingSide(run)
	made, err := c.ClusterRecord(ctx, run.Namespace, incoming.Cluster)
	var replaced v1beta1.ClusterRecordSpec
	if err == nil && outgoing.Cluster != incoming.Cluster {
		replaced, err = c.ClusterRecord(ctx, run.Namespace, outgoing.Cluster)
	}
	if err != nil {
		return err
	}
	left := steps.LeftSince(made, replaced)
	if len(left) > 0 && f.Previous != nil && run.Spec.Operation != v1beta1.OperationDrill {
		plan, err := c.PlanNamed(ctx, run.Namespace, outgoing.Plan)
		if err != nil {
			return err
		}
		if plan != nil {
			left = steps.NotHeld(left, plan.Status.Ledger, f.Previous.UID)
		}
	}
	collisions := steps.Collide(left, f.Manifests.Rendered.State, run.Status.Pinned.Plan.Teardown.Loss.Waivers, c.Clock.Now())
	if f.Retried != nil {
		f.Notes = append(f.Notes, collisions...)
		return nil
	}
	if fault := steps.JudgeLeftovers(run, collisions); fault != nil {
		return fault
	}
	return nil
}
