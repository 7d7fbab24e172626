package check

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/recovery"
)

// nameFree checks that the temporary name of a drill is free.
func nameFree(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	_, obs, err := s.Observe(ctx, scope, scope.Target)
	if err != nil {
		return failure(err)
	}
	if !obs.Exists {
		return failure(s.noMisdirectedDrill(ctx, scope))
	}
	return refusal(v1beta1.ReasonRequestRefused,
		"Cluster %s/%s already has the temporary name of this drill; it was not changed. "+
			"Delete it if it is unused, or start another drill, which gets another name",
		scope.Namespace, scope.Target)
}

// noMisdirectedDrill refuses a drill while the Cluster of an earlier one exists in whose place another
// cluster answered. The next drill would fail, too.
func (c *Checker) noMisdirectedDrill(ctx context.Context, scope recovery.Scope) error {
	record, err := c.ClusterRecord(ctx, scope.Namespace, scope.Cluster)
	left := record.MisdirectedDrill
	if err != nil || left == "" {
		return err
	}
	_, obs, err := c.Observe(ctx, scope, left)
	if err != nil || !obs.Exists {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonDrillRefused,
		"Cluster %s/%s of an earlier drill still exists, because another cluster answered in its place. "+
			"Run refloat why for that drill to find out which one, then delete the Cluster",
		scope.Namespace, left)
}

// isolated checks that a drill's cluster shares nothing with the live one.
func isolated(ctx context.Context, s *Subject) []Finding {
	clusters, live, err := s.Observe(ctx, s.scope(), s.scope().Cluster)
	if err != nil {
		return failure(err)
	}
	if err := s.Manifests.Cluster.OwnNames(); err != nil {
		return failure(err)
	}
	if err := clusters.Checks().Unclaimed(ctx, s.Manifests.Cluster); err != nil {
		return failure(err)
	}
	return failure(s.Manifests.Cluster.Isolated(live.Endpoint))
}

const (
	// maxOtherServers is the limit of PinnedInputs.OtherServers.
	maxOtherServers = 256
	// resolveLimit is the time for all their names.
	resolveLimit = 3 * time.Second
)

// pinOtherServers records the addresses that the guard of a drill closes. A later rendering must get the same ones.
// A name that does not resolve here stays open, because the drill must not depend on the DNS of other clusters.
func (c *Checker) pinOtherServers(ctx context.Context, run *v1beta1.RecoveryRun) error {
	if !run.IsDrill() {
		return nil
	}
	scope := recovery.ScopeOf(run)
	clusters, err := c.ClustersOf(ctx, scope, scope.Target)
	if err != nil {
		return err
	}
	hosts, err := clusters.Catalog().APIHosts(ctx, run.Namespace, maxOtherServers)
	ctx, cancel := context.WithTimeout(ctx, resolveLimit)
	defer cancel()
	found := make([][]netip.Addr, len(hosts))
	var lookups sync.WaitGroup
	for i, host := range hosts {
		lookups.Go(func() { found[i], _ = net.DefaultResolver.LookupNetIP(ctx, "ip", host) })
	}
	lookups.Wait()
	var private []string
	for _, ip := range slices.Concat(found...) {
		if drill.Opens(ip.Unmap()) {
			private = append(private, ip.Unmap().String())
		}
	}
	private = text.Distinct(private)
	run.Status.Pinned.OtherServers = private[:min(len(private), maxOtherServers)]
	return err
}

// drillable warns if a drill would be refused. A rebuild works all the same.
func drillable(ctx context.Context, s *Subject) []Finding {
	scope := s.Manifests.Pin(s.scope())
	scope.Operation, scope.Target = v1beta1.OperationDrill, recovery.DrillName(scope.Cluster, s.plan.UID)
	copied := &Subject{Checker: s.Checker, plan: s.plan}
	var err error
	if copied.Manifests, err = s.Renderer.RenderFrozen(ctx, scope, s.Manifests.Rendered.Commit, nil); err == nil {
		err = cmp.Or(s.noMisdirectedDrill(ctx, scope), errorOf(isolated(ctx, copied)))
	}
	if fault := recovery.AsFault(err); fault != nil {
		return warning("a drill would be refused: "+fault.Message, "")
	}
	return nil // other errors say nothing about a rebuild
}
