package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/exposure"
	"github.com/refloat-dev/refloat/recovery/point"
)

// findCompromised finds the cluster that a rebuild isolates. It reads only the management cluster. Once the
// new cluster exists, there is none.
func findCompromised(ctx context.Context, s *Subject) []Finding {
	run := s.run
	plan := run.Status.Pinned.Plan
	if !recovery.AfterAttack(run) || run.Spec.Operation != v1beta1.OperationRebuild || s.Previous.HasCluster() {
		return nil
	}
	clusters, old, err := s.earlierCluster(ctx, s.scope())
	if err != nil {
		return failure(err)
	}
	if !old.Exists {
		warning := "this management cluster has no earlier Cluster of the plan, so nothing was fenced or detached"
		s.Manifests.Rendered.Warn(warning) // unlike s.Notes, its warnings reach the report
		return nil
	}
	if old.Foreign != nil && !old.Kept() {
		return failure(old.Foreign)
	}
	if len(plan.Drill.Variables)+len(plan.Drill.Patches) > 0 {
		s.Notes = append(s.Notes, "the new cluster has the variables and patches of spec.drill, so it may be smaller than the old one")
	}
	if old.Kept() {
		return nil
	}
	if call := recovery.IsolatingCall(run); call != nil && call.Hook.SecretRef != nil {
		if _, err := s.Secret(ctx, s.scope(), call.Hook.SecretRef.Name, "spec.failover.fence.hook"); err != nil {
			return failure(err)
		}
	}
	certificate, err := clusters.Catalog().CACertificate(ctx, old.Incarnation)
	s.Compromised = &v1beta1.CompromisedCluster{Name: old.Name, UID: old.UID}
	s.OldCAFingerprint = capi.Fingerprint(certificate)
	return failure(err)
}

// apartFromOriginal checks that a renamed cluster shares no address or cloud resource with the one that has the name
// in Git. That cluster may run even if this management cluster does not know it, and after the release.
func apartFromOriginal(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	cluster, m := scope.Spec.Cluster, s.Manifests.Cluster
	if cluster.OriginalName() == cluster.Name || scope.Operation == v1beta1.OperationTeardown {
		return nil
	}
	clusters, own, err := s.Observe(ctx, scope, cluster.Name)
	if err != nil {
		return failure(err)
	}
	original, err := clusters.Observe(ctx, scope.Namespace, cluster.NameInGit)
	if err != nil {
		return failure(err)
	}
	if err = cmp.Or(m.OwnNames(), m.Isolated(original.Endpoint)); err == nil && !own.Exists { // or it finds its own address
		err = clusters.Checks().Unclaimed(ctx, m)
	}
	if err != nil {
		return failure(fmt.Errorf("cluster %s runs beside cluster %s (spec.cluster.nameInGit), like a drill: %w",
			cluster.Name, cluster.NameInGit, err))
	}
	return nil
}

// earlierCluster observes the Cluster that names the plan, or else the one with the name in Git.
func (c *Checker) earlierCluster(ctx context.Context, scope recovery.Scope) (*capi.Clusters, capi.Observation, error) {
	cluster := scope.Spec.Cluster
	clusters, err := c.ClustersOf(ctx, scope, cluster.Name)
	if err != nil {
		return nil, capi.Observation{}, err
	}
	name := cluster.OriginalName()
	if named, err := clusters.Catalog().OfPlan(ctx, scope.Namespace, scope.Plan); err != nil {
		return nil, capi.Observation{}, err
	} else if named != nil {
		name = named.Name
	}
	old, err := clusters.Observe(ctx, scope.Namespace, name)
	return clusters, old, err
}

// standbyDistrusts refuses a failover from a compromised plan to one that would read the same repository.
func standbyDistrusts(_ context.Context, s *Subject) []Finding {
	scope := s.scope()
	from, since := scope.Old.Spec, scope.Old.CompromisedSince
	if since.IsZero() || scope.AfterAttack() || !engine.IsRepository(from.Source, scope.Spec.Source.URL) {
		return nil
	}
	return refusal(v1beta1.ReasonRepositoryUnusable,
		"plan %s is marked as compromised, and plan %s still trusts the same repository. "+
			"Mark it first: refloat rebuild %[2]s --compromised --before %s",
		scope.Old.Plan, scope.Plan, text.Timestamp(since))
}

// attackKnown blocks a plan that names its compromised cluster, and reminds users that runs ignore the commit that
// refloat check renders.
func attackKnown(_ context.Context, s *Subject) []Finding {
	if fault := recovery.NamesEvidence(s.plan); fault != nil {
		return failure(fault)
	}
	if !s.scope().AfterAttack() {
		return nil
	}
	return warning(fmt.Sprintf(
		"the plan is marked as compromised since %s, so runs use an earlier recovery point instead of Git. "+
			"When the repository is clean: refloat cluster release %s",
		text.Timestamp(s.scope().CompromisedSince), s.plan.Name), "")
}

// exposureLimit limits the search for later points and commits, which must not delay the new cluster.
const exposureLimit = 20 * time.Second

// findExposure lists what to rotate and to review. What it cannot read is named in the list, and stops no run.
func findExposure(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if !scope.AfterAttack() || scope.Operation == v1beta1.OperationTeardown {
		return nil
	}
	rendered := s.Manifests.Rendered
	facts := exposure.Facts{
		Since:     scope.CompromisedSince,
		Namespace: scope.Namespace,
		Plan:      scope.Spec,
		State:     rendered.State,
		Cluster:   rendered.Cluster,
	}
	facts.Later, facts.LaterErr = s.laterObjects(ctx, scope)
	facts.Commits, facts.Continues, facts.CommitsErr = s.laterCommits(ctx, scope, rendered.Commit)
	s.exposure = exposure.Of(facts)
	return failure(ctx.Err())
}

// laterObjects returns the workloads of the points after the pinned one, and of those of the attack. The pinned one
// is newer than these if an earlier run stored it.
func (c *Checker) laterObjects(ctx context.Context, scope recovery.Scope) ([]manifests.ID, error) {
	ctx, cancel := context.WithTimeout(ctx, exposureLimit)
	defer cancel()
	q, err := c.Renderer.Query(ctx, scope.Side)
	if err != nil {
		return nil, err
	}
	entries, err := c.Renderer.Points.List(ctx, q.ID)
	var all []manifests.ID
	pinned := slices.IndexFunc(entries, func(e point.Entry) bool { return e.Name == scope.Point })
	for i, e := range entries {
		if i >= pinned && e.Predates(scope.CompromisedSince) {
			continue
		}
		setting, failed := c.Renderer.Points.Setting(ctx, e)
		all = append(all, slices.DeleteFunc(setting.Inventory, func(id manifests.ID) bool { return !exposure.HoldsSecrets(id) })...)
		err = cmp.Or(err, failed)
	}
	return all, err
}

// laterCommits reads the history of the plan's reference. It renders nothing of it.
func (c *Checker) laterCommits(ctx context.Context, scope recovery.Scope, base string) ([]git.LogEntry, bool, error) {
	ctx, cancel := context.WithTimeout(ctx, exposureLimit)
	defer cancel()
	src := scope.Spec.Source
	credentials, err := c.Source(ctx, scope, src)
	if err != nil {
		return nil, false, err
	}
	return engine.LogOfRef(ctx, src, credentials, base)
}
