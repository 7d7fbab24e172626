package check

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/schedules"
)

// maxIdentities limits the objects of one kind whose identities are read.
const maxIdentities = 5000

// oldClusterUnnamed finds manifests with a value that is deleted with the present cluster. It runs after
// objectsAccepted, which has connected to that.
func oldClusterUnnamed(ctx context.Context, s *Subject) []Finding {
	if s.scope().FailsOver() {
		return nil
	}
	m := s.Manifests.Cluster
	clusters, err := s.ClustersOf(ctx, s.scope(), m.Name)
	if err != nil {
		return failure(err)
	}
	generated, err := clusters.Checks().Generated(ctx, m)
	if err != nil || len(generated) == 0 {
		return failure(err)
	}
	identities := identitiesIn(ctx, s.present)
	for value, is := range generated {
		identities[value] = identity{Is: is}
	}
	var objects []manifests.Object
	for _, src := range m.Sources() {
		objects = append(objects, manifests.Object{Unstructured: src.Object, Origin: manifests.ParseOrigin(src.From)})
	}
	return namesOldCluster(append(objects, s.Manifests.Rendered.State...), identities)
}

// issuerID matches the part of an OIDC issuer that a cloud generates.
var issuerID = regexp.MustCompile(`"issuer":\s*"[^"]*/([0-9A-Fa-f-]{32,36})/?"`)

// identitiesIn returns what a cluster tells of its identities. One that does not answer blocks nothing: it may be dead.
func identitiesIn(ctx context.Context, config *rest.Config) map[string]identity {
	all := map[string]identity{}
	if config == nil {
		return all
	}
	ctx, cancel := context.WithTimeout(ctx, stageLimit)
	defer cancel()
	objects, err := metadata.NewForConfig(config)
	server, errServer := discovery.NewDiscoveryClientForConfig(config)
	if err != nil || errServer != nil {
		return all
	}
	for _, resource := range []string{"namespaces", "serviceaccounts", "persistentvolumeclaims", "persistentvolumes", "nodes"} {
		list, err := objects.Resource(corev1.SchemeGroupVersion.WithResource(resource)).List(ctx, metav1.ListOptions{Limit: maxIdentities})
		if err != nil {
			return all
		}
		for _, o := range list.Items {
			all[string(o.UID)] = identity{Is: fmt.Sprintf("the UID of %s/%s", resource, o.Name)}
			if resource == "nodes" {
				all[o.Name] = identity{Is: "the name of a node, which the next cluster may not have", MayReturn: true}
			} else if resource == "persistentvolumes" && o.Annotations["pv.kubernetes.io/provisioned-by"] != "" {
				all[o.Name] = identity{Is: "the name of a volume that is not in the repository", Volume: true}
			}
		}
	}
	document, _ := server.RESTClient().Get().AbsPath("/.well-known/openid-configuration").DoRaw(ctx) // not all clusters have one
	if id := issuerID.FindSubmatch(document); id != nil {
		all[string(id[1])] = identity{Is: "the ID of its OIDC issuer"}
	}
	return all
}

// underSchedules reads the schedules of the plan together with its manifests.
func underSchedules(ctx context.Context, s *Subject) (found []Finding) {
	var all v1beta1.RecoveryScheduleList
	if err := s.Client.List(ctx, &all, client.InNamespace(s.plan.Namespace)); err != nil {
		return failure(fmt.Errorf("list the schedules: %w", err))
	}
	slices.SortFunc(all.Items, func(a, b v1beta1.RecoverySchedule) int { return strings.Compare(a.Name, b.Name) })
	var linted []lint.Finding
	if s.linted != nil {
		linted = s.linted.Findings
	}
	for _, schedule := range all.Items {
		table, err := schedules.Compile(&schedule.Spec, nil)
		if err != nil || schedule.Spec.Suspend { // the status of the schedule has the error
			continue
		}
		if selects, err := schedules.Selector(&schedule.Spec); err == nil && selects(s.plan) {
			found = append(found, UnderSchedule(schedule.Name, table, s.Manifests.Rendered.State, linted, s.now)...)
			s.nightIsNear = s.nightIsNear || table.Announces(s.now, s.now.Add(2*verdict.Every(s.plan)))
		}
	}
	return found
}

// namesTakenOver warns if the new cluster of a failover cannot take over DNS names, and no switch does that.
func (c *Checker) namesTakenOver(ctx context.Context, run *v1beta1.RecoveryRun, incoming *rendering.Result) []string {
	published := publishedBy(incoming.Rendered.State, incoming.Rendered.Scrub)
	if len(recovery.SwitchCalls(run)) > 0 || published == nil {
		return nil
	}
	ctx, cancel := withTimeoutIfDead(ctx, run, ungracefulLook)
	defer cancel()
	outgoing, err := c.OutgoingManifests(ctx, run, incoming)
	if err != nil {
		return nil // the check for data loss reports it
	}
	return namesLeftBehind(publishedBy(outgoing.Rendered.State, outgoing.Rendered.Scrub), published)
}

// namesOfOthers gives the same warning before any failover. A plan does not name its standby, so the check reads
// what the last checks of the other plans found.
func namesOfOthers(ctx context.Context, s *Subject) []Finding {
	s.verdict.DNS = publishedBy(s.Manifests.Rendered.State, s.Manifests.Rendered.Scrub)
	if s.verdict.DNS == nil || s.plan.Spec.Failover != nil && len(s.plan.Spec.Failover.Switch) > 0 {
		return nil
	}
	var all v1beta1.RecoveryPlanList
	if err := s.Client.List(ctx, &all, client.InNamespace(s.plan.Namespace)); err != nil {
		return failure(fmt.Errorf("list the plans: %w", err))
	}
	slices.SortFunc(all.Items, func(a, b v1beta1.RecoveryPlan) int { return strings.Compare(a.Name, b.Name) })
	for _, other := range all.Items {
		if other.Status.Check == nil || other.Spec.Cluster.Name == s.plan.Spec.Cluster.Name {
			continue
		}
		if warnings := namesLeftBehind(s.verdict.DNS, other.Status.Check.DNS); len(warnings) > 0 {
			return warning(fmt.Sprintf("after a failover to plan %s, %s", other.Name, warnings[0]), "")
		}
	}
	return nil
}
