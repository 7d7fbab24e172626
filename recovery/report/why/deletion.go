package why

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// stuck returns what to do about a deletion that does not finish, based on what the run waits or
// waited for; nil when there is no advice.
func stuck(run *v1alpha1.RecoveryRun, waiting string) []string {
	var advice []string
	for _, owner := range run.Status.GitOpsOwners {
		if ref := recovery.OwnerRef(owner); owner.Suspended && strings.Contains(waiting, "Cluster API to delete") {
			advice = append(advice, fmt.Sprintf("if %s was resumed, it recreates the machines; suspend it again: %s", ref, ref.SuspendCommand()))
		}
	}
	return append(advice, blocked(run, waiting)...)
}

func blocked(run *v1alpha1.RecoveryRun, waiting string) []string {
	has := func(text string) bool { return strings.Contains(waiting, text) }
	switch {
	case has("to be unpaused"), has("is paused"):
		return []string{"unpause the Cluster: spec.paused and the annotation cluster.x-k8s.io/paused"}
	case has("BeforeClusterDelete"):
		return []string{"fix the runtime extension that blocks the deletion with the hook BeforeClusterDelete: kubectl get extensionconfigs"}
	case has(".delete.hook.machine.cluster.x-k8s.io"):
		return []string{"wait until the owner of the hook removes its annotation from the Machine. Remove it yourself only if the Machine is no longer needed"}
	case has("ClusterClass ") && has(" uses it"):
		return []string{"keep the ClusterClass for the other clusters: " + releaseClass(run)}
	case has(" to stop"):
		return []string{"see in the cluster why its pods do not stop: kubectl get pods",
			"or wait: after a third of spec.teardown.drain.timeout, the drain continues anyway"}
	case has("blocked by"), has("for finalizer "), has("(finalizer "):
		return []string{"fix the controller that owns the finalizer. Remove the finalizer only if no external resources are left"}
	case has("leftovers to be deleted"):
		return []string{"if they remain, see what rejects their deletion: kubectl delete KIND NAME --dry-run=server -n " + run.Namespace}
	}
	return nil
}

// releaseClass returns the command that keeps a ClusterClass when its Cluster is deleted.
func releaseClass(run *v1alpha1.RecoveryRun) string {
	return fmt.Sprintf(`kubectl patch clusterclass NAME -n %s --type merge -p '{"metadata":{"ownerReferences":null,"labels":{"refloat.dev/cluster":null}}}'`, run.Namespace)
}
