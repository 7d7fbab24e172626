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

func clusterExtension(u *unstructured.Unstructured) Assessment {
	if conditionOf(u, "Installed").Status != "True" {
		return progressing("OLM has not installed it yet%s", because(conditionOf(u, "Progressing").Why()))
	}
	return healthy("")
}

// admitted requires that one router admits a Route. Other routers may be meant for other Routes.
func admitted(u *unstructured.Unstructured) Assessment {
	a := progressing("no router has admitted it yet")
	for _, router := range nested.Maps(u.Object, "status", "ingress") {
		switch c := nested.ConditionIn(router, "Admitted"); c.Status {
		case "True":
			return healthy("")
		case "False":
			a = progressing("router %s does not admit it%s", text(router["routerName"]), because(c.Why()))
		}
	}
	return a
}

func deploymentConfig(u *unstructured.Unstructured) Assessment {
	want := intAt(u, 1, "spec", "replicas")
	if nested.Bool(u.Object, "spec", "test") { // it is scaled to 0 after each rollout
		want = 0
	}
	if have := min(intAt(u, 0, "status", "availableReplicas"), intAt(u, 0, "status", "updatedReplicas")); have < want {
		return progressing("%d of %d replicas are updated and available%s", have, want, because(conditionOf(u, "Progressing").Why()))
	}
	// During a rollout, the available pods can be the old ones.
	if old := intAt(u, 0, "status", "replicas") - intAt(u, 0, "status", "updatedReplicas"); old > 0 {
		return progressing("%d old replicas still run%s", old, because(conditionOf(u, "Progressing").Why()))
	}
	return healthy("")
}

func machineConfigPool(u *unstructured.Unstructured) Assessment {
	switch degraded := conditionOf(u, "Degraded"); {
	case degraded.Status == "True":
		return progressing(
			"the pool is degraded%s",
			because(degraded.Why(), conditionOf(u, "NodeDegraded").Message, conditionOf(u, "RenderDegraded").Message),
		)
	case nested.Bool(u.Object, "spec", "paused"):
		return healthy("paused")
	case conditionOf(u, "Updated").Status != "True":
		return progressing("%d of %d machines are updated", intAt(u, 0, "status", "updatedMachineCount"), intAt(u, 0, "status", "machineCount"))
	}
	return healthy("")
}
