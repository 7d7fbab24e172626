package inuse

import (
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// running returns the use by an active Job. Jobs of CronJobs count, Jobs in kube-system do not.
func running(job *batchv1.Job, now time.Time) string {
	if job.Status.Active == 0 || job.Namespace == metav1.NamespaceSystem || job.DeletionTimestamp != nil {
		return ""
	}
	began := job.CreationTimestamp
	if job.Status.StartTime != nil {
		began = *job.Status.StartTime
	}
	return fmt.Sprintf("Job %s/%s has run for %s", job.Namespace, job.Name, rough(now.Sub(began.Time)))
}

// renewed returns the use by a Lease that has not expired. A Lease without a duration does not
// count.
func renewed(lease *coordinationv1.Lease, now time.Time) string {
	value, ok := lease.Labels[keys.LabelInUse]
	if !ok || value == "false" || lease.Spec.RenewTime == nil || lease.Spec.LeaseDurationSeconds == nil {
		return ""
	}
	until := lease.Spec.RenewTime.Add(time.Duration(*lease.Spec.LeaseDurationSeconds) * time.Second)
	if !until.After(now) {
		return ""
	}
	return fmt.Sprintf("Lease %s/%s lasts until %s", lease.Namespace, lease.Name, until.UTC().Format("2006-01-02 15:04:05Z"))
}

// byHand returns the latest change of an object by a user's tool, if it is recent enough.
func byHand(kind string, of *metav1.PartialObjectMetadata, now time.Time, within time.Duration) string {
	var last *metav1.ManagedFieldsEntry
	for i := range of.ManagedFields {
		entry := &of.ManagedFields[i]
		if entry.Time != nil && Tool(entry.Manager) && !entry.Time.Add(within).Before(now) && (last == nil || entry.Time.After(last.Time.Time)) {
			last = entry
		}
	}
	if last == nil {
		return ""
	}
	return fmt.Sprintf("%s %s/%s was changed with %s %s ago", kind, of.Namespace, of.Name, last.Manager, rough(now.Sub(last.Time.Time)))
}

// tools are tools that users work with, in addition to those of verify.ByHand, which leaves out
// tools that may also have installed the object.
var tools = []string{
	"helm", "Lens", "OpenLens", "Freelens", "Headlamp", "headlamp-server", "kubernetes-dashboard", "tilt", "skaffold", "devspace",
}

// Tool reports whether a field manager is a user's tool. Unknown managers do not count, so that an
// unknown controller does not keep clusters running. A script that calls kubectl counts as a user.
func Tool(manager string) bool {
	return verify.ByHand(manager) || slices.Contains(tools, manager)
}

// rough formats a duration. A negative one, from a cluster whose clock is ahead, becomes zero.
func rough(d time.Duration) string {
	unit := time.Minute
	if d < time.Minute {
		unit = time.Second
	}
	return text.Duration(max(d, 0).Round(unit))
}
