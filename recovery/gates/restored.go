package gates

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	annotationHelmRelease = "meta.helm.sh/release-name"
)

// MayBeOld reports whether a run was applied from a file and does not prove that it is newer than its
// plan.
func MayBeOld(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) bool {
	return plan != nil && !recovery.IntentOf(run).Automated() && applied(run) &&
		run.Annotations[keys.AnnotationAfterRestore] != string(plan.UID)
}

// applied reports whether a tool wrote the run that creates objects again if they are missing.
func applied(run *v1beta1.RecoveryRun) bool {
	return owners.Of(run) != owners.Ref{} || owners.Manager(run) != "" ||
		run.Annotations[annotationHelmRelease] != "" || run.Annotations[corev1.LastAppliedConfigAnnotation] != "" ||
		slices.ContainsFunc(run.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
			return e.Operation == metav1.ManagedFieldsOperationApply && e.Subresource == ""
		})
}

// AnyRestored reports whether one of the plans was restored. The plan of a run can be newer than the
// backup, too, so all plans of its namespace count.
func AnyRestored(plans []v1beta1.RecoveryPlan) bool {
	return slices.ContainsFunc(plans, func(p v1beta1.RecoveryPlan) bool { return p.Annotations[keys.AnnotationRestored] != "" })
}

// RepeatedAfterRestore refuses a run that the lost management cluster may have carried out after its
// last backup. No record of such a run is left.
func RepeatedAfterRestore(o recovery.Observation) *recovery.Fault {
	if !o.Restored || !MayBeOld(o.Run, o.Plan) {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonDuplicateRun,
		"the run was applied from a file, and may have run before the management cluster was restored; nothing was done. "+
			"If you still need it, apply it with another name and the annotation %s: %s",
		keys.AnnotationAfterRestore, o.Plan.UID)
}
