// Package argocd converts what a repository declares for Argo CD into the types of package
// manifests.
//
//	RulesOf       the annotations of one object            -> rules
//	ReadSettings  argocd-cm, cluster Secrets, AppProjects  -> settings
//	Application   one definition                           -> a unit and its objects
//	ApplicationSet one definition                          -> Applications
//	Gates         the waves of one unit                    -> what the units below it wait for
//
// The package renders nothing itself. The caller passes a Renderer, which turns files,
// kustomizations and charts into objects. The package runs no program from the repository. Go
// templates run in a child process with limits of CPU time and memory.
//
// It does not import the types of Argo CD, because they depend on half of Kubernetes. It decodes
// only the fields that matter on a new cluster.
package argocd

// Group is the API group of Argo CD.
const Group = "argoproj.io"

// These kinds of Group are read here.
const (
	KindApplication    = "Application"
	KindApplicationSet = "ApplicationSet"
	KindAppProject     = "AppProject"
)

// Manager is the field manager that Argo CD applies with. Refloat uses it for objects of Argo CD's
// units, so that Argo CD takes them over without conflicts.
const Manager = "argocd-controller"

// Argo CD reads or writes these annotations.
const (
	annotationWave           = "argocd.argoproj.io/sync-wave"
	annotationHook           = "argocd.argoproj.io/hook"
	annotationHookDelete     = "argocd.argoproj.io/hook-delete-policy"
	annotationSyncOptions    = "argocd.argoproj.io/sync-options"
	annotationIgnoreHealth   = "argocd.argoproj.io/ignore-healthcheck"
	annotationSkipReconcile  = "argocd.argoproj.io/skip-reconcile"
	annotationTracking       = "argocd.argoproj.io/tracking-id"
	annotationInstallation   = "argocd.argoproj.io/installation-id"
	annotationHelmHook       = "helm.sh/hook"
	annotationHelmWeight     = "helm.sh/hook-weight"
	annotationHelmHookDelete = "helm.sh/hook-delete-policy"
)
