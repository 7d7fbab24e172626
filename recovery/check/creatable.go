package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// clusterAccepted is clusterCreatable for a run. If a webhook would not accept an existing object
// again, that is a blocker and not an error: it protects only a cluster that may work.
func clusterAccepted(ctx context.Context, s *Subject) []Finding {
	if s.Target != nil { // the standby exists
		return nil
	}
	err := clusterCreatable(ctx, s)
	// A teardown may be what relieves a quota, so a user can override that, too.
	fault := recovery.AsFault(err)
	relievesQuota := fault != nil && fault.Reason == v1beta1.ReasonQuotaExceeded && s.scope().Operation == v1beta1.OperationTeardown
	if deniedAgain(err) || relievesQuota {
		s.again = err
		return nil
	}
	return failure(err)
}

// acceptedAgain reports the blocker that clusterAccepted has left to the checks of the commit.
func acceptedAgain(_ context.Context, s *Subject) []Finding { return failure(s.again) }

// versionOffered compares the requested version with those that the cluster's class offers, if the class lists any.
func versionOffered(ctx context.Context, s *Subject) []Finding {
	clusters, err := s.ClustersOf(ctx, s.scope(), s.Manifests.Cluster.Name)
	if err != nil {
		return failure(err)
	}
	offer, err := clusters.Checks().Offered(ctx, s.Manifests.Cluster)
	if err != nil || offer == nil {
		return failure(err)
	}
	return judgeVersion(offer.Wanted, offer.Class, offer.Versions)
}

func judgeVersion(wanted, class string, offered []string) []Finding {
	if wanted == "" || len(offered) == 0 || slices.Contains(offered, wanted) {
		return nil
	}
	shown := strings.Join(offered[:min(len(offered), 8)], ", ")
	return blocker(fmt.Sprintf("ClusterClass %s does not offer Kubernetes %s, only %s", class, wanted, shown),
		"choose one of them in the cluster's manifests")
}

// clusterCreatable checks that the management cluster accepts the manifests, that Refloat has the rights to
// create and delete the cluster, and that no foreign objects are in its place.
func clusterCreatable(ctx context.Context, s *Subject) error {
	m := s.Manifests.Cluster
	clusters, err := s.ClustersOf(ctx, s.scope(), m.Name)
	if err != nil {
		return err
	}
	if err := s.hasRights(ctx, clusters, s.scope().Namespace, m); err != nil {
		return err
	}
	again := clusters.Checks().Preflight(ctx, m)
	if again != nil && !deniedAgain(again) {
		return again
	}
	checks := clusters.Checks()
	return cmp.Or(m.UsesParts(), checks.Obstacles(ctx, m), checks.SecretsStay(ctx, m), checks.HasRoom(ctx, m, freed(s)), again)
}

// freed returns what is deleted before the new cluster is created, on the same management cluster.
func freed(s *Subject) proof.Deletion {
	scope := s.scope()
	oldManagement := scope.Old.Spec.Cluster.ManagementClusterSecretRef
	if !equality.Semantic.DeepEqual(oldManagement, scope.Spec.Cluster.ManagementClusterSecretRef) {
		return nil
	}
	return s.deletion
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
func noLeftovers(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if scope.Operation == v1beta1.OperationTeardown {
		return nil
	}
	incoming, outgoing := scope.Side, scope.Old
	made, err := s.ClusterRecord(ctx, scope.Namespace, incoming.Cluster)
	var replaced v1beta1.ClusterRecordSpec
	if err == nil && outgoing.Cluster != incoming.Cluster {
		replaced, err = s.ClusterRecord(ctx, scope.Namespace, outgoing.Cluster)
	}
	if err != nil {
		return failure(err)
	}
	left := teardown.LeftSince(made, replaced)
	if len(left) > 0 && s.Previous != nil && scope.Operation != v1beta1.OperationDrill {
		held := cmp.Or(made.IncarnationOf(s.Previous.UID).Ledger, replaced.IncarnationOf(s.Previous.UID).Ledger)
		left = teardown.NotHeld(left, held)
	}
	collisions := teardown.Collide(left, s.Manifests.Rendered.State, scope.Spec.Teardown.Loss.Waivers, s.Clock.Now())
	if s.Retried != nil {
		s.Notes = append(s.Notes, collisions...)
		return nil
	}
	if fault := teardown.JudgeLeftovers(scope.Plan, collisions); fault != nil {
		return failure(fault)
	}
	return nil
}
