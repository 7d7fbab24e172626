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
func (c *Checker) findOwners(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if err := c.ownersOfPrevious(ctx, run, f); err != nil {
		return err
	}
	c.ownersOfCompromised(ctx, run, f)
	name := f.Manifests.Cluster.Name
	clusters, err := c.ClustersOf(ctx, run, name)
	if err != nil {
		return err
	}
	found, err := clusters.GitOps().SuspendedOwners(ctx, capi.Incarnation{Namespace: run.Namespace, Name: name})
	if f.addOwners(name, found) != nil { // annotations of other tenants must not stop a rebuild
		f.Owners = f.Owners[:mostOwners]
		f.Notes = append(f.Notes, fmt.Sprintf("%d objects name Cluster %s in the annotation %s; Refloat resumes at most %d",
			len(found), name, keys.AnnotationSuspendedFor, mostOwners))
	}
	return err
}

func (c *Checker) ownersOfPrevious(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if !f.previousExists() || !recovery.IntentOf(run).Deletes() {
		return nil
	}
	clusters, err := c.ClustersOf(ctx, run, f.Previous.Name)
	if capi.Silent(err) && recovery.FailsOver(run) {
		return nil // the fence decides about a management cluster that was lost meanwhile
	}
	if err != nil {
		return err
	}
	m := f.Manifests.Cluster
	if recovery.FailsOver(run) {
		m = nil // they are those of the incoming cluster
	}
	found, notes, err := clusters.GitOps().Owners(ctx, access.Incarnation(run, f.Previous), m)
	f.Notes = append(f.Notes, notes...)
	return cmp.Or(err, f.addOwners(f.Previous.Name, found))
}

// ownersOfCompromised finds the owners that would let a commit delete the evidence. Users wait for the new cluster,
// so an error is only a warning.
func (c *Checker) ownersOfCompromised(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) {
	old := f.Compromised
	if old == nil {
		return
	}
	var found []owners.Ref
	clusters, err := c.ClustersOf(ctx, run, old.Name)
	if err == nil {
		found, _, err = clusters.GitOps().Owners(ctx, capi.Incarnation{Namespace: run.Namespace, Name: old.Name, UID: old.UID}, nil)
	}
	if err = cmp.Or(err, f.addOwners(old.Name, found)); err != nil {
		warning := fmt.Sprintf("if Flux or Argo CD applies Cluster %s, suspend it yourself: %v", old.Name, err)
		f.Manifests.Rendered.Warn(warning)
	}
}

func (f *Findings) addOwners(cluster string, found []owners.Ref) error {
	for _, ref := range found {
		if !slices.ContainsFunc(f.Owners, func(o v1beta1.GitOpsOwner) bool { return o.Cluster == cluster && recovery.OwnerRef(o) == ref }) {
			f.Owners = append(f.Owners, v1beta1.GitOpsOwner{Cluster: cluster, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name})
		}
	}
	if len(f.Owners) > mostOwners {
		return recovery.Faultf(v1beta1.ReasonGitOpsOwner,
			"%d Flux or Argo CD objects apply the manifests of Cluster %s (limit %d); use one for each cluster",
			len(f.Owners), cluster, mostOwners)
	}
	return nil
}
