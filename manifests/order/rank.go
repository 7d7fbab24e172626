package order

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/index"
)

// ranked is the order of kinds within a wave. It only decides which object is sent first if
// several can be sent. It combines the orders of Argo CD, Flux and Helm.
var ranked = ranks(
	"CustomResourceDefinition.apiextensions.k8s.io", "Namespace",
	"PriorityClass.scheduling.k8s.io", "RuntimeClass.node.k8s.io", "StorageClass.storage.k8s.io",
	"VolumeAttributesClass.storage.k8s.io", "VolumeSnapshotClass.snapshot.storage.k8s.io", "IngressClass.networking.k8s.io",
	"GatewayClass.gateway.networking.k8s.io", "DeviceClass.resource.k8s.io",
	"NetworkPolicy.networking.k8s.io", "ResourceQuota", "LimitRange",
	"ServiceAccount", "ClusterRole.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io",
	"Role.rbac.authorization.k8s.io", "RoleBinding.rbac.authorization.k8s.io",
	"Secret", "ConfigMap", "PersistentVolume", "PersistentVolumeClaim", "Service",
	"DaemonSet.apps", "Deployment.apps", "StatefulSet.apps", "ReplicaSet.apps", "ReplicationController", "Pod",
	"Job.batch", "CronJob.batch", "HorizontalPodAutoscaler.autoscaling", "PodDisruptionBudget.policy", "Ingress.networking.k8s.io",
)

func ranks(kinds ...string) map[schema.GroupKind]int {
	m := make(map[schema.GroupKind]int, len(kinds)+3)
	for i, k := range kinds {
		m[schema.ParseGroupKind(k)] = i
	}
	others := len(kinds) // custom and rarely used kinds
	m[index.APIService], m[index.MutatingWebhooks], m[index.ValidatingWebhooks] = others+1, others+2, others+3
	return m
}

func rank(gk schema.GroupKind) int {
	if r, ok := ranked[gk]; ok {
		return r
	}
	return len(ranked) - 3
}
