package engine

import (
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// RenderRequest is what to render.
type RenderRequest struct {
	Source v1beta1.GitSource
	Access Access
	// Commit is the pinned commit; empty for the current commit of Source.
	Commit string
	// Ref is the reference that led to Commit, if known. Definitions that name it get that commit.
	Ref string
	// Since is as in source.Options: the result has each commit that was pushed before this time. Zero means now.
	Since time.Time
	// ClusterPath is rendered with the variables ${CLUSTER_NAME} and ${NAMESPACE}.
	ClusterPath, ClusterName, Namespace string
	// PlannedName is the cluster's name in the plan. The cluster of a drill has another one.
	PlannedName string
	// NameInGit is as in the plan.
	NameInGit string
	// Variables are those of the cluster path. ForDrill has other values and patches for a drill.
	Variables  map[string]string
	ForDrill   v1beta1.DrillPolicy
	StatePaths []string
	// PathNamespaces are the default namespaces for objects without one, by state path.
	PathNamespaces map[string]string
	// PathValues are the values files of charts, by state path.
	PathValues map[string][]string
	// BootstrapSecretNamespaces exist before the workloads are applied.
	BootstrapSecretNamespaces []string
	// KnownKinds are kinds that exist on the cluster by then although the manifests do not define
	// them.
	KnownKinds KnownKinds
	// ArgoCD has the Argo CD settings of the plan.
	ArgoCD gitops.ArgoOptions
	// Optional are objects that may fail.
	Optional []manifests.Pattern
	// BootstrapSecrets can contain values and keys for HelmReleases and similar definitions.
	BootstrapSecrets []gitops.BootstrapSecret
	// KeptSecrets are written to a new cluster before its manifests.
	KeptSecrets []manifests.ID
	// Mirrors replace addresses in the manifests.
	Mirrors source.Mirrors
	// Frozen are releases of the pinned commit that are not rendered again.
	Frozen []gitops.FrozenRelease
	// Pins are the charts, other repositories and artifacts that are pinned.
	Pins []source.Pin
	// Confirm also asks the other repositories whose commit is in the cache. It reuses a kept rendering only if that
	// is known to be the same each time.
	Confirm bool
	// OnlyForLint skips the units that cannot be read, and does not order the objects. Only Lint can use the result.
	OnlyForLint bool
	// Record keeps what the rendering reads, for Rendered.Inputs.
	Record bool
	// Replay replaces the network. It needs Commit and Pins. ReplayName identifies it.
	Replay     *inputs.Content
	ReplayName string
	// Drill is the drill profile to apply; nil for none.
	Drill *drill.Options
	// Data asks for Rendered.Data. DrillSecrets are the namespaces in which a drill has credentials of its own.
	Data         bool
	DrillSecrets []string
	// Suspension keeps the cluster from following any repository; nil for none.
	Suspension *v1beta1.GitOpsSuspension
	// Directories are those of a failover's switch. They are rendered like ClusterPath.
	Directories []failover.Directory
}

// KnownKinds maps kinds to whether their objects are namespaced.
type KnownKinds map[schema.GroupKind]bool

// RequestFor returns the request for a plan. access is the content of its Secrets.
func RequestFor(plan v1beta1.RecoveryPlanSpec, namespace, cluster, commit string, access Access) RenderRequest {
	request := RenderRequest{
		Source: plan.Source, Access: access, Commit: commit,
		ClusterPath: plan.Cluster.Path, ClusterName: cluster, Namespace: namespace, PlannedName: plan.Cluster.Name,
		Variables: plan.Cluster.Variables, ForDrill: plan.Drill, NameInGit: plan.Cluster.NameInGit, Data: plan.Data != nil,
	}
	request.KeptSecrets = recovery.KeptSecrets(plan)
	request.PathNamespaces, request.PathValues = map[string]string{}, map[string][]string{}
	for _, s := range plan.State {
		request.StatePaths = append(request.StatePaths, s.Path)
		request.PathNamespaces[s.Path], request.PathValues[s.Path] = s.Namespace, s.ValuesFiles
	}
	for _, k := range plan.KnownKinds {
		if request.KnownKinds == nil {
			request.KnownKinds = KnownKinds{}
		}
		request.KnownKinds[schema.GroupKind{Group: k.Group, Kind: k.Kind}] = !k.ClusterScoped
	}
	request.KnownKinds = openshift.Complete(request.KnownKinds)
	if a := plan.ArgoCD; a != nil {
		request.ArgoCD.Namespace, request.ArgoCD.Sync = a.Namespace, a.Sync
		for _, c := range a.Clusters {
			request.ArgoCD.Clusters = append(request.ArgoCD.Clusters, argocd.ClusterName(c))
		}
	}
	for _, s := range plan.BootstrapSecrets {
		request.BootstrapSecretNamespaces = append(request.BootstrapSecretNamespaces, s.Namespace)
		if s.DrillSecretRef != nil {
			request.DrillSecrets = append(request.DrillSecrets, s.Namespace)
		}
	}
	for _, p := range plan.Waves.Optional {
		request.Optional = append(request.Optional, manifests.Pattern(p))
	}
	return request
}

func (r RenderRequest) newInputs() *inputs.Set {
	if !r.Record && r.Replay == nil {
		return nil
	}
	return inputs.New(r.Replay)
}
