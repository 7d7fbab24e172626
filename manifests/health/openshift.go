package health

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// subscription defers to the ClusterServiceVersion, because OLM reports it as installed before its
// operator runs. A pending upgrade does not matter.
func subscription(u *unstructured.Unstructured, env Environment) Assessment {
	if name := nested.String(u.Object, "status", "installedCSV"); name != "" {
		kind := openshift.ClusterServiceVersion
		a := progressing("ClusterServiceVersion %s does not exist yet", name)
		a.Follows = manifests.NewID(kind, u.GetNamespace(), name)
		return a
	}
	if env.Simulated {
		return notProvable("OLM does not run on a simulated cluster")
	}
	if c := conditionOf(u, "InstallPlanFailed"); c.Status == "True" {
		return failed("its InstallPlan failed%s", because(c.Why()))
	}
	if c := conditionOf(u, "InstallPlanPending"); c.Status == "True" && c.Reason == "RequiresApproval" {
		name := nested.String(u.Object, "status", "installPlanRef", "name")
		a := progressing(`its InstallPlan needs approval: oc -n %s patch installplan %s --type merge -p '{"spec":{"approved":true}}'`,
			u.GetNamespace(), name)
		a.InstallPlan = name
		return a
	}
	// These can end without a change, for example when a catalog has started.
	for _, kind := range []string{"ResolutionFailed", "BundleUnpackFailed", "InstallPlanPending", "CatalogSourcesUnhealthy"} {
		if c := conditionOf(u, kind); c.Status == "True" {
			return progressing("OLM reports %s%s", kind, because(c.Why()))
		}
	}
	return progressing("OLM has not installed the operator yet")
}

// serviceVersion never fails, because OLM installs a failed ClusterServiceVersion again.
func serviceVersion(u *unstructured.Unstructured, env Environment) Assessment {
	if env.Simulated && silent(u) {
		return notProvable("OLM does not run on a simulated cluster")
	}
	return byProduct(u, &kinds.Health{Phase: "Succeeded"})
}
