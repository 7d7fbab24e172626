package openshift

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Manual reports whether an object is a Subscription whose InstallPlans need approval.
func Manual(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().GroupKind() == Subscription && nested.String(u.Object, "spec", "installPlanApproval") == "Manual"
}

// StartingVersion returns the ClusterServiceVersion that a Subscription installs first. It is empty
// for other objects, and if OLM chooses the version.
func StartingVersion(u *unstructured.Unstructured) string {
	if u.GroupVersionKind().GroupKind() != Subscription {
		return ""
	}
	return nested.String(u.Object, "spec", "startingCSV")
}

// InstallsOnly reports whether an InstallPlan installs something, and only these
// ClusterServiceVersions. One InstallPlan covers all Subscriptions of a namespace and their dependencies.
func InstallsOnly(plan *unstructured.Unstructured, versions []string) bool {
	names := nested.Strings(plan.Object, "spec", "clusterServiceVersionNames")
	for _, bundle := range nested.Maps(plan.Object, "status", "bundleLookups") {
		names = append(names, nested.String(bundle, "identifier"))
	}
	return len(names) > 0 && !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(versions, name) })
}

// Approves reports whether a Job looks like one that approves the InstallPlan of a Subscription:
// it is in the same namespace, and its name or command mentions InstallPlans.
func Approves(job, subscription *unstructured.Unstructured) bool {
	if job.GetNamespace() != subscription.GetNamespace() || !Manual(subscription) {
		return false
	}
	words := []string{job.GetName(), job.GetGenerateName()}
	for _, c := range nested.Maps(job.Object, "spec", "template", "spec", "containers") {
		words = slices.Concat(words, nested.Strings(c, "command"), nested.Strings(c, "args"))
	}
	return strings.Contains(strings.ToLower(strings.ReplaceAll(strings.Join(words, " "), "-", "")), "installplan")
}
