package index

import "k8s.io/apimachinery/pkg/runtime/schema"

// The kinds of Kubernetes that several packages ask for.
var (
	APIService         = schema.ParseGroupKind("APIService.apiregistration.k8s.io")
	Claim              = schema.ParseGroupKind("PersistentVolumeClaim")
	ClusterRole        = schema.ParseGroupKind("ClusterRole.rbac.authorization.k8s.io")
	ClusterRoleBinding = schema.ParseGroupKind("ClusterRoleBinding.rbac.authorization.k8s.io")
	ConfigMap          = schema.ParseGroupKind("ConfigMap")
	CRD                = schema.ParseGroupKind("CustomResourceDefinition.apiextensions.k8s.io")
	FluxKustomization  = schema.ParseGroupKind("Kustomization.kustomize.toolkit.fluxcd.io")
	Ingress            = schema.ParseGroupKind("Ingress.networking.k8s.io")
	IngressClass       = schema.ParseGroupKind("IngressClass.networking.k8s.io")
	Job                = schema.ParseGroupKind("Job.batch")
	LimitRange         = schema.ParseGroupKind("LimitRange")
	MutatingWebhooks   = schema.ParseGroupKind("MutatingWebhookConfiguration.admissionregistration.k8s.io")
	Namespace          = schema.ParseGroupKind("Namespace")
	NetworkPolicy      = schema.ParseGroupKind("NetworkPolicy.networking.k8s.io")
	ResourceQuota      = schema.ParseGroupKind("ResourceQuota")
	Role               = schema.ParseGroupKind("Role.rbac.authorization.k8s.io")
	RoleBinding        = schema.ParseGroupKind("RoleBinding.rbac.authorization.k8s.io")
	Secret             = schema.ParseGroupKind("Secret")
	Service            = schema.ParseGroupKind("Service")
	ServiceAccount     = schema.ParseGroupKind("ServiceAccount")
	StatefulSet        = schema.ParseGroupKind("StatefulSet.apps")
	StorageClass       = schema.ParseGroupKind("StorageClass.storage.k8s.io")
	ValidatingWebhooks = schema.ParseGroupKind("ValidatingWebhookConfiguration.admissionregistration.k8s.io")
	Volume             = schema.ParseGroupKind("PersistentVolume")
)
