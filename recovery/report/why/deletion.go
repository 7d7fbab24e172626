package why

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

const unpause = "unpause the Cluster: spec.paused and the annotation cluster.x-k8s.io/paused"

// stuck returns what to do about a deletion that does not finish, based on the reason why the run waits
// or waited; nil when there is no advice.
func stuck(run *v1beta1.RecoveryRun, reason string) []string {
	switch reason {
	case v1beta1.ReasonClusterPaused:
		return []string{unpause}
	case v1beta1.ReasonClusterDeleting:
		return resumedOwners(run)
	case v1beta1.ReasonDeletionHook:
		return append(resumedOwners(run),
			"for the hook BeforeClusterDelete, fix its runtime extension: kubectl get extensionconfigs",
			"for other hooks, wait until the owner removes its annotation from the Machine. "+
				"Remove it yourself only if the Machine is no longer needed")
	case v1beta1.ReasonDeletionBlocked:
		return append(resumedOwners(run),
			"fix the controller that owns the finalizer. Remove the finalizer only if no external resources are left")
	case v1beta1.ReasonClassInUse:
		return []string{"keep the ClusterClass for the other clusters: " + releaseClass(run)}
	case v1beta1.ReasonStopping:
		return []string{"see in the cluster why its pods do not stop: kubectl get pods",
			"or wait: after a third of spec.teardown.drain.timeout, the drain continues anyway"}
	case v1beta1.ReasonLeftovers:
		return []string{"if they remain, see what rejects their deletion: kubectl delete KIND NAME --dry-run=server -n " + run.Namespace}
	}
	return nil
}

// resumedOwners returns advice about the GitOps objects that the run suspended.
func resumedOwners(run *v1beta1.RecoveryRun) (advice []string) {
	for _, owner := range run.Status.GitOpsOwners {
		if ref := recovery.OwnerRef(owner); owner.Suspended {
			advice = append(advice, fmt.Sprintf("if %s was resumed, it recreates the machines; suspend it again: %s", ref, ref.SuspendCommand()))
		}
	}
	return advice
}

// releaseClass returns the command that keeps a ClusterClass when its Cluster is deleted.
func releaseClass(run *v1beta1.RecoveryRun) string {
	const patch = `{"metadata":{"ownerReferences":null,"labels":{"` + keys.LabelCluster + `":null}}}`
	return fmt.Sprintf("kubectl patch clusterclass NAME -n %s --type merge -p '"+patch+"'", run.Namespace)
}
