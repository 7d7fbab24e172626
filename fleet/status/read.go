package status

import (
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
)

const (
	clustersResource = "clusters"
	// maxCalendars limits the ConfigMaps that one overview reads.
	maxCalendars = 50
)

// Read lists the objects of a namespace, or of all if it is empty. The user must be allowed to list
// plans. Other resources that cannot be listed are named in Hidden.
func Read(ctx context.Context, c client.Reader, namespace string) (*Objects, error) {
	var (
		plans           v1beta1.RecoveryPlanList
		clusters        clusterv1.ClusterList
		runs, failovers v1beta1.RecoveryRunList
		timetables      v1beta1.RecoveryScheduleList
		records         v1beta1.ClusterRecordList
		holds, global   v1beta1.HoldList
		policies        v1beta1.FailoverPolicyList
	)
	here := []client.ListOption{client.InNamespace(namespace)}
	lists := []struct {
		resource string
		into     client.ObjectList
		options  []client.ListOption
		hidden   bool
	}{
		{resource: "plans", into: &plans, options: here},
		{resource: clustersResource, into: &clusters, options: here},
		{resource: "runs", into: &runs, options: []client.ListOption{here[0], queue.Unfinished(), queue.Present()}},
		{resource: "runs", into: &failovers, options: []client.ListOption{here[0], queue.Of(v1beta1.OperationFailover), queue.Present()}},
		{resource: "schedules", into: &timetables, options: here},
		{resource: "records", into: &records, options: here},
		{resource: "holds", into: &holds, options: here},
		{resource: "policies", into: &policies, options: here},
		{resource: "holds", into: &global},
	}
	var all errgroup.Group
	for i := range lists {
		all.Go(func() error {
			l := &lists[i]
			if l.into == &global {
				system, _ := deploy.InstalledIn(ctx, c) // it is the default one for users who may not read the binding
				l.options = []client.ListOption{client.InNamespace(system)}
			}
			err := c.List(ctx, l.into, l.options...)
			if l.hidden = l.into != &plans && (apierrors.IsForbidden(err) || meta.IsNoMatchError(err)); err == nil || l.hidden {
				return nil
			}
			return fmt.Errorf("list %s: %w", l.resource, err)
		})
	}
	if err := all.Wait(); err != nil {
		return nil, err
	}
	in := &Objects{
		Plans: plans.Items, Clusters: clusters.Items, Runs: runs.Items, Schedules: timetables.Items, Holds: holds.Items,
		GlobalHolds: global.Items, Records: records.Items, Policies: policies.Items, Calendars: readCalendars(ctx, c, timetables.Items),
		Failovers: failovers.Items,
	}
	for _, l := range lists {
		if l.hidden && l.into != &global { // most users may not read the namespace of the controller
			in.Hidden = append(in.Hidden, l.resource)
		}
	}
	in.Hidden = slices.Compact(in.Hidden)
	return in, nil
}

// readCalendars reads the calendars in ConfigMaps. Build warns about those that are missing. URLs
// are not fetched, because only the controller may connect to them.
func readCalendars(ctx context.Context, c client.Reader, all []v1beta1.RecoverySchedule) map[types.NamespacedName]schedules.Exceptions {
	type source struct {
		namespace string
		ref       v1beta1.ConfigMapKeyReference
	}
	found, read := map[types.NamespacedName]schedules.Exceptions{}, map[source]*calendar.Calendar{}
	for i := range all {
		s := &all[i]
		if s.Spec.Calendar == nil || s.Spec.Calendar.ExceptConfigMapRef == nil {
			continue
		}
		from := source{s.Namespace, *s.Spec.Calendar.ExceptConfigMapRef}
		if _, tried := read[from]; !tried && len(read) < maxCalendars {
			read[from] = readCalendar(ctx, c, from.namespace, from.ref)
		}
		if parsed := read[from]; parsed != nil {
			found[key(s.Namespace, s.Name)] = parsed
		}
	}
	return found
}

func readCalendar(ctx context.Context, c client.Reader, namespace string, ref v1beta1.ConfigMapKeyReference) *calendar.Calendar {
	stored := &corev1.ConfigMap{}
	if c.Get(ctx, key(namespace, ref.Name), stored) != nil {
		return nil
	}
	parsed, err := calendar.Parse([]byte(stored.Data[ref.Key]))
	if err != nil {
		return nil
	}
	return parsed
}
