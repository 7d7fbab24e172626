package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// mostOwners is the limit of status.gitOpsOwners.
const mostOwners = 16

// findOwners finds the Flux and Argo CD objects that the run has to suspend, and those that an
// earlier run left suspended for the cluster that this one creates.
func findOwners(ctx context.Context, s *Subject) []Finding {
	if err := ownersOfPrevious(ctx, s); err != nil {
		return failure(err)
	}
	ownersOfCompromised(ctx, s)
	name := s.Manifests.Cluster.Name
	clusters, err := s.ClustersOf(ctx, s.scope(), name)
	if err != nil {
		return failure(err)
	}
	found, err := clusters.GitOps().SuspendedOwners(ctx, capi.Incarnation{Namespace: s.scope().Namespace, Name: name})
	if s.addOwners(name, found) != nil { // annotations of other tenants must not stop a rebuild
		s.Owners = s.Owners[:mostOwners]
		s.Notes = append(s.Notes, fmt.Sprintf("%d objects name Cluster %s in the annotation %s; Refloat resumes at most %d",
			len(found), name, keys.AnnotationSuspendedFor, mostOwners))
	}
	return failure(err)
}

func ownersOfPrevious(ctx context.Context, s *Subject) error {
	scope := s.scope()
	if !s.Previous.HasCluster() || !scope.Intent.Deletes() {
		return nil
	}
	clusters, err := s.ClustersOf(ctx, scope, s.Previous.Name)
	if capi.Silent(err) && scope.FailsOver() {
		return nil // the fence decides about a management cluster that was lost meanwhile
	}
	if err != nil {
		return err
	}
	m := s.Manifests.Cluster
	if scope.FailsOver() {
		m = nil // they are those of the incoming cluster
	}
	found, notes, err := clusters.GitOps().Owners(ctx, access.Incarnation(scope.Namespace, s.Previous), m)
	s.Notes = append(s.Notes, notes...)
	return cmp.Or(err, s.addOwners(s.Previous.Name, found))
}

// ownersOfCompromised finds the owners that would let a commit delete the evidence. Users wait for the new cluster,
// so an error is only a warning.
func ownersOfCompromised(ctx context.Context, s *Subject) {
	old := s.Compromised
	if old == nil {
		return
	}
	var found []owners.Ref
	clusters, err := s.ClustersOf(ctx, s.scope(), old.Name)
	if err == nil {
		found, _, err = clusters.GitOps().Owners(ctx, capi.Incarnation{Namespace: s.scope().Namespace, Name: old.Name, UID: old.UID}, nil)
	}
	if err = cmp.Or(err, s.addOwners(old.Name, found)); err != nil {
		warning := fmt.Sprintf("if Flux or Argo CD applies Cluster %s, suspend it yourself: %v", old.Name, err)
		s.Manifests.Rendered.Warn(warning)
	}
}

func (s *Subject) addOwners(cluster string, found []owners.Ref) error {
	for _, ref := range found {
		if !slices.ContainsFunc(s.Owners, func(o v1beta1.GitOpsOwner) bool { return o.Cluster == cluster && recovery.OwnerRef(o) == ref }) {
			s.Owners = append(s.Owners, v1beta1.GitOpsOwner{Cluster: cluster, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name})
		}
	}
	if len(s.Owners) > mostOwners {
		return recovery.Faultf(v1beta1.ReasonGitOpsOwner,
			"%d Flux or Argo CD objects apply the manifests of Cluster %s (limit %d); use one for each cluster",
			len(s.Owners), cluster, mostOwners)
	}
	return nil
}
